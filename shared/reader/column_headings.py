"""Which heading each cell of a table has, for a screen that is too narrow for its columns.

A cell under the wrong heading would say what its source does not, so in doubt it has none.
Nothing but the table's own rows goes into this.
"""

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Protocol

_PAIR = 2  # columns
# A sheet's first row is tagged as its headings, and so is a PDF's bold row, whatever they hold.
# A label, a gap's mark or a figure shows that the row may be data, and a colon that it is a form's.
_NO_HEADING = re.compile(r"\[|^\W*\d|\d{4}|\d[/.:]\d|:$")


class _Row(Protocol):
    """A table's row, as ``screens.Passage`` describes it."""

    @property
    def kind(self) -> str: ...
    @property
    def cells(self) -> tuple[str, ...]: ...
    @property
    def is_irregular(self) -> bool: ...
    @property
    def earlier_headings(self) -> tuple[str, ...]: ...
    def get_above(self, column: int) -> str: ...
    def count_columns(self, column: int) -> int: ...


def list_headings(rows: Sequence[_Row]) -> list[tuple[str, ...]]:
    """Return, for each row of a table, a heading or an empty text for each of its cells."""
    headings = _find_headings(rows)
    listed = []
    for index, row in enumerate(rows):
        texts = _list_texts(row)
        # Such a cell may stand for its whole row, as a title or a gap's mark does.
        is_first_alone = not any(texts[1:])
        if index and row.kind == "head-row" and not is_first_alone:
            headings = ()  # Other headings may hold from here on.
        fits = row.kind == "row" and len(row.cells) == len(headings) and not row.is_irregular
        if not fits or is_first_alone:
            listed.append(("",) * len(texts))
            continue
        own = []
        for column, text in enumerate(texts):
            over_cell = headings[column : column + row.count_columns(column)] if text else ()
            own.append(", ".join(filter(None, over_cell)))
        listed.append(tuple(own))
    return listed


def _list_texts(row: _Row) -> list[str]:
    """Return a row's cells, with the text of each merged cell that reaches down into it."""
    return [cell or row.get_above(column) for column, cell in enumerate(row.cells)]


def needs_columns(rows: Sequence[_Row]) -> bool:
    """Return whether a table must stay a grid, because only its column says what a cell means.

    That is so for a cross after an empty cell, if no heading can be put beside the cross.
    """
    for row, headings in zip(rows, list_headings(rows), strict=True):
        follows_empty_cell = any(cell and not before for before, cell in pairwise(_list_texts(row)))
        if row.kind == "row" and follows_empty_cell and not any(headings):
            return True
    return False


def _find_headings(rows: Sequence[_Row]) -> tuple[str, ...]:
    """Return the table's headings, or none if they may be something else."""
    first = rows[0]
    headings = first.cells if first.kind == "head-row" else first.earlier_headings
    # Two columns may be a form's questions and answers, whose first row looks like any other.
    if len(headings) <= _PAIR or any(map(_NO_HEADING.search, headings)):
        return ()
    return tuple(" ".join(heading.split()) for heading in headings)
