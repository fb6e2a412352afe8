"""Reckons single clocks of a case, and those that apply to it."""

from collections.abc import Iterable
from datetime import date

from services.intake.domain.deadlines.clocks import (
    _USUAL,
    ClockCode,
    ClockView,
    every_clock,
    reckon,
)
from services.intake.domain.deadlines.due_dates import LocalPractice, RuleSet
from services.intake.domain.deadlines.facts import (
    ClockFact,
    Timeline,
)
from shared.domain.calendar import (
    Calendar,
)

_DEFAULT = RuleSet.FROM_NOTIFICATION


def c1(times: Timeline, today: date, calendar: Calendar) -> ClockView:
    """C1: from awareness to the serious incident notification."""
    return reckon(ClockCode.C1, times, _DEFAULT, today, calendar)


def c10(times: Timeline, today: date, calendar: Calendar) -> ClockView:
    """C10: from the decision to initiate a local review to its publication."""
    return reckon(ClockCode.C10, times, _DEFAULT, today, calendar)


def all_clocks(
    facts: Iterable[ClockFact],
    rules: RuleSet,
    today: date,
    calendar: Calendar,
    practice: LocalPractice = _USUAL,
) -> tuple[ClockView, ...]:
    """The clocks that apply to one case; C6 is each request's own, C15 each breach's."""
    clocks = every_clock(facts, rules, today, calendar, practice)
    return tuple(clock for clock in clocks if clock.applies)
