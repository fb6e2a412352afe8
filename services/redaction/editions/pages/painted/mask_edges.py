"""Repairs what a mask cuts through: a shaded ground, and a ring drawn round a word.

Both are judged on the masked page, so that they can tell nothing of what is under a mask. Only the
sides of a shaded shape are taken from the source, since its top or bottom shows its width anyway.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import reduce

import numpy as np
from PIL import Image, ImageChops

from services.redaction.editions.pages.painted.styles import Colour
from services.redaction.imaging.pixels import below, grown
from services.redaction.imaging.ruled_lines import Box

_SAME = 12  # levels
_SHADED = re.compile(rb"\xff{4,}(?:\x00{1,12}\xff{2,})*")  # letters of the next line may cross it
_INK = 0.75  # of the paper's level
_SOLID = 0.75  # of its box: more ink than an arc has
_WIDEST = 20  # ems
_SIDE = 0.25  # of a mask's height: a round side has the ground in so much of its last column


def continue_ground(image: Image.Image, mask: Box, ground: Colour) -> list[Box]:
    """The parts of a mask that have this ground just above or below them."""
    left, top, right, bottom = max(mask[0], 0), mask[1], min(mask[2], image.width - 1), mask[3]
    parts = []
    for y in (top - 1, bottom + 1):
        if 0 <= y < image.height and left <= right:
            row = image.crop((left, y, right + 1, y + 1))
            apart = ImageChops.difference(row, Image.new(row.mode, row.size, ground)).split()
            same = below(reduce(ImageChops.lighter, apart), _SAME).tobytes()
            runs = [run.span() for run in _SHADED.finditer(same) if len(run[0]) > bottom - top]
            parts += [(left + start, top, left + end - 1, bottom) for start, end in runs]
    return parts


def reach_sides(source: Image.Image, part: Box, mask: Box, ground: Colour) -> Box:
    """Return a shaded part of a mask, widened to the sides of its shape and their soft edges.

    A shape with round corners is wider than the rows above and below the mask. A sliver of it that
    stayed white would be tinted again by a JPEG, and would then look like ink under a cover.
    """
    left, top, right, bottom = part
    corner = (bottom - top) // 2
    first = max(left - corner, mask[0], 0)
    last = min(right + corner, mask[2], source.width - 1)
    pixels = np.atleast_3d(np.asarray(source.crop((first, top, last + 1, bottom + 1)), np.int16))
    is_shaded = (np.abs(pixels - ground).max(axis=2) < _SAME).mean(axis=0) >= _SIDE
    while left > first and is_shaded[left - 1 - first]:
        left -= 1
    while right < last and is_shaded[right + 1 - first]:
        right += 1
    return max(left - 1, first), top, min(right + 1, last), bottom


def erase_rings(
    image: Image.Image,
    mask: Box,
    em: int,
    words: Sequence[Box],
    paper: Colour,
    *,
    named: bool,
    paste: Callable[[Colour, Box, Image.Image], None] | None = None,
) -> list[tuple[int, int]]:
    """Erase what is left of rings above and below a mask; return each ring's left and right.

    ``words`` are spared. An arc on one side only is erased if the line has ``named`` a ring.
    ``paste`` paints in the place of the image's own method.
    """
    left, top, right, bottom = max(mask[0], 0), mask[1], min(mask[2], image.width), mask[3] + 1
    if top < em or bottom + em > image.height or left >= right:
        return []
    upper = list(_find_arcs(image, (left, top - em, right, top), em - 1, words, paper))
    lower = list(_find_arcs(image, (left, bottom, right, bottom + em), 0, words, paper))
    rings = set()
    for own, others in ((upper, lower), (lower, upper)):
        for box, arc in own:
            facing = [other for other, _ in others if other[0] < box[2] and box[0] < other[2]]
            rings |= {(min(box[0], other[0]), max(box[2], other[2])) for other in facing}
            if facing or named:
                (paste or image.paste)(paper, box, arc)
    return sorted(rings)


def _find_arcs(
    image: Image.Image, band: Box, edge: int, words: Sequence[Box], paper: Colour
) -> Iterator[tuple[Box, Image.Image]]:
    """Strokes that leave the mask at row ``edge`` of a band and stay in it, with their pixels."""
    left, top, right, bottom = band
    level, em = _INK * min(paper), bottom - top
    if min(image.crop((left, top + edge, right, top + edge + 1)).tobytes()) >= level:
        return
    ink = below(reduce(ImageChops.darker, image.crop(band).split()), level)
    for x0, y0, x1, y1 in words:
        if y0 < bottom and top < y1:
            ink.paste(0, (x0 - left, y0 - top, x1 - left, y1 - top))
    unseen = {divmod(hit.start(), ink.width) for hit in re.finditer(b"\xff", ink.tobytes())}
    for start in sorted(point for point in unseen if point[0] == edge):
        stroke = [start]
        for y, x in stroke:
            near = unseen & {(y + dy, x + dx) for dy in (-1, 0, 1) for dx in (-1, 0, 1)}
            unseen -= near
            stroke += near
        ys, xs = zip(*stroke, strict=True)
        wide, high = max(xs) - min(xs) + 1, max(ys) - min(ys) + 1
        straight = len(stroke) > _SOLID * wide * high and wide > 2 * em
        if high < em and em / 2 < wide < _WIDEST * em and not straight:
            x0, y0 = min(xs) - 2, min(ys) - 2
            arc = Image.new("L", (wide + 4, high + 4))
            for y, x in stroke:
                arc.putpixel((x - x0, y - y0), 255)
            box = (left + x0, top + y0, left + x0 + arc.width, top + y0 + arc.height)
            yield box, grown(arc, (2, 2))
