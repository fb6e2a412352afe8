"""The blobs port: ciphertext by opaque key. The store never sees a readable byte."""

import errno
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Protocol, runtime_checkable

from shared.domain.errors import Unavailable


@dataclass(frozen=True, slots=True)
class BlobInfo:
    """A stored blob's key and its size in bytes."""

    key: str
    size: int


class Blobs(Protocol):
    """Whole-or-nothing storage of byte streams.

    Keys match ``[a-z0-9][a-z0-9._/-]{0,199}`` without ``..``; anything else raises Invalid
    ``blob-key``. No key is the folder of another ("a" beside "a/b"): not every store can hold
    both. A missing key raises Invalid ``blob-missing``. A store that does not answer, is full or is
    read-only raises Unavailable. Nothing is visible under a key until ``put`` returned.
    """

    def put(self, key: str, chunks: Iterable[bytes]) -> int:
        """Store durably and return the size; an equal key is replaced atomically."""
        ...

    def size(self, key: str) -> int:
        """Size in bytes."""
        ...

    def read(self, key: str, offset: int = 0, length: int | None = None) -> bytes:
        """Up to ``length`` bytes from ``offset``; short only at the end of the blob."""
        ...

    def stream(self, key: str, chunk_size: int = 1 << 20) -> Iterator[bytes]:
        """All bytes in order, in pieces of at most ``chunk_size``."""
        ...

    def delete(self, key: str) -> None:
        """Remove; a key that is not there is no error."""
        ...

    def keys(self, prefix: str = "") -> Iterator[BlobInfo]:
        """Every blob whose key starts with ``prefix``, once each, in any order."""
        ...


@runtime_checkable
class Versioned(Protocol):
    """A store in which ``delete`` may only hide a blob, so that it can be had back."""

    def purge(self, key: str) -> bool:
        """Delete, with every version that the store lets go; False if it keeps one."""
        ...


def purge(blobs: Blobs, key: str) -> bool:
    """Delete a blob that nobody will want back, never a document; whether no version is left."""
    if isinstance(blobs, Versioned):
        return blobs.purge(key)
    blobs.delete(key)
    return True


def unreadable(error: Unavailable) -> bool:
    """Whether the disk failed at this one blob: a bad sector does not get better by waiting.

    Also for a record of the keyring, when that is where every copy of it lies.
    """
    stored = error.code in {"blob-unavailable", "keyring-unavailable"}
    return stored and error.facts.get("errno") == errno.EIO
