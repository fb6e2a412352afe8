"""The lines and small shapes that a PDF page draws, which may say something of its words."""

import ctypes
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from itertools import chain, pairwise
from statistics import median
from typing import Any, NamedTuple

import pypdfium2.raw as pdfium

from services.redaction.readers.base.lines import Box, RawWord, around

_LARGEST_BOX = 30.0  # points: nothing larger is a box to tick
_THICKEST = 4.0  # points of a line through a heading
_LEAST, _ASKEW = 2.0, 0.05
_SEGMENTS = 500
_RECTANGLE = 5  # points, of which the last is the first
_TINT, _PALE = 55, 128  # shades below white

Point = tuple[float, float]
Stroke = tuple[Point, Point]
ToView = Callable[[float, float, float, float], Box]
"""From left, bottom, right and top to the box as it is seen."""


class Shape(NamedTuple):
    """A small shape: its box, the points of each line it is made of, and how it is painted."""

    box: Box
    parts: list[list[Point]]
    outlined: bool
    solid: bool


@dataclass(slots=True)
class Shapes:
    """Straight lines that are not upright, each from its left end, and small shapes, as seen.

    ``borders`` are the level and upright lines, the sides of outlined boxes among them.
    """

    strokes: list[Stroke] = field(default_factory=list)
    small: list[Shape] = field(default_factory=list)
    borders: list[Box] = field(default_factory=list)

    def add(self, path: Any, box: Box, to_view: ToView) -> None:
        """Note one path, which is seen in a box; rules and shading cost no look at their points."""
        x0, y0, x1, y1 = box
        wide, high = x1 - x0, y1 - y0
        if min(wide, high) <= _THICKEST < max(wide, high):
            self.borders.append(box)
        if wide <= _LEAST:
            return
        if high <= _THICKEST and wide > 2 * high:
            self.strokes.append(((x0, (y0 + y1) / 2), (x1, (y0 + y1) / 2)))
            return
        count = pdfium.FPDFPath_CountSegments(path)
        small = max(wide, high) <= _LARGEST_BOX
        plain = count == _RECTANGLE and not small
        if not 0 < count <= _SEGMENTS or (plain and not _paint(path)[0]):
            return
        parts = _parts(path, to_view)
        if not small:
            self.borders += _borders(parts, outlined=_paint(path)[0])
        if plain:
            return
        if not _is_broad(box, parts):
            self.strokes += filter(None, map(_as_stroke, parts))
        if small:
            self.small.append(Shape(box_of(chain(*parts)), parts, *_paint(path)))


class WordsByHeight:
    """The level words of a page by their height on it, because a table has hundreds of rules."""

    def __init__(self, words: Iterable[RawWord]) -> None:
        level = (word for word in words if word.group < 0)  # a slanted word's box is mostly paper
        self._words = sorted(level, key=lambda word: word.y0)
        self._tops = [word.y0 for word in self._words]
        heights = [word.y1 - word.y0 for word in self._words] or [0.0]
        self.usual, self._tallest = median(heights), max(heights)

    def between(self, top: float, bottom: float) -> list[RawWord]:
        """Those that reach between two heights."""
        first, last = bisect_left(self._tops, top - self._tallest), bisect_right(self._tops, bottom)
        return [word for word in self._words[first:last] if word.y1 > top]


def is_rectilinear(path: Any) -> bool:
    """Whether a path has only level and upright lines."""
    return pdfium.FPDFPath_CountSegments(path) <= _SEGMENTS and all(
        min(abs(x1 - x0), abs(y1 - y0)) < _ASKEW
        for part in _parts(path, lambda *box: box)
        for (x0, y0), (x1, y1) in pairwise(part)
    )


def is_hollow(path: Any) -> bool:
    """Whether a path is a thin line with no fill."""
    fill, stroke, width = ctypes.c_int(), ctypes.c_int(), ctypes.c_float()
    pdfium.FPDFPath_GetDrawMode(path, ctypes.byref(fill), ctypes.byref(stroke))
    pdfium.FPDFPageObj_GetStrokeWidth(path, ctypes.byref(width))
    return not fill.value and width.value <= _THICKEST


def find_pale_fill(path: Any) -> tuple[int, ...] | None:
    """The colour and opacity of a path's fill, if black print can be read over it."""
    fill, stroke = ctypes.c_int(), ctypes.c_int()
    pdfium.FPDFPath_GetDrawMode(path, ctypes.byref(fill), ctypes.byref(stroke))
    shades = [ctypes.c_uint() for _ in range(4)]
    pdfium.FPDFPageObj_GetFillColor(path, *map(ctypes.byref, shades))
    red, green, blue, alpha = colour = tuple(shade.value for shade in shades)
    depth = (255 - 0.3 * red - 0.59 * green - 0.11 * blue) * alpha / 255
    return colour if fill.value and 0 < depth <= _PALE else None


def _is_broad(box: Box, parts: list[list[Point]]) -> bool:
    """Whether a marker pen drew a line, which then covers or highlights, and strikes nothing."""
    _, top, _, bottom = box_of(chain(*parts))
    return (box[3] - box[1]) - (bottom - top) > 3 * _THICKEST


def _parts(path: Any, to_view: ToView) -> list[list[Point]]:
    """The points of each line of a path, as they are seen."""
    m = pdfium.FS_MATRIX(1, 0, 0, 1, 0, 0)
    pdfium.FPDFPageObj_GetMatrix(path, ctypes.byref(m))
    x, y = ctypes.c_float(), ctypes.c_float()
    parts: list[list[Point]] = []
    for index in range(pdfium.FPDFPath_CountSegments(path)):
        segment = pdfium.FPDFPath_GetPathSegment(path, index)
        if not index or pdfium.FPDFPathSegment_GetType(segment) == pdfium.FPDF_SEGMENT_MOVETO:
            parts.append([])
        pdfium.FPDFPathSegment_GetPoint(segment, ctypes.byref(x), ctypes.byref(y))
        across, up = m.a * x.value + m.c * y.value + m.e, m.b * x.value + m.d * y.value + m.f
        parts[-1].append(to_view(across, up, across, up)[:2])
    return parts


def _borders(parts: list[list[Point]], *, outlined: bool) -> list[Box]:
    """The level and upright lines of a path: its sides, or its parts where they are thin."""
    pieces = [side for part in parts for side in pairwise(part)] if outlined else parts
    return [
        (x0, y0, x1, y1)
        for x0, y0, x1, y1 in map(box_of, pieces)
        if min(x1 - x0, y1 - y0) <= _LEAST and max(x1 - x0, y1 - y0) > _THICKEST
    ]


def _as_stroke(points: list[Point]) -> Stroke | None:
    """A line as one stroke, if it is straight or as flat as a hand draws it through words."""
    x0, y0, x1, y1 = box_of(points)
    if x1 - x0 <= _LEAST:
        return None
    if y1 - y0 <= _THICKEST and x1 - x0 > 2 * (y1 - y0):
        return (x0, (y0 + y1) / 2), (x1, (y0 + y1) / 2)
    return (min(points), max(points)) if len(set(points)) == 2 else None  # noqa: PLR2004 - its ends


def box_of(points: Iterable[Point]) -> Box:
    """The smallest box that holds some points."""
    return around([(*point, *point) for point in points])


def _paint(path: Any) -> tuple[bool, bool]:
    """Whether a shape has a line round it, and whether it is filled with more than a tint."""
    fill, stroke = ctypes.c_int(), ctypes.c_int()
    pdfium.FPDFPath_GetDrawMode(path, ctypes.byref(fill), ctypes.byref(stroke))
    shades = [ctypes.c_uint() for _ in range(4)]
    pdfium.FPDFPageObj_GetFillColor(path, *map(ctypes.byref, shades))
    *colour, alpha = (shade.value for shade in shades)
    return bool(stroke.value), bool(fill.value) and alpha * (255 - min(colour)) > 255 * _TINT
