"""The verifier's fork server: loads the verifier once and forks it for every request.

It never sees a request, an edition or a register, and learns nothing from its children: each
starts from the same state and ends with its answer. That state is the loaded code and the glyphs
of the reference specimen (``reference_glyphs``).

Standard input is a socket for orders. Each kind of ``FORK`` brings one descriptor, the
child's channel, and is answered with its pid; ``END`` and a pid with its exit status. On the
channel come descriptors, one with each ``HANDLE``, then ``REQUEST`` and the JSON that ``__main__``
describes, in which an ``fd`` is a position among those descriptors. The report goes back on it.
"""

import gc
import json
import os
import signal
import socket
import sys
from collections.abc import Callable, Hashable
from contextlib import suppress
from functools import partial

from PIL import Image

from services.redaction.proof import planting
from services.redaction.proof.__main__ import NEW_OBJECTS, main
from services.redaction.proof.control import run_pixel_control
from services.redaction.proof.forking.reference_glyphs import read_reference
from services.redaction.proof.forking.wire import END, FORK_FOR_PAGES, FORK_FOR_PDF, HANDLE, NUMBER
from services.redaction.proof.recognition import ocr
from services.redaction.proof.recognition.libtesseract import load_library
from services.redaction.proof.verify import verify_files

_CRASHED = 70


def serve(control: socket.socket) -> None:
    """Follows orders until the caller closes its end; no child outlives that."""
    children: set[int] = set()
    known: frozenset[Hashable] = frozenset()
    prepared: set[bytes] = set()
    gc.freeze()
    gc.set_threshold(NEW_OBJECTS)
    try:
        while (got := socket.recv_fds(control, 1 + NUMBER.size, 1))[0]:
            order, given = got[0], got[1]
            if order[:1] == END:
                (pid,) = NUMBER.unpack(order[1:])
                children.remove(pid)
                control.send(NUMBER.pack(_end(pid)))
                continue
            if order in {FORK_FOR_PDF, FORK_FOR_PAGES} - prepared:
                load_library(ocr.available())
            if order == FORK_FOR_PDF and order not in prepared:
                known = _reference()
                _warm_up()
            if order == FORK_FOR_PAGES and order not in prepared:
                run_pixel_control()  # loads OpenCV, which starts no thread here
                Image.preinit()
                _hash_fonts()
                _warm_up()
            prepared.add(order)
            with socket.socket(fileno=given[0]) as channel:
                children.add(pid := _fork(partial(_answer, channel, known)))
            control.send(NUMBER.pack(pid))
    finally:
        for pid in children:
            _end(pid)


def _hash_fonts() -> None:
    from services.redaction.proof.pages.typed_pages import list_installed  # noqa: PLC0415 - loads OpenCV

    list_installed()


def _warm_up() -> None:
    """Verifies a made-up PDF, so that no child pays for first use of patterns and libraries."""
    files = [("control.pdf", planting.pdf())]
    verify_files(json.dumps(planting.REGISTER), files, edition=True, ocr=False)
    gc.freeze()


def _reference() -> frozenset[Hashable]:
    """Read in a child, which may have threads. If it fails, each edition's own glyphs are read."""
    engine = ocr.available()
    if engine is None:
        return frozenset()
    ours, theirs = socket.socketpair()

    def read() -> int:
        theirs.sendall(json.dumps(list(read_reference(engine))).encode())
        return 0

    with ours, ours.makefile("rb") as answers:
        with theirs:
            pid = _fork(read)
        answer = answers.read()
    return frozenset(json.loads(answer) if _end(pid) == 0 else ())


def _answer(channel: socket.socket, known: frozenset[Hashable]) -> int:
    handles: list[int] = []
    while (got := socket.recv_fds(channel, 1, 1))[0] == HANDLE:
        handles += got[1]
    # The channel stays open until the exit, so the caller's end of file comes after it.
    with channel.makefile("r") as requests, channel.makefile("w") as answers:
        return main(requests, answers, handles=handles, known=known)


def _fork(work: Callable[[], int]) -> int:
    """A child in a process group of its own, without the socket for orders."""
    pid = os.fork()
    if pid:
        with suppress(OSError):  # by both, so that there is a group whoever comes first
            os.setpgid(pid, pid)
        return pid
    status = _CRASHED
    try:
        os.setpgid(0, 0)
        os.dup2(os.open(os.devnull, os.O_RDONLY), sys.stdin.fileno())
        status = work()
    finally:
        os._exit(status)


def _end(pid: int) -> int:
    """Kills what is left of a child's group; the child's exit status."""
    with suppress(ProcessLookupError):
        os.killpg(pid, signal.SIGKILL)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


if __name__ == "__main__":
    serve(socket.socket(fileno=sys.stdin.fileno()))
