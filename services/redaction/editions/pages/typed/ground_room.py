"""Where on its ground a typed line can be set again."""

import math

import numpy as np

from services.redaction.editions.pages.drawing.ink import Shades
from services.redaction.editions.pages.lines.segments import Segment
from services.redaction.editions.pages.typed.pieces import NotTypeset

_ABOVE, _BELOW = 0.72, 0.3  # ems from the base line: the letters' rows, and those of an underline
_ON_BASE = 0.1  # ems above the base line: a form's line may touch the feet of its answer
_PLAIN = 10  # levels by which one shade varies
_CLOSE = 0.55  # ems: what ends so soon after a line's last word ends with it
_SIGN = 2.5  # ems that a bullet and the gap after it take
_AT_WALL = 2.0  # points between the edge of a ruled line and its middle, at most
_EDGE = 2  # pixels: the soft edge of a line, and the rounding of a place


def list_lines_under(
    ground: Shades, scale: float, base: float, size: float
) -> list[tuple[float, float]]:
    """Return from where to where solid lines run just under a base line, in points."""
    foot = int((base - _ON_BASE * size) * scale)
    if not 0 < foot < ground.shape[0]:
        return []
    band = ground[foot : int((base + _BELOW * size) * scale) + 1].astype(np.int16)
    is_lined = (np.abs(band - ground[foot - 1]) > _PLAIN).any(axis=0)
    edges = np.flatnonzero(np.diff(is_lined, prepend=False, append=False)) / scale
    return [(left, right) for left, right in edges.reshape(-1, 2).tolist() if right - left > size]


def find_sign_before(
    ground: Shades, scale: float, segment: Segment, base: float, size: float
) -> float | None:
    """Return where a sign begins that stands in the ground just before a segment, if one does."""
    first = math.ceil(segment.x0 * scale) + 1
    start = max(first - int(_SIGN * size * scale), 0)
    top, foot = max(int((base - _ABOVE * size) * scale), 0), int((base - _ON_BASE * size) * scale)
    band = ground[top:foot, start : first + 1]
    columns = np.flatnonzero((np.abs(band.astype(np.int16) - band[:, -1:]) > _PLAIN).any(axis=0))
    # What comes from further away is a cell's shade or a picture.
    return (start + int(columns[0])) / scale if columns.size and columns[0] else None


def measure_room(
    ground: Shades, scale: float, segment: Segment, base: float, size: float
) -> tuple[float, float]:
    """Return from where to where the ground is as it is behind a segment, in points.

    Raises NotTypeset if anything in the ground begins or ends with the segment's words. It would
    not move with them, and it could tell how long a hidden one is.
    """
    first, last = math.ceil(segment.x0 * scale) + 1, int(segment.x1 * scale) - 1
    top, foot = max(int((base - _ABOVE * size) * scale), 0), int((base - _ON_BASE * size) * scale)
    if not (0 <= first < ground.shape[1] and top < foot <= ground.shape[0]):
        raise NotTypeset("line-off-page")
    band = ground[top : int((base + _BELOW * size) * scale) + 1].astype(np.int16)
    differs = np.abs(band - band[:, first : first + 1]) > _PLAIN
    behind = np.flatnonzero(differs[: foot - top].any(axis=0))
    beneath = np.flatnonzero(differs[foot - top :].any(axis=0))

    left = int(behind[behind < first].max(initial=-1)) + 1
    right = int(behind[behind >= first].min(initial=ground.shape[1]))
    if right < last:
        raise NotTypeset("mark-behind-words")

    close = int((segment.x1 + _CLOSE * size) * scale)
    _, wall = segment.walls
    ends_at_wall = wall is not None and abs(wall - right / scale) <= _AT_WALL
    if right < min(close, ground.shape[1]) and not ends_at_wall:
        raise NotTypeset("mark-ends-with-words")
    if ((first <= beneath) & (beneath < min(close, right - _EDGE))).any():
        raise NotTypeset("line-under-words")
    return left / scale, right / scale
