"""Finds writing in a second ink that crosses the print of a scanned page, and reads it alone.

Recognition reads the print there, and passes over the stamp or watermark. A stamp on free paper
needs none of this: it is read with the page. Writing by hand that lies on print is offered too.
"""

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import batched
from statistics import median
from typing import NamedTuple

from PIL import Image, ImageChops, ImageFilter, ImageOps

from services.redaction.domain.reading.model import SpotKind
from services.redaction.imaging.components import Component, draw_runs, find_components
from services.redaction.imaging.pixels import above, dark_on_light, grown
from services.redaction.readers.base.assemble import Assembly, Found, FoundStamp
from services.redaction.readers.base.lines import Box, RawWord, around
from services.redaction.readers.marks.mark import get_box, is_within, pad_box
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.regions.print_beside import PrintBeside
from services.redaction.readers.recognition.regions.scanned_marks import _is_written_answer
from services.redaction.readers.recognition.scans.pictured_ticks import read_mark
from services.redaction.readers.recognition.stamps.crossed_words import (
    OUTSIZE,
    find_crossings,
    to_pixels,
)
from services.redaction.readers.recognition.stamps.pen_across_print import find_pen_across_print
from services.redaction.readers.recognition.stamps.second_ink import SCALE, Inks, part_inks
from shared.office.symbol_fonts import TICKED

_PixelBox = tuple[int, int, int, int]

_DPI = 72 * SCALE
_MOST_AREA = 1_100_000  # square points: a little more than A3

# These are numbers of pixels of ink.
_SPECK = 12
_PART_OF_LETTER = 30
_LEAST_COLOUR = 20  # in one stroke
_LEAST_LOOSE = 8  # in one stroke, between the lines
_LEAST_INK = 250  # in a stamp
_WORD_AREA = 24 * 60  # the box of a word of five letters in 12-point type

# These are lengths in pixels.
_FILL_SIDE = 14
_LEAST_REACH, _MOST_REACH = 10, 60  # from a stroke towards the next
_CELL = 4
_LEAST_HIGH = 12
_THICKEST_FRAME = 12
_MARGIN = 8  # of a cover round the ink
_BAND = 16  # the height of one box of a cover
_BLANK = 24  # round what recognition is given
_READ_SIDE = 400  # recognition reads a watermark better when it is small
_GLANCE_SIDE = 150  # enough to tell how a stamp lies

_FILLED = 0.75  # of its box: so much ink is a highlight or a shaded cell
_LEAST_LONG = 2.5  # of the usual word's height
_ON_PRINT = 0.1  # of a stamp's ink
_FRAMED = 0.85  # of a row of pixels: so much ink is a side of a frame
_MOST_LEFT = 0.08  # of a stamp's ink, which may lie outside the words that were read
_MANY_STROKES = 6  # so many are offered even if recognition finds no writing in them
_MOST_READ = 8  # stamps on a page; further ones are offered without a reading
_MOST_PIECES = 4  # of a stamp that is offered: each is a question for the officer
_BY_HAND = 0.7  # of a writing's ink: so much lies in the words of a signature
_HELD = 0.8  # of a writing's ink: a region that holds so much leaves only the ends of strokes


class _Writings(NamedTuple):
    """What lies on the print of a page, in points."""

    stamps: list[FoundStamp]  # of which something was read
    unread_stamps: list[Box]  # which were not read in full
    touching: list[Box]  # writing by hand that stands beside the print
    crossing: list[Box]  # writing in the print's own ink


def add_stamps(
    assembly: Assembly,
    number: int,
    size: tuple[float, float],
    draw: Callable[[float], Image.Image],
    words: Sequence[RawWord],
    offered: Sequence[Found],
) -> list[Found]:
    """Give what a page's stamps say to the assembly, and return the further regions to offer.

    ``draw`` makes the upright page in RGB at a resolution.
    """
    # A poster is searched as if it were a smaller sheet, which bounds the time and the memory.
    shrink = min(math.sqrt(_MOST_AREA / (size[0] * size[1])), 1.0)
    small_words = [_scale_word(word, shrink) for word in words]
    known = [_scale(box, shrink) for box, _ in offered]
    stamps, unread, touching, crossing = _find_writings(draw(_DPI * shrink), small_words, known)
    # Covered alone, a ringed answer would leave the rejected one. People check it as handwriting.
    touching, crossing = (
        [box for box in boxes if not _is_written_answer(_scale(box, 1 / shrink), words)]
        for boxes in (touching, crossing)
    )
    placed = [
        FoundStamp(stamp.text, [_scale(box, 1 / shrink) for box in stamp.boxes]) for stamp in stamps
    ]
    assembly.stamps(number, size, placed)
    regions: list[Found] = [(_scale(box, 1 / shrink), SpotKind.STAMP) for box in unread]
    regions += [(_scale(box, 1 / shrink), SpotKind.UNREAD) for box in crossing]
    beside = PrintBeside(words, size, draw)
    for box in touching:
        pieces = beside.cut_back((_scale(box, 1 / shrink), SpotKind.UNREAD))
        taken = [box for box, _ in (*offered, *regions)]
        regions += [piece for piece in pieces if not is_within(piece[0], taken)]
    return regions


def _find_writings(page: Image.Image, words: Sequence[RawWord], known: Sequence[Box]) -> _Writings:
    """Return what lies on the print of a page, in any ink.

    ``words`` are those of the page's first reading. The ``known`` boxes are offered already.
    """
    printed = [word for word in words if not (word.doubtful or word.handwritten)]
    if not printed:
        return _Writings([], [], [], [])
    inks = part_inks(dark_on_light(page), printed)
    found = _find_in_second_ink(inks, words, known)
    rest = ImageChops.subtract(ImageChops.lighter(inks.print, inks.second), inks.rules)
    read = [box for stamp in found.stamps for box in stamp.boxes]
    for box in (*read, *found.unread_stamps, *found.touching):
        rest.paste(0, pad_box(_scale(box, SCALE), 0))
    found.crossing.extend(find_pen_across_print(rest, words, known))
    return found


def _find_in_second_ink(inks: Inks, words: Sequence[RawWord], known: Sequence[Box]) -> _Writings:
    """Return the writing in a second ink that lies on print."""
    handwritten = [get_box(word) for word in words if word.handwritten]
    found = _Writings([], [], [], [])
    crossed, clear = find_crossings(inks, words)
    # A word's own letters are no part of a stamp, whatever their colour or shade.
    inks = inks._replace(second=ImageChops.subtract(inks.second, clear))
    readings = 0
    for strokes, box, ink, level in _list_writings_on_print(inks, crossed, words, known):
        if _measure_share(ink, box, handwritten) >= _BY_HAND:
            # Recognition did not pass over it, so it stands beside the print that it touches.
            if _measure_share(ink, box, known) < _HELD:
                found.touching.append(_scale(pad_box(box, SCALE), 1 / SCALE))
            continue
        readings += 1
        said, is_whole = _read(level) if readings <= _MOST_READ else (None, False)
        says_nothing = said is not None and all(len(word.text) == 1 for word in said)
        if says_nothing and len(strokes) < _MANY_STROKES:
            continue  # a ring or an arrow, which may be read as lone signs such as "C"
        bands = list(_list_bands(ink, box))
        legible = [word.text for word in said or () if not word.unread]
        if text := " ".join(legible):
            found.stamps.append(FoundStamp(text, bands))
        if not is_whole:
            found.unread_stamps.extend(_join_bands(bands, clear))
    return found


def _list_writings_on_print(
    inks: Inks, crossed: Image.Image, words: Sequence[RawWord], known: Sequence[Box]
) -> Iterator[tuple[list[Component], _PixelBox, Image.Image, Image.Image]]:
    """Yield each writing's strokes, its box, its ink, and that ink set level.

    ``crossed`` is a mask of the printed words that have other ink across them.
    """
    printed = [word for word in words if not (word.doubtful or word.handwritten)]
    shortest = _LEAST_LONG * SCALE * median(word.y1 - word.y0 for word in printed)
    for strokes in _list_writings(inks, words):
        box = pad_box(around(stroke.box for stroke in strokes), 0)
        ink = draw_runs((run for stroke in strokes for run in stroke.runs), box)
        if is_within(_scale(box, 1 / SCALE), known):
            continue
        if _count(ImageChops.darker(ink, crossed.crop(box))) < _ON_PRINT * _count(ink):
            continue  # a heading in colour, or an answer by hand
        if all(read_mark(draw_runs(stroke.runs, stroke.box)) for stroke in strokes):
            continue  # ticks and crosses
        level = _set_level(ink)
        if min(level.size) < _LEAST_HIGH or max(level.size) < shortest:
            continue  # a line, a tick, or the coloured fringe of a letter
        if _count(level) > _FILLED * level.width * level.height:
            continue  # a shaded cell that its letters and rules have cut into pieces
        yield strokes, box, ink, level


def _join_bands(bands: Sequence[Box], clear: Image.Image) -> list[Box]:
    """Return a few boxes that hold a stamp's bands, and little of the ``clear`` print beside them.

    One box round a slanting stamp would take whole lines that the stamp only passes through.
    """

    def count_lost(boxes: Iterable[Box]) -> int:
        return sum(_count(clear.crop(pad_box(_scale(box, SCALE), 0))) for box in boxes)

    choices: list[list[Box]] = []
    for count in range(1, _MOST_PIECES + 1):
        step = math.ceil(len(bands) / count)
        choices.append([around(piece) for piece in batched(bands, step, strict=False)])
    least = min(map(count_lost, choices))
    return next(boxes for boxes in choices if count_lost(boxes) <= least + _WORD_AREA)


def _measure_share(ink: Image.Image, place: _PixelBox, boxes: Sequence[Box]) -> float:
    """Return how much of the ink at a place on the page lies within some boxes in points."""
    left, top, _, _ = place
    outside = ink.copy()
    for box in boxes:
        x0, y0, x1, y1 = pad_box(_scale(box, SCALE), 0)
        outside.paste(0, (x0 - left, y0 - top, x1 - left, y1 - top))
    return 1 - _count(outside) / _count(ink)


def _count(mask: Image.Image) -> int:
    return mask.histogram()[255]


def _scale(box: Sequence[float], factor: float) -> Box:
    x0, y0, x1, y1 = box
    return x0 * factor, y0 * factor, x1 * factor, y1 * factor


def _scale_word(word: RawWord, factor: float) -> RawWord:
    x0, y0, x1, y1 = _scale(get_box(word), factor)
    return replace(word, x0=x0, y0=y0, x1=x1, y1=y1)


def _list_writings(inks: Inks, words: Sequence[RawWord]) -> list[list[Component]]:
    """Return the strokes of each piece of writing in the second ink.

    Blurred print is pale too. So it takes colour, or ink between the lines, to show that there is
    such writing. Pale writing then takes in the strokes near it, which lie within the lines.
    """
    second = ImageChops.subtract(inks.second, inks.rules)
    ticked = [word for word in words if word.text == TICKED]
    strokes = [
        stroke
        for stroke in find_components(second)
        if _may_be_writing(stroke) and not _is_answer(stroke, ticked)
    ]
    loose = _erase_words(ImageChops.subtract(second, inks.leaning_rules), words)
    coloured = {stroke for stroke in strokes if _count_in(stroke, inks.coloured) >= _LEAST_COLOUR}
    clear = {stroke for stroke in strokes if _count_in(stroke, loose) >= _LEAST_LOOSE} | coloured
    in_colour: list[list[Component]] = []
    pale: set[Component] = set()
    for group in _group_strokes([stroke for stroke in strokes if stroke in clear], second.size):
        if _add_up(coloured.intersection(group)) > _add_up(group) / 2:
            in_colour.append(group)
        else:
            pale.update(group)
    if not pale:
        return in_colour
    taken = {stroke for group in in_colour for stroke in group}
    near = [
        stroke
        for stroke in strokes
        if stroke not in taken and (stroke in clear or stroke.count >= _PART_OF_LETTER)
    ]
    whole = [group for group in _group_strokes(near, second.size) if pale.intersection(group)]
    return [*in_colour, *whole]


def _add_up(strokes: Iterable[Component]) -> int:
    return sum(stroke.count for stroke in strokes)


def _may_be_writing(stroke: Component) -> bool:
    x0, y0, x1, y1 = stroke.box
    is_fill = stroke.density > _FILLED and min(x1 - x0, y1 - y0) >= _FILL_SIDE
    return stroke.count >= _SPECK and not is_fill


def _is_answer(stroke: Component, ticked: Sequence[RawWord]) -> bool:
    """Return whether a stroke is the mark in a ticked box, which it may overshoot by a side."""
    x0, y0, x1, y1 = box = _scale(stroke.box, 1 / SCALE)
    for word in ticked:
        meets_across = x0 < word.x1 and word.x0 < x1
        meets_down = y0 < word.y1 and word.y0 < y1
        if meets_across and meets_down and is_within(box, [get_box(word)], word.y1 - word.y0):
            return True
    return False


def _erase_words(ink: Image.Image, words: Sequence[RawWord]) -> Image.Image:
    """Return the ink between the lines. An outsize word may be a part of a watermark, and stays."""
    tallest = OUTSIZE * median(word.y1 - word.y0 for word in words)
    loose = ink.copy()
    for word in words:
        if word.turned or word.y1 - word.y0 <= tallest:
            loose.paste(0, to_pixels(word, SCALE))
    return loose


def _count_in(stroke: Component, mask: Image.Image) -> int:
    return _count(ImageChops.darker(draw_runs(stroke.runs, stroke.box), mask.crop(stroke.box)))


def _group_strokes(strokes: Sequence[Component], size: tuple[int, int]) -> list[list[Component]]:
    """Return the strokes that stand together. Large letters stand further apart than small ones."""
    near = Image.new("L", (size[0] // _CELL + 1, size[1] // _CELL + 1))
    for stroke in strokes:
        x0, y0, x1, y1 = stroke.box
        reach = min(max(min(x1 - x0, y1 - y0), _LEAST_REACH), _MOST_REACH)
        near.paste(255, pad_box(_scale(stroke.box, 1 / _CELL), reach / _CELL))
    areas = find_components(near)
    area_of_cell = {
        (x, y): number
        for number, area in enumerate(areas)
        for y, start, end in area.runs
        for x in range(start, end)
    }
    groups: list[list[Component]] = [[] for _ in areas]
    for stroke in strokes:
        groups[area_of_cell[stroke.box[0] // _CELL, stroke.box[1] // _CELL]].append(stroke)
    return [group for group in groups if _add_up(group) >= _LEAST_INK]


def _set_level(ink: Image.Image) -> Image.Image:
    """Return the ink turned so that it takes the smallest box, with its long side level."""
    small = above(ink.reduce(max(max(ink.size) // _GLANCE_SIDE, 1)), 0)

    def measure_area(degrees: int) -> int:
        x0, y0, x1, y1 = small.rotate(degrees, expand=True).getbbox() or (0, 0, 0, 0)
        return (x1 - x0) * (y1 - y0)

    degrees = min(range(-45, 45), key=measure_area)
    level = above(ink.rotate(degrees, Image.Resampling.BILINEAR, expand=True), 127)
    level = level.crop(level.getbbox())
    return level if level.width >= level.height else level.rotate(90, expand=True)


def _cut_off_frame(level: Image.Image) -> Image.Image:
    """Return a stamp without the frame round it, which recognition takes for letters."""
    rows = grown(level, (0, 1)).resize((1, level.height), Image.Resampling.BOX).tobytes()
    edge = level.height // 4
    thicknesses = []
    for outer_rows in (rows[:edge], rows[::-1][:edge]):
        ruled = [row for row, share in enumerate(outer_rows) if share > 255 * _FRAMED]
        thicknesses.append(max(ruled, default=-1) + 1)
    if min(thicknesses) == 0 or max(thicknesses) > _THICKEST_FRAME:
        return level
    return ImageOps.crop(level, max(thicknesses))


def _read(level: Image.Image) -> tuple[list[RawWord] | None, bool]:
    """Return the words of a stamp, and whether they are sure and account for all its letters."""
    letters = _cut_off_frame(level)
    if max(letters.size) > _READ_SIDE:
        letters = ImageOps.contain(letters, (_READ_SIDE, _READ_SIDE), Image.Resampling.BOX)
    letters = ImageOps.expand(letters, _BLANK)
    picture = ImageChops.invert(letters.filter(ImageFilter.GaussianBlur(0.7)))
    words = ocr.recognise(ocr.GreyImage.of(picture), _DPI)
    if not words:
        return words, False
    left = above(letters, 127)
    inked = _count(left)
    for word in words:
        left.paste(0, to_pixels(word, SCALE))
    is_sure = not any(word.doubtful for word in words)
    return words, is_sure and _count(left) <= _MOST_LEFT * inked


def _list_bands(ink: Image.Image, box: _PixelBox) -> Iterator[Box]:
    """Yield level boxes in points, one under the other, that hold the ink with a margin."""
    left, top, _, _ = pad_box(box, _MARGIN)
    roomy = grown(ImageOps.expand(ink, _MARGIN), (_MARGIN, _MARGIN))
    for y in range(0, roomy.height, _BAND):
        if inked := roomy.crop((0, y, roomy.width, y + _BAND)).getbbox():
            x0, y0, x1, y1 = inked
            yield _scale((left + x0, top + y + y0, left + x1, top + y + y1), 1 / SCALE)
