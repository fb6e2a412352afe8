"""The check that every page passes: outside its covers, it has all the ink of its source."""

from collections.abc import Iterator

import cv2
import numpy as np

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.ink import (
    SPECK,
    STROKE,
    SURE_INK,
    find_ground,
    label_strokes,
)


def keeps_ink(canvas: Canvas) -> bool:
    """Whether the finished picture lacks no stroke of the source but those that were given up."""
    return next(list_lost_ink(canvas), None) is None


def list_lost_ink(canvas: Canvas) -> Iterator[PixelBox]:
    """The box of each such stroke that it lacks.

    Ink that was shifted must be whole in its new place. Specks of dirt do not count.
    """
    source = canvas.grey
    made = np.asarray(canvas.image if canvas.image.mode == "L" else canvas.image.convert("L"))
    for (left, top, right, bottom), across, _ in canvas.moves:
        there = made[top:bottom, max(left + across, 0) : right + across]
        if not np.array_equal(source[top:bottom, left:right], there):
            yield left, top, right, bottom
    changed = cv2.absdiff(source, made)
    stroke = STROKE * canvas.scale
    edges = np.flatnonzero(np.diff(changed.max(axis=1) > 0, prepend=False, append=False))
    for top, bottom in zip(edges[::2].tolist(), edges[1::2].tolist(), strict=True):
        lost = (changed[top:bottom] > SURE_INK // 2) & ~canvas.given_up[top:bottom]
        if not lost.any():
            continue
        above = min(round(stroke), top)
        band = source[top - above : bottom + round(stroke)]
        band = ~band if canvas.inverted else band
        lost &= (find_ground(band, stroke) - band)[above : above + bottom - top] > SURE_INK
        if lost.any():
            for x, y, wide, high, area in label_strokes(lost)[1][1:].tolist():
                if area > SPECK * canvas.scale**2:
                    yield x, top + y, x + wide, top + y + high
