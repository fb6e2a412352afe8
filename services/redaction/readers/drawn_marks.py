"""Drawings that change what the words of a page say: a line through them, a box to tick.

The text alone would assert what was crossed out and lose the answer of a form, so such a page is
shown as a page. Doubt costs no more than that; underlines, rules and bullets are no doubt.
"""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from itertools import chain
from statistics import median

from services.redaction.readers.lines import Box, RawWord
from services.redaction.readers.pdf_shapes import Point, Shape, Shapes, Stroke, box_of

_THROUGH = 0.33, 0.72  # of a word's height from its top; its base line lies at 0.8
_LETTER, _OVERSHOOT, _WATERMARK = 0.25, 2.0, 2.0  # of a word's height
_SEVERAL = 3
_LEAST_BOX = 5.5  # points
_BULLET, _EMBLEM = 0.5, 2.2  # of a word's height: a box to tick lies between the two
_SQUARE, _CLEAR = 0.25, 0.15  # of a box's side
_FOOT, _SHORT_ARM, _PEN = (0.15, 0.48), (0.2, 0.85), 0.3  # of the box round a tick
_MOST = 2_000  # shapes that are compared with one another; more are a drawing
_ANSWERS = frozenset(
    ("yes", "no", *"xvyn/\u00d7\u221a\u2022\u25cf\u25a0\u2713\u2714\u2715\u2716\u2717\u2718")
)


def marks_on(words: Sequence[RawWord], shapes: Shapes) -> set[str]:
    """The warnings for what is drawn through and beside the words of a page."""
    if not shapes.strokes and not shapes.small:
        return set()
    level = [word for word in words if word.group < 0]  # a slanted word's box is mostly paper
    if not level:
        return set()
    page = _Words(level)
    found = set()
    if any(_strikes(stroke, page) for stroke in shapes.strokes):
        found.add("lines-through-text")
    if _has_answers(shapes.small, page):
        found.add("drawn-tick-boxes")
    return found


class _Words:
    """The words of a page by their height on it, because a table has hundreds of rules."""

    def __init__(self, words: Sequence[RawWord]) -> None:
        self._words = sorted(words, key=lambda word: word.y0)
        self._tops = [word.y0 for word in self._words]
        heights = [word.y1 - word.y0 for word in words]
        self.usual, self._tallest = median(heights), max(heights)

    def between(self, top: float, bottom: float) -> list[RawWord]:
        """Those that reach between two heights."""
        first, last = bisect_left(self._tops, top - self._tallest), bisect_right(self._tops, bottom)
        return [word for word in self._words[first:last] if word.y1 > top]


def _strikes(stroke: Stroke, page: _Words) -> bool:
    """Whether a line is there for the words it runs through; a border behind a caption is not."""
    (left, y0), (right, y1) = stroke
    hit = [word for word in page.between(min(y0, y1), max(y0, y1)) if _runs_through(stroke, word)]
    if not hit:
        return False
    slack = _OVERSHOOT * page.usual
    if min(w.x0 for w in hit) - slack <= left and right <= max(w.x1 for w in hit) + slack:
        return True
    text = [word for word in hit if word.y1 - word.y0 <= _WATERMARK * page.usual]
    if abs(y1 - y0) > page.usual:  # from corner to corner of a paragraph
        return len(text) >= _SEVERAL
    return 2 * sum(word.x1 - word.x0 for word in text) >= right - left


def _runs_through(stroke: Stroke, word: RawWord) -> bool:
    (x0, y0), (x1, y1) = stroke
    left, right, height = max(x0, word.x0), min(x1, word.x1), word.y1 - word.y0
    if right - left <= min(_LETTER * height, (word.x1 - word.x0) / 2):
        return False
    ends = [y0 + (y1 - y0) * (x - x0) / (x1 - x0) - word.y0 for x in (left, right)]
    through = min(ends) <= _THROUGH[1] * height and max(ends) >= _THROUGH[0] * height
    return through and any(map(str.isalnum, word.text))


def _has_answers(shapes: Sequence[Shape], page: _Words) -> bool:
    """Whether a tick, a cross or a box for one stands at the height of words.

    An empty box counts: without it, "Child seen alone" says the opposite.
    """
    for shape in shapes:
        x0, y0, x1, y1 = shape.box
        side = max(x1 - x0, y1 - y0)
        beside = page.between(y0, y1) if side >= _LEAST_BOX else []
        if not any(_BULLET <= side / max(w.y1 - w.y0, 1.0) <= _EMBLEM for w in beside):
            continue
        if len(shapes) > _MOST:
            return True
        near = [one for one in shapes if one is not shape and _meets(one.box, shape.box, side)]
        # Not one of many, as the cells of a grid and the letters of a logo are.
        alone = all(_holds(shape.box, one.box) or _holds(one.box, shape.box) for one in near)
        if _is_mark(shape, near) or (alone and _is_box(shape, near, beside)):
            return True
    return False


def _is_mark(shape: Shape, near: Sequence[Shape]) -> bool:
    """Whether a shape is a tick or a cross, or one stroke of them."""
    parts = list(chain(shape.parts, *(one.parts for one in near)))
    if _is_tick(shape.parts[0]) or _is_tick(list(chain(*parts))):
        return True
    return {1, -1} <= set(map(_diagonal, parts))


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
    if len(points) >= _SEVERAL or min(x1 - x0, abs(y1 - y0)) < _LEAST_BOX / 2:
        return 0
    return 1 if y1 > y0 else -1


def _is_box(shape: Shape, near: Sequence[Shape], beside: Sequence[RawWord]) -> bool:
    """Whether a square or a ring is empty or marked; a solid one is a bullet or a colour's key."""
    x0, y0, x1, y1 = shape.box
    wide, high = x1 - x0, y1 - y0
    if abs(wide - high) > _SQUARE * max(wide, high) or not _is_even(shape.parts[0], shape.box):
        return False
    inside = [w for w in beside if x0 < (w.x0 + w.x1) / 2 < x1 and y0 < (w.y0 + w.y1) / 2 < y1]
    if inside:  # a number in a ring says all it has to say
        return all(word.text.casefold() in _ANSWERS for word in inside)
    if len(shape.parts) > 1 or any(not _holds(one.box, shape.box) for one in near):
        return True
    return not any(one.solid for one in (shape, *near)) and shape.outlined


def _is_even(points: Sequence[Point], box: Box) -> bool:
    """Whether a line comes into every corner of a box alike, as a triangle or an arrow does not."""
    x0, y0, x1, y1 = box
    corners = [(x, y) for x in (x0, x1) for y in (y0, y1)]
    gaps = [min(math.dist(corner, point) for point in points) for corner in corners]
    return max(gaps) - min(gaps) < _CLEAR * (x1 - x0) and max(gaps) < (x1 - x0) / _SEVERAL


def _meets(one: Box, other: Box, side: float) -> bool:
    gap = max(one[0] - other[2], other[0] - one[2], one[1] - other[3], other[1] - one[3])
    return gap < _CLEAR * side


def _holds(outer: Box, inner: Box) -> bool:
    """Whether a box lies in another, but for the width of a line."""
    return (
        max(outer[0] - inner[0], outer[1] - inner[1], inner[2] - outer[2], inner[3] - outer[3]) <= 1
    )
