"""The shapes and pictures that lie on a sheet, and the cells under them."""

import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from xml.etree.ElementTree import Element

from services.redaction.readers.base.package import Package
from services.redaction.readers.base.pictures_inside import find_flat_colour
from services.redaction.readers.office.drawings import (
    EMU,
    Box,
    Drawings,
    Shape,
    Theme,
    do_overlap,
    find_child,
    find_shapes,
    parse_measure,
)
from services.redaction.readers.office.spreadsheets.parts import batches

_SIZED = re.compile(rb"<(?:\w+:)?(?:col|row(?=[^<>]* (?:ht|hidden)=)|sheetFormatPr) [^<>]*>")
_ATTRIBUTE = re.compile(r"""(\w+)=["']([^"']*)""")
_CHARACTER, _OVERHANG = 5.25, 4.0  # points
_FURTHEST = 2_000  # rows or columns that a shape reaches over


class _Axis:
    """The widths of columns or the heights of rows, in points, by their number from 0."""

    def __init__(self, usual: float) -> None:
        self.usual = usual
        self.sizes: dict[int, float] = {}

    def find_cell(self, first: int, offset: float) -> int:
        """The row or column that lies so far after the beginning of another."""
        if offset < 0:
            return max(first - 1, 0)
        for at in range(first, first + _FURTHEST):
            offset -= self.sizes.get(at, self.usual)
            if offset < 0:
                break
        return at

    def measure(self, first: int, last: int) -> float:
        """From the beginning of one to the beginning of another."""
        return sum(self.sizes.get(at, self.usual) for at in range(first, last)[:_FURTHEST])


class SheetDrawings:
    """``marks`` are row, column and note, from 1; ``covers`` boxes of cells, counted from 0.

    ``boxes`` are the shapes that have text, each with whether another may hide it.
    """

    def __init__(self, package: Package, sheet: str, theme: Theme) -> None:
        self._package, self._sheet, self._theme = package, sheet, theme
        self.marks: list[tuple[int, int, str]] = []
        self.covers: list[Box] = []
        self.boxes: list[tuple[Shape, bool]] = []

    def add(
        self, root: Element, drawings: Drawings, *, hidden: bool, had_controls: bool = False
    ) -> None:
        """Take in a drawing part, and hand out its pictures unless the sheet is hidden.

        LibreOffice leaves a shape of no size in the first cell for each control that a sheet had.
        """
        lying = list(self._place_shapes(root))
        for shape, _ in lying:
            if shape.link:
                shape.fill = find_flat_colour(drawings.read_picture(shape))
        for at, (shape, box) in enumerate(lying):
            above = [one for one, its in lying[at + 1 :] if do_overlap(box, its) and one.is_opaque]
            unseen = find_child(shape.element, "*/{*}cNvPr").get("hidden") in {"1", "true"}
            if shape.text:
                self.boxes.append((shape, any(one.hides_words for one in above)))
            if had_controls and shape.size == (0, 0):
                continue
            if unseen and not shape.link:
                continue  # the second copy of a box to tick, for one
            if note := drawings.mark_shape(shape, covered=hidden or unseen or bool(above)):
                # A ring reaches into the cells around the one that it is meant for.
                middle = ((box[0] + box[2] - 1) // 2, (box[1] + box[3] - 1) // 2)
                column, row = box[:2] if shape.link else middle
                self.marks.append((int(row) + 1, int(column) + 1, note))
            if shape.hides_words:
                self.covers.append(box)

    def _place_shapes(self, anchors: Iterable[Element]) -> Iterator[tuple[Shape, Box]]:
        for anchor in anchors:
            if not anchor.tag.endswith("Anchor"):  # alternatives
                yield from self._place_shapes(anchor[:1])
                continue
            left, right, width = _find_span(anchor, self._axes[0], "col", "x")
            top, bottom, height = _find_span(anchor, self._axes[1], "row", "y")
            for shape in find_shapes(anchor, self._theme, (width, height)):
                yield shape, (left, top, right, bottom)

    @cached_property
    def _axes(self) -> tuple[_Axis, _Axis]:
        columns, rows = _Axis(48), _Axis(15)
        for tag in (
            tag for one in batches(self._package, self._sheet) for tag in _SIZED.findall(one)
        ):
            said = dict(_ATTRIBUTE.findall(tag.decode("latin-1")))
            number = {name: parse_measure(value) for name, value in said.items()}
            shown = said.get("hidden") not in {"1", "true"}
            rows.usual = number.get("defaultRowHeight") or rows.usual
            columns.usual = number.get("defaultColWidth", 0) * _CHARACTER or columns.usual
            if "r" in said:
                rows.sizes[int(number["r"]) - 1] = number.get("ht", rows.usual) * shown
            elif {"min", "max", "width"} <= said.keys():
                wide = range(int(number["min"]) - 1, int(number["max"]))[:_FURTHEST]
                columns.sizes |= dict.fromkeys(wide, number["width"] * _CHARACTER * shown)
        return columns, rows


def _find_span(anchor: Element, axis: _Axis, cell: str, way: str) -> tuple[int, int, float]:
    """A drawing's first row or column, the one after its last, and its length in points."""

    def read_corner(name: str) -> tuple[int, float]:
        path = f"{{*}}{name}/{{*}}{cell}"
        number, offset = (parse_measure(anchor.findtext(one)) for one in (path, f"{path}Off"))
        return max(int(number), 0), offset / EMU

    first, start = read_corner("from")
    start += parse_measure(find_child(anchor, "{*}pos").get(way)) / EMU
    last, end = first, start + parse_measure(find_child(anchor, "{*}ext").get(f"c{way}")) / EMU
    if anchor.find("{*}to") is not None:
        last, end = read_corner("to")
    length = axis.measure(first, last) + end - start
    inset = min(_OVERHANG, length / 2)
    begins = axis.find_cell(first, start + inset)
    return begins, max(begins, axis.find_cell(last, end - inset)) + 1, length
