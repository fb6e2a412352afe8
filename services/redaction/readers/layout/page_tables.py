"""Tables found on a page by the places of its words, without looking at ruled lines.

Two ways, because producers draw tables in two ways: line by line across all columns, or cell by
cell, each with as many lines as it needs.
"""

import math
import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise, takewhile

from services.redaction.domain.ranges import merge_ranges
from services.redaction.readers.base.lines import Box, Line, RawWord
from services.redaction.readers.layout.cut_words import is_cut_date

_ROW_PITCH = 3.0
_ALIGNED = 6.0
_LINE_PITCH = 1.6
_LONGEST_CELL = 60
_NEAR = 3.0
_LEAST_CELLS = 2
_ROOMY = 1.25  # of the pitch of lines within a row
_A_SENTENCE = 3  # words

Words = list[RawWord]


@dataclass(slots=True)
class Row:
    """One table row: for each column the lines of its cell, and where the cell above goes on."""

    cells: list[list[Words]]
    merged: Sequence[int] = ()

    @property
    def bold(self) -> bool:
        """Whether every word of the row is bold, as in a heading row."""
        return all(word.bold for cell in self.cells for line in cell for word in line)


@dataclass(slots=True)
class Table:
    """Rows found by their columns; ``taken`` is how many lines they took."""

    rows: list[Row] = field(default_factory=list)
    taken: int = 0

    def add(self, line: Line, columns: Sequence[int], width: int, *, anew: bool) -> None:
        """Add a line as a new row, or as more lines of the last row."""
        if anew or not self.rows:
            self.rows.append(Row([[] for _ in range(width)]))
        for segment, column in zip(line.segments(), columns, strict=True):
            self.rows[-1].cells[column].append(segment)
        self.taken += 1


class Tables:
    """Finds the tables among the lines of one page."""

    def __init__(self, lines: Sequence[Line]) -> None:
        self._all = lines
        self._known = [at for at, line in enumerate(lines) if line.words[0].cell is not None]
        self._lines = lines
        self._asides = [
            at
            for at, line in enumerate(lines)
            if len(line.segments()) > 1 or (at + 1 < len(lines) and _is_aside(line, lines[at + 1]))
        ]

    def at(self, start: int) -> Table | None:
        """The table that begins at a line, or None."""
        if self._all[start].words[0].cell is not None:
            return _by_known_cells(self._all[start:])
        if self._known:  # no other table runs on into one whose cells are known
            following = bisect_left(self._known, start)
            self._lines = self._all[: (*self._known[following : following + 1], None)[0]]
        if not self._asides:
            return None
        return self._found(start) or self._under_headings(start)

    def _under_headings(self, start: int) -> Table | None:
        """A table whose first line is centred over columns that are not, as browsers set it."""
        line = self._lines[start]
        headings = line.segments()
        table = (
            self._found(start + 1) if len(headings) > 1 and start + 1 < len(self._lines) else None
        )
        if table is None or len(table.rows[0].cells) != len(headings):
            return None
        columns = [
            [word for row in table.rows for words in row.cells[at] for word in words]
            for at in range(len(headings))
        ]
        lefts = [min((word.x0 for word in column), default=math.inf) for column in columns]
        gap = min(word.y0 for column in columns for word in column) - line.box[3]
        fits = all(
            left - _NEAR <= words[0].x0 and words[-1].x1 <= right
            for words, (left, right) in zip(headings, pairwise([*lefts, math.inf]), strict=True)
        )
        if not fits or not -_NEAR < gap < (_ROW_PITCH - 1) * line.size:
            return None
        return Table([Row([[words] for words in headings]), *table.rows], table.taken + 1)

    def _found(self, start: int) -> Table | None:
        by_lines = _by_lines(self._lines, start)
        by_cells = self._by_cells(start)
        if by_lines is None or (by_cells is not None and by_cells.taken > by_lines.taken):
            return by_cells
        return by_lines

    def _by_cells(self, start: int) -> Table | None:
        """Two rows or more whose cells were drawn one after another, in the same columns."""
        next_aside = bisect_left(self._asides, start)
        if next_aside == len(self._asides) or self._asides[next_aside] > start + _LONGEST_CELL:
            return None
        if start and len(self._lines[start].segments()) == 1:
            before = self._lines[start - 1]
            if len(before.segments()) == 1 and _goes_on(before.box, self._lines[start].box):
                return None  # amid a paragraph or a cell
        grid = _Grid()
        at = start
        while at < len(self._lines):
            cells, after = _row_at(self._lines, at)
            if not cells or not grid.take(cells):
                break
            at = after
        return grid.table(at - start)


def _by_known_cells(lines: Sequence[Line]) -> Table:
    """The table that the first line is part of, when each line knows its cell."""
    held = [(line, line.words[0].cell) for line in lines]
    first = held[0][1]
    inside = list(takewhile(lambda one: one[1] and first and one[1][0] == first[0], held))
    width = 1 + max(cell[2] for _, cell in inside if cell)
    table, before = Table(taken=len(inside)), -1
    ends: dict[int, int] = {}
    for line, cell in inside:
        _, row, column = cell or (0, 0, 0)
        if row != before:
            merged = [at for at, end in ends.items() if end >= row]
            table.rows.append(Row([[] for _ in range(width)], merged))
            before = row
        ends[column] = row + line.words[0].down
        table.rows[-1].cells[column].append(line.words)
    return table


@dataclass(slots=True)
class _Cell:
    """A cell as it is drawn: its lines, the box around them and the box of the last."""

    lines: list[Words]
    box: Box
    last: Box

    def add(self, words: Words, box: Box) -> None:
        """One more line."""
        self.lines.append(words)
        self.last = box
        self.box = _around(self.box, box)


def _row_at(lines: Sequence[Line], at: int) -> tuple[list[_Cell], int]:
    """The cells of the row that begins at a line, and where the next one begins; none if unsure."""
    cells: list[_Cell] = []
    while at < len(lines):
        for number, (words, box) in enumerate(_pieces(lines[at])):
            if not cells or _is_beside(cells, box) or _comes_beside(cells, box, lines, at):
                cells.append(_Cell([words], box, box))
            elif _goes_on(cells[-1].last, box):
                cells[-1].add(words, box)
            elif not _take_as_justified(cells, words, box, lines[at + 1 : at + _LONGEST_CELL]):
                return ([], at) if number else (cells, at)
        at += 1
    return cells, at


def _take_as_justified(cells: list[_Cell], words: Words, box: Box, rest: Sequence[Line]) -> bool:
    """Add words to a narrow cell whose spaces are so wide that they were taken to part cells.

    That shows where the row goes on to the right of it, at its top again.
    """
    last = cells[-1]
    if abs(box[1] - last.last[1]) < 1.0 and last.last[2] <= box[0] < box[2] <= last.box[2] + 1.0:
        last.lines[-1] = [*last.lines[-1], *words]
        return True
    torn = list(takewhile(lambda cell: abs(cell.box[1] - last.last[1]) < 1.0, reversed(cells)))
    while torn and not (_goes_on(torn[-1].last, box) and abs(torn[-1].box[0] - box[0]) < 1.0):
        torn.pop()
    aside = next((line for line in rest if not box[0] - 1.0 < line.box[0] < last.box[2]), None)
    if not torn or aside is None or aside.box[0] < last.box[2] or aside.box[1] > box[1] - 1.0:
        return False
    first, *others = reversed(torn)
    del cells[len(cells) - len(others) :]
    first.lines[-1] = [
        *first.lines[-1],
        *(word for cell in others for line in cell.lines for word in line),
    ]
    first.box = _around(first.box, last.box)
    first.add(words, box)
    return True


def _pieces(line: Line) -> Iterator[tuple[Words, Box]]:
    segments = line.segments()
    if len(segments) == 1:
        yield line.words, line.box
        return
    for words in segments:
        top, bottom = min(w.y0 for w in words), max(w.y1 for w in words)
        yield words, (min(w.x0 for w in words), top, max(w.x1 for w in words), bottom)


def _around(one: Box, other: Box) -> Box:
    return (
        min(one[0], other[0]),
        min(one[1], other[1]),
        max(one[2], other[2]),
        max(one[3], other[3]),
    )


def _goes_on(before: Box, box: Box) -> bool:
    """Whether a line stands right below another, in the same column."""
    height = max(before[3] - before[1], 1.0)
    below = 0.3 * height < box[1] - before[1] < _LINE_PITCH * height
    return below and box[0] < before[2] and box[2] > before[0]


def _is_beside(cells: Sequence[_Cell], box: Box) -> bool:
    """Whether a line begins one more cell: to the right of the row's last, at the same height."""
    top, bottom = min(cell.box[1] for cell in cells), max(cell.box[3] for cell in cells)
    return box[0] >= cells[-1].box[2] - 1.0 and box[1] < bottom and box[3] > top


def _comes_beside(cells: Sequence[_Cell], box: Box, lines: Sequence[Line], at: int) -> bool:
    """Whether a cell that begins above its row runs down to it: short ones may be centred."""
    if box[0] < cells[-1].box[2] - 1.0:
        return False
    for line in lines[at + 1 : at + _LONGEST_CELL]:
        _, following = next(_pieces(line))
        if not _goes_on(box, following):
            break
        if _is_beside(cells, following):
            return True
        box = following
    return False


def _is_aside(before: Line, line: Line) -> bool:
    """Whether a line begins to the right of the one before and not below it."""
    return line.box[1] < before.box[3] - 1.0 and line.box[0] >= before.box[2] - 1.0


class _Grid:
    """Rows whose cells share columns: stretches of the page's width that do not overlap."""

    def __init__(self) -> None:
        self._rows: list[list[_Cell]] = []
        self._columns: list[tuple[float, float]] = []

    def take(self, cells: list[_Cell]) -> bool:
        """Add a row, unless it does not fit the columns or stands too far from the last one."""
        columns = merge_ranges([*self._columns, *((cell.box[0], cell.box[2]) for cell in cells)])
        if not self._rows:
            fits = len(cells) >= _LEAST_CELLS
        else:
            known = [*self._rows, cells]
            fits = (
                len(cells) >= len(columns) // 2
                and self._stands_below(cells)
                and self._shares_columns(cells)
                and all(len(set(_places(row, columns))) == len(row) for row in known)
            )
        if fits:
            self._rows.append(cells)
            self._columns = columns
        return fits

    def _stands_below(self, cells: Sequence[_Cell]) -> bool:
        bottom = max(cell.box[3] for cell in self._rows[-1])
        top = min(cell.box[1] for cell in cells)
        height = max(cells[0].last[3] - cells[0].last[1], 1.0)
        return -0.3 * height < top - bottom < (_ROW_PITCH - 1) * height

    def _shares_columns(self, cells: Sequence[_Cell]) -> bool:
        """Whether a cell beyond the first column begins, or is centred, as one above it."""
        before = self._rows[-1][1:] if len(self._rows[-1]) > 1 else self._rows[0][1:]
        return any(
            abs(cell.box[0] - other.box[0]) < _NEAR
            or abs(cell.box[0] + cell.box[2] - other.box[0] - other.box[2]) < 2 * _NEAR
            for cell in cells
            for other in before
        )

    def table(self, taken: int) -> Table | None:
        """The table, when there is one: two rows of several cells."""
        if sum(len(row) >= _LEAST_CELLS for row in self._rows) < _LEAST_CELLS:
            return None
        table = Table(taken=taken)
        for row in self._rows:
            cells: list[list[Words]] = [[] for _ in self._columns]
            for cell, place in zip(row, _places(row, self._columns), strict=True):
                cells[place] = cell.lines
            table.rows.append(Row(cells))
        return table


def _places(row: Sequence[_Cell], columns: Sequence[tuple[float, float]]) -> list[int]:
    return [
        next(at for at, (_, right) in enumerate(columns) if cell.box[0] <= right) for cell in row
    ]


def _by_lines(lines: Sequence[Line], at: int) -> Table | None:
    """The table that begins at a line: two lines or more with the same columns."""
    if at + 1 >= len(lines) or not _aligned(lines[at], lines[at + 1]):
        return None
    columns = [segment[0].x0 for segment in lines[at].segments()]
    held: list[tuple[Line, list[int]]] = []
    for line in lines[at:]:
        places = [_column(segment[0].x0, columns) for segment in line.segments()]
        across = places == [0] and line.box[2] > columns[1]
        if across or None in places or (held and not _follows(held[-1][0], line)):
            break
        held.append((line, [place for place in places if place is not None]))
    starts = _parted_by_room(held) or [places[0] == 0 for _, places in held]
    table = Table()
    for (line, taken), begins in zip(held, starts, strict=True):
        above = table.rows[-1].cells[0] if table.rows else []
        cut = above and taken[0] == 0 and is_cut_date(above[-1][-1].text, line.words[0].text)
        anew = begins and not cut
        if anew and taken == [0]:  # text at the margin: the table is over
            break
        table.add(line, taken, len(columns), anew=anew)
    return table


def _parted_by_room(held: Sequence[tuple[Line, list[int]]]) -> list[bool]:
    """For each line whether it begins a row, if rows stand further apart than a cell's lines.

    Nothing where the room may as well part groups of rows: no sentence goes on in a close line,
    or the first column begins one just as it began the line before.
    """
    pitches = [line.box[1] - before.box[1] for (before, _), (line, _) in pairwise(held)]
    close = _ROOMY * min(pitches, default=0.0)
    starts, goes_on = [True], False
    for pitch, ((before, above), (line, places)) in zip(pitches, pairwise(held), strict=True):
        over = dict(zip(above, before.segments(), strict=True))
        cells = dict(zip(places, line.segments(), strict=True))
        if pitch <= close:
            if 0 in over and 0 in cells and _form(over[0]) == _form(cells[0]):
                return []
            goes_on |= any(
                words[0].text[0].islower() and len(over.get(place, ())) >= _A_SENTENCE
                for place, words in cells.items()
            )
        starts.append(pitch > close and (places[0] == 0 or len(places) > 1))
    return starts if goes_on and sum(starts) > _LEAST_CELLS else []


def _form(words: Words) -> str:
    """What is left of a cell when all numbers are alike and all words."""
    text = " ".join(word.text for word in words)
    return re.sub(r"\d+", "9", re.sub(r"[^\W\d]+", "a", text))


def _follows(before: Line, line: Line) -> bool:
    top, bottom = before.box[1], before.box[3]
    return 0 < line.box[1] - top < _ROW_PITCH * max(bottom - top, 1.0)


def _column(x: float, columns: Sequence[float]) -> int | None:
    near = [at for at, column in enumerate(columns) if abs(column - x) < _ALIGNED]
    return near[0] if near else None


def _aligned(first: Line, second: Line) -> bool:
    """Whether two lines have the same columns, more than one."""
    ours, theirs = first.segments(), second.segments()
    return (
        len(ours) == len(theirs) > 1
        and _follows(first, second)
        and all(
            abs(a[0].x0 - b[0].x0) < _ALIGNED or abs(a[-1].x1 - b[-1].x1) < _ALIGNED
            for a, b in zip(ours, theirs, strict=True)
        )
    )
