"""Cuts a sheet out of a photograph's pixels, at whatever resolution they were drawn."""

import cv2
import numpy as np
from PIL import Image

from services.redaction.domain.reading.sheets import LIGHT_GRID, Sheet

_PAPER = 250  # just short of white, so that the paper's grain is not clipped on one side only


def cut_out_sheet(photograph: Image.Image, sheet: Sheet) -> Image.Image:
    """Return the sheet of a grey or RGB photograph, straight and evenly lit.

    Each pixel is divided by the light that fell on it. No shade is rounded to white, so pale
    pencil stands out from the paper as much as it did before.
    """
    width, height = (max(round(side), 1) for side in sheet.measure(photograph.size))
    straight = straighten(photograph, sheet, (width, height))
    grid = Image.frombytes("RGB", (LIGHT_GRID, LIGHT_GRID), bytes(sheet.light))
    light = grid.convert(photograph.mode).resize((width, height), Image.Resampling.BILINEAR)
    return Image.fromarray(cv2.divide(np.asarray(straight), np.asarray(light), scale=_PAPER))


def straighten(photograph: Image.Image, sheet: Sheet, size: tuple[int, int]) -> Image.Image:
    """Return what lies between the sheet's corners as a rectangle of this size."""
    width, height = size
    # OpenCV counts from the middle of the first pixel, and a sheet's corners from its edge.
    corners = np.array(sheet.corners) * photograph.size - 0.5
    rectangle = np.array([(0, 0), (width, 0), (width, height), (0, height)]) - 0.5
    matrix = cv2.getPerspectiveTransform(corners.astype(np.float32), rectangle.astype(np.float32))
    pixels = cv2.warpPerspective(
        np.asarray(photograph), matrix, size, flags=cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE
    )
    return Image.fromarray(pixels)
