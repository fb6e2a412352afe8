"""Registered names that are everyday words, in a line of capitals: "RED MARK SEEN ON CHILD".

Capitals say nothing there, so the line is read as if it had none. What then reads as the word
stays hidden, under a label that blames nobody.
"""

from collections.abc import Iterable

from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.scoring.context import judge
from services.redaction.detectors.scoring.vocabulary import wordy
from services.redaction.detectors.text.folding import lowered
from services.redaction.domain.detection.overlap import PEOPLE, SURE
from services.redaction.domain.names.uncertain_labels import WORD
from services.redaction.domain.spans import Category, Span

_REACH = 80  # characters of a sentence on either side of a word


def doubt_shouted_words(text: str, spans: Iterable[Span]) -> list[Span]:
    """Return the spans, with nobody's label on a doubtful match that reads as a word."""
    return [
        span._replace(category=Category.PERSON, label=WORD, entry="")
        if _reads_as_word(text, span)
        else span
        for span in spans
    ]


def _reads_as_word(text: str, span: Span) -> bool:
    if span.detector != NAME or span.category not in PEOPLE or span.confidence >= SURE:
        return False
    written = text[span.start : span.end]
    if not written.isupper() or not wordy(written.lower()):
        return False
    first = max(0, span.start - _REACH)
    near = lowered(text[first : span.end + _REACH])
    start, end = span.start - first, span.end - first
    return not judge(near, start, end, written.lower(), SURE, wordy=True)
