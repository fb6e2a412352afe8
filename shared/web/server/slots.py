"""Which requests may keep a thread of the web server waiting for their client.

The server has one thread for each request, from its first byte to its last. So that slow clients
cannot take them all, a request needs a slot to wait for longer than a moment:

    who                                    slots                     when there is none
    uploads and downloads                  half of the threads       503 before it begins
    any other request whose client is slow a quarter of the threads  503, or the answer is cut
    a call of another service              a thread is added for it  it waits all the same

The last quarter stays for requests that wait for nobody.
"""

import math
import socket
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

from shared.domain.errors import Unavailable
from shared.observe.metrics import METRICS

CLIENT = "lockgate.client"
"""Where a request's ``ClientSocket`` stands in its WSGI environment."""
_SLICE = 0.25  # seconds after which a waiting thread looks whether the server stops
_MESSAGES = {
    "transfers-busy": (
        "Lockgate is busy with other uploads and downloads. Wait a minute, then go back and try "
        "again."
    ),
    "request-stalled": (
        "What you sent did not arrive in full. Check your connection, then go back and send it "
        "again."
    ),
}


class Slots:
    """The slots of one server. ``add_thread`` gives it one more thread, for good."""

    def __init__(self, threads: int, add_thread: Callable[[], None]) -> None:
        self.transfers = threading.BoundedSemaphore(max(1, threads // 2))
        self.slow = threading.BoundedSemaphore(max(1, threads // 4))
        self.deadline = math.inf
        """From when on no client is waited for, by the monotonic clock."""
        self._add_thread = add_thread
        self._added = threading.Semaphore(0)
        self._lock = threading.Lock()

    def for_service(self) -> threading.Semaphore:
        """Take the slot of a thread that was added, adding one if none is free."""
        if not self._added.acquire(blocking=False):
            with self._lock:
                if self.deadline == math.inf:  # else it would miss the call to stop
                    self._add_thread()
        return self._added

    def close(self, seconds: float) -> None:
        """The server stops: clients are waited for so many seconds more."""
        with self._lock:
            self.deadline = time.monotonic() + seconds


class ClientSocket(socket.socket):
    """A client's connection, which waits ``grace`` seconds in all without a slot.

    Where it can wait no longer, reading a body raises Unavailable ``request-stalled``, which passes
    through the application, and anything else raises TimeoutError, which the server knows.
    """

    def __init__(self, accepted: socket.socket, slots: Slots, grace: float) -> None:
        super().__init__(accepted.family, accepted.type, accepted.proto, accepted.detach())
        self._slots, self._grace = slots, grace
        self._held = ExitStack()
        self._has_slot = self._of_service = self._in_body = False
        self._pause = self._grace_left = grace
        self.given_up = False
        """Whether the request was refused or broke off: the connection is of no more use."""

    def begin(self, pause: float, *, body: bool = False) -> None:
        """Begin a part of a request afresh; with a slot, a byte may take ``pause`` seconds."""
        self.release()
        self._pause, self._grace_left, self._in_body = pause, self._grace, body

    def begin_draining(self) -> None:
        """Begin to read what nobody needs: for the grace if a slot is free, else what is there."""
        self.begin(0.0)
        self._grace_left = self._grace if self._take(self._slots.slow) else 0.0

    def release(self) -> None:
        """Give back the slot, if there is one."""
        self._held.close()
        self._has_slot = self._of_service = False

    def admit_transfer(self) -> None:
        """Take a slot for an upload or a download; raises Unavailable ``transfers-busy``."""
        self.release()
        if not self._take(self._slots.transfers):
            raise self._give_up("transfers-busy")

    def admit_service(self) -> None:
        """The client is another service: it is never turned away, and takes nobody's slot."""
        self.release()
        self._of_service = True

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        """Receive what there is, waiting as long as this request may."""
        try:
            return self._waiting(super().recv_into, buffer, nbytes, flags)
        except TimeoutError as error:
            if not self._in_body:
                raise
            raise self._give_up("request-stalled") from error

    def send(self, data: Any, flags: int = 0) -> int:
        """Send what there is room for, waiting as long as this request may."""
        try:
            return self._waiting(super().send, data, flags)
        except TimeoutError:
            self._count("answer-stalled")
            raise

    def _waiting(self, call: Callable[..., int], *arguments: Any) -> int:
        began = time.monotonic()
        while True:
            now = time.monotonic()
            left = max(self._grace_left, began + self._pause - now if self._has_slot else 0.0)
            self.settimeout(max(0.0, min(left, _SLICE, self._slots.deadline - now)))
            try:
                return call(*arguments)
            except TimeoutError, BlockingIOError:
                over = left <= 0 and (self._has_slot or not self._find_slot())
                if over or now >= self._slots.deadline:
                    raise TimeoutError("timed out") from None  # the words that cheroot looks for
            finally:
                self._grace_left -= time.monotonic() - now

    def _find_slot(self) -> bool:
        if self._of_service:
            self._hold(self._slots.for_service())
        return self._has_slot or self._take(self._slots.slow)

    def _take(self, slots: threading.Semaphore) -> bool:
        if slots.acquire(blocking=False):
            self._hold(slots)
        return self._has_slot

    def _hold(self, slots: threading.Semaphore) -> None:
        self._held.callback(slots.release)
        self._has_slot = True

    def _give_up(self, code: str) -> Unavailable:
        self._count(code)
        return Unavailable(code, _MESSAGES[code])

    def _count(self, reason: str) -> None:
        self.given_up = True
        METRICS.count(
            "lockgate_http_given_up_total",
            "Requests that Lockgate gave up because of slow clients. The `reason` is "
            "`transfers-busy`, `request-stalled` or `answer-stalled`.",
            reason=reason,
        )
