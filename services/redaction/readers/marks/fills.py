"""Areas of one colour on a page without its words: covers, highlights and shaded cells.

Typed and scanned pages are judged alike, at one pixel to the point. The ground of a heading, of a
whole row or of a first column is design. So are an empty panel, a pale grey behind many lines, and
the ground of a whole column unless it is red, amber or green.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from functools import reduce
from itertools import groupby, pairwise
from operator import itemgetter

from PIL import Image, ImageChops, ImageStat

from services.redaction.imaging.components import Component, find_components
from services.redaction.imaging.pixels import above, below, opened
from services.redaction.readers.base.lines import Box, RawWord, around
from services.redaction.readers.marks import mark
from services.redaction.readers.marks.mark import Mark, get_box, pad_box

_COLOURS = ("", "black", "grey", "red", "amber", "yellow", "green", "blue", "purple", "pink")
_BLACK, _GREY = 1, 2
_HUES = (12, 35, 50, 118, 185, 208, 243)  # where each colour from red on ends, of 255
_BY_HUE = [3 + bisect_right(_HUES, hue) % len(_HUES) for hue in range(256)]
_STATUSES = frozenset(("red", "amber", "green"))
_SIGNALS = _STATUSES | {"yellow", "pink"}
_MANY_LINES = 3
_DARK, _DIM, _PALE = 90, 160, 200  # shades
_TINT, _CHROMA, _LIGHTER, _EVEN = 30, 32, 50, 3  # differences of shade
_RIM = 2  # points that are taken off every area, so that lines are none
_LEAST, _LINE, _ROW = 7, 24, 60  # points of height
_SNUG = 0.7  # of a word's height
_SOLID = 0.75


class Fills:
    """The filled areas of one page.

    ``bare`` is the page in colour without its ``words``, ``shown`` in grey with them. ``borders``
    are ruled lines that ``bare`` does not show.
    """

    def __init__(
        self,
        bare: Image.Image,
        shown: Image.Image,
        words: Sequence[RawWord],
        borders: Sequence[Box] = (),
    ) -> None:
        self._grey, self._shown, self._words = bare.convert("L"), shown, words
        self._bare = bare
        self._walls = [box for box in borders if box[3] - box[1] > box[2] - box[0]]
        self._floors = [box for box in borders if box[3] - box[1] <= box[2] - box[0]]
        self._colours = _name_colours(bare, self._grey)
        parted = self._colours.copy()
        for box in borders:
            parted.paste(0, pad_box(box, 0.6))
        parted.paste(_BLACK, mask=self._colours.point(lambda value: 255 * (value == _BLACK)))
        self._areas = find_components(_erode(parted))

    def find_marks(self) -> Iterator[Mark]:
        """A mark for each area that says something; one for each line that it lies on."""
        width, height = self._grey.size
        for area in self._areas:
            box = pad_box(area.box, _RIM)
            if box[3] - box[1] < _LEAST or not mark.is_within(box, [(0, 0, width, height)], -1):
                continue
            y, start, end = max(area.runs, key=lambda run: run[2] - run[1])
            shade = ImageStat.Stat(self._grey.crop((start, y, end, y + 1))).median[0]
            even = max(ImageStat.Stat(self._bare.crop((start, y, end, y + 1))).stddev) < _EVEN
            level = mark.find_level_words(box, self._words)
            strips = {one: mark.find_words_under(one, level) for one in _cut_strips(area, level)}
            if area.value == _GREY and shade >= _DIM and _count_lines(strips) >= _MANY_LINES:
                continue
            if self._fills_column(area.value, box):
                continue
            if any(strips.values()):
                yield from self._judge_ground(area.value, shade, strips)
            elif even or area.value <= _GREY:
                yield from self._judge_empty(area, shade, list(strips))

    def _judge_ground(
        self, colour: int, shade: int, strips: dict[Box, list[RawWord]]
    ) -> Iterator[Mark]:
        held = {strip: words for strip, words in strips.items() if words}
        light = shade < _DIM and any(self._is_lighter(*one, shade) for one in held.items())
        snug = all(_is_snug(*one) and not self._is_cell(one[0]) for one in held.items())
        if not light and (colour == _BLACK or (colour == _GREY and snug and shade < _DIM)):
            for strip, words in strips.items():
                yield Mark(mark.REDACTION if words else mark.COVER, strip, bool(words))
            return
        for strip in (one for one in strips if colour == _BLACK and one not in held):
            if self._is_cell(strip) and self._find_unshaded(strip, colour):  # below a black header
                yield Mark(mark.COVER, strip)
        signal = _COLOURS[colour] in _SIGNALS
        for strip, words in held.items():
            others = self._find_unshaded(strip, colour)
            chosen = all(map(mark.is_option, words)) and any(map(mark.is_option, others))
            among = any(mark.find_neighbours(strip, others))
            if snug and (chosen or (not light and (colour != _GREY or among))):
                yield Mark(mark.HIGHLIGHT, strip, on_words=True)
            elif chosen or (signal and len(held) == 1 and any(w.x0 < strip[0] for w in others)):
                yield Mark(f"{mark.SHADE} {_COLOURS[colour]}", strip, on_words=True)

    def _judge_empty(self, area: Component, shade: int, strips: list[Box]) -> Iterator[Mark]:
        box = pad_box(area.box, _RIM)
        wide, high = box[2] - box[0], box[3] - box[1]
        others = self._find_unshaded(box, area.value)
        sides = [mark.find_neighbours(strip, others) for strip in strips]
        amid, beside = any(map(all, sides)), any(map(any, sides))
        cell = self._is_cell(box)
        if wide < min(1.4 * high, _LINE) and not (cell or (amid and area.density > _SOLID)):
            return  # a bullet, or a bar beside a paragraph
        if (strips and not others) or (area.density < _SOLID and not beside):
            return  # an empty cell of a shaded row; a drawing
        outer = mark.is_letterhead(box, others, self._grey.height)
        dark = area.value == _BLACK or (area.value == _GREY and shade < _DIM and not cell)
        grey = area.value == _GREY and not cell and (amid or (beside and shade < _PALE))
        if dark or grey:
            if beside or not outer or self._is_amid_text(box):
                covers = strips if beside and high > _LINE else [box]
                yield from (Mark(mark.COVER, one) for one in covers)
        elif (shade < _PALE or _COLOURS[area.value] in _SIGNALS or amid) and (cell or not outer):
            name = f"{mark.SHADE} {_COLOURS[area.value]}"
            if high <= _ROW and (cell or len(strips) <= 1):
                yield Mark(name, box)
            elif amid or area.density < _SOLID:
                yield Mark(mark.DRAWING, box)

    def _fills_column(self, colour: int, box: Box) -> bool:
        """Whether a colour that is no status fills a cell, and all its column below a heading."""
        if colour <= _GREY or _COLOURS[colour] in _STATUSES or not self._is_cell(box):
            return False
        left, top, right, bottom = box
        x = (left + right) / 2
        levels = sorted({round((y0 + y1) / 2) for x0, y0, x1, y1 in self._floors if x0 < x < x1})
        cells = [(left, y0, right, y1) for y0, y1 in pairwise(levels) if y1 - y0 >= _LEAST]
        for ruled, same in groupby(cells, self._is_cell):
            column = list(same)
            if ruled and column[0][1] < (top + bottom) / 2 < column[-1][3]:
                return len(column) >= _MANY_LINES and all(
                    self._is_filled(cell, colour) for cell in column[1:]
                )
        return False

    def _is_filled(self, box: Box, colour: int) -> bool:
        ground = self._colours.crop(box).tobytes()
        return 2 * ground.count(colour) >= len(ground)

    def _is_amid_text(self, box: Box) -> bool:
        tops = [word.y0 for word in self._words]
        return bool(tops) and min(tops) < box[1] < max(tops)

    def _find_unshaded(self, box: Box, colour: int) -> list[RawWord]:
        """The words at the height of a box that stand on another colour."""
        level = mark.find_level_words(box, self._words)
        return [word for word in level if not self._is_filled(get_box(word), colour)]

    def _is_lighter(self, strip: Box, words: list[RawWord], shade: int) -> bool:
        """Whether words are lighter than their ground, as in white on black."""
        x0, y0, x1, y1 = around(map(get_box, words))
        box = (max(x0, strip[0]), y0, min(x1, strip[2]), y1)
        lighter = ImageChops.subtract(self._shown.crop(box), self._grey.crop(box))
        return any(lighter.histogram(below(self._grey.crop(box), shade + _TINT))[_LIGHTER:])

    def _is_cell(self, box: Box) -> bool:
        y = (box[1] + box[3]) / 2
        walls = [(x0 + x1) / 2 for x0, y0, x1, y1 in self._walls if y0 <= y <= y1]
        return all(any(abs(x - side) <= 2 * _RIM for x in walls) for side in box[::2])


def has_fills(page: Image.Image) -> bool:
    """Whether a page in colour has any area without paper that is large enough to be a mark."""
    return opened(_find_inked(page), (_RIM, _LEAST // 2)).getbbox() is not None


def _find_inked(page: Image.Image) -> Image.Image:
    paper = tuple(ImageStat.Stat(page).median)
    apart = ImageChops.difference(page, Image.new("RGB", page.size, paper)).split()
    return above(reduce(ImageChops.lighter, apart), _TINT)


def _name_colours(page: Image.Image, grey: Image.Image) -> Image.Image:
    """For each pixel its place in ``_COLOURS``; 0 for the paper and for tints close to it."""
    inked = _find_inked(page)
    colours = Image.new("L", page.size)
    if box := inked.getbbox():
        cut = page.crop(box)
        most, least = (reduce(way, cut.split()) for way in (ImageChops.lighter, ImageChops.darker))
        names = grey.crop(box).point(lambda shade: _BLACK if shade < _DARK else _GREY)
        coloured = above(ImageChops.subtract(most, least), _CHROMA)
        if coloured.getbbox():
            names.paste(cut.convert("HSV").getchannel("H").point(_BY_HUE), mask=coloured)
        names.paste(0, mask=above(least, 255 - _TINT))
        colours.paste(names, box, inked.crop(box))
    return colours


def _erode(colours: Image.Image) -> Image.Image:
    for x, y in ((1, 0), (0, 1)) * _RIM:
        apart = [
            ImageChops.difference(colours, ImageChops.offset(colours, way * x, way * y))
            for way in (1, -1)
        ]
        colours = ImageChops.subtract(colours, above(ImageChops.lighter(*apart), 0))
    return colours


def _cut_strips(area: Component, level: Sequence[RawWord]) -> Iterator[Box]:
    """What an area takes of each line of words at its height."""
    rows = {y: list(runs) for y, runs in groupby(area.runs, itemgetter(0))}
    done = -1.0
    for word in sorted(level, key=lambda word: word.y0 + word.y1):
        middle = (word.y0 + word.y1) / 2
        if middle > done:
            for _, start, end in rows[min(max(int(middle), area.box[1]), area.box[3] - 1)]:
                yield start - _RIM, word.y0, end + _RIM, word.y1
            done = word.y1


def _count_lines(strips: dict[Box, list[RawWord]]) -> int:
    return len({strip[1] for strip, words in strips.items() if words})


def _is_snug(strip: Box, words: Sequence[RawWord]) -> bool:
    """Whether a strip ends where its words do, and holds no columns."""
    left, top, right, bottom = around(map(get_box, words))
    filled = 2 * sum(word.x1 - word.x0 for word in words) > right - left
    return filled and max(left - strip[0], strip[2] - right) <= max(_SNUG * (bottom - top), _LEAST)
