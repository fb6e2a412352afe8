"""Runs the verifier in a fresh process, forked from a server that has loaded it.

One server serves all threads of this process and ends with it; a dead one is replaced.
"""

import os
import signal
import socket
import subprocess
import sys
import threading
import time
import weakref
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from services.redaction.proof.forking.wire import (
    END,
    FORK,
    FORK_FOR_PAGES,
    FORK_FOR_PDF,
    HANDLE,
    NUMBER,
    REQUEST,
)
from shared.ports.sandbox_pool import IdleTimer
from shared.system.cores import count_cores
from shared.system.priority import pass_on_priority, raise_oom_score

_ENDING_SECONDS = 5.0
_ENVIRONMENT = {
    "PYTHONUTF8": "1",
    "OPENBLAS_NUM_THREADS": "1",  # a process that forks has no threads
    # One page's pixels take the memory of the last, which is not asked of the kernel again.
    "MALLOC_MMAP_THRESHOLD_": str(16 << 20),
    "MALLOC_TRIM_THRESHOLD_": str(64 << 20),
}


class _ForkServer:
    """The server as its caller sees it; ends when nobody holds it any more."""

    def __init__(self) -> None:
        self.made_for = _surroundings()
        self._lock = threading.Lock()
        self._control, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        with theirs:
            try:
                self.process = subprocess.Popen(
                    [sys.executable, "-m", "services.redaction.proof.forking.server"],
                    stdin=theirs.fileno(),
                    stdout=subprocess.DEVNULL,
                    stderr=subprocess.DEVNULL,
                    cwd=Path(__file__).resolve().parents[4],
                    env={
                        "PATH": os.environ.get("PATH", os.defpath),
                        "LOCKGATE_CORES": str(count_cores()),
                        **_ENVIRONMENT,
                    },
                    start_new_session=True,  # Ctrl-C is for the service, which finishes its work
                )
            except OSError:
                self._control.close()
                raise
        weakref.finalize(self, _put_down, self.process, self._control, os.getpid())
        pass_on_priority(self.process.pid)
        raise_oom_score(self.process.pid)

    def ask(self, order: bytes, handles: Sequence[int], seconds: float) -> int | None:
        """The server's answer; None, and the server is gone, when it gives none."""
        with self._lock:
            try:
                self._control.settimeout(seconds)
                socket.send_fds(self._control, [order], handles)
                answer = self._control.recv(NUMBER.size)
            except ConnectionError:
                answer = b""
            except BaseException:  # a late answer would be taken for that to the next order
                self.process.kill()
                self.process.wait()
                raise
            if answer:
                return int(NUMBER.unpack(answer)[0])
            _end_process(self.process)
            return None


_lock = threading.Lock()
_current: list[_ForkServer] = []


def run(
    request: bytes, handles: Sequence[int], seconds: float, *, pdf: bool, pages: bool = False
) -> tuple[int, bytes]:
    """The exit status and the answer of one verifier; a negative status is a signal.

    An ``fd`` in the request is a position in ``handles``. ``pdf`` has the server read its
    reference specimen first, if it has not, and ``pages`` load what compares pixels. Raises
    TimeoutError, and OSError when no process can be started.
    """
    deadline = time.monotonic() + seconds
    server = _server()
    _idle_timer.restart()
    channel, theirs = socket.socketpair()
    with channel:
        with theirs:
            order = FORK_FOR_PDF if pdf else FORK_FOR_PAGES if pages else FORK
            pid = server.ask(order, [theirs.fileno()], seconds)
        if pid is None:
            return server.process.returncode, b""
        try:
            answer = _exchange(channel, request, handles, deadline)
        finally:
            status = server.ask(END + NUMBER.pack(pid), [], seconds)
    return (-signal.SIGTERM if status is None else status), answer


def close() -> None:
    """Ends the fork server once no verifier runs; the next run starts another."""
    with _lock:
        _current.clear()


_idle_timer = IdleTimer(close)


def _server() -> _ForkServer:
    with _lock:
        _current[:] = [
            one
            for one in _current
            if one.made_for == _surroundings() and one.process.poll() is None
        ] or [_ForkServer()]
        return _current[0]


def _surroundings() -> tuple[int, str, str | None]:
    """What a server is started with, and by whom."""
    return os.getpid(), sys.executable, os.environ.get("PATH")


def _exchange(
    channel: socket.socket, request: bytes, handles: Sequence[int], deadline: float
) -> bytes:
    answer = bytearray()
    with suppress(ConnectionError):  # the child is gone, and its status tells why
        channel.settimeout(_left(deadline))
        for handle in handles:
            socket.send_fds(channel, [HANDLE], [handle])
        channel.sendall(REQUEST + request)
        channel.shutdown(socket.SHUT_WR)
        while piece := channel.recv(1 << 16):
            answer += piece
            channel.settimeout(_left(deadline))
    return bytes(answer)


def _left(deadline: float) -> float:
    return max(deadline - time.monotonic(), 0.001)


def _put_down(process: subprocess.Popen[bytes], control: socket.socket, caller: int) -> None:
    if os.getpid() == caller:  # a fork of the caller has no say in it
        with suppress(OSError):
            control.shutdown(socket.SHUT_RDWR)  # also where such a fork still holds this end
        _end_process(process)
    control.close()


def _end_process(process: subprocess.Popen[bytes]) -> None:
    """Let it end by itself, so that its status tells why; one that lives on is killed."""
    try:
        process.wait(_ENDING_SECONDS)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()
