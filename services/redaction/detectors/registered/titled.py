"""A title or rank before a registered name is part of that name, and makes no second person."""

from collections.abc import Sequence

from services.redaction.detectors.scoring.known_names import is_given_name
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.domain.detection.overlap import PEOPLE, registered_people
from services.redaction.domain.spans import Category, Span
from shared.text.words import LETTER_WORD

_TITLES_AND_POSTS = cues.TITLES | heads.ROLE_NOUNS


def adopt_titled_names(text: str, spans: Sequence[Span]) -> list[Span]:
    """Return the spans, with each guess that only adds a title to a match given to the register.

    A rank before a family's surname stays a guess: "PC Okafor" is seldom the father.
    """
    _starts, ends = registered_people(spans)
    adopted = []
    for span in spans:
        match = ends.get(span.end) if span.category in PEOPLE else None
        if match and match.entry and _fits(text[span.start : match.start], match, text):
            adopted.append(match._replace(start=span.start))
        else:
            adopted.append(span)
    return adopted


def _fits(title: str, match: Span, text: str) -> bool:
    """Return whether the words before a match are a title that its person may have."""
    if not _is_title(title):
        return False
    if len(text[match.start : match.end].split()) > 1:
        return True
    # "Nurse Rao" is not the GP of that name.
    last = LETTER_WORD.findall(title)[-1].lower()
    may_be_theirs = last in cues.TITLES or last == "doctor" or last in match.label.lower().split()
    return match.category is Category.STAFF and may_be_theirs


def shorten_title(written: str) -> str:
    """Return a name without what its parser would take for a first name: "Detective", "Nurse"."""
    for word in reversed(list(LETTER_WORD.finditer(written))[:-1]):
        if _is_title(written[: word.end()]):
            is_parsed = word[0].lower() in cues.TITLES
            return written[word.start() :] if is_parsed else written[word.end() :].lstrip()
    return written


def _is_title(written: str) -> bool:
    """Return whether some words end in a title, and none of them may be a first name."""
    words = LETTER_WORD.findall(written)
    if not words or words[-1].lower() not in _TITLES_AND_POSTS:
        return False
    # "Di Lee" may be Diane, and "DI Lee" is an inspector.
    if any(word.istitle() and is_given_name(word.lower()) for word in words):
        return False
    return all(word.lower() in cues.TITLES or ordinary(word.lower()) for word in words)
