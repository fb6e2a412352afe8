"""Takes out of a scanned page what is too faint to have been read or offered to a person.

The back of a sheet shows through, mirrored and pale, with every name on it. Text recognition passes
over it and so does the search for regions, but an eye reads it. What nobody has looked at must not
go out: it is replaced by the ground it stands on.
"""

from __future__ import annotations

from collections.abc import Iterable
from statistics import median
from typing import cast

from PIL import Image, ImageChops

from services.redaction.domain.reading import Page, Spot
from services.redaction.imaging.pixels import (
    above,
    dark_on_light,
    find_dark_grounds,
    grown,
    opened,
)

_FAINT, _MOST = 0.45, 80  # of the contrast of the page's words, and in shades at most
_GRAIN = 1.5  # points; five of them are wider than any stroke
_HALO = 0.5  # points of soft edge round what stays
_RULE = 20  # points to either side: a pale line so long is no writing
_SEEN = 12  # shades


def without_faint(image: Image.Image, dpi: float, page: Page, spots: Iterable[Spot]) -> Image.Image:
    """A recognised page with only its ink, its rules and its ``spots``, which a person decides."""
    printed = dark_on_light(image)
    clean = _without_faint(printed, dpi, page, spots)
    return clean if printed is image else ImageChops.invert(clean)


def _without_faint(
    image: Image.Image, dpi: float, page: Page, spots: Iterable[Spot]
) -> Image.Image:
    scale = dpi / 72
    ground = _ground(image, max(round(_GRAIN * scale), 1))
    depth = ImageChops.difference(ground.convert("L"), image.convert("L"))

    def pixels(x0: float, y0: float, x1: float, y1: float) -> tuple[int, int, int, int]:
        return int(x0 * scale), int(y0 * scale), int(x1 * scale) + 1, int(y1 * scale) + 1

    boxes = [pixels(word.x0, word.y0, word.x1, word.y1) for word in page.words]
    deepest = [cast("int", depth.crop(box).getextrema()[1]) for box in boxes]
    faint = min(_FAINT * median(deepest or [255]), _MOST)
    stays = above(depth, faint)
    for box, most, dark in zip(boxes, deepest, find_dark_grounds(image, boxes, scale), strict=True):
        if dark:  # light letters are not told from it
            stays.paste(255, box)
        elif faint < most < faint / _FAINT:  # in a shadow, or printed in grey
            stays.paste(above(depth.crop(box), _FAINT * most), box)
    halo, run = max(round(_HALO * scale), 1), round(_RULE * scale)
    stays, seen = grown(stays, (halo, halo)), above(depth, _SEEN)
    for reach in ((run, 0), (0, run)):
        stays = ImageChops.lighter(stays, opened(seen, reach))
    for spot in spots:
        stays.paste(255, pixels(spot.x0, spot.y0, spot.x1, spot.y1))
    return Image.composite(image, ground, stays)


def _ground(image: Image.Image, grain: int) -> Image.Image:
    """The page without its strokes: paper, shadows and shaded cells."""
    closed = image.reduce(grain)
    for pick in (ImageChops.lighter, ImageChops.darker):  # a rank filter takes ten times as long
        for x, y in ((1, 0), (0, 1)) * 2:
            closed = pick(closed, pick(*(ImageChops.offset(closed, n * x, n * y) for n in (1, -1))))
    whole = (0, 0, image.width / grain, image.height / grain)
    return closed.resize(image.size, Image.Resampling.BILINEAR, whole)
