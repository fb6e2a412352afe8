"""The body of an Outlook message that is kept as compressed RTF, as HTML.

Outlook wraps a message's HTML in RTF (MS-OXRTFEX), and that is unwrapped. Of real Rich Text come
paragraphs, tables, colours, and what is hidden, raised or crossed out. It needs no other program.
"""

import codecs
import re
import struct
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from html import escape
from itertools import chain, repeat

from shared.office.symbol_fonts import as_shown

_HEADER = struct.Struct("<II4s4x")
_MAX_BYTES = 64 << 20
_WINDOW = 4096
_PRELOADED = (  # MS-OXRTFCP 2.1.2.1
    rb"{\rtf1\ansi\mac\deff0\deftab720{\fonttbl;}{\f0\fnil \froman \fswiss \fmodern \fscript "
    rb"\fdecor MS Sans SerifSymbolArialTimes New RomanCourier{\colortbl\red0\green0\blue0"
    b"\r\n"
    rb"\par \pard\plain\f0\fs20\b\i\u\tab\tx"
)
_TOKEN = re.compile(
    rb"\\(?P<word>[a-zA-Z]{1,32})(?P<number>-?\d{1,10})? ?|\\'(?P<byte>[0-9a-fA-F]{2})"
    rb"|\\(?P<sign>.)|(?P<brace>[{}])|(?P<text>[^\\{}\r\n\0]+)",
    re.DOTALL,
)
_FROM_HTML = re.compile(rb"\{\\rtf1[^{]{0,200}\\fromhtml")
_LETTERS = {
    "tab": "\t", "emdash": "\u2014", "endash": "\u2013", "bullet": "\u2022", "lquote": "\u2018",
    "rquote": "\u2019", "ldblquote": "\u201c", "rdblquote": "\u201d", "emspace": " ",
    "enspace": " ", "qmspace": " ", "nestcell": " | ", "footnote": " ", "shptxt": " ",
    "~": "\u00a0", "_": "\u2011", "\\": "\\", "{": "{", "}": "}",
}  # fmt: skip
_BREAKS = frozenset(("par", "sect", "page", "line", "nestrow", "\n", "\r"))
_UNSHOWN = frozenset(
    ("stylesheet", "info", "fldinst", "listtable", "listoverridetable", "revtbl",
     "pict", "objdata", "nonshppict", "nonesttables", "sp", "shprslt", "pntxta", "pntxtb")
)  # fmt: skip
_SHOWN_ALL_THE_SAME = frozenset(("htmltag", "shpinst", "shppict", "nesttableprops"))
"""Groups that are marked as safe to pass by, and are not."""
_SWITCHES = {
    "v": "hidden", "strike": "struck", "striked": "struck", "deleted": "struck", "super": "raised",
    "htmlrtf": "only_rtf", "intbl": "in_table", "htmltag": "markup", "fonttbl": "naming",
    "b": "bold", "ul": "underlined", "colortbl": "colouring",
}  # fmt: skip
_RESETS = {
    "plain": frozenset(
        ("hidden", "struck", "raised", "bold", "underlined", "cf", "highlight", "cb", "chcbpat")
    ),
    "ulnone": frozenset(("underlined",)),
    "nosupersub": frozenset(("raised",)),
    "pard": frozenset(("in_table", "cbpat")),
}
_PAINTS = {"cf": "color", **dict.fromkeys(("cbpat", "cb", "chcbpat", "highlight"), "background")}
_CHANNELS = ("red", "green", "blue")
_TAGS = (
    ("bold", "b", ""),
    ("underlined", "u", ""),
    ("raised", "sup", ""),
    ("struck", "s", ""),
    ("hidden", "span", " hidden"),
)
_CODE_PAGES = {
    128: 932, 129: 949, 134: 936, 136: 950, 161: 1253, 162: 1254, 163: 1258, 177: 1255, 178: 1256,
    186: 1257, 204: 1251, 222: 874, 238: 1250, 0: 1252, 2: 28591,
}  # fmt: skip
"""By a font's character set; that of symbol fonts keeps every byte as it is."""


def html_of(compressed: bytes) -> str:
    """The body as HTML. Raises ValueError where it is damaged or too large."""
    rtf = _decompressed(compressed)
    if not rtf.startswith(b"{\\rtf"):
        raise ValueError("no RTF")
    return _Converter(wrapped=bool(_FROM_HTML.match(rtf))).convert(rtf)


def codec_of(code_page: int) -> str:
    """Python's name for a Windows code page; that of western Europe for one it does not know."""
    try:
        return codecs.lookup({28591: "latin-1"}.get(code_page, f"cp{code_page}")).name
    except LookupError:
        return "cp1252"


def _decompressed(data: bytes) -> bytes:
    if len(data) < _HEADER.size:
        raise ValueError("no header")
    _, size, method = _HEADER.unpack_from(data)
    if method not in {b"MELA", b"LZFu"} or size > _MAX_BYTES:
        raise ValueError("unknown method, or too large")
    if method == b"MELA":
        return data[_HEADER.size :]
    out, at = bytearray(_PRELOADED), _HEADER.size
    while at < len(data) and len(out) < len(_PRELOADED) + size:
        flags, at = data[at], at + 1
        for bit in range(8):
            if not flags >> bit & 1:
                out += data[at : at + 1]
                at += 1
                continue
            place, length = divmod(int.from_bytes(data[at : at + 2], "big"), 16)
            back, at = (len(out) - place) % _WINDOW, at + 2
            if not back or at > len(data):
                return bytes(out[len(_PRELOADED) :])
            first = max(len(out) - back, 0)
            out += (out[first : first + length + 2] * (length + 2))[: length + 2]
    return bytes(out[len(_PRELOADED) :])


@dataclass(slots=True)
class _Group:
    """What holds between two braces."""

    on: frozenset[str] = frozenset()
    unshown: bool = False
    font: int = 0
    paints: Mapping[str, str] = field(default_factory=dict)  # colours, by control word
    stand_ins: int = 1  # characters that follow a Unicode one, for programs that know none


class _Converter:
    """Follows groups and control words, and writes HTML."""

    def __init__(self, *, wrapped: bool) -> None:
        self._wrapped = wrapped
        self._group = _Group()
        self._outer: list[_Group] = []
        self._code_page = 1252
        self._code_pages: dict[int, int] = {}
        self._fonts: dict[int, str] = {}
        self._colours: list[dict[str, int]] = [{}]
        self._fills = [""]  # of the cells of a row
        self._bytes = bytearray()
        self._skip = 0
        self._starred = False
        self._in_table = False
        self._line: list[str] = []
        self._cells: list[str] = []
        self._out: list[str] = []

    def convert(self, rtf: bytes) -> str:
        """The HTML. Raises ValueError for RTF that stops before its last brace."""
        at = 0
        while token := _TOKEN.search(rtf, at):
            at = token.end()
            if token["text"] or token["byte"]:
                said = token["text"] or bytes((int(token["byte"], 16),))
                self._bytes += said[self._skip :]
                self._skip = max(self._skip - len(said), 0)
                continue
            self._flush()
            if token["word"] == b"bin":
                at += max(int(token["number"] or 0), 0)
            elif not token["brace"]:
                word = (token["word"] or token["sign"]).decode("latin-1")
                self._control(word, int(token["number"] or 1))
            elif not self._brace(opens=token["brace"] == b"{"):
                self._end_row()
                self._end_paragraph()
                # A character beyond the first plane comes as two halves.
                whole = "".join(self._out).encode("utf-16-le", "surrogatepass")
                return whole.decode("utf-16-le", "replace")
        raise ValueError("cut off")

    def _brace(self, *, opens: bool) -> bool:
        """Whether a group is still open after it."""
        self._skip, self._starred = 0, False
        if opens:
            self._outer.append(self._group)
            self._group = replace(self._group)
        else:
            self._group = self._outer.pop()
        return bool(self._outer)

    def _control(self, word: str, number: int) -> None:
        group, starred, self._starred = self._group, self._starred, word == "*"
        if word in {"pict", "objdata"}:
            self._write("" if self._wrapped else "<img>")
        if word in _UNSHOWN or (starred and word not in _SHOWN_ALL_THE_SAME):
            group.unshown = True
        elif word in _SWITCHES:
            switch = {_SWITCHES[word]}
            group.on = group.on | switch if number or word == "htmltag" else group.on - switch
        elif word in _RESETS:
            group.on -= _RESETS[word]
            group.paints = {
                key: one for key, one in group.paints.items() if key not in _RESETS[word]
            }
        elif word == "u":
            self._text(chr(number % 0x10000))
            self._skip = group.stand_ins
        elif word in _LETTERS:
            self._text("" if self._skip else _LETTERS[word])
            self._skip = max(self._skip - 1, 0)
        elif word in _BREAKS or word in {"cell", "row"}:
            self._break(word)
        else:
            self._setting(word, number)

    def _setting(self, word: str, number: int) -> None:
        if word in {"f", "deff"}:
            self._group.font = number
        elif word == "uc":
            self._group.stand_ins = max(number, 0)
        elif word == "ansicpg":
            self._code_page = number
        elif word == "fcharset" and number in _CODE_PAGES:
            self._code_pages[self._group.font] = _CODE_PAGES[number]
        else:
            self._paint(word, number)

    def _paint(self, word: str, number: int) -> None:
        if word in _CHANNELS:
            self._colours[-1][word] = number
        elif word in _PAINTS:
            self._group.paints = {**self._group.paints, word: self._find_colour(number)}
        elif word == "clcbpat":
            self._fills[-1] = self._find_colour(number)
        elif word == "cellx":
            self._fills.append("")
        elif word == "trowd":
            self._fills = [""]

    def _find_colour(self, number: int) -> str:
        """An entry of the colour table as CSS; empty for the automatic colour."""
        known = self._colours[number] if 0 < number < len(self._colours) else {}
        return f"rgb{tuple(known.get(one, 0) for one in _CHANNELS)}" if known else ""

    def _flush(self) -> None:
        if self._bytes and not self._group.unshown:
            by_font = {} if "markup" in self._group.on else self._code_pages
            codec = codec_of(by_font.get(self._group.font, self._code_page))
            self._text(self._bytes.decode(codec, "replace"))
        self._bytes.clear()

    def _text(self, text: str) -> None:
        group = self._group
        if "colouring" in group.on:
            self._colours += [{} for _ in range(text.count(";"))]
        elif "naming" in group.on:
            if not group.unshown:
                self._fonts.setdefault(group.font, text.strip("; "))
        elif self._wrapped:
            self._write(text if "markup" in group.on else escape(text, quote=False))
        else:
            html = escape(as_shown(text, self._fonts.get(group.font, "")), quote=False)
            paints = [
                f"{css}:{one}" for key, css in _PAINTS.items() if (one := group.paints.get(key))
            ]
            if paints and "hidden" not in group.on:
                html = f'<font style="{";".join(paints)}">{html}</font>'
            for switch, tag, more in _TAGS:
                html = f"<{tag}{more}>{html}</{tag}>" if switch in group.on else html
            self._write(html)

    def _write(self, html: str) -> None:
        if not self._group.unshown and not (self._wrapped and "only_rtf" in self._group.on):
            (self._out if self._wrapped else self._line).append(html)

    def _break(self, word: str) -> None:
        if self._wrapped or self._group.unshown:
            self._write("\n")
        elif word == "cell":
            self._cells.append(self._taken())
        elif word == "row":
            self._end_row()
        elif word == "line" or "in_table" in self._group.on:
            self._write("<br>")
        else:
            self._end_row()
            self._end_paragraph()

    def _end_row(self) -> None:
        if self._cells:
            filled = zip(self._cells, chain(self._fills, repeat("")), strict=False)
            cells = (f'<td bgcolor="{fill}">{cell}</td>' for cell, fill in filled)
            self._out += ["" if self._in_table else "<table>", "<tr>", *cells, "</tr>"]
            self._cells, self._in_table = [], True

    def _end_paragraph(self) -> None:
        self._out.append("</table>" if self._in_table else "")
        self._in_table = False
        if line := self._taken():
            self._out.append(f"<p>{line}</p>")

    def _taken(self) -> str:
        """The text since the last break; a word of several runs is in one pair of tags."""
        line, self._line = "".join(self._line), []
        for _, tag, more in reversed(_TAGS):
            line = line.replace(f"</{tag}><{tag}{more}>", "")
        return line
