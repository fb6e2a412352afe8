"""PowerPoint presentations: each slide under its number, with its notes and comments.

A slide's title comes first, then its shapes from top to bottom. What its layout and master write on
it follows once, at the end. Pictures and embedded files are handed out; macros are left behind.
"""

import posixpath
from collections import Counter
from collections.abc import Iterator
from functools import cache
from string import ascii_lowercase
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.formatting import CellStyle
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly, clean
from services.redaction.readers.base.flowing import Paragraph, Row, Table, add_table
from services.redaction.readers.base.package import Package
from services.redaction.readers.base.pictures_inside import hand_out_parts
from services.redaction.readers.office.charts import add_chart, add_diagram
from services.redaction.readers.office.controls.activex import add_unplaced_note
from services.redaction.readers.office.drawings import (
    EMU,
    Box,
    Drawings,
    Theme,
    find_child,
    parse_measure,
)
from services.redaction.readers.office.slides.drawings import find_layers, locate_shapes
from services.redaction.readers.office.slides.grids import list_grids
from shared.office.colours import write_fill
from shared.office.crossed_out import has_struck, note_struck, struck
from shared.office.formatting import Format, describe_runs, tag_run
from shared.office.superscripts import levelled, raised
from shared.office.symbol_fonts import in_font, settled
from shared.ports.program import ProgramRefusal, ProgramSource

_P = "{http://schemas.openxmlformats.org/presentationml/2006/main}"
_A = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
_R_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_EITHER = "{http://schemas.openxmlformats.org/markup-compatibility/2006}AlternateContent"
_MATH_TEXT = "{http://schemas.openxmlformats.org/officeDocument/2006/math}t"
_OFF, _ON = ("0", "false"), ("1", "true")
_TITLES = frozenset(("title", "ctrTitle"))
_LISTS = frozenset(("body", "obj"))
_FURNITURE = frozenset(("sldNum", "sldImg"))
_FOOTERS = frozenset(("dt", "ftr"))
_ROMAN = ((10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"))
_UNKNOWN = Format(ground=None)
_LAST_START = 32_767


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the whole presentation."""
    package = Package(source)
    if any("vbaproject" in name.casefold() for name in package.names):
        assembly.warn("macros")
    deck = _Deck(package, assembly)
    (main,) = deck.linked("", "officeDocument")
    targets = {one.id: package.find(one.target) for one in package.relations(main)}
    slides = [targets.get(one.get(_R_ID, "")) for one in package.xml(main).iter(f"{_P}sldId")]
    for number, part in enumerate(filter(None, slides), start=1):
        deck.slide(number, part)
    if None in slides:
        raise ProgramRefusal("file-damaged")
    deck.finish()


class _Deck:
    """Writes slides, and gathers what follows the last."""

    def __init__(self, package: Package, assembly: Assembly) -> None:
        self._package = package
        self._assembly = assembly
        self._slides: list[str] = []
        self._hidden: list[Element] = []
        self._read_design = cache(package.xml)
        self._theme = Theme()
        self._formats: dict[Element, Format] = {}  # of the paragraphs of the current slide

    def linked(self, part: str, *kinds: str) -> list[str]:
        """The parts of these kinds that a part points to, each once."""
        inside = (one for one in self._package.relations(part) if not one.external)
        found = (self._package.find(one.target) for one in inside if one.kind in kinds)
        return list(dict.fromkeys(filter(None, found)))

    def slide(self, number: int, part: str) -> None:
        """Write one slide and all that belongs to it."""
        assembly, root = self._assembly, self._package.xml(part)
        if root.tag != f"{_P}sld":
            raise ProgramRefusal("file-damaged")
        self._slides.append(part)
        hidden = root.get("show") in _OFF
        if hidden:
            assembly.warn("hidden-slide")
        assembly.part("Hidden slide" if hidden else "Slide", number)
        self._add_shapes(part, root, hidden=hidden)
        if root.find(f".//{_P}control") is not None:
            add_unplaced_note(assembly)
        for name in self.linked(part, "chart", "chartEx"):
            assembly.part("Chart")
            add_chart(assembly, self._package.xml(name))
        for name in self.linked(part, "diagramData"):
            add_diagram(assembly, map(self._text, self._package.xml(name).iter(f"{_A}p")))
        assembly.part("Speaker notes", number)
        for name in self.linked(part, "notesSlide"):
            for shape in self._shapes(self._package.xml(name).find(f"{_P}cSld/{_P}spTree")):
                self._shape(shape)
        self._comments(part)

    def _add_shapes(self, part: str, root: Element, *, hidden: bool) -> None:
        """Write a slide's shapes, and note each picture and each kind of shape without words."""
        layouts = self.linked(part, "slideLayout")[:1]
        behind = [*layouts, *self._all(layouts, "slideMaster")[:1]]
        roots = [root, *map(self._read_design, behind)]
        names = find_child(roots[-1], f"{_P}clrMap").attrib
        self._theme = Theme(self._package, [part, *behind][-1], names)
        drawings = Drawings(self._assembly, self._package, part)
        layers = {one[0].element: one for one in find_layers(roots, self._theme, drawings)}
        self._formats = {
            p: look for one, (_, look, _) in layers.items() for p in one.iter(f"{_A}p")
        }
        noted = set()
        shown = list(self._shapes(root.find(f"{_P}cSld/{_P}spTree")))
        for element in self._write_shapes(shown, locate_shapes(roots, self._theme)):
            shape, _, covered = layers.pop(element, (None, None, False))
            if shape and shape.kind and (shape.link or not _placeholder(element)):
                note = drawings.mark_shape(shape, covered=covered or hidden)
                if note not in noted:
                    self._assembly.add(BlockKind.NOTE, note)
                noted.add(note)
        for shape, _, _ in layers.values():  # the hidden ones
            if shape.link:
                drawings.mark_shape(shape, covered=True)

    def _write_shapes(self, shown: list[Element], boxes: dict[Element, Box]) -> Iterator[Element]:
        """Each shape, once its words are written. Those side by side become a table."""
        texts = (one for one in shown if one.tag == f"{_P}sp" and one in boxes)
        free = {one: boxes[one] for one in texts if _placeholder(one) not in _TITLES | _FOOTERS}
        grids = {one: g for g in list_grids(free) for row in g for cell in row for one in cell}
        for shape in shown:
            if shape not in grids:
                self._shape(shape, bullets=_placeholder(shape) in _LISTS)
            elif grid := grids[shape]:
                rows = (
                    [[Paragraph(self._cell(one)) for one in cell] for cell in row] for row in grid
                )
                add_table(self._assembly, Table([Row(list(enumerate(row))) for row in rows]))
                grid.clear()
            yield shape

    def _table(self, table: Element) -> None:
        rows: list[Row] = []
        for row in table.iter(f"{_A}tr"):
            cells, fills, styles = [], {}, list[CellStyle]()
            for at, cell in enumerate(row.iter(f"{_A}tc")):
                if fill := self._theme.read_colour(cell.find(f"{_A}tcPr/{_A}solidFill")):
                    fills[at] = fill
                for paragraph in cell.iter(f"{_A}p"):
                    look = self._formats.get(paragraph, _UNKNOWN)
                    ink = look.ink if rows else None  # the table's style colours its headings
                    self._formats[paragraph] = look._replace(ink=ink, ground=fill)
                cells.append((at, [Paragraph(text := self._cell(cell))]))
                style = CellStyle(at, fill=write_fill(fill), merged=cell.get("vMerge") in _ON)
                if styles and not text and cell.get("hMerge") in _ON:
                    first = max(place for place, one in enumerate(styles) if one.span)
                    styles[first] = styles[first]._replace(span=at + 1 - first)
                    style = style._replace(span=0)
                styles.append(style)
            rows.append(Row(cells, not rows, (), fills, styles))
        widths = [parse_measure(one.get("w")) / EMU for one in table.iter(f"{_A}gridCol")]
        add_table(self._assembly, Table(rows, widths))

    def _comments(self, part: str) -> None:
        assembly = self._assembly
        assembly.part("Comment")
        for name in self.linked(part, "comments"):
            assembly.warn("comments")
            for one in self._package.xml(name).iter():
                if one.tag in {f"{_P}text", f"{_A}p"}:
                    assembly.add(BlockKind.NOTE, self._text(one) or one.text or "")

    def finish(self) -> None:
        """Write what layouts show and what slides hide, and hand out files and pictures."""
        assembly, package = self._assembly, self._package
        layouts = self._all(self._slides, "slideLayout")
        behind = [*layouts, *self._all(layouts, "slideMaster")]
        assembly.part("Other text")
        trees = (package.xml(part).find(f"{_P}cSld/{_P}spTree") for part in behind)
        fixed = (shape for tree in trees for shape in self._shapes(tree) if not _placeholder(shape))
        for text in dict.fromkeys(self._text(p) for shape in fixed for p in shape.iter(f"{_A}p")):
            assembly.add(BlockKind.NOTE, text)
        assembly.part("Hidden text")
        for shape in self._hidden:
            if any(one.text for one in shape.iter(f"{_A}t")):
                assembly.warn("hidden-text")
                self._paragraphs(shape)
        for name in self._all(self._slides, "package", "oleObject", "media"):
            assembly.warn("embedded-files")
            assembly.attachment(posixpath.basename(name), package.size(name), package.pieces(name))
        links = (one for part in self._slides for one in package.relations(part))
        if any(one.kind == "image" and one.external for one in links):
            assembly.warn("images-left-out")
        for part in behind:
            drawings = Drawings(assembly, package, part)
            for one, _, covered in find_layers([self._read_design(part)], self._theme, drawings):
                drawings.mark_shape(one, covered=covered, margin=True)
        hand_out_parts(assembly, package, self._all([*self._slides, *behind], "image"))

    def _all(self, parts: list[str], *kinds: str) -> list[str]:
        return list(dict.fromkeys(name for part in parts for name in self.linked(part, *kinds)))

    def _shapes(self, group: Element | None) -> Iterator[Element]:
        """The shapes that show, in reading order; a group stays together."""
        members = (one[0] if one.tag == _EITHER and len(one) else one for one in _inside(group))
        for shape in sorted(members, key=_place):
            named = shape.find(f"*/{_P}cNvPr")
            if named is not None and named.get("hidden") in _ON:
                self._hidden.append(shape)
            elif shape.tag == f"{_P}grpSp" or shape.tag.endswith("}Choice"):
                yield from self._shapes(shape)
            elif _placeholder(shape) not in _FURNITURE:
                yield shape

    def _shape(self, shape: Element, *, bullets: bool = False) -> None:
        table = shape.find(f".//{_A}tbl")
        if table is not None:
            self._table(table)
        elif _placeholder(shape) in _TITLES:
            self._assembly.add(BlockKind.HEADING, " ".join(self._cell(shape).split()), 1)
        else:
            for mark, level, text in self._lines(shape, bullets=bullets):
                kind = BlockKind.LIST_ITEM if mark else BlockKind.PARAGRAPH
                self._assembly.add(kind, f"{mark} {text}", level if mark else 0)

    def _cell(self, cell: Element) -> str:
        lines = self._lines(cell, bullets=_placeholder(cell) in _LISTS)
        return "\n".join(f"{mark} {text}".strip() for mark, _, text in lines)

    def _paragraphs(self, root: Element) -> None:
        for paragraph in root.iter(f"{_A}p"):
            self._assembly.add(BlockKind.NOTE, self._text(paragraph))

    def _lines(self, body: Element, *, bullets: bool = False) -> Iterator[tuple[str, int, str]]:
        """Bullet or number, depth and text of each paragraph that has words."""
        counts: Counter[int] = Counter()
        for paragraph in body.iter(f"{_A}p"):
            if not (text := self._text(paragraph)).strip():
                continue
            style = next(paragraph.iter(f"{_A}pPr"), Element("none"))
            level = max(int(style.get("lvl", "0")), 0)
            numbered = style.find(f"{_A}buAutoNum")
            kept = level + (numbered is not None)
            counts = Counter({depth: n for depth, n in counts.items() if depth < kept})
            if numbered is not None:
                start = min(max(int(numbered.get("startAt", "1")), 1), _LAST_START)
                mark = _number(numbered.get("type", ""), start + counts[level])
                counts[level] += 1
            elif style.find(f"{_A}buNone") is None:
                mark = "•" if bullets or style.find(f"{_A}buChar") is not None else ""
            else:
                mark = ""
            yield mark, level, text

    def _text(self, paragraph: Element) -> str:
        around = self._formats.get(paragraph, _UNKNOWN)
        text = read_paragraph(paragraph, self._theme, around, shown=True)
        if has_struck(text):
            self._assembly.warn("crossed-out-text")
        return note_struck(text)


def read_paragraph(paragraph: Element, theme: Theme, around: Format, *, shown: bool = False) -> str:
    """The text of a paragraph in a shape, with what its formatting says, for ``note_struck``."""
    runs = (tag_run(_run(run), theme.read_format(run, around)) for run in paragraph)
    return describe_runs(levelled(settled("".join(runs))), shown=shown)


def _inside(group: Element | None) -> list[Element]:
    return [] if group is None else list(group)


def _placeholder(shape: Element) -> str:
    """What the layout keeps this shape for, or empty for one that stands by itself."""
    found = shape.find(f"*/{_P}nvPr/{_P}ph")
    return "" if found is None else found.get("type", "obj")


def _place(shape: Element) -> tuple[bool, int, int]:
    """Titles first; a shape that has its place from the layout comes before those placed freely."""
    corner = next(shape.iter(f"{_A}off"), Element("none"))
    return _placeholder(shape) not in _TITLES, int(corner.get("y", "0")), int(corner.get("x", "0"))


def _run(run: Element) -> str:
    if run.tag == f"{_A}br":
        return "\n"
    text = clean("".join(one.text or "" for one in run.iter() if one.tag in {f"{_A}t", _MATH_TEXT}))
    if run.tag == f"{_A}fld" and text.startswith("<"):  # "<number>": where a value will stand
        return ""
    style = run.find(f"{_A}rPr")
    if style is None or not text:
        return text
    own_signs = any("\uf000" <= sign <= "\uf0ff" for sign in text)
    font = style.find(f"{_A}sym" if own_signs else f"{_A}latin")
    font = style.find(f"{_A}latin") if font is None else font
    text = text if font is None else in_font(text, font.get("typeface", ""))
    if not style.get("baseline", "0").startswith(("0", "-")):
        text = raised(text)
    return text if style.get("strike", "noStrike") == "noStrike" else struck(text)


def _number(scheme: str, value: int) -> str:
    """A paragraph's number as a scheme such as ``alphaLcParenR`` shows it."""
    shown = str(value)
    if scheme.startswith("alpha"):
        shown = ascii_lowercase[(value - 1) % 26] * min((value + 25) // 26, 30)
    elif scheme.startswith("roman") and value < 40:  # noqa: PLR2004 - as far as the table goes
        shown = ""
        for worth, letters in _ROMAN:
            times, value = divmod(value, worth)
            shown += letters * times
    shown = shown.upper() if "Uc" in scheme else shown
    return f"({shown})" if "Both" in scheme else f"{shown})" if "Paren" in scheme else f"{shown}."
