"""Connected components of a picture: touching pixels of one value, found run by run."""

import re
from collections.abc import Iterable

from PIL import Image

_RUN = re.compile(rb"\xff+|([^\x00])\1*", re.DOTALL)

Run = tuple[int, int, int]
"""A row, and where some pixels begin and end in it."""


class Component:
    """Touching pixels of one ``value``: their ``runs`` from the top, ``box`` and ``count``."""

    def __init__(self, value: int, runs: list[Run]) -> None:
        rows, starts, ends = zip(*runs, strict=True)
        self.value, self.runs = value, runs
        self.box: tuple[int, int, int, int] = (min(starts), rows[0], max(ends), rows[-1] + 1)
        self.count: int = sum(ends) - sum(starts)

    @property
    def density(self) -> float:
        """How much of its box it fills."""
        x0, y0, x1, y1 = self.box
        return self.count / ((x1 - x0) * (y1 - y0))


def find_components(image: Image.Image) -> list[Component]:
    """The components of every value but 0 in a grey picture; corners touch too."""
    pixels, width = image.tobytes(), image.width
    runs: list[Run] = []
    values: list[int] = []
    parents: list[int] = []

    def find_root(at: int) -> int:
        while parents[at] != at:
            parents[at] = parents[parents[at]]
            at = parents[at]
        return at

    above, empty = 0, bytes(width)
    for y in range(image.height):
        row, first = pixels[y * width : (y + 1) * width], len(runs)
        for run in _RUN.finditer(row) if row != empty else ():
            (start, end), own = run.span(), len(runs)
            runs.append((y, start, end))
            values.append(row[start])
            parents.append(own)
            while above < first and runs[above][2] < start:
                above += 1
            for other in range(above, first):
                if runs[other][1] > end:
                    break
                if values[other] == values[own]:
                    parents[find_root(own)] = find_root(other)
        above = first
    groups: dict[int, list[Run]] = {}
    for at, one in enumerate(runs):
        groups.setdefault(find_root(at), []).append(one)
    return [Component(values[root], held) for root, held in groups.items()]


def draw_runs(runs: Iterable[Run], box: tuple[int, int, int, int]) -> Image.Image:
    """A mask of a box, white on some runs."""
    left, top, right, bottom = box
    mask = Image.new("L", (right - left, bottom - top))
    for y, start, end in runs:
        mask.paste(255, (start - left, y - top, end - left, y - top + 1))
    return mask
