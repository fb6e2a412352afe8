"""Ranges of a text or of a page."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable


def merge_ranges[At: (int, float)](ranges: Iterable[tuple[At, At]]) -> list[tuple[At, At]]:
    """Sorted, and those that overlap as one."""
    made: list[tuple[At, At]] = []
    for start, end in sorted(ranges):
        if made and start < made[-1][1]:
            made[-1] = (made[-1][0], max(end, made[-1][1]))
        else:
            made.append((start, end))
    return made


class Covered:
    """Ranges of a text, quick to ask whether any of them touches another range."""

    def __init__(self, ranges: Iterable[tuple[int, int]]) -> None:
        self._starts: list[int] = []
        self._ends: list[int] = []
        for start, end in sorted(ranges):
            if self._ends and start <= self._ends[-1]:
                self._ends[-1] = max(end, self._ends[-1])
            else:
                self._starts.append(start)
                self._ends.append(end)

    def touches(self, start: int, end: int) -> bool:
        """Whether any character from ``start`` to ``end`` lies in one of the ranges."""
        at = bisect_left(self._starts, end)
        return at > 0 and self._ends[at - 1] > start

    def holds(self, start: int, end: int) -> bool:
        """Return whether all of a range lies in the ranges. Those that meet count as one."""
        index = bisect_right(self._starts, start) - 1
        return index >= 0 and end <= self._ends[index]

    def list_within(self, start: int, end: int) -> list[tuple[int, int]]:
        """Return the pieces of a range that lie in the ranges, in order."""
        touching = range(bisect_right(self._ends, start), bisect_left(self._starts, end))
        return [(max(start, self._starts[i]), min(end, self._ends[i])) for i in touching]

    def list_gaps(self, start: int, end: int) -> list[tuple[int, int]]:
        """Return the pieces of a range that lie in none of the ranges, in order."""
        gaps = []
        for piece_start, piece_end in [*self.list_within(start, end), (end, end)]:
            if start < piece_start:
                gaps.append((start, piece_start))
            start = piece_end
        return gaps
