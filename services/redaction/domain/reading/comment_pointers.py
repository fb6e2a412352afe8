"""The cell that the reader adds after a sheet's row to say which comments are on it."""

import re
from collections.abc import Sequence

_POINTER = re.compile(r"See comments? \d+(?:, \d+)*")


def write_pointer(numbers: Sequence[int]) -> str:
    """The cell for the comments with these numbers."""
    return f"See comment{'s' * (len(numbers) > 1)} {', '.join(map(str, numbers))}"


def drop_pointer(cells: list[str]) -> list[str]:
    """A row of a workbook with comments, as its sender wrote it."""
    return cells[:-1] if cells and _POINTER.fullmatch(cells[-1]) else cells
