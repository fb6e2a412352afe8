"""Tells lines that a typist lined up with tabs from rows that were pasted out of a sheet.

In a sheet's row the number of tabs says which heading is meant. A typist presses the key until
the words stand under their heading, so there the place says it.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

_TAB_STOP = 8  # letters


class _Cell(NamedTuple):
    """Words after so many ``tabs``, which plain text shows from ``left`` to ``right``."""

    tabs: int
    left: int
    right: int


def is_pasted(lines: Sequence[str]) -> bool:
    """Return whether every line has a tab for each column, as a sheet's rows have."""
    *counts, last_count = (line.count("\t") for line in lines)
    if len(set(counts)) != 1:
        return False
    # White space is often trimmed from the end of a paragraph, and the last empty cells with it.
    has_empty_ends = any(line.endswith("\t") for line in lines[:-1])
    return last_count == counts[0] or (has_empty_ends and last_count < counts[0])


def is_typed_to_stops(lines: Sequence[str]) -> bool:
    """Return whether tab stops put every cell under a heading, and counting tabs says otherwise.

    The first line that has a tab holds the headings.
    """
    tabbed = [line for line in lines if "\t" in line]
    if not tabbed or is_pasted(tabbed):
        return False
    headings, *rows = (list(_list_cells(line)) for line in tabbed)
    tabs_by_place = {0: 0} | {heading.left: heading.tabs for heading in headings}
    cells = [cell for row in rows for cell in row]
    for cell in cells:
        runs_into_next = any(cell.left < place <= cell.right for place in tabs_by_place)
        if cell.left not in tabs_by_place or runs_into_next:
            return False
    return any(cell.tabs != tabs_by_place[cell.left] for cell in cells)


def _list_cells(line: str) -> Iterator[_Cell]:
    left = 0
    for tabs, words in enumerate(line.split("\t")):
        if words.strip():
            yield _Cell(tabs, left, left + len(words.rstrip()))
        left += len(words)
        left += _TAB_STOP - left % _TAB_STOP
