"""Keep the timings of a case as its clocks stand, so that the dashboard only has to count."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import (
    RULES,
    ClockCode,
    ClockState,
    ClockView,
    Nature,
    is_over,
    reckon,
)
from services.intake.domain.deadlines.facts import FactKind, Timeline
from services.intake.domain.deadlines.timings import CaseClock, Timing
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.desk import Desk
from shared.domain.calendar import Calendar, local_date
from shared.ports.unit_of_work import UnitOfWork


def started_clocks(
    case: Case,
    times: Timeline,
    views: Iterable[ClockView],
    returns: Iterable[tuple[AgencyRequest, ClockView]],
    calendar: Calendar,
    desk: Desk,
) -> Iterator[CaseClock]:
    """Every clock that has started: the case's, each wait for a check, and each return's.

    A clock that counts back from a planned day started when that was planned.
    """
    for view in (*views, *_checks(case, times, calendar, desk)):
        if view.due:
            rule = RULES.get(view.code)
            start = times.on(rule.starts) if rule and rule.back else None
            key = f"{view.about or case.id}.{view.code}"
            yield CaseClock(key, case.id, view, start or view.due.day0, view.due.due_on)
    over = is_over(times)
    for asked, view in returns:
        if view.due and asked.state is not RequestState.CANCELLED and not (over and view.is_open):
            key = f"{asked.id}.{view.code}"
            yield CaseClock(key, case.id, view, view.due.day0, view.due.due_on, asked.agency)


def _checks(case: Case, times: Timeline, calendar: Calendar, desk: Desk) -> Iterator[ClockView]:
    """C16 starts again at every check: these are the turns that a check has ended."""
    practice = desk.partnership.practice
    for place, fact in enumerate(times.holding):
        if fact.kind is FactKind.REVIEW_CHECKED:
            on, before = local_date(fact.happened_at), Timeline(times.holding[:place])
            view = reckon(ClockCode.C16, before, case.rule_set, on, calendar, practice=practice)
            if view.due and view.is_open:
                on_time = on <= view.due.due_on if view.nature is Nature.DEADLINE else None
                yield replace(
                    view, state=ClockState.STOPPED, stopped_on=on, on_time=on_time, about=fact.id
                )


def keep_timings(
    case: str, clocks: Iterable[CaseClock], today: date, calendar: Calendar, uow: UnitOfWork
) -> None:
    """Write what differs from the kept timings, and remove those of clocks that no longer count."""
    kept = {one.id: one for one in uow.find(Timing, case=case)}
    for timing in filter(None, (one.timing(today, calendar) for one in clocks)):
        known = kept.pop(timing.id, None)
        if known is None:
            uow.add(timing)
        elif known != timing:
            uow.save(timing)
    for key in kept:
        uow.remove(Timing, key)
