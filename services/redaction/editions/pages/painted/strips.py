"""Paints a page's touched segments. A typed one is a blank strip, then labels and surviving words.

Why nothing is left to measure:

* The strip is one colour, and where it lies says nothing of what is hidden (``strip_places``).
* Words keep their face, size and colours, learnt from those that stay (``styles``).
* Labels and words follow each other at one constant distance from a start that other lines share.
* The surviving words are typeset from the file's own text, because the grey edge of a shifted
  letter tells the fraction of a pixel it was shifted by.

A recognised segment, and one whose strip would take other ink (``strip_room``), keeps the source's
pixels instead (``kept_lines``).

Of a page that no machine has read, the words are somebody's claim: they may stand under a black box
that was drawn later. They say where to mask, and nothing of them is written anywhere.
"""

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from operator import attrgetter
from statistics import fmean, median

import numpy as np
from PIL import Image, ImageDraw

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Page, PageSource, Word
from services.redaction.domain.reading.recognised import Range
from services.redaction.editions.faces import FaceMatcher, list_families, measure_advance
from services.redaction.editions.pages.covers.kept_lines import KeptLines
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import (
    LABEL_SHADE,
    ON_CHIP,
    Chip,
    ChipKey,
    Chips,
)
from services.redaction.editions.pages.lines.label_key import LETTERED, WHOLE, LabelKey
from services.redaction.editions.pages.lines.segments import Item, Segment, Stops
from services.redaction.editions.pages.lines.strip_places import (
    LEGIBLE,
    SPACE,
    Blank,
    Strip,
    Surroundings,
    _keep_in_columns,
    blanks_of,
    is_turned,
    setting,
    strips_of,
    usual_size,
)
from services.redaction.editions.pages.painted.line_cache import LineCache
from services.redaction.editions.pages.painted.mask_edges import (
    continue_ground,
    erase_rings,
    reach_sides,
)
from services.redaction.editions.pages.painted.strip_room import Room
from services.redaction.editions.pages.painted.styles import Colour, LineStyle, PageStyles, is_alike
from services.redaction.editions.pages.painted.turned_strips import keep_in_cell, set_turned
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed
from services.redaction.imaging.pixels import above
from services.redaction.imaging.ruled_lines import Box, Rule, Rules

_WHITE = 255
_SHADED = 6  # levels by which a ground differs from the paper
_LIGHT = 160  # a darker ground carries light letters
_SMALLEST = 0.4  # of their size: what words are set down to before labels lose their text


class PagePainter:
    """Repaints one page's touched segments and places the text layer of the whole page.

    In two steps, ``blank`` and then ``set``: between them the chips of several pages can be drawn.
    ``boxes`` are those that will be covered afterwards, which labels keep clear of.
    """

    def __init__(
        self,
        page: Page,
        image: Image.Image,
        dpi: float,
        chips: Chips,
        rules: Rules,
        boxes: Sequence[PixelBox] = (),
        least_label: float = 0,
    ) -> None:
        self.page = page
        self._least_label = least_label
        self.image = image
        self.dpi = dpi
        self.chips = chips
        self.key = LabelKey()
        self.canvas = Canvas(image, dpi / 72)
        self._scale = dpi / 72
        self._rules, self._boxes = rules, boxes
        self._paper = (_WHITE,) * len(image.mode)
        self._placed: list[Placed] = []
        self._strips: list[tuple[Strip, list[ChipKey]]] = []
        self._turned: list[tuple[Segment, PixelBox, float]] = []
        self._styles: dict[Word, LineStyle] = {}  # by the first word of a segment
        self._rooms: dict[Word, Room] = {}  # likewise
        self._watermarked = False
        self._ringed: set[Word] = set()
        self._kept = KeptLines(page, (), Stops((), 0), "", boxes, self._scale)

    @property
    def wanted(self) -> list[ChipKey]:
        """The chips that ``set`` will ask for, unless labels turn out too long."""
        return [key for _, keys in self._strips for key in keys] + self._kept.list_keys()

    @property
    def held(self) -> int:
        """How many bytes its picture takes."""
        return self.image.width * self.image.height * (1 if self.image.mode == "L" else 4)

    def blank(
        self,
        lines: Sequence[Sequence[Segment]],
        stops: Stops,
        text: str,
        matcher: FaceMatcher | None = None,
        notes: Sequence[Range] = (),
        *,
        watermarked: bool = False,
    ) -> None:
        """Blanks every touched line that will be typeset; ``set`` covers what the others hide.

        ``notes`` are the reading's, and ``watermarked`` says that it found a drawn watermark.
        """
        self.key = LabelKey(text[self.page.start : self.page.end])
        self._kept = KeptLines(
            self.page,
            lines,
            stops,
            text,
            self._boxes,
            self._scale,
            notes,
            self._least_label,
            self.key,
        )
        whole = [segment for line in lines for segment in line if not segment.recognised]
        if self.page.source is PageSource.TEXT and any(one.items is not None for one in whole):
            self._watermarked = watermarked or bool(self._kept.neighbours.watermarks)
            self.canvas.overlook_pale(self._kept.neighbours.watermarks)
            self._blank_typed(lines, whole, stops, text, matcher or FaceMatcher())

    def set(self) -> list[Placed]:
        """Sets what survives of the touched lines; gives the page's text layer in its order."""
        drawn = self.chips.draw(self.wanted)
        for strip, keys in self._strips:
            pictures = [drawn[key] for key in keys]
            shown = keys
            if self._fit(strip, pictures) < min(1.0, strip.least):
                shown = self._keys(strip, LETTERED)
                pictures = list(map(self.chips.draw(shown).__getitem__, shown))
            self._lay(strip, pictures, shown)
        for segment, room, size in self._turned:
            self._placed += set_turned(self.canvas, self.chips, segment, room, size, self.key)
        self._placed += self._kept.paint(self.canvas, self.chips)
        return sorted(self._placed, key=attrgetter("at"))

    def set_in_place(self) -> list[Placed]:
        """Undoes everything, and covers each value where it stands; gives the text layer."""
        self.image.paste(self.canvas.source)
        self.canvas = Canvas(self.image, self._scale)
        self.canvas.overlook_pale(self._kept.neighbours.watermarks if self._watermarked else ())
        self._kept.set_anew.clear()
        return sorted(self._kept.paint(self.canvas, self.chips, moving=False), key=attrgetter("at"))

    def _blank_typed(
        self,
        lines: Sequence[Sequence[Segment]],
        whole: Sequence[Segment],
        stops: Stops,
        text: str,
        matcher: FaceMatcher,
    ) -> None:
        untouched = [segment for segment in whole if segment.items is None]
        usual = median([w.y1 - w.y0 for s in untouched for w in s.words] or [12.0])
        em = usual_size(whole, usual, self.page.source, text)
        strips: list[Strip] = []
        blanks: dict[Segment, Blank] = {}
        beside = Surroundings(lines, stops, self.page.source)
        for line in lines:
            if all(segment.items is None or segment.recognised for segment in line):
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
            blanks.update(zip(touched, masks, strict=True))
        strips = _keep_in_columns(strips, untouched)
        turned = [segment for segment in blanks if is_turned(segment, usual)]
        blanks.update({one: keep_in_cell(self.canvas, one, blanks[one]) for one in turned})
        styles = PageStyles(self.page, self.image, self._scale, text, whole, matcher)
        cache = LineCache(
            self.page, text, self.canvas, self._kept.neighbours, watermarked=self._watermarked
        )
        for strip in strips:
            self._styles[strip.segment.words[0]] = cache.fit_style(styles, strip.segment)
        rules = {one: self._find_rules(one, blank) for one, blank in blanks.items()}
        rooms = self._find_rooms({s: b for s, b in blanks.items() if not s.fixed}, rules, cache)
        self._rooms = {segment.words[0]: room for segment, room in rooms.items()}
        for strip in (strip for strip in strips if strip.segment in rooms):
            fitted = self._fit_into_room(strip, blanks[strip.segment])
            self._strips.append((fitted, self._keys(fitted, WHOLE)))
        self._turned = [(one, rooms[one].box, em) for one in turned if one in rooms]
        grounds = {one: self._find_cell_ground(one, room.box) for one, room in rooms.items()}
        for segment, room in rooms.items():
            self._fill(room, grounds[segment], rules[segment])
        spared = [self._box(s.x0, s.height[0], s.x1, s.height[1]) for s in whole if s not in rooms]
        for segment, room in rooms.items():
            if segment.words[0] in self._styles:
                self._repair(segment, room, spared, em)

    def _find_rules(self, segment: Segment, blank: Blank) -> list[Rule]:
        style = self._styles.get(segment.words[0])
        if style and fmean(style.ground) < _LIGHT:  # the gaps between letters would pass for rules
            return []
        return self._rules.rules(self._box(*blank.box), blank.solid)

    def _find_rooms(
        self,
        blanks: Mapping[Segment, Blank],
        rules: Mapping[Segment, Sequence[Rule]],
        cache: LineCache,
    ) -> dict[Segment, Room]:
        """The segments that can be set again. One that cannot may leave another no room."""
        set_anew = self._kept.set_anew
        set_anew.update(word for segment in blanks for word in segment.words)
        rooms = {}
        for segment, blank in blanks.items():
            box, drawn = _to_box(self._box(*blank.box)), [_to_box(r.box) for r in rules[segment]]
            if room := cache.find_room(segment, box, drawn, set_anew):
                rooms[segment] = room
        if len(rooms) == len(blanks):
            return rooms
        set_anew.clear()
        return self._find_rooms({segment: blanks[segment] for segment in rooms}, rules, cache)

    def _fit_into_room(self, strip: Strip, blank: Blank) -> Strip:
        first = strip.segment.words[0]
        style, room, asked = self._styles[first], self._rooms[first].box, self._box(*blank.box)
        start = max(strip.start, room[0] / self._scale + 2) if room[0] > asked[0] else strip.start
        limit = min(strip.limit, room[2] / self._scale - 2) if room[2] <= asked[2] else strip.limit
        limit = min(limit, (room[2] - 1) / self._scale)
        size, base = style.size or strip.size, style.base or strip.base
        return replace(strip, start=start, limit=limit, size=size, base=base)

    def _find_cell_ground(self, segment: Segment, box: PixelBox) -> Colour:
        """The shading of a ruled cell, if it is there at both walls; else the paper."""
        style = self._styles.get(segment.words[0])
        if style is None or None in segment.walls:
            return self._paper
        left, top, right, bottom = box
        y = (top + bottom - 1) // 2
        ends = (
            tuple(self.image.crop((x, y, x + 1, y + 1)).tobytes()) for x in (left + 1, right - 3)
        )
        shaded = all(is_alike(end, style.ground, _SHADED) for end in ends)
        return style.ground if shaded else self._paper

    def _fill(self, room: Room, ground: Colour, rules: Sequence[Rule]) -> None:
        self.canvas.give_up(room.own, *room.at)
        self.canvas.cover(room.box, ground)
        for rule in rules:
            left, top, right, bottom = _to_box(rule.box)
            if room.box[1] <= top < room.box[3]:
                box = (max(left, room.box[0]), top, min(right, room.box[2]), bottom)
                self.canvas.cover(box, rule.shade)

    def _paste(self, colour: Colour, box: Box, shape: Image.Image) -> None:
        self.canvas.cover_shape(np.asarray(shape) > 0, box[0], box[1], colour)

    def _repair(self, segment: Segment, room: Room, spared: Sequence[Box], em: float) -> None:
        """Give a mask the shading that it cut through, and note the words whose ring it cut."""
        ground = self._styles[segment.words[0]].ground
        mask = (room.box[0], room.box[1], room.box[2] - 1, room.box[3] - 1)
        if min(ground) < min(self._paper) - _SHADED:
            for part in continue_ground(self.image, mask, ground):
                box = _to_box(reach_sides(self.canvas.source, part, mask, ground))
                level = min(self._paper) - _SHADED  # the rules in the mask stay
                self._paste(ground, box, above(self.image.crop(box).convert("L"), level))
            return
        named, reach = segment.names_a_ring, math.ceil(max(em, 1.0) * self._scale)
        rings = room.ringed and erase_rings(
            self.image, mask, reach, spared, self._paper, named=named, paste=self._paste
        )
        self._ringed.update(
            word
            for left, right in rings or ()
            for word in segment.words
            if not named and left < (word.x0 + word.x1) / 2 * self._scale < right
        )
        items = segment.items or ()  # "Yes [ringed] No" alone would leave a doubt which
        self._ringed.update(
            a.word for a, b in pairwise(items) if a.word and b.note and b.text == "[ringed]"
        )

    def _box(self, x0: float, y0: float, x1: float, y1: float) -> tuple[int, int, int, int]:
        s = self._scale
        return int(x0 * s), int(y0 * s), int(x1 * s) + 1, int(y1 * s) + 1

    def _keys(self, strip: Strip, form: int) -> list[ChipKey]:
        """What is typeset of a strip, in order, with its labels whole or as letters."""
        label_size, size = (round(one * 2) / 2 for one in (strip.label_size, max(4.0, strip.size)))
        return [
            ChipKey(self.key.write(item, form), label=True, size=label_size, face=style.face)
            if item.label
            else ChipKey(item.text, label=False, size=size, face=style.face)
            for item, style in zip(
                strip.items, self._styles[strip.segment.words[0]].items, strict=True
            )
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
        gap = round(space * strip.size * self._scale)
        return [0 if i == 0 or item.glued else gap for i, item in enumerate(strip.items)]

    def _lay(self, strip: Strip, pictures: Sequence[Chip], keys: Sequence[ChipKey]) -> None:
        fit = self._fit(strip, pictures)
        shrink = max(fit, _SMALLEST)
        at = round(strip.start * self._scale)
        end = max(round(strip.limit * self._scale), at + 1)
        rest = sum(p.width for i, p in zip(strip.items, pictures, strict=True) if not i.label)
        gaps, styles = self._gaps(strip), self._styles[strip.segment.words[0]].items
        if strip.anchor and fit >= 1.0:
            place, share = strip.anchor
            wide = sum(gaps) + sum(picture.width for picture in pictures)
            at = max(at, min(round(place * self._scale - share * wide), end - wide))
        highest, lowest = self._rooms[strip.segment.words[0]].rows
        exact = float(at)  # rounding each width would push the line's end over its limit
        laid = zip(strip.items, pictures, keys, gaps, styles, strict=True)
        for item, picture, key, before, style in laid:
            scale = max(shrink, LEGIBLE / strip.label_size) if item.label else shrink
            chip = picture if scale == 1.0 else picture.scaled(scale)
            size, said = chip.cover.size, bracketed(key.text) if key.label else key.text
            exact += before * shrink
            at = round(exact)
            if item.label and fit < _SMALLEST:
                # No room for letters that could be read: a plain mask, its text in the layer.
                size, said = (max(2, min(size[0], end - at - round(rest * shrink))), size[1]), ""
                chip = Chip(Image.new("L", size, _WHITE), Image.new("L", size, LABEL_SHADE))
            top = round(strip.base * self._scale - ON_CHIP * size[1])
            upper, lower = max(top, highest), min(top + size[1], lowest)
            if not item.label:
                self._draw_marks(item, style.ground, (at, upper, at + size[0], lower), before)
            elif upper < lower:  # its ground stops at the lines above and below
                chip, top = chip.cut_rows(upper - top, lower - top), upper
            self.canvas.write(chip, at, top, said, style.ink)
            height = strip.label_size * scale if item.label else strip.size
            self._place(item, strip, at, size[0], height)
            exact += size[0] if item.label and fit < _SMALLEST else picture.width * scale

    def _draw_marks(self, item: Item, ground: Colour, box: Box, gap: int) -> None:
        """A word's highlight and its ring move with it."""
        left, top, right, bottom = box
        if min(ground) < min(self._paper) and not is_alike(ground, self._paper):
            self.canvas.cover((left - gap, top, right, bottom), ground)
        if item.word in self._ringed and top < bottom:
            off = round(2 * self._scale)
            ring = Image.new("L", (right - left + 2 * off + 1, bottom - top + 2 * off + 1))
            edges = (0, 0, ring.width - 1, ring.height - 1)
            ImageDraw.Draw(ring).rounded_rectangle(edges, 3 * off, outline=255, width=2)
            self.canvas.write(Chip(ring), left - off, top - off, "")

    def _place(self, item: Item, strip: Strip, left: int, wide: int, size: float) -> None:
        text = bracketed(item.text) if item.label else item.text
        s = self._scale
        top, bottom = strip.base - 0.8 * size, strip.base + 0.2 * size
        self._placed.append(Placed(text, left / s, top, (left + wide) / s, bottom, item.at))


def _to_box(box: Box) -> PixelBox:
    """A box that includes its right and bottom edge, as one that does not."""
    return box[0], box[1], box[2] + 1, box[3] + 1
