"""The body of a Word part: what a reader of the printed page sees, and what the page hides.

``TextReader`` says what a paragraph shows. Tracked changes are flagged. A text box is read once,
though it is stored twice, after the paragraph that anchors it; old WordArt is one. Hidden text is
kept apart, under its own part name. What is crossed out says so. Pages begin at explicit breaks and
where Word noted it when it last laid the document out; they are numbered only if nothing says that
there are others.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise
from xml.etree.ElementTree import Element, SubElement

from services.redaction.domain.reading.formatting import ALL_SIDES
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.flowing import (
    BULLETS,
    Paragraph,
    Row,
    Table,
    add_line,
    add_table,
    lines_of,
    note_empty_answers,
    text_of,
)
from services.redaction.readers.base.formatting_record import GAP
from services.redaction.readers.base.numbering import Numbers
from services.redaction.readers.base.pictures_inside import leave_behind
from services.redaction.readers.office.drawings import Drawings, Theme, find_child
from services.redaction.readers.office.word.diagrams import Diagrams
from services.redaction.readers.office.word.drawings import Overlays
from services.redaction.readers.office.word.embedded import Embedded
from services.redaction.readers.office.word.extents import Extents
from services.redaction.readers.office.word.layout import (
    WordLayout,
    is_fold_mark,
    is_landscape,
    read_widths,
)
from services.redaction.readers.office.word.sections import list_sections
from shared.office.colours import WHITE
from shared.office.crossed_out import has_struck, note_struck
from shared.office.formatting import Format
from shared.office.notes import unsign_notes, write_note
from shared.office.word_styles import Styles, find_list_depth, is_on
from shared.office.word_text import (
    DELETED,
    SILENT,
    TextReader,
    count_places,
    find_below,
    is_deleted_row,
    is_merged,
    list_children,
)
from shared.office.xml_tree import WORD, value_of

_WORD_ART = "{urn:schemas-microsoft-com:vml}textpath"

_LIST_NUMBER = re.compile(r"|\(?(?:\d{1,3}|[A-Za-z]{1,4})[.)]|\d{1,3}(?:\.\d{1,3})+[.)]?")
"""Before any other number, such as "Action 1:", an entry of a list would be given a bullet."""
_FIGURE = re.compile(r"\[((?:picture, part|diagram) \d+)\]")
_GUESSED = re.compile(r"automatically generated|AI-generated content may be incorrect")
"""How Word ends alt text that nobody wrote."""
_FULL_PAGE = 3_000  # characters that surely fit on a page
_PARAGRAPH = 70  # what the end of a paragraph takes of them

_ADDED = frozenset(f"{WORD}{name}" for name in ("ins", "moveTo"))
_COMMENT_MARKS = frozenset(
    f"{WORD}comment{name}" for name in ("RangeStart", "RangeEnd", "Reference")
)
_MOST_ANCHORS = 2000  # further comments have no known place
_NOTE_MARKS = frozenset(f"{WORD}{name}" for name in ("footnoteReference", "endnoteReference"))


class _Turns:
    """Page breaks since the last word. Word notes where it broke a page, also where it had to."""

    def __init__(self) -> None:
        self.forced = 0
        self.noted = 0

    def taken(self) -> int:
        """How many pages began; counting starts again."""
        count, self.forced, self.noted = max(self.forced, self.noted), 0, 0
        return count


class BodyReader(TextReader):
    """Writes the blocks of one part after another."""

    _shows_formatting = True

    def __init__(
        self, assembly: Assembly, styles: Styles, numbers: Numbers, theme: Theme | None = None
    ) -> None:
        self._theme: Theme = theme or Theme()
        super().__init__(styles, self._theme)
        self._layout = WordLayout(styles, self._theme)
        self._marks: list[str] = []  # of floating drawings, for the end of their paragraph
        self._in_margin = self._in_box = False
        self.diagrams: Diagrams | None = None  # while the main text is read
        self.embedded: Embedded | None = None
        self._section_ends: dict[Element | None, Callable[[], None]] = {}
        self._commented: dict[str, tuple[int, int]] = {}  # by a comment's id, what it is on
        self._descriptions: dict[str, str] = {}  # alt text by figure; empty once it is written
        self._page_ends: set[Element] = set()
        self._paragraphs: list[int] = []  # where each begins
        self.begin_part(Element(""), Drawings(assembly))
        self._assembly = assembly
        self._numbers = numbers
        self._part = ""
        self._notes: dict[tuple[str, str], int] = {}
        self._number = ""
        self._turns = _Turns()
        self._seen: list[tuple[bool, int]] = []  # of each run with words: bold, pages begun

    def begin_part(self, root: Element, drawings: Drawings) -> None:
        """Take in the colour of the page and the drawings of the part that is written next."""
        self._drawings = drawings
        self._overlays = Overlays(root, self._theme, drawings, Extents(root, self._layout))
        self._in_margin = root.tag in {f"{WORD}hdr", f"{WORD}ftr"}
        self._begin_page(root)
        self._paper = self._around
        self._page_ends = {
            section
            for section, following in pairwise(root.iter(f"{WORD}sectPr"))
            if value_of(following, "type") not in {"continuous", "nextColumn"}
        }

    def blocks(self, root: Element, part: str) -> None:
        """Write all block-level content below ``root`` under a part name."""
        self._open_part(root, part)
        self._walk(root)

    def _open_part(self, root: Element, part: str) -> None:
        self._part = part
        self._assembly.part(part)
        self._assembly.formatting.landscape |= is_landscape(root)

    def read_sections(self, root: Element, between: Callable[[int], None]) -> None:
        """Write the main text. ``between`` is told how many sections are over, from none to all."""
        ends = list_sections(root)
        self._section_ends = {one: partial(between, at) for at, one in enumerate(ends, 1)}
        self._open_part(root, "Main text")
        between(0)
        self._walk(root)
        between(len(ends))

    def read_lines(self, root: Element) -> str:
        """All that is below an element, as the text of one block."""
        return text_of(lines_of(self._cell(root)))

    def note(self, note: Element, part: str) -> None:
        """Write a footnote, endnote or comment as one block, after its number in the text."""
        if self._part != part:
            self._part = part
            self._assembly.part(part)
        number = self._notes.get((f"{note.tag}Reference", note.get(f"{WORD}id", "")))
        mark = write_note(f"[{number}]") + " " if number else ""
        place = self._assembly.add(BlockKind.NOTE, mark + self.read_lines(note))
        if (
            place
            and part == "Comment"
            and (on := self._commented.pop(note.get(f"{WORD}id", ""), None))
        ):
            self._assembly.comment_anchors.append([place[0], *on])

    def end_pages(self, count: int) -> None:
        """After the main text: keep where pages began if the document has so many."""
        starts = self._assembly.page_starts
        self._assembly.page_breaks = list(starts)
        edges = [
            (at, bisect_left(self._paragraphs, at)) for at in (0, *starts, self._assembly.length)
        ]
        fit = all(b - a + (m - n) * _PARAGRAPH <= _FULL_PAGE for (a, n), (b, m) in pairwise(edges))
        counted = count - 1 in {len(starts), len(starts) + self._turns.taken()}
        if not counted and not (count <= 1 and fit):  # some programs never count
            starts.clear()

    def end_part(self) -> None:
        """Say that a part is over."""
        self._part, self.embedded = "", None
        if self.diagrams:
            self._assembly.formatting.diagrams, self.diagrams = self.diagrams.finish(), None

    def finish(self) -> None:
        """Write the hidden text of all parts."""
        if self._hidden:
            self._assembly.warn("hidden-text")
            self._assembly.part("Hidden text")
            for text in self._hidden:
                self._assembly.add(BlockKind.NOTE, text)

    def _walk(self, element: Element) -> None:
        for child in list_children(element):
            begins = self._assembly.length
            if child.tag == f"{WORD}p":
                self._paragraph(child)
                self._end_paragraph(child)
            elif child.tag == f"{WORD}altChunk" and self.embedded:
                for part in self.embedded.read_chunk(child):
                    if isinstance(part, Table):
                        add_table(self._assembly, part)
                    else:
                        add_line(self._assembly, BlockKind.PARAGRAPH, part)
            elif child.tag == f"{WORD}tbl":
                add_table(self._assembly, self._table(child))
                self._write_descriptions()
            elif child.tag in DELETED:
                self._drop_deleted(child)
            elif child.tag not in SILENT:
                self._walk(child)
                if len(child):
                    continue
            self._note_comments(child, begins)

    def _end_paragraph(self, paragraph: Element) -> None:
        self._write_descriptions()
        for box in self._take_boxes():
            start = self._assembly.next_start
            self._walk(box)
            if self.diagrams:
                self.diagrams.place_words(box, start, self._assembly.length)
        if end := self._section_ends.get(paragraph.find(f"{WORD}pPr/{WORD}sectPr")):
            end()

    def _note_comments(self, element: Element, begins: int) -> None:
        for mark in (one for tag in _COMMENT_MARKS for one in element.iter(tag)):
            key = mark.get(f"{WORD}id", "")
            if key in self._commented or len(self._commented) < _MOST_ANCHORS:
                self._commented[key] = self._commented.get(key, (begins,))[0], self._assembly.length

    def _write_descriptions(self) -> None:
        """Alt text follows the block of its figure, so that it is decided on beside it."""
        for figure, words in self._descriptions.items():
            if words:
                note = write_note(f"[description of {figure}]")
                self._assembly.add(BlockKind.NOTE, f"{note} {words}")
                self._descriptions[figure] = ""

    def _take_boxes(self) -> Iterator[Element]:
        """The text boxes of the last paragraph, while each is read: on its own ground, framed."""
        boxes, self._boxes = self._boxes, []
        outer = self._around, self._in_box
        for box in boxes:
            self._around, self._in_box = self._paper, True
            yield box
        self._around, self._in_box = outer

    def _paragraph(self, paragraph: Element) -> None:
        line, _ = self._line(paragraph)
        properties = paragraph.find(f"{WORD}pPr")
        if properties is not None and properties.find(f"{WORD}sectPr") in self._page_ends:
            self._turns.forced += 1
        style = value_of(properties, "pStyle")
        level = self._styles.level(style)
        if level:
            add_line(self._assembly, BlockKind.HEADING, line, level)
        elif (depth := self._list_depth(properties)) and _LIST_NUMBER.fullmatch(self._number):
            add_line(self._assembly, BlockKind.LIST_ITEM, line, depth)
        else:
            add_line(self._assembly, BlockKind.PARAGRAPH, line)

    def _list_depth(self, properties: Element | None) -> int:
        numbering = None if properties is None else properties.find(f"{WORD}numPr")
        if value_of(numbering, "numId") == "0":  # switches its style's numbering off
            return 0
        return find_list_depth(properties) or self._styles.list_depth(
            value_of(properties, "pStyle")
        )

    def _table(self, table: Element) -> Table:
        rows = []
        filled: set[int] = set()
        all_rows = list(find_below(table, f"{WORD}tr"))
        for at, row in enumerate(all_rows):
            properties = row.find(f"{WORD}trPr")
            if is_deleted_row(row):
                self._drop_deleted(row)
                continue
            header = properties is not None and is_on(properties.find(f"{WORD}tblHeader"))
            looks, fills = self._format_cells(table, row, (at, len(all_rows)))
            cells = list(self._cells(row, count_places(properties, "gridBefore", 0), looks))
            pairs = zip(cells, find_below(row, f"{WORD}tc"), strict=True)
            merged = [place for (place, _), cell in pairs if place in filled and is_merged(cell)]
            filled = {*merged, *(place for place, parts in cells if any(one[0] for one in parts))}
            styles = [
                style._replace(merged=style.column in merged)
                for style in self._layout.read_cells(table, row, (at, len(all_rows)), looks)
            ]
            rows.append(Row(cells, header, merged, fills, styles))
        is_form = not (self._in_margin or self._assembly.formatting.is_paper)
        return Table(note_empty_answers(rows) if is_form else rows, read_widths(table))

    def _cells(
        self, row: Element, place: int, looks: list[Format]
    ) -> Iterator[tuple[int, list[Paragraph | Table]]]:
        """Each cell with its place in the table's grid, of which merged cells take several."""
        outer = self._around
        for cell, look in zip(find_below(row, f"{WORD}tc"), looks, strict=True):
            self._around = look
            yield place, self._cell(cell)
            self._around = outer
            place += count_places(cell.find(f"{WORD}tcPr"), "gridSpan", 1)

    def _cell(self, cell: Element) -> list[Paragraph | Table]:
        """All paragraphs and tables of a cell or note."""
        parts: list[Paragraph | Table] = []
        for child in list_children(cell):
            if child.tag == f"{WORD}p":
                parts.append(self._in_cell(child))
                for box in self._take_boxes():
                    parts += self._cell(box)
            elif child.tag == f"{WORD}tbl":
                parts.append(self._table(child))
            elif child.tag == f"{WORD}altChunk" and self.embedded:
                parts += self.embedded.read_chunk(child)
            elif child.tag in DELETED:
                self._drop_deleted(child)
            elif child.tag not in SILENT:
                parts += self._cell(child)
        return parts

    def _in_cell(self, paragraph: Element) -> Paragraph:
        """A paragraph that is no block of its own: a heading is bold, a bullet is written."""
        line, listed = self._line(paragraph)
        properties = paragraph.find(f"{WORD}pPr")
        if self._styles.level(value_of(properties, "pStyle")):
            return line._replace(bold=True)
        if listed and line.text.strip():
            return line._replace(text=f"{BULLETS[self._list_depth(properties) > 1]} {line.text}")
        return line

    def _line(self, paragraph: Element) -> tuple[Paragraph, bool]:
        """A paragraph after the number that Word gives it, and whether it has a bullet instead."""
        properties = paragraph.find(f"{WORD}pPr")
        self._seen = []
        self._paragraphs.append(self._assembly.next_start)
        if properties is not None and is_on(properties.find(f"{WORD}pageBreakBefore")):
            self._turns.noted = max(self._turns.noted, 1)
        text = self._read_text(paragraph)
        style = value_of(properties, "pStyle")
        own = None if properties is None else properties.find(f"{WORD}numPr")
        usual = self._styles.numbering(style)
        name = value_of(own, "numId") or value_of(usual, "numId")
        depth = value_of(own, "ilvl") or value_of(usual, "ilvl")
        number = self._numbers.following(name, int(depth) if depth.isdecimal() else None, style)
        self._number = number
        bullet = not number and (name not in {"", "0"} or "bullet" in style.casefold())
        if not text.strip():
            self._turns.forced += sum(count for _, count in self._seen)
            return Paragraph(""), False
        bold = bool(self._seen) and all(bold for bold, _ in self._seen)
        turns = [count if self._part == "Main text" else 0 for _, count in self._seen] or [0]
        layout = self._layout.read_paragraph(paragraph, has_gaps=bool(GAP.search(text)))
        if self._in_box and not self._in_margin:
            layout = layout._replace(borders=ALL_SIDES)
        text = f"{number} {text}" if number else text
        return Paragraph(text, bold, turns[0], sum(turns[1:]), layout), bullet

    def _read_text(self, paragraph: Element) -> str:
        outer, self._marks = self._marks, []
        text = super()._read_text(paragraph)
        marks, self._marks = dict.fromkeys(self._marks), outer
        if has_struck(text):
            self._assembly.warn("crossed-out-text")
        return " ".join([note_struck(text), *marks])

    def _format_paragraph(self, paragraph: Element, around: Format) -> Format:
        """What a paragraph, and the shapes around it, give to its runs."""
        ground = around.ground
        if ground == WHITE:
            ground = self._overlays.grounds.get(paragraph, ground)
        behind = Format(around.ink or self._overlays.inks.get(paragraph), ground)
        look = super()._format_paragraph(paragraph, behind)
        return look._replace(
            styled=look.styled or self._in_margin, covered=paragraph in self._overlays.covered
        )

    def _meet_element(self, element: Element) -> str:
        if element.tag in DELETED:
            self._drop_deleted(element)
        elif element.tag in _ADDED:
            self._assembly.warn("tracked-changes")
        elif element.tag == _WORD_ART:
            self._boxes.append(_as_box(element.get("string", "")))
        elif element.tag == f"{WORD}br":
            self._turns.forced += element.get(f"{WORD}type") == "page"
        elif element.tag == f"{WORD}lastRenderedPageBreak":
            self._turns.noted += 1
        elif element.tag in _NOTE_MARKS:
            key = (element.tag, element.get(f"{WORD}id", ""))
            return write_note(f"[{self._notes.setdefault(key, len(self._notes) + 1)}]")
        return ""

    def _end_run(self, run: Element, text: str, look: Format | None) -> str:
        if look and text.strip():
            self._seen.append((look.bold, self._turns.taken()))
        return self._mark_drawings(run, unseen=look is None)

    def _mark_drawings(self, run: Element, *, unseen: bool) -> str:
        """The notes for drawings in the line. Floating ones may be anchored amid a word."""
        notes: list[str] = []
        for holder in list_children(run) if self._overlays.shapes else ():
            for note in self._write_notes(holder, unseen=unseen):
                if note and not unseen:
                    self._seen.append((False, self._turns.taken()))
                    (self._marks if holder in self._overlays.floating else notes).append(note)
                    self._keep_description(holder, note)
        return f" {' '.join(dict.fromkeys(notes))} " if notes else ""

    def _write_notes(self, holder: Element, *, unseen: bool) -> Iterator[str]:
        number = self.diagrams.meet(holder) if self.diagrams and not unseen else None
        if number is not None:
            if self._assembly.formatting.is_paper:
                self._assembly.warn("drawn-shapes")
            yield write_note(f"[diagram {number}]") if number else ""
            return
        if holder.find("*/{*}graphic/*/{*}relIds") is not None:  # SmartArt
            yield write_note("[diagram: its words are at the end]")
        pointer = find_child(holder, "{*}OLEObject")
        if pointer.tag and self.embedded and not unseen:
            yield self.embedded.place_file(pointer)
        for shape in self._overlays.shapes.get(holder, ()):
            covered = unseen or shape.element in self._overlays.covered
            margin = self._in_margin or bool(pointer.tag) or is_fold_mark(holder, shape)
            yield self._drawings.mark_shape(shape, covered=covered, margin=margin)

    def _keep_description(self, holder: Element, note: str) -> None:
        is_paper = self.diagrams and self._assembly.formatting.is_paper
        if is_paper and (figure := _FIGURE.fullmatch(unsign_notes(note))):
            words = " ".join(find_child(holder, "*/{*}docPr").get("descr", "").split())
            self._descriptions.setdefault(figure[1], "" if _GUESSED.search(words) else words)

    def _drop_deleted(self, element: Element) -> None:
        """Flag a tracked deletion, and keep its pictures from being handed out."""
        self._assembly.warn("tracked-changes")
        for shape in (
            one for inner in element.iter() for one in self._overlays.shapes.get(inner, ())
        ):
            leave_behind(self._assembly, self._drawings.read_picture(shape))


def _as_box(text: str) -> Element:
    """A text box with the words of old WordArt or a watermark, which an attribute holds."""
    box = Element(f"{WORD}txbxContent")
    for line in text.splitlines():
        SubElement(SubElement(box, f"{WORD}p"), f"{WORD}t").text = line
    return box
