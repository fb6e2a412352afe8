"""Boxes to tick, found in pixels: on a scan, or as small pictures on a typed page.

A box has four straight sides and square corners. It is an answer only if it is empty, or holds a
tick or a cross; of any other mark, nothing is said. Boxes that may spell a name are left to text
recognition and to the search for regions.
"""

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from PIL import Image, ImageChops, ImageDraw, ImageStat

from services.redaction.imaging.components import draw_runs, find_components
from services.redaction.imaging.pixels import below, opened
from services.redaction.readers.base.lines import Box, RawWord, around
from services.redaction.readers.marks.mark import (
    get_box,
    is_option,
    is_within,
    measure_gap,
    pad_box,
)
from services.redaction.readers.recognition.background import paper_of
from services.redaction.readers.recognition.ocr import UNKNOWN
from shared.office.symbol_fonts import TICKED, UNTICKED

TICK_SIGN, CROSS_SIGN = "\u2713", "\u2717"
_LEAST_SIDE, _MOST_SIDE = 7.0, 26.0  # points
_INK = 70  # shades below the paper
_SQUARE = 0.25  # of a box's side: by so much its width and height may differ
_FULL_SIDE, _BESIDE_SIDE = 0.9, 0.75  # the share of a side that is ink, and of the row inside it
_CORNER = 12  # a corner is this part of a side
_GRID = 24  # pixels to which a mark is scaled
_PEN = 8  # of those pixels: so far a stroke may stray
_ON_STROKES, _OF_STROKE, _MOST_FILLED = 0.93, 0.8, 0.62
_SPECK, _MOST_WRITTEN = 0.01, 0.5  # of the room in a box
_LIKE_A_BOX = frozenset("BDOQaeo0689")
_MOST_LINES = 4_000  # short level lines on a page; more are a halftone or a drawing

_PixelBox = tuple[int, int, int, int]
_Stroke = tuple[float, float, float, float]


class Answer(NamedTuple):
    """A box to tick, or a tick without one: where it is in points, and the sign for it."""

    box: Box
    sign: str


def find_answers(page: Image.Image, dpi: float) -> list[Answer]:
    """Return the boxes to tick of a level grey page; one with another mark has ``UNKNOWN``."""
    scale = dpi / 72
    ink = below(page, paper_of(page) - _INK)
    frames = []
    for outer, inner in _find_frames(ink, scale):
        x0, y0, x1, y1 = (edge / scale for edge in outer)
        sign = _read_frame(ink.crop(inner))
        if sign == UNKNOWN and read_mark(_cut_out_mark(ink, outer, inner)):
            sign = TICKED
        if sign:
            frames.append(Answer((x0, y0, x1, y1), sign))
    # Heavy letters can close to a square, so an unknown mark counts only in a box like the others.
    widths = [frame.box[2] - frame.box[0] for frame in frames if frame.sign != UNKNOWN]
    frames = [frame for frame in frames if _has_width(frame.box, widths)]
    return [answer for row in _list_rows(frames) if not _is_writing(row) for answer in row]


def read_small_pictures(page: Image.Image, dpi: float, images: Sequence[Box]) -> list[Answer]:
    """Return the answers that some pictures of a grey page show, with or without a box."""
    scale = dpi / 72
    boxes = [answer for answer in find_answers(page, dpi) if answer.sign != UNKNOWN]
    ink = below(page, paper_of(page) - _INK)
    answers = []
    for image in images:
        shown = [answer for answer in boxes if _is_picture_of(image, answer.box)]
        bare_sign = read_mark(ink.crop(pad_box([edge * scale for edge in image], 0)))
        if shown:
            answers += shown
        elif bare_sign:
            answers.append(Answer(image, bare_sign))
    return list(dict.fromkeys(answers))


def is_small(image: Box) -> bool:
    """Return whether a picture has the size of a box to tick."""
    short, long = sorted((image[2] - image[0], image[3] - image[1]))
    return short >= _LEAST_SIDE / 2 and long <= _MOST_SIDE


def add_answers(words: Sequence[RawWord], answers: Sequence[Answer]) -> list[RawWord]:
    """Return a scan's words with a sign for each box, in place of what was made of the boxes."""
    boxes = [answer.box for answer in answers if answer.sign != UNKNOWN]
    result = [word for word in words if not is_made_of(word, boxes)]
    for answer in sorted(answers):
        _add_answer(result, answer)
    return result


def _add_answer(words: list[RawWord], answer: Answer) -> None:
    """Put a sign among the words of its line, unless its box is part of a word."""
    box, sign = answer
    x, y = (box[0] + box[2]) / 2, (box[1] + box[3]) / 2
    for index, word in enumerate(words):
        if word.turned or not (word.x0 < x < word.x1 and word.y0 < y < word.y1):
            continue
        if len(word.text) == 1:
            # A letter or a figure in a box stays what was read, and accounts for the box too.
            x0, y0, x1, y1 = around([box, get_box(word)])
            words[index] = replace(word, x0=x0, y0=y0, x1=x1, y1=y1)
            return
        label = _cut_off_box(word, box)
        if label is None:
            return
        words[index] = label
    made = RawWord(sign, *box, box[3] - box[1], recognised=True, doubtful=sign == UNKNOWN)
    level = [word for word in words if word.y0 < y < word.y1 and not word.turned]
    if level:
        nearest = min(level, key=lambda word: measure_gap(word, box))
        made.size, made.group = nearest.size, nearest.group
        words.insert(words.index(nearest) + (nearest.x0 < x), made)
    else:
        made.group = max((word.group for word in words), default=0) + 1
        words.append(made)


def _cut_off_box(word: RawWord, box: Box) -> RawWord | None:
    """Return a label without the box at one of its ends, or None if that may be its own letter."""
    side = box[2] - box[0]
    is_print = not (word.unread or word.handwritten) and word.y1 - word.y0 < 2 * side
    if not (is_print or is_option(word)) or word.x1 - word.x0 < 1.5 * side:
        return None
    if box[0] - word.x0 < side / 2 and (is_option(word) or word.text[0] not in _LIKE_A_BOX):
        return replace(word, x0=box[2])
    if word.x1 - box[2] < side / 2 and (is_option(word) or word.text[-1] not in _LIKE_A_BOX):
        return replace(word, x1=box[0])
    return None


def is_made_of(word: RawWord, boxes: Sequence[Box]) -> bool:
    """Return whether recognition read one box as a word, or a column of them."""
    met = [box for box in boxes if measure_gap(word, box) < 0 and _is_level(box, get_box(word))]
    if not met:
        return False
    side = met[0][3] - met[0][1]
    return is_within(get_box(word), [around(met)], side / 2) and len(word.text) <= len(met) + 1


def _is_level(box: Box, other: Box) -> bool:
    return box[1] < other[3] and other[1] < box[3]


def _is_picture_of(image: Box, box: Box) -> bool:
    """Return whether a picture is a box with a narrow margin, or lies in one."""
    return is_within(image, [box], (box[3] - box[1]) / 4)


def _has_width(box: Box, widths: Sequence[float]) -> bool:
    return any(abs(box[2] - box[0] - width) <= _SQUARE * width / 2 for width in widths)


def _list_rows(frames: Sequence[Answer]) -> list[list[Answer]]:
    """Return the boxes in rows, each less than a box's width from the one before."""
    rows: list[list[Answer]] = []
    for frame in sorted(frames):
        x0, _, x1, _ = frame.box
        for row in rows:
            if _is_level(row[-1].box, frame.box) and x0 - row[-1].box[2] < x1 - x0:
                row.append(frame)
                break
        else:
            rows.append([frame])
    return rows


def _is_writing(row: Sequence[Answer]) -> bool:
    """Return whether a row has a box for each letter. The X of "ALEX" is no answer."""
    filled = [frame.sign for frame in row if frame.sign != UNTICKED]
    return len(filled) > 1 and UNKNOWN in filled


def _find_frames(ink: Image.Image, scale: float) -> Iterator[tuple[_PixelBox, _PixelBox]]:
    """Yield the outside and the inside of each small square: two like lines, joined at the ends."""
    level_lines = opened(ink, (math.ceil(_LEAST_SIDE * scale / 2) - 1, 0))
    lines = [part.box for part in find_components(level_lines)]
    short = sorted(
        (line for line in lines if line[2] - line[0] <= _MOST_SIDE * scale),
        key=lambda line: line[1],
    )
    if len(short) > _MOST_LINES:
        return
    for index, top in enumerate(short):
        width = top[2] - top[0]
        for bottom in short[index + 1 :]:
            height = bottom[3] - top[1]
            if bottom[1] - top[1] > (1 + _SQUARE) * width:
                break
            is_below = max(abs(top[0] - bottom[0]), abs(top[2] - bottom[2])) <= _SQUARE * width
            is_square = abs(width - height) <= _SQUARE * max(width, height)
            if is_below and is_square and (frame := _fit_frame(ink, top, bottom)):
                yield frame
                break


def _fit_frame(
    ink: Image.Image, top: _PixelBox, bottom: _PixelBox
) -> tuple[_PixelBox, _PixelBox] | None:
    """Return the outside and the inside of the box between two lines, if they have sides."""
    widest = min(top[0], bottom[0]), top[1], max(top[2], bottom[2]), bottom[3]
    # A tick that leaves by a corner makes one of the lines longer than the box.
    narrowest = max(top[0], bottom[0]), top[1], min(top[2], bottom[2]), bottom[3]
    for outer in (widest, narrowest):
        if inner := _find_inside(ink, outer):
            return outer, inner
    return None


def _cut_out_mark(ink: Image.Image, outer: _PixelBox, inner: _PixelBox) -> Image.Image:
    """Return the ink that hangs together with a box, without the box: a mark and its overshoot."""
    window = pad_box(outer, outer[2] - outer[0])
    left, top, _, _ = window
    nearby = ink.crop(window)
    joined = max(find_components(nearby), key=lambda part: part.count)
    mark = draw_runs(joined.runs, (0, 0, *nearby.size))
    x0, y0, x1, y1 = pad_box(outer, 1)
    mark.paste(0, (x0 - left, y0 - top, x1 - left, y1 - top))
    mark.paste(ink.crop(inner), (inner[0] - left, inner[1] - top))
    return mark.crop(mark.getbbox())


def _find_inside(ink: Image.Image, outer: _PixelBox) -> _PixelBox | None:
    """Return the room within four whole, thin sides. An O or a D has no such sides."""
    cut = ink.crop(outer)
    columns = list(cut.reduce((1, cut.height)).tobytes())
    rows = list(cut.reduce((cut.width, 1)).tobytes())
    sides = [_measure_side(shares) for shares in (columns, rows, columns[::-1], rows[::-1])]
    if not all(sides) or _is_rounded(ink, outer):
        return None
    left, top, right, bottom = sides
    return outer[0] + left, outer[1] + top, outer[2] - right, outer[3] - bottom


def _is_rounded(ink: Image.Image, outer: _PixelBox) -> bool:
    """Return whether the ink bulges beyond the ends of its level lines, as a bold letter does."""
    x0, y0, x1, y1 = outer
    quarter = (y1 - y0) // 4
    beside = [ink.crop((x, y0 + quarter, x + 1, y1 - quarter)) for x in (x0 - 1, x1)]
    if all(ImageStat.Stat(column).mean[0] > 255 * _BESIDE_SIDE for column in beside):
        return True
    reach = max((x1 - x0) // _CORNER, 2)
    corners = [(x, y, x + reach, y + reach) for x in (x0, x1 - reach) for y in (y0, y1 - reach)]
    return sum(ink.crop(corner).getbbox() is None for corner in corners) > 1


def _measure_side(shares: Sequence[int]) -> int:
    """Return how far a side reaches inwards, given the ink of each row; 0 if it is no side."""
    near = shares[: len(shares) // 4 + 1]
    full = [index for index, share in enumerate(near) if share >= 255 * _FULL_SIDE]
    if not full:
        return 0
    for index in range(full[0], len(near)):
        if near[index] < 255 * _BESIDE_SIDE:
            return index + 1  # with its soft edge
    return 0


def _read_frame(inside: Image.Image) -> str | None:
    """Return the sign for what is in a box; None if it is filled, as a small portrait is."""
    share = ImageStat.Stat(inside).mean[0] / 255
    if share <= _SPECK:
        return UNTICKED
    if read_mark(inside):
        return TICKED
    return UNKNOWN if share <= _MOST_WRITTEN else None


def read_mark(ink: Image.Image) -> str | None:
    """Return the sign for ink that lies along the strokes of a tick or a cross, and fills them."""
    bounds = ink.getbbox()
    if bounds is None or min(bounds[2] - bounds[0], bounds[3] - bounds[1]) < min(ink.size) / 3:
        return None
    mark = ink.crop(bounds).resize((_GRID, _GRID), Image.Resampling.NEAREST)
    inked = _count(mark)
    if not 0 < inked <= _MOST_FILLED * _GRID**2:
        return None
    for sign, strokes in _list_shapes(mark):
        on_strokes = _count(ImageChops.darker(mark, _draw_strokes(strokes, _PEN)))
        if on_strokes >= _ON_STROKES * inked and all(_follows(mark, line) for line in strokes):
            return sign
    return None


def _list_shapes(mark: Image.Image) -> Iterator[tuple[str, list[_Stroke]]]:
    """Yield the cross and the tick that the outermost points of a mark allow."""
    points = [(n % _GRID, n // _GRID) for n, shade in enumerate(mark.tobytes()) if shade]
    top_left, bottom_right = min(points, key=sum), max(points, key=sum)
    bottom_left = min(points, key=lambda point: point[0] - point[1])
    top_right = max(points, key=lambda point: point[0] - point[1])
    corners = [top_left, top_right, bottom_right, bottom_left]
    if all(math.dist(*side) > _GRID / 2 for side in pairwise([*corners, top_left])):
        yield CROSS_SIGN, [(*top_left, *bottom_right), (*bottom_left, *top_right)]
    start, foot = min(points), max(points, key=lambda point: point[1])
    # The left arm of a V begins at the top, and the foot of a stroke or an L is at its side.
    if _GRID / 4 < start[1] < foot[1] - _GRID / 6 and _GRID / 8 <= foot[0] < 0.6 * _GRID:
        yield TICK_SIGN, [(*start, *foot), (*foot, *top_right)]


def _follows(mark: Image.Image, stroke: _Stroke) -> bool:
    """Return whether there is ink near nearly every point of a stroke."""
    x0, y0, x1, y1 = stroke
    points = [(x0 + (x1 - x0) * n / _GRID, y0 + (y1 - y0) * n / _GRID) for n in range(_GRID)]
    near_ink = [mark.crop(pad_box((x, y, x, y), _PEN / 3)).getbbox() for x, y in points]
    return sum(map(bool, near_ink)) >= _OF_STROKE * len(points)


def _draw_strokes(strokes: Sequence[_Stroke], width: int) -> Image.Image:
    mask = Image.new("L", (_GRID, _GRID))
    pen = ImageDraw.Draw(mask)
    for x0, y0, x1, y1 in strokes:
        pen.line((x0, y0, x1, y1), 255, width)
        for x, y in ((x0, y0), (x1, y1)):
            pen.ellipse(pad_box((x, y, x, y), width / 2), 255)
    return mask


def _count(mask: Image.Image) -> int:
    return mask.histogram()[255]
