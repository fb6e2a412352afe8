"""Keeps what text recognition only guessed from being shown as a record's words. No I/O here.

Whatever quotes a reading to anybody but its officer and second reader takes its text from here.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from services.redaction.domain.comparison import apply_within
from services.redaction.domain.reading import Reading
from services.redaction.domain.recognised import list_guesses, overlaps
from services.redaction.domain.spans import Replacement

HANDWRITING, UNCLEAR = "[In handwriting]", "[Unclear print]"
_WORD = re.compile(r"\S+")
_REPEATED = re.compile(rf"({re.escape(HANDWRITING)}|{re.escape(UNCLEAR)})(?:[ \n]*\1)+")


def mask_guesses(reading: Reading, made: Sequence[Replacement] = ()) -> list[Replacement]:
    """The sorted replacements ``made``, and one for every guessed word that they leave."""
    guesses = list_guesses(reading)
    if not guesses:
        return list(made)
    left = list(reading.text)
    for one in made:
        left[one.start : one.end] = " " * (one.end - one.start)
    text = "".join(left)
    masks = [
        Replacement(*place, HANDWRITING if overlaps(reading.handwritten, *place) else UNCLEAR)
        for start, end in guesses
        for place in map(re.Match.span, _WORD.finditer(text, start, end))
    ]
    return sorted([*made, *masks])


def join_masks(text: str) -> str:
    """A text in which masked words that follow each other are named once."""
    return _REPEATED.sub(r"\1", text) if "[" in text else text


def make_quoter(reading: Reading) -> Callable[[int, int], str]:
    """A function that gives a range of the text, with a mask in place of what was guessed."""
    text, masks = reading.text, mask_guesses(reading)
    if not masks:
        return lambda start, end: text[start:end]
    return lambda start, end: join_masks(apply_within(text, masks, start, end))
