"""Excel workbooks: every sheet, and apart from it whatever the sheet does not show.

Sheets come in their order, hidden ones under their own part name; then hidden rows and columns,
comments, page headers, text boxes and charts. Values stored beside the sheets (pivot caches, data
models, external links) are never taken over, only flagged.
"""

import posixpath
import re
from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.completeness import shown_in_package
from services.redaction.readers.base.package import Package
from services.redaction.readers.base.pictures_inside import hand_out_parts
from services.redaction.readers.base.tables import Tables, check_size
from services.redaction.readers.office.cell_formats.cell_values import CellFormats
from services.redaction.readers.office.cell_formats.conditional_formats import read_rules
from services.redaction.readers.office.charts import add_chart, add_diagram, chart_texts
from services.redaction.readers.office.controls.activex import (
    add_unplaced_note,
    note_unread_control,
)
from services.redaction.readers.office.controls.lost_controls import Control
from services.redaction.readers.office.controls.sheet_ticks import ticks
from services.redaction.readers.office.conversion.libreoffice import Converted
from services.redaction.readers.office.drawings import A, Drawings, Theme
from services.redaction.readers.office.slides.presentation import read_paragraph
from services.redaction.readers.office.spreadsheets.comments import SheetComments
from services.redaction.readers.office.spreadsheets.drawings import SheetDrawings
from services.redaction.readers.office.spreadsheets.layout import SheetLayout, read_widths
from services.redaction.readers.office.spreadsheets.parts import (
    batches,
    check_sheets,
    find_conditional_formats,
    find_merges,
)
from services.redaction.readers.office.spreadsheets.rows import (
    SHEET,
    Row,
    SharedStrings,
    Tick,
    note_fills,
    read_rows,
    rows_of_ticks,
)
from services.redaction.readers.text.plain import decode_declared
from shared.office.colours import BLACK, WHITE
from shared.office.crossed_out import note_struck
from shared.office.formatting import Format
from shared.office.xml_tree import parse_xml
from shared.ports.program import ProgramRefusal, ProgramSource

_R_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_MACROS = ("vbaproject", "macrosheets/", "xl/activex/")
_TICKABLE = frozenset(("CheckBox", "Radio"))
_HEADER_CODES = re.compile(r'&(?:"[^"]*"|K[0-9A-Fa-f]{6}|K\d\d[+-]\d{3}|\d+|.)')
_FLAGS = (
    ("xl/pivotcache/", "pivot-cache"),
    ("xl/externallinks/", "external-data"),
    ("xl/connections.xml", "external-data"),
    ("xl/querytables/", "external-data"),
    ("xl/model/", "data-model"),
    ("xl/customdata/", "data-model"),
)


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the whole workbook."""
    package = Package(source)
    names = [name.casefold() for name in package.names]
    if any(mark in name for name in names for mark in _MACROS):
        assembly.warn("macros")
    for prefix, code in _FLAGS:
        if any(name.startswith(prefix) for name in names):
            assembly.warn(code)
    assembly.completeness.expect(shown_in_package(package))
    controls = source.controls if isinstance(source, Converted) else ()
    book = _Book(package, assembly, controls)
    check_sheets(package, (part for _, part, _ in book.sheets()))
    for number, (name, part, hidden) in enumerate(book.sheets(), start=1):
        book.sheet(number, name, part, hidden=hidden)
    sheet_names = {name for name, _, _ in book.sheets()}
    if any(control.sheet not in sheet_names for control in controls):
        assembly.part("Other text")
        add_unplaced_note(assembly)
    _embedded(package, assembly)


@dataclass(slots=True)
class _Apart:
    """What is kept of a sheet while its rows go by, to follow them."""

    rows: list[list[str]] = field(default_factory=list)
    columns: list[list[str]] = field(default_factory=list)
    margins: list[str] = field(default_factory=list)
    widths: list[float] = field(default_factory=list)
    crossed_out: bool = False
    lacks_value: bool = False

    def shown(self, rows: Iterable[Row], layout: SheetLayout) -> Iterator[list[str]]:
        """The cells that the sheet shows."""
        kept = 0
        for row in rows:
            self.crossed_out |= row.crossed_out
            self.lacks_value |= row.lacks_value
            kept += len(row.cells if row.hidden else row.hidden_cells)
            check_size(cells=kept)
            if row.hidden:
                self.rows.append(row.cells)
                continue
            if any(row.hidden_cells):
                self.columns.append(row.hidden_cells)
            yield layout.lay_out(row)


class _Book:
    """The workbook's shared strings and formats, and the writing of its sheets."""

    def __init__(self, package: Package, assembly: Assembly, controls: Sequence[Control]) -> None:
        self._package = package
        self._controls = controls
        self._assembly = assembly
        self._main = _main_part(package)
        self._relations = {one.id: one for one in package.relations(self._main)}
        self._root = package.xml(self._main)
        if self._root.tag != f"{SHEET}workbook":
            raise ProgramRefusal("file-type-unsupported")
        properties = self._root.find(f"{SHEET}workbookPr")
        old_dates = properties is not None and properties.get("date1904") in {"1", "true"}
        self._theme = Theme(package, self._main)
        self._styles = self._shared_part("styles")
        self._formats = CellFormats(self._styles, date1904=old_dates, theme=self._theme)
        self._strings = SharedStrings(self._shared_part("sharedStrings"))
        self._tables = Tables(assembly, date1904=old_dates)
        self._comments = 0

    def _shared_part(self, kind: str) -> Element | None:
        for relation in self._relations.values():
            name = package_name(self._package, relation.target, relation.external)
            if relation.kind == kind and name:
                return self._package.xml(name)
        return None

    def sheets(self) -> Iterator[tuple[str, str, bool]]:
        """Name, part and whether hidden, of each sheet that has a part."""
        for sheet in self._root.iter(f"{SHEET}sheet"):
            relation = self._relations.get(sheet.get(_R_ID, ""))
            if relation is None:
                raise ProgramRefusal("file-damaged")
            part = package_name(self._package, relation.target, relation.external)
            if part is None:
                raise ProgramRefusal("file-damaged")
            yield sheet.get("name", ""), part, sheet.get("state", "visible") != "visible"

    def sheet(self, number: int, name: str, part: str, *, hidden: bool) -> None:
        """Write one sheet and all that belongs to it."""
        if hidden:
            self._assembly.warn("hidden-sheet")
        self._assembly.part("Hidden sheet" if hidden else "Sheet", number)
        self._assembly.add(BlockKind.HEADING, name, 1)
        apart = _Apart()
        layout = SheetLayout(find_merges(self._package, part))
        drawn = SheetDrawings(self._package, part, self._theme)
        controls = [control for control in self._controls if control.sheet == name]
        for one in self._find_linked(part, "drawing"):
            drawings = Drawings(self._assembly, self._package, one)
            drawn.add(self._package.xml(one), drawings, hidden=hidden, had_controls=bool(controls))
        comments = self._read_comments(part)
        placed = self._place_controls(part, controls)
        rows = apart.shown(note_fills(self._rows(part, apart, drawn, placed)), layout)
        table = self._tables.add(rows, point_from=comments.point_from if comments else None)
        self._assembly.formatting.add_widths(table, apart.widths)
        if any(not control.row for control in controls):
            add_unplaced_note(self._assembly)
        self._unseen("Hidden rows", apart.rows, "hidden-rows")
        self._unseen("Hidden columns", apart.columns, "hidden-columns")
        self._assembly.part("Sheet header or footer")
        for text in apart.margins:
            words = _HEADER_CODES.sub(_header_text, text)
            if words.split() not in (["Page"], ["Page", "of"]):  # the numbers are not kept
                self._assembly.add(BlockKind.NOTE, words)
        self._text_boxes(drawn, hidden=hidden)
        self._belongings(part, comments)
        if apart.crossed_out:
            self._assembly.warn("crossed-out-text")
        if apart.lacks_value:
            self._assembly.warn("formulas-without-values")

    def _rows(
        self, part: str, apart: _Apart, drawn: SheetDrawings, controls: list[Tick]
    ) -> Iterator[Row]:
        """The sheet's rows; its widths, page headers and footers are kept ``apart``."""
        boxes = deque(sorted([*controls, *set(drawn.marks)]))
        tables = map(self._package.xml, self._find_linked(part, "table"))
        styled = {
            int(row) for one in tables for row in re.findall(r"(\d{1,7}):", one.get("ref", ""))
        }
        conditional = find_conditional_formats(self._package, part)
        rules = list(read_rules(conditional, self._styles, self._formats.colours))
        for batch in batches(self._package, part):
            root = parse_xml(batch)
            apart.widths = read_widths(root)
            yield from read_rows(
                root, self._strings, self._formats, boxes, drawn.covers, styled, rules
            )
            if b"cfRule " in batch:
                self._assembly.warn("conditional-formats")
            for holder in root.iter(f"{SHEET}headerFooter"):
                apart.margins += [one.text or "" for one in holder]
        yield from rows_of_ticks(boxes)

    def _find_linked(self, part: str, kind: str) -> Iterator[str]:
        for relation in self._package.relations(part):
            name = package_name(self._package, relation.target, relation.external)
            if relation.kind == kind and name:
                yield name

    def _place_controls(self, part: str, before_conversion: Sequence[Control]) -> list[Tick]:
        """Return what a sheet's controls show, with a note for each that is not read or is lost."""
        listed = map(self._package.xml, self._find_linked(part, "ctrlProp"))
        boxes = [control for control in listed if control.get("objectType") in _TICKABLE]
        states = [box.get("checked") == "Checked" for box in boxes]
        has_activex = any(self._find_linked(part, "control"))
        placed: list[Tick] = []
        for name in self._find_linked(part, "vmlDrawing"):
            drawing = decode_declared(self._package.read(name), "utf-8")
            placed += ticks(drawing, states, has_activex=has_activex)

        note = note_unread_control()
        sent = Counter(
            (control.row, control.column) for control in before_conversion if control.row
        )
        kept = Counter((row, column) for row, column, _ in placed)
        placed += [(row, column, note) for row, column in sent - kept]
        if any(note in text for _, _, text in placed):
            self._assembly.warn("text-left-out")
        return placed

    def _text_boxes(self, drawn: SheetDrawings, *, hidden: bool) -> None:
        self._assembly.part("Text box")
        for shape, covered in drawn.boxes:
            around = Format(shape.ink or BLACK, shape.fill or WHITE, covered=covered or hidden)
            for paragraph in shape.element.iter(f"{A}p"):
                self._assembly.add(
                    BlockKind.NOTE, note_struck(read_paragraph(paragraph, self._theme, around))
                )

    def _unseen(self, title: str, rows: list[list[str]], code: str) -> None:
        if rows:
            self._assembly.warn(code)
            self._assembly.part(title)
            self._tables.add(rows, headed=False)

    def _read_comments(self, part: str) -> SheetComments:
        names = (*self._find_linked(part, "comments"), *self._find_linked(part, "threadedComment"))
        parts = map(self._package.xml, names)
        comments = SheetComments(parts, self._comments + 1, self._assembly.completeness)
        self._comments += len(comments)
        return comments

    def _belongings(self, part: str, comments: SheetComments) -> None:
        self._assembly.part("Comment")
        for note in comments.list_notes():
            self._assembly.warn("comments")
            self._assembly.add(BlockKind.NOTE, note)
        for name in self._find_linked(part, "drawing"):
            self._drawing(name)

    def _drawing(self, name: str) -> None:
        for relation in self._package.relations(name):
            chart = package_name(self._package, relation.target, relation.external)
            if relation.kind == "diagramData" and chart:
                add_diagram(self._assembly, chart_texts(self._package.xml(chart)))
            elif relation.kind in {"chart", "chartEx"} and chart:
                self._assembly.part("Chart")
                add_chart(self._assembly, self._package.xml(chart))


def _header_text(code: re.Match[str]) -> str:
    """Formatting codes leave a gap; a doubled ampersand is one."""
    return "&" if code[0] == "&&" else " "


def package_name(package: Package, target: str, external: object) -> str | None:
    """The part a relation leads to, or None when it leads outside or nowhere."""
    return None if external else package.find(target)


def _main_part(package: Package) -> str:
    for relation in package.relations(""):
        name = package_name(package, relation.target, relation.external)
        if relation.kind == "officeDocument" and name:
            if name.endswith(".bin"):
                raise ProgramRefusal("file-type-unsupported")
            return name
    raise ProgramRefusal("file-damaged")


def _embedded(package: Package, assembly: Assembly) -> None:
    assembly.part("Other text")
    for name in package.names:
        if name.casefold().startswith("xl/embeddings/"):
            assembly.warn("embedded-files")
            base = posixpath.basename(name)
            assembly.attachment(base, package.size(name), package.pieces(name))
    media = (name for name in package.names if name.casefold().startswith("xl/media/"))
    hand_out_parts(assembly, package, media)
