"""The quick measures of ink give what a plain look at every pixel gives."""

import numpy as np
import pytest

from services.redaction.readers.pdfs.typed.ink import count_shared, have_ink, measure_depth

SHAPE = 70, 45
EACH_SEED = pytest.mark.parametrize("seed", range(10))


def scatter_boxes(random: np.random.Generator, count: int) -> np.ndarray:
    """Return boxes of which some are empty, and some end at an edge of the picture."""
    corners = random.integers(0, SHAPE[::-1], (count, 2))
    ends = np.minimum(corners + random.integers(0, 14, (count, 2)), SHAPE[::-1])
    return np.hstack([corners, ends])


@EACH_SEED
def test_a_box_has_ink_only_if_one_of_its_own_pixels_has(seed: int):
    """Ink beside a box, below it or at the start of the next row does not count."""
    random = np.random.default_rng(seed)
    ink, boxes = random.random(SHAPE) < seed / 200, scatter_boxes(random, 300)
    expected = [ink[top:bottom, left:right].any() for left, top, right, bottom in boxes]
    assert have_ink(ink, boxes).tolist() == expected


@EACH_SEED
def test_no_shared_pixel_is_missed(seed: int):
    """Leaving out the boxes that meet no other changes no count."""
    boxes = scatter_boxes(np.random.default_rng(seed), 8 * seed)
    layers = np.zeros(SHAPE, int)
    for left, top, right, bottom in boxes:
        layers[top:bottom, left:right][1:-1, 1:-1] += 1
    expected = [(layers[top:bottom, left:right] > 1).sum() for left, top, right, bottom in boxes]
    assert count_shared(boxes, SHAPE).tolist() == expected


def test_depth_is_the_largest_difference_among_a_pixels_own_colours():
    """No pixel takes a level from its neighbour."""
    page, bare = np.random.default_rng(0).integers(0, 256, (2, *SHAPE, 3), np.uint8)
    expected = np.abs(page.astype(int) - bare).max(axis=2)
    assert np.array_equal(measure_depth(page, bare), expected)
