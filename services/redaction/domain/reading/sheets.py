"""Where a sheet of paper lies in a photograph, and the light that fell on it."""

import math
from dataclasses import dataclass

Point = tuple[float, float]

LIGHT_GRID = 16
DIMMEST_LIGHT = 32
"""No paper is darker in any colour, so evening never multiplies a shade by more than eight."""


@dataclass(frozen=True, slots=True)
class Sheet:
    """All that is needed to cut a sheet out again from the pixels of its photograph.

    ``corners`` go clockwise from the top left, in shares of the photograph's width and height.
    ``light`` is the red, green and blue of bare paper in each cell of a square grid over the
    straightened sheet, row by row. The grid has ``LIGHT_GRID`` cells each way.
    """

    corners: tuple[Point, ...]
    light: tuple[int, ...] = ()

    def measure(self, photograph_size: tuple[float, float]) -> tuple[float, float]:
        """Return the straightened sheet's width and height, in the unit of the photograph's."""
        width, height = photograph_size
        top_left, top_right, bottom_right, bottom_left = (
            (x * width, y * height) for x, y in self.corners
        )
        across = math.dist(top_left, top_right) + math.dist(bottom_left, bottom_right)
        down = math.dist(top_left, bottom_left) + math.dist(top_right, bottom_right)
        return across / 2, down / 2

    def is_convex(self) -> bool:
        """Return whether the outline turns clockwise at each corner, and so is not mirrored."""
        for index, (x, y) in enumerate(self.corners):
            first_x, first_y = self.corners[index - 2]
            corner_x, corner_y = self.corners[index - 1]
            turn = (corner_x - first_x) * (y - corner_y) - (corner_y - first_y) * (x - corner_x)
            if turn <= 0:
                return False
        return True
