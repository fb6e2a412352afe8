"""Finds all the cells of the column in which a place of a file lies, for an officer to take out."""

from collections.abc import Sequence
from itertools import groupby, pairwise
from operator import attrgetter

from services.redaction.detectors.cells.columns import _HIDDEN, _MARGINS, Columns
from services.redaction.detectors.cells.rows import Range
from services.redaction.domain.reading.model import Block, BlockKind, Reading


def list_column_cells(reading: Reading, place: int) -> list[Range]:
    """Return the filled cells of the column that holds an offset; none if no cell holds it.

    A table goes on over a page's end and into a sheet's hidden rows. Its heading is left out,
    also where a page repeats it. A top row that may be values is taken with the rest.
    """
    for rows in _list_tables(reading):
        for row in rows:
            for position, (start, end) in enumerate(row.cells):
                if start <= place < end:
                    return _list_cells(reading.text, rows, position)
    return []


def _list_cells(text: str, rows: Sequence[Block], position: int) -> list[Range]:
    cells = [row.cells[position] for row in rows if position < len(row.cells)]
    filled = [(start, end) for start, end in cells if text[start:end].strip()]
    heading = _find_heading(text, rows, position)
    return [(start, end) for start, end in filled if text[start:end] != heading]


def _find_heading(text: str, rows: Sequence[Block], position: int) -> str:
    """Return the words over a column, if they are surely a heading."""
    for row in Columns(text).read(rows):
        if row.over:
            break  # the values have begun
        if position < len(row.block.cells) and row.block.cells[position] in row.own:
            start, end = row.block.cells[position]
            return text[start:end]
    return ""


def _list_tables(reading: Reading) -> list[list[Block]]:
    """Return the rows of each table, joined where a reader had to part them."""
    rows = [block for block in reading.blocks if block.kind is BlockKind.ROW]
    parts = [list(part) for _, part in groupby(rows, attrgetter("table"))]
    tables = parts[:1]
    for earlier, part in pairwise(parts):
        if _is_same_table(reading, earlier[-1], part[0]):
            tables[-1] = [*tables[-1], *part]
        else:
            tables.append(part)
    return tables


def _is_same_table(reading: Reading, last: Block, first: Block) -> bool:
    if reading.text[last.end : first.start] == _HIDDEN:
        return True
    is_on_next_page = any(last.end <= page.start <= first.start for page in reading.pages)
    is_alike = len(last.cells) == len(first.cells)
    return is_on_next_page and is_alike and first.start - last.end <= _MARGINS
