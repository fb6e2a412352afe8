"""How much memory a process with many threads keeps, and how often it looks for rubbish there."""

import atexit
import ctypes
import gc
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD, _M_ARENA_MAX = -1, -3, -8  # of glibc's malloc.h
_HEAPS = 2
_LARGEST_REUSED, _MOST_KEPT = 16 << 20, 64 << 20  # bytes
_NEW_OBJECTS = 10_000
"""More than a page leaves: by default Python looks for rubbish several times in each."""
_TIDY_SECONDS = 60.0
"""A quiet process would take days to make enough objects for Python to look through all of them."""


def share_heaps() -> None:
    """Let all threads of this process share two heaps; before the first thread is started.

    By default glibc gives each thread a heap of its own, up to eight for each core, and each keeps
    what the largest file needed there. Another C library is left as it is.
    """
    _ask("mallopt", _M_ARENA_MAX, _HEAPS)


def reuse_large_blocks() -> None:
    """Let one page's pixels take the memory of the last; for a process that soon ends.

    By default glibc hands such a block back, and the kernel clears it anew for the next page.
    """
    _ask("mallopt", _M_MMAP_THRESHOLD, _LARGEST_REUSED)
    _ask("mallopt", _M_TRIM_THRESHOLD, _MOST_KEPT)


def give_back() -> None:
    """Hand free memory back to the system; each heap holds on to what it had at most."""
    _ask("malloc_trim", 0)


@contextmanager
def collector_paused() -> Iterator[None]:
    """Holds the collector of cycles back, for work that makes very many values and no cycles."""
    collects = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if collects:
            gc.enable()


@contextmanager
def loading_for_good() -> Iterator[None]:
    """Load what stays to the end, such as modules: no search for rubbish looks through it."""
    with collector_paused():
        yield
        gc.freeze()


def stand(tidy_seconds: float = _TIDY_SECONDS) -> None:
    """Leave what stands by now out of every search for rubbish; before a server's first answer.

    What comes later is searched every ``tidy_seconds``, however little there is. The last search,
    when the process ends, finds everything again: that is what closes databases in order.
    """
    gc.collect()
    gc.freeze()
    atexit.register(gc.unfreeze)
    gc.set_threshold(_NEW_OBJECTS, *gc.get_threshold()[1:])
    threading.Thread(target=_tidy, args=(tidy_seconds,), name="tidy", daemon=True).start()


def _tidy(seconds: float) -> None:
    while True:
        time.sleep(seconds)
        gc.collect()
        give_back()


def _ask(name: str, *values: int) -> None:
    function = getattr(ctypes.CDLL(None), name, None)
    if function is not None:
        function(*values)
