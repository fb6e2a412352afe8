"""Where a line of a cell begins a paragraph, and where the line before it was only full.

A wrong break parts a name in two, so each needs evidence: room above the line, or room for its
first word on the line before.
"""

from collections.abc import Sequence
from itertools import pairwise

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.layout.cut_words import Column, CutWords

Cell = Sequence[Sequence[RawWord]]

_ROOMY, _ROOMY_IN_INK = 0.3, 1.0  # of a line's height; a recognised word's box is only its ink
_BESIDE = -0.5  # of a line's height: lines that overlap so far stand side by side
_SPARE = 1.0  # of a line's height: a space, and a margin that is wider than it seems


class CellParagraphs:
    """Judges the lines of one table's cells."""

    def __init__(self, cells: Sequence[Cell], cut: CutWords) -> None:
        self._cut = cut
        gaps = (
            _measure_gap(*pair) for cell in cells for pair in pairwise(cell) if not pair[0][0].way
        )
        self._closest = min((gap for gap in gaps if gap > _BESIDE), default=0.0)

    def find_ends(self, cell: Cell, column: Column) -> set[int]:
        """The numbers of the cell's lines after which a paragraph begins."""
        if len(cell) <= 1 or any(line[0].way or line[0].handwritten for line in cell):
            return set()
        pairs = list(pairwise(cell))
        gaps = [_measure_gap(*pair) for pair in pairs]
        if min(gaps) <= _BESIDE:  # pieces of a justified line
            return set()
        ends = {
            at for at, (one, line) in enumerate(pairs) if self._had_room(one[-1], line[0], column)
        }
        wraps = any(at not in ends and _is_running_text(*pair) for at, pair in enumerate(pairs))
        usual = max(min(gaps) if wraps else self._closest, 0.0)  # its own spacing, if that is known
        roomy = usual + (_ROOMY_IN_INK if cell[0][0].recognised else _ROOMY)
        return ends | {at for at, gap in enumerate(gaps) if gap > roomy}

    def _had_room(self, last: RawWord, first: RawWord, column: Column) -> bool:
        if first.text[0].islower():
            return False
        room = self._cut.measure_free_room(last, column)
        return room > first.x1 - first.x0 + _SPARE * first.size


def _is_running_text(before: Sequence[RawWord], line: Sequence[RawWord]) -> bool:
    """Whether a sentence goes on from one line into the next."""
    unfinished = not before[-1].text.endswith((".", "!", "?", ":"))
    return line[0].text[0].islower() or (unfinished and any(word.text.islower() for word in before))


def _measure_gap(before: Sequence[RawWord], line: Sequence[RawWord]) -> float:
    """The room between two lines, in heights of a line."""
    gap = min([word.y0 for word in line]) - max([word.y1 for word in before])
    return gap / max(line[0].size, before[-1].size, 1.0)
