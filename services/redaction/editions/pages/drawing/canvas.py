"""A page's picture while it is edited. Every change goes through it, and it lists them."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Protocol

import numpy as np
from PIL import Image

from services.redaction.domain.copies.page_changes import Move, PageChanges, PixelBox, Written
from services.redaction.editions.pages.drawing.chips import Chip
from services.redaction.editions.pages.drawing.ink import Mask, Shades
from services.redaction.imaging.pixels import DARK_GROUND

_PALE = 150  # a shade over which black print is read
_GLANCE = 16  # every so many pixels tell a page's usual shade

Fill = int | tuple[int, ...]
"""A shade of grey, or a level for each band of the picture."""


class Lettering(Protocol):
    """What can write itself on a page."""

    def write_on(self, canvas: Canvas, left: int, top: int) -> None:
        """Put it on a page."""


class Canvas:
    """Changes ``image`` in place; ``source`` stays as the page was handed in.

    ``scale`` pixels make a point. ``given_up`` is where the source's ink may be lost.
    """

    def __init__(self, image: Image.Image, scale: float) -> None:
        self.image, self.scale = image, scale
        self.source = image.copy()
        self.given_up: Mask = np.zeros(image.size[::-1], np.bool_)
        self.moves: list[Move] = []
        self._covers: list[PixelBox] = []
        self._shades: list[int] = []
        self._written: list[Written] = []
        self._foot = 0
        self._deferred: list[tuple[Lettering, PixelBox]] = []

    @cached_property
    def grey(self) -> Shades:
        """The source in grey."""
        return np.asarray(self.source if self.source.mode == "L" else self.source.convert("L"))

    @cached_property
    def inverted(self) -> bool:
        """Whether the page is in light letters on a dark ground."""
        return bool(np.median(self.grey[::_GLANCE, ::_GLANCE]) < DARK_GROUND)

    def overlook_pale(self, boxes: Sequence[PixelBox]) -> None:
        """Take pale strokes in these boxes for paper: a watermark may lose some to a label."""
        if boxes and not self.inverted:
            self.grey = self.grey.copy()
            for left, top, right, bottom in filter(None, map(self.clip, boxes)):
                part = self.grey[top:bottom, left:right]
                part[part >= _PALE] = 255

    def measure_paper(self, box: PixelBox) -> Fill:
        """The commonest colour of the source in a box."""
        counts = np.reshape(self.source.crop(box).histogram(), (-1, 256))
        return tuple(counts.argmax(axis=1).tolist())

    def give_up(self, ink: Mask, left: int, top: int) -> None:
        """Note that the ink under a mask, whose corner is at this place, is meant to go."""
        self.given_up[top : top + ink.shape[0], left : left + ink.shape[1]] |= ink

    def cover(self, box: PixelBox, fill: Fill) -> None:
        """Paint a box in one colour."""
        if inside := self.clip(box):
            colour = (fill,) * len(self.image.mode) if isinstance(fill, int) else fill
            self.image.paste(colour, inside)
            self._covers.append(inside)
            self._shades.append(_grey(colour))

    def cover_shape(self, shape: Mask, left: int, top: int, fill: Fill) -> None:
        """Paint the pixels of a mask, whose corner is at this place, in one colour."""
        for x0, y0, x1, y1 in _split_into_boxes(shape):
            self.cover((left + x0, top + y0, left + x1, top + y1), fill)

    def move(self, box: PixelBox, across: int) -> None:
        """Put a box of the source's own pixels further along its line."""
        self.image.paste(self.source.crop(box), (box[0] + across, box[1]))
        self.moves.append(Move(box, across))

    def defer(self, lettering: Lettering, box: PixelBox) -> None:
        """Keep a label for ``write_deferred``, so that no later cover can lie over it."""
        self._deferred.append((lettering, box))

    def write_deferred(self) -> None:
        """Write the labels that were kept."""
        while self._deferred:
            lettering, box = self._deferred.pop(0)
            lettering.write_on(self, box[0], box[1])

    def write(self, chip: Chip, left: int, top: int, text: str, ink: Fill = 0) -> None:
        """Lay a chip that says ``text`` on the page."""
        if inside := self.clip((left, top, left + chip.width, top + chip.height)):
            chip.lay_on(self.image, left, top, ink)
            self._written.append(Written(inside, text))

    def add_foot(self, rows: int) -> None:
        """Put white paper below the finished page. ``image`` is another picture afterwards."""
        taller = Image.new(self.image.mode, (self.image.width, self.image.height + rows), "white")
        taller.paste(self.image)
        self.image, self._foot = taller, self._foot + rows

    def clip(self, box: PixelBox) -> PixelBox | None:
        """The part of a box that is on the page, if any."""
        left, top = max(box[0], 0), max(box[1], 0)
        right, bottom = min(box[2], self.image.width), min(box[3], self.image.height)
        return (left, top, right, bottom) if left < right and top < bottom else None

    def list_changes(self, number: int) -> PageChanges:
        """All that was done so far, as that of the page with this number."""
        done = tuple(self._covers), tuple(self.moves), tuple(self._written)
        return PageChanges(number, *done, shades=tuple(self._shades), foot=self._foot)


def _grey(colour: tuple[int, ...]) -> int:
    if len(colour) == 1:
        return colour[0]
    return Image.new("RGB", (1, 1), colour).convert("L").tobytes()[0]


def _split_into_boxes(shape: Mask) -> Iterator[PixelBox]:
    """Boxes that make up a mask: its stretches along each band of equal rows."""
    if not shape.size:
        return
    tops = [0, *(np.flatnonzero((shape[1:] != shape[:-1]).any(axis=1)) + 1).tolist()]
    for top, bottom in zip(tops, [*tops[1:], len(shape)], strict=True):
        edges = np.flatnonzero(np.diff(shape[top], prepend=False, append=False)).tolist()
        for left, right in zip(edges[::2], edges[1::2], strict=True):
            yield left, top, right, bottom
