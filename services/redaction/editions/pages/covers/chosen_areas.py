"""Erases all of a printed page that lies outside the passages which were chosen for a relative.

It starts from what was chosen, so a sketch or a note that no machine noticed is erased too.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.ink import (
    SPECK,
    STROKE,
    SURE_INK,
    Mask,
    find_ground,
    grow_mask,
    label_strokes,
)

_SHADE = 200  # of the patch that says where ink was erased
_RULE = 30.0  # points: a level or upright stroke so long is a table's or a frame's
_NEAR = 4.0  # points: strokes so close together get one patch


def erase_outside(canvas: Canvas, areas: Sequence[PixelBox]) -> None:
    """Erase a finished page but for these areas, and its covers and labels.

    A grey patch stands where writing or drawing was: a row that silently lost its tick would say
    what its source does not.
    """
    changes = canvas.list_changes(0)
    staying = [*areas, *(written.box for written in changes.written)]
    for (left, top, right, bottom), across, _ in changes.moves:
        staying.append((left + across, top, right + across, bottom))
    outside = ~canvas.given_up
    for left, top, right, bottom in filter(None, map(canvas.clip, staying)):
        outside[top:bottom, left:right] = False

    canvas.give_up(outside, 0, 0)
    canvas.cover_shape(outside, 0, 0, canvas.measure_paper((0, 0, *canvas.image.size)))

    marks = _find_marks(canvas) & outside
    reach = round(_NEAR * canvas.scale)
    _, patches = label_strokes(grow_mask(marks, reach, reach))
    for left, top, width, height, _ in patches[1:].tolist():
        patch = np.s_[top : top + height, left : left + width]
        if marks[patch].sum() > SPECK * canvas.scale**2:
            canvas.cover_shape(outside[patch], left, top, _SHADE)


def _find_marks(canvas: Canvas) -> Mask:
    """Return the source's ink without its rules."""
    grey = ~canvas.grey if canvas.inverted else canvas.grey
    ink: Mask = find_ground(grey, STROKE * canvas.scale) - grey > SURE_INK
    length = round(_RULE * canvas.scale)
    rules = np.zeros_like(ink)
    for shape in ((1, length), (length, 1)):
        straight = cv2.morphologyEx(ink.view(np.uint8), cv2.MORPH_OPEN, np.ones(shape, np.uint8))
        rules |= straight.view(np.bool_)
    return ink & ~grow_mask(rules, 1, 1)
