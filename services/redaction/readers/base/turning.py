"""Setting upright a page that lay askew in a scanner: its pixels, its size and boxes on it."""

import math
from typing import NamedTuple

from PIL import Image, ImageStat

from services.redaction.readers.base.lines import Box

Size = tuple[float, float]
_FINE = 6_000_000  # pixels: from here on nobody sees the blur of the faster way


class Turn(NamedTuple):
    """What sets a page upright: ``tilt`` degrees and then ``quarters`` turns, both clockwise.

    Nothing of the page is cut off: it grows by the corners that a tilt brings in.
    """

    quarters: int = 0
    tilt: float = 0.0

    def size(self, size: Size) -> Size:
        """Width and height of a page afterwards."""
        across, down = self._grown(size)
        return (down, across) if self.quarters % 2 else (across, down)

    def box(self, box: Box, size: Size) -> Box:
        """The smallest box that afterwards holds a box on a page of that ``size``."""
        if self == Turn():
            return box
        cos, sin = _cos_sin(self.tilt + 90 * self.quarters)
        width, height = self.size(size)
        corners = [(x - size[0] / 2, y - size[1] / 2) for x in box[::2] for y in box[1::2]]
        across = [width / 2 + x * cos - y * sin for x, y in corners]
        down = [height / 2 + x * sin + y * cos for x, y in corners]
        return min(across), min(down), max(across), max(down)

    def image(self, image: Image.Image) -> Image.Image:
        """A grey or RGB page afterwards; new corners have the shade of its paper."""
        if self.tilt:
            image = self._levelled(image)
        return image.rotate(-90 * self.quarters, expand=True) if self.quarters else image

    def _levelled(self, image: Image.Image) -> Image.Image:
        cos, sin = _cos_sin(self.tilt)
        width, height = map(round, self._grown(image.size))
        left = (image.width - width * cos - height * sin) / 2
        top = (image.height + width * sin - height * cos) / 2
        return image.transform(
            (width, height),
            Image.Transform.AFFINE,
            (cos, sin, left, -sin, cos, top),
            Image.Resampling.BILINEAR if width * height > _FINE else Image.Resampling.BICUBIC,
            fillcolor=tuple(ImageStat.Stat(image).median),
        )

    def _grown(self, size: Size) -> Size:
        cos, sin = _cos_sin(abs(self.tilt))
        return size[0] * cos + size[1] * sin, size[0] * sin + size[1] * cos


def _cos_sin(degrees: float) -> tuple[float, float]:
    return math.cos(math.radians(degrees)), math.sin(math.radians(degrees))
