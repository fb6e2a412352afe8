"""Tells the print that a second ink crosses from the print that is itself in a second ink.

A link is blue, a scanner leaves part of a line grey, and blurred letters are pale in places. None
of that is a stamp. A letter keeps within its line, whereas a stamp's strokes run out of the line,
or lie on the print's own letters in another colour.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from statistics import median
from typing import NamedTuple

from PIL import Image, ImageChops

from services.redaction.imaging.components import draw_runs, find_components
from services.redaction.imaging.pixels import ground_of, grown, opened
from services.redaction.readers.base.lines import Box, Line, RawWord, group_words
from services.redaction.readers.marks.mark import get_box, is_within, pad_box
from services.redaction.readers.recognition.stamps.second_ink import RULE_REACH, SCALE, Inks

OUTSIZE = 1.8
"""How many times as high as the usual word a word must be to hold more than a line of print."""
_INKED = 0.03  # of a box: with less of the print's ink it holds no print
_ROOM = SCALE + 1  # pixels round a word: its soft edge, and the pixel by which its ink is grown


class Crossings(NamedTuple):
    """Masks of words' boxes on a page."""

    crossed: Image.Image  # print that has other ink across it
    clear: Image.Image  # surely read words, whose ink is all their own


def find_crossings(inks: Inks, words: Sequence[RawWord]) -> Crossings:
    """Return which of a page's words have other ink across them, and which surely have none."""
    lines = [segment for line in group_words(words) for segment in Line(line).segments()]
    rules = ImageChops.lighter(inks.rules, _draw_underlines(inks))
    letters = ImageChops.subtract(inks.print, rules)
    any_ink = ImageChops.lighter(inks.print, inks.second)
    strays = _draw_strays(inks, rules, lines)

    crossed = Image.new("L", inks.print.size)
    unclear = Image.new("L", inks.print.size)
    sure: list[RawWord] = []
    for line in lines:
        line_height = median(word.y1 - word.y0 for word in line)
        for word in line:
            if word.handwritten:
                continue
            place = to_pixels(word)
            # Recognition may draw one box round a word and the stamp on it. A title is high too,
            # but so is the rest of its line.
            is_swollen = word.y1 - word.y0 > OUTSIZE * line_height
            has_strays = strays.crop(place).getbbox() is not None
            if is_swollen or has_strays or _is_overprinted(word, inks, letters):
                unclear.paste(255, place)
                has_light_letters = ground_of(any_ink, place, SCALE) > 0
                if _holds_print(letters, place) and not has_light_letters:
                    crossed.paste(255, place)
            elif not word.doubtful:
                sure.append(word)

    clear = Image.new("L", inks.print.size)
    for word in sure:
        if not _may_begin_stamp(word, letters, crossed):
            clear.paste(255, to_pixels(word, SCALE))
    return Crossings(crossed, ImageChops.subtract(clear, unclear))


def to_pixels(word: RawWord, margin: int = 0) -> tuple[int, int, int, int]:
    """Return a word's box in the masks of a page's inks, with a margin in pixels."""
    return pad_box([edge * SCALE for edge in get_box(word)], margin)


def _draw_strays(inks: Inks, rules: Image.Image, lines: Sequence[Sequence[RawWord]]) -> Image.Image:
    """Return a mask of the second ink that does not keep within a line, with all that it joins."""
    # The print is kept a pixel away from the second ink, and this joins the two again.
    second = grown(inks.second, (1, 1))
    ink = ImageChops.lighter(inks.print, second)
    ink = ImageChops.subtract(ink, rules)

    rooms_by_row: dict[int, list[Box]] = defaultdict(list)
    for room in _list_rooms(lines):
        for row in range(max(room[1], 0), min(room[3], ink.height)):
            rooms_by_row[row].append(room)

    strays = Image.new("L", ink.size)
    for shape in find_components(ink):
        middle_row = (shape.box[1] + shape.box[3]) // 2
        if is_within(shape.box, rooms_by_row[middle_row], 0):
            continue
        own = draw_runs(shape.runs, shape.box)
        if ImageChops.darker(own, second.crop(shape.box)).getbbox():
            strays.paste(255, shape.box, own)
    return strays


def _draw_underlines(inks: Inks) -> Image.Image:
    """Return a mask of the long, thin lines, also those too close to letters to count as rules."""
    ink = ImageChops.lighter(inks.print, inks.second)
    thin = ImageChops.subtract(ink, opened(ink, (SCALE, SCALE)))
    return grown(opened(thin, (RULE_REACH, 0)), (SCALE, SCALE))


def _list_rooms(lines: Sequence[Sequence[RawWord]]) -> Iterator[tuple[int, int, int, int]]:
    """Yield the box in which each word's letters may lie. They may run into the next word's."""
    for line in lines:
        places = [to_pixels(word, _ROOM) for word in line]
        for index, (_, top, _, bottom) in enumerate(places):
            nearby = places[max(index - 1, 0) : index + 2]
            yield min(place[0] for place in nearby), top, max(place[2] for place in nearby), bottom


def _is_overprinted(word: RawWord, inks: Inks, letters: Image.Image) -> bool:
    """Return whether a word's box has a second ink on, above or below the print's ``letters``.

    So it has under a stamp that lies along its line. A link's black brackets are beside its blue.
    """
    place = to_pixels(word)
    is_coloured = inks.has_one_colour(place)
    if is_coloured:
        other = inks.coloured.crop(place)
    elif word.doubtful and inks.coloured.crop(place).getbbox() is None:
        other = inks.second.crop(place)  # in a word that was read surely, pale ink is its blur
    else:
        return False
    if other.getbbox() is None:
        return False
    inked_columns, _ = other.getprojection()
    columns = Image.frombytes("L", (other.width, 1), bytes(255 * inked for inked in inked_columns))
    columns = columns.resize(other.size, Image.Resampling.NEAREST)
    shared = ImageChops.darker(columns, letters.crop(place))
    # The thin strokes of a dull link pass for print, but are nearer to its colour than to black.
    if is_coloured and 2 * inks.measure_tint(place, shared) > inks.measure_tint(place, other):
        return False
    return shared.histogram()[255] > _INKED * columns.histogram()[255]


def _holds_print(letters: Image.Image, place: tuple[int, int, int, int]) -> bool:
    own = letters.crop(place)
    return own.histogram()[255] > _INKED * own.width * own.height


def _may_begin_stamp(word: RawWord, letters: Image.Image, crossed: Image.Image) -> bool:
    """Return whether a word in a second ink stands right beside print that is crossed.

    It may be the part of a stamped name that lies on free paper, which must go with the rest.
    """
    x0, y0, x1, y1 = place = to_pixels(word)
    if _holds_print(letters, place):
        return False
    height, middle = y1 - y0, (y0 + y1) // 2
    return crossed.crop((x0 - height, middle, x1 + height, middle + 1)).getbbox() is not None
