"""What is set on a typed page: pieces of text, and the bars behind them. All sizes are points."""

from dataclasses import dataclass, field
from typing import NamedTuple

from services.redaction.editions.pages.drawing.chips import LABEL_SHADE
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.imaging.font_subsets import choose_subset

BLACK = 0
PLATE_HEIGHT = 1.1  # of the size of its label
_PLATE_COLOUR = LABEL_SHADE * 0x010101
_PLATE_TOP = 0.86  # of the size, above the base line
_ASCENT = 0.8  # of the height of a box in the invisible layer


class NotTypeset(Exception):
    """A page cannot be set as type for this copy, and is painted. The argument says why."""


class Piece(NamedTuple):
    """Text that is set from ``x0`` to ``x1``; a space at its end hangs over.

    ``at`` is its place in the reading's text. Without a ``face`` it is invisible, and only read.
    """

    text: str
    x0: float
    x1: float
    base: float
    size: float
    at: int
    face: str = ""
    colour: int = BLACK


class Bar(NamedTuple):
    """A filled box: a label's plate, a highlight, an underline or a strike."""

    x0: float
    top: float
    x1: float
    bottom: float
    colour: int


@dataclass(slots=True)
class Type:
    """All that is set on one page. A screen reader reads the ``pieces``, not the ``artifacts``."""

    pieces: list[Piece] = field(default_factory=list)
    artifacts: list[Piece] = field(default_factory=list)
    bars: list[Bar] = field(default_factory=list)

    def add_invisible(self, placed: Placed) -> None:
        """Add words whose ink is in the ground, or that have none."""
        size = max(placed.y1 - placed.y0, 1.0)
        base = placed.y0 + _ASCENT * size
        self.pieces.append(Piece(f"{placed.text} ", placed.x0, placed.x1, base, size, placed.at))

    def add_label(self, label: Piece, letter: str = "", *, has_plate: bool = True) -> None:
        """Add a label. With a ``letter``, that is what is seen, and the label is what is read."""
        if has_plate:
            self.add_plate(label)
        if letter:
            self.artifacts.append(label._replace(text=letter))
        self.pieces.append(label._replace(face="") if letter else label)

    def add_plate(self, label: Piece) -> None:
        """Add the grey box on which a label stands."""
        top = label.base - _PLATE_TOP * label.size
        self.bars.append(
            Bar(label.x0, top, label.x1, top + PLATE_HEIGHT * label.size, _PLATE_COLOUR)
        )


def measure(text: str, face: str, size: float) -> float:
    """Return the natural width of a text. Raises NotTypeset if the fonts lack a letter of it."""
    subset = choose_subset(face, text)
    if not subset.letters.issuperset(text):
        raise NotTypeset("letter-not-in-fonts")
    return subset.measure(text) * size
