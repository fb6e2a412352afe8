"""Whether two pictures show the same thing, though saved anew, scaled, cropped or turned (ORB)."""

from typing import Any, NamedTuple

import cv2
import numpy as np
from PIL import Image

_SIDE, _FEATURES, _FAST_THRESHOLD = 400, 500, 5
_RATIO = 0.8  # of the distances to the best match and to the next
_FITTING = 15  # points that one similarity transform must explain


class Keypoints(NamedTuple):
    """The places of a picture's features, and their descriptors."""

    points: Any
    descriptors: Any


def find_keypoints(picture: Image.Image) -> Keypoints:
    """Those of the picture at one size, slightly blurred."""
    wide, high = (max(1, round(side * _SIDE / max(picture.size))) for side in picture.size)
    if min(wide, high) < _FITTING:
        return Keypoints(np.empty((0, 2)), None)
    grey = cv2.GaussianBlur(np.asarray(picture.convert("L").resize((wide, high))), (3, 3), 0)
    orb = cv2.ORB.create(_FEATURES, fastThreshold=_FAST_THRESHOLD)
    found, descriptors = orb.detectAndCompute(grey, np.full_like(grey, 255))
    return Keypoints(np.array([one.pt for one in found], np.float32), descriptors)


def look_alike(one: Keypoints, other: Keypoints) -> bool:
    """Two fillings of one form do too, so a person must judge."""
    if min(len(one.points), len(other.points)) < _FITTING:
        return False
    pairs = cv2.BFMatcher(cv2.NORM_HAMMING).knnMatch(one.descriptors, other.descriptors, k=2)
    good = {
        best.trainIdx: best.queryIdx
        for best, rival in pairs
        if best.distance < _RATIO * rival.distance
    }
    if len(good) < _FITTING:
        return False
    _, fitting = cv2.estimateAffinePartial2D(one.points[[*good.values()]], other.points[[*good]])
    return fitting is not None and int(fitting.sum()) >= _FITTING
