"""Tables without walls under a row of headings that has "Date", followed from page to page.

The headings give the columns, so a row needs no neighbour that is filled like itself, and a page
may begin inside a row or without the headings. Where it is not clear which row a line belongs to,
the page is left to ``page_tables``.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import NamedTuple

from services.redaction.readers.base.lines import Box, Line, around
from shared.text.date_names import SHORT_MONTH

_HEADING = re.compile(r"(?i)(?:start )?dates?\b(?! of (?:birth|death))(?!.*:$)")
_DATE = re.compile(
    r"(?i)[?~c. ]{0,3}(?:\d{1,4} ?[-./] ?\d|\d\d?(?:st|nd|rd|th)$|(?:[a-z]+day,? )?"
    rf"(?:\d\d?(?:st|nd|rd|th)?[-. ]?)?(?:{SHORT_MONTH})"
    r"[a-z]{0,6}(?:[-., ]+\d|$))"
)
_ALIGNED = 1.5  # points
_CLOSE, _FAR = 0.6, 2.5  # of a line's height: between the lines of a cell, and after a table
_MOST = 0.7  # of a page
_HEADING_LINES, _DATE_WITHIN = 40, 8
_FIRST_NUMBER = 1000  # of these tables; drawn ones count from nought


class _Piece(NamedTuple):
    """What a line has in one column; ``at`` is the line's place on the page."""

    at: int
    column: int
    line: Line
    box: Box


class _Column(NamedTuple):
    """How far its words have reached, and where its lines began, were centred or ended."""

    left: float
    right: float
    marks: frozenset[float] = frozenset()

    def has(self, box: Box) -> bool:
        return any(abs(x - mark) < _ALIGNED for x in _marks(box) for mark in self.marks)

    def widened(self, box: Box) -> _Column:
        return _Column(min(self.left, box[0]), max(self.right, box[2]), self.marks | _marks(box))


@dataclass(slots=True)
class _Layout:
    """The columns of a table, and which of them has the dates."""

    columns: list[_Column]
    date: int

    def pieces(self, at: int, line: Line) -> Iterator[_Piece]:
        """The line cut at wide gaps, and where another text begins just as a column does."""
        column, items = -1, frozenset[int]()
        for words in line.segments():
            lefts = [one.left for one in self.columns if one.left > words[0].x0 + _ALIGNED]
            cuts = [
                cut
                for cut, (before, word) in enumerate(pairwise(words), 1)
                if before.items != word.items and any(abs(x - word.x0) < _ALIGNED for x in lefts)
            ]
            for start, end in pairwise([0, *cuts, len(words)]):
                part = Line(words[start:end])
                between = not any(_overlap((c.left, 0, c.right, 0), part.box) for c in self.columns)
                if not (between and items & words[start].items):  # else a justified cell goes on
                    column = self._column(part.box)
                items = words[end - 1].items
                yield _Piece(at, column, part, part.box)

    def _column(self, box: Box) -> int:
        """The one column that a box reaches into, else the next to its right; -1 for several."""
        further = [at for at, one in enumerate(self.columns) if box[0] < one.right]
        if len(further) > 1 and self.columns[further[1]].left < box[2]:
            return -1
        return further[0] if further else len(self.columns) - 1

    def is_dated(self, piece: _Piece) -> bool:
        return piece.column == self.date and bool(_DATE.match(_text(piece.line)))


class DatedTables:
    """Of one document, page after page."""

    def __init__(self) -> None:
        self._layout: _Layout | None = None

    def with_cells(self, lines: Sequence[Line], floors: Sequence[float]) -> list[Line]:
        """The lines of the next page; those in such a table are cut and know their cells."""
        if not self._layout and not any(map(_says_date, lines)):
            return list(lines)
        found, layout = _page(lines, self._layout, floors, set())
        if _share(found) < _MOST and any(b.box[3] < a.box[1] for a, b in pairwise(lines)):
            # Some programs draw the cells that wrap when all others are drawn.
            parts = [Line(words) for line in lines for words in line.segments()]
            steps = [(a.box, b.box) for a, b in pairwise(parts) if _goes_on(a.box, b.box)]
            wrapped = {a for a, _ in steps} - {b for _, b in steps}
            other = _page(_downward(parts), self._layout, floors, wrapped)
            found, layout = other if _share(other[0]) >= _MOST else (found, layout)
        self._layout = layout
        return found


def _share(lines: Sequence[Line]) -> float:
    """How many of their words are in tables."""
    held = sum(len(line.words) for line in lines if line.words[0].cell)
    return held / max(sum(len(line.words) for line in lines), 1)


def _page(
    lines: Sequence[Line], carried: _Layout | None, floors: Sequence[float], wrapped: set[Box]
) -> tuple[list[Line], _Layout | None]:
    """The lines, and the columns of the last table. ``wrapped`` are first lines of cells."""
    found: list[Line] = []
    at, last = 0, None
    while at < len(lines):
        headings, layout = _headings(lines, at)
        if layout and carried and len(layout.columns) == len(carried.columns):
            pairs = zip(layout.columns, carried.columns, strict=True)
            layout.columns = [new._replace(marks=old.marks) for new, old in pairs]
        elif not layout and carried and not last:
            layout = _Layout(list(carried.columns), carried.date)
        body = _body(lines, at, headings, layout) if layout else []
        rows = _rows(body, layout, floors, wrapped) if layout else []
        carried = None if body and not rows else carried  # the rest of it is no clearer
        if layout and rows and (carried or any(layout.is_dated(p) for row in rows for p in row)):
            rows = [headings, *rows]
            for number, row in enumerate(rows):
                for one in sorted(row, key=lambda it: (it.column, it.line.box[3])):
                    cell = (_FIRST_NUMBER + at, number, one.column)
                    found.append(Line([replace(word, cell=cell) for word in one.line.words]))
            at, last = 1 + max(one.at for row in rows for one in row), layout
        else:
            found.append(lines[at])
            at += 1
    return found, last


def _headings(lines: Sequence[Line], start: int) -> tuple[list[_Piece], _Layout | None]:
    """The row of headings that begins at a line, and the columns that it gives."""
    cells: list[list[_Piece]] = []
    if not any(map(_says_date, lines[start : start + _DATE_WITHIN])):
        return [], None
    for at, line in enumerate(lines[start : start + _HEADING_LINES], start):
        parts = [_Piece(at, 0, part, part.box) for part in map(Line, line.segments())]
        over = [[it for it in cells if _overlap(_box(it), part.box)] for part in parts]
        bottom = max((_box(it)[3] for it in cells), default=line.box[3])
        begun = len(cells) > 1 and line.box[1] > bottom - _ALIGNED
        if (
            not _is_free(line)
            or line.box[1] - bottom > _CLOSE * _height(line.box)
            or any(len(it) > 1 or (it and not _goes_on(it[0][-1].box, line.box)) for it in over)
            or any(_DATE.match(_text(part.line)) for part in parts)
            or (begun and (not all(over) or _is_number(parts[0].line)))
        ):
            break
        for part, above in zip(parts, over, strict=True):
            if above:
                above[0].append(part)
            else:
                cells.append([part])
    cells.sort(key=_box)
    texts = [" ".join(_text(one.line) for one in cell) for cell in cells]
    date = next((at for at, text in enumerate(texts) if _HEADING.match(text)), -1)
    if date < 0 or not cells[1:] or cells[0][0].box[3] < min(_box(it)[1] for it in cells[1:]) + 1:
        return [], None  # the last: a title just above them
    pieces = [one._replace(column=at) for at, cell in enumerate(cells) for one in cell]
    return pieces, _Layout([_Column(_box(it)[0], _box(it)[2]) for it in cells], date)


def _body(
    lines: Sequence[Line], start: int, headings: Sequence[_Piece], layout: _Layout
) -> list[_Piece]:
    """What follows the headings for as long as it keeps to the columns, which it widens."""
    pieces: list[_Piece] = []
    bottom = max((one.box[3] for one in headings), default=float("-inf"))
    for at in range(max((one.at + 1 for one in headings), default=start), len(lines)):
        line = lines[at]
        own = list(layout.pieces(at, line)) if _is_free(line) else []
        if not own or min(one.column for one in own) < 0:
            if own and pieces and pieces[0].box[1] <= line.box[1] < bottom - _ALIGNED:
                return []  # amid a row: these are not its columns
            break
        tops = (one.box[1] for one in lines[at : at + _DATE_WITHIN] if one.box[3] > bottom)
        if min([line.box[1], *tops]) - bottom > _FAR * _height(line.box) and not (
            all(layout.columns[one.column].has(one.box) for one in own)
            and (own[0].column or layout.is_dated(own[0]) or _is_number(own[0].line))
        ):
            break
        pieces += own
        bottom = max(bottom, line.box[3])
        for one in own:
            layout.columns[one.column] = layout.columns[one.column].widened(one.box)
    while pieces and not pieces[-1].column and not layout.is_dated(pieces[-1]):
        if any(one.column and one.box[3] > pieces[-1].box[1] for one in pieces):
            break
        pieces.pop()  # text at the margin: the table is over
    return pieces


def _rows(
    pieces: Sequence[_Piece], layout: _Layout, floors: Sequence[float], wrapped: set[Box]
) -> list[list[_Piece]]:
    """Nothing unless it is clear where each begins."""
    dates, by_cells = list[float](), False
    for before, one in pairwise([*pieces[:1], *pieces]):
        if one.box[3] < before.box[1] + 1:
            if one.column <= before.column or (len(dates) > 1 and one.box[3] < dates[-2] + 1):
                return []  # not drawn row by row
            by_cells = True
        dates += [one.box[3]] if layout.is_dated(one) and not _is_open(before) else []
    firsts = [one.box[3] for one in pieces if one.box in wrapped and one.column != layout.date]
    level = sum(any(abs(y - date) < 2 * _ALIGNED for date in dates) for y in firsts)
    upward = 2 * level < len(firsts)  # cells stand at the foot of their rows
    if upward:
        pieces = [p._replace(box=(p.box[0], -p.box[3], p.box[2], -p.box[1])) for p in pieces]
    rows: list[list[_Piece]] = []
    for one in pieces if by_cells else _downward(pieces):
        anew = not rows or _begins(rows[-1], one, layout, floors, by_cells=by_cells)
        if anew is None:
            return []
        if anew:
            rows.append([])
        rows[-1].append(one)
    if wrapped and any(min(one.column for one in row) > layout.date for row in rows):
        return []  # they stand in the middle of their rows, or have no date
    return rows[::-1] if upward else rows


def _begins(
    row: Sequence[_Piece], one: _Piece, layout: _Layout, floors: Sequence[float], *, by_cells: bool
) -> bool | None:
    """Whether a piece begins a new row; None where that cannot be told."""
    bottom, top = max(it.box[3] for it in row), one.box[1]
    below = top > bottom - _height(one.box) / 2
    if not below or any(bottom - _ALIGNED < y < top + _ALIGNED for y in floors):
        return below
    above = next((it for it in reversed(row) if it.column == one.column), None)
    close = above is not None and _goes_on(above.box, one.box)
    if one.column == row[-1].column and (one.column > layout.date or (by_cells and close)):
        return False
    if by_cells or not close or one.column < layout.date:
        return True
    if above and layout.is_dated(one):
        return not _is_open(above)
    return None if one.column == layout.date and not _text(one.line)[0].isdigit() else False


def _is_open(piece: _Piece) -> bool:
    """Whether it is the first half of a period."""
    return _text(piece.line).endswith((" to", "-", "\u2013"))


def _goes_on(before: Box, box: Box) -> bool:
    """Whether a line stands right below another."""
    step = (box[3] - before[3]) / _height(box)
    return _CLOSE < step < 1 + _CLOSE and _overlap(before, box)


def _overlap(one: Box, other: Box) -> bool:
    return one[0] < other[2] and other[0] < one[2]


def _downward[Boxed: (Line, _Piece)](parts: Sequence[Boxed]) -> list[Boxed]:
    """From top to bottom, and those at about one height from left to right."""
    level, placed = float("-inf"), []
    for one in sorted(parts, key=lambda it: it.box[3]):
        level = level if one.box[3] - level < _height(one.box) / 2 else one.box[3]
        placed.append((level, one.box[0], one))
    return [one for *_, one in sorted(placed, key=lambda it: it[:2])]


def _box(pieces: Sequence[_Piece]) -> Box:
    return around(one.box for one in pieces)


def _height(box: Box) -> float:
    return max(box[3] - box[1], 1.0)


def _marks(box: Box) -> set[float]:
    return {round(x) for x in (box[0], (box[0] + box[2]) / 2, box[2])}


def _text(line: Line) -> str:
    return " ".join(word.text for word in line.words)


def _is_free(line: Line) -> bool:
    """Whether it is level, and in no table yet."""
    return line.words[0].cell is None and line.words[0].group < 0


def _says_date(line: Line) -> bool:
    return _is_free(line) and any([w.text.startswith(("Date", "DATE")) for w in line.words])  # noqa: C419 - asked of every line


def _is_number(line: Line) -> bool:
    return len(line.words) == 1 and line.words[0].text.rstrip(".").isdigit()
