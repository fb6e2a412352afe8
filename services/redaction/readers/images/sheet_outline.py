"""Finds the four corners of a light sheet that lies whole within a photograph."""

from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray

Pixels = NDArray[Any]

_THRESHOLDS = (1.0, 0.75, 0.5, 1.25)  # times Otsu's, which a shadow on the paper misleads
_LEAST_AREA = 0.2  # of the photograph: a smaller sheet is not its subject
_CORNERS = 4
_ROUGHLY = 0.02  # of an outline's length: how far it may leave a rough side
_MOST_BOW = 0.012  # of the photograph's longer side: how far the paper may leave a straight side
_ON_SIDE = 0.8  # of a side: so much of it is the edge of light paper
_BLURRED_EDGE = 1.5  # pixels in which the paper is mixed with the table
_MOST_SLANT = 0.5  # cosine of a corner's angle: 60 to 120 degrees


def find_corners(photograph: Pixels) -> Pixels | None:
    """Return the sheet's corners in RGB pixels, clockwise from the top left, or None.

    The sides enclose all of the paper, so that a sheet which curls loses no margin.
    """
    # Paper is light in all three colours, which wood and cloth seldom are.
    whiteness = cv2.medianBlur(photograph.min(axis=2), 3)
    otsu, _ = cv2.threshold(whiteness, 0, 255, cv2.THRESH_OTSU)
    for factor in _THRESHOLDS:
        speckled = (whiteness > otsu * factor).astype(np.uint8)
        light = cv2.morphologyEx(speckled, cv2.MORPH_OPEN, np.ones((3, 3), np.uint8))
        outlines, _ = cv2.findContours(light, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_NONE)
        if not outlines:
            continue
        largest = max(outlines, key=cv2.contourArea)
        if cv2.contourArea(largest) < _LEAST_AREA * light.size:
            continue
        corners = _fit_corners(largest, _MOST_BOW * max(light.shape))
        if corners is not None and _is_within(corners, photograph):
            return corners
    return None


def _fit_corners(outline: Pixels, most_bow: float) -> Pixels | None:
    """Return where an outline's four sides meet, unless it has another shape."""
    hull = cv2.convexHull(outline)
    rough = cv2.approxPolyDP(hull, _ROUGHLY * cv2.arcLength(hull, closed=True), closed=True)
    if len(rough) != _CORNERS:
        return None
    starts = _order_clockwise(rough.reshape(-1, 2) + 0.5)
    ends = np.roll(starts, -1, axis=0)
    points = outline.reshape(-1, 2) + 0.5
    normals, distances = [], []
    for start, end in zip(starts, ends, strict=True):
        side = _fit_side(points, start, end, most_bow)
        if side is None:
            return None
        normal, distance = side
        normals.append(normal)
        distances.append(distance)

    corners = []
    for index in range(_CORNERS):
        if abs(normals[index - 1] @ normals[index]) > _MOST_SLANT:
            return None
        sides = np.array([normals[index - 1], normals[index]])
        corners.append(np.linalg.solve(sides, [distances[index - 1], distances[index]]))
    return np.array(corners)


def _order_clockwise(corners: Pixels) -> Pixels:
    across, down = (corners - corners.mean(axis=0)).T
    clockwise: Pixels = corners[np.argsort(np.arctan2(down, across))]
    return np.roll(clockwise, -int(clockwise.sum(axis=1).argmin()), axis=0)


def _fit_side(
    points: Pixels, start: Pixels, end: Pixels, most_bow: float
) -> tuple[Pixels, float] | None:
    """Return the outward normal of a side and its distance from the origin; None if it is bent."""
    length = float(np.linalg.norm(end - start))
    along_x, along_y = (end - start) / length
    near = points[np.abs((points - start) @ (along_y, -along_x)) <= most_bow]
    if len(near) < _ON_SIDE * np.abs(end - start).max():
        return None
    line = cv2.fitLine(near.astype(np.float32), cv2.DIST_L1, 0, 0.01, 0.01).ravel()
    direction = line[:2] * np.sign(line[:2] @ (along_x, along_y))
    normal = np.array([direction[1], -direction[0]], float)
    furthest = float((points @ normal).max())
    if furthest - np.median(near @ normal) > most_bow:
        return None  # something light sticks out, such as a note
    return normal, furthest - _BLURRED_EDGE


def _is_within(corners: Pixels, photograph: Pixels) -> bool:
    """Return whether the table shows beyond each corner. Else writing may run out of the frame."""
    height, width = photograph.shape[:2]
    margin = 2 * _BLURRED_EDGE
    return bool((corners > margin).all() and (corners < (width - margin, height - margin)).all())
