"""A workbook's cell styles, and values as people see them in those styles."""

from datetime import datetime
from decimal import Decimal, InvalidOperation
from xml.etree.ElementTree import Element

from openpyxl.styles.numbers import BUILTIN_FORMATS

from services.redaction.readers.office.cell_formats.number_formats import (
    hides_value,
    shown_number,
    shown_text,
)
from services.redaction.readers.office.cell_formats.sheet_colours import SheetColours
from services.redaction.readers.office.drawings import Theme

_SHEET = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
_BRITISH = {
    14: "dd/mm/yyyy", 20: "hh:mm", 21: "hh:mm:ss", 22: "dd/mm/yyyy hh:mm", 47: "mm:ss.0",
    44: '"\u00a3"#,##0.00;-"\u00a3"#,##0.00;"\u00a3"-',
    **dict.fromkeys((*range(27, 32), 36, *range(50, 59)), "dd/mm/yyyy"),
}  # fmt: skip
"""Formats that a file only numbers and each country's Excel shows in its own way."""


def strikes(font: Element | None) -> bool:
    """Whether a font, of a cell or of a part of its text, has a line through it."""
    flag = None if font is None else font.find(f"{_SHEET}strike")
    return flag is not None and flag.get("val") not in {"0", "false"}


class CellFormats:
    """The workbook's number formats by cell style."""

    def __init__(
        self, styles: Element | None, *, date1904: bool, theme: Theme | None = None
    ) -> None:
        self.colours = SheetColours(styles, theme or Theme())
        self._date1904 = date1904
        self._codes: dict[str, str] = {}
        self._fonts: dict[str, str] = {}
        self._struck: set[str] = set()
        if styles is None:
            return
        own = {
            one.get("numFmtId", ""): one.get("formatCode", "")
            for one in styles.iterfind(f"{_SHEET}numFmts/{_SHEET}numFmt")
        }
        cells = styles.find(f"{_SHEET}cellXfs")
        listed = styles.iterfind(f"{_SHEET}fonts/{_SHEET}font")
        fonts = {str(at): font for at, font in enumerate(listed)}
        for at, one in enumerate(() if cells is None else cells):
            font = fonts.get(one.get("fontId", ""))
            if strikes(font):
                self._struck.add(str(at))
            if font is not None and (name := font.find(f"{_SHEET}name")) is not None:
                self._fonts[str(at)] = name.get("val", "")
            key = one.get("numFmtId", "0")
            self._codes[str(at)] = own.get(key) or _builtin(key)

    def font(self, style: str) -> str:
        """The name of this style's font, or empty."""
        return self._fonts.get(style, "")

    def strikes(self, style: str) -> bool:
        """Whether cells in this style are crossed out."""
        return style in self._struck

    def hides(self, value: str | None, style: str) -> bool:
        """Whether this style's number format hides a stored number, or for None a text."""
        code = self._codes.get(style, "")
        if ";" not in code and not code.startswith('"'):
            return False
        try:
            return hides_value(code, None if value is None else Decimal(value))
        except InvalidOperation:
            return False

    def shown(self, value: str, style: str) -> str:
        """A stored number as it shows; a value that is no number stays as written."""
        try:
            number = Decimal(value)
        except InvalidOperation:
            return value
        if not number.is_finite():
            return value
        return shown_number(number, self._codes.get(style, "General"), date1904=self._date1904)

    def worded(self, text: str, style: str) -> str:
        """A stored text as it shows."""
        return shown_text(text, self._codes.get(style, "General")) if text else text

    def iso_date(self, value: str) -> str:
        """An ISO date or time as people write it here; anything else as written."""
        try:
            moment = datetime.fromisoformat(value.removesuffix("Z"))
        except ValueError:
            return value
        return moment.strftime("%d/%m/%Y %H:%M" if moment.hour or moment.minute else "%d/%m/%Y")


def _builtin(key: str) -> str:
    number = int(key) if key.isdigit() else 0
    return _BRITISH.get(number) or BUILTIN_FORMATS.get(number, "General").replace("$", "\u00a3")
