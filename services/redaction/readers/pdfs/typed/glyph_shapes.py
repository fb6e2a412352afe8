"""Compares the glyphs that a page shows with the same letters in the installed faces.

A file's text may say one letter where its font draws another. Set as type, the copy would then say
what its source does not. The same comparison finds the face that is most like each font.
"""

import ctypes
import math
import string
from collections import defaultdict
from collections.abc import Hashable
from functools import cache, lru_cache, partial
from itertools import product
from statistics import median
from typing import Any, NamedTuple

import numpy as np
import pypdfium2
import pypdfium2.raw as pdfium
from numpy.typing import NDArray
from PIL import Image, ImageChops, ImageDraw, ImageFont

from services.redaction.domain.reading.typed_page import Substitute
from services.redaction.imaging.font_subsets import (
    PLAIN_FACE,
    choose_subset,
    list_faces,
    locate_face,
)
from services.redaction.readers.pdfs.pdf_file import Box, leave_out
from services.redaction.readers.pdfs.typed.glyphs import Glyph, SourceFont

Grid = NDArray[np.float32]

_GRID = 14  # cells on each side of the square to which a glyph is stretched
_PADDING = 0.06  # ems of paper around a glyph: without it, every bar would be a full square
_EM = 48  # pixels at which glyphs are drawn
_BLUR = 0.56 * np.eye(_GRID) + 0.22 * (np.eye(_GRID, k=1) + np.eye(_GRID, k=-1))
"""A product with it spreads each cell over its neighbours: no two faces have the same strokes."""
_TELLING_GLYPHS = 24  # of a font, by which its face is chosen
_DRAWN_FACES = 8
_WIDTH_WEIGHT = 0.25  # of a difference in extent, beside one in ink
_NEARLY_AS_GOOD = 1.2  # times the distance of the nearest face
_REACH = 0.16  # ems by which faces differ in the top and the bottom of a letter
_REACH_OF_FIGURES = 0.3  # old-style figures hang below the line
_WIDER = 0.3  # ems by which they differ in its width
_TINY = 0.25  # ems: a sign that is smaller both ways, or a dash, has no shape to compare
_LEAST_LIKENESS = 0.55
_CLEARLY_BETTER = 0.08
_RIVALS = string.ascii_letters + string.digits
_FOOTLESS_ONE = "\ue001"
"""Stands for the figure 1 as Arial draws it. In all the installed faces it has a foot."""
_TWINS = ("Il1", "O0o", "g9q")  # one face draws the one as another face draws the other


class Shape(NamedTuple):
    """A glyph's ink on the grid, from 0 to 1, and its extent in ems up from the base line."""

    ink: Grid
    pattern: Grid
    """The same as a vector of length 1 around its mean, so that a product is a correlation."""
    width: float
    top: float
    bottom: float
    advance: float = 0.0


def enlarge_glyph(page: Any, glyph: Glyph) -> Shape:
    """Return the shape of a glyph: what a page, drawn large, loses without its text object.

    At a copy's resolution a letter has a dozen pixels, and pdfium moves it to a whole one.
    """
    size = glyph.look.size
    scale, padding = _EM / size, _PADDING * _EM
    left, top, right, bottom = (edge * scale for edge in glyph.box)
    x, y = math.floor(left - padding), math.floor(top - padding)
    width, height = math.ceil(right + padding) - x, math.ceil(bottom + padding) - y
    page_size = round(page.get_width() * scale), round(page.get_height() * scale)

    def draw() -> Image.Image:
        bitmap = pypdfium2.PdfBitmap.new_native(width, height, pdfium.FPDFBitmap_BGR)
        bitmap.fill_rect((255, 255, 255, 255), 0, 0, width, height)
        pdfium.FPDF_RenderPageBitmap(bitmap, page, -x, -y, *page_size, 0, 0)
        picture: Image.Image = bitmap.to_pil().convert("L")
        return picture

    with leave_out([ctypes.cast(glyph.text_object, pdfium.FPDF_PAGEOBJECT)]):
        beneath = draw()
    ink = _sample(
        ImageChops.difference(draw(), beneath), (left - x, top - y, right - x, bottom - y)
    )
    above, below = (glyph.base - glyph.box[1]) / size, (glyph.base - glyph.box[3]) / size
    return _make_shape(ink, (right - left) / _EM, above, below)


def _sample(picture: Image.Image, box: Box) -> Grid:
    """Return the ink of a box on the grid; the deepest in the picture counts as 1."""
    padding = _PADDING * _EM
    padded = box[0] - padding, box[1] - padding, box[2] + padding, box[3] + padding
    grid = np.asarray(picture.resize((_GRID, _GRID), Image.Resampling.BILINEAR, padded), np.float32)
    deepest = max(int(np.asarray(picture).max()), 1)
    return np.asarray(_BLUR @ grid @ _BLUR / deepest, np.float32).ravel()


def _make_shape(ink: Grid, width: float, top: float, bottom: float) -> Shape:
    centred = ink - ink.mean()
    return Shape(ink, centred / (np.linalg.norm(centred) or np.float32(1)), width, top, bottom)


@cache
def _open_face(face: str) -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(locate_face(face), _EM, layout_engine=ImageFont.Layout.BASIC)


@lru_cache(maxsize=8192)
def _draw_shape(text: str, face: str) -> Shape:
    origin = _EM // 2, 3 * _EM // 2
    picture = Image.new("L", ((len(text) + 1) * 3 * _EM // 2, 2 * _EM))
    ImageDraw.Draw(picture).text(
        origin, text.replace(_FOOTLESS_ONE, "1"), 255, _open_face(face), anchor="ls"
    )
    if text == _FOOTLESS_ONE:
        stem = picture.crop((0, origin[1] - _EM // 4, picture.width, origin[1] - _EM // 8))
        picture.paste(stem, (0, origin[1] - stem.height))
    left, top, right, bottom = box = picture.getbbox() or (0, 0, 1, 1)
    ink = _sample(picture, box)
    return _make_shape(
        ink, (right - left) / _EM, (origin[1] - top) / _EM, (origin[1] - bottom) / _EM
    )


class GlyphShapes:
    """What is known of one file's fonts. Glyphs that are ``confirmed`` are not compared again."""

    def __init__(self) -> None:
        self.confirmed: set[Hashable] = set()
        self._numbers: dict[SourceFont, int] = {}
        self._samples: dict[SourceFont, dict[str, Shape]] = defaultdict(dict)
        self._nearest: dict[SourceFont, str] = {}

    def number_font(self, font: SourceFont) -> int:
        """Return a font's place in ``list_substitutes``."""
        return self._numbers.setdefault(font, len(self._numbers))

    def learn(self, glyph: Glyph, shape: Shape, end: float) -> None:
        """Take a glyph, whose advance has this ``end``, as a sample of its font."""
        font, text = glyph.look.font, glyph.text
        samples = self._samples[font]
        if text.isalnum() and text not in samples and len(samples) < _TELLING_GLYPHS:
            samples[text] = shape._replace(advance=(end - glyph.x) / glyph.look.size)
            self._nearest.pop(font, None)

    def shows(self, glyph: Glyph, shape: Shape) -> bool:
        """Return whether a glyph's shape is its text, as one of the installed faces draws that."""
        font, text = glyph.look.font, glyph.text
        nearest = self._find_nearest(font)
        shape = shape._replace(width=shape.width / max(font.widening, 0.1))
        is_tiny = shape.top - shape.bottom < _TINY or (not text.isalnum() and shape.width < _TINY)
        needed = 0.0 if is_tiny else max(_LEAST_LIKENESS, _find_rival(text, shape, nearest))
        forms = (text, _FOOTLESS_ONE) if text == "1" else (text,)
        for face, form in product((nearest, *list_faces()), forms):
            drawn = _draw_shape(form, face)
            if _has_same_extent(text, shape, drawn) and (
                is_tiny or float(shape.pattern @ drawn.pattern) >= needed
            ):
                return True
        return False

    def list_substitutes(self) -> list[Substitute]:
        """Return the face that stands for each font which has a number."""
        faces: dict[SourceFont, str] = {}
        for font in sorted(self._numbers, key=lambda font: -len(self._samples[font])):
            # Each face adds to a copy's size, so one that is in use serves if it is nearly as good.
            samples, nearest = self._samples[font], self._find_nearest(font)
            distance = partial(_measure_distance, samples)
            in_use = min(faces.values(), key=distance, default=nearest)
            is_near = distance(in_use) <= _NEARLY_AS_GOOD * distance(nearest)
            faces[font] = in_use if is_near else nearest
        return [self._substitute(font, faces[font]) for font in self._numbers]

    def _substitute(self, font: SourceFont, face: str) -> Substitute:
        samples = self._samples[font].items()
        # A face that was made to stand in for a font has the same advances, but not the same ink.
        ratios = [
            shape.advance / choose_subset(face, text).measure(text) for text, shape in samples
        ]
        # In coarse steps, so that it does not follow which letters the file happens to have.
        return Substitute(face, round(median(ratios or [1.0]), 1))

    def _find_nearest(self, font: SourceFont) -> str:
        if font not in self._nearest:
            samples = self._samples[font]
            # Drawing is what costs, so only the faces with the likest advances are drawn.
            by_advances = sorted(list_faces(), key=partial(_compare_advances, samples))
            faces = by_advances[:_DRAWN_FACES] if samples else [PLAIN_FACE]
            self._nearest[font] = min(faces, key=lambda face: _measure_distance(samples, face))
        return self._nearest[font]


def _compare_advances(samples: dict[str, Shape], face: str) -> float:
    return sum(
        abs(shape.advance - choose_subset(face, text).measure(text))
        for text, shape in samples.items()
    )


def _measure_distance(samples: dict[str, Shape], face: str) -> float:
    distance = _WIDTH_WEIGHT * _compare_advances(samples, face)
    for text, shape in samples.items():
        drawn = _draw_shape(text, face)
        distance += float(np.abs(shape.ink - drawn.ink).mean())
        distance += _WIDTH_WEIGHT * (abs(shape.width - drawn.width) + abs(shape.top - drawn.top))
    return distance


def _has_same_extent(text: str, shape: Shape, drawn: Shape) -> bool:
    reach = _REACH_OF_FIGURES if text.isdigit() else _REACH
    is_level = abs(shape.top - drawn.top) <= reach and abs(shape.bottom - drawn.bottom) <= reach
    return is_level and abs(shape.width - drawn.width) <= _WIDER


def _find_rival(text: str, shape: Shape, face: str) -> float:
    """Return the likeness that a glyph must reach, for no other letter to be clearly likelier."""
    twins = next((twins for twins in _TWINS if text in twins), text)
    best = 0.0
    for rival in _RIVALS:
        drawn = _draw_shape(rival, face)
        if rival not in twins and _has_same_extent("", shape, drawn):
            best = max(best, float(shape.pattern @ drawn.pattern))
    return best - _CLEARLY_BETTER
