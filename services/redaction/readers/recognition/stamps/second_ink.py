"""Parts a page's print from a second ink, such as that of a stamp or a watermark.

A second ink has another colour than the print, or it is paler and has broader strokes. Where the
print hides it, it is taken to go on as it does nearby.
"""

from collections.abc import Sequence
from functools import reduce
from statistics import median
from typing import NamedTuple, cast

from PIL import Image, ImageChops, ImageFilter, ImageStat

from services.redaction.imaging.pixels import above, below, grown, opened
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.recognition.background import paper_of

SCALE = 2
"""Pixels to a point."""
RULE_REACH = 14
"""Pixels to either side: a straight line that runs on so far is a rule."""

_GRAIN = 4  # pixels to a cell of the ground
_GROUND_REACH = 15  # cells to either side: a shade that runs on so far is no letter
_SEEN = 36  # shades below the ground, from which anything is ink
_COLOURED = 30  # shades by which a colour differs from that of the print
_PALE = 0.8  # of the print's depth: a paler stroke may be of another ink
_STROKE = 0.6  # of the print's depth: its thin strokes are so deep too
_CLEARLY = 8  # of 255: so much more of the second ink than of paper is nearby
_SMEAR = 0.25  # of the print's own colour
_NEARBY = 2  # pixels
_RULE_SIDE = 4  # pixels from a rule's middle to the paper beside it


class Inks(NamedTuple):
    """Masks of a page. The ``coloured`` ink is a part of the ``second``."""

    print: Image.Image
    second: Image.Image
    coloured: Image.Image
    rules: Image.Image
    leaning_rules: Image.Image
    # This is in RGB, and the print is grey in it.
    depths: Image.Image

    def measure_tint(self, box: tuple[int, int, int, int], mask: Image.Image) -> float:
        """Return by how many shades the ink in a box differs from the print's colour on average.

        The ``mask`` is as large as the box, and says which of its pixels count.
        """
        if mask.getbbox() is None:
            return 0.0
        means = ImageStat.Stat(self.depths.crop(box), mask).mean
        return max(means) - min(means)

    def has_one_colour(self, box: tuple[int, int, int, int]) -> bool:
        """Return whether the coloured ink in a box is coloured as a whole.

        A screen gives black letters a red fringe and a blue one, which cancel each other.
        """
        return self.measure_tint(box, self.coloured.crop(box)) > _COLOURED


def part_inks(page: Image.Image, words: Sequence[RawWord]) -> Inks:
    """Return the inks of an upright RGB page. The surely read ``words`` show what its print is."""
    bands = page.split()
    depths = [_measure_depth(band) for band in bands]
    print_depths = [_measure_print(depth, words) for depth in depths]
    print_depth = min(print_depths)
    # After this the print is equally deep in red, green and blue, whatever its colour.
    balanced = [
        _multiply(depth, print_depth / own) for depth, own in zip(depths, print_depths, strict=True)
    ]
    inked = above(reduce(ImageChops.lighter, depths), _SEEN)
    deepest = max(print_depths)
    band = bands[print_depths.index(deepest)]
    # A black panel or a very large letter is its own ground, so this is measured from the paper.
    dark = below(band, paper_of(band) - _PALE * deepest)
    strokes = below(band, paper_of(band) - _STROKE * deepest)

    # Compression smears the colour of print that is not black.
    smear = _SMEAR * (deepest - print_depth)
    coloured = ImageChops.darker(above(_measure_colour(balanced), _COLOURED + smear), inked)
    beside_print = grown(dark, (1, 1))
    pale = opened(ImageChops.subtract(inked, beside_print), (1, 1))
    shown = ImageChops.lighter(coloured, pale)

    blur = ImageFilter.GaussianBlur(_NEARBY)
    paper = ImageChops.invert(inked)
    goes_on = above(ImageChops.subtract(shown.filter(blur), paper.filter(blur)), _CLEARLY)
    second = ImageChops.lighter(shown, ImageChops.darker(goes_on, inked))
    printed = ImageChops.subtract(strokes, grown(second, (1, 1)))
    grey = page.convert("L")
    rules = ImageChops.lighter(_find_rules(grey, 1, 0), _find_rules(grey, 0, 1))
    # A page is set level by its lines, so it is the upright rules that lean in a photograph.
    unbroken = ImageChops.invert(grown(second, (0, _RULE_SIDE)))
    leaning = ImageChops.lighter(
        _find_rules(grey, 0, 1, sway=_NEARBY), _find_rules(unbroken, 0, 1, sway=_NEARBY)
    )
    return Inks(printed, second, coloured, rules, leaning, Image.merge("RGB", balanced))


def _multiply(band: Image.Image, factor: float) -> Image.Image:
    return band.point(lambda level: round(level * factor))


def _measure_depth(band: Image.Image) -> Image.Image:
    """Return how far each pixel is below its ground: paper, a shadow, a shaded cell or a fill."""
    cells = band.reduce(_GRAIN)
    across = _close(cells, (1, 0))
    down = _close(cells, (0, 1))
    ground = ImageChops.darker(across, down)
    whole = (0, 0, band.width / _GRAIN, band.height / _GRAIN)
    return ImageChops.subtract(ground.resize(band.size, Image.Resampling.BILINEAR, whole), band)


def _close(cells: Image.Image, way: tuple[int, int]) -> Image.Image:
    """Return the shades without whatever is dark for only a short stretch in one direction."""
    for pick in (ImageChops.lighter, ImageChops.darker):
        reach = 0
        while step := min(reach + 1, _GROUND_REACH - reach):
            before = ImageChops.offset(cells, step * way[0], step * way[1])
            after = ImageChops.offset(cells, -step * way[0], -step * way[1])
            cells = pick(cells, pick(before, after))
            reach += step
    return cells


def _measure_print(depth: Image.Image, words: Sequence[RawWord]) -> float:
    """Return how deep the strokes of the usual word are."""
    deepest = []
    for word in words:
        box = (word.x0 * SCALE, word.y0 * SCALE, word.x1 * SCALE + 1, word.y1 * SCALE + 1)
        _, most = cast("tuple[int, int]", depth.crop(box).getextrema())
        deepest.append(most)
    return max(median(deepest), _SEEN)


def _measure_colour(depths: Sequence[Image.Image]) -> Image.Image:
    """Return how far the colours differ. The blur cancels the fringes that a scanner makes."""
    soft = [depth.filter(ImageFilter.BoxBlur(1)) for depth in depths]
    return ImageChops.subtract(reduce(ImageChops.lighter, soft), reduce(ImageChops.darker, soft))


def _find_rules(grey: Image.Image, across: int, down: int, sway: int = 0) -> Image.Image:
    """Return a mask of the long, thin lines in one direction, with their soft edges.

    A line may stray to either side by ``sway`` pixels.
    """
    before = ImageChops.offset(grey, _RULE_SIDE * down, _RULE_SIDE * across)
    after = ImageChops.offset(grey, -_RULE_SIDE * down, -_RULE_SIDE * across)
    thin = above(ImageChops.subtract(ImageChops.darker(before, after), grey), _SEEN / 2)
    widened = grown(thin, (sway * down, sway * across))
    long = opened(widened, (RULE_REACH * across, RULE_REACH * down))
    return grown(long, (_NEARBY, _NEARBY))
