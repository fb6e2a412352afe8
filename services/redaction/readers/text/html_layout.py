"""What a reader of HTML keeps track of for a copy's look: tables' grids, and who is writing."""

import re
from collections.abc import Mapping, Sequence

from services.redaction.domain.reading.formatting import CellStyle
from services.redaction.readers.text.style_sheets import find_borders, find_width
from shared.office.colours import BLACK, Colour, name_colour, write_fill
from shared.office.formatting import Format

_OPENS_QUOTE = re.compile(r"\s*From:|.*wrote:\s*\Z", re.DOTALL)
_HEADER = re.compile(r"\s*(?:Sent|Date|To|Cc|Subject|Importance):")


class Grid:
    """The cells of one table, row by row."""

    def __init__(self, *, ruled: bool) -> None:
        self._ruled = ruled
        self._row: dict[int, tuple[CellStyle, int]] = {}  # each with the rows that it fills
        self._above: dict[int, tuple[CellStyle, int]] = {}
        self._widths: dict[int, float] = {}

    def begin_row(self) -> None:
        """Forget the cells of a row that was only there for the layout."""
        self._row = {}

    def add_cell(
        self, column: int, span: int, style: Mapping[str, str], values: Mapping[str, str]
    ) -> None:
        """Take in a cell with these properties and attributes."""
        down = values.get("rowspan", "")[:5]
        cell = CellStyle(column, max(span, 1), borders=find_borders(style, ruled=self._ruled))
        self._row[column] = cell, int(down) if down.isdecimal() else 1
        if span == 1 and (width := find_width(style, values)):
            self._widths.setdefault(column, width)

    def end_row(self, written: Sequence[bool], fills: Mapping[int, Colour]) -> list[CellStyle]:
        """A style for each place of the row; ``written`` says which have words."""
        above, self._above = self._above, {}
        styles: list[CellStyle] = []
        while len(styles) < len(written):
            at = len(styles)
            cell, down = self._row.get(at) or above.get(at) or (CellStyle(at, borders=0), 1)
            cell = cell._replace(fill=write_fill(fills.get(at)) or cell.fill)
            if any(written[at + 1 : at + cell.span]):
                cell = cell._replace(span=1)
            if down > 1:
                self._above[at] = cell._replace(merged=cell.merged or written[at]), down - 1
            styles += [cell, *[CellStyle(0, span=0)] * (cell.span - 1)]
        return styles[: len(written)]

    def list_widths(self) -> list[float]:
        """The widths in points of the first columns, as far as each has one."""
        widths: list[float] = []
        while len(widths) in self._widths:
            widths.append(self._widths[len(widths)])
        return widths


class Voice:
    """The colour in which a quoted message begins: answers typed into it have another."""

    def __init__(self, *, quoted: bool = False) -> None:
        self._quoted = quoted
        self._colour = self._first = ""
        self._said: list[str] = []

    def hear(self, text: str, look: Format) -> None:
        """Take in a run of the current paragraph."""
        self._said.append(text)
        if not self._first and not look.styled:
            self._first = name_colour(look.ink or BLACK)

    def end_paragraph(self) -> str:
        """The name of that colour for the paragraph that ends; empty outside quoted messages."""
        said, first = "".join(self._said), self._first
        self._said, self._first = [], ""
        if _OPENS_QUOTE.match(said):
            self._quoted, self._colour = True, ""
        elif self._quoted and not _HEADER.match(said):
            self._colour = self._colour or first
        return self._colour
