"""Fields that would bring themselves up to date, made plain before LibreOffice sees the file.

A letter of May that carries "today's date" must not be dated the day it is read: what the field
showed when the file was saved is kept, as it is for a docx. Runs inside the sandbox only.
"""

import io
import re
import struct
import zipfile

from services.redaction.readers.base.package import Package
from services.redaction.readers.office.conversion.hidden_sections import with_hidden_marked
from shared.ports.program import ProgramSource

_RTF = re.compile(
    rb"(\\fldinst(?>[\s{}]|\\[a-z]+-?\d*+)*+)(?:(?:CREATE|SAVE|PRINT)?DATE|TIME|FILENAME)\b",
    re.IGNORECASE,
)
_OPENDOCUMENT = re.compile(
    rb"</?text:(?:(?:creation-|modification-|print-)?(?:date|time)|file-name)(?:[\s/][^<>]*)?>"
)
_WORD_97 = b"\xec\xa5"
_FIELD_TABLES = (0x11A, 0x122, 0x12A, 0x21A, 0x262, 0x272)
"""Where a doc's header points to the fields of text, headers, notes and text boxes."""
_BEGIN, _QUOTE = 0x13, 35
_CHANGING = frozenset((21, 22, 23, 29, 31, 32))  # the same fields, by their numbers in a doc


def with_stored_fields(source: ProgramSource, file_type: str) -> bytes:
    """The file's bytes, in which no date, time or file name is a field any more."""
    if file_type in {"odt", "odp"}:
        return _opendocument(Package(source))
    data = source.read_at(0, source.size)
    if file_type == "rtf":
        return _RTF.sub(rb"\1STORED", data)
    return _doc(data) if file_type == "doc" else data


def _opendocument(package: Package) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as new:
        for name in package.names:
            part = package.read(name)
            if name in {"content.xml", "styles.xml"}:
                part = with_hidden_marked(_OPENDOCUMENT.sub(b"", part))
            new.writestr(name, part)
    return out.getvalue()


def _doc(data: bytes) -> bytes:
    from olefile import OleFileIO  # noqa: PLC0415 - seldom needed, and slow to load

    file = io.BytesIO(data)
    compound = OleFileIO(file, write_mode=True)
    head = compound.openstream("WordDocument").read(1024)
    if not head.startswith(_WORD_97):
        return data
    name = "1Table" if head[11] & 2 else "0Table"
    stored = compound.openstream(name).read()
    table = bytearray(stored)
    for place in _FIELD_TABLES:
        start, length = struct.unpack_from("<2L", head, place)
        end = start + length
        for at in range(end - 2 * (max(length - 4, 0) // 6), end, 2):  # after the places, the kinds
            if table[at] & 0x1F == _BEGIN and table[at + 1] in _CHANGING:
                table[at + 1] = _QUOTE
    if table != stored:
        compound.write_stream(name, bytes(table))
    return file.getvalue()
