"""A photographed sheet has no one shade: its paper is whatever lies smoothly round words."""

from collections.abc import Sequence
from functools import reduce

from PIL import Image, ImageChops, ImageFilter, ImageStat

from services.redaction.imaging.components import find_components
from services.redaction.imaging.pixels import DARK_GROUND, below, grown, opened
from services.redaction.readers.base.lines import Line, RawWord
from services.redaction.readers.marks.mark import get_box, pad_box
from services.redaction.readers.recognition.background import A_TEXT

_STEP = 14  # shades from one point to the next: light changes more slowly, an edge faster
_RUN, _THICK = 10, 5  # points to either side: of a rule's length, and of more than its width
_MOSTLY = 0.95  # of the area of a text
_SKIN = 0.8  # blue against red: paper has more
_EVEN = 8  # standard deviation of an area without words: an empty cell, the table


def is_dim(page: Image.Image, read: Sequence[RawWord]) -> bool:
    """Whether a page is as dark as a screen in its dark mode, and most words are darker still."""
    grey = page.convert("L")
    if ImageStat.Stat(grey).median[0] >= DARK_GROUND:
        return False
    words = [ImageStat.Stat(grey.crop(pad_box(get_box(word), 1))) for word in read]
    return 2 * sum(one.mean[0] < one.median[0] for one in words) > len(words)


def draw_loose_ink(page: Image.Image, read: Sequence[RawWord]) -> Image.Image | None:
    """A page in colour, one pixel to the point, as white with black for all that is no ground.

    None unless the words that were surely ``read`` are a text with little else among it.
    """
    if len(read) < A_TEXT:
        return None
    steps = ImageChops.difference(
        *(page.filter(one(3)) for one in (ImageFilter.MaxFilter, ImageFilter.MinFilter))
    )
    smooth, grey = below(reduce(ImageChops.lighter, steps.split()), _STEP), page.convert("L")
    words = Image.new("L", page.size)
    for word in read:
        words.paste(255, pad_box(get_box(word), 3))
    ground = words.copy()
    for area in find_components(opened(smooth, (_THICK // 2, _THICK // 2))):
        left, top, right, bottom = area.box
        own = Image.new("L", (right - left, bottom - top))
        for y, start, end in area.runs:
            own.paste(255, (start - left, y - top, end - left, y - top + 1))
        red, green, blue = ImageStat.Stat(page.crop(area.box).convert("RGB"), own).median
        if blue < green < red and blue < _SKIN * red:
            continue
        carries = ImageChops.darker(own, words.crop(area.box)).getbbox()
        is_wide = min(own.size) > 3 * _THICK
        if carries or (is_wide and ImageStat.Stat(grey.crop(area.box), own).stddev[0] < _EVEN):
            ground.paste(255, area.box, own)
    ink = ImageChops.invert(ground)
    rules = ImageChops.lighter(opened(ink, (_RUN, 0)), opened(ink, (0, _RUN)))
    rules = ImageChops.subtract(grown(rules, (2, 2)), opened(ink, (_THICK, _THICK)))
    plain = ImageChops.lighter(ground, rules)
    return (
        plain if ImageStat.Stat(plain.crop(Line(list(read)).box)).mean[0] > 255 * _MOSTLY else None
    )
