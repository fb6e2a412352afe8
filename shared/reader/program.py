"""The program that takes a released file apart for a web page; runs inside the sandbox only.

``{"task": "text", "type": t, "screen": n}`` emits one object: that screen, from the tags of a PDF
or the rows of a workbook or CSV. ``{"task": "picture", "page": n}`` emits that page as a PNG, or
nothing if there is no such page. It reads what Lockgate builds, and no other kind of file.
"""

from __future__ import annotations

import csv
import ctypes
import io
import re
from collections.abc import Iterator, Mapping
from dataclasses import asdict
from typing import Any

import pypdfium2
import pypdfium2.raw as pdfium

from shared.ports.program import Emit, ProgramRefusal, ProgramSource
from shared.reader.screens import PAGES_AT_ONCE, Passage, Screen, Section, screen_of

_ROWS_AT_ONCE = 200
_LONGEST_SIDE = 1400  # pixels
_HYPHEN_AT_THE_END = {"\x02": "-", "\ufffe": "-"}  # as pdfium gives one that ends a line
_WRAPS_AFTER = (" ", "-", "/", "\u2013", "\u2014")
_KINDS = {"P": "paragraph", **{f"H{level}": "heading" for level in range(2, 7)}}


def main(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit the screen or the picture. Raises ProgramRefusal ``file-damaged``."""
    try:
        if request["task"] == "picture":
            _picture(pypdfium2.PdfDocument(source.file()), request["page"], emit)
        elif request["type"] == "pdf":
            emit(asdict(_of_pdf(pypdfium2.PdfDocument(source.file()), request["screen"])))
        else:
            rows = _workbook_rows(source) if request["type"] == "xlsx" else _csv_rows(source)
            emit(asdict(_of_rows(list(rows), request["screen"])))
    except pypdfium2.PdfiumError as error:
        raise ProgramRefusal("file-damaged") from error


def _picture(document: Any, number: int, emit: Emit) -> None:
    if 1 <= number <= len(document):
        page, out = document[number - 1], io.BytesIO()
        page.render(scale=_LONGEST_SIDE / max(page.get_size())).to_pil().save(out, "PNG")
        emit(out.getvalue())


def _of_pdf(document: Any, asked: int) -> Screen:
    number, count, pages = screen_of(asked, len(document), PAGES_AT_ONCE)
    return Screen(number, count, tuple(_section(document[at], at + 1) for at in pages))


def _section(page: Any, number: int) -> Section:
    picture = any(page.get_objects(filter=[pdfium.FPDF_PAGEOBJ_IMAGE]))
    tags = _Tags(_marked_text(page, keep_breaks=not picture))
    tree = pdfium.FPDF_StructTree_GetForPage(page)
    tops = [
        pdfium.FPDF_StructTree_GetChildAtIndex(tree, at)
        for at in range(pdfium.FPDF_StructTree_CountChildren(tree))
    ]
    found = [one for top in tops if top for one in tags.passages(top) if any(one.cells)]
    pdfium.FPDF_StructTree_Close(tree)
    return Section(number, tuple(found), picture)


def _marked_text(page: Any, *, keep_breaks: bool) -> dict[int, str]:
    """The page's text by its marks. A typeset line that wraps ends in a space; a break does not."""
    text = page.get_textpage()
    marked: dict[int, list[str]] = {}
    letters: list[str] = []
    for at in range(text.count_chars()):
        letter = chr(pdfium.FPDFText_GetUnicode(text, at))
        if not pdfium.FPDFText_IsGenerated(text, at):
            mark = pdfium.FPDFPageObj_GetMarkedContentID(pdfium.FPDFText_GetTextObject(text, at))
            letters = marked.setdefault(mark, [])
            letters.append(_HYPHEN_AT_THE_END.get(letter, letter))
        elif letter == "\n" and keep_breaks:
            letters.append("" if letters and letters[-1] in _WRAPS_AFTER else "\n")
        elif letter != "\r":
            letters.append(" ")
    return {mark: _whole("".join(letters)) for mark, letters in marked.items()}


def _whole(text: str) -> str:
    """Halves of a character, as pdfium gives those beyond 16 bits, put together."""
    return text.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")


class _Tags:
    """Walks the structure of one page."""

    def __init__(self, marked: Mapping[int, str]) -> None:
        self._marked = marked
        self._tables = 0

    def passages(self, element: Any) -> Iterator[Passage]:
        """What stands under a tag, without the file's title: the web page has its own."""
        tag = _tag(element)
        self._tables += tag == "Table"
        if tag == "TR":
            cells = _children(element)  # an empty cell is there without an element
            kind = "head-row" if any(one and _tag(one) == "TH" for one in cells) else "row"
            yield Passage(kind, tuple(self._text(one) for one in cells), self._tables)
        elif tag in _KINDS:
            yield Passage(_KINDS[tag], (self._text(element),))
        elif tag not in {"H1", "Lbl"}:
            yield from self._within(element, "list-item" if tag == "LBody" else "paragraph")

    def _within(self, element: Any, kind: str) -> Iterator[Passage]:
        """A container's blocks; text that stands in it directly is a passage of ``kind``."""
        loose = ""
        for at, child in enumerate(_children(element)):
            if not child:
                loose += self._mark(element, at)
            elif _tag(child) == "Span" or (kind == "list-item" and _tag(child) != "L"):
                loose += self._raw(child)
            else:
                yield Passage(kind, (_tidy(loose),))
                loose = ""
                yield from self.passages(child)
        yield Passage(kind, (_tidy(loose),))

    def _text(self, element: Any) -> str:
        return _tidy(self._raw(element)) if element else ""

    def _raw(self, element: Any) -> str:
        return "".join(
            self._raw(child) if child else self._mark(element, at)
            for at, child in enumerate(_children(element))
        )

    def _mark(self, element: Any, at: int) -> str:
        mark = pdfium.FPDF_StructElement_GetChildMarkedContentID(element, at)
        return self._marked.get(mark, "") if mark >= 0 else ""


def _tidy(text: str) -> str:
    return re.sub(" +", " ", text).strip()


def _children(element: Any) -> list[Any]:
    count = pdfium.FPDF_StructElement_CountChildren(element)
    return [pdfium.FPDF_StructElement_GetChildAtIndex(element, at) for at in range(count)]


def _tag(element: Any) -> str:
    room = ctypes.create_string_buffer(128)
    pdfium.FPDF_StructElement_GetType(element, room, len(room))
    return room.raw.decode("utf-16-le").rstrip("\x00")


def _of_rows(rows: list[Passage], asked: int) -> Screen:
    number, count, wanted = screen_of(asked, len(rows), _ROWS_AT_ONCE)
    shown = rows[wanted.start : wanted.stop]
    heads = [
        one
        for one in rows[: wanted.start]
        if one.kind == "head-row" and one.table == shown[0].table
    ]
    return Screen(number, count, (Section(0, (*heads, *shown)),))


def _csv_rows(source: ProgramSource) -> Iterator[Passage]:
    csv.field_size_limit(source.size + 1)
    text = io.TextIOWrapper(io.BufferedReader(source.file()), encoding="utf-8", newline="")
    return (Passage("row", tuple(row)) for row in csv.reader(text) if any(row))


def _workbook_rows(source: ProgramSource) -> Iterator[Passage]:
    import openpyxl  # noqa: PLC0415 - slow to load, and most files are PDFs

    book = openpyxl.load_workbook(source.file(), read_only=True)
    for table, sheet in enumerate(book.worksheets):
        for row in sheet.iter_rows():
            cells = tuple("" if cell.value is None else str(cell.value) for cell in row)
            if len(cells) == 1:
                yield Passage("paragraph", cells)
            elif any(cells):
                bold = any(cell.font and cell.font.b for cell in row)
                yield Passage("head-row" if bold else "row", cells, table)
