"""Ticks and boxes to tick that a PDF page draws, as the signs that other forms write.

An empty box counts: without it, "Child seen alone" says the opposite. Bullets do not.
"""

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.marks.mark import is_within
from services.redaction.readers.pdfs.pdf_shapes import Point, Shape, Stroke, WordsByHeight, box_of
from services.redaction.readers.recognition.scans.pictured_ticks import (
    CROSS_SIGN,
    TICK_SIGN,
    Answer,
)
from shared.office.symbol_fonts import TICKED, UNTICKED

_LEAST_BOX = 5.5  # points
_BULLET, _EMBLEM = 0.5, 2.2  # of a word's height: a box to tick lies between the two
_SQUARE, _CLEAR, _ROUND, _DOT = 0.25, 0.15, 0.33, 0.72  # of a box's side
_FOOT, _SHORT_ARM, _PEN = (0.15, 0.48), (0.2, 0.85), 0.3  # of the box round a tick
_ENDS = 2
_MOST = 1_000  # shapes that are compared with one another; more are a drawing
_SHARED_SIDE = 0.5  # points
_SOLID, _WRITTEN = "solid", ""  # boxes that say something only beside others, or by their letter
_MARKS = frozenset("xv/\u00d7\u221a\u2022\u25cf\u25a0\u2713\u2714\u2715\u2716\u2717\u2718")
_ANSWERS = frozenset(("yes", "no", "y", "n"))


class _Sign(NamedTuple):
    """What a shape says. A box that is not plain holds something else, which may be a letter."""

    box: Box
    text: str
    is_plain: bool


def read_ticks(
    words: Sequence[RawWord], shapes: Sequence[Shape], pictured: Sequence[Answer] = ()
) -> tuple[list[RawWord] | None, list[Box]]:
    """Return the words with a sign for each tick and box, or None if there are none of those.

    Beside them, return the boxes that surely hold no more than an answer.
    ``pictured`` are the answers that small pictures show. They overrule a frame drawn round them.
    """
    if not shapes and not pictured:
        return None, []
    page = WordsByHeight(words)
    pictured = [answer for answer in pictured if _is_as_large_as_words(answer.box, page)]
    pictured_boxes = [answer.box for answer in pictured]
    shapes = [shape for shape in shapes if not is_within(shape.box, pictured_boxes)]
    sized = [shape for shape in shapes if _is_as_large_as_words(shape.box, page)]
    if sized and len(shapes) > _MOST:
        return list(words), []
    cells = set(map(id, _find_cells_of_boxes(sized, shapes)))
    sized = [shape for shape in sized if id(shape) not in cells]
    shapes = [shape for shape in shapes if id(shape) not in cells]
    found = [_Sign(box, sign, is_plain=True) for box, sign in pictured]
    found += _signs(sized, shapes, page)
    if all(sign.text == _SOLID for sign in found):  # bullets, or a key to colours
        return None, []
    empty = {_side(sign.box) for sign in found if sign.text == UNTICKED}
    result = list(words)
    answers = []
    for box, text, is_plain in sorted(found):
        if text not in {_SOLID, _WRITTEN}:
            _insert(result, box, text)
        elif text == _SOLID and any(abs(_side(box) - side) < _CLEAR * side for side in empty):
            _insert(result, box, TICKED)
        else:
            continue  # It may be the highlight of a short word.
        if is_plain:
            answers.append(box)
    return result, answers


def _find_cells_of_boxes(sized: Sequence[Shape], shapes: Sequence[Shape]) -> list[Shape]:
    """Return the small cells of a table that lie round or against a box to tick.

    Such a box would else pass for one more square of the grid.
    """
    if not sized:
        return []
    rectangles = [shape for shape in shapes if _is_rectangle(shape)]
    cells = [
        shape for shape in rectangles if any(_abuts(shape.box, other.box) for other in rectangles)
    ]
    cell_ids = set(map(id, cells))
    frames = [shape.box for shape in sized if _is_frame(shape) and id(shape) not in cell_ids]
    return [cell for cell in cells if any(_meets(frame, cell.box) for frame in frames)]


def _is_rectangle(shape: Shape) -> bool:
    x0, y0, x1, y1 = shape.box
    corners = {(x, y) for x in (x0, x1) for y in (y0, y1)}
    return set(shape.parts[0]) == corners and min(x1 - x0, y1 - y0) >= _LEAST_BOX


def _abuts(box: Box, other: Box) -> bool:
    """Return whether two boxes share a side, as cells do."""
    gap = max(box[0] - other[2], other[0] - box[2], box[1] - other[3], other[1] - box[3])
    return abs(gap) < _SHARED_SIDE


def _is_as_large_as_words(box: Box, page: WordsByHeight) -> bool:
    side = _side(box)
    beside = page.between(box[1], box[3]) if side >= _LEAST_BOX else []
    return any(_BULLET <= side / max(word.y1 - word.y0, 1.0) <= _EMBLEM for word in beside)


def _signs(sized: Sequence[Shape], shapes: Sequence[Shape], page: WordsByHeight) -> Iterator[_Sign]:
    """Each answer once, however many shapes draw it: marks first, then boxes from the outside."""
    used: set[int] = set()
    for marks in (True, False):
        for shape in sorted(sized, key=lambda one: -_side(one.box)):
            if id(shape) in used:
                continue
            near = [one for one in shapes if one is not shape and _meets(shape.box, one.box)]
            sign = _mark(shape, near) if marks else _answer(shape, near, page)
            if sign is not None:
                used.update(map(id, (shape, *near)))
                frames = [other.box for other in near if _is_frame(other)]
                is_plain = marks or (sign != _WRITTEN and len(frames) == len(near))
                yield _Sign(shape.box, sign, is_plain)


def _insert(words: list[RawWord], box: Box, sign: str) -> None:
    """Put a sign after the last word to its left, at the height of that word; else first."""
    x0, y0, x1, y1 = box
    shared = {
        at: min(word.y1, y1) - max(word.y0, y0)
        for at, word in enumerate(words)
        if word.group < 0 and word.y0 <= y1 and y0 < word.y1
    }
    level = [at for at in shared if 2 * shared[at] >= max(shared.values())]
    before = [at for at in level if words[at].x0 < x1 and words[at].x1 < x1 + 1]
    if before:
        at = max(before, key=lambda at: (round(words[at].x1), at))
        left = max(x0, words[at].x0)
    else:
        at, left = min(level, key=lambda at: words[at].x0), x0
    words.insert(at + bool(before), replace(words[at], text=sign, x0=left, x1=x1))


def _mark(shape: Shape, near: Sequence[Shape]) -> str | None:
    """The sign for a tick or a cross, or for one stroke of them."""
    loose = [part for one in (shape, *near) if not _is_frame(one) for part in one.parts]
    if any(map(_is_tick, shape.parts)) or (not _is_frame(shape) and _is_tick([*chain(*loose)])):
        sign = TICK_SIGN
    elif any(map(_diagonal, shape.parts)) and {1, -1} <= set(
        map(_diagonal, [*shape.parts, *loose])
    ):
        sign = CROSS_SIGN
    else:
        return None
    return TICKED if any(map(_is_frame, (shape, *near))) else sign


def _is_tick(points: Sequence[Point]) -> bool:
    """Whether a line or an outline goes down a little and up further, unlike an arrow's head."""
    x0, y0, x1, y1 = box_of(points)
    if min(x1 - x0, y1 - y0) < _LEAST_BOX / 2:
        return False
    places = [((x - x0) / (x1 - x0), (y - y0) / (y1 - y0)) for x, y in points]
    foot = max(places, key=lambda place: place[1])[0]
    if not _FOOT[0] < foot < _FOOT[1]:
        return False
    arms = (((0.0, min(places)[1]), (foot, 1.0)), ((foot, 1.0), (1.0, 0.0)))
    close = all(min(_off(place, arm) for arm in arms) < _PEN for place in places)
    return close and _SHORT_ARM[0] < min(places)[1] < _SHORT_ARM[1]


def _off(point: Point, stroke: Stroke) -> float:
    """How far a point lies from the straight line through a stroke."""
    (x, y), ((x0, y0), (x1, y1)) = point, stroke
    return abs((x1 - x0) * (y - y0) - (y1 - y0) * (x - x0)) / math.dist(*stroke)


def _diagonal(points: Sequence[Point]) -> int:
    """1 for a stroke that falls, -1 for one that rises, 0 for anything else."""
    (x0, y0), (x1, y1) = min(points), max(points)
    if len(points) > _ENDS or min(x1 - x0, abs(y1 - y0)) < _LEAST_BOX / 2:
        return 0
    return 1 if y1 > y0 else -1


def _answer(shape: Shape, near: Sequence[Shape], page: WordsByHeight) -> str | None:
    """What a square or a ring says, unless it is one of many: a grid, the letters of a logo."""
    if not _is_frame(shape) or not all(_holds(shape.box, one.box) for one in near):
        return None
    x0, y0, x1, y1 = shape.box
    inside = {
        word.text.casefold()
        for word in page.between(y0, y1)
        if x0 < (word.x0 + word.x1) / 2 < x1 and y0 < (word.y0 + word.y1) / 2 < y1
    }
    if inside:  # ``pdf_marks`` names a ring round words
        return _WRITTEN if inside <= _MARKS | _ANSWERS else None
    inner = [box_of(part) for one in (shape, *near) for part in one.parts]
    if any(0 < _side(box) <= _DOT * _side(shape.box) for box in inner) or not all(
        map(_is_frame, near)
    ):
        return TICKED
    if any(one.solid and len(one.parts) == 1 for one in (shape, *near)):
        return _SOLID
    return UNTICKED if any(one.outlined or one.solid for one in (shape, *near)) else None


def _is_frame(shape: Shape) -> bool:
    """Whether a shape is a square or a ring: it comes into every corner alike, no triangle does."""
    x0, y0, x1, y1 = shape.box
    side = _side(shape.box)
    corners = [(x, y) for x in (x0, x1) for y in (y0, y1)]
    gaps = [min(math.dist(corner, point) for point in shape.parts[0]) for corner in corners]
    even = max(gaps) - min(gaps) < _CLEAR * side and max(gaps) < _ROUND * side
    return even and abs((x1 - x0) - (y1 - y0)) <= _SQUARE * side


def _side(box: Box) -> float:
    return max(box[2] - box[0], box[3] - box[1])


def _meets(one: Box, other: Box) -> bool:
    gap = max(one[0] - other[2], other[0] - one[2], one[1] - other[3], other[1] - one[3])
    return gap < _CLEAR * _side(one)


def _holds(outer: Box, inner: Box) -> bool:
    """Whether a box lies in another, but for the width of a line."""
    return (
        max(outer[0] - inner[0], outer[1] - inner[1], inner[2] - outer[2], inner[3] - outer[3]) <= 1
    )
