"""Checks that a word which stood under a heading on a typed page still stands there.

The builder decides much more about columns. This checks only the plainest case, in which no good
copy could move the word: it stands alone in its cell, it begins or is centred exactly as a cell of
another row, and that row is unchanged in the copy.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from services.redaction.proof.pages.evidence import Seen

MOVED = "word-moved"

_CELL_GAP = 2.0  # line heights, which is more than any space that the builder closes up
_SAME_PLACE = 0.5  # points
_NEAR = 1.5  # points within which the builder takes two cells to begin together
_STAYED = 4.5  # points: the builder may round a place by three, and ink begins a little later
_EVEN = 2.0  # points by which the spaces of a justified line differ


class Shown(NamedTuple):
    """A word that the copy shows, in points from the top left."""

    text: str
    x0: float
    base: float


class _Row(NamedTuple):
    """The source's words at one height, as cells from left to right, and the copy's words there."""

    cells: list[list[Seen]]
    shown: list[Shown]

    def list_words(self) -> list[Seen]:
        return [word for cell in self.cells for word in cell]

    def keeps(self, word: Seen) -> bool:
        return any(s.text == word.text and abs(s.x0 - word.x0) <= _STAYED for s in self.shown)


def has_moved_word(source: Sequence[Seen], shown: Sequence[Shown]) -> bool:
    """Return whether a word of the source stands in the copy, but no longer in its column."""
    every_row = _list_rows(source)
    rows = [_Row(cells, _list_level(cells[0][0], shown)) for cells in every_row if len(cells) > 1]
    unchanged = [row for row in rows if all(map(row.keeps, row.list_words()))]
    starts = [cell[0].x0 for cells in every_row for cell in cells]
    for row in rows:
        for word in _list_displaced(row):
            if any(_shares_column(row, word, other, starts) for other in unchanged):
                return True
    return False


def _list_rows(source: Sequence[Seen]) -> list[list[list[Seen]]]:
    levels: dict[int, list[Seen]] = {}
    for word in source:
        levels.setdefault(round(word.y1), []).append(word)
    rows = []
    for words in levels.values():
        words.sort(key=lambda word: word.x0)
        cells = [[words[0]]]
        for before, word in pairwise(words):
            if word.x0 - before.x1 > _CELL_GAP * (word.y1 - word.y0):
                cells.append([])
            cells[-1].append(word)
        rows.append(cells)
    return rows


def _list_level(word: Seen, shown: Sequence[Shown]) -> list[Shown]:
    middle = (word.y0 + word.y1) / 2
    return [other for other in shown if middle < other.base < word.y1]


def _list_displaced(row: _Row) -> Iterator[Seen]:
    """Yield the words that fill a cell after the first, and that the copy shows elsewhere."""
    words = row.list_words()
    spaces = [word.x0 - before.x1 for before, word in pairwise(words)]
    if len(spaces) > 1 and max(spaces) - min(spaces) <= _EVEN:
        return  # It may be a justified line, whose spaces rightly close up.
    for word, *more in row.cells[1:]:
        in_source = sum(other.text == word.text for other in words)
        in_copy = sum(other.text == word.text for other in row.shown)
        is_shown = in_copy == in_source  # Else this may be the one that was hidden.
        if is_shown and not more and not row.keeps(word):
            yield word


def _shares_column(row: _Row, word: Seen, other: _Row, starts: Sequence[float]) -> bool:
    if abs(row.cells[0][0].x0 - other.cells[0][0].x0) > 2 * _SAME_PLACE:
        return False  # It is not plain that they are rows of one table.
    for cell in other.cells[1:]:
        left, right = cell[0].x0, cell[-1].x1
        if abs(left - word.x0) <= _SAME_PLACE:
            return True
        # The middle of a cell that begins where others do is a matter of chance.
        begins_alone = sum(abs(start - left) <= _NEAR for start in starts) == 1
        if begins_alone and abs(left + right - word.x0 - word.x1) / 2 <= _SAME_PLACE:
            return True
    return False
