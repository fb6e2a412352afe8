"""Finds the underlines, strikes and highlights of a typed page, to take them out of its ground.

Left there, one would stay behind when its words move, and would tell a hidden name's length. A
shape is taken for one if it begins and ends with letters of one line, or with the spaces that were
typed around them.
"""

import ctypes
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

import numpy as np
import pypdfium2.raw as pdfium
from numpy.typing import NDArray

from services.redaction.domain.reading.typed_page import WELL_PAST, Decoration
from services.redaction.readers.pdfs.pdf_file import _DEEPEST, Box, _inside, _through
from services.redaction.readers.pdfs.pdf_shapes import ToView
from services.redaction.readers.pdfs.typed.glyphs import Glyph
from services.redaction.readers.pdfs.typed.ink import Pixels

_THIN = 0.3  # ems: what is thicker is a highlight
_TALLEST = 1.6  # ems of a highlight
_ABOVE, _BELOW = 0.6, 0.35  # ems from the base line within which a strike or an underline lies
_BEFORE = 0.15  # ems by which one may begin before its first letter; a cell's padding is wider
_AFTER = 0.45  # ems by which one may end after its last letter, with the space that follows
_SPACE = 0.2  # ems more: the box of a string ends where its last space begins
_JOINED = 0.1  # points between two pieces of one line
_PLAIN = 8  # levels by which pixels of one colour may differ
_SOLID = 0.7  # of its length: a browser leaves gaps in an underline where letters cross it
_THINNEST = 0.4  # points


@dataclass(frozen=True, slots=True)
class Candidate:
    """A shape that begins and ends with these glyphs."""

    path: Any
    box: Box
    glyphs: Sequence[Glyph]
    is_thin: bool


def find_candidates(
    page: Any,
    to_view: ToView,
    glyphs: Sequence[Glyph],
    text_objects: Mapping[int, Box] = MappingProxyType({}),
) -> list[Candidate]:
    """Return the shapes that may decorate some of these glyphs.

    The boxes of the ``text_objects`` take in their spaces, which have no glyphs.
    """
    objects = (
        pdfium.FPDFPage_GetObject(page, n) for n in range(pdfium.FPDFPage_CountObjects(page))
    )
    paths = list(_list_paths(objects, to_view))
    if not paths or not glyphs:
        return []
    sizes = np.array([glyph.look.size for glyph in glyphs])
    bases = np.array([glyph.base for glyph in glyphs])
    middles = np.array([(glyph.box[0] + glyph.box[2]) / 2 for glyph in glyphs])

    candidates, wordless = [], []
    for path, box in paths:
        left, top, right, bottom = box
        thin = bottom - top <= _THIN * sizes
        crossing = thin & (bases - _ABOVE * sizes <= top) & (top <= bases + _BELOW * sizes)
        behind = (top <= bases - _ABOVE * sizes) & (bases <= bottom)
        behind &= bottom - top <= _TALLEST * sizes
        numbers = np.flatnonzero((crossing | behind) & (left < middles) & (middles < right))
        if not numbers.size:
            wordless.append((path, box))
            continue
        own = sorted((glyphs[number] for number in numbers.tolist()), key=lambda glyph: glyph.x)
        size, is_thin = float(sizes[numbers].max()), bool(thin[numbers].all())
        cap = bottom - top if is_thin else 0  # pdfium counts a line's width into its length
        before, after = _BEFORE * size + cap, _AFTER * size + cap
        first, last = own[0], own[-1]
        string_start = text_objects.get(first.text_object, first.box)[0]
        string_end = text_objects.get(last.text_object, last.box)[2]
        starts_with_text = first.x - left <= before or abs(string_start - left) <= before
        ends_with_spaces = 0 <= right - string_end <= after + _SPACE * size
        ends_with_text = right - last.box[2] <= after or ends_with_spaces
        is_short = is_thin and right - last.box[2] <= WELL_PAST * size + cap
        if starts_with_text and (ends_with_text or is_short):
            candidates.append(Candidate(path, box, own, is_thin))
    return [*candidates, *_list_further_pieces(candidates, wordless)]


def _list_further_pieces(
    candidates: Sequence[Candidate], wordless: Sequence[tuple[Any, Box]]
) -> Iterator[Candidate]:
    """Yield the pieces with which underlines go on under spaces or a tab.

    Word processors draw these apart. Left in the ground, they would show where the words ended.
    """
    by_height = defaultdict(list)
    for path, box in wordless:
        by_height[_round_height(box)].append((path, box))
    due = [candidate.box for candidate in candidates if candidate.is_thin]
    while due:
        line = due.pop()
        level = by_height[_round_height(line)]
        by_height[_round_height(line)] = [piece for piece in level if not _joins(piece[1], line)]
        for path, box in level:
            if _joins(box, line):
                due.append(box)
                yield Candidate(path, box, (), is_thin=True)


def _round_height(box: Box) -> tuple[float, float]:
    _, top, _, bottom = box
    return round(top, 1), round(bottom, 1)


def _joins(piece: Box, line: Box) -> bool:
    return piece[0] <= line[2] + _JOINED and line[0] <= piece[2] + _JOINED


def _list_paths(
    objects: Iterable[Any], to_view: ToView, depth: int = 0
) -> Iterator[tuple[Any, Box]]:
    edges = [ctypes.c_float() for _ in range(4)]
    for drawn in objects:
        kind = pdfium.FPDFPageObj_GetType(drawn)
        if kind == pdfium.FPDF_PAGEOBJ_FORM and depth < _DEEPEST:
            yield from _list_paths(_inside(drawn), _through(drawn, to_view), depth + 1)
        elif kind == pdfium.FPDF_PAGEOBJ_PATH and pdfium.FPDFPageObj_GetBounds(drawn, *edges):
            yield drawn, to_view(*(edge.value for edge in edges))


class NotPlain(Exception):
    """A shape is no solid bar, or something lies beneath it that its removal would uncover."""


def measure_decoration(
    candidate: Candidate, shown: Pixels, beneath: Pixels, scale: float
) -> Decoration | None:
    """Return a shape as a decoration, with edges from the top of the page; None if it is unseen.

    The pictures are of its box with it and without it, both without words. Raises NotPlain.
    """
    _, top, _, bottom = candidate.box
    if not shown.size or np.ptp(beneath, axis=1).max() > _PLAIN:
        raise NotPlain

    depth = np.abs(shown.astype(np.int16) - beneath).max(axis=2)
    if depth.max() <= _PLAIN:
        return None
    ends = round((bottom - top) * scale) + 1 if candidate.is_thin else 1
    length = depth[:, ends:-ends] if depth.shape[1] > 2 * ends else depth
    across = length.max(axis=0) if candidate.is_thin else length[len(length) // 2]
    if (across > _PLAIN).mean() < _SOLID:
        raise NotPlain

    if not candidate.is_thin:
        fill = np.median(shown.reshape(-1, 3), axis=0)
        return Decoration(top, bottom, _pack_colour(fill))
    colour = _read_colour(candidate.path)
    contrast = max(float(np.abs(colour - beneath[0, 0]).max()), 1.0)
    thickness = float(np.median(length.sum(axis=0))) / contrast / scale
    half, middle = max(min(thickness, bottom - top), _THINNEST) / 2, (top + bottom) / 2
    return Decoration(middle - half, middle + half, _pack_colour(colour))


def _read_colour(path: Any) -> NDArray[np.int16]:
    """Return a line's own colour: too few pixels lie wholly inside it to tell."""
    fill, stroke = ctypes.c_int(), ctypes.c_int()
    pdfium.FPDFPath_GetDrawMode(path, fill, stroke)
    read = pdfium.FPDFPageObj_GetFillColor if fill.value else pdfium.FPDFPageObj_GetStrokeColor
    red, green, blue, alpha = (ctypes.c_uint() for _ in range(4))
    read(path, red, green, blue, alpha)
    return np.array([red.value, green.value, blue.value], np.int16)


def _pack_colour(colour: NDArray[Any]) -> int:
    return int.from_bytes(bytes(int(level) for level in colour))
