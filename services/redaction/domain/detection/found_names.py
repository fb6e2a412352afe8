"""What detection found in a file beside its proposals. No word of the file is kept in it.

A word is kept as its *key*: a hash under the case's salt, which is sealed under the case's key. So
it means nothing in another case, or once that key is destroyed.
"""

import hmac
import struct
from collections.abc import Iterable
from dataclasses import dataclass

from shared.ports.records import Record

BY_CASE = "found-in-case"
"""The detector of a name or an identifier that another file of the case gave away."""
INDEX_PURPOSE = "redaction-index-key"
_DAY_BITS = 40


@dataclass(frozen=True, slots=True)
class FileFindings:
    """The findings of the item ``id``. Each column of bytes is a row of numbers.

    ``names`` are pairs: the key of a name that the file gives its case, and the start of a proposal
    that holds it. ``words`` are the keys that may be names in it, and ``sought`` those of them that
    were at its last search. That found ``mentions``, in threes of key, start and end. A file is
    ``waiting`` if a search or a decision would have changed its marks while its document was not
    open. ``listed`` may be names, in fours of key, start, end and rank. Unless ``by_model``, the
    rules worked alone. ``word_index`` is that of ``engine.taken_words``, and ``taken`` a keyed hash
    of what was taken out elsewhere and sought at the last search.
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
    word_index: bytes = b""
    taken: str = ""
    namesakes: str | None = None
    """A keyed hash of what the resolver was given when it last resolved the names in the file."""

    def list_mentions(self) -> list[tuple[int, int, int]]:
        """The key and the range of each mention."""
        flat = unpack_numbers(self.mentions)
        return list(zip(flat[::3], flat[1::3], flat[2::3], strict=True))


@dataclass(frozen=True, slots=True)
class IndexKey:
    """What keys the ``word_index`` of the agencies' files in the case ``id``.

    Pairs of words could be chained into sentences, so it is destroyed with the source documents.
    """

    id: str
    sealed: bytes


def derive_key(salt: bytes, name: str) -> int:
    """The key of a folded word, or of two."""
    return int.from_bytes(hmac.digest(salt, b"name\0" + name.encode(), "sha256")[:8])


def derive_day_key(salt: bytes, day: str) -> int:
    """Return the key of a day. It is shorter than a word's, so that the two can be told apart."""
    return derive_key(salt, day) % (1 << _DAY_BITS)


def is_day_key(key: int) -> bool:
    """Return whether a key is one of ``derive_day_key``."""
    return key < 1 << _DAY_BITS


def shorten_fingerprint(fingerprint: str) -> int:
    """The key of words that were taken out."""
    return int(fingerprint[:16], 16)


def split_listed(listed: bytes) -> Iterable[tuple[int, ...]]:
    """The fours of ``FileFindings.listed``."""
    return struct.iter_unpack("<4Q", listed)


def pack_numbers(numbers: Iterable[int]) -> bytes:
    """Numbers as a column holds them."""
    every = tuple(numbers)
    return struct.pack(f"<{len(every)}Q", *every)


def unpack_numbers(packed: bytes) -> tuple[int, ...]:
    """The numbers that were packed."""
    return struct.unpack(f"<{len(packed) // 8}Q", packed)


RECORDS = (
    Record(
        FileFindings, "file_findings", indexed=(("case",), ("document",)), tracked_by="document"
    ),
    Record(IndexKey, "index_key"),
)
