"""A worksheet's XML a few thousand rows at a time: as one tree it takes ten times its size."""

import re
from collections import deque
from collections.abc import Iterable, Iterator
from functools import reduce
from xml.etree.ElementTree import Element

from services.redaction.readers.base.package import MAX_XML, Package
from services.redaction.readers.base.tables import check_size
from shared.office.xml_tree import parse_xml
from shared.ports.program import ProgramRefusal

Merges = dict[tuple[int, int], tuple[int, int]]
"""The last row and column of each merged cell by its first: rows from 1, columns from 0."""
_DATA = re.compile(rb"<((?:\w+:)?)sheetData>")
_ROW_END = re.compile(rb"</(?:\w+:)?row>")
_VALUE_END = re.compile(rb"[^>]</(?:\w+:)?v>|</(?:\w+:)?is>")
_MERGED = re.compile(rb"mergeCell ref=.([A-Z]{1,3})(\d{1,7}):([A-Z]{1,3})(\d{1,7})\D")
_RULE = b"cfRule"
_LONGEST_MERGE = 64
_WORTH_COUNTING = 8 << 20


def batches(package: Package, part: str) -> Iterator[bytes]:
    """Whole documents, each with what stands before the rows and with some of the rows.

    The last has what stands after the rows too. Raises ProgramRefusal.
    """
    head = prefix = b""
    waiting = bytearray()
    for piece in package.pieces(part):
        if not head and (found := _DATA.search(waiting)):
            head, prefix = bytes(waiting[: found.end()]), bytes(found[1])
            del waiting[: len(head)]
        row_end = b"</%brow>" % prefix
        if head and (cut := waiting.rfind(row_end)) > len(head):
            cut += len(row_end)
            yield head + waiting[:cut] + b"</%bsheetData></%bworksheet>" % (prefix, prefix)
            del waiting[:cut]
        waiting += piece
        if len(waiting) > MAX_XML:
            raise ProgramRefusal("file-too-large")
    yield head + waiting


def find_merges(package: Package, part: str) -> Merges:
    """A sheet lists its merged cells after its rows, so it is looked through for them first."""
    found, rest = {}, b""
    for piece in package.pieces(part):
        for left, top, right, bottom in _MERGED.findall(rest + piece):
            found[int(top), _count_columns(left)] = int(bottom), _count_columns(right)
        check_size(cells=len(found))
        rest = piece[-_LONGEST_MERGE:]
    return found


def find_conditional_formats(package: Package, part: str) -> Element:
    """The part of a sheet with its conditional formats, which it also lists after its rows."""
    rest = b""
    for piece in package.pieces(part):
        if _RULE in rest + piece:
            return parse_xml(deque(batches(package, part), maxlen=1)[0])
        rest = piece[-len(_RULE) :]
    return Element("")


def _count_columns(letters: bytes) -> int:
    """How many columns lie before the one with these letters."""
    return reduce(lambda count, letter: 26 * count + letter - ord("@"), letters, 0) - 1


def check_sheets(package: Package, parts: Iterable[str]) -> None:
    """Refuse too many rows or cells before any is read; only those that hold a value count."""
    rows = cells = 0
    for part in parts:
        for batch in batches(package, part) if package.size(part) > _WORTH_COUNTING else ():
            counts = [len(_VALUE_END.findall(row)) for row in _ROW_END.split(batch)]
            rows, cells = rows + sum(map(bool, counts)), cells + sum(counts)
            check_size(rows, cells)
