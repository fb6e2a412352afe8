"""A file's formatting, collected while its blocks are written. What is too much is counted lost."""

import re
from collections.abc import Hashable, Sequence
from typing import Any

from services.redaction.domain.reading.formatting import (
    LONGEST,
    LONGEST_LEAD,
    MOST_COLUMNS,
    MOST_ENTRIES,
    CellStyle,
    DrawnShape,
    Formatting,
    ParagraphStyle,
)
from shared.office.text_styles import find_styled

UNSTYLED = ParagraphStyle()
GAP = re.compile(r"\t|[ \xa0]{3}")
"""What may put the words after it in a column."""
_SHORT = 12  # characters, with their signs
_MOST_CELLS = 300_000  # of rows that differ


class FormattingRecord:
    """Takes each kind of entry in the order of the text."""

    def __init__(self) -> None:
        self.landscape = False
        self.lost = False
        self.is_paper = False  # the partnership's own: its alt text is read too
        self.diagrams: list[tuple[DrawnShape, ...]] = []
        self._styles: list[Any] = []
        self._paragraphs: list[Any] = []
        self._rows: list[Any] = []
        self._widths: list[Any] = []
        self._distinct: dict[tuple[CellStyle, ...], tuple[CellStyle, ...]] = {}
        self._cells = 0

    def add_styles(self, start: int, text: str) -> None:
        """Take the styles of a block's text, which has no other signs."""
        for begin, end, style in find_styled(text) if self._has_room(self._styles) else ():
            self.lost |= style is None
            if style is not None:
                self._keep(self._styles, start + begin, start + end, style)

    def add_paragraph(self, start: int, style: ParagraphStyle, text: str) -> None:
        """Take a paragraph's style, and the white space before its text if that may be a column."""
        if text[0] in " \t\n":
            words = text.lstrip(" \t\n")
            lead = text[: len(text) - len(words)].rpartition("\n")[2]
            first = words.partition("\n")[0].rstrip()
            if GAP.search(lead) and (len(first) <= _SHORT or "  " in first or "\t" in first):
                style = style._replace(lead=lead[:LONGEST_LEAD])
        if style != UNSTYLED:
            self._keep(self._paragraphs, start, style)

    def add_row(self, start: int, cells: Sequence[CellStyle]) -> None:
        """Take the styles of a row's cells."""
        row = tuple(cells)
        if row not in self._distinct:
            self._cells += len(row)
            widest = max(len(row), *(one.column + one.span for one in row))
            if widest > MOST_COLUMNS or self._cells > _MOST_CELLS:
                self.lost = True
                return
        self._keep(self._rows, start, self._distinct.setdefault(row, row))

    def add_widths(self, table: int, widths: Sequence[float]) -> None:
        """Take the widths of a table's grid in points, if it has any."""
        if 0 < len(widths) <= MOST_COLUMNS:
            self._keep(self._widths, table, tuple(round(min(max(w, 0), LONGEST)) for w in widths))

    def finish(self) -> Formatting:
        """All that was kept."""
        entries = (self._styles, self._paragraphs, self._rows, sorted(self._widths))
        styles, paragraphs, rows, widths = map(tuple, entries)
        return Formatting(styles, paragraphs, rows, widths, self.landscape, tuple(self.diagrams))

    def _has_room(self, entries: list[Any]) -> bool:
        return len(entries) < MOST_ENTRIES or not self.lost

    def _keep(self, entries: list[Any], *entry: Hashable) -> None:
        if len(entries) < MOST_ENTRIES:
            entries.append(entry)
        else:
            self.lost = True
