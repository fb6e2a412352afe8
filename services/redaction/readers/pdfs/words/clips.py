"""Cells that cut their text off: no gap is left between two of them, and often no line is drawn."""

import ctypes
import math
from collections.abc import Mapping, Sequence
from itertools import pairwise

import pypdfium2.raw as pdfium

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.pdfs.pdf_calls import bare

SLACK = 1.0
"""Points by which the next cell's text may begin before a cell's edge."""
_RECTANGLE = 5  # points at most

_clip_path = bare(pdfium.FPDFPageObj_GetClipPath, ctypes.c_void_p)
_count_paths = bare(pdfium.FPDFClipPath_CountPaths)
_count_points = bare(pdfium.FPDFClipPath_CountPathSegments)
_segment = bare(pdfium.FPDFClipPath_GetPathSegment, ctypes.c_void_p)
_point = bare(pdfium.FPDFPathSegment_GetPoint)


class Clips:
    """Where the text objects of one page are cut off at the right, in the page's coordinates."""

    def __init__(self) -> None:
        self._known: dict[int | None, float] = {}

    def edge(self, item: ctypes.c_void_p) -> float | None:
        """None for an object that is not clipped; infinite where it is not by a box."""
        clip = ctypes.c_void_p(_clip_path(item))
        innermost = _count_paths(clip) - 1
        if innermost < 0:
            return None
        first = _segment(clip, innermost, 0)  # objects in one cell share its points
        if first not in self._known:
            count = _count_points(clip, innermost)
            places = [
                _across(clip, innermost, at) for at in range(count if count <= _RECTANGLE else 0)
            ]
            self._known[first] = max(places, default=math.inf)
        return self._known[first]


def _across(clip: ctypes.c_void_p, path: int, at: int) -> float:
    x, y = ctypes.c_float(), ctypes.c_float()
    _point(ctypes.c_void_p(_segment(clip, path, at)), ctypes.byref(x), ctypes.byref(y))
    return x.value


def part_cells(words: Sequence[RawWord], edges: Mapping[int, float]) -> list[Box]:
    """Walls between words of neighbouring cells; a word that is cut off ends at its wall.

    ``edges`` are where text objects are cut off, as it is seen.
    """
    walls: list[Box] = []
    ends = [edges.get(min(word.items, default=0), math.inf) for word in words]
    for (word, edge), (after, further) in pairwise(zip(words, ends, strict=True)):
        level = word.group < 0 and word.y0 < after.y1 and after.y0 < word.y1
        if edge < further and level and word.x0 < min(edge, after.x0) and edge <= after.x0 + SLACK:
            word.x1 = min(word.x1, after.x0)
            walls.append((after.x0, word.y0, after.x0, word.y1))
    return walls
