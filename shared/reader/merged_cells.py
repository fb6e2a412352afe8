"""The rows of a table with merged cells, so that each cell is under its heading."""

from __future__ import annotations

import ctypes
from collections.abc import Sequence
from typing import Any, NamedTuple

import pypdfium2.raw as pdfium

_WIDEST = 1_000


class Cell(NamedTuple):
    """A cell's text, and the ``columns`` and ``rows`` that it takes."""

    text: str
    columns: int = 1
    rows: int = 1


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
    """Return, for each row, whether its cells take other columns than those of the ``heading``."""
    irregular = []
    free_from: dict[int, int] = {}  # of each cell of the heading, the first row in which it is free
    for number, row in enumerate(rows):
        free = [column for column in range(len(heading)) if free_from.get(column, 0) <= number]
        widths = [heading[column].columns for column in free]
        is_regular = [cell.columns for cell in row] == widths
        irregular.append(not is_regular)
        if is_regular:
            for column, cell in zip(free, row, strict=True):
                free_from[column] = number + cell.rows
    return irregular


def align_rows(rows: Sequence[Sequence[Cell]]) -> list[tuple[str, ...]]:
    """Each row with an empty cell wherever a merged one goes on; a cell alone stays alone.

    Columns that only merged cells reach into are left out.
    """
    if all(len(row) == 1 or all(one[1:] == (1, 1) for one in row) for row in rows):
        return [tuple(cell.text for cell in row) for row in rows]
    aligned: list[list[str]] = []
    starts: set[int] = set()
    alone, taken = set[int](), dict[int, int]()  # of each column, the first row in which it is free
    for at, row in enumerate(rows):
        if len(row) == 1 and max(taken.values(), default=0) <= at:
            alone.add(at)
        texts: list[str] = []
        for cell in row:
            while taken.get(len(texts), 0) > at:
                texts.append("")
            starts.add(len(texts))
            taken |= dict.fromkeys(range(len(texts), len(texts) + cell.columns), at + cell.rows)
            texts += [cell.text, *[""] * (cell.columns - 1)]
        while taken.get(len(texts), 0) > at:
            texts.append("")
        aligned.append(texts)
    width = max(map(len, aligned))
    for texts in aligned:  # in a row that began on the page before, a finished cell has no span
        gap = texts.index("") if "" in texts else len(texts)
        texts[gap:gap] = [""] * (width - len(texts))
    used = [at for at in range(width) if at in starts or any(texts[at] for texts in aligned)]
    return [
        (rows[at][0].text,) if at in alone else tuple(texts[column] for column in used)
        for at, texts in enumerate(aligned)
    ]
