"""What detection found in a file beside its proposals. No word of the file is kept in it.

A word is kept as its *key*: a hash under the case's salt, which is sealed under the case's key. So
it means nothing in another case, or once that key is destroyed.
"""

from __future__ import annotations

import hmac
import struct
from collections.abc import Iterable
from dataclasses import dataclass

from shared.ports.records import Record

BY_CASE = "found-in-case"
"""The detector of a name that another file of the case gave away."""


@dataclass(frozen=True, slots=True)
class FileFindings:
    """The findings of the item ``id``. Each column of bytes is a row of numbers.

    ``names`` are pairs: the key of a name that the file gives its case, and the start of a proposal
    that holds it. ``words`` are the keys that may be names in it, and ``sought`` those of them that
    were at its last search. That found ``mentions``, in threes of key, start and end, which are
    ``waiting`` if the document was not open for proposals then. ``listed`` are pairs of start and
    end. Unless ``by_model``, the rules worked alone.
    """

    id: str
    case: str
    document: str
    version: int
    by_model: bool
    listed: bytes
    names: bytes
    words: bytes
    sought: bytes = b""
    mentions: bytes = b""
    waiting: bool = False

    def list_listed(self) -> list[tuple[int, int]]:
        """The ranges of the words that may be names and are not proposed."""
        flat = unpack_numbers(self.listed)
        return list(zip(flat[::2], flat[1::2], strict=True))

    def list_mentions(self) -> list[tuple[int, int, int]]:
        """The key and the range of each mention."""
        flat = unpack_numbers(self.mentions)
        return list(zip(flat[::3], flat[1::3], flat[2::3], strict=True))


def derive_key(salt: bytes, name: str) -> int:
    """The key of a folded word, or of two."""
    return int.from_bytes(hmac.digest(salt, b"name\0" + name.encode(), "sha256")[:8])


def pack_numbers(numbers: Iterable[int]) -> bytes:
    """Numbers as a column holds them."""
    every = tuple(numbers)
    return struct.pack(f"<{len(every)}Q", *every)


def unpack_numbers(packed: bytes) -> tuple[int, ...]:
    """The numbers that were packed."""
    return struct.unpack(f"<{len(packed) // 8}Q", packed)


RECORDS = (Record(FileFindings, "file_findings", indexed=(("case",), ("document",))),)
