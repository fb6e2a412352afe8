"""A progress bar over the files of a command, on a terminal only."""

import sys
import threading
from typing import Self

import click

_WIDTH = 30
_CLEAR_LINE = "\r\x1b[K"


class ProgressBar:
    """Stands below the lines that a command prints, and goes when the command ends."""

    def __init__(self, files: int) -> None:
        self._shares = [0.0] * files
        self._lock = threading.Lock()
        self._shown = sys.stderr.isatty()

    def __enter__(self) -> Self:
        """Draw it empty."""
        self._draw()
        return self

    def __exit__(self, *_: object) -> None:
        """Take it away."""
        with self._lock:
            self._clear()
            self._shown = False

    def print_line(self, line: str) -> None:
        """Print a line above it."""
        with self._lock:
            self._clear()
            click.echo(line, err=True)
            self._draw()

    def advance_file(self, number: int, share: float) -> None:
        """Note what share of a file, counted from 1, is done."""
        with self._lock:
            self._shares[number - 1] = max(self._shares[number - 1], share)
            self._draw()

    def _clear(self) -> None:
        if self._shown:
            click.echo(_CLEAR_LINE, nl=False, err=True)

    def _draw(self) -> None:
        if self._shown:
            done = sum(self._shares) / len(self._shares)
            bar = "#" * round(_WIDTH * done)
            click.echo(f"{_CLEAR_LINE}[{bar:-<{_WIDTH}}] {done:4.0%}", nl=False, err=True)
