"""Checks by pixels that a page of an edition is its source's, changed as claimed and no further.

The claims are carried out on the source once more, and the page must be that picture within what
its coding may change. Under a cover even a few levels of the source's ink are a finding. What is
claimed as written is left to ``written_check``.
"""

from collections.abc import Iterator
from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray
from PIL import Image

from services.redaction.proof.pages.evidence import Changes
from services.redaction.proof.recognition.morphology import Box

Grey = NDArray[Any]  # of bytes, which OpenCV's types do not say

NOT_OPAQUE, LOST, ADDED = "cover-not-opaque", "ink-lost", "ink-added"
_FEW_SHADES, _FURTHEST = 8, 56  # a page in so few has each level put in the nearest, so far away
_CODED, _CODED_MEAN, _BLOCK = 80, 8, 8  # levels that a lossy coding may change; pixels
_BLACK, _WHITE = 40, 240  # levels from which a page's coding may make black and white
_CLEARED = [0 if level <= _BLACK else 255 if level >= _WHITE else level for level in range(256)]
_INK, _LEAST_INK = 40, 40  # levels from the ground; pixels, about two letters
_TRACE = 2  # levels, beside the coding's own noise
_THINNEST = 8  # pixels of a cover under which a letter fits
_RULE = 25  # pixels: longer than a letter's strokes
_FOLLOWED = 0.25  # of the outlines of letters: paint that follows less of them draws none
_LINE = 41  # pixels: longer than a whole letter of ordinary print
_ALL_RIM = 0.9  # of the ink under a cover: then it is a line along the edge, and no writing
_FRINGE = np.ones((5, 5), np.uint8)
_SOURCE, _COVERED, _MOVED, _WRITTEN = range(4)

cv2.setNumThreads(1)


class ExpectedPage:
    """The source with the claimed covers and moves. Raises ValueError where they do not fit it."""

    def __init__(self, source: Image.Image, changes: Changes) -> None:
        self._changes, self._colour = changes, source.mode != "L"
        self.source: Grey = np.asarray(source.convert("L"))
        self.pixels = self.source.copy()
        self._origin = np.zeros_like(self.source)
        for box, shade in zip(changes.covers, changes.shades, strict=True):
            cut_out(self.pixels, box)[:] = shade
            cut_out(self._origin, box)[:] = _COVERED
        for box, to in changes.moves:
            cut_out(self.pixels, to)[:] = cut_out(self.source, box)
            cut_out(self._origin, to)[:] = _MOVED
        for box, _ in changes.written:
            cut_out(self._origin, box)[:] = _WRITTEN
        self._cleared = cv2.LUT(self.pixels, np.array(_CLEARED, np.uint8))
        self._picture = source

    def find_faults(self, picture: Image.Image) -> set[str]:
        """In which ways a grey page of the same size is not this one."""
        shown = np.asarray(picture)
        faults = set(self._compare(shown, picture))
        if any(self._shows_through(shown, box) for box in self.list_covered()) or any(
            self._shows_behind(shown, box) for box, _ in self._changes.written
        ):
            faults.add(NOT_OPAQUE)
        return faults

    def list_covered(self) -> list[Box]:
        """The covers under which a letter fits, and the boxes of thin ones that lie together."""
        boxes = [box for box in self._changes.covers if _is_thick(box)]
        if thin := [box for box in self._changes.covers if not _is_thick(box)]:
            mask = np.zeros_like(self.source)
            for box in thin:
                cut_out(mask, box)[:] = 1
            outlines = cv2.findContours(mask, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]
            boxes += [(x, y, x + w, y + h) for x, y, w, h in map(cv2.boundingRect, outlines)]
        return list(filter(_is_thick, boxes))

    def _clear_colours(self, source: Image.Image) -> Grey:
        """The grey of the page if each of its colours was cleared by itself."""
        cleared = np.asarray(source.point(_CLEARED * 3).convert("L"))
        made = np.where(self._origin == _COVERED, self._cleared, cleared)
        for box, to in self._changes.moves:
            cut_out(made, to)[:] = cut_out(cleared, box)
        return made

    def _compare(self, shown: Grey, picture: Image.Image) -> Iterator[str]:
        if (shades := picture.getcolors(_FEW_SHADES)) is not None:
            own = np.array([level for _, level in shades], np.int16)
            levels = np.arange(256)
            nearest = own[np.abs(own[:, None] - levels).argmin(axis=0)]
            nearest = np.where(np.abs(nearest - levels) <= _FURTHEST, nearest, levels)
            coded = cv2.LUT(self.pixels, nearest.astype(np.uint8))
        else:
            coded = self._clear_colours(self._picture) if self._colour else self._cleared
        darkest = cv2.min(cv2.min(self.pixels, self._cleared), coded)
        lightest = cv2.max(cv2.max(self.pixels, self._cleared), coded)
        lighter, darker = cv2.subtract(shown, lightest), cv2.subtract(darkest, shown)
        for box, _ in self._changes.written:
            cut_out(lighter, box)[:] = cut_out(darker, box)[:] = 0
        if self._colour:  # of a cover only the grey is known, and not which colours were cleared
            for off in (lighter, darker):
                cv2.subtract(off, _BLACK, off, (self._origin == _COVERED).view(np.uint8))  # type: ignore[call-overload]
        means = _average_blocks(lighter) - _average_blocks(darker)
        most = _CODED_MEAN * (1 + self._colour)
        for fault, off, mean in ((LOST, lighter, means), (ADDED, darker, -means)):
            if off.max() > _CODED or mean.max() > most:
                covered = self._origin[off > off.max() // 2] == _COVERED
                yield NOT_OPAQUE if covered.mean() > 1 / 2 else fault

    def _shows_through(self, shown: Grey, box: Box) -> bool:
        """Whether the source's ink can be made out in a cover, or was painted on it by others."""
        source, covered = cut_out(self.source, box), cut_out(self._origin, box) == _COVERED
        if not covered.any():
            return False
        shade = _find_middle(cut_out(self.pixels, box)[covered])
        plain = covered & (cut_out(self.pixels, box) == shade)
        if _has_trace(cut_out(shown, box), source, plain):
            return True
        painted = covered & (np.abs(cut_out(self.pixels, box).astype(np.int16) - shade) > _INK)
        if painted.sum() < _LEAST_INK:
            return False
        ink = np.abs(_find_depth(source)) > _INK
        letters = covered & ink & ~_find_rules(ink)
        drawn = int((painted & letters).sum())
        if drawn < max(_LEAST_INK, int(letters.sum()) / 2, 2 * int((painted & ~ink).sum())):
            return False
        # Heavy print is mostly ink, so a plain box that ends on it lies on the letters too.
        return _follows_outlines(painted, letters, covered)

    def _shows_behind(self, shown: Grey, box: Box) -> bool:
        """Whether the source's ink can be made out between the strokes of what is written."""
        own = cut_out(shown, box)
        strokes = cv2.dilate((np.abs(_find_depth(own)) > _INK).view(np.uint8), _FRINGE)
        between = own[strokes == 0]
        if not between.size or between.max() - between.min() <= _TRACE:
            return False
        changed = cut_out(self.pixels, box) != cut_out(self.source, box)
        source = cut_out(self.source, box)
        hidden = changed | (np.abs(_find_depth(source)) <= _INK)
        return _has_trace(own, source, hidden & (strokes == 0))


def cut_out(pixels: Grey, box: Box) -> Grey:
    """A view of a box. Raises ValueError unless all of it is on the page."""
    left, top, right, bottom = box
    if not (0 <= left < right <= pixels.shape[1] and 0 <= top < bottom <= pixels.shape[0]):
        raise ValueError("a box is not on its page")
    return pixels[top:bottom, left:right]


def _is_thick(box: Box) -> bool:
    return min(box[2] - box[0], box[3] - box[1]) >= _THINNEST


def _find_depth(pixels: Grey) -> NDArray[np.int16]:
    """How much lighter each pixel is than the ground."""
    return pixels.astype(np.int16) - np.int16(_find_middle(pixels))


def _find_middle(pixels: Grey) -> int:
    """The median, which numpy's own function takes ten times as long for."""
    return int(np.bincount(pixels.ravel()).cumsum().searchsorted(pixels.size / 2))


def _has_trace(shown: Grey, source: Grey, where: NDArray[np.bool_]) -> bool:
    """Whether, in some pixels that should be of one shade, the page follows the source's ink."""
    own, under = shown[where], source[where]
    if own.size < 2 * _LEAST_INK or np.ptp(own) <= _TRACE:
        return False
    depth = _find_depth(under)
    paper = own[np.abs(depth) <= _INK // 2]
    for sign in (-1, 1):
        is_ink = sign * depth > max(_INK // 2, int((sign * depth).max()) // 2)
        ink = own[is_ink]
        if min(ink.size, paper.size) >= _LEAST_INK:
            trace = sign * (_find_middle(ink) - _find_middle(paper))
            if trace > _TRACE + paper.std() and _find_rim(source)[where][is_ink].mean() < _ALL_RIM:
                return True
    return False


def _find_rim(source: Grey) -> NDArray[np.bool_]:
    """Return the long lines of the source that run along the edges of a cover.

    A JPEG blurs a cover's edge in such lines too, as far as one block reaches.
    """
    marks = (np.abs(_find_depth(source)) > _INK // 2).view(np.uint8)
    rim = np.zeros(source.shape, np.bool_)
    level, upright = (1, _LINE), (_LINE, 1)
    sides = (
        (np.s_[:_BLOCK], level),
        (np.s_[-_BLOCK:], level),
        (np.s_[:, :_BLOCK], upright),
        (np.s_[:, -_BLOCK:], upright),
    )
    for side, run in sides:
        lines = cv2.morphologyEx(marks[side], cv2.MORPH_OPEN, np.ones(run, np.uint8), borderValue=0)
        rim[side] |= lines > 0
    return rim


def _follows_outlines(
    painted: NDArray[np.bool_], letters: NDArray[np.bool_], covered: NDArray[np.bool_]
) -> bool:
    """Return whether paint begins and ends where letters do, both across and down."""
    for first, second in ((np.s_[:, :-1], np.s_[:, 1:]), (np.s_[:-1], np.s_[1:])):
        inside = covered[first] & covered[second]
        letter_edges = inside & (letters[first] != letters[second])
        paint_edges = inside & (painted[first] != painted[second])
        near_paint = cv2.dilate(paint_edges.astype(np.uint8), _FRINGE) > 0
        if (letter_edges & near_paint).sum() < _FOLLOWED * letter_edges.sum():
            return False
    return True


def _find_rules(ink: NDArray[np.bool_]) -> NDArray[np.bool_]:
    marks = ink.view(np.uint8)
    runs = [
        cv2.morphologyEx(marks, cv2.MORPH_OPEN, np.ones(shape, np.uint8))
        for shape in ((1, _RULE), (_RULE, 1))
    ]
    return np.asarray(cv2.dilate(cv2.max(runs[0], runs[1]), _FRINGE) > 0)


def _average_blocks(pixels: Grey) -> NDArray[Any]:
    return np.asarray(Image.fromarray(pixels).reduce(_BLOCK), np.int16)
