"""Shows the person at a command that a long step is still at work.

It needs only Python's own library, because ``make`` uses it before anything is installed.
"""

import shutil
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Self, TextIO

_TERMINAL_SECONDS = 1.0
_PIPED_SECONDS = 5.0
_LOOK_SECONDS = 0.2


class Progress:
    """While it is entered, it says what is being done whenever nothing else has been said lately.

    A terminal gets one line that is rewritten each second. A pipe or a file gets a new line every
    five seconds. The caller may change ``doing`` at any time.
    """

    def __init__(self, doing: str, stream: TextIO | None = None) -> None:
        self.doing = doing
        self._stream = stream or sys.stderr
        self._in_place = self._stream.isatty()
        self._started = self._spoke_at = time.monotonic()
        self._shown_length = 0
        self._turn = threading.Lock()
        self._ended = threading.Event()
        self._watcher = threading.Thread(target=self._watch, name="progress", daemon=True)

    def __enter__(self) -> Self:
        self._watcher.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._ended.set()
        self._watcher.join()
        self._erase()

    @property
    def seconds(self) -> float:
        """Return how long the work has taken so far."""
        return time.monotonic() - self._started

    @contextmanager
    def making_way(self) -> Iterator[None]:
        """Keep out of the way while the caller prints whole lines of its own."""
        with self._turn:
            self._erase()
            yield
            self._spoke_at = time.monotonic()

    def _watch(self) -> None:
        longest_silence = _TERMINAL_SECONDS if self._in_place else _PIPED_SECONDS
        while not self._ended.wait(_LOOK_SECONDS):
            if time.monotonic() - self._spoke_at >= longest_silence:
                with self.making_way():
                    self._show()

    def _show(self) -> None:
        # A line that wraps could not be erased.
        line = f"{self.seconds:6.1f} s  {self.doing} ..."[: shutil.get_terminal_size().columns - 1]
        if self._in_place:
            self._shown_length = len(line)
        print(line, end="" if self._in_place else "\n", file=self._stream, flush=True)

    def _erase(self) -> None:
        if self._shown_length:
            print(f"\r{' ' * self._shown_length}\r", end="", file=self._stream, flush=True)
            self._shown_length = 0
