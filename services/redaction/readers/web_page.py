"""HTML as text: what a browser without scripts and pictures would show, hidden parts apart."""

from __future__ import annotations

import base64
import re
from html.parser import HTMLParser

from services.redaction.domain.reading import BlockKind
from services.redaction.readers.assemble import MAX_TEXT, Assembly, pieces_of
from services.redaction.readers.crossed_out import has_struck, said, struck
from services.redaction.readers.pictures_inside import hand_out
from services.redaction.readers.plain import decode_bytes, decode_declared
from services.redaction.readers.signs import TICKED, UNTICKED
from shared.ports.program import ProgramRefusal, ProgramSource

_CHARSET = re.compile(rb"charset\s*=\s*[\"']?\s*([A-Za-z0-9_.:-]{2,40})", re.IGNORECASE)
_DATA = re.compile(r"\s*data:image/[\w.+-]+;base64,", re.IGNORECASE)
_SPACES = re.compile(r"[ \t\n\r\f]+")
_HIDDEN_STYLE = re.compile(
    r"display\s*:\s*none|visibility\s*:\s*hidden|font-size\s*:\s*0|opacity\s*:\s*0(?![.\d])"
    r"|mso-hide\s*:\s*all",
    re.IGNORECASE,
)
_STRUCK_STYLE = re.compile(r"text-decoration(?:-line)?\s*:[^;:]*line-through", re.IGNORECASE)
_PLAIN_SELECTOR = re.compile(r"[\w-]*(?:[.#][\w-]+)?")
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
_HEADINGS = {f"h{level}": level for level in range(1, 7)}
_CELLS = frozenset(("td", "th"))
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


def add_html(assembly: Assembly, text: str) -> None:
    """Append the page's blocks, then its hidden text."""
    page = _Page(assembly)
    page.feed(text)
    page.close()
    page.finish()


def html_text(text: str) -> str:
    """All visible text of a page in one string."""
    page = _Page(None)
    page.feed(text)
    page.close()
    page.finish()
    return " ".join(page.seen)


def _inline_data(address: str) -> bytes:
    """The bytes of a picture that stands in the page itself; empty for one kept elsewhere."""
    match = _DATA.match(address)
    try:
        return base64.b64decode(address[match.end() :]) if match else b""
    except ValueError:
        return b""


class _Page(HTMLParser):
    """Follows open elements and cuts the text into blocks."""

    def __init__(self, assembly: Assembly | None) -> None:
        super().__init__(convert_charrefs=True)
        self._assembly = assembly
        self._open: list[tuple[str, bool, bool]] = []
        self._text: list[str] = []
        self._hidden: list[str] = []
        self._skipping = 0
        self._hiding = 0
        self._striking = 0
        self._struck_by = set(_STRUCK)
        self._tables: list[int] = []
        self._cells: list[list[str]] = []
        self._taken_below: list[dict[int, int]] = []
        self._kind = (BlockKind.PARAGRAPH, 0)
        self._lists = 0
        self._quotes = 0
        self._pre = 0
        self._raised = False
        self.seen: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        if tag in _VOID:
            self._void(tag, values)
            return
        if tag in _DRAWN and self._assembly is not None:
            self._assembly.warn("images-left-out")
        hides = "hidden" in values or bool(_HIDDEN_STYLE.search(values.get("style", "")))
        self._end_before(tag)
        if len(self._open) >= _MAX_DEPTH:
            raise ProgramRefusal("file-too-deep")
        self._before(tag)
        if tag == "option":
            self._text.append(f"{TICKED if 'selected' in values else UNTICKED} ")
        elif tag in _CELLS and self._cells:
            self._reach_free_column(values.get("rowspan", ""))
        strikes = self._strikes(tag, values)
        self._open.append((tag, hides, strikes))
        self._striking += strikes
        self._hiding += hides
        self._skipping += tag in _SKIPPED
        self._pre += tag == "pre"
        self._raised |= tag == "sup"

    def _strikes(self, tag: str, values: dict[str, str]) -> bool:
        names = [
            "",
            f"#{values.get('id')}",
            *(f".{one}" for one in values.get("class", "").split()),
        ]
        named = any(name in self._struck_by or tag + name in self._struck_by for name in names)
        return named or bool(_STRUCK_STYLE.search(values.get("style", "")))

    def _note_rules(self, sheet: str) -> None:
        """Note the tags, classes and ids that a style sheet crosses out by their name alone."""
        for rule in sheet.replace("<!--", " ").split("}"):
            selectors, _, style = rule.rpartition("{")
            if _STRUCK_STYLE.search(style):
                named = selectors.rpartition("{")[2].rpartition("*/")[2].split(",")
                plain = (one.strip() for one in named)
                self._struck_by.update(
                    one for one in plain if one and _PLAIN_SELECTOR.fullmatch(one)
                )

    def _end_before(self, tag: str) -> None:
        ended, around = _ENDS.get(tag, (frozenset(), _TABLE))
        furthest = ""
        for name, _, _ in reversed(self._open):
            if name in ended:
                furthest = name
            elif name in around:
                break
        if furthest:
            self.handle_endtag(furthest)

    def _void(self, tag: str, values: dict[str, str]) -> None:
        if tag == "br":
            self._text.append("\n")
        elif tag == "hr":
            self._flush_unless_cell()
        elif tag == "img" and self._assembly is not None:
            data = _inline_data(values.get("src", ""))
            hand_out(self._assembly, len(data), pieces_of(data))
        elif tag == "input":
            self._answer(values.get("type", "").casefold(), values)

    def _answer(self, kind: str, values: dict[str, str]) -> None:
        """What a field of a form says; the value behind a box to tick is for programs."""
        if kind == "hidden":
            self._hidden.append(values.get("value", ""))
        elif kind in {"checkbox", "radio"}:
            self._text.append(f" {TICKED if 'checked' in values else UNTICKED} ")
        else:
            self._text.append(f" {values.get('value', '')} ")

    def _before(self, tag: str) -> None:
        if tag in _BREAKS:
            self._flush_unless_cell()
        if tag in _HEADINGS or tag == "title":
            self._kind = (BlockKind.HEADING, _HEADINGS.get(tag, 1))
        elif tag == "li":
            self._kind = (BlockKind.LIST_ITEM, max(self._lists, 1))
        elif tag in {"ul", "ol"}:
            self._lists += 1
        elif tag == "blockquote":
            self._quotes += 1
        elif tag == "table":
            self._leave_row()
            self._tables.append(0 if self._assembly is None else self._assembly.new_table())
            self._taken_below.append({})
        elif tag == "tr" and self._tables:
            self._cells.append([])

    def _reach_free_column(self, rows: str = "") -> None:
        """Pass by what cells of rows above fill, and note how many ``rows`` the next one fills."""
        row, taken = self._cells[-1], self._taken_below[-1]
        while taken.get(len(row), 0):
            taken[len(row)] -= 1
            row.append("")
        if rows.isdecimal() and len(row) < _MOST_COLUMNS:
            taken[len(row)] = min(int(rows[:9]), _MOST_ROWS) - 1

    def handle_endtag(self, tag: str) -> None:
        if not any(name == tag for name, _, _ in self._open):
            return
        while self._open:
            name, hides, strikes = self._open.pop()
            self._after(name)
            self._hiding -= hides
            self._striking -= strikes
            self._skipping -= name in _SKIPPED
            self._pre -= name == "pre"
            if name == tag:
                return

    def _after(self, tag: str) -> None:
        if tag in _CELLS and self._cells:
            self._cells[-1].append(self._taken())
        elif tag == "tr" and self._cells:
            self._reach_free_column()
            self._row(self._cells.pop())
        elif tag == "table" and self._tables:
            self._tables.pop()
            self._taken_below.pop()
        elif tag in {"ul", "ol"}:
            self._flush_unless_cell()
            self._lists = max(self._lists - 1, 0)
        elif tag == "blockquote":
            self._flush_unless_cell()
            self._quotes = max(self._quotes - 1, 0)
        elif tag in _BREAKS:
            self._flush_unless_cell()

    def handle_data(self, data: str) -> None:
        if self._skipping:
            if self._open[-1][0] == "style":
                self._note_rules(data)
            return
        if self._raised and data[:1].isdigit():
            data = f" {data}"  # the mark of a note is no figure of the year before it
        self._raised = False
        if self._hiding:
            self._hidden.append(data)
        else:
            text = data if self._pre else _SPACES.sub(" ", data)
            self._text.append(struck(text) if self._striking else text)

    def _taken(self) -> str:
        text, self._text = "".join(self._text), []
        if self._assembly is not None and has_struck(text):
            self._assembly.warn("crossed-out-text")
        lines = (line.strip() for line in said(text).split("\n"))
        taken = "\n".join(line for line in lines if line)
        if taken:
            self.seen.append(taken)
        return taken

    def _flush_unless_cell(self) -> None:
        if self._cells:
            self._text.append("\n")
        else:
            self._flush()

    def _flush(self) -> None:
        text = self._taken()
        kind, level = self._kind
        self._kind = (BlockKind.PARAGRAPH, 0)
        if kind is BlockKind.PARAGRAPH:
            level = self._quotes
        if self._assembly is not None and text:
            self._assembly.add(kind, text, level)

    def _row(self, cells: list[str]) -> None:
        left = self._taken()
        self._kind = (BlockKind.PARAGRAPH, 0)
        if self._assembly is not None:
            self._assembly.row([*cells, left] if left else cells, self._tables[-1])

    def _leave_row(self) -> None:
        """Write the row so far as text: one that holds a table is there for the layout."""
        for cells in self._cells:
            self._text = ["\n".join(cells), "\n", *self._text]
        self._cells = []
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
