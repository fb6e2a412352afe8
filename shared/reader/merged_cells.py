"""The rows of a table with merged cells, so that each cell is under its heading."""

import ctypes
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Sequence
from itertools import accumulate
from typing import Any, NamedTuple

import pypdfium2.raw as pdfium

_WIDEST = 1_000


class Cell(NamedTuple):
    """A cell's text, and the ``columns`` and ``rows`` that it takes."""

    text: str
    columns: int = 1
    rows: int = 1


class Slot(NamedTuple):
    """What a row has in one column: a cell's ``text``, or a merged cell that goes on there."""

    text: str = ""
    above: str = ""
    """The text of the cell that goes on from the row above."""
    continues_left: bool = False


def read_cell(element: Any, text: str) -> Cell:
    """A cell by its tag. One that shows nothing on the page has no ``element``."""
    spans = {b"ColSpan": 1, b"RowSpan": 1}
    number = ctypes.c_float()
    for at in range(pdfium.FPDF_StructElement_GetAttributeCount(element) if element else 0):
        attributes = pdfium.FPDF_StructElement_GetAttributeAtIndex(element, at)
        for name in spans:
            value = pdfium.FPDF_StructElement_Attr_GetValue(attributes, name)
            if value and pdfium.FPDF_StructElement_Attr_GetNumberValue(value, number):
                spans[name] = int(min(max(number.value, 1), _WIDEST))
    return Cell(text, *spans.values())


def list_irregular(rows: Sequence[Sequence[Cell]], heading: Sequence[Cell]) -> list[bool]:
    """Return, for each row, whether a cell begins or ends inside a cell of the ``heading``."""
    irregular = []
    free_from: dict[int, int] = {}  # of each cell of the heading, the first row in which it is free
    for number, row in enumerate(rows):
        free = [column for column in range(len(heading)) if free_from.get(column, 0) <= number]
        heading_ends = list(accumulate(heading[column].columns for column in free))
        cell_ends = list(accumulate(cell.columns for cell in row))
        is_regular = set(cell_ends) <= set(heading_ends) and cell_ends[-1:] == heading_ends[-1:]
        irregular.append(not is_regular)
        if is_regular:
            for column, end in zip(free, heading_ends, strict=True):
                free_from[column] = number + row[bisect_left(cell_ends, end)].rows
    return irregular


def fill_grid(rows: Sequence[Sequence[Cell]]) -> list[tuple[Slot, ...]]:
    """Return each row with a slot for every column. A cell that is alone in its row has one slot.

    Columns that only merged cells reach into are left out.
    """
    if all(len(row) == 1 or all(cell[1:] == (1, 1) for cell in row) for row in rows):
        return [tuple(Slot(cell.text) for cell in row) for row in rows]

    grid: list[list[Slot]] = []
    starts: set[int] = set()
    alone: set[int] = set()
    from_above: dict[int, dict[int, Slot]] = defaultdict(dict)  # by row, and then by column
    for number, row in enumerate(rows):
        taken = from_above[number]
        if len(row) == 1 and not taken:
            alone.add(number)
        slots: list[Slot] = []
        for cell in row:
            while len(slots) in taken:
                slots.append(taken[len(slots)])
            starts.add(len(slots))
            rest = [Slot(continues_left=True)] * (cell.columns - 1)
            for below in range(number + 1, min(number + cell.rows, len(rows))):
                from_above[below].update(enumerate([Slot(above=cell.text), *rest], len(slots)))
            slots += [Slot(cell.text), *rest]
        while len(slots) in taken:
            slots.append(taken[len(slots)])
        grid.append(slots)

    _widen_short_rows(grid)
    with_text = {column for slots in grid for column, slot in enumerate(slots) if slot.text}
    used = sorted(starts | with_text)

    filled: list[tuple[Slot, ...]] = []
    for number, slots in enumerate(grid):
        if number in alone:
            filled.append((Slot(rows[number][0].text),))
        else:
            filled.append(tuple(slots[column] for column in used))
    return filled


def _widen_short_rows(grid: list[list[Slot]]) -> None:
    """In a row that began on the page before, a finished cell has no span. Give it its slots."""
    width = max(map(len, grid))
    for slots in grid:
        gap = next((column for column, slot in enumerate(slots) if not slot.text), len(slots))
        slots[gap:gap] = [Slot()] * (width - len(slots))
