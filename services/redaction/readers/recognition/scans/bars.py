"""Covers and highlights taken off a scan before it is read.

Text recognition reads their edges as letters, and puts what follows them on another line.
"""

from PIL import Image, ImageChops, ImageStat

from services.redaction.imaging.components import draw_runs, find_components
from services.redaction.imaging.pixels import below, closed, grown, opened
from services.redaction.readers.marks.mark import pad_box

_THICK, _LINE, _BEYOND = 4, 22, 6  # points; the first to either side
_TINT, _LETTERS, _HIGHLIGHT = 20, 50, 140  # shades
_SOLID, _STRAY = 0.75, 0.003


def erase_bars(page: Image.Image, dpi: float) -> Image.Image:
    """A grey page with paper for each bar as high as a line; dark letters on it stay."""
    scale = dpi / 72
    size = (max(round(page.width / scale), 1), max(round(page.height / scale), 1))
    small = page.resize(size, Image.Resampling.BOX, reducing_gap=1.0)
    paper, clean = ImageStat.Stat(small).median[0], page.copy()
    tinted = below(small, paper - _TINT // 2)
    for bar in find_components(opened(tinted, (_THICK, _THICK))):
        x0, y0, x1, y1 = bar.box
        if min(x1 - x0, y1 - y0) > _LINE or bar.density < _SOLID:
            continue
        left, top, right, bottom = frame = pad_box(bar.box, 2 * _BEYOND)
        box = pad_box((left * scale, top * scale, right * scale, bottom * scale), 0)
        cut, mask = page.crop(box), closed(draw_runs(bar.runs, frame), (_THICK, _THICK))
        inner = ImageChops.invert(grown(ImageChops.invert(mask), (2, 2)))
        shades = cut.histogram(inner.resize(cut.size, Image.Resampling.NEAREST))
        ground, stray = ImageStat.Stat(shades).median[0], _STRAY * sum(shades)
        if ground >= paper - _TINT // 2 or sum(shades[ground + _LETTERS :]) > stray:
            continue
        solid = opened(below(small.crop(frame), ground + _LETTERS), (1, 1))
        tips = ImageChops.darker(solid, grown(mask, (_THICK, _THICK)))  # of a round pen
        where = grown(ImageChops.lighter(mask, tips), (1, 1)).resize(
            cut.size, Image.Resampling.NEAREST
        )
        if ground >= _HIGHLIGHT:
            bleached = [min(shade * paper // (ground - _TINT), paper) for shade in range(256)]
            clean.paste(cut.point(bleached), box, where)
        elif sum(shades[: max(ground - _LETTERS, 0)]) <= stray and _ends(small, bar.box, paper):
            clean.paste(paper, box, where)
    return clean


def _ends(page: Image.Image, box: tuple[int, int, int, int], paper: int) -> bool:
    """Whether a bar has paper at both ends, unlike the part of a band between two headings."""
    x0, y0, x1, y1 = box
    ends = [(x0 - _BEYOND, y0, x0, y1), (x1, y0, x1 + _BEYOND, y1)]
    if y1 - y0 > x1 - x0:  # the page may lie on its side
        ends = [(x0, y0 - _BEYOND, x1, y0), (x0, y1, x1, y1 + _BEYOND)]
    return all(ImageStat.Stat(page.crop(end)).median[0] > paper - _LETTERS for end in ends)
