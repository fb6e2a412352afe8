"""Lines whose words were put in columns with tabs or spaces, as rows of a table without lines.

The gaps themselves are never set, because each tells the length of what stands before it. A copy
shows only in which column something stands. Plain text in fixed-width columns does not come here:
``fixed_width`` has made its rows already.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import count, groupby, zip_longest

from services.redaction.domain.reading.formatting import CellStyle, ParagraphStyle
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import is_withheld
from services.redaction.editions.typeset.fixed_width.finding import LIST_NUMBER
from services.redaction.editions.typeset.fixed_width.lines import TICK
from shared.domain.file_types.tab_stops import is_pasted
from shared.office.formatting import ANSWER

_GAP = re.compile(r"\t|[ \xa0]{3}")
_CELL = re.compile(r"\S+(?:[ \xa0]\S+)*")
_WORD = re.compile(r"\S+")
_TAB, _LETTER = 36.0, 4.5  # points: eight letters of plain text to a stop
_NEAR = 9.0  # points
_MOST_COLUMNS = 40
_LONGEST_LINE = 300
_LONGEST_ANSWER = 12  # characters that may stand in a column after an indent
_FACES = {"arimo": "Arimo", "tinos": "Tinos", "carlito": "Carlito", "cousine": "Cousine"}


@dataclass(slots=True)
class _Cell:
    """A range of the text, from ``left`` to ``right`` in points, after so many ``tabs``."""

    start: int
    end: int
    tabs: int
    left: float = 0.0
    right: float = 0.0


@dataclass(slots=True)
class _Line:
    """A line of a paragraph; it has no ``cells`` if nothing in it may stand in a column."""

    block: Block
    start: int
    end: int
    style: ParagraphStyle
    lead: str
    cells: list[_Cell]


def with_columns(reading: Reading, replacements: Sequence[Replacement]) -> Reading:
    """The reading with such lines as rows; its text stays as it is."""
    leads = any(style.lead for _, style in reading.formatting.paragraphs)
    if reading.pages or not (leads or _GAP.search(reading.text)):
        return reading
    finder = _Finder(reading, replacements)
    blocks: list[Block] = []
    for has_gaps, some in groupby(reading.blocks, finder.has_gaps):
        run = list(some)
        blocks += finder.lay_out(run) if has_gaps else run
    if not finder.rows:
        return reading
    rows = tuple(sorted((*reading.formatting.rows, *finder.rows)))
    return replace(reading, blocks=tuple(blocks), formatting=replace(reading.formatting, rows=rows))


class _Finder:
    """Finds the columns of one reading, and collects the styles of their ``rows``."""

    def __init__(self, reading: Reading, replacements: Sequence[Replacement]) -> None:
        self._text, self._replacements = reading.text, replacements
        self._ends = [one.end for one in replacements]
        self._styles = dict(reading.formatting.paragraphs)
        self._bold = [edge for bold in reading.bold for edge in bold]
        self._tables = count(max((block.table for block in reading.blocks), default=0) + 1)
        self.rows: list[tuple[int, tuple[CellStyle, ...]]] = []

    def has_gaps(self, block: Block) -> bool:
        """Whether a block is a paragraph in which something may stand in a column."""
        if block.kind is not BlockKind.PARAGRAPH or block.level:
            return False
        style = self._styles.get(block.start)
        return bool((style and style.lead) or _GAP.search(self._text, block.start, block.end))

    def lay_out(self, blocks: Sequence[Block]) -> Iterator[Block]:
        """Such paragraphs that follow each other, with rows in place of their lines in columns."""
        lines = [line for block in blocks for line in self._list_lines(block)]
        made: list[tuple[_Line, Block | None]] = []
        for has_cells, alike in groupby(lines, lambda line: bool(line.cells)):
            some = list(alike)
            rows = self._make_rows(some) if has_cells else []
            made += zip_longest(some, rows)
        for one, parts in groupby(made, lambda pair: pair[1] or pair[0].block):
            some = [line for line, _ in parts]
            is_row = one.kind is BlockKind.ROW
            yield one if is_row else replace(one, start=some[0].start, end=some[-1].end)

    def _list_lines(self, block: Block) -> Iterator[_Line]:
        style, start = self._styles.get(block.start, ParagraphStyle()), block.start
        for said in self._text[block.start : block.end].split("\n"):
            end = start + len(said)
            is_prose = len(said) > _LONGEST_ANSWER and "  " not in said and "\t" not in said
            lead = style.lead if start == block.start and not is_prose else ""
            line = _Line(block, start, end, style, lead, [])
            short = len(said) <= _LONGEST_LINE
            touching = self._list_replaced(start, end) if short else ()
            crossed = any(
                is_withheld(one) or one.start < start or end < one.end for one in touching
            )
            for one in touching:  # a gap inside what is taken out parts nothing
                begin, stop = max(one.start - start, 0), min(one.end, end) - start
                said = said[:begin] + "\0" * (stop - begin) + said[stop:]  # noqa: PLW2901
            if not crossed and short and _GAP.search(line.lead + said.rstrip()):
                line.cells = list(_find_cells(said, start, line.lead.count("\t")))
            yield line
            start = end + 1

    def _list_replaced(self, start: int, end: int) -> Sequence[Replacement]:
        first = last = bisect_right(self._ends, start)
        while last < len(self._ends) and self._replacements[last].start < end:
            last += 1
        return self._replacements[first:last]

    def _is_tick(self, cell: _Cell) -> bool:
        found = TICK.fullmatch(self._text, cell.start, cell.end)
        return bool(found) and not self._list_replaced(cell.start, cell.end)

    def _make_rows(self, lines: list[_Line]) -> list[Block]:
        """None unless a tick stands apart, or tabs part every line and make no list."""
        ticked = any(self._is_tick(cell) for line in lines for cell in _list_placed(line))
        tabbed = all(
            len(line.cells) > 1
            and all(cell.tabs for cell in line.cells[1:])
            and not LIST_NUMBER.fullmatch(self._text, line.cells[0].start, line.cells[0].end)
            for line in lines
        )
        if len(lines) < 2 or not (ticked or tabbed):  # noqa: PLR2004 - a column needs two
            return []
        if self._is_from_sheet(lines):
            places = [[float(cell.tabs) for cell in line.cells] for line in lines]
        else:
            for line in lines:
                self._measure(line)
            places = _choose_columns(lines, self._is_tick)
        used = sorted({place for row in places for place in row})
        if not 1 < len(used) <= _MOST_COLUMNS:
            return []
        table, styles = (
            next(self._tables),
            tuple(CellStyle(at, borders=0) for at in range(len(used))),
        )
        rows = []
        for line, row in zip(lines, places, strict=True):
            cells: list[tuple[int, int]] = []
            for cell, place in zip(line.cells, row, strict=True):
                column = bisect_left(used, place)
                if column < len(cells):
                    cells[-1] = cells[-1][0], cell.end
                else:
                    cells += [(cell.start, cell.start)] * (column - len(cells))
                    cells.append((cell.start, cell.end))
            cells += [(line.end, line.end)] * (len(used) - len(cells))
            rows.append(Block(BlockKind.ROW, line.start, line.end, 0, tuple(cells), table))
            self.rows.append((line.start, styles))
        return rows

    def _is_from_sheet(self, lines: list[_Line]) -> bool:
        """Return whether these are a sheet's rows in plain text, so that tabs count the columns."""
        if any(line.style.face or line.style.tabs for line in lines):
            return False
        for line in lines:
            if len({cell.tabs for cell in line.cells}) < len(line.cells):
                return False  # spaces part some of its cells
        headed = {0, *(cell.tabs for cell in lines[0].cells)}
        if any(cell.tabs not in headed for line in lines for cell in line.cells):
            return False
        return is_pasted([line.lead + self._text[line.start : line.end] for line in lines])

    def _measure(self, line: _Line) -> None:
        """Work out where the source showed each cell of a line."""
        style, x, done = line.style, float(line.style.indent), line.start
        gap = line.lead
        for cell in line.cells:
            bold = bool(bisect_right(self._bold, cell.start) % 2)
            for sign in gap + self._text[done : cell.start]:
                if sign == "\t":
                    later = (stop for stop in style.tabs if stop > x)
                    x = next(later, _TAB * (x // _TAB + 1))
                else:
                    x += _measure_text(" ", style, bold=False)
            cell.left = x
            x = cell.right = x + _measure_text(self._text[cell.start : cell.end], style, bold=bold)
            gap, done = "", cell.end


def _find_cells(said: str, start: int, tabs: int) -> Iterator[_Cell]:
    """What stands between gaps. Two spaces are one only beside a tick or an answer."""
    last, done = None, 0
    for found in _CELL.finditer(said):
        words = list(_WORD.finditer(said, *found.span()))
        options = all(ANSWER.fullmatch(word[0]) for word in words)
        for part in words if options else [found]:
            gap = said[done : part.start()]
            tabs += gap.count("\t")
            apart = options or _GAP.search(gap) or TICK.fullmatch(part[0])
            if last and not apart:
                last.end = start + part.end()
            else:
                if last:
                    yield last
                last = _Cell(start + part.start(), start + part.end(), tabs)
            done = part.end()
    if last:
        yield last


def _list_placed(line: _Line) -> Sequence[_Cell]:
    """The cells that follow a gap."""
    return line.cells if line.lead or line.cells[0].start > line.start else line.cells[1:]


def _choose_columns(lines: list[_Line], is_tick: Callable[[_Cell], bool]) -> list[list[float]]:
    """For each cell a number that rises with its column, by the first of the fullest lines.

    A tick that is under no heading gets its own column, unless tabs count the headings off.
    """
    head = max(lines, key=lambda line: len(_list_placed(line)))
    headings = _list_placed(head)
    places, astray = [], False
    for line in lines:
        placed = _list_placed(line)
        row = [-1.0] * (len(line.cells) - len(placed))
        for at, cell in enumerate(placed):
            apart, nearest = min((_measure_gap(cell, one), n) for n, one in enumerate(headings))
            if is_tick(cell) and apart > _NEAR:
                astray = True
                row.append(nearest + (0.5 if cell.left > headings[nearest].left else -0.5))
            else:
                row.append(at if len(placed) == len(headings) and not is_tick(cell) else nearest)
        places.append(row)
    counted = [cell.tabs for cell in headings] == list(range(1, len(headings) + 1))
    tabs = [[float(cell.tabs) for cell in line.cells] for line in lines]
    if astray and counted and all(len(set(r)) == len(r) and r[-1] <= len(headings) for r in tabs):
        return tabs
    return places


def _measure_gap(cell: _Cell, heading: _Cell) -> float:
    """How far a cell's beginning is from a heading; nought under it."""
    return max(heading.left - cell.left, cell.left + 1 - heading.right, 0)


def _measure_text(text: str, style: ParagraphStyle, *, bold: bool) -> float:
    if not style.face:
        return _LETTER * len(text)
    from services.redaction.editions import faces  # noqa: PLC0415 - few files need fonts opened

    if not faces.list_families():
        return style.size / 2 * (0.5 * len(text) - 0.25 * text.count(" "))
    face = faces.Face(_FACES.get(style.face, "DejaVu Sans"), bold)
    return style.size / 2 * faces.measure_advance(text, face)
