"""Where writing is on a page: a turned box round each line, printed or not, legible or not."""

import math
from collections.abc import Iterator
from itertools import product
from typing import NamedTuple, Self

import cv2
import numpy as np

from services.redaction.readers.recognition.ppocr import models
from services.redaction.readers.recognition.ppocr.models import Floats, Grey

DPI, FINE_DPI = 110.0, 160.0
_STEP, _TILE, _OVERLAP = 32, 1408, 128  # pixels; a tile bounds the memory
_LIKELY, _LIKELY_LINE, _UNCLIP = 0.3, 0.5, 1.6  # as the models' makers set them
_SHOWS = 16  # shades between the darkest and the lightest point of a place that is not blank
_TALL = 1.5  # of its width: a box so high is a line on its side


class LineBox(NamedTuple):
    """A line's middle, length and height in pixels, and its direction in degrees clockwise."""

    x: float
    y: float
    long: float
    high: float
    angle: float

    @property
    def quarters(self) -> int:
        """The quarter turns clockwise that set the line upright."""
        return round(-self.angle / 90) % 4

    def flip(self) -> Self:
        """The same, read from its other end."""
        return self._replace(angle=self.angle + 180)

    def map_to_page(self, width: int, height: int) -> Floats:
        """The matrix from a point in a picture of the line, of some size, to the page."""
        cos, sin = math.cos(math.radians(self.angle)), math.sin(math.radians(self.angle))
        turn = np.array([[cos, -sin], [sin, cos]]) * (self.long / width, self.high / height)
        corner = np.array([self.x, self.y]) - turn @ (width / 2, height / 2)
        return np.column_stack([turn, corner]).astype(np.float32)

    def cut(self, page: Grey, width: int, height: int) -> Grey:
        """A level picture of the line, of some size."""
        fine = max(width, round(self.long)), max(height, round(self.high))
        matrix = self.map_to_page(*fine)
        matrix[:, 2] += matrix[:, :2] @ (0.5, 0.5) - 0.5  # OpenCV counts from a pixel's middle
        flags = cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP
        level = cv2.warpAffine(page, matrix, fine, flags=flags, borderMode=cv2.BORDER_REPLICATE)
        return np.asarray(cv2.resize(level, (width, height), interpolation=cv2.INTER_AREA))


def find_lines(page: Grey, dpi: float, look: float = DPI) -> list[LineBox]:
    """The lines of a page; each runs to the right or downwards, whichever way it is meant.

    ``look`` is the resolution at which the model sees the page.
    """
    size = [max(round(side * look / dpi), 1) for side in page.shape[::-1]]
    how = cv2.INTER_AREA if dpi > look else cv2.INTER_CUBIC
    likely = _map_writing(np.asarray(cv2.resize(page, size, interpolation=how)))
    count, labels, stats, _ = cv2.connectedComponentsWithStats((likely > _LIKELY).astype(np.uint8))
    sums = np.bincount(np.asarray(labels, np.int32).ravel(), likely.ravel())
    means = sums / np.maximum(stats[:, 4], 1)
    found = []
    for label in (label for label in range(1, count) if means[label] >= _LIKELY_LINE):
        left, top, wide, high, _ = stats[label]
        down, across = np.nonzero(labels[top : top + high, left : left + wide] == label)
        points = np.column_stack([across + left + 0.5, down + top + 0.5])
        scale = np.divide(page.shape[::-1], size)
        found.append(_enclose((points * scale).astype(np.float32), dpi / look))
    return found


def _map_writing(page: Grey) -> Floats:
    """How likely each pixel is to lie in a line. Blank margins cost nothing."""
    likely = np.zeros(page.shape, np.float32)
    spread = cv2.morphologyEx(page, cv2.MORPH_GRADIENT, np.ones((5, 5), np.uint8))
    left, top, wide, high = cv2.boundingRect((spread > _SHOWS).astype(np.uint8))
    for down, across in product(_cut_tiles(top, high), _cut_tiles(left, wide)):
        tile = page[down, across]
        more = [(0, -side % _STEP) for side in tile.shape]
        found = models.detect(np.pad(tile, more, constant_values=int(np.median(tile))))
        own = found[: tile.shape[0], : tile.shape[1]]
        likely[down, across] = np.maximum(likely[down, across], own)
    return likely


def _cut_tiles(start: int, length: int) -> Iterator[slice]:
    first, end = max(start - _STEP, 0), start + length + _STEP
    for at in range(first, max(end - _OVERLAP, first + 1), _TILE - _OVERLAP) if length else ():
        yield slice(at, min(at + _TILE, end))


def _enclose(points: Floats, pixel: float) -> LineBox:
    """The line whose middle these points are: the model marks less than the letters take."""
    (x, y), (wide, high), angle = cv2.minAreaRect(points)
    while abs(angle) > 45:  # noqa: PLR2004 - the side that is nearer to level
        wide, high, angle = high, wide, angle - math.copysign(90, angle)
    wide, high = wide + pixel, high + pixel
    more = _UNCLIP * wide * high / (wide + high)
    wide, high = wide + more, high + more
    if high > _TALL * wide:
        return LineBox(x, y, high, wide, angle + 90)
    return LineBox(x, y, wide, high, angle if wide > _TALL * high else 0.0)
