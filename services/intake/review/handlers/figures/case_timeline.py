"""A case in the order of time: its stages with their days, and what happened."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import ClockCode, remaining_in_words
from services.intake.domain.deadlines.facts import FACTS
from services.intake.domain.deadlines.timings import Result
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.figures.counting import clocks_by_case
from shared.domain.calendar import local_date
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class Stage:
    """A clock that has started. ``result`` is None for one that was no longer needed."""

    code: str
    name: str
    started_on: date
    due_on: date
    ended_on: date | None
    result: Result | None
    words: str


@dataclass(frozen=True, slots=True)
class Happening:
    """A fact that holds."""

    name: str
    on: date


@dataclass(frozen=True, slots=True)
class CaseTimeline:
    """Both in the order in which they began."""

    case: Case
    today: date
    stages: list[Stage]
    events: list[Happening]


def case_timeline(case: str, *, uow: UnitOfWork, desk: Desk) -> CaseTimeline:
    """Raises Conflict ``case-destroyed``."""
    found, today, calendar = open_case_record(case, uow), desk.today(), desk.calendar(uow)
    times, clocks = next(clocks_by_case([found], uow, desk))
    agencies = desk.staff.agency_names({one.agency for one in clocks}, uow)
    stages = []
    for one in clocks:
        view, timing = one.view, one.timing(today, calendar)
        stage = Stage(
            view.code,
            f"Return: {agencies[one.agency]}" if one.agency else view.title,
            one.started_on,
            one.due_on,
            view.stopped_on,
            timing.result if timing else None,
            "checked"
            if view.code is ClockCode.C16 and view.about and view.on_time is None
            else remaining_in_words(view),
        )
        stages.append(stage)
    events = [Happening(FACTS[one.kind], local_date(one.happened_at)) for one in times.holding]
    return CaseTimeline(found, today, sorted(stages, key=lambda one: one.started_on), events)
