"""The timeline: a period cut into equal steps, each agency's events in each, and the incident."""

import re
from bisect import bisect_right
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from itertools import pairwise

from services.redaction.chronology.columns import Column
from services.redaction.chronology.dating import Dating, Days
from services.redaction.chronology.merged import Event
from services.redaction.chronology.when import MONTH, When, in_words
from services.redaction.domain.register.entries import DateStyle
from shared.domain.copies.audience import AudienceKind

_MOST_STEPS = 40
_DAYS, _MONTHS = (1, 7), (1, 3, 12, 60, 120)
_COUNTED_DAYS = (1, 7, 28, 91, 364, 3640)
_DAY = timedelta(days=1)
_QUOTED_EVENTS, _QUOTED_WORDS = 2, 12
_CAPTION_ROWS, _CAPTION_WIDTH = 2, 0.2
_WORD = re.compile(r"(?:\[[^\[\]]{1,60}\]|\S)+")  # a label is never cut


@dataclass(frozen=True, slots=True)
class Caption:
    """Words under the bar of a step, in a ``row``; ``left`` and ``width`` are shares of a lane."""

    text: str
    step: int
    row: int
    left: float
    width: float = _CAPTION_WIDTH
    ends_at_bar: bool = False


@dataclass(frozen=True, slots=True)
class Incident:
    """The step in which the incident lies, and its date as the audience reads dates."""

    step: int
    called: str


@dataclass(frozen=True, slots=True)
class Lane:
    """One agency. By step: how many events begin, whether a period runs, and its episodes.

    ``words`` has, by step, how its first events begin; those of episodes come first.
    """

    agency: str
    counts: list[int]
    running: list[bool]
    marked: list[bool]
    words: dict[int, list[str]] = field(default_factory=dict)

    def place_captions(self) -> list[Caption]:
        """Words for as many steps as fit without overlapping; those with an episode come first."""
        placed: list[Caption] = []
        for step in sorted(self.words, key=lambda at: (not self.marked[at], at)):
            middle = (step + 0.5) / len(self.counts)
            ends_at_bar = middle + _CAPTION_WIDTH > 1
            left = middle - _CAPTION_WIDTH * ends_at_bar
            taken = {one.row for one in placed if abs(one.left - left) < _CAPTION_WIDTH}
            if free := [row for row in range(_CAPTION_ROWS) if row not in taken]:
                text = self.words[step][0]
                placed.append(Caption(text, step, free[0], left, ends_at_bar=ends_at_bar))
        return placed


@dataclass(frozen=True, slots=True)
class Timeline:
    """``unplaced`` counts the rows that have no place on it."""

    steps: list[Days]
    lanes: list[Lane]
    unplaced: int
    bounds: Days
    incident: Incident | None = None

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
    """Of the events, which lie in ``period``; ``marked`` are the keys of episodes' rows.

    An end of the period that is not given reaches to the incident, if the events do not.
    """
    told = [one for one in events if not one.is_note]
    placed = [(days, one) for one in told if (days := one.days(dating))]
    if not placed and not all(period):
        return Timeline([], [], len(told), dating.bounds)
    day, called = _date_incident(dating)
    spans = [*(days for days, _ in placed), *([(day, day)] if day else [])]
    first = period[0] or min(days[0] for days in spans)
    last = period[1] or max(days[1] for days in spans)
    placed.sort(key=lambda one: one[1].row.key not in marked)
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
        if len(lane.words.get(at, ())) < _QUOTED_EVENTS and (words := _quote_start(event)):
            lane.words.setdefault(at, []).append(words)
        if until > at:
            lane.running[at : until + 1] = [True] * (until + 1 - at)
    steps = [(start, following - _DAY) for start, following in pairwise(edges)]
    incident = None
    if day and edges[0] <= day < edges[-1]:
        incident = Incident(bisect_right(edges, day) - 1, called)
    by_name = [lanes[name] for name in sorted(lanes)]
    return Timeline(steps, by_name, len(told) - len(placed), dating.bounds, incident)


def _date_incident(dating: Dating) -> tuple[date | None, str]:
    """The first day that the incident's date can mean to the audience, and that date in words."""
    incident = dating.register.incident
    if incident and dating.style is DateStyle.DAY:
        return incident, dating.called(incident)
    if dating.style is DateStyle.EXACT and dating.audience.kind is AudienceKind.FAMILY:
        # The day comes from the register, and a relative reads only those in her own passages.
        return None, ""
    days = dating.days(When(incident.isoformat())) if incident else None
    if not days:
        return None, ""
    first, last = days
    return first, dating.called(first) if first == last else in_words(first.isoformat()[:MONTH])


def _quote_start(event: Event) -> str:
    words = _WORD.findall(event.said(Column.EVENT))
    return " ".join(words[:_QUOTED_WORDS]) + " …" * (len(words) > _QUOTED_WORDS)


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
