"""Rows for the chart macro: each is a bar in the picture and a line of its table."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from services.intake.domain.deadlines.timings import Result, Timeliness
from services.intake.review.handlers.figures.case_timeline import CaseTimeline
from services.intake.review.handlers.figures.counting import Count
from shared.web.pages.layout import uk_date

_RESULTS = {
    Result.IN_TIME: "Completed",
    Result.LATE: "Completed late",
    Result.RUNNING: "In progress",
    Result.OVERDUE: "Overdue",
    None: "Stopped",
}


@dataclass(frozen=True, slots=True)
class Bar:
    """A bar from ``start`` to ``end`` with a line at ``mark``, on a scale that all rows share.

    ``note`` stands beside it and ``cells`` in the table. Without an ``end`` it is only there.
    """

    label: str
    cells: Sequence[object]
    note: str
    end: float | None
    start: float = 0
    mark: float | None = None
    late: bool = False


def counts(found: Sequence[Count]) -> list[Bar]:
    """A bar for each count."""
    return [Bar(one.name, [f"{one.count:,}"], f"{one.count:,}", one.count) for one in found]


def stages(found: Sequence[Timeliness]) -> list[Bar]:
    """Days taken as a share of the days allowed, so that short and long stages compare."""
    bars = []
    for one in found:
        taken, allowed = one.median_taken, one.median_allowed
        late, overdue = ("Never late" if n is None else n for n in (one.late, one.overdue))
        counted = (one.ended, late, one.running, overdue)
        if taken is None or allowed is None:
            bars.append(Bar(one.name, ("None yet", "None yet", *counted), "", None))
            continue
        days, share = (f"{taken:g}", f"{allowed:g}"), taken / max(allowed, 1)
        over = one.late is not None and taken > allowed
        bars.append(Bar(one.name, (*days, *counted), " of ".join(days), share, mark=1, late=over))
    return bars


def late_agencies(found: Sequence[Timeliness]) -> list[Bar]:
    """The agencies with a return that came late or is overdue."""
    return [
        Bar(
            one.name,
            (one.ended + one.running, one.late, one.overdue),
            f"{one.missed} of {one.ended + one.running}",
            one.missed,
            late=True,
        )
        for one in found
        if one.missed
    ]


def timeline(found: CaseTimeline) -> list[Bar]:
    """Stages as bars and events as points, in days from the first of them."""
    days = [*(one.on for one in found.events), *(one.started_on for one in found.stages)]
    first = min(days, default=found.today)

    def day(on: date) -> int:
        return (on - first).days

    bars = [
        Bar(
            one.name,
            (uk_date(one.on), "", "", ""),
            f"{one.on.day} {one.on:%b %Y}",
            day(one.on),
            day(one.on),
        )
        for one in found.events
    ]
    for one in found.stages:
        bar = Bar(
            one.name,
            (*map(uk_date, (one.started_on, one.due_on, one.ended_on)), one.words.capitalize()),
            _RESULTS[one.result],
            day(max(one.started_on, one.ended_on or found.today)),
            day(one.started_on),
            max(0, day(one.due_on)),
            late=one.result in {Result.LATE, Result.OVERDUE},
        )
        bars.append(bar)
    return sorted(bars, key=lambda one: one.start)
