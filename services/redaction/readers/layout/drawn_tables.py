"""Tables of a text page whose borders are drawn: the lines say which cell each word stands in.

The places of words alone cannot tell where cells are narrow, empty or hold several paragraphs.
"""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby, pairwise
from typing import NamedTuple

from services.redaction.readers.base.lines import Box, Line, RawWord

_NEAR = 3.5  # points: a double line is one, and so is a line that is drawn in pieces
_MOST_RULES = 400  # each way; more are a drawing
_ROOM = 0.6  # of the size of type
_FEW_CELLS = 12
_ON_ITS_SIDE = {90: 1, 270: -1}  # by a line's direction: whether the next is to its right or left
_LEAST_WIDTH = 250.0  # points of a table of one row; a narrower one is boxes for an answer


class _Rule(NamedTuple):
    """An upright line (a wall) or a level one (a floor): where it stands, and how far it runs."""

    at: float
    start: float
    end: float

    def reaches(self, place: float) -> bool:
        return self.start - _NEAR <= place <= self.end + _NEAR


class _Cell(NamedTuple):
    """``down`` is how many further rows it is merged with."""

    row: int
    column: int
    down: int


class _Grid:
    """Walls and floors that touch. Its edges count as drawn: a page may end inside a row."""

    def __init__(self, walls: Sequence[_Rule], floors: Sequence[_Rule]) -> None:
        self.left = min(*(one.start for one in floors), *(one.at for one in walls))
        self.right = max(*(one.end for one in floors), *(one.at for one in walls))
        self.top = min(*(one.start for one in walls), *(one.at for one in floors))
        self.bottom = max(*(one.end for one in walls), *(one.at for one in floors))
        inner = sorted(one for one in walls if self.left + _NEAR < one.at < self.right - _NEAR)
        sides = [self.left, *(one.at for one in inner), self.right]
        self._floors: dict[float, list[_Rule]] = {}
        for one in sorted(floors):  # a line under a word does not run from wall to wall
            if self.top + _NEAR < one.at < self.bottom - _NEAR and sum(map(one.reaches, sides)) > 1:
                self._floors.setdefault(one.at, []).append(one)
        self._levels = [self.top, *self._floors]
        self._lefts = [
            [self.left, *(one.at for one in inner if one.start < (top + bottom) / 2 < one.end)]
            for top, bottom in pairwise([*self._levels, self.bottom])
        ]
        self._widest = max(self._lefts, key=len)
        self.walls: list[Box] = [(one.at, one.start, one.at, one.end) for one in walls]
        self.is_table = len(self._widest) > 1 and (
            len(self._levels) > 1 or self.right - self.left > _LEAST_WIDTH
        )

    def is_frame(self, walls: Sequence[_Rule]) -> bool:
        """Whether it only divides a form into a few parts, which have boxes of their own."""
        own = {(x, top) for x, top, _, _ in self.walls}
        return len(self._levels) * len(self._widest) <= _FEW_CELLS and any(
            self.left < one.at < self.right and self.top < one.start < self.bottom
            for one in walls
            if (one.at, one.start) not in own
        )

    def holds(self, word: RawWord) -> bool:
        x, y = _point(word)
        return self.left < x < self.right and self.top < y < self.bottom

    def holds_on_its_side(self, words: Sequence[RawWord]) -> bool:
        """Whether turned words run straight up or down within one cell, as no watermark does."""
        _, top, _, bottom = Line(list(words)).box
        ends = [replace(words[0], y0=y, y1=y) for y in (top + _NEAR, bottom - _NEAR)]
        within = all(map(self.holds, (*ends, *words))) and self.cell(ends[0]) == self.cell(ends[1])
        return within and words[0].way in _ON_ITS_SIDE

    def complete(self, segments: Iterable[Sequence[RawWord]]) -> None:
        """Give every row the walls that none of its words cross: some styles draw them in turn."""
        free = {row: self._widest for row, its in enumerate(self._lefts) if its != self._widest}
        for words in segments if free else ():
            if (row := self._row(words[0])) in free:
                free[row] = [x for x in free[row] if not words[0].x0 < x < words[-1].x1]
        for row, lefts in free.items():
            if set(self._lefts[row]) <= set(self._widest):
                self._lefts[row] = sorted({*self._lefts[row], *lefts})

    def _row(self, word: RawWord) -> int:
        return max(bisect_right(self._levels, _point(word)[1]) - 1, 0)

    def cell(self, word: RawWord) -> _Cell:
        x = _point(word)[0]
        first = last = self._row(word)
        while first and not self._is_closed(first, x):
            first -= 1
        while last + 1 < len(self._levels) and not self._is_closed(last + 1, x):
            last += 1
        lefts, column = self._lefts[first], -1
        for left in lefts[: max(bisect_right(lefts, x), 1)]:  # merged cells leave columns free
            under = bisect_right(self._widest, left + _NEAR) - 1
            column = max(column + 1, under if len(lefts) < len(self._widest) else 0)
        return _Cell(first, column, last - first)

    def _is_closed(self, row: int, x: float) -> bool:
        """Whether a line is drawn above a row at a place."""
        return any(one.reaches(x) for one in self._floors[self._levels[row]])


def with_cells(lines: Sequence[Line], borders: Sequence[Box]) -> list[Line]:
    """The lines in the order they were drawn; those in a table are cut and know their cells."""
    cut: dict[int, list[Line]] = {}
    for number, grid, own in _find_tables([line.words for line in lines], borders):
        cut |= zip(own, _in_cells([lines[at] for at in own], grid, number), strict=False)
    return [one for at, line in enumerate(lines) for one in cut.get(at, [line])]


def find_cell_starts(lines: Sequence[list[RawWord]], borders: Sequence[Box]) -> list[RawWord]:
    """The words that a wall of a table parts from the word before them."""
    return [
        word
        for _, grid, own in _find_tables(lines, borders)
        for at in own
        for (before, _), (cell, word) in pairwise((grid.cell(one), one) for one in lines[at])
        if cell != before
    ]


def _find_tables(
    lines: Sequence[list[RawWord]], borders: Sequence[Box]
) -> Iterator[tuple[int, _Grid, list[int]]]:
    """Each table's number, its grid and its lines; not boxes that only stand within a line."""
    grids = sorted(_grids(borders), key=lambda one: one.right - one.left)  # the innermost first
    inside: dict[int, list[int]] = {}
    for at, words in enumerate(lines if grids else ()):
        ends = words[0], words[-1]
        number = next((n for n, one in enumerate(grids) if any(map(one.holds, ends))), -1)
        if number >= 0 and (words[0].group < 0 or grids[number].holds_on_its_side(words)):
            inside.setdefault(number, []).append(at)
    for number, own in inside.items():
        if all(grids[number].holds(lines[at][end]) for at in own for end in (0, -1)):
            yield number, grids[number], own


def cell_by_cell(lines: Sequence[Line]) -> list[Line]:
    """The lines with those of each table together, in the order of its cells."""
    firsts: dict[int, int] = {}
    places = [
        (firsts.setdefault(word.cell[0], at), *word.cell, _ON_ITS_SIDE.get(word.way, 0) * word.x0)
        if word.cell
        else (at,)
        for at, word in enumerate(line.words[0] for line in lines)
    ]
    return [lines[at] for at in sorted(range(len(lines)), key=places.__getitem__)]


def _in_cells(lines: Sequence[Line], grid: _Grid, number: int) -> list[list[Line]]:
    """Each line in its pieces; nothing where no line is drawn between rows."""
    for line in lines:
        line.part_at(grid.walls)
    grid.complete(words for line in lines for words in line.segments())
    pieces = [
        (at, cell, Line([word for words in segments for word in words]))
        for at, line in enumerate(lines)
        for cell, segments in groupby(line.segments(), lambda words: grid.cell(words[0]))
    ]
    passes = list(_passes(pieces))
    crowded = {cell.row for (_, cell, _), it in zip(pieces, passes, strict=True) if it[0] > 1}
    if crowded and len({cell.row for _, cell, _ in pieces}) <= 2 * len(crowded) + 1:
        return []
    by_cells = any(
        one.row == other.row and one.column < other.column and after.box[3] < line.box[1] + _NEAR
        for (_, one, line), (_, other, after) in pairwise(pieces)
    )
    found: list[list[Line]] = [[] for _ in lines]
    for (at, cell, line), (again, apart) in zip(pieces, passes, strict=True):
        place = (number, 2 * cell.row + (again > 0 and (by_cells or apart)), cell.column)
        down = 2 * cell.down
        found[at].append(Line([replace(word, cell=place, down=down) for word in line.words]))
    return found


def _passes(pieces: Iterable[tuple[int, _Cell, Line]]) -> Iterator[tuple[int, bool]]:
    """How often the drawing of each piece's row has gone back and down, and if it left room.

    Between two floors that is a cell's next line, or a row above which the line is missing.
    """
    rows: dict[int, tuple[int, bool, int, float]] = {}
    for _, cell, line in pieces:
        count, apart, column, bottom = rows.get(cell.row, (0, False, 0, 0.0))
        if cell.column < column and line.box[1] > bottom - _NEAR:
            count, apart = count + 1, apart or line.box[1] - bottom > _ROOM * line.size
        bottom = bottom if cell.down else max(bottom, line.box[3])
        rows[cell.row] = count, apart, cell.column, bottom
        yield count, apart


def _point(word: RawWord) -> tuple[float, float]:
    """A place in a word's first letters: its end may run over the wall."""
    return min(word.x0 + word.size / 2, (word.x0 + word.x1) / 2), (word.y0 + word.y1) / 2


def _grids(borders: Sequence[Box]) -> Iterator[_Grid]:
    walls = _joined(_Rule((x0 + x1) / 2, y0, y1) for x0, y0, x1, y1 in borders if y1 - y0 > x1 - x0)
    floors = _joined(
        _Rule((y0 + y1) / 2, x0, x1) for x0, y0, x1, y1 in borders if walls and y1 - y0 <= x1 - x0
    )
    if max(len(walls), len(floors)) > _MOST_RULES:
        return
    groups: list[tuple[list[_Rule], set[_Rule]]] = []
    for wall in walls:
        own = [wall]
        met = {one for one in floors if one.reaches(wall.at) and wall.reaches(one.at)}
        for other in [group for group in groups if group[1] & met]:
            groups.remove(other)
            own, met = own + other[0], met | other[1]
        groups += [(own, met)] if met else []
    grids = (_Grid(own, list(met)) for own, met in groups)
    yield from (one for one in grids if one.is_table and not one.is_frame(walls))


def floors_of(borders: Sequence[Box]) -> list[float]:
    """The heights of the level lines that are wide enough to part the rows of a table."""
    level = (_Rule((y0 + y1) / 2, x0, x1) for x0, y0, x1, y1 in borders if y1 - y0 <= x1 - x0)
    return [one.at for one in _joined(level) if one.end - one.start > _LEAST_WIDTH]


def _joined(pieces: Iterable[_Rule]) -> list[_Rule]:
    """Pieces that stand in one line and meet, as one rule."""
    level, snapped = float("-inf"), []
    for one in sorted(pieces):
        level = level if one.at - level <= _NEAR else one.at
        snapped.append(_Rule(level, one.start, one.end))
    rules: list[_Rule] = []
    for one in sorted(snapped):
        if rules and rules[-1].at == one.at and one.start <= rules[-1].end + _NEAR:
            rules[-1] = _Rule(one.at, rules[-1].start, max(one.end, rules[-1].end))
        else:
            rules.append(one)
    return rules
