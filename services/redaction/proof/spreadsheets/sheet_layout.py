"""The markup by which a worksheet counts its rows and columns, and which says nothing else.

Read as text it spells days of birth (``min="2" max="2" width="14"``), and a long sheet has a row
for every short number. A tag's attributes are passed over only where they are all known and its
number is the next in order, so that none can carry a value. Any other tag stays as it is, and so
does all text.
"""

import re

_SHEET = re.compile(rb"(?:<\?xml [^<>]{0,80}>\s?)?<worksheet ")
_ROW = re.compile(rb'<row r="([1-9]\d{0,6})">')
_CELL = re.compile(
    rb'<c r="([A-Z]{1,3})([1-9]\d{0,6})"(?: s="\d")?(?: t="(?:inlineStr|s|n)")?>'
    rb'(?:<is><t(?: xml:space="preserve")?>([^<>]*)</t></is>(?=</c>))?'
)
_COLUMN = re.compile(
    rb'<col (?:width="\d\d?" customWidth="1" min="(\d{1,5})" max="\1" ?'
    rb'|min="(\d{1,5})" max="\2" width="\d\d?" customWidth="1")/>'
)


def without_layout(data: bytes) -> bytes:
    """A worksheet without those attributes; anything else unchanged."""
    if not _SHEET.match(data):
        return data
    made = bytearray()
    at = number = 0
    for row in _ROW.finditer(data):
        if int(row[1]) == number + 1:
            made += _cells(data[at : row.start()], number) if number else _head(data[: row.start()])
            made += b"<row>"
            at, number = row.end(), number + 1
    made += _cells(data[at:], number) if number else _head(data)
    return bytes(made)


def _head(head: bytes) -> bytes:
    count = 0

    def column(tag: re.Match[bytes]) -> bytes:
        nonlocal count
        if int(tag[1] or tag[2]) != count + 1:
            return tag[0]
        count += 1
        return b"<col/>"

    return _COLUMN.sub(column, head)


def _cells(row: bytes, number: int) -> bytes:
    own, last = b"%d" % number, (0, b"")

    def cell(tag: re.Match[bytes]) -> bytes:
        nonlocal last
        place = (len(tag[1]), tag[1])
        if tag[2] != own or place <= last:
            return tag[0]
        last = place
        return b"<c>" + (tag[3] or b"")

    return _CELL.sub(cell, row)
