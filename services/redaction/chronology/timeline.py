"""The timeline: a period cut into equal steps, and how many events each agency has in each."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

from services.redaction.chronology.dating import Dating, Days
from services.redaction.chronology.merged import Event
from services.redaction.domain.register import DateStyle

_MOST_STEPS = 40
_DAYS, _MONTHS = (1, 7), (1, 3, 12, 60, 120)
_COUNTED_DAYS = (1, 7, 28, 91, 364, 3640)
_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Lane:
    """One agency. By step: how many events begin, whether a period runs, and its episodes."""

    agency: str
    counts: list[int]
    running: list[bool]
    marked: list[bool]


@dataclass(frozen=True, slots=True)
class Timeline:
    """``unplaced`` counts the rows that have no place on it."""

    steps: list[Days]
    lanes: list[Lane]
    unplaced: int
    bounds: Days

    def moved(self, by: float, times: float) -> Days:
        """The period shown, moved ``by`` a share of its length and ``times`` as long."""
        first, last = self.steps[0][0].toordinal(), self.steps[-1][1].toordinal()
        length = last - first + 1
        start = first + round(length * (by + (1 - times) / 2))
        ends = (start, start + max(1, round(length * times)) - 1)
        least, most = (one.toordinal() for one in self.bounds)
        one, other = (date.fromordinal(min(max(it, least), most)) for it in ends)
        return one, other


def timeline(
    events: Sequence[Event],
    dating: Dating,
    period: tuple[date | None, date | None],
    marked: Collection[str] = (),
) -> Timeline:
    """Of the events, which lie in ``period``; ``marked`` are the keys of episodes' rows."""
    told = [one for one in events if not one.is_note]
    placed = [(days, one) for one in told if (days := one.days(dating))]
    if not placed and not all(period):
        return Timeline([], [], len(told), dating.bounds)
    first = period[0] or min(days[0] for days, _ in placed)
    last = period[1] or max(days[1] for days, _ in placed)
    edges = _edges(first, max(first, last), dating)
    size = len(edges) - 1
    lanes: dict[str, Lane] = {}
    for (start, end), event in placed:
        agency = event.agency
        if agency not in lanes:
            lanes[agency] = Lane(agency, [0] * size, [False] * size, [False] * size)
        lane = lanes[agency]
        at, until = (min(max(bisect_right(edges, it) - 1, 0), size - 1) for it in (start, end))
        lane.counts[at] += 1
        lane.marked[at] |= event.row.key in marked
        if until > at:
            lane.running[at : until + 1] = [True] * (until + 1 - at)
    steps = [(start, following - _DAY) for start, following in pairwise(edges)]
    return Timeline(
        steps, [lanes[name] for name in sorted(lanes)], len(told) - len(placed), dating.bounds
    )


def _edges(first: date, last: date, dating: Dating) -> list[date]:
    """Where each step begins, and the day after the last; no step is finer than the dates."""
    days = (last - first).days + 1
    sizes = {DateStyle.EXACT: _DAYS, DateStyle.DAY: _COUNTED_DAYS}.get(dating.style, ())
    size = next((one for one in sizes if days <= one * _MOST_STEPS), 0)
    if size or dating.style is DateStyle.DAY:
        size = size or sizes[-1]
        return [first + timedelta(days=at) for at in range(0, days + size, size)]
    start, end = (it.year * 12 + it.month - 1 for it in (first, last))
    size = next((one for one in _MONTHS if end - start < one * _MOST_STEPS), _MONTHS[-1])
    months = range(start - start % size, end + size + 1, size)
    return [date(at // 12, at % 12 + 1, 1) for at in months]
