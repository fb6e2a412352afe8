"""The rows of CSV files and sheets as a reading's tables: title, headings, and how many may be."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain, islice

from services.redaction.domain.reading.formatting import CellStyle
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import MAX_TEXT, Assembly
from services.redaction.readers.base.serial_dates import read_serial_dates
from shared.domain.file_types.delimited import MOST_TITLES, heading_row
from shared.office.formatting import strip_signs
from shared.office.notes import drop_notes
from shared.ports.program import ProgramRefusal

MAX_ROWS = 200_000
MAX_CELLS = 3_000_000
"""Of one file, over all its sheets. Empty rows do not count; empty cells in other rows do."""


def check_size(rows: int = 0, cells: int = 0, characters: int = 0) -> None:
    """Raise ProgramRefusal ``table-too-large`` for more than one file may hold."""
    if rows > MAX_ROWS or cells > MAX_CELLS or characters > MAX_TEXT:
        raise ProgramRefusal("table-too-large")


class Merged(list[str]):
    """The cells of a row, with the ``columns`` in which the cell above goes on.

    ``number`` is the row's own on its sheet. ``styles`` may be of more cells than it has.
    """

    def __init__(
        self,
        cells: Iterable[str],
        columns: Sequence[int],
        number: int = 0,
        styles: Sequence[CellStyle] = (),
    ) -> None:
        super().__init__(cells)
        self.columns, self.number, self.styles = columns, number, styles


class Tables:
    """Writes the tables of one file. Serial numbers are not read if its days count from 1904."""

    def __init__(self, assembly: Assembly, *, date1904: bool = False) -> None:
        self._date1904 = date1904
        self._assembly = assembly
        self._rows = self._cells = 0

    def add(
        self,
        rows: Iterable[Sequence[str]],
        *,
        headed: bool = True,
        point_from: Callable[[int, str], str] | None = None,
    ) -> int:
        """Write one table and answer its number. A cell alone above the headings becomes a title.

        ``point_from`` is that of ``SheetComments``. Only rows below the headings get a pointer.
        """
        width = 0
        if point_from:
            rows = list(_bound_rows(rows))
            width = max(map(len, rows), default=0)
        filled = (row for row in rows if any(map(str.strip, row)))
        first = list(islice(filled, 2 * MOST_TITLES))
        typed = [[strip_signs(drop_notes(cell)) for cell in row] for row in first]
        heading = heading_row(typed) if headed else -1
        ordered = chain(first, filled)
        if headed and first and not self._date1904:
            below = _bound_rows(chain(first[heading + 1 :], filled))
            ordered = chain(first[:heading], read_serial_dates(first[heading], below))
        table = self._assembly.new_table()
        titles = True
        for at, row in enumerate(ordered):
            self._rows += 1
            self._cells += len(row)
            length = self._assembly.next_start + sum(map(len, row)) + len(row)
            check_size(self._rows, self._cells, length)
            titles = titles and at < heading and sum(bool(cell.strip()) for cell in row) == 1
            cells = row
            if point_from and isinstance(row, Merged):
                place = "the heading of column {}" if at == heading else "a title"
                pointer = point_from(row.number, "column {}" if at > heading else place)
                if pointer and at > heading:
                    cells = [*row, *[""] * (width - len(row)), pointer]
                    self._cells += len(cells) - len(row)
            if titles:
                self._assembly.add(BlockKind.PARAGRAPH, "".join(row))
            else:
                merged = row.columns if isinstance(row, Merged) else ()
                span = self._assembly.row(cells, table, header=at == heading, merged=merged)
                if span and isinstance(row, Merged) and row.styles:
                    self._assembly.formatting.add_row(span[0], row.styles)
        return table


def _bound_rows(rows: Iterable[Sequence[str]]) -> Iterator[Sequence[str]]:
    """The rows that hold anything, as long as one file may have so many."""
    cells = 0
    for count, row in enumerate((row for row in rows if any(map(str.strip, row))), 1):
        cells += len(row)
        check_size(count, cells)
        yield row
