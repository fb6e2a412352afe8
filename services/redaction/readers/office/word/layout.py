"""How Word lays out paragraphs and tables: alignment, shading, borders, tab stops and widths."""

import re
from collections.abc import Iterator, Sequence
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.formatting import (
    BOTTOM,
    LEFT,
    LONGEST,
    MOST_TABS,
    RIGHT,
    TOP,
    CellStyle,
    ParagraphStyle,
)
from services.redaction.readers.office.drawings import EMU, Shape, Theme, find_child, parse_measure
from shared.office.colours import write_fill
from shared.office.formatting import Format
from shared.office.word_colours import find_table_formats, read_shading
from shared.office.word_styles import Styles, find_first, is_on
from shared.office.word_text import count_places, find_below
from shared.office.xml_tree import WORD, value_of

_TWIPS = 20  # to the point
_TEXT_WIDTH, _WHOLE = 450, 5_000  # points on A4, and the same as a share
_ALIGNMENTS = {"center": "center", "right": "right", "end": "right"}
_SIDES = {LEFT: ("left", "start"), TOP: ("top",), RIGHT: ("right", "end"), BOTTOM: ("bottom",)}
_FACES = (
    ("courier|consolas|mono", "cousine"),
    ("times|garamond|cambria|georgia", "tinos"),
    ("calibri|carlito|^minor", "carlito"),
    ("verdana|dejavu", "dejavu"),
)


def is_landscape(root: Element) -> bool:
    """Whether every page of a document is wider than it is high."""
    sizes = [[_read_length(one, side) for side in "wh"] for one in root.iter(f"{WORD}pgSz")]
    return bool(sizes) and all(width > height for width, height in sizes)


def is_fold_mark(holder: Element, shape: Shape) -> bool:
    """Whether a drawing is a level line that lies wholly left of the text."""
    if shape.kind != "line" or shape.link or shape.size[1] > 1:
        return False
    across = find_child(holder, "*/{*}positionH")
    left = parse_measure(across.findtext("{*}posOffset")) / EMU
    return across.get("relativeFrom") in {"column", "margin"} and left + shape.size[0] < 0


class WordLayout:
    """Reads the layout of one file's paragraphs and tables through its styles."""

    def __init__(self, styles: Styles, theme: Theme) -> None:
        self._styles, self._theme = styles, theme

    def read_paragraph(self, paragraph: Element, *, has_gaps: bool) -> ParagraphStyle:
        """A paragraph's style; what places its words is read only if it ``has_gaps``."""
        own = find_child(paragraph, f"{WORD}pPr")
        name = value_of(own, "pStyle")

        def find(tag: str) -> Element:
            found = own.find(WORD + tag)
            found = self._styles.setting(name, tag, "pPr") if found is None else found
            return Element("") if found is None else found

        indent, lines = find("ind"), [find("pBdr")]
        left = _read_length(indent, "left") or _read_length(indent, "start")
        style = ParagraphStyle(
            align=_ALIGNMENTS.get(find("jc").get(f"{WORD}val", ""), ""),
            fill=write_fill(read_shading(find("shd"), self._theme)),
            borders=sum(side for side, names in _SIDES.items() if _find_line(lines, names)),
            indent=_bound(left - _read_length(indent, "hanging")),
        )
        if not has_gaps:
            return style
        stops = (_read_length(one, "pos") for one in find("tabs") if _is_stop(one))
        tabs = sorted({*map(_bound, stops), *([_bound(left)] if left > style.indent + 1 else [])})
        runs = [*paragraph.iter(f"{WORD}r"), *self._styles.list_bases(name), *self._styles.usual]
        fonts, size = (find_first(runs, "rPr", tag) for tag in ("rFonts", "sz"))
        return style._replace(
            indent=_bound(style.indent + _read_length(indent, "firstLine")),
            tabs=tuple(tabs[:MOST_TABS]),
            face=_name_face(fonts),
            size=20 if size is None else _bound(parse_measure(size.get(f"{WORD}val"))),
        )

    def read_cells(
        self, table: Element, row: Element, place: tuple[int, int], looks: Sequence[Format]
    ) -> Iterator[CellStyle]:
        """The styles of a row's cells, which have these ``looks``; ``place`` is the row's."""
        styles = self._styles.list_bases(value_of(table.find(f"{WORD}tblPr"), "tblStyle"))
        whole = [find_child(row, f"{WORD}tblPrEx/{WORD}tblBorders")]
        whole += [find_child(one, f"{WORD}tblPr/{WORD}tblBorders") for one in (table, *styles)]
        column, count = count_places(row.find(f"{WORD}trPr"), "gridBefore", 0), len(looks)
        for at, (cell, look) in enumerate(zip(find_below(row, f"{WORD}tc"), looks, strict=True)):
            formats = (cell, *find_table_formats(table, styles, place, (at, count)))
            own = [find_child(one, f"{WORD}tcPr/{WORD}tcBorders") for one in formats]
            inside = {
                LEFT: "insideV" * (at > 0),
                RIGHT: "insideV" * (at < count - 1),
                TOP: "insideH" * (place[0] > 0),
                BOTTOM: "insideH" * (place[0] < place[1] - 1),
            }
            borders = 0
            for side, names in _SIDES.items():
                drawn = _find_line(own, names)
                if drawn is None:
                    drawn = _find_line(whole, (inside[side],) if inside[side] else names)
                borders |= side if drawn else 0
            span = max(count_places(cell.find(f"{WORD}tcPr"), "gridSpan", 1), 1)
            yield CellStyle(column, span, write_fill(look.ground), borders)
            column += span


def read_widths(table: Element) -> list[float]:
    """The widths of a table's grid; none where Word fits it to the words, which it would betray."""
    wanted = [one.get(f"{WORD}type") for one in table.iterfind(f"{WORD}tr/*/*/{WORD}tcW")]
    layout = find_child(table, f"{WORD}tblPr/{WORD}tblLayout").get(f"{WORD}type")
    if layout != "fixed" and (not wanted or {"auto", "nil"} & set(wanted)):
        return []
    widths = [_read_length(one, "w") for one in table.iterfind(f"{WORD}tblGrid/{WORD}gridCol")]
    whole = find_child(table, f"{WORD}tblPr/{WORD}tblW")
    if whole.get(f"{WORD}type") == "pct" and 0 < sum(widths) < _TEXT_WIDTH / 2:
        share = parse_measure(
            whole.get(f"{WORD}w")
        )  # a program wrote it, and left the grid to Word
        scale = _TEXT_WIDTH * (share if share <= 1 else share / _WHOLE) / sum(widths)
        return [one * scale for one in widths]
    return widths


def _find_line(holders: Sequence[Element], names: Sequence[str]) -> bool | None:
    """Whether the first that speaks of a side draws a line there; None if none does."""
    for holder in holders:
        for name in names if len(holder) else ():
            if (line := holder.find(WORD + name)) is not None:
                return is_on(line) and line.get(f"{WORD}color", "").casefold() != "ffffff"
    return None


def _is_stop(tab: Element) -> bool:
    return tab.get(f"{WORD}val") not in {"clear", "bar"}


def _name_face(fonts: Element | None) -> str:
    """The installed typeface whose letters are about as wide."""
    said = {} if fonts is None else fonts.attrib
    name = (said.get(f"{WORD}asciiTheme") or said.get(f"{WORD}ascii", "times")).casefold()
    return next((face for names, face in _FACES if re.search(names, name)), "arimo")


def _read_length(element: Element, name: str) -> float:
    written = element.get(WORD + name)
    if not written:
        return 0.0
    return parse_measure(written) / (_TWIPS if written[-1].isdigit() else 1)


def _bound(length: float) -> int:
    return round(min(max(length, 0), LONGEST))
