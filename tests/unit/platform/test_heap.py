"""Threads share two heaps, and what stands is not searched for rubbish."""

import platform
import subprocess
import sys

import pytest

_MANY = """
import ctypes, sys, threading
from shared.system.heap import share_heaps
if sys.argv[1] == "shared":
    share_heaps()
here = threading.Barrier(12)
def work():
    kept = ctypes.create_string_buffer(5000)
    here.wait()
threads = [threading.Thread(target=work) for _ in range(12)]
[thread.start() for thread in threads]
[thread.join() for thread in threads]
libc = ctypes.CDLL(None)
libc.fdopen.restype = ctypes.c_void_p
out = ctypes.c_void_p(libc.fdopen(1, b"w"))
libc.malloc_info(0, out)
libc.fflush(out)
"""


def heaps(how: str) -> int:
    """How many heaps a process with twelve threads has."""
    done = subprocess.run([sys.executable, "-c", _MANY, how], capture_output=True, check=True)
    return done.stdout.count(b"<heap nr=")


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="heaps are glibc's")
def test_twelve_threads_have_two_heaps() -> None:
    """Without asking for it there are more, so that the test can fail."""
    assert heaps("shared") <= 2 < heaps("each its own")


def test_what_stands_is_not_searched_again() -> None:
    """What a server is made of is left out, and what comes later is still looked through."""
    look = "import gc; from shared.system.heap import stand; stand(); print(gc.get_freeze_count(), gc.isenabled())"
    done = subprocess.run([sys.executable, "-c", look], capture_output=True, check=True, text=True)
    count, enabled = done.stdout.split()
    assert int(count) > 1000
    assert enabled == "True"


_QUIET = """
import threading, weakref
from shared.system.heap import stand
class Connection: pass
stand(tidy_seconds=0.01)
gone, closed = threading.Event(), Connection()
closed.itself = closed
weakref.finalize(closed, gone.set)
del closed
print(gone.wait(60))
"""


def test_a_quiet_process_lets_go_of_its_rubbish() -> None:
    """What only points to itself goes, although nothing new is made that would start a search."""
    done = subprocess.run([sys.executable, "-c", _QUIET], capture_output=True, check=True)
    assert done.stdout.strip() == b"True"
