"""Scanned tables: the lines drawn between cells say which words belong together.

Text recognition reads across a table, so that a name that goes on in the next line of its cell is
torn apart by what its neighbours say. Here the words of a table come cell by cell instead, as
programs draw them.
"""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count, groupby
from statistics import median
from typing import NamedTuple

from services.redaction.imaging.ruled_lines import Rules
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.marks.mark import is_option
from services.redaction.readers.recognition.ocr import GreyImage

_AROUND = 1.0  # points that a wall reaches above and below a line of words
_LEAST_WALLS = 3
_LEAST_ROWS = 3  # lines at the same heights in every column: fewer may be the lines of cells
_STRETCH, _OFF_WALL, _LOOKS = 6.0, 2.0, 3  # points of a column looked at for level lines
_SAME_LINE = 3.0
_ASKEW = 8.0  # points by which a table's lines may stray over a page
_SAME_COLUMN = 4.0


class _Placed(NamedTuple):
    """A word of a table with its row, the wall to its left, and the top and walls of its line."""

    row: int
    wall: float
    top: float
    word: RawWord
    walls: Sequence[float]


def cell_by_cell(words: Sequence[RawWord], image: GreyImage, dpi: float) -> list[RawWord]:
    """The words of a recognised page, those of each ruled table in the order of its cells."""
    page = _Page(image, dpi)
    lines = [list(same) for _, same in groupby(words, key=lambda word: word.group)]
    runs: list[list[RawWord]] = []
    tables = count()
    table: list[_Placed] = []
    edges, rows = (0.0, 0.0), list[float]()
    for line, walls in zip(lines, _completed([page.walls(line) for line in lines]), strict=True):
        ruled = len(walls) >= _LEAST_WALLS
        if not ruled or abs(walls[0] - edges[0]) + abs(walls[-1] - edges[1]) > 2 * _ASKEW:
            runs += _cells(table, next(tables))
            table = []
            rows = next(filter(None, map(page.levels, walls[:-1])), []) if ruled else []
        if ruled:
            edges = walls[0], walls[-1]
            table += page.placed(line, walls, rows)
        else:
            edges = (0.0, 0.0)
            runs.append(line)
    runs += _cells(table, next(tables))
    return [replace(word, group=at) for at, run in enumerate(runs) for word in run]


def _completed(found: Sequence[list[float]]) -> Iterator[list[float]]:
    """The walls at each line; one that leaves its table at one end, askew, has them all."""
    for at, walls in enumerate(found):
        for other in (*found[max(at - 1, 0) : at], *found[at + 1 : at + 2]):
            ends = other[: len(walls)], other[len(other) - len(walls) :]
            if _LEAST_WALLS <= len(walls) < len(other) and any(
                all(abs(x - y) < _SAME_COLUMN for x, y in zip(walls, end, strict=True))
                for end in ends
            ):
                yield other
                break
        else:
            yield walls


class _Page:
    """The lines drawn on a page, each column looked at once."""

    def __init__(self, image: GreyImage, dpi: float) -> None:
        self._rules = Rules(image.picture(), dpi, _AROUND)
        self._floors: dict[int, list[float]] = {}

    def walls(self, line: Sequence[RawWord]) -> list[float]:
        """The upright lines at the height of a line of words."""
        middle = median((w.y0 + w.y1) / 2 for w in line)  # of a line that may run askew
        half = median(w.y1 - w.y0 for w in line) / 2
        found = self._rules.walls(middle - half, middle + half)
        # The sides of a box to tick are part of a word.
        return [
            x
            for x in found
            if not any(w.x0 - _AROUND < x < w.x1 + _AROUND and _is_tick(w) for w in line)
        ]

    def placed(
        self, line: Sequence[RawWord], walls: Sequence[float], rows: Sequence[float]
    ) -> Iterator[_Placed]:
        """The words of a line with the cells they stand in; ``rows`` begin at the first column."""
        top = min(word.y0 for word in line)
        for word in line:
            column = max(bisect_right(walls, (word.x0 + word.x1) / 2) - 1, 0)
            levels = self.levels(walls[column])
            above = bisect_right(levels, (word.y0 + word.y1) / 2)
            begins = levels[above - 1] if above else 0.0
            for wall in reversed(walls[:column]):  # a line askew is followed to its beginning
                near = _nearest(self.levels(wall), begins)
                begins = near if abs(near - begins) < _SAME_LINE else begins
            row = rows.index(_nearest(rows, begins)) + 1 if rows and above else 0
            yield _Placed(row, walls[column], top, word, walls)

    def levels(self, wall: float) -> list[float]:
        """The level lines of the column to the right of a wall."""
        key = round(wall / _SAME_COLUMN)
        if key not in self._floors:
            starts = (wall + _OFF_WALL + step * _STRETCH for step in range(_LOOKS))
            found = [y for x in starts for y in self._rules.floors(x, x + _STRETCH)]
            self._floors[key] = _seen_twice(sorted(found))
        return self._floors[key]


def _is_tick(word: RawWord) -> bool:
    return is_option(word) or not word.text.isascii()


def _seen_twice(levels: Sequence[float]) -> list[float]:
    """Level lines that more than one look found; what only one finds is the bar of a letter."""
    runs: list[list[float]] = []
    for level in levels:
        if not runs or level - runs[-1][-1] >= _SAME_LINE:
            runs.append([])
        runs[-1].append(level)
    return [run[0] for run in runs if len(run) > 1]


def _parted(words: Sequence[tuple[int, int, float]]) -> list[int]:
    """The row of each word, given with its column and the top of its line.

    Where nothing is drawn between the rows of a table, each begins where all columns begin a line.
    """
    begun: dict[int, list[float]] = {}
    for row in {row for row, _, _ in words}:
        tops: dict[int, set[int]] = {}
        for _, column, top in (word for word in words if word[0] == row):
            tops.setdefault(column, set()).add(round(top / _SAME_LINE))
        shared = sorted(set.intersection(*tops.values())) if len(tops) > 1 else []
        several = len(shared) >= _LEAST_ROWS
        begun[row] = [(at - 0.5) * _SAME_LINE for at in shared[1:]] if several else []
    places = [(row, bisect_right(begun[row], top)) for row, _, top in words]
    numbers = {place: at for at, place in enumerate(sorted(set(places)))}
    return [numbers[place] for place in places]


def _nearest(levels: Sequence[float], y: float) -> float:
    return min(levels, key=lambda level: abs(level - y), default=y)


def _cells(table: Sequence[_Placed], number: int) -> Iterator[list[RawWord]]:
    """The lines of each cell, row by row, every word with its cell."""
    if table and max(one.wall for one in table) - min(one.wall for one in table) <= _ASKEW:
        # All in one column: a frame round the page, beside the scanner's edge.
        yield from ([one.word for one in line] for _, line in groupby(table, lambda one: one.top))
        return
    columns: dict[float, int] = {}
    before, column = -_ASKEW, -1
    lines = {one.top: one.walls[:-1] for one in table}.values()
    seen = Counter(
        near
        for walls in lines
        for near in {round(x / _ASKEW) + d for x in walls for d in (-1, 0, 1)}
    )
    drawn = {x for walls in lines for x in walls if 2 * seen[round(x / _ASKEW)] > len(lines)}
    for wall in sorted(drawn | {one.wall for one in table}):  # an empty column is one too
        column += wall - before > _ASKEW
        columns[wall], before = column, wall
    parted = _parted([(one.row, columns[one.wall], one.top) for one in table])
    cells = [
        ((number, row, columns[one.wall]), one) for row, one in zip(parted, table, strict=True)
    ]
    cells.sort(key=lambda held: (held[0], held[1].top, held[1].word.x0))
    for _, line in groupby(cells, key=lambda held: (held[0], held[1].top)):
        yield [replace(one.word, cell=cell) for cell, one in line]
