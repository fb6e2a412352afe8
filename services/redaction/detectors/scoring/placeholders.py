"""What a template leaves open: "{{section_1}}", "<<hearingVenue>>", "child(ren)"."""

import re

from services.redaction.detectors.scoring.vocabulary import listed, ordinary
from services.redaction.detectors.text.field_names import words_of
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.domain.spans import Span

_OPENS = re.compile(r"(?:\{\{|<<|\u00ab=|\$\{) ?\Z")
_CLOSES = re.compile(r" ?(?:\}|>>|\u00bb)")
_CALLED = re.compile(r"[a-z]+(?:[A-Z][a-z]+)+\(")  # a function: "toUpperCase("
_STEM = re.compile(r"([A-Za-z]{2,30})[(\[/]\Z")
_FIELD = re.compile(r"[A-Za-z]+(?:[_.][A-Za-z]+)*(?:_?\d{1,2})?")


def is_placeholder(span: Span, text: str) -> bool:
    """Whether a guess is all that a template's marks enclose, and is made of everyday words."""
    start, end = span.start, span.end
    if span.entry or not _FIELD.fullmatch(text, start, end):
        return False
    enclosed = _CLOSES.match(text, end) and _OPENS.search(text, max(0, start - 3), start)
    if not (enclosed or _CALLED.match(text, start)):
        return False
    said = words_of(text[start:end])
    plain = all(ordinary(word) or word.upper() in ACRONYMS for word in said)
    plain = plain and GIVEN_NAMES.isdisjoint(said)
    return plain and not WORD_NAMES.issuperset(said)


def is_optional_ending(span: Span, text: str) -> bool:
    """Whether a guess is the end of an everyday word, set apart by a bracket or a stroke."""
    if span.entry or not span.start or text[span.start - 1] not in "([/":
        return False
    stem = _STEM.search(text, max(0, span.start - 31), span.start)
    return stem is not None and listed((stem[1] + text[span.start : span.end]).lower())
