"""Hashes of the pictures on a page, by which the same picture is known elsewhere in its case."""

import hashlib
import math
from collections.abc import Callable, Iterable

from PIL import Image, ImageChops

from services.redaction.domain.reading.model import SpotKind
from services.redaction.readers.base.assemble import Found

DPI = 150
"""That of a copy's pages, so that equal hashes mean that recipients see the same."""
_MOST_PIXELS = 16_000_000
_PICTURES = frozenset(
    {SpotKind.PICTURE, SpotKind.FACE, SpotKind.SIGNATURE, SpotKind.LOGO, SpotKind.CODE}
)


def hash_pictures(
    found: Iterable[Found],
    size: tuple[float, float],
    pixels: float,
    draw: Callable[[], Image.Image],
) -> dict[Found, str]:
    """A hash of every pixel of each picture, but for a margin of pure white.

    ``draw`` gives the upright page of ``size`` points in RGB, with about so many ``pixels``. A very
    large page and a blank region get no hash, and so are decided by themselves.
    """
    pictures = [one for one in found if one[1] in _PICTURES]
    if not pictures or pixels > _MOST_PIXELS:
        return {}
    page, hashes = draw(), {}
    across, down = page.width / size[0], page.height / size[1]
    for one in pictures:
        x0, y0, x1, y1 = one[0]
        left, top = max(0, math.floor(x0 * across)), max(0, math.floor(y0 * down))
        right, bottom = (
            min(page.width, math.ceil(x1 * across)),
            min(page.height, math.ceil(y1 * down)),
        )
        region = page.crop((left, top, max(left, right), max(top, bottom)))
        if inked := ImageChops.invert(region).getbbox():
            region = region.crop(inked)
            hashes[one] = hashlib.sha256(repr(region.size).encode() + region.tobytes()).hexdigest()
    return hashes
