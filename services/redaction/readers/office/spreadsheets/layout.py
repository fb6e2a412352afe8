"""How a worksheet's rows look: merged cells, fills and the widths of columns."""

from functools import lru_cache
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.formatting import MOST_COLUMNS, CellStyle
from services.redaction.readers.base.tables import Merged
from services.redaction.readers.office.drawings import parse_measure
from services.redaction.readers.office.spreadsheets.parts import Merges
from services.redaction.readers.office.spreadsheets.rows import SHEET, Row
from shared.office.colours import Colour, write_fill

_PER_CHARACTER = 5.5  # points of a column's width


class SheetLayout:
    """Lays out the rows that a sheet shows, from the top."""

    def __init__(self, merges: Merges) -> None:
        self._merges = merges
        self._open: dict[int, tuple[int, int]] = {}  # merged cells with words, by their column
        self._width = 0  # of the widest row so far

    def lay_out(self, row: Row) -> Merged:
        """A row's cells, with styles if any is filled or merged."""
        cells = row.cells
        self._width = max(self._width, len(cells))
        self._open = {at: last for at, last in self._open.items() if row.number <= last[0]}
        above = list(self._open)
        for column, text in enumerate(cells if self._merges else ()):
            if text and (row.number, column) in self._merges:
                self._open[column] = self._merges[row.number, column]
        styles: list[CellStyle] = []
        while len(styles) < self._width and any(cells) and (row.fills or self._open):
            column = end = len(styles)
            last = min(self._open.get(column, (0, column))[1], MOST_COLUMNS - 1)
            while end < last and not any(cells[end + 1 : end + 2]):
                end += 1
            styles.append(_make_style(column, end, row.fills.get(column), merged=column in above))
            styles += [CellStyle(0, span=0)] * (end - column)
        return Merged(cells, above, row.number, styles)


@lru_cache(maxsize=4096)  # a long sheet has millions of cells, and few styles
def _make_style(first: int, last: int, fill: Colour | None, *, merged: bool) -> CellStyle:
    return CellStyle(first, last + 1 - first, write_fill(fill), merged=merged)


def read_widths(sheet: Element) -> list[float]:
    """The widths in points of the first columns, as far as a person has set each.

    One that is fitted to its longest value would betray that value's length.
    """
    widths: list[float] = []
    for column in sheet.iterfind(f"{SHEET}cols/{SHEET}col"):
        first, last = (min(parse_measure(column.get(end)), MOST_COLUMNS) for end in ("min", "max"))
        if first != len(widths) + 1 or column.get("bestFit") in {"1", "true"}:
            break
        width = parse_measure(column.get("width")) * (column.get("hidden") not in {"1", "true"})
        widths += [width * _PER_CHARACTER] * int(last - first + 1)
    return widths
