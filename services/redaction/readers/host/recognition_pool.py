"""The long-lived sandboxes that recognise pixels for all readers of this process.

A reader's sandbox decodes a file and asks for each page. The pixels pass through here, checked for
their size, so the models never meet a file and no file's parser meets another file's pages.
"""

import json
import math
from functools import partial

from services.redaction.readers.host.checking import crash
from services.redaction.readers.host.wrapped_source import WrappedSource
from services.redaction.readers.recognition.ppocr.program import PAGE
from services.redaction.readers.recognition.prefetch import MOST_JOBS
from shared.domain.errors import Invalid
from shared.ports.sandbox import Limits, Sandbox
from shared.ports.sandbox_pool import SandboxPool
from shared.ports.source import Source
from shared.system.cores import count_cores

PROGRAM = "services.redaction.readers.recognition.ppocr.program"
LIMITS = Limits(wall_seconds=14_400.0, cpu_seconds=14_400, memory_bytes=3 << 30)
_DPI = (10.0, 2400.0)

_pool = SandboxPool(min(math.ceil(count_cores() / 2), MOST_JOBS))
"""Each process holds the models, and reads a page's lines on several cores."""


class RecognisingSource(WrappedSource):
    """A file for a reader's sandbox, which may also ask what pixels say."""

    def __init__(self, source: Source, sandbox: Sandbox, jobs: int) -> None:
        super().__init__(source)
        self._sandbox, self._jobs = sandbox, min(max(jobs, 1), MOST_JOBS)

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
        start = partial(self._sandbox.run, PROGRAM, {}, limits=LIMITS)
        try:
            said = _pool.ask(start, PAGE.pack(width, height, dpi, self._jobs) + pixels)
        except Invalid:  # the page then counts as read by nobody, and the reading says so
            return b""
        return json.dumps(said).encode()


def close() -> None:
    """End the processes that wait; the next page starts another."""
    _pool.close()
