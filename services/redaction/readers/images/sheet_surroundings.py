"""Judges whether a photograph shows nothing beside its sheet but one bare surface.

Wood and cloth vary, but they vary alike everywhere. A note, a hand or a bruise is a place that
differs from the rest by more than the rest differs from itself. No object is recognised, so a knot
in the wood counts too: a wrong answer must leave the photograph whole.
"""

from enum import Enum, auto
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

Pixels = NDArray[Any]

_EDGE_SHADOW = 6  # pixels beside the sheet in which its own edge and shadow lie
_LEAST_SURFACE = 0.03  # of the photograph: less says nothing of what the surface is like
_NOISE = 24.0  # levels added before dividing by a shade, or a black table would be all noise
_STROKE, _COIN, _HAND = 1.0, 3.0, 8.0  # pixels: the blurs at which such things stand out
_LIGHTING = 5  # times such a blur: what changes more slowly is the light
_GRAINY = 0.02  # of its shade: the fine detail of wood is stronger, and that of skin weaker
_SMOOTH = 0.15  # of a grainy surface's detail: a place with less is something that lies on it
_SKIN_RED = 1.1  # red against blue, beside the paper's: the palest skin has more


class Surface(Enum):
    """What a photograph shows beside its sheet."""

    BARE = auto()
    LIKE_SKIN = auto()  # bare, smooth and brown or pink, as many desks are too
    NOT_BARE = auto()


class _Limit(NamedTuple):
    """By how much a place may differ from its surface, as a share of the surface's shade."""

    spreads: float  # times the surface's own standard deviation
    least: float  # a smaller difference is the camera's
    most: float  # a larger one counts however busy the surface is


_FINE_SHADE = _Limit(spreads=9, least=0.1, most=0.6)
_SHADE = _Limit(spreads=6, least=0.08, most=0.5)
_HUE = _Limit(spreads=6, least=0.05, most=0.15)


def judge_surface(photograph: Pixels, corners: Pixels) -> Surface:
    """Return what RGB pixels show outside these corners."""
    sheet = np.zeros(photograph.shape[:2], np.uint8)
    cv2.fillConvexPoly(sheet, corners.round().astype(np.int32), 1)
    outside = cv2.dilate(sheet, np.ones((2 * _EDGE_SHADOW + 1,) * 2, np.uint8)) == 0
    if outside.mean() < _LEAST_SURFACE:
        return Surface.NOT_BARE

    if _has_other_colour(photograph, outside):
        return Surface.NOT_BARE

    levels = np.log(photograph.mean(axis=2, dtype=np.float32) + _NOISE)
    details = {
        size: _blur(levels, outside, size) - _blur(levels, outside, _LIGHTING * size)
        for size in (_STROKE, _COIN, _HAND)
    }
    for size, detail in details.items():
        if _has_outlier(detail[outside], _FINE_SHADE if size == _STROKE else _SHADE):
            return Surface.NOT_BARE

    grain = _blur(np.abs(details[_STROKE]), outside, _HAND)[outside]
    if np.median(grain) >= _GRAINY:
        # A hand may have the very colour of a table, but it does not have its grain.
        return Surface.BARE if grain.min() > _SMOOTH * np.median(grain) else Surface.NOT_BARE
    surface = np.median(photograph[outside], axis=0) + 1
    paper = np.median(photograph[sheet > 0], axis=0) + 1
    red, _, blue = surface / paper
    return Surface.BARE if red < _SKIN_RED * blue else Surface.LIKE_SKIN


def _has_other_colour(photograph: Pixels, outside: Pixels) -> bool:
    """Return whether a place has a colour that the surface does not have at that shade."""
    bands = [_blur(band, outside, _COIN)[outside] for band in cv2.split(photograph)]
    shades = np.mean(bands, axis=0)
    for band in bands:
        # The dark grain of wood is redder than the light, so the colour follows the shade.
        usual = np.column_stack([shades, np.ones_like(shades)])
        excess = band - usual @ np.linalg.lstsq(usual, band)[0]
        if _has_outlier(excess / (shades + _NOISE), _HUE):
            return True
    return False


def _blur(values: Pixels, where: Pixels, sigma: float) -> Pixels:
    """Return the mean of the values round each pixel, taking only those of a mask."""
    weights = where.astype(np.float32)
    size = (2 * round(2 * sigma) + 1,) * 2
    total = cv2.GaussianBlur(values * weights, size, sigma)
    return np.asarray(total / np.maximum(cv2.GaussianBlur(weights, size, sigma), 1e-6))


def _has_outlier(values: Pixels, limit: _Limit) -> bool:
    differences = np.abs(values - np.median(values))
    spread = 1.4826 * np.median(differences)  # a standard deviation that odd places do not change
    return bool(differences.max() > np.clip(limit.spreads * spread, limit.least, limit.most))
