"""Decides whether a picture is a photograph of one sheet and of nothing else."""

from dataclasses import replace
from typing import NamedTuple

import cv2
import numpy as np
from PIL import Image

from services.redaction.domain.reading.sheets import Sheet
from services.redaction.imaging.sheets import straighten
from services.redaction.readers.images.sheet_light import measure_light
from services.redaction.readers.images.sheet_outline import find_corners
from services.redaction.readers.images.sheet_surroundings import Surface, judge_surface

_LONG_SIDE = 800  # pixels at which a photograph is judged
_WHITE = 250
_LEVEL = 0.005  # of the picture's height, between the ends of the sheet's top edge

cv2.setNumThreads(1)


class FoundSheet(NamedTuple):
    """A sheet, and whether the bare surface on which it lies could be skin."""

    sheet: Sheet
    may_be_on_skin: bool


def find_sheet(photograph: Image.Image) -> FoundSheet | None:
    """Return the sheet in an RGB photograph, or None if anything else in it could matter."""
    scale = _LONG_SIDE / max(photograph.size)
    width, height = (max(round(side * scale), 1) for side in photograph.size)
    small = photograph.resize((width, height), Image.Resampling.BOX)
    pixels = np.asarray(small)
    corners = find_corners(pixels)
    if corners is None:
        return None
    surface = judge_surface(pixels, corners)
    if surface is Surface.NOT_BARE:
        return None

    shares = (corners / small.size).round(5).tolist()
    sheet = Sheet(tuple((x, y) for x, y in shares))
    across, down = sheet.measure(small.size)
    light = measure_light(np.asarray(straighten(small, sheet, (round(across), round(down)))))
    if light is None:
        return None
    (_, left_y), (_, right_y) = sheet.corners[:2]
    if min(light) >= _WHITE and abs(left_y - right_y) < _LEVEL:
        return None  # no camera took it: it is a window on a screen, or a scan with a dark edge
    return FoundSheet(replace(sheet, light=light), surface is Surface.LIKE_SKIN)
