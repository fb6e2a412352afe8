"""Measures ink without reading it. In all pictures here ink is white and paper is black."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from PIL import Image, ImageChops

Box = tuple[int, int, int, int]
_Run = tuple[int, int, int]  # row, first column, column after the last
_SMALL = 160  # points: enough to tell a degree
_INKED = re.compile(rb"[^\0]+")


@dataclass(frozen=True, slots=True)
class Component:
    """Ink that hangs together: how far it runs from level (0 to 90 degrees), and how slim it is."""

    box: Box
    slant: float
    slim: float


def above(picture: Image.Image, level: float) -> Image.Image:
    """White where the picture is lighter than the level, else black."""
    return picture.point([255 * (shade > level) for shade in range(256)])


def dilate(ink: Image.Image, across: int, down: int) -> Image.Image:
    """Each point as the lightest of those so far to either side of it."""
    return _spread(ink, across, down, ImageChops.lighter)


def erode(ink: Image.Image, across: int, down: int) -> Image.Image:
    """Each point as the darkest of those so far to either side of it."""
    return _spread(ink, across, down, ImageChops.darker)


def opening(ink: Image.Image, across: int, down: int) -> Image.Image:
    """Only the ink that reaches so far to either side of some point."""
    return dilate(erode(ink, across, down), across, down)


def closing(ink: Image.Image, across: int, down: int) -> Image.Image:
    """The ink without its gaps of up to twice so many points."""
    return erode(dilate(ink, across, down), across, down)


def enlarged(small: Image.Image, by: tuple[int, int], size: tuple[int, int]) -> Image.Image:
    """A picture that was reduced, in its first size again."""
    return small.resize(size, Image.Resampling.NEAREST, (0, 0, size[0] / by[0], size[1] / by[1]))


def connected_components(ink: Image.Image, least: int) -> Iterator[Component]:
    """Every piece of ink that hangs together and is at least so many points high."""
    pixels, wide = ink.tobytes(), ink.width
    runs: list[_Run] = []
    leader: list[int] = []

    def first(at: int) -> int:
        while leader[at] != at:
            leader[at] = leader[leader[at]]
            at = leader[at]
        return at

    over = 0
    for row in range(ink.height):
        begun = len(runs)
        for hit in _INKED.finditer(pixels[row * wide : (row + 1) * wide]):
            start, end = hit.span()
            leader.append(len(runs))
            while over < begun and runs[over][2] < start:
                over += 1
            for other in range(over, begun):
                if runs[other][1] > end:
                    break
                leader[first(len(runs))] = first(other)
            runs.append((row, start, end))
        over = begun
    together: dict[int, list[_Run]] = {}
    for at, run in enumerate(runs):
        together.setdefault(first(at), []).append(run)
    return (_component(own) for own in together.values() if own[-1][0] - own[0][0] + 1 >= least)


def spans(profile: Sequence[int], gap: int) -> Iterator[tuple[int, int]]:
    """Stretches with ink, those nearer than the gap as one."""
    inked = [at for at, level in enumerate(profile) if level]
    if not inked:
        return
    start = inked[0]
    for last, at in pairwise(inked):
        if at - last > gap:
            yield start, last + 1
            start = at
    yield start, inked[-1] + 1


def profile(ink: Image.Image) -> list[float]:
    """How much ink each row has."""
    means = ink.convert("F").resize((1, ink.height), Image.Resampling.BOX)
    return [mean * ink.width for mean in memoryview(means.tobytes()).cast("f")]


def direction(ink: Image.Image) -> float:
    """By how many degrees the ink must be turned to fall into level lines.

    Roughly, where it crowds into the fewest rows; exactly, where these have the sharpest edges.
    Edges alone would settle on the stems of the letters.
    """
    small = ink.reduce(max(1, max(ink.size) // _SMALL))

    def rows(degrees: float) -> list[float]:
        return [0, *profile(small.rotate(degrees, Image.Resampling.BILINEAR, expand=True)), 0]

    rough = max(range(-90, 90, 5), key=lambda degrees: math.hypot(*rows(degrees)))
    return max(
        range(rough - 5, rough + 6),
        key=lambda degrees: math.hypot(*(a - b for a, b in pairwise(rows(degrees)))),
    )


def _spread(
    ink: Image.Image, across: int, down: int, choose: Callable[..., Image.Image]
) -> Image.Image:
    """By copies shifted ever further: the library's own filters take seconds for a page."""
    made = ink.crop((-across, -down, ink.width + across, ink.height + down))
    for reach, (x, y) in ((across, (1, 0)), (down, (0, 1))):
        done = 1
        while step := min(done, 2 * reach + 1 - done):
            made = choose(made, made.crop((x * step, y * step, *made.size)))
            done += step
    return made


def _component(runs: list[_Run]) -> Component:
    """The axis is that of least inertia."""
    area = x = y = xx = yy = xy = 0.0
    for row, start, end in runs:
        size, middle = end - start, (start + end) / 2
        area, x, y = area + size, x + size * middle, y + size * row
        xx += size * (middle**2 + size**2 / 12)
        yy += size * (row**2 + 1 / 12)
        xy += size * middle * row
    xx, yy, xy = xx - x * x / area, yy - y * y / area, xy - x * y / area
    apart = math.hypot(xx - yy, 2 * xy)
    box = (min(run[1] for run in runs), runs[0][0], max(run[2] for run in runs), runs[-1][0] + 1)
    slant = abs(math.degrees(math.atan2(2 * xy, xx - yy))) / 2
    return Component(box, slant, math.sqrt((xx + yy + apart) / (xx + yy - apart)))
