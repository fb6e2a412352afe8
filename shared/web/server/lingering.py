"""Lingering close: what a client still sends after its answer is thrown away, by one thread.

A socket that is closed with bytes unread is reset, and the client loses the answer. A browser
reads the answer only once it has sent all of its file, which may take an hour.
"""

import select
import socket
import threading
import time
from contextlib import suppress
from dataclasses import dataclass

_MOST = 200  # connections; each is an open file, of which a process may have as few as 1,024
_PIECE = 256 * 1024
_SLICE_MS = 100


@dataclass(slots=True)
class _Closing:
    connection: socket.socket
    bytes_left: int
    heard: float


class Lingering:
    """Closes connections once their clients have ended, or sent nothing for ``pause`` seconds."""

    def __init__(self, pause: float) -> None:
        self._pause = pause
        self._open: dict[int, _Closing] = {}
        self._lock = threading.Lock()
        self._running = False

    def add(self, connection: socket.socket, most_bytes: int) -> None:
        """Take over a connection whose answer was sent. With too many, the oldest is closed."""
        with suppress(OSError):  # the client has gone, which reading will find
            connection.shutdown(socket.SHUT_WR)
        connection.setblocking(False)  # noqa: FBT003 - takes no keyword
        with self._lock:
            if len(self._open) >= _MOST:
                self._close(next(iter(self._open)))
            self._open[connection.fileno()] = _Closing(connection, most_bytes, time.monotonic())
            if not self._running:
                threading.Thread(target=self._run, name="lingering", daemon=True).start()
                self._running = True

    def close(self) -> None:
        """Close them all now."""
        with self._lock:
            for number in list(self._open):
                self._close(number)

    def _run(self) -> None:
        while True:
            poll = select.poll()
            with self._lock:
                for number, one in list(self._open.items()):
                    if time.monotonic() - one.heard > self._pause:
                        self._close(number)
                    else:
                        poll.register(number, select.POLLIN)
                if not self._open:
                    self._running = False
                    return
            for number, _ in poll.poll(_SLICE_MS):
                with self._lock:
                    if number in self._open and not _goes_on(self._open[number]):
                        self._close(number)

    def _close(self, number: int) -> None:
        self._open.pop(number).connection.close()


def _goes_on(one: _Closing) -> bool:
    """Throw away what has come; whether more is to be waited for."""
    try:
        size = len(one.connection.recv(_PIECE))
    except OSError as error:
        return isinstance(error, BlockingIOError)
    one.bytes_left -= size
    one.heard = time.monotonic()
    return size > 0 and one.bytes_left > 0
