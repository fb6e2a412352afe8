"""Making the pieces of a large stream while those before them are still being stored.

Sealing hashes each byte twice and enciphers it between; on one core that takes longer than a disk
does. So once a stream turns out to be large, a thread takes over everything up to the cipher, and
whoever stores the pieces does only the rest.
"""

from collections.abc import Iterable, Iterator
from contextvars import copy_context
from queue import Queue
from threading import Event, Thread

from shared.system.cores import count_cores

LARGE = 4 << 20
_PIECES = 4


def ahead(pieces: Iterable[bytes]) -> Iterator[bytes]:
    """The same pieces in order; after ``LARGE`` bytes a few of them are made ahead by a thread.

    Each piece must stay as it is once it was given. What the source raises is raised in its place.
    When the caller stops early, the thread has ended before ``close`` returns.
    """
    source, size = iter(pieces), 0
    for piece in source:
        size += len(piece)
        yield piece
        if size >= LARGE and count_cores() > 1:
            break
    else:
        return
    maker = _Maker(source)
    try:
        yield from maker.pieces()
    finally:
        maker.stop()


class _Maker:
    """The thread, and the few pieces it is ahead by."""

    def __init__(self, source: Iterator[bytes]) -> None:
        self._source = source
        self._made: Queue[bytes | None] = Queue(_PIECES)
        self._over = Event()
        self._error: BaseException | None = None
        self._thread = Thread(target=copy_context().run, args=(self._work,), name="seal-ahead")
        self._thread.start()

    def pieces(self) -> Iterator[bytes]:
        while (piece := self._made.get()) is not None:
            yield piece
        if self._error:
            raise self._error

    def stop(self) -> None:
        self._over.set()
        while not self._made.empty():  # it may wait for room; it puts two more at most
            self._made.get()
        self._thread.join()

    def _work(self) -> None:
        try:
            for piece in self._source:
                if self._over.is_set():
                    break
                self._made.put(piece)
        except BaseException as error:  # noqa: BLE001 - raised again where the pieces are taken
            self._error = error
        self._made.put(None)
