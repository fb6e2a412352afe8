"""Paints touched segments anew: a blank strip, then labels and surviving words side by side.

Why nothing is left to measure:

* The strip is one colour, and where it lies says nothing of what is hidden (``strip_places``).
* Words keep their face, size and colours, learnt from those that stay (``styles``).
* Labels and words follow each other at one constant distance from a start that other lines share.
* On pages with a text layer the surviving words are typeset, because the grey edge of a shifted
  letter tells the fraction of a pixel it was shifted by. On scanned pages they are cut out as
  pure black and white, because a misread word must not replace what a person can still read.

Of a page that no machine has read, the words are somebody's claim: they may stand under a black box
that was drawn later. They say where to mask, and nothing of them is written anywhere.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import groupby, pairwise
from operator import attrgetter
from statistics import fmean, median

import numpy as np
from PIL import Image, ImageDraw

from services.redaction.domain.reading import Page, PageSource, Word
from services.redaction.editions.canvas import Canvas
from services.redaction.editions.chips import Chip, ChipKey, Chips
from services.redaction.editions.content import bracketed
from services.redaction.editions.faces import FaceMatcher, list_families, measure_advance
from services.redaction.editions.mask_edges import continue_ground, erase_rings
from services.redaction.editions.pdf_writer import Placed
from services.redaction.editions.segments import Item, Segment, Stops, written
from services.redaction.editions.strip_places import (
    LEGIBLE,
    SPACE,
    Blank,
    Strip,
    Surroundings,
    blanks_of,
    gone,
    rise,
    setting,
    strips_of,
    usual_size,
)
from services.redaction.editions.styles import Colour, LineStyle, PageStyles, is_alike
from services.redaction.imaging.pixels import DARK_GROUND, above, ground_of, ink
from services.redaction.imaging.ruled_lines import Box, Rules

_WHITE = 255
_LABEL_SHADE = 218
_SHADED = 6  # levels by which a ground differs from the paper
_LIGHT = 160  # paper is at least this light, else white is used
_INK, _LEAST_CONTRAST = 0.42, 40  # of the way from a word's ground to its deepest ink; shades
_FRINGE = 0.6  # points of ink that a scan's box may leave out around its word
_SMALLEST = 0.4  # of their size: what words are set down to before labels lose their text
_BEARINGS = 0.08  # of the font size: the room beside its letters that a cut-out word lacks
_CUT = 4  # letters: words up to here are not shortened
_ON_CHIP = 0.784  # of a chip's height: where its base line is


class PagePainter:
    """Repaints one page's touched segments and places the text layer of the whole page.

    In two steps, ``blank`` and then ``set``: between them the chips of several pages can be drawn.
    """

    def __init__(
        self, page: Page, image: Image.Image, dpi: float, chips: Chips, rules: Rules
    ) -> None:
        self.page = page
        self.image = image
        self.canvas = Canvas(image)
        self.dpi = dpi
        self.chips = chips
        self._scale = dpi / 72
        self._rules = rules
        self._cuts = page.source is not PageSource.TEXT
        self._believed = page.source is not PageSource.NONE
        self._paper = _paper(image) if self._cuts else (_WHITE,) * len(image.mode)
        self._placed: list[Placed] = []
        self._untouched: list[Placed] = []
        self._strips: list[tuple[Strip, list[ChipKey]]] = []
        self._styles: dict[Word, LineStyle] = {}  # by the first word of a segment
        self._grounds: dict[Blank, Colour] = {}
        self._on_dark: set[Blank] = set()
        self._ringed: set[Word] = set()
        self._source: Image.Image | None = None

    @property
    def wanted(self) -> list[ChipKey]:
        """The chips that ``set`` will ask for, unless labels turn out too long."""
        return [key for _, keys in self._strips for key in keys]

    @property
    def held(self) -> int:
        """How many bytes its pictures take."""
        depth = 1 if self.image.mode == "L" else 4
        return self.image.width * self.image.height * depth * (2 if self._cuts else 1)

    def blank(
        self,
        lines: Sequence[Sequence[Segment]],
        stops: Stops,
        text: str,
        matcher: FaceMatcher | None = None,
    ) -> None:
        """Blanks every touched line; afterwards no hidden pixel is left."""
        untouched = [s for line in lines for s in line if s.items is None]
        usual = median([w.y1 - w.y0 for s in untouched for w in s.words] or [12.0])
        whole = [segment for line in lines for segment in line]
        em = usual_size(whole, usual, self.page.source, text)
        strips: list[Strip] = []
        blanks: list[tuple[Segment, Blank]] = []
        beside = Surroundings(lines, stops, self.page.source)
        for line in lines:
            if all(segment.items is None for segment in line):
                continue
            line_at = setting(line, beside.size_at(line, em, text), self.page.source, text)
            row, line_at = beside.of(line, line_at), beside.room(line_at, line[0].x0)
            strips += [
                beside.align(strip, row, self.page.width)
                for strip in strips_of(row, stops, usual, self.page.width, line_at)
                if strip.segment in line
            ]
            touched = [s for s in row if s.items is not None and s in line]
            masks = blanks_of(line, row, beside, usual, self.page, line_at)
            blanks += zip(touched, masks, strict=True)
        self._source = self._cut_source(whole) if self._cuts else None
        styles = PageStyles(
            self.page, self.image, self._scale, text, whole, matcher or FaceMatcher()
        )
        for strip in strips if self._believed else map(_without_remnants, strips):
            style = styles.fit(replace(strip.segment, items=strip.items), strip.size)
            self._styles[strip.segment.words[0]] = style
            fitted = replace(strip, size=style.size or strip.size, base=style.base or strip.base)
            self._strips.append((fitted, self._keys(fitted, 0)))
        self._grounds = {blank: self._find_cell_ground(one, blank) for one, blank in blanks}
        self._on_dark = {
            blank
            for one, blank in blanks
            if (found := self._styles.get(one.words[0])) and fmean(found.ground) < _LIGHT
        }
        for _, blank in blanks:
            self._fill(blank)
        spared = [self._box(s.x0, s.height[0], s.x1, s.height[1]) for s in untouched]
        for segment, blank in blanks:
            if not blank.slope and segment.words[0] in self._styles:
                self._repair(segment, self._box(*blank.box), spared, em)
        for segment in untouched if self._believed else ():
            self._untouched += _place_words(segment, text)

    def set(self) -> list[Placed]:
        """Sets what survives of the blanked lines; gives the page's text layer in its order."""
        drawn = self.chips.draw(self.wanted)
        for strip, keys in self._strips:
            pictures = self._pictures(strip, keys, drawn)
            for form in range(1, len(SHORTER) + 1):
                if self._fit(strip, pictures) >= min(1.0, strip.least):
                    break
                shorter = self._keys(strip, form)
                pictures = self._pictures(strip, shorter, self.chips.draw(shorter))
            self._lay(strip, pictures)
        return sorted([*self._placed, *self._untouched], key=attrgetter("at"))

    def _cut_source(self, segments: Sequence[Segment]) -> Image.Image:
        copy = self.image.copy()
        drawing = ImageDraw.Draw(copy)
        for word in (w for s in segments if s.items is not None for w in gone(s)):
            x0, x1 = word.x0 - _FRINGE, word.x1 + _FRINGE
            box = self._box(x0, word.y0 - _FRINGE, x1, word.y1 + _FRINGE)
            drawing.rectangle(box, fill=ink(copy, _WHITE))
        return copy

    def _find_cell_ground(self, segment: Segment, blank: Blank) -> Colour:
        """The shading of a ruled cell, if it is there at both walls; else the paper."""
        style = self._styles.get(segment.words[0])
        if style is None or None in segment.walls:
            return self._paper
        left, top, right, bottom = self._box(*blank.box)
        y = (top + bottom) // 2
        ends = (
            tuple(self.image.crop((x, y, x + 1, y + 1)).tobytes()) for x in (left + 1, right - 2)
        )
        shaded = all(is_alike(end, style.ground, _SHADED) for end in ends)
        return style.ground if shaded else self._paper

    def _fill(self, blank: Blank) -> None:
        box = self._box(*blank.box)
        left, top, right, bottom = box
        if blank.slope:  # no level rule runs through it from end to end
            shape = Image.new("L", self.image.size)
            corners = ((left, top), (right, top), (right, bottom), (left, bottom))
            ImageDraw.Draw(shape).polygon([(x, y + blank.slope * x) for x, y in corners], fill=255)
            self._paste(self._paper, (0, 0, *shape.size), shape)
            return
        # On a dark ground, the gaps between letters would pass for rules.
        kept = [] if blank in self._on_dark else self._rules.rules(box, blank.solid)
        self.canvas.cover((left, top, right + 1, bottom + 1), self._grounds.get(blank, self._paper))
        for rule in kept:
            left, top, right, bottom = rule.box
            self.canvas.cover((left, top, right + 1, bottom + 1), rule.shade)

    def _paste(self, colour: Colour, box: Box, shape: Image.Image) -> None:
        self.canvas.cover_shape(np.asarray(shape) > 0, box[0], box[1], colour)

    def _repair(self, segment: Segment, mask: Box, spared: Sequence[Box], em: float) -> None:
        """Give a mask the shading that it cut through, and note the words whose ring it cut."""
        ground = self._styles[segment.words[0]].ground
        if min(ground) < min(self._paper) - _SHADED:
            for left, top, right, bottom in continue_ground(self.image, mask, ground):
                box = (left, top, right + 1, bottom + 1)
                level = min(self._paper) - _SHADED  # the rules in the mask stay
                self._paste(ground, box, above(self.image.crop(box).convert("L"), level))
            return
        named = any(
            "ringed]" in item.text or "[ringed" in item.text for item in segment.items or ()
        )
        reach = math.ceil(max(em, 1.0) * self._scale)
        rings = erase_rings(
            self.image, mask, reach, spared, self._paper, named=named, paste=self._paste
        )
        self._ringed.update(
            word
            for left, right in rings
            for word in segment.words
            if not named and left < (word.x0 + word.x1) / 2 * self._scale < right
        )
        items = segment.items or ()  # "Yes [ringed] No" alone would leave a doubt which
        self._ringed.update(a.word for a, b in pairwise(items) if a.word and b.text == "[ringed]")

    def _box(self, x0: float, y0: float, x1: float, y1: float) -> tuple[int, int, int, int]:
        s = self._scale
        return int(x0 * s), int(y0 * s), int(x1 * s) + 1, int(y1 * s) + 1

    def _keys(self, strip: Strip, form: int) -> list[ChipKey]:
        """What is typeset of a strip, in order: all but the words that are cut out of a scan."""
        label_size, size = (round(one * 2) / 2 for one in (strip.label_size, max(4.0, strip.size)))
        return [
            ChipKey(
                SHORTER[form - 1](item.text) if form else item.text,
                label=True,
                size=label_size,
                face=style.face,
            )
            if item.label
            else ChipKey(item.text, label=False, size=size, face=style.face)
            for item, style in zip(
                strip.items, self._styles[strip.segment.words[0]].items, strict=True
            )
            if self._source is None or item.word is None
        ]

    def _pictures(
        self, strip: Strip, keys: Sequence[ChipKey], drawn: Mapping[ChipKey, Chip]
    ) -> list[Chip]:
        source, typeset = self._source, (drawn[key] for key in keys)
        return [
            next(typeset) if source is None or item.word is None else self._clip(item.word, source)
            for item in strip.items
        ]

    def _fit(self, strip: Strip, pictures: Sequence[Chip]) -> float:
        """How much smaller everything but the labels must be set; labels stay legible."""
        pairs = list(zip(strip.items, pictures, strict=True))
        labels = sum(picture.width for item, picture in pairs if item.label)
        words = sum(p.width for i, p in pairs if not i.label) + sum(self._gaps(strip))
        room = max((strip.limit - strip.start) * self._scale, 1)
        even = room / max(words + labels, 1)
        least = LEGIBLE / strip.label_size
        if even >= least or not labels:
            return min(1.0, even)
        left = room - labels * least
        return min(even, left / words) if words else (least if left >= 0 else 0.0)

    def _gaps(self, strip: Strip) -> list[int]:
        styles = self._styles[strip.segment.words[0]].items
        space = measure_advance(" ", styles[0].face) if styles and list_families() else SPACE
        gap = round((space + _BEARINGS * self._cuts) * strip.size * self._scale)
        return [0 if i == 0 or item.glued else gap for i, item in enumerate(strip.items)]

    def _clip(self, word: Word, source: Image.Image) -> Chip:
        box = self._box(word.x0, word.y0, word.x1, word.y1)
        cut = source.crop(box).convert("L")
        ground = ground_of(source, box, self._scale)
        shades = cut.tobytes()
        light = ground < DARK_GROUND or (ground < _LIGHT and sum(shades) > ground * len(shades))
        far = max(shades, default=0) if light else min(shades, default=0)
        cover = Image.frombytes("L", cut.size, shades.translate(_ink_between(ground, far)))
        # A box that recognition made too tall would lift its word off the line.
        return Chip(cover.crop(cover.getbbox()) if self.page.source is PageSource.OCR else cover)

    def _lay(self, strip: Strip, pictures: Sequence[Chip]) -> None:
        fit = self._fit(strip, pictures)
        shrink = max(fit, _SMALLEST)
        at = round(strip.start * self._scale)
        end = max(round(strip.limit * self._scale), at + 1)
        em = strip.size * self._scale * shrink
        rest = sum(p.width for i, p in zip(strip.items, pictures, strict=True) if not i.label)
        gaps, styles = self._gaps(strip), self._styles[strip.segment.words[0]].items
        if strip.anchor and fit >= 1.0:
            place, share = strip.anchor
            wide = sum(gaps) + sum(picture.width for picture in pictures)
            at = max(at, min(round(place * self._scale - share * wide), end - wide))
        for item, picture, before, style in zip(strip.items, pictures, gaps, styles, strict=True):
            scale = max(shrink, LEGIBLE / strip.label_size) if item.label else shrink
            chip = picture if scale == 1.0 else picture.scaled(scale)
            size = chip.cover.size
            at += round(before * shrink)
            if item.label and fit < _SMALLEST:
                # No room for letters that could be read: a plain mask, its text in the layer.
                size = max(2, min(size[0], end - at - round(rest * shrink))), size[1]
                chip = Chip(Image.new("L", size, _WHITE), Image.new("L", size, _LABEL_SHADE))
            cut = item.word is not None and self._cuts
            high = rise(item.text, size[1], em, self.page.source) if cut else _ON_CHIP * size[1]
            top = round(strip.base * self._scale + strip.slope * (at + size[0] / 2) - high)
            if not item.label:
                self._draw_marks(item, style.ground, (at, top, at + size[0], top + size[1]), before)
            said = bracketed(item.text) if item.label else item.text
            self.canvas.write(chip, at, top, said, style.ink)
            if item.label or self._believed:
                height = strip.label_size * scale if item.label else strip.size
                self._place(item, strip, at, size[0], height)
            at += size[0]

    def _draw_marks(self, item: Item, ground: Colour, box: Box, gap: int) -> None:
        """A word's highlight and its ring move with it."""
        left, top, right, bottom = box
        if min(ground) < min(self._paper) and not is_alike(ground, self._paper):
            self.canvas.cover((left - gap, top, right, bottom), ground)
        if item.word in self._ringed:
            off = round(2 * self._scale)
            ring = Image.new("L", (right - left + 2 * off + 1, bottom - top + 2 * off + 1))
            edges = (0, 0, ring.width - 1, ring.height - 1)
            ImageDraw.Draw(ring).rounded_rectangle(edges, 3 * off, outline=255, width=2)
            self.canvas.write(Chip(ring), left - off, top - off, "")

    def _place(self, item: Item, strip: Strip, left: int, wide: int, size: float) -> None:
        text = bracketed(item.text) if item.label else item.text
        s = self._scale
        base = strip.base + strip.slope * (left + wide / 2) / s
        top, bottom = base - 0.8 * size, base + 0.2 * size
        self._placed.append(Placed(text, left / s, top, (left + wide) / s, bottom, item.at))


@lru_cache(maxsize=1024)
def _ink_between(ground: int, far: int) -> bytes:
    """Which shades are a word's ink: also on a pale copy, in a shadow or in a dark heading."""
    span = math.copysign(max(abs(far - ground), _LEAST_CONTRAST), far - ground)
    return bytes(255 * ((level - ground) / span > _INK) for level in range(256))


def _without_remnants(strip: Strip) -> Strip:
    """The strip without the bare ends of words, which only the page's text could tell."""
    return replace(strip, items=tuple(i for i in strip.items if i.label or i.word is not None))


def clipped(label: str) -> str:
    """A label with its longer words cut: "Soc. Wor. 2"."""
    return " ".join(f"{w[:3]}." if w.isalpha() and len(w) > _CUT else w for w in label.split())


def initials(label: str) -> str:
    """A label's initials with its letter or number: "SW 2"."""
    shown = [w[0] if w[:1].isalpha() and len(w) > 1 else f" {w}" for w in label.split()]
    return "".join(shown).strip()


SHORTER: tuple[Callable[[str], str], ...] = (clipped, initials)


def _place_words(segment: Segment, text: str) -> Iterator[Placed]:
    """An untouched segment's text layer. A word and its remark share one box, in order."""
    top, bottom = segment.height
    for (x0, x1), sharing in groupby(segment.words, lambda word: (word.x0, word.x1)):
        words = list(sharing)
        yield Placed(" ".join(written(text, w) for w in words), x0, top, x1, bottom, words[0].start)


def _paper(image: Image.Image) -> Colour:
    """The commonest light shade of a scan, so that a strip looks like its page."""
    shades = []
    for band in image.split():
        counts = band.histogram()
        shades.append(max(range(256), key=lambda level: (counts[level], level)))
    if min(shades) < _LIGHT:
        return (_WHITE,) * len(shades)
    return tuple(shades)
