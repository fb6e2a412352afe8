"""A chart as its titles and a table: a row for each category, a column for each series.

The values are those that the file keeps for drawing it, in their number format.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element, SubElement

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.office.cell_formats.cell_values import CellFormats
from shared.office.notes import write_note
from shared.office.word_text import DRAWING

_CHART = "{http://schemas.openxmlformats.org/drawingml/2006/chart}"
_NEWER = "{http://schemas.microsoft.com/office/drawing/2014/chartex}"
_SHEET = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
_OWN_FORMAT = "164"  # the first number of a format that is not built in

Points = dict[int, str]


class _Series(NamedTuple):
    name: str
    categories: Points
    values: Points


def add_chart(assembly: Assembly, root: Element) -> None:
    """Append what a chart says; the tree is used up."""
    date1904 = any(one.get("val") not in {"0", "false"} for one in root.iter(f"{_CHART}date1904"))
    tables: dict[tuple[tuple[int, str], ...], list[_Series]] = {}
    for series in _all_series(root, date1904=date1904):
        tables.setdefault(tuple(series.categories.items()), []).append(series)
    for text in chart_texts(root):
        assembly.add(BlockKind.NOTE, text)
    for alike in tables.values():
        number, categories = assembly.new_table(), alike[0].categories
        assembly.row(["", *(series.name for series in alike)], number, header=True)
        for at in sorted(set(categories).union(*(series.values for series in alike))):
            category = categories.get(at, "") if categories else str(at + 1)
            assembly.row([category, *(series.values.get(at, "") for series in alike)], number)


def add_diagram(assembly: Assembly, texts: Iterable[str]) -> None:
    """Append the words of a SmartArt diagram as a part, after a note of what they lack."""
    assembly.part("Diagram")
    note = "[diagram: its lines are left out, and the order of its words may not show their links]"
    assembly.add(BlockKind.NOTE, write_note(note))
    for text in texts:
        assembly.add(BlockKind.NOTE, text)


def _all_series(root: Element, *, date1904: bool) -> Iterator[_Series]:
    """Each series; its parts are taken out of the tree, so that the rest is titles and labels."""

    def points(holder: Element | None) -> Points:
        return {} if holder is None else _points(holder, date1904=date1904)

    for series in list(root.iter(f"{_CHART}ser")):
        name = " ".join(points(_taken(series, "tx")).values())
        categories = points(_taken(series, "cat", "xVal"))
        yield _Series(name, categories, points(_taken(series, "val", "yVal")))
        if sizes := points(_taken(series, "bubbleSize")):
            yield _Series(f"{name} (size)", categories, sizes)
    data = {one.get("id"): one for one in root.iter(f"{_NEWER}data")}
    for series in root.iter(f"{_NEWER}series"):
        key = series.find(f"{_NEWER}dataId")
        if key is not None and (own := data.pop(key.get("val"), None)) is not None:
            name = series.findtext(f"{_NEWER}tx//{_NEWER}v", "")
            categories = points(own.find("*[@type='cat']"))
            for values in own.iterfind(f"{_NEWER}numDim"):
                if values.get("type") != "cat":
                    yield _Series(name, categories, points(values))


def _taken(series: Element, *names: str) -> Element | None:
    for name in names:
        if (found := series.find(f"{_CHART}{name}")) is not None:
            series.remove(found)
            return found
    return None


def _points(holder: Element, *, date1904: bool) -> Points:
    """The texts by their places; of categories in several levels, the outer one first."""
    found: Points = {}
    for level in holder.iter():
        code = level.findtext(f"{_CHART}formatCode") or level.get("formatCode")
        numbers = level.tag in {f"{_CHART}numCache", f"{_CHART}numLit"}
        formats = _formats(code or "General", date1904=date1904) if numbers or code else None
        for point in level:
            if point.tag in {f"{_CHART}pt", f"{_NEWER}pt"}:
                place = point.get("idx", "")[:9]
                at = int(place) if place.isdecimal() else len(found)
                text = point.findtext(f"{_CHART}v") or point.text or ""
                shown = text if formats is None else formats.shown(text, "0")
                found[at] = f"{shown}\n{found[at]}" if at in found else shown
    return found or dict(enumerate(chart_texts(holder)))


def _formats(code: str, *, date1904: bool) -> CellFormats:
    """The formats of a workbook whose only style has this number format."""
    styles = Element(f"{_SHEET}styleSheet")
    listed = SubElement(styles, f"{_SHEET}numFmts")
    SubElement(listed, f"{_SHEET}numFmt", numFmtId=_OWN_FORMAT, formatCode=code)
    SubElement(SubElement(styles, f"{_SHEET}cellXfs"), f"{_SHEET}xf", numFmtId=_OWN_FORMAT)
    return CellFormats(styles, date1904=date1904)


def chart_texts(root: Element) -> Iterator[str]:
    """Titles, labels and cached values of a chart, diagram or drawing, each once in a row.

    A paragraph is one text, however many runs its words are cut into.
    """
    before = ""
    for element in root.iter():
        if element.tag == f"{DRAWING}p":
            text = "".join(map(_run_text, element.iter()))
        else:
            text = element.text or "" if element.tag == f"{_CHART}v" else ""
        if text.strip() and text != before:
            yield text
            before = text


def _run_text(element: Element) -> str:
    if element.tag == f"{DRAWING}br":
        return "\n"
    return element.text or "" if element.tag == f"{DRAWING}t" else ""
