"""Cuts the ground of a typed page into the bands that hold its ink.

Most of a ground is bare paper and ruled lines, on which an engine would spend most of its time.
Sizes are pixels of a page at 150 dots an inch.
"""

import cv2
import numpy as np
from numpy.typing import NDArray
from PIL import Image

from services.redaction.proof.recognition.morphology import spans
from services.redaction.proof.recognition.placed_words import Cut

_WHITE = 255
_SHORTEST_LINE, _TOO_THICK = 61, 5  # of a ruled line; odd, so that such a box has a middle
_LARGEST_LETTER = 300  # two inches
_MARGIN = 60  # around a band's ink: tesseract finds nothing on a picture that a logo nearly fills


def cut_bands(ground: Image.Image) -> list[Cut]:
    """Return parts of a grey page, from the top, which hold all its ink except its ruling.

    Whatever is not pure white is ink, so a tinted page is one band. No piece of ink is divided
    between bands, and a band has the page's own pixels.
    """
    ink = (np.asarray(ground) < _WHITE).view(np.uint8)
    pieces = _find_pieces_to_read(ink)
    has_ink = np.zeros(ground.height, np.bool_)
    for _, top, _, bottom in pieces.tolist():
        has_ink[top:bottom] = True

    bands = []
    for top, bottom in spans(has_ink.tolist(), 2 * _MARGIN):
        within = pieces[(top <= pieces[:, 1]) & (pieces[:, 1] < bottom)]
        box = (
            max(int(within[:, 0].min()) - _MARGIN, 0),
            max(top - _MARGIN, 0),
            min(int(within[:, 2].max()) + _MARGIN, ground.width),
            min(bottom + _MARGIN, ground.height),
        )
        bands.append(Cut(ground).crop(box))
    return bands


def _find_pieces_to_read(ink: NDArray[np.uint8]) -> NDArray[np.int32]:
    """Return the left, top, right and bottom of each connected piece of ink that is not ruling.

    Ruling is larger than any letter, and has nothing but thin lines that are level or upright.
    So a line or a table is read whole as soon as anything else touches it.
    """
    _, labels, sizes, _ = cv2.connectedComponentsWithStats(ink)
    pieces = []
    for label, (left, top, wide, high, _) in enumerate(sizes.tolist()[1:], 1):
        box = left, top, left + wide, top + high
        is_large = max(wide, high) > _LARGEST_LETTER
        if not (is_large and _is_only_lines(labels[top : box[3], left : box[2]] == label)):
            pieces.append(box)
    return np.array(pieces, np.int32).reshape(-1, 4)


def _is_only_lines(piece: NDArray[np.bool_]) -> bool:
    def keep_fitting(wide: int, high: int) -> NDArray[np.bool_]:
        """Return the ink into which a box of this size fits."""
        box = np.ones((high, wide), np.uint8)
        return cv2.morphologyEx(piece.view(np.uint8), cv2.MORPH_OPEN, box, borderValue=0) > 0

    if keep_fitting(_TOO_THICK, _TOO_THICK).any():
        return False
    lines = keep_fitting(_SHORTEST_LINE, 1) | keep_fitting(1, _SHORTEST_LINE)
    return np.array_equal(lines, piece)
