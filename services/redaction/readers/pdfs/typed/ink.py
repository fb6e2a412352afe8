"""Measures a page's ink in thousands of boxes at once. It knows nothing of letters or of PDFs.

Boxes are rows of left, top, right and bottom in whole pixels. None reaches beyond its picture.
"""

from itertools import count

import numpy as np
from numpy.typing import NDArray

Pixels = NDArray[np.uint8]
Mask = NDArray[np.bool_]
Boxes = NDArray[np.intp]

_BAND = 32  # rows that are worked on together, so that they stay in the processor's cache


def measure_depth(page: Pixels, bare: Pixels) -> Pixels:
    """Return how far each pixel of a page differs from the same without its words."""
    height, width, _ = page.shape
    depth = np.empty((height, width), np.uint8)
    for top in range(0, height, _BAND):
        rows = slice(top, top + _BAND)
        difference = np.maximum(page[rows], bare[rows]) - np.minimum(page[rows], bare[rows])
        # numpy is far quicker on neighbouring bytes than on every third. So each byte is compared
        # with the next two, and the results that begin at a red byte are taken.
        levels = difference.ravel()
        deepest = np.maximum(np.maximum(levels[:-2], levels[1:-1]), levels[2:])
        depth[rows] = deepest[::3].reshape(-1, width)
    return depth


def have_ink(ink: Mask, boxes: Boxes) -> Mask:
    """Return for each box whether any of its pixels is ink."""
    width = ink.shape[1]
    inked_places = np.append(np.flatnonzero(ink), ink.size)
    left, top, right, bottom = boxes.T
    found = np.zeros(len(boxes), np.bool_)
    # All boxes are searched together, a row at a time, and each only until it shows ink.
    searched = np.flatnonzero(top < bottom)
    for down in count():
        if not searched.size:
            break
        row = top[searched] + down
        next_ink = inked_places[inked_places.searchsorted(row * width + left[searched])]
        found[searched] = is_inked = next_ink < row * width + right[searched]
        searched = searched[~is_inked & (row + 1 < bottom[searched])]
    return found


def count_shared(boxes: Boxes, shape: tuple[int, ...]) -> NDArray[np.intp]:
    """Return for each box how many of its pixels lie in two or more boxes, inside their rims."""
    counts = np.zeros(len(boxes), np.intp)
    overlapping = _select_overlapping(boxes + np.array([1, 1, -1, -1]))
    if not overlapping.size:
        return counts

    layers = np.zeros(shape, np.int16)
    for left, top, right, bottom in overlapping.tolist():
        layers[top:bottom, left:right] += 1
    shared = layers > 1
    for number in np.flatnonzero(have_ink(shared, boxes)).tolist():
        left, top, right, bottom = boxes[number]
        counts[number] = np.count_nonzero(shared[top:bottom, left:right])
    return counts


def _select_overlapping(boxes: Boxes) -> Boxes:
    """Return the boxes that have a pixel in common with another."""
    left, top, right, bottom = boxes.T
    boxes = boxes[(left < right) & (top < bottom)]
    boxes = boxes[boxes[:, 0].argsort()]
    left, top, right, bottom = boxes.T.copy()
    overlaps = np.zeros(len(boxes), np.bool_)
    # Each box meets its next from the left, then its next but one, until none reaches so far.
    for step in range(1, len(boxes)):
        reaches = left[step:] < right[:-step]
        if not reaches.any():
            break
        meets = reaches & (top[step:] < bottom[:-step]) & (top[:-step] < bottom[step:])
        overlaps[step:] |= meets
        overlaps[:-step] |= meets
    selected: Boxes = boxes[overlaps]
    return selected
