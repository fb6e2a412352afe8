"""The program that recognises pages, one after another, in a sandbox of its own.

It asks its caller for each page and gets decoded pixels, never a file.
"""

import os
import struct
import sys
from collections.abc import Mapping
from typing import Any, cast

from shared.ports.program import Asking, Emit, ProgramSource
from shared.system.heap import give_back

PAGE = struct.Struct(">IIdB")
"""Before a page's grey pixels: width, height, dots to the inch, and threads that may read it."""


def main(_request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit ``lines`` for each page, until the caller has none."""
    while page := cast("Asking", source).ask(b""):
        lines = read_page(page)
        give_back()  # or the process would wait with the models' working memory, half its size
        emit({"lines": lines})


def allow_numpy() -> None:
    """Let this process import numpy, which the fork server keeps from programs by default."""
    os.environ["OPENBLAS_NUM_THREADS"] = "1"
    if sys.modules.get("numpy", sys) is None:
        del sys.modules["numpy"]


def read_page(page: bytes) -> list[dict[str, Any]]:
    """The lines on a page that begins with ``PAGE``, read in this process."""
    allow_numpy()
    from services.redaction.readers.recognition.ppocr.page import read_pixels  # noqa: PLC0415

    return read_pixels(page[PAGE.size :], *PAGE.unpack_from(page))
