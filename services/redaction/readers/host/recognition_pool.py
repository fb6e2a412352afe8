"""The long-lived sandboxes that recognise pixels for all readers of this process.

A reader's sandbox decodes a file and asks for each page. The pixels pass through here, checked for
their size, so the models never meet a file and no file's parser meets another file's pages.
"""

from __future__ import annotations

import json
import math
import os
import threading
from collections.abc import Generator, Iterator
from typing import cast

from services.redaction.readers.host.checking import crash
from services.redaction.readers.recognition.ppocr.program import PAGE
from services.redaction.readers.recognition.prefetch import MOST_JOBS
from shared.cores import count_cores
from shared.domain.errors import Invalid, Unavailable
from shared.ports.sandbox import Frame, Limits, Sandbox
from shared.ports.source import BytesSource, Source

PROGRAM = "services.redaction.readers.recognition.ppocr.program"
LIMITS = Limits(wall_seconds=14_400.0, cpu_seconds=14_400, memory_bytes=3 << 30)
_PAGES = 500  # for one process, whose limits hold for all of them together
_DPI = (10.0, 2400.0)


class _Worker(BytesSource):
    """One process, and the source from which it takes its pages."""

    def __init__(self, sandbox: Sandbox) -> None:
        super().__init__(b"")
        self.left = _PAGES
        self._pages: list[bytes] = []
        self._frames = cast("Generator[Frame]", sandbox.run(PROGRAM, {}, self, LIMITS))

    def answer(self, _question: bytes) -> bytes:
        """The waiting page, or nothing, at which the program ends."""
        return self._pages.pop() if self._pages else b""

    def read_page(self, page: bytes) -> Frame:
        """What the program says of a page; raises what the sandbox port names."""
        self._pages, self.left = [page, page], self.left - 1  # after a crash it is run once more
        try:
            return next(self._frames)
        finally:
            self._pages = []

    def close(self) -> None:
        """End the process."""
        self._frames.close()


_idle: list[_Worker] = []
_room = threading.Semaphore(min(count_cores(), MOST_JOBS))


class RecognisingSource:
    """A file for a reader's sandbox, which may also ask what pixels say."""

    def __init__(self, source: Source, sandbox: Sandbox, jobs: int) -> None:
        self._source, self._sandbox, self._jobs = source, sandbox, min(max(jobs, 1), MOST_JOBS)

    @property
    def size(self) -> int:
        """Total number of bytes."""
        return self._source.size

    def read_at(self, offset: int, length: int) -> bytes:
        """The bytes of ``[offset, offset+length)`` cut at the end."""
        return self._source.read_at(offset, length)

    def chunks(self) -> Iterator[bytes]:
        """All bytes in order."""
        return self._source.chunks()

    def answer(self, untrusted_page: bytes) -> bytes:
        """The lines on a page as JSON; nothing where the page is too much for recognition.

        Raises Invalid ``sandbox-crash`` for what is no page, and Unavailable as the sandbox does.
        """
        if len(untrusted_page) <= PAGE.size:
            raise crash("pixels")
        width, height, dpi, _ = PAGE.unpack_from(untrusted_page)
        pixels = untrusted_page[PAGE.size :]
        if len(pixels) != width * height or math.isnan(dpi) or not _DPI[0] <= dpi <= _DPI[1]:
            raise crash("pixels")
        with _room:
            try:
                said = _read_page(self._sandbox, PAGE.pack(width, height, dpi, self._jobs) + pixels)
            except Invalid:  # the page then counts as read by nobody, and the reading says so
                return b""
        return json.dumps(said).encode()


def close() -> None:
    """End the processes that wait; the next page starts another."""
    while worker := _take_idle():
        worker.close()


def _read_page(sandbox: Sandbox, page: bytes) -> Frame:
    waited = _take_idle()
    worker = waited or _Worker(sandbox)
    try:
        said = worker.read_page(page)
    except Unavailable:
        if waited is None:
            raise
        return _read_page(sandbox, page)  # that one may have been ended while it waited
    if worker.left:
        _idle.append(worker)
    else:
        worker.close()
    return said


def _take_idle() -> _Worker | None:
    try:
        return _idle.pop()
    except IndexError:
        return None


_inherited: list[_Worker] = []


def _disown_workers() -> None:
    """A forked process must neither use its parent's workers nor end them by letting go."""
    _inherited.extend(_idle)
    _idle.clear()


os.register_at_fork(after_in_child=_disown_workers)
