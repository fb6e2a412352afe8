"""Blob stores that can also erase: what is needed of a copy of the keyring.

A folder overwrites the bytes of a file in place before it unlinks it, also those of a file that was
replaced. A bucket overwrites the object and then removes every version of it; versions that were
replaced go when the copies are reconciled. What a disk or a provider keeps below that (spare blocks
of an SSD, snapshots) is out of reach: see docs/runbooks/keys.md#rotating-keys.
"""

import os
import secrets
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Protocol

from minio.datatypes import Object

from shared.adapters.blobs.folder import FolderBlobs
from shared.adapters.blobs.keys import check_key
from shared.adapters.blobs.s3 import S3Blobs
from shared.adapters.blobs.s3_client import store_errors
from shared.adapters.keyring.record import CASES, TOMBSTONE
from shared.domain.errors import Invalid, Unavailable
from shared.files.durable import advice
from shared.files.listing import list_matches
from shared.files.mounts import is_share_missing
from shared.ports.blobs import Blobs, unreadable

_UPDATE = os.O_RDWR | os.O_NOFOLLOW | os.O_CLOEXEC
_SUFFIX = "="
_TEMPORARY = ".temporary"


class ErasableBlobs(Blobs, Protocol):
    """A blob store whose blobs can be destroyed."""

    def erase(self, key: str) -> None:
        """Destroy a blob as far as this store reaches; one that is not there is no error."""
        ...

    def erase_leftovers(self, mark: bytes) -> None:
        """Destroy what broken writes left behind that contains ``mark``."""
        ...

    def erase_replaced(self) -> None:
        """Destroy what was replaced and is still kept beside what took its place."""
        ...


class ErasableFolder(FolderBlobs):
    """The keyring's own folder. One that belongs on a network share is away without that share."""

    def __init__(self, root: Path, now: float, *, make: bool = True) -> None:
        # Unlike other folders of blobs, it is not swept yet: a dead share would stop the start.
        self._root = self._path = root
        self._opened_at = now
        if make:
            self.make()

    def make(self) -> None:
        """Make the folder a store, but never the bare mount point of a share."""
        self._check_share()
        super().make()

    def put(self, key: str, chunks: Iterable[bytes]) -> int:
        """As a folder of blobs, and what is replaced is overwritten, or kept if the write fails.

        No file is open while it is renamed over, because SMB refuses that.
        """
        try:
            earlier = self.read(key)
        except Invalid:
            return self._put(key, chunks)
        except Unavailable as error:
            if not unreadable(error):
                raise
            return self._put(key, chunks)  # this is how a record on a bad sector is mended
        with self._overwriting_afterwards(key):
            try:
                return self._put(key, chunks)
            except Unavailable:
                self._put_back(key, earlier)
                raise

    def _put(self, key: str, chunks: Iterable[bytes]) -> int:
        try:
            return super().put(key, chunks)
        except FileNotFoundError as error:
            raise _unavailable(error) from error

    def _put_back(self, key: str, earlier: bytes) -> None:
        """Some clients of SMB delete the old file when a rename over it fails."""
        try:
            self.size(key)
        except Invalid:
            self._put(key, [earlier])

    @contextmanager
    def _overwriting_afterwards(self, key: str) -> Iterator[None]:
        """Give a blob's file a second name, by which it is overwritten once it is replaced."""
        second_name = self._path / _TEMPORARY / secrets.token_hex(16)
        try:
            os.link(self._path / f"{key}{_SUFFIX}", second_name, follow_symlinks=False)
        except OSError:
            # Some shares have no links, and leave the old bytes to their server. Any other fault
            # fails the write too.
            yield
            return
        try:
            yield
            with suppress(FileNotFoundError):  # erased meanwhile, with its case
                _erase_if_marked(second_name, b"")
        except OSError as error:
            raise _unavailable(error) from error
        finally:
            with suppress(OSError):  # the next sweep removes it
                second_name.unlink()

    def erase(self, key: str) -> None:
        """Overwrite the file with random bytes, synchronise, then unlink it."""
        found = self._opened(key)
        if found is None:
            return
        try:
            _overwrite(found)
        finally:
            os.close(found)
        self.delete(key)

    def erase_leftovers(self, mark: bytes) -> None:
        """Unfinished files of a killed process hold a record, or its beginning."""
        try:
            for left in sorted((self._path / _TEMPORARY).iterdir()):
                with suppress(FileNotFoundError):  # finished meanwhile
                    _erase_if_marked(left, mark)
        except OSError as error:
            raise _unavailable(error) from error

    def erase_replaced(self) -> None:
        """Remove what crashes left unfinished; ``put`` itself overwrites what it replaces."""
        self._check_share()
        self._sweep(self._opened_at)

    def _enter_root(self) -> int:
        # The mark of a store is not enough: the folder below a share may once have been the mirror.
        self._check_share()
        try:
            return super()._enter_root()
        except Unavailable as error:
            # The mark is an empty folder, which many ways of copying leave out.
            if not (is_absent(error) and has_trace_of_a_case(self._path)):
                raise
        self.make()
        return super()._enter_root()

    def _check_share(self) -> None:
        if is_share_missing(self._path):
            raise Unavailable(
                "blob-unavailable",
                "The keyring's network share is not mounted. Mount it.",
                is_absent=True,
            )

    def _opened(self, key: str) -> int | None:
        *folders, name = check_key(key).split("/")
        try:
            with self._walk(folders) as folder:
                return os.open(name + _SUFFIX, _UPDATE, dir_fd=folder)
        except FileNotFoundError:
            return None
        except OSError as error:
            raise _unavailable(error) from error


def is_absent(error: Unavailable) -> bool:
    """Return whether the error says that a copy's folder, share or bucket is not there."""
    return bool(error.facts.get("is_absent")) or error.facts.get("answer") == "NoSuchBucket"


def has_trace_of_a_case(folder: Path) -> bool:
    """Return whether a keyring's folder has a key or a tombstone, without opening it as a store.

    Raises Unavailable ``blob-unavailable``.
    """
    patterns = (f"{CASES}*/keys/*", f"{CASES}*/{TOMBSTONE}{_SUFFIX}")
    try:
        return any(list_matches(folder, pattern) for pattern in patterns)
    except OSError as error:
        raise _unavailable(error) from error


class ErasableS3(S3Blobs):
    """The keyring's own bucket; it must not be the one of the objects."""

    def erase(self, key: str) -> None:
        """Overwrite the object, then remove every version of it and every delete marker.

        It stays in sight until only random bytes are left of it: whoever is killed on the way finds
        it again.
        """
        try:
            size = self.size(key)
        except Invalid:
            size = 0  # deleted, but older versions may be left
        with store_errors():
            if size:
                self.put(key, [secrets.token_bytes(size)])
                self._remove(_replaced(self._versions(key)))
                self.delete(key)
            self._remove(self._versions(key))

    def erase_replaced(self) -> None:
        """Remove every version but the newest of each object."""
        with store_errors():
            self._remove(_replaced(self._listed("")))

    def erase_leftovers(self, mark: bytes) -> None:
        """A bucket shows nothing of a write that did not end, and records are one part."""


def _replaced(versions: Sequence[Object]) -> list[Object]:
    """Versions behind the one that is seen; a deleted object may still be wanted, and keeps all."""
    seen = {one.object_name for one in versions if _is_newest(one) and not one.is_delete_marker}
    return [one for one in versions if one.object_name in seen and not _is_newest(one)]


def _is_newest(version: Object) -> bool:
    return version.is_latest == "true"


def _erase_if_marked(path: Path, mark: bytes) -> None:
    file = os.open(path, _UPDATE)
    try:
        if mark not in os.pread(file, 1 << 20, 0):
            return
        _overwrite(file)
    finally:
        os.close(file)
    path.unlink()


def _overwrite(file: int) -> None:
    try:
        size = os.fstat(file).st_size
        os.pwrite(file, secrets.token_bytes(size), 0)
        os.fsync(file)
    except OSError as error:
        raise _unavailable(error) from error


def _unavailable(error: OSError) -> Unavailable:
    return Unavailable(
        "blob-unavailable", f"The keyring cannot be used. {advice(error)}", errno=error.errno
    )
