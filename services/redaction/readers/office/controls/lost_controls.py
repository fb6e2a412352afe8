"""The form controls of a file that LibreOffice converts, since it drops many without a word.

They are listed from the file as it was sent, and whichever the converted file lacks leaves a note.
"""

import io
import re
import zipfile
from collections.abc import Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element

from services.redaction.readers.office.controls.sheet_ticks import find_cell, ticks
from shared.office.xml_tree import parse_xml

_BEGIN, _SHEET_NAME, _DRAWING, _CONTINUED, _OBJECT = 0x809, 0x85, 0xEC, 0x3C, 0x5D  # MS-XLS 2.3
_EXCEL_97 = b"\x00\x06"
_ANCHOR = re.compile(rb"\x00\x00\x10\xf0\x12\x00\x00\x00..(.{16})", re.DOTALL)
_ANSWERING = frozenset((0x0B, 0x0C, 0x0D, 0x10, 0x11, 0x12, 0x14))
"""Tick box, round button, box to type in, spinner, scroll bar, list and drop-down list."""
_PICTURE, _PICTURE_FLAGS, _IS_ACTIVEX = 0x08, 0x08, 0x10
_MADE_BY_EXCEL = 0x100  # such as the arrow of a filter

_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_CONTROL = "{urn:oasis:names:tc:opendocument:xmlns:drawing:1.0}control"
_FORM = "{urn:oasis:names:tc:opendocument:xmlns:form:1.0}"
_WITHOUT_ANSWER = frozenset(_FORM + name for name in ("button", "fixed-text", "frame"))
_SHEET_CONTROL = re.compile(r"xl/activeX/[^/]*\.xml")
_WORD_CONTROL = re.compile(r"word/activeX/[^/]*\.xml")


class Control(NamedTuple):
    """Where a control lies. Rows and columns count from 1, and what is not known is empty or 0."""

    sheet: str = ""
    row: int = 0
    column: int = 0


def list_sheet_controls(data: bytes, file_type: str) -> list[Control]:
    """Return the controls of a workbook that may hold an answer."""
    if file_type == "xls":
        return list(_find_in_xls(data))
    if file_type == "xlsb":
        return list(_find_in_xlsb(data))
    return list(_find_in_ods(data)) if file_type == "ods" else []


def count_lost_in_doc(data: bytes, converted: bytes) -> int:
    """Return how many more ActiveX controls a doc has than the docx that was made of it."""
    from olefile import OleFileIO  # noqa: PLC0415 - seldom needed, and slow to load

    with OleFileIO(io.BytesIO(data)) as compound:
        streams = compound.listdir()
    sent: int = sum(path[0] == "ObjectPool" and path[2:] == ["\x03OCXNAME"] for path in streams)
    with zipfile.ZipFile(io.BytesIO(converted)) as package:
        kept = sum(bool(_WORD_CONTROL.fullmatch(name)) for name in package.namelist())
    return max(sent - kept, 0)


def _find_in_xls(data: bytes) -> Iterator[Control]:
    from olefile import OleFileIO  # noqa: PLC0415 - seldom needed, and slow to load

    with OleFileIO(io.BytesIO(data)) as compound:
        stream = compound.openstream("Workbook").read() if compound.exists("Workbook") else b""
    if stream[4:6] != _EXCEL_97:
        return
    names_by_offset: dict[int, str] = {}
    sheet, drawing = "", bytearray()
    for offset, kind, body in _split_records(stream):
        if kind == _SHEET_NAME:
            encoding = "utf-16-le" if _read_number(body[7:8]) & 1 else "latin-1"
            names_by_offset[_read_number(body[:4])] = body[8:].decode(encoding, "replace")
        elif kind == _BEGIN:
            sheet = names_by_offset.get(offset, sheet)  # a chart on a sheet begins so too
        elif kind in {_DRAWING, _CONTINUED}:
            drawing += body
        elif kind == _OBJECT:
            if _holds_answer(body):
                yield Control(sheet, *_find_anchor(drawing))
            drawing.clear()


def _split_records(stream: bytes) -> Iterator[tuple[int, int, bytes]]:
    """Yield the offset, type and body of each record."""
    offset = 0
    while head := stream[offset : offset + 4]:
        end = offset + 4 + _read_number(head[2:])
        yield offset, _read_number(head[:2]), stream[offset + 4 : end]
        offset = end


def _read_number(data: bytes | bytearray) -> int:
    return int.from_bytes(data, "little")


def _holds_answer(drawn_object: bytes) -> bool:
    kind, flags = _read_number(drawn_object[4:6]), _read_number(drawn_object[8:10])
    if kind != _PICTURE:
        return kind in _ANSWERING and not flags & _MADE_BY_EXCEL
    parts = {part: body for _, part, body in _split_records(drawn_object)}
    is_activex = bool(_read_number(parts.get(_PICTURE_FLAGS, b"")) & _IS_ACTIVEX)
    return is_activex and b"CommandButton" not in drawn_object


def _find_anchor(drawing: bytearray) -> tuple[int, int]:
    """Return the cell of the last shape. Its offsets are in 1,024ths across and 256ths down."""
    anchors = _ANCHOR.findall(drawing)
    if not anchors:
        return 0, 0
    numbers = (_read_number(anchors[-1][start : start + 2]) for start in range(0, 16, 2))
    left, inset, top, down, right, _, bottom, reach = numbers
    return find_cell((left, inset // 16, top, down // 13, right, 0, bottom, reach // 13))


def _find_in_xlsb(data: bytes) -> Iterator[Control]:
    """Its drawings are those of an xlsx file. Which sheet has one is said only in binary parts."""
    with zipfile.ZipFile(io.BytesIO(data)) as package:
        for name in package.namelist():
            if _SHEET_CONTROL.fullmatch(name):
                yield Control()
            elif name.endswith(".vml"):
                yield from (Control() for _ in ticks(package.read(name).decode("latin-1")))


def _find_in_ods(data: bytes) -> Iterator[Control]:
    with zipfile.ZipFile(io.BytesIO(data)) as package:
        with package.open("content.xml") as content:
            pieces = iter(lambda: content.read(1 << 20), b"")
            if not any(b":form " in piece or b":control " in piece for piece in pieces):
                return  # a long sheet is not parsed for nothing
        root = parse_xml(package.read("content.xml"))
    silent = {field.get(f"{_FORM}id") for field in root.iter() if field.tag in _WITHOUT_ANSWER}

    def has_control(holder: Element) -> bool:
        return any(shape.get(_CONTROL) not in silent for shape in holder.iter(_CONTROL))

    for table in root.iter(f"{_TABLE}table"):
        sheet = table.get(f"{_TABLE}name", "")
        if any(map(has_control, table.iterfind(f"{_TABLE}shapes"))):
            yield Control(sheet)  # anchored to the page
        for row_number, row in _number(table.iter(f"{_TABLE}table-row"), "rows"):
            for column, cell in _number(iter(row), "columns"):
                if has_control(cell):
                    yield Control(sheet, row_number, column)


def _number(elements: Iterator[Element], what: str) -> Iterator[tuple[int, Element]]:
    """Number rows or cells from 1. One element may stand for several that are alike."""
    number = 1
    for element in elements:
        yield number, element
        number += int(element.get(f"{_TABLE}number-{what}-repeated", "1"))
