"""HTML as text: what a browser without scripts and pictures would show, hidden parts apart."""

import base64
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from html.parser import HTMLParser
from itertools import chain
from typing import NamedTuple
from urllib.parse import unquote
from xml.etree.ElementTree import Element, SubElement

from cssselect2 import ElementWrapper

from services.redaction.domain.reading.formatting import ParagraphStyle
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import MAX_TEXT, Assembly
from services.redaction.readers.base.completeness import shown_in_html
from services.redaction.readers.base.flowing import (
    BULLETS,
    Paragraph,
    Row,
    add_line,
    add_row,
    lines_of,
    note_fills,
    text_of,
)
from services.redaction.readers.base.numbering import written
from services.redaction.readers.base.pictures_inside import (
    Placement,
    leave_behind,
    measure_picture,
    place_picture,
)
from services.redaction.readers.text.html_layout import Grid, Voice
from services.redaction.readers.text.plain import decode_bytes, decode_declared, find_lead
from services.redaction.readers.text.style_sheets import (
    StyleSheet,
    apply_style,
    find_alignment,
    find_fill,
)
from shared.office.colours import Colour, is_black, write_fill
from shared.office.crossed_out import has_struck, note_struck, struck
from shared.office.formatting import Format, describe_runs, strip_signs, tag_run
from shared.office.superscripts import levelled, raised
from shared.office.symbol_fonts import TICKED, UNTICKED, in_font, settled
from shared.ports.program import ProgramRefusal, ProgramSource

_CHARSET = re.compile(rb"charset\s*=\s*[\"']?\s*([A-Za-z0-9_.:-]{2,40})", re.IGNORECASE)
_DATA = re.compile(r"\s*data:image/[\w.+-]+;base64,", re.IGNORECASE)
_SPACES = re.compile(r"[ \t\n\r\f]+")
_HIDDEN_STYLE = re.compile(
    r"display\s*:\s*none|visibility\s*:\s*hidden|opacity\s*:\s*0(?![.\d])"
    r"|mso-hide\s*:\s*all"
    # Pushed off the screen, or clipped to nothing.
    r"|(?<![\w-])(?:left|top|text-indent)\s*:\s*-\d{4}"
    r"|(?<![\w-])clip\s*:\s*rect\((?:[01](?:px)?[\s,]*){4}\)",
    re.IGNORECASE,
)
_NO_ROOM = re.compile(r"(?<![\w-])(?:max-)?(?:height|width)\s*:\s*0(?![.\d])", re.IGNORECASE)
_CUT_OFF = re.compile(r"(?<![\w-])overflow\s*:\s*hidden", re.IGNORECASE)
_NO_SIZE = re.compile(r"0(?!\.[5-9]|\.\d*[1-9]\d*(?:in|cm))|1p[xt]")
_STRUCK_STYLE = re.compile(r"text-decoration(?:-line)?\s*:[^;:]*line-through", re.IGNORECASE)
_FONT = re.compile(r"(?<![\w-])font-family\s*:\s*([^;,]+)", re.IGNORECASE)
_WEIGHT = re.compile(r"(?<![\w-])font-weight\s*:\s*(bold|[6-9]00)?", re.IGNORECASE)
_RAISED_STYLE = re.compile(r"vertical-align\s*:\s*super", re.IGNORECASE)
_LIST_STYLE = re.compile(r"list-style(?:-type)?\s*:\s*([a-z-]+)", re.IGNORECASE)
_WHOLE_NUMBER = re.compile(r"\s*-?[0-9]{1,4}\s*")
_COUNTED = {
    "1": "decimal", "a": "lowerLetter", "A": "upperLetter", "i": "lowerRoman", "I": "upperRoman",
    "decimal": "decimal", "decimal-leading-zero": "decimalZero", "lower-alpha": "lowerLetter",
    "lower-latin": "lowerLetter", "upper-alpha": "upperLetter", "upper-latin": "upperLetter",
    "lower-roman": "lowerRoman", "upper-roman": "upperRoman",
    "none": "", "disc": "", "circle": "", "square": "",
}  # fmt: skip
"""How a list is counted, by its type or style, in Word's words; empty for bullets."""
_STYLE = re.compile(r"<style\b[^<>]*>(.*?)(?:</style|\Z)", re.IGNORECASE | re.DOTALL)
_UNCROPPED = re.compile(r"""<v:imagedata(?=[^<>]*\scrop)[^<>]*?\ssrc=["']?([^\s"'<>]+)""")
"""Outlook sends the whole of a cropped picture beside what is left of it."""
_LENGTH = re.compile(r"(\d{0,5}\.?\d{1,9})(px|pt|in|cm)?")
_DOTS = {"pt": 4 / 3, "in": 96, "cm": 37.8}
_DOT = 0.48  # points: less than on paper, because logos on screens are larger
_STRUCK = ("s", "strike", "del")
_SKIPPED = frozenset(("script", "style", "template", "object", "svg", "math", "iframe"))
_DRAWN = frozenset(("svg", "math", "iframe", "object"))
_VOID = frozenset(
    ("area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source",
     "track", "wbr")
)  # fmt: skip
_BLOCKS = frozenset(
    ("address", "article", "aside", "blockquote", "body", "center", "dd", "details", "dialog",
     "div", "dl", "dt", "fieldset", "figcaption", "figure", "footer", "form", "header", "html",
     "legend", "main", "nav", "ol", "option", "p", "pre", "section", "select", "summary", "ul")
)  # fmt: skip
_OF_THE_HEAD = frozenset(("base", "link", "meta", "script", "style", "title"))
_HEADINGS = {f"h{level}": level for level in range(1, 7)}
_CELLS = frozenset(("td", "th"))
_SHADED = frozenset(("p", "div", *_HEADINGS))
_TABLE = frozenset(("table",))
_BREAKS = frozenset((*_BLOCKS, *_HEADINGS, *_CELLS, "li", "table", "tr", "caption", "title"))
_AROUND = frozenset(("caption", "dl", "ol", "table", "td", "th", "ul"))
_ENDS = {
    **dict.fromkeys(_BREAKS, (frozenset(("p",)), _AROUND)),
    **dict.fromkeys(("dd", "dt"), (frozenset(("dd", "dt", "p")), _AROUND)),
    "li": (frozenset(("li", "p")), _AROUND),
    **dict.fromkeys(_CELLS, (_CELLS, _TABLE)),
    **dict.fromkeys(("tr", "tbody", "thead", "tfoot"), (_CELLS | {"tr"}, _TABLE)),
}
"""What a tag ends although its end tag was left out, and what it does not reach out of."""
_MAX_DEPTH = 2_000
_MOST_ROWS, _MOST_COLUMNS = 65_534, 100  # that one cell may fill, and where such cells stand


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the page."""
    if source.size > 4 * MAX_TEXT:
        raise ProgramRefusal("file-too-large")
    add_html(assembly, decode_html(source.read_at(0, source.size)))


def decode_html(data: bytes) -> str:
    """HTML bytes as text: by their own mark, then as declared, then as found."""
    declared = _CHARSET.search(data[:4096])
    if declared and not data.startswith((b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff")):
        return decode_declared(data, declared[1].decode("ascii"))
    return decode_bytes(data)


def add_html(assembly: Assembly, text: str, pictures: Mapping[str, bytes] | None = None) -> None:
    """Append the page's blocks, then its hidden text. ``pictures`` are by their address."""
    assembly.completeness.expect(shown_in_html(text))
    for address in _UNCROPPED.findall(text):
        leave_behind(assembly, (pictures or {}).get(address, b""))
    page = _Page(assembly, text, pictures or {})
    page.feed(text)
    page.close()
    page.finish()


def html_text(text: str) -> str:
    """All visible text of a page in one string."""
    page = _Page(None, text, {})
    page.feed(text)
    page.close()
    page.finish()
    return strip_signs(" ".join(page.seen))


def _inline_data(address: str) -> bytes:
    """The bytes of a picture that stands in the page itself; empty for one kept elsewhere."""
    match = _DATA.match(address)
    try:
        return base64.b64decode(address[match.end() :]) if match else b""
    except ValueError:
        return b""


def _measure(data: bytes, said: Mapping[str, str]) -> tuple[float, float]:
    """The size in points at which a picture is shown; it keeps its shape if one side is given."""
    found = (_LENGTH.fullmatch(said.get(side, "").strip()) for side in ("width", "height"))
    width, height = (float(one[1]) * _DOTS.get(one[2], 1) if one else 0 for one in found)
    wide, high = measure_picture(data)
    scale = (width / wide or height / high or 1) if wide and high else 0
    return (width or wide * scale) * _DOT, (height or high * scale) * _DOT


class _Look(NamedTuple):
    """How the text of an element is set."""

    font: str = ""
    bold: bool = False
    raised: bool = False
    format: Format = Format()
    fill: Colour | None = None  # of a row or a cell
    sizeless: bool = False  # layouts set a size of 0 around text that has its own
    paragraph: ParagraphStyle = ParagraphStyle()

    def inside(self, tag: str, values: dict[str, str], said: Mapping[str, str]) -> _Look:
        """The look of an element within this one."""
        style = values.get("style", "")
        family, weight = _FONT.search(style), _WEIGHT.search(style)
        face = values.get("face", "").partition(",")[0] if tag == "font" else ""
        paragraph = self.paragraph
        if tag in _ENDS:  # the colour of a whole page or message is no paragraph's shading
            fill = write_fill(find_fill(said, values)) if tag in _SHADED else ""
            paragraph = ParagraphStyle(find_alignment(paragraph.align, tag, said, values), fill)
        return _Look(
            family[1] if family else face or self.font,
            bool(weight[1]) if weight else self.bold or tag in {"b", "strong", "th", *_HEADINGS},
            self.raised or tag == "sup" or bool(_RAISED_STYLE.search(style)),
            apply_style(self.format, tag, said, values, inline=tag not in _ENDS),
            (find_fill(said, values) or self.fill) if tag in {"tr", *_CELLS} else None,
            bool(_NO_SIZE.match(said["font-size"])) if "font-size" in said else self.sizeless,
            paragraph,
        )


@dataclass(slots=True)
class _List:
    """How an open list is counted, and the number of its next entry."""

    kind: str
    following: int
    step: int = 1

    def mark(self, values: dict[str, str]) -> str:
        """The number of the entry with these attributes; empty for a bullet."""
        number = _whole(values.get("value", ""), self.following)
        self.following = number + self.step
        kind = _counted(values, self.kind)
        return f"{written(number, kind)}." if kind else ""


def _counted(values: dict[str, str], otherwise: str) -> str:
    styled = _LIST_STYLE.search(values.get("style", ""))
    return _COUNTED.get(styled[1].lower() if styled else values.get("type", ""), otherwise)


def _whole(text: str, otherwise: int) -> int:
    return int(text.strip()) if _WHOLE_NUMBER.fullmatch(text) else otherwise


def _find_ended(tag: str, open_tags: Iterable[str]) -> str:
    """Return the open element that a start tag ends, if any. The innermost is given first."""
    if tag not in _ENDS:
        return ""
    ended, around = _ENDS[tag]
    furthest = ""
    for name in open_tags:
        if name in ended:
            furthest = name
        elif name in around:
            break
    return furthest


def _list_elements(text: str) -> Iterator[ElementWrapper]:
    """Return one element for each start tag of a page, in their order, for selectors to match."""
    tree = _Tree()
    tree.feed(text)
    tree.close()
    head, body = map(ElementWrapper.from_html_root, (tree.head, tree.body))
    return chain.from_iterable(top.iter_subtree() for top in chain(head, body))


class _Tree(HTMLParser):
    """Nests elements as ``_Page`` does, but ahead of it: ``:last-child`` asks what follows."""

    def __init__(self) -> None:
        super().__init__()
        self.head, self.body = Element(""), Element("")
        self._open: list[Element] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if ended := _find_ended(tag, (element.tag for element in reversed(self._open))):
            self.handle_endtag(ended)
        if self._open:
            parent = self._open[-1]
        elif tag in _OF_THE_HEAD and len(self.body) == 0:
            parent = self.head  # so that what follows a fragment's style is its first child
        else:
            parent = self.body
        element = SubElement(parent, tag, {name: (value or "").casefold() for name, value in attrs})
        if tag in _VOID:
            return
        if len(self._open) >= _MAX_DEPTH:
            raise ProgramRefusal("file-too-deep")
        self._open.append(element)

    def handle_endtag(self, tag: str) -> None:
        if any(element.tag == tag for element in reversed(self._open)):
            while self._open.pop().tag != tag:
                pass

    def handle_data(self, data: str) -> None:
        if self._open:
            self._open[-1].text = data  # ":empty" asks only whether there is any


class _Page(HTMLParser):
    """Follows open elements and cuts the text into blocks."""

    def __init__(self, assembly: Assembly | None, text: str, pictures: Mapping[str, bytes]) -> None:
        super().__init__(convert_charrefs=True)
        self._assembly = assembly
        self._open: list[tuple[str, bool, bool]] = []
        self._text: list[str] = []
        self._plain = False  # whether any of it is not bold
        self._lines: list[Paragraph] = []
        self._hidden: list[str] = []
        self._skipping = 0
        self._hiding = 0
        self._striking = 0
        self._pictures = pictures
        self._styles = StyleSheet(_STYLE.findall(text))
        self._elements = _list_elements(text) if self._styles.has_rules else iter(())
        self._rows: list[Row] = []  # of the open table: its fills are judged together
        self._fills: dict[int, Colour] = {}
        self._tables: list[int] = []
        self._grids: list[Grid] = []
        self._voice = Voice()
        self._paragraph: ParagraphStyle | None = None  # of the first words of the text so far
        self._cells: list[list[list[Paragraph]]] = []
        self._taken_below: list[dict[int, int]] = []
        self._kind = (BlockKind.PARAGRAPH, 0)
        self._lists: list[_List] = []
        self._mark = ""
        self._wider = 0
        self._cell_tags: set[str] = set()  # of the row that is open
        self._quotes = 0
        self._pre = 0
        self._has_pre = False  # whether the text so far is preformatted
        self._looks = [_Look()]
        self.seen: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        if ended := _find_ended(tag, (name for name, _, _ in reversed(self._open))):
            self.handle_endtag(ended)
        style = self._styles.find_style(next(self._elements, None), values.get("style", ""))
        values["style"] = ";".join(map(":".join, style.items()))
        hides = "hidden" in values or _is_hidden(values["style"])
        if tag == "img" or tag in _DRAWN:
            self._picture(values | style, hidden=hides or bool(self._hiding))
        if tag in _VOID:
            self._void(tag, values)
            return
        if len(self._open) >= _MAX_DEPTH:
            raise ProgramRefusal("file-too-deep")
        self._before(tag)
        if tag == "option":
            self._text.append(f"{TICKED if 'selected' in values else UNTICKED} ")
        elif tag in _CELLS and self._cells:
            self._begin_cell(values)
            self._grids[-1].add_cell(len(self._cells[-1]), self._wider + 1, style, values)
        elif tag == "table":
            self._grids.append(Grid(ruled=values.get("border", "0") != "0"))
        elif tag in {"ul", "ol"}:
            self._begin_list(tag, values)
        elif tag == "li" and not hides and not self._hiding:
            self._begin_entry(values)
        strikes = tag in _STRUCK or bool(_STRUCK_STYLE.search(values["style"]))
        self._open.append((tag, hides, strikes))
        self._striking += strikes
        self._hiding += hides
        self._skipping += tag in _SKIPPED
        self._pre += tag == "pre"
        self._looks.append(self._looks[-1].inside(tag, values, style))

    def _begin_list(self, tag: str, values: dict[str, str]) -> None:
        kind = _counted(values, "decimal" if tag == "ol" else "")
        step = -1 if "reversed" in values else 1
        if step < 0 and "start" not in values:
            kind = ""  # its length is not known yet, and a wrong number is worse than none
        self._lists.append(_List(kind, _whole(values.get("start", ""), 1), step))

    def _begin_entry(self, values: dict[str, str]) -> None:
        """Keep the entry's number, or in a cell its bullet, for its first word."""
        self._mark = self._lists[-1].mark(values) if self._lists else ""
        if self._cells and not self._mark:
            self._mark = BULLETS[len(self._lists) > 1]

    def _put_mark(self) -> None:
        if self._mark:
            self._text.append(f"{self._mark} ")
            self._mark = ""

    def _begin_cell(self, values: dict[str, str]) -> None:
        """A cell across several columns leaves them free, if another cell follows it."""
        self._cells[-1] += [[] for _ in range(self._wider)]
        self._reach_free_column(values.get("rowspan", ""))
        self._wider = min(_whole(values.get("colspan", ""), 1), _MOST_COLUMNS) - 1
        if len(self._cells[-1]) >= _MOST_COLUMNS:
            self._wider = 0

    def _picture(self, values: dict[str, str], *, hidden: bool) -> None:
        """Mark the place of a picture or drawing, unless it is a dot that only makes room."""
        if self._assembly is None or self._skipping:
            return
        address = values.get("src", "")
        data = _inline_data(address) or self._pictures.get(unquote(address), b"")
        size = _measure(data, values)
        covered = bool(data) and (hidden or is_black(self._looks[-1].format.highlight))
        note = place_picture(
            self._assembly, data, Placement(size, covered=covered, scale=0.75 / _DOT)
        )
        if note and not hidden:
            self._text.append(f" {note} ")
            self._plain = True

    def _void(self, tag: str, values: dict[str, str]) -> None:
        if tag == "br":
            self._text.append("\n")
        elif tag == "hr":
            self._flush_unless_cell()
        elif tag == "input":
            self._put_mark()
            self._answer(values.get("type", "").casefold(), values)

    def _answer(self, kind: str, values: dict[str, str]) -> None:
        """What a field of a form says; the value behind a box to tick is for programs."""
        if kind == "hidden":
            self._hidden.append(values.get("value", ""))
        elif kind in {"checkbox", "radio"}:
            self._text.append(f" {TICKED if 'checked' in values else UNTICKED} ")
        else:
            self._text.append(f" {values.get('value', '')} ")
            self._plain = True

    def _before(self, tag: str) -> None:
        if tag in _BREAKS:
            self._flush_unless_cell()
        if tag in _HEADINGS or tag == "title":
            self._kind = (BlockKind.HEADING, _HEADINGS.get(tag, 1))
        elif tag == "li":
            self._kind = (BlockKind.LIST_ITEM, max(len(self._lists), 1))
        elif tag == "blockquote":
            self._quotes += 1
            self._voice = Voice(quoted=True)
        elif tag == "table":
            self._leave_row()
            self._tables.append(0 if self._assembly is None else self._assembly.new_table())
            self._taken_below.append({})
        elif tag == "tr" and self._tables:
            self._grids[-1].begin_row()
            self._cells.append([])
            self._wider = 0
            self._cell_tags = set()

    def _reach_free_column(self, rows: str = "") -> None:
        """Pass by what cells of rows above fill, and note how many ``rows`` the next one fills."""
        row, taken = self._cells[-1], self._taken_below[-1]
        while taken.get(len(row), 0):
            taken[len(row)] -= 1
            row.append([])
        if rows.isdecimal() and len(row) < _MOST_COLUMNS:
            taken[len(row)] = min(int(rows[:9]), _MOST_ROWS) - 1

    def handle_endtag(self, tag: str) -> None:
        if not any(name == tag for name, _, _ in self._open):
            return
        while self._open:
            name, hides, strikes = self._open.pop()
            self._after(name)
            self._looks.pop()
            self._hiding -= hides
            self._striking -= strikes
            self._skipping -= name in _SKIPPED
            self._pre -= name == "pre"
            if name == tag:
                return

    def _after(self, tag: str) -> None:
        if tag in _CELLS and self._cells:
            self._cell_tags.add(tag)
            if fill := self._looks[-1].fill:
                self._fills[len(self._cells[-1])] = fill
            self._cells[-1].append(self._taken())
        elif tag == "tr" and self._cells:
            self._reach_free_column()
            self._row(self._cells.pop())
        elif tag == "table" and self._tables:
            self._write_rows()
            table, grid = self._tables.pop(), self._grids.pop()
            if self._assembly is not None:
                self._assembly.formatting.add_widths(table, grid.list_widths())
            self._taken_below.pop()
        elif tag in {"ul", "ol"}:
            self._flush_unless_cell()
            self._lists.pop()
        elif tag == "li":
            self._flush_unless_cell()
            self._mark, self._kind = "", (BlockKind.PARAGRAPH, 0)
        elif tag == "blockquote":
            self._flush_unless_cell()
            self._quotes = max(self._quotes - 1, 0)
            self._voice = Voice(quoted=bool(self._quotes))
        elif tag in _BREAKS:
            self._flush_unless_cell()

    def handle_data(self, data: str) -> None:
        if self._skipping:
            return
        if self._hiding or (self._looks[-1].sizeless and data.strip()):
            self._hidden.append(data)
            return
        look = self._looks[-1]
        text = in_font(data if self._pre else _SPACES.sub(" ", data), look.font)
        if text.strip():
            self._put_mark()
            self._plain |= not look.bold
            self._has_pre |= self._pre > 0
            self._paragraph = self._paragraph or look.paragraph
            self._voice.hear(text, look.format)
        text = raised(text) if look.raised else text
        text = tag_run(text, look.format._replace(bold=look.bold))
        self._text.append(struck(text) if self._striking else text)

    def _end_line(self) -> None:
        """Keep the text so far as a paragraph of the block or cell."""
        text, self._text = levelled(settled("".join(self._text))), []
        text = describe_runs(text, shown=True, voice=self._voice.end_paragraph())
        style, self._paragraph = self._paragraph or ParagraphStyle(), None
        if self._assembly is not None and has_struck(text):
            self._assembly.warn("crossed-out-text")
        # In preformatted text, the spaces before a line's first word say which column it is in.
        trim = str.rstrip if self._has_pre and not self._cells else str.strip
        if taken := text_of(Paragraph(trim(line)) for line in note_struck(text).split("\n")):
            style = style._replace(lead=find_lead(taken))
            self._lines.append(Paragraph(taken, bold=not self._plain, style=style))
            self.seen.append(taken)
        self._plain = self._has_pre = False

    def _taken(self) -> list[Paragraph]:
        self._end_line()
        lines, self._lines = self._lines, []
        return lines

    def _flush_unless_cell(self) -> None:
        if self._cells:
            self._end_line()
        else:
            self._flush()

    def _flush(self) -> None:
        lines = self._taken()
        kind, level = self._kind
        if lines or kind is not BlockKind.LIST_ITEM:  # an entry's words may stand in a paragraph
            self._kind = (BlockKind.PARAGRAPH, 0)
        if kind is BlockKind.PARAGRAPH:
            level = self._quotes
        if self._assembly is not None and lines:
            self._write_rows()
            whole = Paragraph(
                text_of(lines), all(line.bold for line in lines), style=lines[0].style
            )
            add_line(self._assembly, kind, whole, level)

    def _row(self, cells: list[list[Paragraph]]) -> None:
        left = self._taken()
        self._kind = (BlockKind.PARAGRAPH, 0)
        fills, self._fills = self._fills, {}
        cells = [*cells, left] if left else cells
        styles = self._grids[-1].end_row([bool(cell) for cell in cells], fills)
        # A row with both kinds of cell is a form's, whose heading stands beside its value.
        is_heading = self._cell_tags == {"th"} and len(cells) > 1 and not self._rows
        self._rows.append(Row(list(enumerate(cells)), is_heading, fills=fills, styles=styles))

    def _write_rows(self) -> None:
        rows, self._rows = self._rows, []
        if self._assembly is not None:
            grid = sum(len(row.cells) > 1 for row in rows) > 1  # anything less is page layout
            for row in note_fills(rows) if grid else rows:
                cells = [lines_of(cell) for _, cell in row.cells]
                add_row(
                    self._assembly, cells, self._tables[-1], header=row.header, styles=row.styles
                )

    def _leave_row(self) -> None:
        """Write the row so far as text: one that holds a table is there for the layout."""
        for cells in self._cells:
            self._lines[:0] = [line for cell in cells for line in cell]
        self._cells, self._fills = [], {}
        self._write_rows()
        self._flush()

    def finish(self) -> None:
        """Write what is still open, then the hidden text."""
        self._leave_row()
        if self._assembly is None:
            return
        hidden = [text for text in self._hidden if text.strip()]
        if hidden:
            self._assembly.warn("hidden-text")
            self._assembly.part("Hidden text")
            for text in hidden:
                self._assembly.add(BlockKind.NOTE, text)


def _is_hidden(style: str) -> bool:
    """Return whether a style keeps an element from view. Text runs out of a box that is not cut."""
    return bool(_HIDDEN_STYLE.search(style) or (_NO_ROOM.search(style) and _CUT_OFF.search(style)))
