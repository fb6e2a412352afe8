"""The one date by which an agency is to answer: what is proposed, and what is refused."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.cases import Case
from services.intake.domain.deadlines import due_dates
from services.intake.domain.deadlines.clocks import ClockCode
from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.deadlines import clocks_of, timeline
from services.intake.handlers.desk import Desk
from shared.domain.calendar import add_months, in_words
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

_MOST_MONTHS = 12


@dataclass(frozen=True, slots=True)
class ReturnDates:
    """The dates of a request made today. ``review_due_on`` is None unless that day is ahead."""

    day0: date
    proposed: date
    review_due_on: date | None

    def is_too_late(self, day: date) -> bool:
        """Return whether an answer on this day would miss the rapid review."""
        return self.review_due_on is not None and day >= self.review_due_on


def find_return_dates(case: str, uow: UnitOfWork, desk: Desk) -> ReturnDates:
    """Return the dates for this case."""
    today, calendar = desk.today(), desk.calendar(uow)
    review_due_on = None
    for clock in clocks_of(uow.get(Case, case), uow, desk):
        if clock.code is ClockCode.C5 and clock.is_open and clock.due and clock.due.due_on > today:
            review_due_on = clock.due.due_on
    day0 = due_dates.return_day0(today, timeline(case, uow).on(FactKind.SIN_SENT), calendar)
    proposed = due_dates.propose_return(day0, today, review_due_on, calendar)
    return ReturnDates(day0, proposed, review_due_on)


def check_return_date(day: date, today: date, code: str) -> None:
    """Raise Invalid ``<code>-past``, or ``<code>-far`` for what must be a mistyped year."""
    if day < today:
        raise Invalid(f"{code}-past", "The date must be today or in the future.")
    last = add_months(today, _MOST_MONTHS)
    if day > last:
        raise Invalid(f"{code}-far", f"The date must be {in_words(last)} or earlier.")
