"""What words stand on where it is not white paper: a shadow, a shaded cell, a dark heading.

None of this changes what anybody is shown: it lets text recognition read such words, and
keeps their ground from being taken for a picture.
"""

from collections.abc import Callable, Sequence
from functools import reduce
from itertools import compress, islice
from operator import sub
from typing import cast

from PIL import Image, ImageChops, ImageFilter, ImageStat

from services.redaction.imaging.pixels import (
    DARK_GROUND,
    above,
    below,
    closed,
    find_rings_below,
    grown,
    opened,
    shades_around,
)
from services.redaction.readers.base.lines import Line, RawWord

A_TEXT = 20
"""So many words show what the paper of their page looks like."""
_GRAIN, _CELL = 3, 12  # points: between lines there is paper so wide; light is judged by so much
_FADE = 6  # shades from cell to cell: a shadow comes no faster, a picture's edge does
_DIMMEST, _UNEVEN = 110, 30
_SPECK, _ALONE = 0.55, 2.2  # square points of ink at most, within so many points
_RUN, _LETTERS, _LEAST_BAND = 20, 8, 4  # points to either side
_SAME, _MOSTLY = 12, 0.6
_PALE = 50  # saturation, of 255: skin has more
_TINTED, _BLEACHED = 25, 190  # shades below the paper; the shade that becomes white
_CARRIES_LIGHT = 160  # a ground darker than this may have light letters on it
_LETTERED = 0.01  # of such a ground: so much that is light is letters
_THIN = 2  # points: no rule is thicker
_ROW = 24  # points that a cell's shade reaches above and below its words
_EXACT, _RINGING = 8, 48  # levels by which compression moves a flat colour, and one near an edge
_MOST_PANELS = 12  # colours on a page
_OFF = 1.5  # points around a word in which its ground shows


def evenly_lit(page: Image.Image, dpi: float) -> Image.Image:
    """The page without the shadows that a camera sees; the same page where there are none."""
    grains = page.reduce(max(round(_GRAIN * dpi / 72), 1)).filter(ImageFilter.MaxFilter(5))
    light = grains.reduce(_CELL // _GRAIN)
    for _ in range((255 - _DIMMEST) // _FADE):
        beside = light.filter(ImageFilter.MaxFilter(3)).point(lambda level: level - _FADE)
        light = ImageChops.lighter(light, beside)
    low, high = cast("tuple[int, int]", light.getextrema())
    if high - max(low, _DIMMEST) < _UNEVEN:
        return page
    # Times 255 / light, in three parts, because a product of two pictures is never the brighter.
    third = light.point(lambda level: 255 * 85 // max(level, _DIMMEST))
    gain = third.resize(page.size, Image.Resampling.BILINEAR)
    return ImageChops.multiply(page, gain).point(lambda level: 3 * level)


def without_specks(page: Image.Image, dpi: float) -> Image.Image:
    """The page without the lone dots of a fax or a copy, which are read as accents and stops."""
    middle = page.crop((0, page.height * 7 // 16, page.width, page.height * 9 // 16 + 1))
    if _specks(middle, dpi / 72).getbbox() is None:  # where there are any, they are everywhere
        return page
    return ImageChops.lighter(page, grown(_specks(page, dpi / 72), (1, 1)))


def _specks(page: Image.Image, scale: float) -> Image.Image:
    ink, reach = below(page, 128), max(round(_ALONE * scale), 1)
    most = 255 * _SPECK * scale**2 / (2 * reach + 1) ** 2
    alone = ink.filter(ImageFilter.BoxBlur(reach)).point(lambda level: 255 * (level <= most))
    return ImageChops.darker(ink, alone)


def on_white(page: Image.Image, dpi: float) -> Image.Image:
    """The page with dark bands inverted and shaded ones bleached: headings and rows of tables."""
    size = (max(round(page.width * 72 / dpi), 1), max(round(page.height * 72 / dpi), 1))
    small = page.resize(size, Image.Resampling.BOX, reducing_gap=1.0)
    paper = ImageStat.Stat(small).median[0]
    shaded = _either_way(_bands, below(small, paper - _TINTED))
    # With the paper at its edge, which becomes a clean rule: a ragged one is read as letters.
    dark = grown(_either_way(_dark_bands, below(small, DARK_GROUND)), (1, 1))
    flat = ImageChops.darker(below(small, _CARRIES_LIGHT), above(small, DARK_GROUND - 1))
    solid = closed(opened(flat, (1, 1)), (_LEAST_BAND, _LEAST_BAND))  # without grey letters
    page = _with_dark_letters(page, small, dark, flat, solid)
    # Bleaching would take light letters from a middle shade.
    middle = opened(solid, (_LETTERS, _LEAST_BAND))
    shaded = ImageChops.subtract(shaded, grown(middle, (2, 2)))
    for where, change in ((dark, ImageChops.invert), (ImageChops.lighter(dark, shaded), _bleached)):
        if where.getbbox():
            mask = where.resize(page.size, Image.Resampling.NEAREST)
            page = Image.composite(change(page), page, mask)
    return page


def _with_dark_letters(
    page: Image.Image, small: Image.Image, dark: Image.Image, flat: Image.Image, solid: Image.Image
) -> Image.Image:
    """The page with black on white for white on a middle shade, as in a blue speech bubble."""
    runs = opened(flat, (_RUN, 1))
    if runs.getbbox() is None:
        return page
    whole = opened(solid, (_LEAST_BAND, _LEAST_BAND))
    whole = ImageChops.darker(whole, grown(runs, (_RUN, _ROW)))
    shades = small.histogram(whole)
    light, black = sum(shades[_BLEACHED:]), sum(shades[: DARK_GROUND // 2])
    middle = ImageStat.Stat(shades).median[0] if any(shades) else 0
    if light <= max(black, _LETTERED * sum(shades)) or not _is_flat(shades, middle):
        return page
    # Without its soft edge, which would be read as letters.
    inner = ImageChops.invert(grown(ImageChops.invert(whole), (1, 1)))
    letters = page.point(lambda level: (255 - level) * 255 // max(255 - middle - _SAME, 1))
    page = page.copy()
    for where, shown in ((grown(whole, (2, 2)), Image.new("L", page.size, 255)), (inner, letters)):
        mask = ImageChops.subtract(where, dark).resize(page.size, Image.Resampling.NEAREST)
        page.paste(shown, mask=mask)
    return page


def _either_way(find: Callable[[Image.Image], Image.Image], mask: Image.Image) -> Image.Image:
    """What is found across the page or down it: it may lie on its side."""
    swap = Image.Transpose.TRANSPOSE
    return ImageChops.lighter(find(mask), find(mask.transpose(swap)).transpose(swap))


def _bands(mask: Image.Image) -> Image.Image:
    return opened(mask, (_RUN, _LEAST_BAND))


def _dark_bands(dark: Image.Image) -> Image.Image:
    runs = opened(dark, (_RUN, 0))
    if runs.getbbox() is None:
        return runs
    filled = closed(runs, (0, _LETTERS))
    # Between two rules there is paper above and below the letters; in a band there is none.
    paper = ImageChops.darker(opened(ImageChops.invert(dark), (_RUN, 0)), filled)
    return _bands(ImageChops.subtract(filled, closed(paper, (0, _LETTERS))))


def _bleached(page: Image.Image) -> Image.Image:
    return page.point(lambda level: level * 255 // _BLEACHED)


def paper_of(page: Image.Image) -> int:
    """The most common shade of the brighter half."""
    bright = page.histogram()[128:]
    return 128 + bright.index(max(bright)) if any(bright) else 255


def as_plain_paper(page: Image.Image, read: Sequence[RawWord]) -> Image.Image | None:
    """A page in colour, one pixel to the point, in grey without shadows and shaded cells.

    None unless the words that were surely ``read`` are a text on paper. On a photograph with a
    caption the same would wipe out what somebody has to see.
    """
    if len(read) < A_TEXT:
        return None
    if ImageStat.Stat(page.convert("L")).median[0] < DARK_GROUND:  # a screen in its dark mode
        page = ImageChops.invert(page)
    lit, text = evenly_lit(page.convert("L"), 72), Line(list(read)).box
    paper = paper_of(lit)
    plain = _unshaded(lit, read, paper)
    colour = ImageStat.Stat(page.crop(text).convert("HSV")).median[1]
    return plain if _is_flat(plain.crop(text).histogram(), paper) and colour <= _PALE else None


def draw_paper(grey: Image.Image) -> Image.Image:
    """Return a mask of all that has the shade of a grey page's paper."""
    paper = paper_of(grey)
    return grey.point(lambda shade: 255 * (abs(shade - paper) <= _SAME))


def draw_pale(page: Image.Image) -> Image.Image:
    """Return a mask of all that has less colour than skin, on a page in colour."""
    return below(page.convert("HSV").getchannel("S"), _PALE + 1)


def without_panels(
    page: Image.Image, read: Sequence[RawWord], skin: Callable[[Image.Image], Image.Image]
) -> Image.Image:
    """A page in colour, one pixel to the point, in grey with paper for the panels under words.

    A panel is a wide area of exactly one dark or strong colour, as programs draw it: a title page,
    a speech bubble, a screen in its dark mode. Whatever else lies on it is ink, however light.
    What ``skin`` finds is none, nor is a place in a picture whose shades run into each other.
    """
    plain = page.convert("L")
    paper = paper_of(plain)
    flats = [one for one in _flats(page, read, paper) if _is_drawn(one)]
    if not flats:
        return plain
    nearest = reduce(ImageChops.darker, flats)
    nearest.paste(255, mask=opened(skin(page), (1, 1)))
    wide = _either_way(_bands, below(nearest, _EXACT))
    panels = ImageChops.darker(below(nearest, _RINGING), grown(wide, (_LETTERS, _LETTERS)))
    plain.paste(0, mask=closed(panels, (_LETTERS, _LETTERS)))
    plain.paste(paper, mask=panels)
    for one in flats:  # the soft edge of each
        own = ImageChops.darker(below(one, _RINGING), panels)
        whole = closed(opened(own, (1, 1)), (_LEAST_BAND, _LEAST_BAND))
        outside = ImageChops.invert(whole)
        plain.paste(paper, mask=ImageChops.darker(grown(whole, (1, 1)), grown(outside, (1, 1))))
    return plain


def _flats(page: Image.Image, read: Sequence[RawWord], paper: int) -> list[Image.Image]:
    """For each colour that words stand on, how far the page is from it; 0 on those words."""
    grey = page.convert("L")
    found: dict[tuple[int, ...], list[tuple[int, int, int, int]]] = {}
    bands: tuple[Image.Image, ...] = ()
    for word in read:
        box = (word.x0, word.y0, word.x1, word.y1)
        shades = shades_around(grey, box, _OFF)
        if not any(shades) or ImageStat.Stat(shades).median[0] >= paper - _TINTED:
            continue
        bands = bands or page.split()
        rings = [shades_around(band, box, _OFF) for band in bands]
        colour = tuple(ImageStat.Stat(ring).median[0] for ring in rings)
        if all(map(_is_flat, rings, colour)):
            alike = (one for one in found if max(map(abs, map(sub, one, colour))) <= _EXACT // 2)
            pixels = (int(word.x0), int(word.y0), int(word.x1) + 1, int(word.y1) + 1)
            found.setdefault(next(alike, colour), []).append(pixels)
    if found and ImageStat.Stat(grey).median[0] < DARK_GROUND:  # it shows between the bubbles
        found.setdefault(tuple(_commonest(band) for band in bands), [])
    flats = []
    for colour, boxes in islice(found.items(), _MOST_PANELS):
        apart = ImageChops.difference(page, Image.new(page.mode, page.size, colour)).split()
        flats.append(reduce(ImageChops.lighter, apart))
        for pixels in boxes:
            flats[-1].paste(0, pixels)
    return flats


def _is_drawn(apart: Image.Image) -> bool:
    """Whether most of what is near a colour has that very colour."""
    counts = apart.histogram()
    return sum(counts[: _EXACT // 2]) >= _MOSTLY * sum(counts[: 2 * _EXACT])


def _commonest(band: Image.Image) -> int:
    counts = band.histogram()
    return counts.index(max(counts))


def _is_flat(shades: list[int], shade: int) -> bool:
    return sum(shades[max(shade - _SAME, 0) : shade + _SAME + 1]) >= _MOSTLY * sum(shades)


def _unruled(page: Image.Image, paper: int) -> Image.Image:
    """The page without its long thin lines: with a shade gone from them, crumbs would be left."""
    plain = page.copy()
    plain.paste(paper, mask=_either_way(_rules, page))
    return plain


def _rules(page: Image.Image) -> Image.Image:
    """White on lines across the page that are darker than what lies close above and below."""
    over, under = (ImageChops.offset(page, 0, way * _THIN) for way in (1, -1))
    depth = ImageChops.subtract(ImageChops.darker(over, under), page)
    return grown(opened(above(depth, _SAME), (_RUN // 2, 0)), (0, 1))


def _unshaded(page: Image.Image, words: Sequence[RawWord], paper: int) -> Image.Image:
    """Paper in place of the flat shades behind words: of those very shades, at their height."""
    rows: dict[int, Image.Image] = {}
    boxes = [(word.x0, word.y0, word.x1, word.y1) for word in words]
    # Most words are on plain paper, and this spares each of them two histograms.
    are_tinted = find_rings_below(page, boxes, _OFF, paper - _TINTED)
    for word, box in compress(zip(words, boxes, strict=True), are_tinted):
        shades = shades_around(page, box, _OFF)
        shade = ImageStat.Stat(shades).median[0]
        if _is_flat(shades, shade):
            shade = next((known for known in rows if abs(known - shade) <= _SAME // 2), shade)
            row = (0, int(word.y0) - _ROW, page.width, int(word.y1) + _ROW)
            rows.setdefault(shade, Image.new("L", page.size)).paste(255, row)
    plain = _unruled(page, paper) if rows else page
    for shade, where in rows.items():
        same = page.point([255 if abs(level - shade) <= _SAME else 0 for level in range(256)])
        flat = ImageChops.darker(same, where)
        band = closed(opened(flat, (_CELL // 2, 0)), (_LETTERS, _LETTERS))
        soft_edge = ImageChops.subtract(grown(band, (2, 2)), band)
        plain.paste(paper, mask=ImageChops.lighter(flat, soft_edge))
        if shade < _CARRIES_LIGHT:  # letters that nobody read would now be white on white
            plain.paste(0, mask=ImageChops.subtract(band, below(page, shade + 2 * _TINTED)))
    return plain
