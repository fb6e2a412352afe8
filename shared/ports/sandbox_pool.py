"""Long-lived sandboxes whose program answers one question after another.

The program asks its caller for each question, emits one frame for it, and ends when it gets none.
"""

import atexit
import os
import threading
import time
import weakref
from collections.abc import Callable, Generator, Iterator
from typing import cast

from shared.domain.errors import Unavailable
from shared.ports.sandbox import Frame
from shared.ports.source import BytesSource, Source

Start = Callable[[Source], Iterator[Frame]]
"""Runs the program in a sandbox, on a source that holds no bytes and hands out the questions."""

_IDLE_SECONDS = 300.0
_QUESTIONS = 500  # for one process, whose limits hold for all of them together


class IdleTimer:
    """Calls ``end`` when it has not been restarted for five minutes."""

    def __init__(self, end: Callable[[], None]) -> None:
        self._end, self._due = end, 0.0
        self._thread: threading.Thread | None = None

    def restart(self) -> None:
        """Note that there was work."""
        self._due = time.monotonic() + _IDLE_SECONDS
        if not ((running := self._thread) and running.is_alive()):
            self._thread = thread = threading.Thread(target=self._wait, name="idle", daemon=True)
            thread.start()

    def _wait(self) -> None:
        while (left := self._due - time.monotonic()) > 0:
            time.sleep(left)
        self._thread = None
        self._end()


class _Questions(BytesSource):
    """The source from which one process takes its questions."""

    def __init__(self) -> None:
        super().__init__(b"")
        self.waiting: list[bytes] = []

    def answer(self, _request: bytes) -> bytes:
        """The waiting question, or nothing, at which the program ends."""
        return self.waiting.pop() if self.waiting else b""


class _Worker:
    """One process, which ends when nobody holds it any more."""

    def __init__(self, start: Start) -> None:
        self.left = _QUESTIONS
        self._questions = _Questions()
        self._frames = cast("Generator[Frame]", start(self._questions))

    def ask(self, question: bytes) -> Frame:
        """What the program answers; raises what the sandbox port names."""
        self.left -= 1
        self._questions.waiting = [question, question]  # after a crash it is run once more
        try:
            return next(self._frames)
        except StopIteration:
            raise Unavailable("sandbox-stopped", "The program ended early. Try again.") from None
        finally:
            self._questions.waiting = []

    def close(self) -> None:
        """End the process."""
        self._frames.close()


class SandboxPool:
    """At most ``size`` processes of one program, each started when it is first needed."""

    def __init__(self, size: int) -> None:
        self._idle: list[_Worker] = []
        self._room = threading.Semaphore(size)
        _pools.add(self)

    def ask(self, start: Start, question: bytes) -> Frame:
        """The program's answer, which is untrusted; raises what the sandbox port names.

        Waits while all processes are at work. One that was ended while it was idle is replaced.
        """
        with self._room:
            while worker := self._take_idle():
                try:
                    return self._ask(worker, question)
                except Unavailable:
                    continue
            return self._ask(_Worker(start), question)

    def close(self) -> None:
        """End the processes that are idle; the next question starts another."""
        while worker := self._take_idle():
            worker.close()

    def disown(self) -> None:
        """For a forked process, which must neither use its parent's workers nor end them."""
        _inherited.extend(self._idle)
        self._idle.clear()

    def _ask(self, worker: _Worker, question: bytes) -> Frame:
        answer = worker.ask(question)
        if worker.left:
            self._idle.append(worker)
            _idle_timer.restart()
        else:
            worker.close()
        return answer

    def _take_idle(self) -> _Worker | None:
        try:
            return self._idle.pop()
        except IndexError:
            return None


_pools: weakref.WeakSet[SandboxPool] = weakref.WeakSet()
_inherited: list[_Worker] = []


def _disown_workers() -> None:
    for pool in _pools:
        pool.disown()


@atexit.register
def _close_pools() -> None:
    """Later, while Python unloads its modules, a process cannot be ended in order."""
    for pool in list(_pools):
        pool.close()


_idle_timer = IdleTimer(_close_pools)
os.register_at_fork(after_in_child=_disown_workers)
