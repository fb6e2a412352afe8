"""Calendars, and the facts from which the statutory clocks follow."""

from datetime import UTC, date, datetime
from itertools import count

from services.intake.domain.deadlines.clocks import every_clock
from services.intake.domain.deadlines.due_dates import RuleSet
from services.intake.domain.deadlines.facts import ClockFact
from services.intake.domain.deadlines.facts import FactKind as F
from shared.adapters import holidays_govuk
from shared.adapters.holidays_govuk import england_and_wales
from tests.builders.intake.room import MANAGER

CALENDAR = england_and_wales()
RULES = RuleSet.FROM_NOTIFICATION
NOTIFIED = ((F.AWARE, "2026-11-27"), (F.SIN_SENT, "2026-11-30"))
ENGLAND = holidays_govuk.england_and_wales()


def facts(*happened):
    """Facts in the order of recording, from (kind, day) or (kind, day, evidence)."""
    ticks = count()
    return [
        ClockFact(
            f"fact-{kind}-{day}",
            "case-1",
            kind,
            datetime.fromisoformat(f"{day}T12:00+00:00"),
            datetime(2027, 9, 1, 0, next(ticks), tzinfo=UTC),
            MANAGER,
            evidence="".join(evidence),
        )
        for kind, day, *evidence in happened
    ]


def clocks(*happened, today="2027-03-01", rules=RULES):
    """The clocks that apply, by code."""
    found = every_clock(facts(*happened), rules, date.fromisoformat(today), CALENDAR)
    return {clock.code.value: clock for clock in found if clock.applies}
