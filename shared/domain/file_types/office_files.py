"""What is wrong with a file that LibreOffice is to convert, told before it is started.

LibreOffice makes the best of what it is given: the half of a file that is cut off, or its raw
bytes as text. So wholeness is judged here, at upload and again at reading; in the sandbox only.
"""

import io
import zipfile
from typing import IO, Any, cast

from shared.domain.file_types.ziptable import BadZip, ReadAt, bomb_reason, read_table

_TAIL = 4096
_MANIFEST, _MOST_MANIFEST = "META-INF/manifest.xml", 16 << 20
_LAST_SECTOR = 0xFFFFFFFA  # higher numbers are marks
_WORD_MARKS = (b"\xec\xa5", b"\xdc\xa5")  # Word 97 and later, Word 6 and 95
_WORD_ENCRYPTED = 0x01  # in the twelfth byte
_SLIDES_ENCRYPTED = b"\xdf\xc4\xd1\xf3"
_FILEPASS = b"\x2f\x00"


def fault_of(file_type: str, size: int, read_at: ReadAt, file: io.RawIOBase) -> str:
    """A refusal code, or empty. Raises whatever a parser trips over."""
    if file_type == "rtf":
        tail = read_at(max(size - _TAIL, 0), _TAIL)
        return "" if tail.rstrip(b"\x00\x1a \t\r\n").endswith(b"}") else "file-truncated"
    if file_type in {"doc", "xls", "ppt"}:
        return _compound_fault(file_type, file)
    try:
        entries = read_table(size, read_at)
    except BadZip as error:
        return error.code
    if bomb_reason(entries):
        return "file-bomb"
    locked = any(entry.encrypted for entry in entries) or (file_type != "xlsb" and _sealed(file))
    return "file-encrypted" if locked else ""


def has_password_record(file: io.RawIOBase) -> bool:
    """Whether an xls is encrypted; Excel's own password, for a protected sheet, still opens."""
    with _compound(file) as compound:
        head = compound.openstream("Workbook" if compound.exists("Workbook") else "Book").read(64)
    second = 4 + int.from_bytes(head[2:4], "little")
    return _FILEPASS in {head[second : second + 2], head[second + 4 : second + 6]}


def _sealed(file: io.RawIOBase) -> bool:
    with zipfile.ZipFile(cast("IO[bytes]", file)) as package, package.open(_MANIFEST) as manifest:
        return b":encryption-data" in manifest.read(_MOST_MANIFEST)


def _compound(file: io.RawIOBase) -> Any:
    from olefile import OleFileIO  # noqa: PLC0415 - seldom needed, and slow to load

    return OleFileIO(file)


def _compound_fault(file_type: str, file: io.RawIOBase) -> str:
    with _compound(file) as compound:
        if any(compound.nb_sect <= sector <= _LAST_SECTOR for sector in compound.fat):
            return "file-truncated"
        if file_type == "doc":
            head = compound.openstream("WordDocument").read(12)
            if not head.startswith(_WORD_MARKS):
                return "file-damaged"
            return "file-encrypted" if head[11] & _WORD_ENCRYPTED else ""
        if file_type == "ppt" and compound.exists("Current User"):
            head = compound.openstream("Current User").read(16)
            return "file-encrypted" if head.endswith(_SLIDES_ENCRYPTED) else ""
    return ""
