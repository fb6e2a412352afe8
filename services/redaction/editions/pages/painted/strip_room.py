"""Whether a typed line may be blanked and set again: only if its strip takes no other ink."""

from collections.abc import Collection, Sequence
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Word
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.ink import (
    Ink,
    Mask,
    find_middle,
    grow_box,
    join_boxes,
    to_pixels,
)
from services.redaction.editions.pages.lines.segments import Segment
from services.redaction.editions.pages.lines.values import Neighbours

_HIGHLIGHT = 3.0  # points by which a highlight or a bar may be larger than its words
_RING = 20  # sizes of a word: how wide a ring is at most


class Room(NamedTuple):
    """What a strip may have, in pixels.

    ``box`` is blanked, and labels stay between the ``rows``. ``own`` is the ink that is set again,
    with its corner ``at``. It is ``ringed`` if a ring goes round one of its words.
    """

    box: PixelBox
    rows: tuple[int, int]
    own: Mask
    at: tuple[int, int]
    ringed: bool


def find_room(
    canvas: Canvas,
    segment: Segment,
    blank: PixelBox,
    rules: Sequence[PixelBox],
    neighbours: Neighbours,
    set_anew: Collection[Word],
) -> Room | None:
    """The part of a blank that holds all of a segment's ink and no other; None if there is none.

    ``rules`` are drawn again, and so are the words ``set_anew``. A mark just beside the segment,
    such as a tick, leaves no room either: the words would move away from it.
    """
    scale = canvas.scale
    boxes = [to_pixels(word, scale) for word in segment.words]
    span = join_boxes(boxes)
    ink = Ink(canvas.grey, scale, boxes, max(span[0] - blank[0], 0), max(blank[2] - span[2], 0))
    around = {w: box for w, box in neighbours.find(ink.window).items() if w not in segment.words}
    spaces = [(a[2], a[1], b[0], a[3]) for a, b in pairwise(boxes)]
    close = [one for one in spaces if 0 < one[2] - one[0] < ink.size / 2]
    own = ink.claim([*boxes, *close], list(around.values()))
    rings = _find_rings(ink, segment, boxes, blank)
    staying = [box for word, box in around.items() if word not in set_anew]
    also = [box for word, box in around.items() if word in set_anew]
    spent = own | rings | ink.find_specks(staying) | ink.claim(also, staying)
    other = ink.ink & ~spent
    if not ink.inverted:
        other |= ink.areas & ~ink.draw([span, *also], round(_HIGHLIGHT * scale))
    needed = grow_box(ink.bound(own & ~rings & ink.draw([blank])) or find_middle(span), 1, 1)
    foreign = other & ~ink.draw(rules) & ink.draw([blank])
    on_its_side = span[3] - span[1] > 2 * max(span[2] - span[0], ink.size)
    if (foreign & ~ink.rules)[ink.at(grow_box(needed, 0 if on_its_side else ink.size, 0))].any():
        return None
    box = _trim(ink, foreign, needed, blank)
    if box is None:
        return None
    line = (box[0], find_middle(span)[1], box[2], find_middle(span)[3])
    free = _trim(ink, other & ~ink.draw([line]), line, (box[0], ink.top, box[2], ink.bottom))
    assert free is not None
    given = spent | ink.draw(rules) | ink.draw([span], ink.fringe) & ~other
    if ink.inverted != canvas.inverted:
        given |= ink.draw([box])
    return Room(box, free[1::2], given, (ink.left, ink.top), bool(rings.any()))


def _trim(ink: Ink, foreign: Mask, needed: PixelBox, most: PixelBox) -> PixelBox | None:
    """A box cut back, first at its ends, until it holds no foreign ink but still what is needed."""
    if foreign[ink.at(needed)].any():
        return None
    columns = np.flatnonzero(foreign[ink.at(needed)[0]].any(axis=0)) + ink.left
    left = int(columns[columns < needed[0]].max(initial=most[0] - 1)) + 1
    right = int(columns[columns >= needed[2]].min(initial=most[2]))
    rows = np.flatnonzero(foreign[:, ink.at((left, 0, right, 0))[1]].any(axis=1)) + ink.top
    top = int(rows[rows < needed[1]].max(initial=most[1] - 1)) + 1
    return left, top, right, int(rows[rows >= needed[3]].min(initial=most[3]))


def _find_rings(ink: Ink, segment: Segment, words: Sequence[PixelBox], blank: PixelBox) -> Mask:
    """Strokes that go round a word: from above its line to below, unless the line names them."""
    left, top = ink.stats[:, 0] + ink.left, ink.stats[:, 1] + ink.top
    right, bottom = left + ink.stats[:, 2], top + ink.stats[:, 3]
    high = (
        bottom - top > ink.size * 0.9
        if segment.names_a_ring
        else (top < blank[1]) & (bottom > blank[3])
    )
    around = np.zeros(len(left), np.bool_)
    for x0, y0, x1, y1 in words if high[1:].any() else ():
        x, y, reach = (x0 + x1) // 2, (y0 + y1) // 2, min(x1 - x0, ink.size) // 2
        around |= (left <= x - reach) & (x + reach <= right) & (top < y) & (y < bottom)
    return ink.select(high & around & (right - left < _RING * ink.size))
