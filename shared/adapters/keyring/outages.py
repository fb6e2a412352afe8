"""Keeps a copy of the keyring that does not answer from holding up the work of the others.

A dead file server or a silent bucket can keep one call waiting for minutes, or for ever. So each
reading runs in a thread of its own, and is given up after ``PATIENCE``. The copy is then left alone
for ``REST``: every call fails at once. After that it is tried in the background.

Writes are never given up, because one that landed late could bring back an erased key. The keyring
reads from a copy before it writes to it.
"""

import secrets
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from shared.adapters.keyring.record import CASES
from shared.adapters.keyring.stores import ErasableBlobs, is_absent
from shared.domain.errors import Invalid, Unavailable
from shared.ports.blobs import BlobInfo, purge, unreadable

PATIENCE = 5.0
REST = 60.0
_PATIENCE_AFTER_REST = 0.5
"""Long enough for a copy that is back. One that is slower is used as soon as it has answered."""


@dataclass(frozen=True, slots=True)
class _Outage:
    error: Unavailable
    since: float


class WatchedCopy:
    """A copy of the keyring, which is not waited for while it is away and another is not."""

    def __init__(
        self,
        store: ErasableBlobs,
        copies: Sequence[ErasableBlobs],
        now: Callable[[], float] = time.monotonic,
    ) -> None:
        """``copies`` are all the keyring's copies, including this one."""
        self.store, self._copies, self._now = store, copies, now
        self._outage: _Outage | None = None
        self._trying = threading.Lock()

    @property
    def is_away(self) -> bool:
        """Whether it failed when it was last read."""
        return self._outage is not None

    def size(self, key: str) -> int:
        """As the store's."""
        return self._read(partial(self.store.size, key))

    def read(self, key: str, offset: int = 0, length: int | None = None) -> bytes:
        """As the store's."""
        return self._read(partial(self.store.read, key, offset, length))

    def stream(self, key: str, chunk_size: int = 1 << 20) -> Iterator[bytes]:
        """As the store's."""
        yield from self._read_each(self.store.stream(key, chunk_size))

    def keys(self, prefix: str = "") -> Iterator[BlobInfo]:
        """As the store's. A long listing may take any time, as long as it keeps moving."""
        yield from self._read_each(self.store.keys(prefix))

    def put(self, key: str, chunks: Iterable[bytes]) -> int:
        """As the store's."""
        return self._reach().put(key, chunks)

    def delete(self, key: str) -> None:
        """As the store's."""
        self._reach().delete(key)

    def purge(self, key: str) -> bool:
        """Delete a blob, with every version that the store lets go."""
        return purge(self._reach(), key)

    def erase(self, key: str) -> None:
        """As the store's."""
        self._reach().erase(key)

    def erase_leftovers(self, mark: bytes) -> None:
        """As the store's."""
        self._reach().erase_leftovers(mark)

    def erase_replaced(self) -> None:
        """As the store's."""
        self._reach().erase_replaced()

    def _read_each[Item](self, items: Iterator[Item]) -> Iterator[Item]:
        while (item := self._read(partial(next, items, None))) is not None:
            yield item

    def _read[Answer](self, reading: Callable[[], Answer]) -> Answer:
        self._reach()
        try:
            answer = _wait_for(reading, PATIENCE)
        except Unavailable as error:
            # A copy that says at once what is wrong costs nothing to ask again, and one bad
            # sector says nothing about the other keys and tombstones.
            if not is_absent(error) and not unreadable(error):
                self._outage = _Outage(error, self._now())
            raise
        self._outage = None
        return answer

    def _reach(self) -> ErasableBlobs:
        """Return the store, or raise its last error while it is left alone."""
        outage = self._outage
        if outage is None or not self._has_stand_in():
            return self.store
        if self._now() - outage.since >= REST and self._trying.acquire(blocking=False):
            with suppress(Unavailable):  # the try goes on, and records how it ends
                _wait_for(self._try_again, _PATIENCE_AFTER_REST)
        if self._outage is not None:
            error = outage.error
            raise Unavailable(error.code, error.message, **error.facts) from error
        return self.store

    def _has_stand_in(self) -> bool:
        """With every copy away, no case could be read for a minute after a short break."""
        return not all(isinstance(copy, WatchedCopy) and copy.is_away for copy in self._copies)

    def _try_again(self) -> None:
        try:
            # A new name each time, so that no cache can answer for the server.
            self.store.size(f"{CASES}probe-{secrets.token_hex(8)}")
        except Invalid:
            self._outage = None  # it answered that there is no such blob
        except Unavailable as error:
            self._outage = None if is_absent(error) else _Outage(error, self._now())
        finally:
            self._trying.release()


def _wait_for[Answer](work: Callable[[], Answer], seconds: float) -> Answer:
    """Return or raise what the work does, or raise Unavailable once it has taken too long."""
    result: Future[Answer] = Future()

    def run() -> None:
        try:
            result.set_result(work())
        except Exception as error:  # noqa: BLE001 - raised again in the thread that waits
            result.set_exception(error)

    # Not a pool's thread: the process could not end while one of those waits for a dead server.
    thread = threading.Thread(target=run, name="keyring-copy", daemon=True)
    thread.start()
    thread.join(seconds)
    if not result.done():
        raise Unavailable("blob-unavailable", "Its server does not answer.")
    return result.result()
