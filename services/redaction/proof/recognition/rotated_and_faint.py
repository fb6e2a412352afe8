"""Finds writing that an engine passes over on an upright page, and sets it level and dark.

That is writing on its side or at a slant, and pale writing such as a watermark, also under print.
It is found by the shape of the ink alone. What an engine or the evidence of a source says of the
page plays no part, so neither can vouch for it; on a page of level print there is nothing to read.

Sizes are pixels of a page at 150 dots an inch.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import accumulate

from PIL import Image, ImageChops, ImageFilter, ImageOps

from services.redaction.proof.recognition.morphology import (
    Box,
    above,
    closing,
    connected_components,
    dilate,
    direction,
    enlarged,
    erode,
    opening,
    profile,
    spans,
)
from services.redaction.proof.recognition.placed_words import Cut

_INK, _PALE, _PRINT, _GREY = 56, 7, 130, 160  # levels darker than the ground
_PLAIN = 80  # levels: so dark, level print is read with the rest of its page
_GAPS = (1, 2)  # half of what lies between letters, small and large, on the page at half its size
_SHORTEST, _THINNEST, _THICKEST = 26, 8, 90  # of a word that does not lie level
_SHORTEST_SLANTED = 40
_SIDEWAYS, _SLANTED, _LEVEL = 72, 22, 4  # degrees from level
_SLIM, _SLIM_SLANTED = 1.4, 2.5  # times as long as thick
_LEAST_PALE = 100  # points of the page at half its size: fewer make no word
_CELL, _APART = 8, 7  # groups of writing are twice so many cells apart
_LINE = 26  # the engine reads larger letters worse, and each flaw in them


def find_astray(page: Image.Image) -> Iterator[Cut]:
    """The same pieces, each with its place on the page."""
    grey = page if page.mode == "L" else page.convert("L")
    half = grey.reduce(2)
    yield from _turned(grey, half)
    yield from _pale(grey, half)


def _turned(page: Image.Image, half: Image.Image) -> Iterator[Cut]:
    """Words are blots when the gaps between their letters are filled; level ones are let be."""
    ground = enlarged(closing(half.reduce(2), 4, 4), (4, 4), page.size)
    depth = ImageChops.subtract(ground, page)
    inked = above(depth, _INK)
    rules = _rules(inked)
    for picture in (depth, inked) if rules.getbbox() else ():
        picture.paste(0, mask=rules)
    ink = above(inked.reduce(2), 0)
    others = ImageChops.subtract(ink, _level_lines(ink))
    sideways: list[Box] = []
    slanted = Image.new("L", page.size)
    for gap in _GAPS:
        for blot in connected_components(closing(others, gap, gap), _SHORTEST // 2):
            left, top, right, bottom = box = _times(blot.box, 2)
            if blot.slant >= _SIDEWAYS:
                if blot.slim >= _SLIM and _THINNEST <= right - left <= _THICKEST:
                    sideways.append(_whole_line(ink, blot.box))
            elif (
                blot.slant >= _SLANTED
                and blot.slim >= _SLIM_SLANTED
                and bottom - top > _SHORTEST_SLANTED
            ):
                slanted.paste(depth.crop(box), box)
    for box in _joined(sideways):
        yield _dark_on_white(Cut(depth).crop(_times(box, 2, edge=2)).rotate(90))
    for box in _groups(slanted, _CELL):
        group = Cut(slanted).crop(_times(box, _CELL))
        yield from _lines(group, direction(group.picture))


def _level_lines(ink: Image.Image) -> Image.Image:
    """Bands of ink that are long and low. Words of lines set closely would make upright blots."""
    long = opening(closing(ink, 5, 0), 30, 0)
    return dilate(ImageChops.subtract(long, opening(closing(long, 0, 1), 0, 8)), 0, 1)


def _rules(ink: Image.Image) -> Image.Image:
    """Straight lines of 56 pixels and more, with their edges: the engine takes them for letters."""
    found = []
    for by, reach in (((8, 1), (3, 0)), ((1, 8), (0, 3))):
        runs = opening(above(ink.reduce(by), 254), *reach)
        found.append(enlarged(dilate(runs, 1, 1), by, ink.size))
    return ImageChops.lighter(*found)


def _whole_line(ink: Image.Image, word: Box) -> Box:
    """A word on its side with what goes on above and below it: a number is written in pieces."""
    left, top, right, bottom = word
    _, rows = ink.crop((left, 0, right, ink.height)).getprojection()
    for start, end in spans(rows, right - left):
        if start < bottom and top < end:
            top, bottom = min(top, start), max(bottom, end)
    return left, top, right, bottom


def _joined(boxes: Sequence[Box]) -> list[Box]:
    """Boxes that overlap as one."""
    made: list[Box] = []
    for box in boxes:
        left, top, right, bottom = box
        met = [o for o in made if o[0] < right and left < o[2] and o[1] < bottom and top < o[3]]
        x0, y0, x1, y1 = zip(box, *met, strict=True)
        made = [*(o for o in made if o not in met), (min(x0), min(y0), max(x1), max(y1))]
    return made


def _pale(page: Image.Image, half: Image.Image) -> Iterator[Cut]:
    """Pale strokes, each group in its own shade and direction."""
    depth = ImageChops.invert(half)
    # Paper, shadows and rules run on and on; shaded cells and the ground of labels are blocks.
    ground = ImageChops.lighter(opening(depth, 40, 0), opening(depth, 0, 60))
    ground = ImageChops.lighter(ground, dilate(erode(depth, 13, 4), 14, 5))
    depth = ImageChops.subtract(depth, ground)
    grain = _level_of(depth.histogram(), 0.5)
    beside_print = dilate(above(depth, _PRINT), 2, 2)
    clear = opening(ImageChops.subtract(above(depth, _PALE + 2 * grain), beside_print), 1, 0)
    # Small print is grey at this size as well, but its strokes are not broad.
    grey = ImageChops.subtract(above(depth, _PRINT - 10), above(depth, _GREY))
    clear = ImageChops.lighter(clear, opening(grey, 1, 1))
    for group in _groups(clear, _CELL // 2):
        box = _times(group, _CELL // 2, edge=6)
        counts = depth.crop(box).histogram(clear.crop(box))
        if sum(counts) < _LEAST_PALE:
            continue
        shade = _level_of(counts, 0.7)
        own = ImageChops.invert(page).crop(_times(box, 2))
        own = ImageChops.subtract(own, enlarged(ground.crop(box), (2, 2), own.size))
        sparing, free = _without_print(own, grain, shade)
        degrees, corner = direction(sparing), complex(2 * box[0], 2 * box[1])
        if abs(degrees) > _LEVEL or shade < _PLAIN:
            yield from _lines(Cut(sparing, corner), degrees)
        if abs(degrees) > _LEVEL:
            yield from _lines(Cut(free, corner), degrees)


def _without_print(depth: Image.Image, grain: int, shade: int) -> tuple[Image.Image, Image.Image]:
    """Strokes of one shade; where darker print crosses them, they go on as they are around it.

    That is a guess, so it is made twice: sparingly, and freely.
    """
    hidden = dilate(above(depth, shade + max(20, shade // 3)), 1, 1)
    span = max(1, shade - grain)
    ink = depth.point([min(255, max(0, level - grain) * 255 // span) for level in range(256)])
    ink.paste(128, mask=hidden)
    ink.paste(above(ink.filter(ImageFilter.GaussianBlur(2)), 132), mask=hidden)
    sparing = above(ink.filter(ImageFilter.BoxBlur(1)), 140)
    more = ImageChops.darker(dilate(sparing, 2, 2), hidden)
    return sparing, ImageChops.lighter(sparing, more)


def _level_of(counts: Sequence[int], share: float) -> int:
    """The level up to which such a share of a histogram lies."""
    return bisect_left(list(accumulate(counts)), share * sum(counts))


def _groups(ink: Image.Image, cell: int) -> list[Box]:
    """Boxes, counted in cells, around ink that lies together."""
    if ink.getbbox() is None:
        return []
    near = dilate(above(ink.reduce(cell), 30), _APART, _APART)
    return [blot.box for blot in connected_components(near, 1)]


def _lines(ink: Cut, degrees: float) -> Iterator[Cut]:
    """The lines of ink that lies level when it is turned so far."""
    level = ink.rotate(degrees, Image.Resampling.BILINEAR)
    rows = profile(level.picture)
    least = max(rows) / 5
    for top, bottom in spans([row > least for row in rows], 4):
        high = bottom - top
        box = level.picture.crop((0, top, level.picture.width, bottom)).getbbox()
        if box is not None and high >= _THINNEST:
            # The rows that are full are those of small letters; others reach above and below.
            line = level.crop((box[0] - 4, top - high // 2, box[2] + 4, bottom + high // 2))
            wide = line.picture.width
            line.picture.thumbnail((wide, 2 * _LINE), Image.Resampling.LANCZOS)
            yield _dark_on_white(line._replace(unit=line.unit * wide / line.picture.width))


def _times(box: Box, by: int, edge: int = 0) -> Box:
    return box[0] * by - edge, box[1] * by - edge, box[2] * by + edge, box[3] * by + edge


def _dark_on_white(ink: Cut) -> Cut:
    return ink.place(ImageChops.invert(ImageOps.autocontrast(ink.picture)))
