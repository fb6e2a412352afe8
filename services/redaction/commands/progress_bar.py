"""A progress bar over the files of a command, on a terminal only."""

import sys
import threading
from typing import Self

from tqdm import tqdm


class ProgressBar:
    """Stands below the lines that a command prints, and goes when the command ends."""

    def __init__(self, files: int) -> None:
        self._shares = [0.0] * files
        tqdm.set_lock(threading.RLock())  # its own is for processes, and starts one to track it
        self._bar = tqdm(
            total=files,
            bar_format="[{bar}] {percentage:3.0f}%",
            ascii="-#",
            # A container's terminal may say that its size is 0, and tqdm would then draw nothing.
            ncols=37,
            nrows=24,
            leave=False,
            disable=not sys.stderr.isatty(),
        )

    def __enter__(self) -> Self:
        """Return the bar, which is drawn empty."""
        return self

    def __exit__(self, *_: object) -> None:
        """Take it away."""
        self._bar.close()

    def print_line(self, line: str) -> None:
        """Print a line above it."""
        self._bar.write(line, file=sys.stderr)

    def advance_file(self, number: int, share: float) -> None:
        """Note what share of a file, counted from 1, is done."""
        with self._bar.get_lock():
            self._shares[number - 1] = max(self._shares[number - 1], share)
            self._bar.n = sum(self._shares)
            self._bar.refresh()
