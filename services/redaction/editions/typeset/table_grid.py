"""A table on the grid that its source gave it: cells merged across and down, fills and borders.

Every row fills the grid. Only a cell with words takes several places, because only such a cell can
be found again in the tags of a page; empty ones are drawn without the lines between them.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import accumulate, pairwise

from services.redaction.domain.reading.formatting import (
    ALL_SIDES,
    BOTTOM,
    LEFT,
    RIGHT,
    TOP,
    CellStyle,
)
from services.redaction.editions.apply import EditedBlock, Piece

_FINEST = 64  # columns of a grid that has more than its rows have cells
_MM = 25.4 / 72
_STEP, _STEP_WITH_LABELS = 5, 10  # millimetres
_FITS_A_PAGE = 24  # lines
_PER_LETTER = 2.4  # millimetres at most


@dataclass(slots=True)
class Placed:
    """A cell at ``column`` of the grid. One that takes no rows is inside the cell above."""

    pieces: Sequence[Piece]
    column: int
    span: int
    style: CellStyle
    rows: int = 1

    @property
    def empty(self) -> bool:
        """Whether it shows nothing."""
        return not any(piece.text.strip() for piece in self.pieces)


class Grid:
    """The ``rows`` of a table on ``columns`` columns; ``widths`` in millimetres, if it has any."""

    def __init__(self, blocks: Sequence[EditedBlock], across: Sequence[bool]) -> None:
        """``across`` says of each row whether its one cell takes the whole width."""
        widest = max(len(block.cells) for block in blocks)
        styled = [list(_pair(block, widest)) for block in blocks]
        cells = [style for row in styled for _, style in row]
        edges = sorted({edge for one in cells for edge in (one.column, one.column + one.span)})
        plain = any(not b.styles and not wide for b, wide in zip(blocks, across, strict=True))
        shifted = any(s.span and s.column != at for b in blocks for at, s in enumerate(b.styles))
        if len(edges) > max(widest, _FINEST) + 1 or (plain and shifted) or not edges:
            styled = [list(_pair(EditedBlock(one.kind, one.cells), widest)) for one in blocks]
            edges, widths = list(range(widest + 1)), list[int]()
        else:
            widths = list(blocks[0].widths)
        self.columns = len(edges) - 1
        self._ranks = {edge: at for at, edge in enumerate(edges)}
        self._ruled = plain or not cells
        self.rows = [
            [Placed(row[0][0], 0, self.columns, CellStyle(0, borders=self._usual_borders))]
            if wide and not block.styles
            else self._fill(row)
            for block, row, wide in zip(blocks, styled, across, strict=True)
        ]
        self.widths = _round_widths(widths, edges, blocks) if edges[-1] <= len(widths) else []

    @property
    def _usual_borders(self) -> int:
        return ALL_SIDES * self._ruled

    def _fill(self, row: Sequence[tuple[Sequence[Piece], CellStyle]]) -> list[Placed]:
        placed, reached = [], 0
        for pieces, style in row:
            column, end = self._ranks[style.column], self._ranks[style.column + style.span]
            placed += self._leave_free(reached, column)
            placed.append(Placed(pieces, column, end - column, style))
            reached = end
        return placed + self._leave_free(reached, self.columns)

    def _leave_free(self, start: int, end: int) -> list[Placed]:
        free = CellStyle(0, borders=self._usual_borders)
        return [Placed((), column, 1, free) for column in range(start, end)]


def _pair(block: EditedBlock, widest: int) -> Iterator[tuple[Sequence[Piece], CellStyle]]:
    """A row's cells with their styles, from the left; none with words is ever left out."""
    reached = 0
    for at in range(max(len(block.cells), min(len(block.styles), widest))):
        pieces = block.cells[at] if at < len(block.cells) else ()
        style = block.styles[at] if at < len(block.styles) else CellStyle(reached)
        if style.column < reached or not style.span:
            if not pieces:
                continue
            style = CellStyle(reached)
        reached = style.column + style.span
        yield _restore_blanks(pieces, style.blanks) if style.blanks else pieces, style


def _restore_blanks(pieces: Sequence[Piece], blanks: Sequence[int]) -> list[Piece]:
    counts = iter(blanks)

    def widen(_: object) -> str:
        return "\n" * (1 + next(counts, 0))

    return [
        Piece("\n" * next(counts)),
        *(one if one.label else replace(one, text=re.sub("\n", widen, one.text)) for one in pieces),
    ]


def _round_widths(
    points: Sequence[int], edges: Sequence[int], blocks: Sequence[EditedBlock]
) -> list[float]:
    """Coarsely where something was taken out, to which a column may have been fitted."""
    labelled = any(piece.label for block in blocks for cell in block.cells for piece in cell)
    step = _STEP_WITH_LABELS if labelled else _STEP
    places = list(accumulate(points, initial=0))
    rounded = [step * round((places[edge] - places[edges[0]]) * _MM / step) for edge in edges]
    return [after - before for before, after in pairwise(rounded)] if rounded[-1] else []


def merge_down(rows: Sequence[list[Placed]], widths: Sequence[float]) -> list[list[Placed]]:
    """The rows with merged cells as one, and with empty ones in single places.

    Rows that share a cell stay on one page. Where they might not fit one, it is only drawn as one.
    """
    group: list[list[Placed]] = []
    pairs: list[tuple[Placed, Placed]] = []
    firsts: dict[tuple[int, int], Placed] = {}
    for row in [*rows, []]:
        merged = [
            (firsts[one.column, one.span], one)
            for one in row
            if one.style.merged and (one.column, one.span) in firsts and one.empty
        ]
        if not merged or all(one.empty for one in row):
            if pairs:
                _join(pairs, whole=sum(count_lines(one, widths) for one in group) <= _FITS_A_PAGE)
            group, pairs, merged = [], [], []
        group.append(row)
        pairs += merged
        firsts = {(one.column, one.span): one for one in row if not one.empty}
        firsts |= {(one.column, one.span): first for first, one in merged}
    return [[part for one in row if one.rows for part in _split(one)] for row in rows]


def _join(pairs: Sequence[tuple[Placed, Placed]], *, whole: bool) -> None:
    """Join each cell to the first of those that it is merged with, from the top."""
    lasts: dict[int, Placed] = {}
    for first, cell in pairs:
        above = lasts.get(id(first), first)
        above.style = above.style._replace(borders=above.style.borders & ~BOTTOM)
        if whole:
            first.rows, cell.rows = first.rows + 1, 0
            borders = first.style.borders | (cell.style.borders & BOTTOM)
            first.style = first.style._replace(borders=borders)
        else:
            cell.style = first.style._replace(borders=cell.style.borders & ~TOP)
            lasts[id(first)] = cell


def count_lines(row: Sequence[Placed], widths: Sequence[float]) -> float:
    """How many lines a row takes at most; a picture may take a page."""
    counts = [0.0]
    for cell in row:
        text = "".join(piece.text for piece in cell.pieces)
        letters = max(1.0, (sum(widths[cell.column : cell.column + cell.span]) - 4) / _PER_LETTER)
        counts.append(text.count("\n") + len(text) / letters + _FITS_A_PAGE * ("[picture" in text))
    return 2 + max(counts)


def _split(cell: Placed) -> Iterator[Placed]:
    if cell.span == 1 or not cell.empty:
        yield cell
        return
    for at in range(cell.span):
        inside = LEFT * (at > 0) | RIGHT * (at < cell.span - 1)
        style = cell.style._replace(borders=cell.style.borders & ~inside)
        yield Placed((), cell.column + at, 1, style)
