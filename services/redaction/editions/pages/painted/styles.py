"""Learns from a typed page's pixels how its touched lines are printed: face, size and colours.

Only words that stay are measured. Of a segment that is hidden whole, only coarse classes are taken:
bold or not, its colours, and its height in steps. No width of a hidden word is used as a size.
"""

import math
import re
from collections.abc import Sequence
from functools import cached_property, lru_cache
from itertools import combinations
from statistics import fmean, median, mode
from typing import NamedTuple, cast

from PIL import Image

from services.redaction.domain.reading.model import Page, PageSource, Word
from services.redaction.editions.faces import (
    Face,
    FaceMatcher,
    Shape,
    find_plain_face,
    list_families,
    measure_shape,
)
from services.redaction.editions.pages.lines.segments import Segment, written

Colour = tuple[int, ...]
"""A level for each band of the page's picture."""

_COMPARABLE = re.compile("(?=.*[A-Za-z0-9])(?!\\[)[!-~\u00c0-\u017f\u2018-\u201d]{2,30}")
_CONTRAST = 60  # levels between ground and ink
_DARK_INK, _LIGHT_INK = 95, 200  # greys beyond these are black and white
_PALEST_BAND = 160
_ALIKE = 40  # levels within which two colours are one
_SAMPLE, _TELLING = 8, 4  # words that stand for a page; letters of a word that tell its face
_FITS = 15.0  # unlikeness up to which no other face is tried
_CLEARLY = 0.85  # of the unlikeness of the page's family: what another must stay below
_SWITCH, _BOLD, _ITALIC = 6.0, 1.05, 1.1  # handicaps, since false emphasis changes a meaning
_SAME_HEIGHT = 0.1  # points
_SAME_SIZE, _STEP = 0.07, 1.2  # ratios of font sizes


class Style(NamedTuple):
    """How one word is printed."""

    face: Face
    ink: Colour
    ground: Colour


class LineStyle(NamedTuple):
    """A style for each item of a segment; its size and base line in points, if known."""

    items: list[Style]
    ground: Colour
    size: float | None = None
    base: float | None = None


class _Print(NamedTuple):
    word: Word
    ink: Colour
    ground: Colour
    shape: Shape | None


class _Body(NamedTuple):
    """A page's usual print.

    ``foot`` is the share of a word's box that is below its base line.
    """

    face: Face
    size: float
    height: float
    foot: float


def is_alike(one: Colour, other: Colour, within: int = _ALIKE) -> bool:
    """Whether two colours differ by no more than so many levels in any band."""
    return one == other or all(abs(a - b) <= within for a, b in zip(one, other, strict=True))


class PageStyles:
    """The styles of one page; ask before anything on it is masked."""

    def __init__(
        self,
        page: Page,
        image: Image.Image,
        scale: float,
        text: str,
        segments: Sequence[Segment],
        matcher: FaceMatcher,
    ) -> None:
        self._image, self._scale, self._text = image, scale, text
        self._segments, self._matcher = segments, matcher
        self._comparable = page.source is not PageSource.NONE and bool(list_families())

    def fit(self, segment: Segment, *, watermarked: bool = False) -> LineStyle:
        """The style of a touched segment. A label takes that of the word before it.

        On a ``watermarked`` page, a word's own ground is a highlight only if the segment has
        a note.
        """
        items = segment.items or ()
        kept = [self._read(item.word) for item in items if item.word]
        prints = kept or [self._read(word) for word in segment.words[:_SAMPLE]]
        grounds = {one.ground for one in prints}
        if watermarked and not any(item.note for item in items):
            clear = max(prints, key=lambda one: sum(one.ground))
            grounds = {clear.ground}
            prints = [
                p if p.ground in grounds else clear._replace(word=p.word, shape=None)
                for p in prints
            ]
        if any(is_alike(*two) for two in combinations(grounds, 2)):
            prints = list(map(_flatten_ground, prints))
        ground = mode(one.ground for one in prints)
        faces = self._fit_faces(prints, hidden=not kept)
        styles = [
            Style(face, ink, ground if is_alike(one.ground, ground) else one.ground)
            for one, face, ink in zip(prints, faces, _even_inks(prints), strict=True)
        ]
        following, last, each = iter(styles), styles[0], []
        for item in items:
            last = next(following) if item.word else last
            each.append(last)
        if self._body is None:
            return LineStyle(each, ground)
        size = self._measure_size(kept, faces) or self._step_size(prints, self._body)
        if abs(size / self._body.size - 1) < _SAME_SIZE:
            size = self._body.size
        base = median(p.word.y1 - self._body.foot * (p.word.y1 - p.word.y0) for p in prints)
        return LineStyle(each, ground, size, base if kept else None)

    @cached_property
    def _body(self) -> _Body | None:
        """Measured on untouched lines if there are any, since nothing hidden has moved those."""
        untouched = [w for s in self._segments if s.items is None for w in s.words]
        kept = [item.word for s in self._segments for item in s.items or () if item.word]
        for words in (untouched, kept):
            telling = [word for word in words if word.end - word.start >= _TELLING]
            if telling:  # of one font, where the page has several
                usual = mode(round(word.y1 - word.y0, 1) for word in telling)
                telling = [w for w in telling if abs(w.y1 - w.y0 - usual) < _SAME_HEIGHT]
            sample = telling[:: math.ceil(len(telling) / _SAMPLE) or 1]
            if prints := [one for one in map(self._read, sample) if one.shape]:
                break
        else:
            return None
        shapes = cast("list[Shape]", [one.shape for one in prints])
        height = round(max(median(one.word.y1 - one.word.y0 for one in prints), 1.0), 2)
        _, faces = min(self._fit_family(shapes, family) for family in list_families())
        size = self._measure_size(prints, faces)
        foot = median(
            (one.word.y1 - shape.bottom + size * self._matcher.draw(shape.text, face).bottom)
            / max(one.word.y1 - one.word.y0, 1.0)
            for one, shape, face in zip(prints, shapes, faces, strict=True)
        )
        return _Body(Face(faces[0].family), size, height, foot)

    def _fit_family(self, shapes: Sequence[Shape], family: str) -> tuple[float, list[Face]]:
        """How unlike a family's upright faces some words are, and the better face for each."""
        faces = Face(family), Face(family, bold=True)
        fits = [min((self._matcher.compare(one, face), face) for face in faces) for one in shapes]
        return fmean(unlikeness for unlikeness, _ in fits), [face for _, face in fits]

    def _fit_faces(self, prints: Sequence[_Print], *, hidden: bool) -> list[Face]:
        """A face for each word, in the page's family unless the line clearly has another."""
        shapes = sorted((p.shape for p in prints if p.shape), key=lambda s: -len(s.text))[:_TELLING]
        plain = self._body.face if self._body else find_plain_face()
        if not shapes:
            return [plain] * len(prints)
        if hidden:
            bold = plain._replace(bold=True)
            light, heavy = (sum(self._matcher.compare(s, f) for s in shapes) for f in (plain, bold))
            return [bold if heavy < _CLEARLY * light else plain] * len(prints)
        if self._is_body(prints):
            return self._fit_emphasis(prints, plain.family)
        unlikeness, faces = self._fit_family(shapes, plain.family)
        if unlikeness > _FITS and sum(len(shape.text) for shape in shapes) > _TELLING:
            least, others = min(self._fit_family(shapes, family) for family in list_families())
            faces = others if least < _CLEARLY * unlikeness else faces
        return self._fit_emphasis(prints, faces[0].family)

    def _is_body(self, prints: Sequence[_Print]) -> bool:
        """Whether typed words have the heights and widths of the page's usual font.

        Boxes decide this, because pixels vary a little with where a hidden word has pushed them.
        """
        body = self._body
        if body is None:
            return False
        height = median(one.word.y1 - one.word.y0 for one in prints)
        size = self._measure_size(prints, [body.face] * len(prints))
        return abs(height - body.height) < _SAME_HEIGHT and abs(size / body.size - 1) < _SAME_SIZE

    def _fit_emphasis(self, prints: Sequence[_Print], family: str) -> list[Face]:
        """The likeliest run of regular, bold and italic, by the Viterbi algorithm."""
        faces = [Face(family, bold, italic) for bold in (False, True) for italic in (False, True)]
        paths: list[tuple[float, list[Face]]] = [(0.0, [face]) for face in faces]
        for one in prints:
            costs = self._rate_faces(one.shape, faces) if one.shape else [0.0] * len(faces)
            least, best = min(paths)
            kept = [min(path, (least + _SWITCH, best)) for path in paths]
            paths = [
                (total + cost, [*path, face])
                for (total, path), cost, face in zip(kept, costs, faces, strict=True)
            ]
        return min(paths)[1][1:]

    def _rate_faces(self, shape: Shape, faces: Sequence[Face]) -> list[float]:
        first, *others = faces
        regular = self._matcher.compare(shape, first)
        if regular <= _FITS:
            return [0.0] + [2 * _SWITCH] * len(others)
        rest = (self._matcher.compare(shape, f) * _BOLD**f.bold * _ITALIC**f.italic for f in others)
        return [cost * min(len(shape.text) / _TELLING, 1.5) for cost in (regular, *rest)]

    def _measure_size(self, kept: Sequence[_Print], faces: Sequence[Face]) -> float:
        """To half a point, by width unless the letters are spaced out; 0 where no word tells."""
        sizes = []
        for one, face in zip(kept, faces, strict=False):
            if one.shape:
                model = self._matcher.draw(one.shape.text, face)
                ems = self._matcher.measure(one.shape.text, face)
                # A box may hug the ink or include the side bearings.
                ems = (ems + model.width) / 2
                wide = round(one.word.x1 - one.word.x0, 2) / ems
                sizes.append(min(wide, _STEP * one.shape.height / model.height))
        return max(round(2 * median(sizes)) / 2, 1.0) if sizes else 0.0

    def _step_size(self, prints: Sequence[_Print], body: _Body) -> float:
        """The page's size, or some steps from it where the boxes are clearly of another height."""
        height = max(min(one.word.y1 - one.word.y0 for one in prints), 1.0)
        steps = math.log(height / body.height, _STEP)
        return body.size * _STEP ** (round(steps) if abs(steps) > _CLEARLY else 0)

    def _read(self, word: Word) -> _Print:
        scale, (wide, high) = self._scale, self._image.size
        left = min(max(int(word.x0 * scale), 0), wide - 1)
        top = min(max(int(word.y0 * scale), 0), high - 1)
        right = max(min(int(word.x1 * scale) + 1, wide), left + 1)
        bottom = max(min(int(word.y1 * scale) + 1, high), top + 1)
        cut = self._image.crop((left, top, right, bottom))
        grey = cut if cut.mode == "L" else cut.convert("L")
        levels, bands = grey.tobytes(), len(cut.mode)
        pixels = levels if cut is grey else cut.tobytes()
        if 2 * levels.count(levels[0]) > len(levels):
            ground = levels[0]
        else:
            ground = cast("int", max(grey.getcolors() or ())[1])
        low, most = cast("tuple[int, int]", grey.getextrema())
        far = low if ground - low >= most - ground else most
        if abs(far - ground) < _CONTRAST:
            return _Print(word, (0,) * bands, (255,) * bands, None)
        ink, under = (tuple(pixels[levels.index(v) * bands :][:bands]) for v in (far, ground))
        text, shape = written(self._text, word), None
        if self._comparable and _COMPARABLE.fullmatch(text):
            cover = Image.frombytes("L", cut.size, levels.translate(_map_cover(ground, far)))
            shape = measure_shape(text, cover, scale, top / scale)
        return _Print(word, ink, under, shape)


def _flatten_ground(one: _Print) -> _Print:
    """A word on white or on a highlighter's colour: a shade of a gradient would tell its place."""
    white = (255,) * len(one.ground)
    if max(one.ground) < _PALEST_BAND or sum(one.ink) > sum(one.ground):
        return one._replace(ink=(0,) * len(white), ground=white)
    return one._replace(
        ground=tuple(128 if max(one.ground) - v > _CONTRAST else 255 for v in one.ground)
    )


def _even_inks(prints: Sequence[_Print]) -> list[Colour]:
    """Each word's ink, rounded. Thin strokes look pale, so the deepest of similar inks counts."""
    deepest = sorted(prints, key=lambda one: -abs(sum(one.ink) - sum(one.ground)))
    return [
        _round_ink(next(other.ink for other in deepest if is_alike(one.ink, other.ink, 2 * _ALIKE)))
        for one in prints
    ]


@lru_cache(maxsize=256)
def _round_ink(ink: Colour) -> Colour:
    if max(ink) - min(ink) < _ALIKE and not _DARK_INK < max(ink) < _LIGHT_INK:
        return (255 * (max(ink) > _DARK_INK),) * len(ink)
    return tuple(min(round(level / 32) * 32, 255) for level in ink)


@lru_cache(maxsize=1024)
def _map_cover(ground: int, ink: int) -> bytes:
    return bytes(min(max(255 * (v - ground) // (ink - ground), 0), 255) for v in range(256))
