"""What a template leaves open: "{{section_1}}", "<<hearingVenue>>", "child(ren)"."""

import re
from collections.abc import Sequence

from services.redaction.detectors.scoring.known_names import is_listed_name
from services.redaction.detectors.scoring.vocabulary import listed, ordinary
from services.redaction.detectors.text.field_names import words_of
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.short_surnames import SHORT_SURNAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.domain.spans import Span

_OPENS = re.compile(r"(?:\{\{|<<|\u00ab=|\$\{) ?\Z")
_CLOSES = re.compile(r" ?(?:\}|>>|\u00bb)")
_CALLED = re.compile(r"[a-z]+(?:[A-Z][a-z]+)+\(")  # a function: "toUpperCase("
_STEM = re.compile(r"([A-Za-z]{2,30})[(\[/]\Z")
_WORDS = r"[A-Za-z]+(?:[_.][A-Za-z]+)*"
_FIELD = re.compile(rf"{_WORDS}(?:_?\d{{1,2}}(?:_{_WORDS})?)?")  # one number, so no whole date
_ABBREVIATION = 3  # letters at most
_FEWEST_WORDS = 3  # in a field with an abbreviation, so that everyday words are most of it


def is_placeholder(span: Span, text: str) -> bool:
    """Whether a guess is all that a template's marks enclose, and reads as the name of a field."""
    start, end = span.start, span.end
    if span.entry or not _FIELD.fullmatch(text, start, end):
        return False
    enclosed = _CLOSES.match(text, end) and _OPENS.search(text, max(0, start - 3), start)
    if not (enclosed or _CALLED.match(text, start)):
        return False
    said = words_of(text[start:end])
    unknown = [word for word in said if not ordinary(word) and word.upper() not in ACRONYMS]
    if unknown:
        return bool(enclosed) and _has_one_abbreviation(said, unknown)
    return GIVEN_NAMES.isdisjoint(said) and not WORD_NAMES.issuperset(said)


def _has_one_abbreviation(said: Sequence[str], unknown: Sequence[str]) -> bool:
    """Whether all that is unknown in a field is one short form: "approving_wdo_email"."""
    is_short = len(unknown) == 1 and len(unknown[0]) <= _ABBREVIATION
    has_name = any(is_listed_name(word) or word in SHORT_SURNAMES for word in said)
    return is_short and len(said) >= _FEWEST_WORDS and not has_name


def is_optional_ending(span: Span, text: str) -> bool:
    """Whether a guess is the end of an everyday word, set apart by a bracket or a stroke."""
    if span.entry or not span.start or text[span.start - 1] not in "([/":
        return False
    stem = _STEM.search(text, max(0, span.start - 31), span.start)
    return stem is not None and listed((stem[1] + text[span.start : span.end]).lower())
