"""Files inside a Word document: exported notes are read in place, and others name their part."""

import posixpath
import re
from collections.abc import Iterable, Sequence
from functools import cached_property
from html import escape
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.formatting import ParagraphStyle
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.completeness import shown_in_html
from services.redaction.readers.base.flowing import Paragraph, Row, Table
from services.redaction.readers.base.formatting_record import UNSTYLED
from services.redaction.readers.base.package import Package
from services.redaction.readers.text.web_page import add_html, decode_html
from shared.domain.file_types.filetypes import is_text
from shared.office.notes import write_note

LINK = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_TITLE = re.compile(r"(?i)<title>[^<]*</title>")  # Word does not show it
_PAGE = re.compile(r"(?i)\s*(?:<\?xml[^>]*>\s*)?<(?:!doctype html|html|body|div|p|table)\b")
_LARGEST = 5 << 20  # bytes


class Embedded:
    """The files that one part points to."""

    def __init__(self, assembly: Assembly, package: Package, part: str) -> None:
        self._assembly, self._package, self._part = assembly, package, part

    @cached_property
    def _names(self) -> dict[str | None, str | None]:
        links = (one for one in self._package.relations(self._part) if not one.external)
        return {one.id: self._package.find(one.target) for one in links}

    def place_file(self, pointer: Element) -> str:
        """Hand out the file that an element points to, and answer the note for its place."""
        name = self._names.get(pointer.get(LINK))
        return self.hand_out(name) if name else write_note("[linked file, not sent]")

    def hand_out(self, name: str) -> str:
        """Make a file a part of its own, unless it has its place. Answers its note."""
        assembly, package = self._assembly, self._package
        if name not in assembly.embedded:
            assembly.warn("embedded-files")
            assembly.attachment(posixpath.basename(name), package.size(name), package.pieces(name))
            assembly.embedded[name] = write_note(f"[embedded file, part {assembly.attachments}]")
        return assembly.embedded[name]

    def read_chunk(self, chunk: Element) -> list[Paragraph | Table]:
        """The content of an ``altChunk``. One with pictures or hidden text becomes a part."""
        name, read = self._names.get(chunk.get(LINK)), _Collector()
        if name and (html := self._read_html(name)):
            add_html(read, html)
            if not (read.has_parts or read.attachments):
                for code in sorted(read.warnings):
                    self._assembly.warn(code)
                self._assembly.completeness.expect(shown_in_html(html))
                self._assembly.embedded.setdefault(name, "")
                return read.content
        return [Paragraph(self.place_file(chunk))]

    def _read_html(self, name: str) -> str:
        data = self._package.read(name) if self._package.size(name) <= _LARGEST else b""
        text = decode_html(data) if data and is_text(data) else ""
        if _PAGE.match(text):
            return _TITLE.sub("", text)
        return "<br>".join(map(escape, text.splitlines())) if name.endswith(".txt") else ""


class _Collector(Assembly):
    """Keeps a page's blocks as lines and tables, which may then stand in a cell."""

    def __init__(self) -> None:
        super().__init__(lambda _: None, "html")
        self.content: list[Paragraph | Table] = []
        self.has_parts = False
        self._open: tuple[int, list[Row]] = -1, []

    def part(self, name: str, number: int = 0) -> None:  # noqa: ARG002
        self.has_parts |= name != "Main text"

    def add(
        self,
        kind: BlockKind,
        text: str,
        level: int = 0,  # noqa: ARG002
        style: ParagraphStyle = UNSTYLED,
    ) -> None:
        if text.strip():
            self.content.append(Paragraph(text, kind is BlockKind.HEADING, style=style))
            self._open = -1, []

    def row(
        self, cells: Sequence[str], table: int, *, header: bool = False, merged: Iterable[int] = ()
    ) -> None:
        if self._open[0] != table:
            self._open = table, []
            self.content.append(Table(self._open[1]))
        placed = [(at, [Paragraph(cell)]) for at, cell in enumerate(cells)]
        self._open[1].append(Row(placed, header, list(merged)))
