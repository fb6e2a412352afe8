"""Raised note numbers, which folding would join to the word or number beside them.

"LS6 2RT⁴" is a postcode and a note, not "LS6 2RT4". The rules read the text without such marks.
The register is also asked about the text with them: a raised figure may be part of a value.
"""

import re

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.text.rescan import again
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from shared.text.folding import fold

_RAISED = "⁰¹²³⁴⁵⁶⁷⁸⁹"
_RUN = re.compile(f"[{_RAISED}]+")
_LONGEST = 3  # figures of a note's number


def without_note_marks(text: str) -> str:
    """The text with spaces for each short raised number that touches a letter or digit."""
    if text.isascii():
        return text
    bare = _RUN.sub(_blanked, text)
    return text if bare == text else bare


def _blanked(run: re.Match[str]) -> str:
    text, (start, end) = run.string, run.span()
    touches = text[start - 1 : start].isalnum() or text[end : end + 1].isalnum()
    return " " * len(run[0]) if touches and len(run[0]) <= _LONGEST else run[0]


def across_note_marks(text: str, bare: str, register: Register) -> list[Span]:
    """Values of the register that have a raised figure in them, in offsets of ``text``."""

    def read(marked: str) -> list[Span]:
        folded = fold(marked)
        return folded.mapped(list(REGISTERED.numbers(folded.text, register)))

    return list(again(bare, text, read))
