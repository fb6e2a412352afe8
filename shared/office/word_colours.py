"""The colours that Word gives to text and to what is behind it, also through a table's style."""

from collections.abc import Iterator, Sequence
from typing import Protocol
from xml.etree.ElementTree import Element

from shared.office.colours import BLACK, WHITE, Colour, mix_colours, parse_colour
from shared.office.xml_tree import WORD

_LOOK_BITS = {
    "firstRow": 0x20, "lastRow": 0x40, "firstColumn": 0x80, "lastColumn": 0x100, "noHBand": 0x200,
    "noVBand": 0x400,
}  # fmt: skip


class Palette(Protocol):
    """The colours of a file's theme."""

    def find_colour(self, name: str) -> Colour | None:
        """The colour of a name such as "accent1"; None leaves the one that is stored beside it."""


def read_colour(
    element: Element | None, theme: Palette, value: str = "val", themed: str = "themeColor"
) -> Colour | None:
    """The colour in two attributes, of which the theme's counts; None where it is automatic."""
    if element is None:
        return None
    written = element.get(WORD + value, "")
    stored = parse_colour("lime" if written == "green" else written)  # Word's marker pen is bright
    if stored and any(name.endswith(("Tint", "Shade")) for name in element.attrib):
        return stored  # Word has worked it out
    return theme.find_colour(element.get(WORD + themed, "")) or stored


def read_shading(shading: Element | None, theme: Palette) -> Colour | None:
    """The colour of a fill together with the pattern on it."""
    if shading is None or (pattern := shading.get(f"{WORD}val", "clear")) == "nil":
        return None
    fill = read_colour(shading, theme, "fill", "themeFill")
    if pattern == "clear":
        return fill
    share = "100" if pattern == "solid" else pattern.removeprefix("pct")[:3]
    percent = int(share) if share.isdecimal() else 30
    over = read_colour(shading, theme, "color") or BLACK
    return mix_colours(fill or WHITE, over, min(percent, 100) / 100)


def find_table_formats(
    table: Element, styles: Sequence[Element], row: tuple[int, int], column: tuple[int, int]
) -> Iterator[Element]:
    """The parts of a table's styles that hold for a cell, strongest first.

    ``row`` and ``column`` are the cell's place from 0, and how many there are.
    """
    if parts := [one for style in styles for one in style.findall(f"{WORD}tblStylePr")]:
        stored = table.find(f"{WORD}tblPr/{WORD}tblLook")
        look = {} if stored is None else stored.attrib
        written = look.get(f"{WORD}val", "" if look else "04A0")
        bits = 0 if written.strip("0123456789abcdefABCDEF") else int(written or "0", 16)
        on = {
            name: look.get(WORD + name, "1" if bits & bit else "0") in {"1", "true"}
            for name, bit in _LOOK_BITS.items()
        }
        holds = {
            "firstRow": on["firstRow"] and row[0] == 0,
            "lastRow": on["lastRow"] and row[0] == row[1] - 1,
            "firstCol": on["firstColumn"] and column[0] == 0,
            "lastCol": on["lastColumn"] and column[0] == column[1] - 1,
            f"band{1 + (row[0] - on['firstRow']) % 2}Horz": not on["noHBand"],
            f"band{1 + (column[0] - on['firstColumn']) % 2}Vert": not on["noVBand"],
        }
        for name in filter(holds.get, holds):
            yield from (one for one in parts if one.get(f"{WORD}type") == name)
    yield from styles
