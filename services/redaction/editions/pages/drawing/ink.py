"""Finds the ink around some words of a page, and which of it is theirs.

Boxes cannot say it: a loop sticks out of its box, and a neighbour's descender reaches in. So a
connected stroke belongs to the words whose middle band it touches. Where it touches those of both
sides, or none, the boxes decide. Ruled lines are taken out first, since they join all they touch.
"""

import math
from collections.abc import Iterable, Sequence
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Word

cv2.setNumThreads(1)

Mask = NDArray[np.bool_]
Shades = NDArray[Any]

SURE_INK = 48
"""Shades by which a stroke differs from its ground at most before it counts as ink."""
SPECK = 1.5
"""Square points: a mark up to this size that is in no word is dirt."""
STROKE = 9.0
"""Points: what is thicker is an area and no stroke."""
_LEAST_INK, _OF_CONTRAST = 16, 0.3  # shades, and the share of the words' own depth
_AREA = 60  # shades by which a picture or a bar is darker than the paper
_LIGHT = 160  # no ground so light carries lighter letters
_FRINGE, _GROUND = 0.6, 3.0  # points round a box: its soft edge, and where its ground shows
_MIDDLE = 0.3  # of a box's height, left out above and below its middle band
_BESIDE, _ABOVE = 0.3, 0.4  # of the words' size: where dots, accents and underlines lie
_MOSTLY_OUTSIDE = 0.25  # of a stroke: with less in the boxes it is a tick or a frame
_RULE, _LEVEL_RULE, _UPRIGHT_RULE = 30.0, 2.5, 2.0  # least lengths: points, and sizes of words
_SMALLEST, _NARROW, _LARGEST = 6.0, 10.0, 40.0  # points: bounds of the words' size
_CROSSING = 1.5  # points that a stroke is followed into a rule from either side


def to_pixels(word: Word, scale: float) -> PixelBox:
    """The smallest box of whole pixels that holds a word's, where ``scale`` make a point."""
    left, top = math.floor(word.x0 * scale), math.floor(word.y0 * scale)
    right, bottom = math.ceil(word.x1 * scale), math.ceil(word.y1 * scale)
    return left, top, max(right, left + 1), max(bottom, top + 1)


def grow_box(box: PixelBox, across: int, down: int) -> PixelBox:
    """A box larger by so many pixels on each side."""
    return box[0] - across, box[1] - down, box[2] + across, box[3] + down


def join_boxes(boxes: Iterable[PixelBox]) -> PixelBox:
    """The smallest box that holds some boxes."""
    left, top, right, bottom = zip(*boxes, strict=True)
    return min(left), min(top), max(right), max(bottom)


def find_middle(box: PixelBox) -> PixelBox:
    """The band of a word's box that all its letters pass, and no other line's."""
    off = int(_MIDDLE * (box[3] - box[1]))
    return box[0], box[1] + off, box[2], box[3] - off


def measure_size(boxes: Sequence[PixelBox], scale: float) -> int:
    """How high words are in pixels, also if they lie on their side."""
    size = max(min(y1 - y0, max(x1 - x0, _NARROW * scale)) for x0, y0, x1, y1 in boxes)
    return round(min(max(size, _SMALLEST * scale), _LARGEST * scale))


def grow_mask(mask: Mask, across: int, down: int) -> Mask:
    """A mask larger by so many pixels on each side."""
    kernel = np.ones((2 * down + 1, 2 * across + 1), np.uint8)
    return cv2.dilate(mask.view(np.uint8), kernel).view(np.bool_)


def label_strokes(mask: Mask) -> tuple[Shades, Shades]:
    """Each pixel's connected part, 0 for none; and each part's left, top, width, height, area."""
    _, labels, stats, _ = cv2.connectedComponentsWithStats(mask.view(np.uint8))
    return labels, stats


def find_ground(grey: Shades, stroke: float) -> Shades:
    """A picture without its dark strokes up to so many pixels thick."""
    side = round(stroke) | 1
    return cv2.morphologyEx(grey, cv2.MORPH_CLOSE, np.ones((side, side), np.uint8))


class Ink:
    """The ink in a window of a page around some words. Masks are of the window, boxes of the page.

    The window reaches ``left`` and ``right`` pixels beyond the words, and their ``size`` above and
    below; it is empty if they are off the page. ``grey`` has dark letters, ``inverted`` if need be.
    """

    def __init__(
        self, page: Shades, scale: float, words: Sequence[PixelBox], left: int, right: int
    ) -> None:
        self.scale, self.size = scale, measure_size(words, scale)
        self.fringe = math.ceil(_FRINGE * scale)
        x0, y0, x1, y1 = grow_box(join_boxes(words), self.size, self.size)
        rows, wide = page.shape
        self.left, self.top = min(max(x0 - left, 0), wide - 1), min(max(y0, 0), rows - 1)
        self.right = max(min(x1 + right, wide), self.left + 1)
        self.bottom = max(min(y1, rows), self.top + 1)
        grey = page[self.top : self.bottom, self.left : self.right]
        inside = self.draw(words)
        ring = grey[self.draw(words, round(_GROUND * scale)) & ~inside]
        low, usual, high = (
            np.sort(ring)[[ring.size // 4, ring.size // 2, -ring.size // 4]].tolist()
            if ring.size
            else [255] * 3
        )
        shade = grey[inside].mean() if inside.any() else 0
        self.inverted = bool(usual < _LIGHT and shade > usual + _GROUND)
        self.paper: int = low if self.inverted else high
        self.grey = ~grey if self.inverted else grey
        ground = find_ground(self.grey, max(STROKE * scale, self.size / 2))
        depth = ground - self.grey
        contrast = int(depth[inside].max(initial=0))
        self.ink: Mask = depth > int(min(max(_OF_CONTRAST * contrast, _LEAST_INK), SURE_INK))
        self.areas: Mask = ground < max(
            (255 - self.paper if self.inverted else self.paper) - _AREA, 0
        )
        level = round(max(_RULE * scale, _LEVEL_RULE * self.size))
        self.level_rules = self._find_rules(words, (1, level | 1))
        self.rules = self.level_rules | self._find_rules(
            words, (round(_UPRIGHT_RULE * self.size) | 1, 1)
        )
        strokes = self.ink
        if self.rules.any():
            edged, reach = grow_mask(self.rules, 1, 1), math.ceil(_CROSSING * scale)
            strokes = self.ink & grow_mask(self.ink & ~edged, reach, reach)
        labels, self.stats = label_strokes(strokes)
        self._places = np.flatnonzero(strokes)  # a tenth of the window, and quicker to go through
        self._numbers = labels.take(self._places)

    @property
    def window(self) -> PixelBox:
        """The part of the page that is looked at."""
        return self.left, self.top, self.right, self.bottom

    def at(self, box: PixelBox) -> tuple[slice, slice]:
        """The rows and columns of a mask that a box has."""
        return (
            slice(max(box[1] - self.top, 0), max(box[3] - self.top, 0)),
            slice(max(box[0] - self.left, 0), max(box[2] - self.left, 0)),
        )

    def draw(self, boxes: Iterable[PixelBox], across: int = 0, down: int | None = None) -> Mask:
        """A mask of boxes, each grown by so many pixels."""
        mask = np.zeros((self.bottom - self.top, self.right - self.left), np.bool_)
        down = across if down is None else down
        left, top, right, bottom = grow_box((self.left, self.top) * 2, -across, -down)
        for x0, y0, x1, y1 in boxes:  # hundreds for each value, so without a call
            if x1 > right and y1 > bottom:
                mask[
                    y0 - top if y0 > top else 0 : y1 - bottom,
                    x0 - left if x0 > left else 0 : x1 - right,
                ] = True
        return mask

    def bound(self, mask: Mask) -> PixelBox | None:
        """The smallest box that holds a mask's pixels, if it has any."""
        x, y, wide, high = cv2.boundingRect(mask.view(np.uint8))
        left, top = self.left + x, self.top + y
        return (left, top, left + wide, top + high) if wide else None

    def claim(self, own: Sequence[PixelBox], others: Sequence[PixelBox]) -> Mask:
        """The ink of some words, as against that of others. Their middle band is all theirs."""
        if not own:
            return self.draw(())
        middles, boxes = self.draw(map(find_middle, own)), self.draw_own(own, others)
        near, theirs = self._draw_near(own), self.draw(others, self.fringe) & ~boxes
        here, there = self._count(middles) > 0, self._count(self.draw(map(find_middle, others))) > 0
        inside, outside = self._count(boxes), self._count(theirs)
        area = self.stats[:, cv2.CC_STAT_AREA]
        dots = (self._count(near) == area) & (inside >= outside)
        whole = ~there & np.where(here, inside >= _MOSTLY_OUTSIDE * area, dots)
        foreign = ~here & (there | (outside > inside))
        claimed = (boxes & self.ink & ~self.select(foreign)) | self.select(whole)
        claimed |= self.select(here & there) & near & ~theirs
        return claimed & ~self.rules & self.draw(own, self.size) | (middles & self.ink)

    def draw_own(self, own: Sequence[PixelBox], others: Sequence[PixelBox]) -> Mask:
        """Words' boxes with their soft edge, but for half of what another line's boxes overlap."""
        mask, span = self.draw(own, self.fringe), grow_box(join_boxes(own), 0, self.fringe)
        for x0, y0, x1, y1 in (box for box in others if box[1] < span[3] and span[1] < box[3]):
            for left, top, right, bottom in (box for box in own if box[0] < x1 and x0 < box[2]):
                ends = max(x0, left - self.fringe), min(x1, right + self.fringe)
                if 2 * y0 < top + bottom < 2 * y1:  # no other line: it is printed across this one
                    continue
                if y0 + y1 > 2 * bottom:
                    mask[self.at((ends[0], (y0 + bottom) // 2, ends[1], y1))] = False
                elif y0 + y1 < 2 * top:
                    mask[self.at((ends[0], y0, ends[1], (y1 + top) // 2))] = False
        return mask | self.draw(map(find_middle, own))

    def find_specks(self, words: Sequence[PixelBox]) -> Mask:
        """Marks so small that they are dirt, unless they are a dot of one of these words."""
        small = self.stats[:, cv2.CC_STAT_AREA] <= SPECK * self.scale**2
        if small.any():
            small &= self._count(self.draw(words, 2 * self.fringe) | self.rules) == 0
        return self.select(small)

    def select(self, chosen: Mask) -> Mask:
        """The pixels of the strokes that are chosen, by their number."""
        mask = self.draw(())
        mask.put(self._places[chosen.take(self._numbers)], 1)
        return mask

    def _count(self, mask: Mask) -> Shades:
        return np.bincount(self._numbers[mask.take(self._places)], minlength=len(self.stats))

    def _draw_near(self, words: Sequence[PixelBox]) -> Mask:
        return self.draw(words, round(_BESIDE * self.size), round(_ABOVE * self.size))

    def _find_rules(self, words: Sequence[PixelBox], shape: tuple[int, int]) -> Mask:
        """Straight lines so long, but for those that end with the words: underlines, serifs."""
        kernel = np.ones(shape, np.uint8)
        worn = cv2.erode(
            self.ink.view(np.uint8), kernel, borderType=cv2.BORDER_CONSTANT, borderValue=(0,)
        )
        if not worn.any():
            return worn.view(np.bool_)
        labels, stats = label_strokes(cv2.dilate(worn, kernel).view(np.bool_))
        beyond = (
            np.bincount(
                labels[~self.draw([join_boxes(words)], 2 * self.fringe, round(_ABOVE * self.size))],
                minlength=len(stats),
            )
            > 0
        )
        beyond[0] = False
        rules: Mask = beyond.take(labels)
        return rules
