"""Timeliness and learning across all cases. Nothing sealed is opened and no case is named.

The dashboard counts the timings that are kept. A year's figures are reckoned from the facts.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import batched
from operator import attrgetter

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines import timings
from services.intake.domain.deadlines.facts import FACTS, ClockFact, FactKind, Timeline
from services.intake.domain.deadlines.history import CaseStep, Done, was_done
from services.intake.domain.deadlines.timings import (
    COUNTED_BY,
    CaseClock,
    Counts,
    Result,
    Timeliness,
    Timing,
)
from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers.deadlines import implied_facts, reckoned, return_clock
from services.intake.handlers.desk import Desk
from services.intake.handlers.handed_questions import list_doubts
from services.intake.handlers.timings import started_clocks
from services.intake.review.handlers.learning import recommendations_and_themes as learning
from services.intake.review.handlers.overview.progress import by
from shared.domain.calendar import add_months, local_date
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

APRIL, DECEMBER = 4, 12
FIRST_YEAR = 2018
"""The year in which these reviews began."""
_BATCH = 500
_SOON = timedelta(days=30)
_F = FactKind
_REPORTED = (
    _F.THRESHOLD_NOT_MET,
    _F.SIN_SENT,
    _F.SIN_WITHDRAWN,
    _F.DEATH_WITHOUT_REVIEW,
    _F.SIGNED_OFF,
    _F.PANEL_ANSWERED,
    _F.LCSPR_DECIDED,
    _F.NATIONAL_REVIEW,
    _F.DELAY_NOTICE,
    _F.LCSPR_PUBLISHED,
    _F.NOT_PUBLISHED,
    _F.CASE_CLOSED,
)


@dataclass(frozen=True, slots=True)
class Count:
    """How many there are of something."""

    name: str
    count: int


@dataclass(frozen=True, slots=True)
class Figures:
    """The figures as of ``until``: of all time, or of the year that began on ``since``."""

    since: date | None
    until: date
    cases: Sequence[Count]
    stages: Sequence[Timeliness]
    agencies: Sequence[Timeliness]
    recommendations: Sequence[Count]
    themes: Sequence[Count]


def dashboard(*, uow: UnitOfWork, desk: Desk) -> Figures:
    """All cases as of today. What was still open on a destroyed case is left out."""
    today = desk.today()
    gone = {case for (case,) in uow.tally(Case, ("id",), state=CaseState.DESTROYED)}
    unended = (Result.RUNNING, Result.OVERDUE)
    counts = Counter(uow.tally(Timing, COUNTED_BY))
    counts -= Counter(uow.tally(Timing, COUNTED_BY, case=tuple(gone), result=unended))
    return Figures(
        None,
        today,
        [Count("Cases opened", uow.count(Case))],
        timings.stages(counts),
        _agencies(counts, uow, desk),
        _recommendations(uow, date.min, today, gone),
        _themes(learning.themes(uow)),
    )


def year_of(day: date, month: int = APRIL) -> int:
    """In which calendar year the reporting year of a day began."""
    return day.year - (day.month < month)


def yearly(year: int | None, month: int, *, uow: UnitOfWork, desk: Desk) -> Figures:
    """The twelve months from the first of ``month`` in ``year``; without a year, those of today.

    A stage counts in the year in which it ended, or as open on the year's last day; themes count
    for the cases that were opened in it. Raises Invalid ``year-unknown``.
    """
    today, calendar = desk.today(), desk.calendar(uow)
    year = year_of(today, month) if year is None else year
    if not (1 <= month <= DECEMBER and FIRST_YEAR <= year <= year_of(today, month)):
        raise Invalid("year-unknown", f"Choose a year that has begun, from {FIRST_YEAR} on")
    since = date(year, month, 1)
    until = min(today, add_months(since, DECEMBER) - timedelta(days=1))
    cases = uow.find(Case)
    gone = {one.id for one in cases if one.state is CaseState.DESTROYED}
    opened = set[str]()
    counted, happened = list[Timing](), Counter[FactKind]()
    for case, (times, clocks) in zip(cases, clocks_by_case(cases, uow, desk), strict=True):
        if since <= _find_first_day(case, times) <= until:
            opened.add(case.id)
        happened.update(
            {one.kind for one in times.holding if since <= local_date(one.happened_at) <= until}
        )
        for one in clocks:
            timing, ended = one.timing(until, calendar), one.view.stopped_on or until
            if timing and ended >= since and (timing.result.ended or one.case not in gone):
                counted.append(timing)
    counts = Counter(map(attrgetter(*COUNTED_BY), counted))
    return Figures(
        since,
        until,
        [Count("Cases opened", len(opened)), *(Count(FACTS[k], happened[k]) for k in _REPORTED)],
        timings.stages(counts),
        _agencies(counts, uow, desk),
        _recommendations(uow, since, until, gone),
        _themes(one for one in learning.themes(uow) if one.case in opened),
    )


def _find_first_day(case: Case, times: Timeline) -> date:
    """Return the day on which a case began, which may be long before it was brought in."""
    aware_on = times.on(_F.AWARE)
    if aware_on and was_done(CaseStep.BECAME_AWARE, times) is Done.ELSEWHERE:
        return aware_on
    return local_date(case.opened_at)


def clocks_by_case(
    cases: Sequence[Case], uow: UnitOfWork, desk: Desk
) -> Iterator[tuple[Timeline, list[CaseClock]]]:
    """For each case the facts that hold, and every clock that has started."""
    today, calendar = desk.today(), desk.calendar(uow)
    for some in batched(cases, _BATCH, strict=False):
        ids = [one.id for one in some]
        recorded = by("case", uow.find(ClockFact, case=ids))
        asked = by("case", uow.find(AgencyRequest, case=ids))
        signed = by("case", uow.find(Decision, case=ids, state=DecisionState.COMPLETE))
        doubts = by("case", list_doubts(ids, uow))
        for case in some:
            requests = asked.get(case.id, [])
            facts = [*recorded.get(case.id, []), *implied_facts(requests, signed.get(case.id, []))]
            times = Timeline.of(facts)
            views = reckoned(case, facts, doubts.get(case.id, []), calendar, desk)
            returns = [(one, return_clock(one, today, calendar)) for one in requests]
            yield times, list(started_clocks(case, times, views, returns, calendar, desk))


def _agencies(counts: Counts, uow: UnitOfWork, desk: Desk) -> list[Timeliness]:
    names = desk.staff.agency_names({agency for _, agency, *_ in counts}, uow)
    return timings.agencies(counts, names)


def _recommendations(
    uow: UnitOfWork, since: date, until: date, gone: Collection[str]
) -> list[Count]:
    """Those that were open on the last day, by their date, and those done in the period."""
    overdue = soon = later = done = 0
    for one in learning.recommendations(uow):
        done_on = one.done_on
        if done_on and done_on <= until:
            done += done_on >= since
        elif one.case not in gone and _was_open(one, until):
            overdue += one.due_on < until
            soon += until <= one.due_on <= until + _SOON
            later += one.due_on > until + _SOON
    return [
        Count("Open and overdue", overdue),
        Count(f"Open and due within {_SOON.days} days", soon),
        Count("Open and due later", later),
        Count("Done", done),
    ]


def _was_open(one: learning.Recommendation, on: date) -> bool:
    said = [update.outcome for update in one.updates if local_date(update.recorded_at) <= on]
    return min(local_date(one.record.recorded_at), one.due_on) <= on and said[-1:] != [
        learning.State.DROPPED
    ]


def _themes(found: Iterable[learning.Theme]) -> list[Count]:
    counts = Counter(one.code for one in found)
    named = [Count(learning.THEMES[code], count) for code, count in counts.items()]
    return sorted(named, key=lambda one: (-one.count, one.name))
