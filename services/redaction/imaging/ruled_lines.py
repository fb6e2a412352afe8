"""The drawn lines of a page: cell borders and rules, told from letters, so that masks end at them.

A column of pixels that is dark from above a line of words to below it is a wall: no letter reaches
as far. A row of pixels that is dark from one end of a mask to the other is a rule. Where a mask has
no end but the page's, the rule must begin before it: an underline begins and ends with its words.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from PIL import Image

_DARK, _CONTRAST = 205, 20
_SAMPLE = 7  # every so many pixels tell the shade of the ground
_THICKEST = 4.0  # points: anything thicker is a shaded area, not a line
_SOLID = re.compile(b"[\x00-\x03]+")  # of 255: what rounding may leave of a solid line
_UNBROKEN = 24  # pixels: a row with so little light in it has a longer stretch without any

Box = tuple[int, int, int, int]


@dataclass(frozen=True, slots=True)
class Rule:
    """One row of pixels of a rule inside a mask, its soft edges included, with its shade."""

    box: Box
    shade: tuple[int, ...]


class Rules:
    """Looks for lines in a page's picture; positions in points unless said otherwise.

    ``around`` is how far above and below a line of words a wall must reach: further where the
    words' boxes hug their letters.
    """

    def __init__(self, image: Image.Image, dpi: float, around: float) -> None:
        self._image = image
        self._scale = dpi / 72
        self._around = around

    def walls(self, top: float, bottom: float) -> list[float]:
        """The middles of vertical lines that stand beside a line of words, from left to right."""
        s = self._scale
        upper, lower = int((top - self._around) * s), int((bottom + self._around) * s) + 1
        if upper < 0 or lower > self._image.height:
            return []
        if 0 not in _paper(self._image.crop((0, upper, self._image.width, upper + 1))):
            return []  # nothing comes from above, as beside most lines
        band = self._image.crop((0, upper, self._image.width, lower))
        return [(first + last + 1) / 2 / s for first, last in self._lines(band, across=True)]

    def floors(self, left: float, right: float) -> list[float]:
        """The middles of level lines that go through a stretch of the page, from top to bottom."""
        s = self._scale
        stretch = self._image.crop((int(left * s), 0, int(right * s) + 1, self._image.height))
        return [(first + last + 1) / 2 / s for first, last in self._lines(stretch, across=False)]

    def rules(self, mask: Box, solid: tuple[float, float]) -> list[Rule]:
        """Rules through a mask; they must be solid over a stretch, given in points."""
        left, top, right, bottom = self._inside(mask)
        start, end = max(int(solid[0] * self._scale), 0), int(solid[1] * self._scale)
        end = min(end, self._image.width)
        if end - start <= bottom - top or bottom <= top:
            return []
        found = []
        for first, last in self._lines(self._image.crop((start, top, end, bottom)), across=False):
            rows = self._image.crop((left, top + first, right, top + last + 1))
            seen = Image.frombytes("L", rows.size, _paper(rows).translate(_INVERSE)).getbbox()
            reach = left + seen[2] - 1 if seen is not None else left
            for at in range(max(first - 1, 0), min(last + 2, bottom - top)):
                row = self._image.crop((start, top + at, end, top + at + 1))
                found.append(Rule((left, top + at, reach, top + at), _lightest(row)))
        return found

    def _inside(self, box: Box) -> Box:
        wide, high = self._image.size
        return max(box[0], 0), max(box[1], 0), min(box[2], wide), min(box[3], high)

    def _lines(self, piece: Image.Image, *, across: bool) -> Iterator[tuple[int, int]]:
        """First and last column, or row, of each line that goes right through a piece."""
        grey, thickest = _grey(piece), _THICKEST * self._scale
        paper = _paper(grey)
        if not across and bytes(min(grey.width, _UNBROKEN)) not in paper:
            return
        for run in _SOLID.finditer(
            _narrowed(Image.frombytes("L", grey.size, paper), across=across)
        ):
            if run.end() - run.start() > thickest:
                continue
            low = max(run.start() - 2 * thickest, 0)
            high = min(run.end() + 2 * thickest, grey.width if across else grey.height)
            near = (low, 0, high, grey.height) if across else (0, low, grey.width, high)
            if _stands_out(grey.crop(near), across=across):
                yield run.start(), run.end() - 1


def _stands_out(near: Image.Image, *, across: bool) -> bool:
    """Whether a line is more than the grain of a shaded cell or a shadow.

    A mask that ended at such a line in the middle of a name would end with the name instead.
    """
    shades = sorted(near.tobytes()[::_SAMPLE])
    limit = shades[3 * len(shades) // 4] - _CONTRAST
    if limit >= _DARK:
        return True
    return bool(_SOLID.search(_narrowed(near.point(lambda v: 255 * (v >= limit)), across=across)))


def _narrowed(ink: Image.Image, *, across: bool) -> bytes:
    """How light each column, or each row, is on average: 0 where a line goes right through."""
    size = (ink.width, 1) if across else (1, ink.height)
    return ink.resize(size, Image.Resampling.BOX).tobytes()


def _paper(image: Image.Image) -> bytes:
    """The pixels as 0 for ink and 255 for paper; for small pieces much faster than ``point``."""
    return _grey(image).tobytes().translate(_PAPER)


def _grey(image: Image.Image) -> Image.Image:
    return image if image.mode == "L" else image.convert("L")


def _lightest(image: Image.Image) -> tuple[int, ...]:
    """The shade a rule is drawn in again: one for all of it, whatever crossed it."""
    return tuple(max(band.tobytes()) for band in image.split())


_PAPER = bytes(0 if level < _DARK else 255 for level in range(256))
_INVERSE = bytes(reversed(range(256)))
