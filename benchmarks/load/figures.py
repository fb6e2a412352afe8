"""What many measurements say together: percentiles, and whether something grows."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise
from statistics import mean, stdev


def percentile(values: Sequence[float], share: float) -> float:
    """The smallest value that at least this share of all do not exceed; nan for none."""
    if not values:
        return math.nan
    return sorted(values)[max(0, math.ceil(share * len(values)) - 1)]


@dataclass(frozen=True, slots=True)
class Slope:
    """By how much something changes in a unit of time, and the standard error of that."""

    each: float
    error: float

    @property
    def grows(self) -> bool:
        """Whether it rises by more than its changes scatter (three standard errors)."""
        return self.each > 3 * self.error


def lows(points: Sequence[tuple[float, float]], span: float) -> list[float]:
    """The lowest value of each ``span`` of time."""
    spans = groupby(points, key=lambda point: (point[0] - points[0][0]) // span)
    return [min(value for _, value in within) for _, within in spans]


def slope(points: Sequence[tuple[float, float]], span: float) -> Slope:
    """The mean change of the lowest value from each ``span`` of time to the next; needs three.

    Memory moves in steps that last, so its samples are not independent: a line of least squares
    takes one step for a certain rise, or fall. A leak shows as a rise again and again.
    """
    changes = [(after - before) / span for before, after in pairwise(lows(points, span))]
    return Slope(mean(changes), stdev(changes) / math.sqrt(len(changes)))
