"""What an edition did to a page of its source, for the verifier to check by pixels.

All boxes are left, top, right and bottom in pixels of the upright page, right and bottom excluded.
"""

from dataclasses import dataclass
from typing import NamedTuple

PixelBox = tuple[int, int, int, int]


class Move(NamedTuple):
    """Ink of the source that was shifted, unscaled, to close a line up around a label."""

    box: PixelBox
    across: int
    down: int = 0


class Written(NamedTuple):
    """New ink and what it says: a label, or on a page of text a word of the file's own text."""

    box: PixelBox
    text: str


@dataclass(frozen=True, slots=True)
class PageChanges:
    """In order: ``covers`` are painted over, ``moves`` put back elsewhere, ``written`` added.

    Each cover has one colour, whose grey is at its index in ``shades``, and lies over those before
    it. A frame, a rule that is drawn again and an uneven edge are thin covers of their own.
    ``foot`` rows of white are added below the page before anything is written, for a key to labels.
    """

    number: int
    covers: tuple[PixelBox, ...] = ()
    moves: tuple[Move, ...] = ()
    written: tuple[Written, ...] = ()
    shades: tuple[int, ...] = ()
    foot: int = 0
