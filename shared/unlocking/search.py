"""Finds protected files, also inside archives and mail; runs inside the sandbox only.

The search decides whom to ask for a password, not what is read: a protected file that it misses,
in a damaged container or beyond its limits, is held back by the readers with the reason.
"""

import re
import struct
import zipfile
from binascii import a2b_base64
from collections.abc import Callable, Iterator
from itertools import islice
from typing import IO, cast

from shared.domain.file_types.filetypes import identify
from shared.ports.program import MemorySource, ProgramSource
from shared.unlocking.client import MAX_BYTES, MAX_FILES
from shared.unlocking.formats import is_protected

_MAX_DEPTH = 4
_BASE64_BODY = re.compile(rb"\n\r?\n([A-Za-z0-9+/]{40}[A-Za-z0-9+/=\r\n]*)")
_MSG_HEADER = struct.Struct("<30xH12xI16xI4xI")
_MSG_ATTACHMENT = "__substg1.0_37010102"
_TNEF_ATTRIBUTE = struct.Struct("<xH2xI")
_TNEF_ATTACHMENT = 0x800F


def find_protected(source: ProgramSource) -> Iterator[ProgramSource]:
    """The file itself if it is protected, else the protected files inside it."""
    bytes_left = 2 * MAX_BYTES

    def search(file: ProgramSource, depth: int) -> Iterator[ProgramSource]:
        nonlocal bytes_left
        try:
            file_type = identify(file.size, file.read_at)
            if file.size <= MAX_BYTES and is_protected(file, file_type):
                yield file
            elif file_type in CONTAINERS and depth < _MAX_DEPTH:
                for data in islice(CONTAINERS[file_type](file), 2 * MAX_FILES):
                    bytes_left -= len(data)
                    if bytes_left < 0:
                        return
                    yield from search(MemorySource(data), depth + 1)
        except Exception:  # noqa: BLE001 - the readers meet the same damage, and report it
            return

    return search(source, 0)


def _list_zip(source: ProgramSource) -> Iterator[bytes]:
    with zipfile.ZipFile(cast("IO[bytes]", source.file())) as archive:
        for member in archive.infolist():
            if 0 < member.file_size <= MAX_BYTES:
                with archive.open(member) as stream:
                    yield stream.read(member.file_size)


def _list_mail(source: ProgramSource) -> Iterator[bytes]:
    """Every base64 body, those of forwarded messages too: encrypted bytes travel no other way."""
    for body in _BASE64_BODY.finditer(source.read_at(0, MAX_BYTES)):
        letters = body[1].partition(b"=")[0].translate(None, b"\r\n")
        if len(letters) % 4 != 1:
            yield a2b_base64(letters + b"==")


def _list_msg(source: ProgramSource) -> Iterator[bytes]:
    from olefile import OleFileIO  # noqa: PLC0415 - seldom needed, and slow to load

    power, *tables = _MSG_HEADER.unpack(source.read_at(0, _MSG_HEADER.size))
    if sum(tables) << power > source.size:  # sectors chained in a circle would fill the memory
        return
    with OleFileIO(source.file()) as message:
        if all(entry.size <= source.size for entry in message.direntries if entry):
            paths = (path for path in message.listdir() if path[-1] == _MSG_ATTACHMENT)
            yield from (message.openstream(path).read() for path in paths)


def _list_winmail(source: ProgramSource) -> Iterator[bytes]:
    at = 6  # after the signature and a key
    while (start := at + _TNEF_ATTRIBUTE.size) <= source.size:
        name, size = _TNEF_ATTRIBUTE.unpack(source.read_at(at, _TNEF_ATTRIBUTE.size))
        if name == _TNEF_ATTACHMENT:
            yield source.read_at(start, size)
        at = start + size + 2  # a checksum follows


CONTAINERS: dict[str, Callable[[ProgramSource], Iterator[bytes]]] = {
    "zip": _list_zip,
    "eml": _list_mail,
    "msg": _list_msg,
    "winmail": _list_winmail,
}
"""File type to the function that lists the files inside it."""
