"""Abbreviations of words that stay readable: "Child Arrangements Order (CAO)" hides nothing."""

import re
from collections.abc import Sequence

from services.redaction.detectors.entities import runs
from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.ner import finding
from services.redaction.detectors.ner.words import is_everyday, is_function_word
from services.redaction.detectors.scoring.context import BEFORE_PERSON, after, before, is_deed
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Span
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_BRACKETED = re.compile(r" \(([A-Z]{3,6})s?\)")
_REACH = 120  # characters of the words that one stands for
_GUESSING = frozenset((runs.NAME, learned.NAME, finding.NAME))


def spare_abbreviations(text: str, spans: Sequence[Span]) -> list[Span]:
    """The same spans, each guess listed that only abbreviates everyday words which no span hides.

    Letters that act or are spoken to may be somebody's initials as well, and stay proposed.
    """
    taken = Covered(span[:2] for span in spans if span.confidence >= DROP_BELOW)
    found = [(one[1], _is_spelt_out(text, one, taken)) for one in _BRACKETED.finditer(text)]
    kept = {word for word, spelt in found if spelt} - {word for word, spelt in found if not spelt}
    return [
        span._replace(confidence=LISTED)
        if text[span.start : span.end] in kept and _is_guess(text, span)
        else span
        for span in spans
    ]


def _is_spelt_out(text: str, letters: re.Match[str], taken: Covered) -> bool:
    """Whether the words right before the bracket begin with its letters, small words aside."""
    wanted = list(letters[1].lower())
    for word in reversed(
        list(LETTER_WORD.finditer(text, max(0, letters.start() - _REACH), letters.start()))
    ):
        low = fold_word(word[0])
        if taken.touches(*word.span()) or not (is_everyday(low) or len(low) == 1):
            return False
        if low[0] == wanted[-1]:
            wanted.pop()
        elif not (is_function_word(low) or len(low) == 1):
            return False
        if not wanted:
            return True
    return False


def _is_guess(text: str, span: Span) -> bool:
    if span.entry or span.detector not in _GUESSING or span.category is Category.STAFF:
        return False
    previous, (marks, then) = before(text, span.start)[0].lower(), after(text, span.end)
    acts = previous != "the" and marks == " " and is_deed(then)
    return not (acts or previous in BEFORE_PERSON)
