"""A file for log lines that never stops the work it tells of, also while logs are rotated."""

import os
import signal
from contextlib import suppress
from pathlib import Path
from typing import TextIO

from shared.files.durable import write_all
from shared.observe.metrics import METRICS

_APPEND = os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_CLOEXEC


def outlive_rotation() -> None:
    """Let SIGHUP, which a rotation of logs sends, end neither this process nor what it starts.

    In a terminal the signal keeps its meaning: that was closed.
    """
    if not os.isatty(0):
        signal.signal(signal.SIGHUP, signal.SIG_IGN)


class LogFile:
    """A file that is begun anew where it was renamed or removed: nobody has to tell it.

    Until that succeeds, lines go where they went. Raises OSError where it cannot be opened.
    """

    def __init__(self, path: Path) -> None:
        self._path = path
        self._file = self._open()

    def write(self, text: str) -> None:
        """Write a line; raises OSError where there is no room."""
        if self._is_gone():
            with suppress(OSError):
                gone, self._file = self._file, self._open()
                os.close(gone)
        write_all(self._file, text.encode())

    def flush(self) -> None:
        """Nothing is held back."""

    def _open(self) -> int:
        return os.open(self._path, _APPEND, 0o600)

    def _is_gone(self) -> bool:
        try:
            return not os.path.samestat(self._path.stat(), os.fstat(self._file))
        except OSError:
            return True


class SteadyFile:
    """Writes what the disk takes; a line that it does not take is counted and given up.

    A full disk must not turn an answer into a defect because a line about it has no room. What has
    to be on record before anything happens is on the transparency log, not here.
    """

    def __init__(self, file: TextIO | LogFile) -> None:
        self._file = file

    def write(self, text: str) -> None:
        """Write a line, or count it as lost."""
        try:
            self._file.write(text)
        except OSError:
            METRICS.count(
                "lockgate_log_lines_lost_total",
                "Lines of the application log that were dropped because the disk was full.",
            )

    def flush(self) -> None:
        """Bring what was written to the file, if it can be."""
        with suppress(OSError):
            self._file.flush()
