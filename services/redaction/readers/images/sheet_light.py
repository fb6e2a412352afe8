"""Measures the light on a straightened sheet from its bare paper.

The light is one smooth surface over the whole sheet. It cannot follow a highlight, a shaded row or
a printed photograph, so dividing by it bleaches none of them. A sharp shadow stays for that reason.
"""

from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

from services.redaction.domain.reading.sheets import DIMMEST_LIGHT, LIGHT_GRID

Pixels = NDArray[Any]

_CELLS = 4 * LIGHT_GRID  # each way, in which the paper is sampled
_DEGREES = (1, 2, 3)  # a stiff surface first, which cannot sag into a large pale picture
_ROUNDS = 6
_DARKER = 0.97  # of the light: a cell below this is not bare paper
_LEAST_PAPER = 0.2  # of the sheet
_WARMEST = 0.65  # the paper's weakest colour against its strongest: card and skin have less


def measure_light(sheet: Pixels) -> tuple[int, ...] | None:
    """Return ``Sheet.light`` for RGB pixels, or None unless they show enough whitish paper."""
    without_strokes = cv2.morphologyEx(
        cv2.blur(sheet, (3, 3)), cv2.MORPH_CLOSE, np.ones((7, 7), np.uint8)
    )
    cells = cv2.resize(without_strokes, (_CELLS, _CELLS), interpolation=cv2.INTER_AREA)
    colours = cells.reshape(-1, 3).astype(float)
    shades = colours.mean(axis=1)

    is_paper = np.ones(len(shades), bool)
    for degree in _DEGREES:
        terms = _list_terms(_CELLS, degree)
        for _ in range(_ROUNDS):
            weights = np.linalg.lstsq(terms[is_paper], shades[is_paper])[0]
            is_paper = shades >= _DARKER * (terms @ weights)
    if is_paper.mean() < _LEAST_PAPER:
        return None

    tint = np.median(colours[is_paper] / np.maximum(shades[is_paper, None], 1), axis=0)
    if tint.min() < _WARMEST * tint.max():
        return None
    fitted = _list_terms(LIGHT_GRID, _DEGREES[-1]) @ weights
    # Where no paper shows, the surface may run off to shades that the paper has nowhere.
    fitted = fitted.clip(shades[is_paper].min(), shades[is_paper].max())
    # Beside a shadow it sags below the paper, which would make pale pencil white there.
    paper = cv2.resize(cells, (LIGHT_GRID, LIGHT_GRID), interpolation=cv2.INTER_AREA)
    fitted = np.maximum(fitted, paper.mean(axis=2).ravel())
    light = np.outer(fitted, tint).round().clip(0, 255).astype(int)
    if light.min() < DIMMEST_LIGHT:
        return None
    return tuple(light.ravel().tolist())


def _list_terms(cells: int, degree: int) -> Pixels:
    """Return the terms of a polynomial in x and y at the middle of each cell of a square grid."""
    middles = (np.arange(cells) + 0.5) / cells - 0.5
    x, y = (axis.ravel() for axis in np.meshgrid(middles, middles))
    terms = [
        x**across * y**down for across in range(degree + 1) for down in range(degree + 1 - across)
    ]
    return np.stack(terms, axis=1)
