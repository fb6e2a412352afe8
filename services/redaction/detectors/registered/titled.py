"""A title or rank before a registered name is part of that name, and makes no second person."""

from collections.abc import Sequence

from services.redaction.detectors.scoring.known_names import is_given_name
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.domain.detection.overlap import PEOPLE, registered_people
from services.redaction.domain.spans import Category, Span
from shared.text.words import LETTER_WORD


def adopt_titled_names(text: str, spans: Sequence[Span]) -> list[Span]:
    """Return the spans, with each guess that only adds a title to a match given to the register.

    A rank before a family's surname stays a guess: "PC Okafor" is seldom the father.
    """
    _starts, ends = registered_people(spans)
    adopted = []
    for span in spans:
        match = ends.get(span.end) if span.category in PEOPLE else None
        if match and match.entry and _is_title(text[span.start : match.start]):
            is_full = len(text[match.start : match.end].split()) > 1
            if is_full or match.category is Category.STAFF:
                adopted.append(match._replace(start=span.start))
                continue
        adopted.append(span)
    return adopted


def shorten_title(written: str) -> str:
    """Return a name with only the last word of its title: "Detective Sergeant" is "Sergeant"."""
    for word in list(LETTER_WORD.finditer(written))[1:-1]:
        if _is_title(written[: word.end()]):
            return written[word.start() :]
    return written


def _is_title(written: str) -> bool:
    """Return whether some words end in a title, and none of them may be a first name."""
    words = LETTER_WORD.findall(written)
    if not words or words[-1].lower() not in cues.TITLES:
        return False
    # "Di Lee" may be Diane, and "DI Lee" is an inspector.
    if any(word.istitle() and is_given_name(word.lower()) for word in words):
        return False
    return all(word.lower() in cues.TITLES or ordinary(word.lower()) for word in words)
