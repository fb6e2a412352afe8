"""Measures ink without reading it. In all pictures here ink is white and paper is black."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from PIL import Image

Box = tuple[int, int, int, int]
_SMALL = 160  # points: enough to tell a degree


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
    return _spread(ink, across, down, lightest=True)


def erode(ink: Image.Image, across: int, down: int) -> Image.Image:
    """Each point as the darkest of those so far to either side of it."""
    return _spread(ink, across, down, lightest=False)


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
    import cv2  # noqa: PLC0415 - most typeset copies need neither
    import numpy as np  # noqa: PLC0415

    if ink.getbbox() is None:
        return
    _, labels, sizes, _ = cv2.connectedComponentsWithStatsWithAlgorithm(
        np.asarray(ink), 8, cv2.CV_32S, cv2.CCL_SAUF
    )
    for label, (left, top, wide, high, _) in enumerate(sizes.tolist()):
        if label and high >= least:
            own = labels[top : top + high, left : left + wide] == label
            yield _measure_axis(
                (left, top, left + wide, top + high), cv2.moments(own.view(np.uint8))
            )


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
    import cv2  # noqa: PLC0415 - as above
    import numpy as np  # noqa: PLC0415

    small = np.asarray(ink.reduce(max(1, max(ink.size) // _SMALL)))
    size = np.array(small.shape[::-1])

    def rows(degrees: float) -> list[float]:
        turn = cv2.getRotationMatrix2D(((size - 1) / 2).tolist(), degrees, 1)
        margin = np.ceil((np.abs(turn[:, :2]) @ size - size) / 2)
        turn[:, 2] += margin
        turned = cv2.warpAffine(small, turn, (size + 2 * margin).astype(int).tolist())
        return [0, *turned.sum(axis=1).tolist(), 0]

    rough = max(range(-90, 90, 5), key=lambda degrees: math.hypot(*rows(degrees)))
    return max(
        range(rough - 5, rough + 6),
        key=lambda degrees: math.hypot(*(a - b for a, b in pairwise(rows(degrees)))),
    )


def _spread(ink: Image.Image, across: int, down: int, *, lightest: bool) -> Image.Image:
    """Beyond the edges there is no ink."""
    import cv2  # noqa: PLC0415 - as above
    import numpy as np  # noqa: PLC0415

    if not all(ink.size):
        return ink.copy()
    cv2.setNumThreads(1)
    reach = np.ones((2 * down + 1, 2 * across + 1), np.uint8)
    how = cv2.MORPH_DILATE if lightest else cv2.MORPH_ERODE
    return Image.fromarray(cv2.morphologyEx(np.asarray(ink), how, reach, borderValue=0)).copy()


def _measure_axis(box: Box, moments: dict[str, float]) -> Component:
    """The axis is that of least inertia, with each point as a square."""
    xx, yy = (moments[name] + moments["m00"] / 12 for name in ("mu20", "mu02"))
    apart = math.hypot(xx - yy, 2 * moments["mu11"])
    slant = abs(math.degrees(math.atan2(2 * moments["mu11"], xx - yy))) / 2
    return Component(box, slant, math.sqrt((xx + yy + apart) / (xx + yy - apart)))


_PALEST_PAPER = 150


def paper_of(shown: Image.Image) -> int | None:
    """Of a page as it is shown, the commonest shade if that is light. None if it is not paper."""
    counts = shown.histogram()
    paper = max(range(256), key=counts.__getitem__)
    return paper if paper >= _PALEST_PAPER else None
