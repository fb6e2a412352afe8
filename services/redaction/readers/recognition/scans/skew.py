"""By how much the lines of a scan slope.

Hardly any sheet goes through a scanner straight. Masks are level, so on a page that slopes by one
degree a mask cuts into the lines above and below; from four degrees on little is recognised.

The page's ink is added up along rows of every slope (a projection profile): where the slope is that
of the lines, full rows and empty ones follow each other most sharply. Where no slope stands out, as
on a photograph of a room, the page stays as it is.
"""

import math
from array import array
from operator import mul, sub
from statistics import median

from PIL import Image, ImageChops, ImageFilter

from services.redaction.domain.reading.model import MOST_TILT
from services.redaction.imaging.pixels import above
from services.redaction.readers.base.turning import Turn

_LONG_SIDE = 1200  # pixels: A4 at about 100 dots per inch
_STRIPS = 64
_AROUND, _INK = 8, 20  # pixels and shades: ink is darker than what is around it, shadows are not
_COARSE, _FINE = 0.5, 0.05  # degrees
_LEAST = 0.15  # degrees: a point and a half over a line
_STANDS_OUT, _GAIN = 2.0, 1.1  # times as sharp as at most slopes, and as it lies
_MOST_GROWTH = 1.8  # of its area: a long strip of paper would be mostly corners


def tilt_of(page: Image.Image) -> float:
    """Degrees clockwise that level the lines of a grey page, also of one on its side; else 0."""
    small = page.reduce(max(round(max(page.size) / _LONG_SIDE), 1))
    if min(small.size) < _STRIPS:
        return 0.0
    darker = ImageChops.subtract(small.filter(ImageFilter.BoxBlur(_AROUND)), small)
    ink = above(darker, _INK)
    ways = (_Rows(ink), _Rows(ink.transpose(Image.Transpose.ROTATE_90)))
    _, tilt = max(rows.sharpest() for rows in ways)
    width, height = Turn(tilt=tilt).size(page.size)
    return tilt if width * height <= _MOST_GROWTH * page.width * page.height else 0.0


class _Rows:
    """The ink of a page in narrow strips, which are slid up and down against each other."""

    def __init__(self, ink: Image.Image) -> None:
        self._wide = ink.width / _STRIPS
        self._strips = ink.resize((_STRIPS, ink.height), Image.Resampling.BOX).convert("F")

    def sharpest(self) -> tuple[float, float]:
        """How sharp the rows are at their best, and the tilt there if it is worth levelling."""
        tried = {tilt: self._sharpness(tilt) for tilt in _steps(0.0, MOST_TILT - _COARSE, _COARSE)}
        near = _steps(max(tried, key=tried.__getitem__), _COARSE, _FINE)
        best, tilt = max((self._sharpness(tilt), tilt) for tilt in near)
        clear = best > max(_STANDS_OUT * median(tried.values()), _GAIN * tried[0.0])
        return best, tilt if clear and abs(tilt) >= _LEAST else 0.0

    def _sharpness(self, tilt: float) -> float:
        step = math.tan(math.radians(tilt)) * self._wide
        room = math.ceil(abs(step) * _STRIPS / 2)
        high = self._strips.height + 2 * room
        # Whole pixels: what is blended would be less sharp at every slope but none.
        slid = self._strips.transform(
            (_STRIPS, high), Image.Transform.AFFINE, (1, 0, 0, -step, 1, step * _STRIPS / 2 - room)
        )
        rows = array("f", slid.reduce((_STRIPS, 1)).tobytes())
        jumps = list(map(sub, rows[2:], rows))
        return float(sum(map(mul, jumps, jumps))) * self._wide**2


def _steps(middle: float, reach: float, step: float) -> list[float]:
    count = round(reach / step)
    return [round(middle + at * step, 2) for at in range(-count, count + 1)]
