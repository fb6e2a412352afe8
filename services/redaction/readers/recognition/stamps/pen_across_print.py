"""Finds writing that crosses printed lines in the ink of the print, such as a black signature.

Recognition reads the print there, so the writing is neither a word nor loose ink. It shows itself
by strokes that are higher than any letter, and that pass between the lines many times.
"""

from collections.abc import Iterator, Sequence
from statistics import median

from PIL import Image, ImageChops

from services.redaction.imaging.components import Component, draw_runs, find_components
from services.redaction.readers.base.lines import Box, Line, RawWord, around, group_words
from services.redaction.readers.marks.mark import get_box, pad_box
from services.redaction.readers.recognition.stamps.second_ink import SCALE

_TALL = 1.5  # of a line's height: no bracket is so high
_GAP = 8  # heights of a line: a forename in large writing lies between two capitals
_LEAST_PASSES = 6  # through one row of pixels; a ring makes two, and an arrow or a tick fewer
_LEAST_ON_PRINT = 0.3  # of the ink: an answer that only touches its question has less
_MOST_LEFT_OUT = 0.2  # of the ink between the lines: so much is the ends of strokes
_LEAST_WORDS = 4  # in a line: fewer do not show how high its print is
_MOST_DENSE = 0.5  # of its box: more ink is a bar or a picture
_MOST_STROKES = 500  # more are a pattern or a drawing


def find_pen_across_print(
    ink: Image.Image, words: Sequence[RawWord], known: Sequence[Box]
) -> Iterator[Box]:
    """Yield a box in points round each such piece of writing, given a page's ink without rules.

    The ``known`` boxes are offered already. Writing that only reaches out of them is left alone.
    """
    lines = list(_list_printed_lines(words))
    if not lines:
        return
    on_print = Image.new("L", ink.size)
    for line in lines:
        on_print.paste(255, pad_box(line, 0))
    offered = Image.new("L", ink.size)
    for region in known:
        offered.paste(255, pad_box(_to_pixels(region), SCALE))
    height = median(y1 - y0 for _, y0, _, y1 in lines)
    tall = [stroke for stroke in find_components(ink) if _is_tall(stroke, lines, height)]
    if len(tall) > _MOST_STROKES:
        return
    unsure = [_to_pixels(get_box(word)) for word in words if word.handwritten or word.doubtful]
    for strokes in _group_strokes(tall, _GAP * height):
        box = pad_box(around(stroke.box for stroke in strokes), 0)
        writing = draw_runs((run for stroke in strokes for run in stroke.runs), box)
        off_print = ImageChops.subtract(writing, on_print.crop(box))
        is_on_print = off_print.histogram()[255] <= (1 - _LEAST_ON_PRINT) * writing.histogram()[255]
        left_out = ImageChops.subtract(off_print, offered.crop(box))
        is_held = left_out.histogram()[255] <= _MOST_LEFT_OUT * off_print.histogram()[255]
        if is_held and all(offered.crop(stroke.box).getbbox() for stroke in strokes):
            continue
        if is_on_print and _count_passes(off_print) >= _LEAST_PASSES:
            # Its small letters are not tall, but they make the words on which they lie unsure.
            with_ends = (box[0] - height, box[1], box[2] + height, box[3])
            whole = around([with_ends, *(word for word in unsure if _meets(word, box))])
            x0, y0, x1, y1 = (edge / SCALE for edge in pad_box(whole, SCALE))
            yield x0, y0, x1, y1


def _list_printed_lines(words: Sequence[RawWord]) -> Iterator[Box]:
    """Yield each line in pixels, as high as its usual word. A stroke enlarges a word's own box."""
    for line in group_words(words):
        for segment in Line(line).segments():
            printed = [word for word in segment if not (word.handwritten or word.unread)]
            if len(printed) >= _LEAST_WORDS and not printed[0].turned:
                top = median(word.y0 for word in printed)
                bottom = median(word.y1 for word in printed)
                yield _to_pixels((segment[0].x0, top, segment[-1].x1, bottom))


def _is_tall(stroke: Component, lines: Sequence[Box], usual_height: float) -> bool:
    """Return whether a stroke meets a line, and is too high for a letter of it."""
    height = stroke.box[3] - stroke.box[1]
    if height <= _TALL * usual_height or stroke.density > _MOST_DENSE:
        return False
    return any(_meets(stroke.box, line) and height > _TALL * (line[3] - line[1]) for line in lines)


def _group_strokes(strokes: Sequence[Component], gap: float) -> list[list[Component]]:
    """Return the strokes that follow each other from left to right."""
    groups: list[list[Component]] = []
    for stroke in sorted(strokes, key=lambda stroke: stroke.box):
        x0, y0, x1, y1 = stroke.box
        for group in groups:
            if any(_meets(earlier.box, (x0 - gap, y0, x1, y1)) for earlier in group):
                group.append(stroke)
                break
        else:
            groups.append([stroke])
    return groups


def _count_passes(ink: Image.Image) -> int:
    """Return the most strokes that one row of pixels crosses."""
    pixels = ink.tobytes()
    rows = (pixels[start : start + ink.width] for start in range(0, len(pixels), ink.width))
    return max((row + b"\x00").count(b"\xff\x00") for row in rows)


def _meets(box: Box, other: Box) -> bool:
    return box[0] < other[2] and other[0] < box[2] and box[1] < other[3] and other[1] < box[3]


def _to_pixels(box: Box) -> Box:
    x0, y0, x1, y1 = box
    return x0 * SCALE, y0 * SCALE, x1 * SCALE, y1 * SCALE
