"""Covers a value where it stands: all of its ink, and no other.

The cover is a box round the value's strokes, cut back from every other stroke and rule. Its width
is rounded up as far as there is free paper, so it still shows roughly how long the value is.
"""

import math
from collections.abc import Collection, Iterable

import cv2
import numpy as np

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Word
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import LABEL_SHADE, Chips
from services.redaction.editions.pages.drawing.ink import (
    Ink,
    Mask,
    find_middle,
    grow_box,
    grow_mask,
    join_boxes,
    label_strokes,
)
from services.redaction.editions.pages.lines.values import Label, Neighbours, Value

DARK_COVER = 110
_PALE_PAPER = range(150, 240)  # shades on which a pale cover would look like a hole, or not show
_STEP = 24.0  # points: widths are multiples of this
_TALLEST, _LEAST = 1.45, 8.0  # of the words' size, and points: a label may be so high
_CLEAR = 0.25  # of the words' size: the space between a cover and the next word


def cover_in_place(
    canvas: Canvas,
    value: Value,
    chips: Chips,
    neighbours: Neighbours,
    hidden: Collection[Word],
) -> PixelBox:
    """Cover a value and write its label if one fits; answers the cover's box.

    ``hidden`` are all words of the page that go.
    """
    scale, boxes = canvas.scale, value.list_boxes(canvas.scale)
    whole = join_boxes(boxes)
    lacking = max(next(value.draw_labels(chips)).width - (whole[2] - whole[0]), 0)
    ink = Ink(canvas.grey, scale, boxes, lacking, lacking + round(_STEP * scale))
    around = {w: box for w, box in neighbours.find(ink.window).items() if w not in value.words}
    others = list(around.values())
    staying = [box for word, box in around.items() if word not in hidden]
    going = ink.draw((box for word, box in around.items() if word in hidden), ink.fringe)
    own, inside = ink.claim(boxes, others), ink.draw_own(boxes, others)
    middles, taken = ink.draw(map(find_middle, boxes)), ink.draw(neighbours.taken)
    specks = ink.find_specks(staying)
    kept = ink.ink & ~own & ~specks
    kept |= (ink.areas | ink.draw(map(find_middle, staying))) & ~inside & ~own
    needed = (inside | grow_mask(own, ink.fringe, ink.fringe)) & ~kept | middles
    least = ink.bound(needed)
    if least is None:  # it lies off the page
        return whole
    busy = (kept | going | taken) & ~middles
    room = _measure_room(ink, busy & ~ink.level_rules, least, find_middle(whole))
    tallest = max(_TALLEST * ink.size, _LEAST * scale)
    labels = (label for label in value.draw_labels(chips) if label.height <= tallest)
    label, plate = _place_label(ink, busy, labels, least, room, whole)
    left, right = _widen(least, label.width, room, scale) if value.items else least[::2]
    box = join_boxes([(left, least[1], right, least[3]), plate or least])
    shape = ink.draw([box]) & ~grow_mask(kept & ~going, ink.fringe + 1, ink.fringe - 1) & ~taken
    shape = _keep_joined(shape | needed, needed)
    canvas.give_up(shape if ink.inverted != canvas.inverted else needed | going, ink.left, ink.top)
    shade = DARK_COVER if ink.paper in _PALE_PAPER else LABEL_SHADE
    canvas.cover_shape(shape, ink.left, ink.top, shade)
    if plate:
        canvas.defer(label, plate)
        neighbours.taken.append(plate)
    return box


def _measure_room(ink: Ink, busy: Mask, least: PixelBox, middle: PixelBox) -> tuple[int, int]:
    """From where to where the paper beside a cover is free."""
    columns = np.flatnonzero(busy[ink.at(middle)[0]].any(axis=0)) + ink.left
    clear = round(_CLEAR * ink.size)
    left = int(columns[columns < middle[0]].max(initial=ink.left - 1)) + 1 + clear
    right = int(columns[columns >= middle[2]].min(initial=ink.right)) - clear
    return min(left, least[0]), max(right, least[2])


def _widen(least: PixelBox, label: int, room: tuple[int, int], scale: float) -> tuple[int, int]:
    """A cover's left and right: rounded up to the right, and to the left only for its label."""
    step = round(_STEP * scale)
    right = min(least[0] + math.ceil(max(least[2] - least[0], label) / step) * step, room[1])
    return max(min(least[0], right - label), room[0]), right


def _place_label(
    ink: Ink,
    busy: Mask,
    labels: Iterable[Label],
    least: PixelBox,
    room: tuple[int, int],
    words: PixelBox,
) -> tuple[Label, PixelBox | None]:
    """The first label that hides nothing, as near the middle of the cover as it can be."""
    sums = cv2.integral(busy.view(np.uint8))
    for label in labels:
        wide, high = label.width, label.height
        if not wide:
            break
        left, right = _widen(least, wide, room, ink.scale)
        _, top, _, bottom = grow_box(find_middle(words), 0, high * 3 // 4)
        part = sums[ink.at((left, top, right + 1, bottom + 1))]
        if part.shape[0] <= high or part.shape[1] <= wide:
            continue
        rows = part[high:] - part[:-high]
        ys, xs = np.nonzero(rows[:, wide:] == rows[:, :-wide])
        if ys.size:
            xs, ys = xs + max(left, ink.left), ys + max(top, ink.top)
            off = abs(2 * xs + wide - left - right) + 8 * abs(2 * ys + high - words[1] - words[3])
            x, y = int(xs[off.argmin()]), int(ys[off.argmin()])
            return label, (x, y, x + wide, y + high)
    return Label(), None


def _keep_joined(shape: Mask, needed: Mask) -> Mask:
    """A cover without the scraps that lie beyond a rule or inside a neighbour's letters."""
    if shape.sum() == np.prod(cv2.boundingRect(shape.view(np.uint8))[2:]):
        return shape
    labels, stats = label_strokes(shape)
    joined: Mask = (np.bincount(labels[needed], minlength=len(stats)) > 0).take(labels)
    return joined
