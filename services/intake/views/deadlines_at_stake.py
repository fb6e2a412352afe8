"""Which statutory deadlines a form would end, so that she sees it before she records anything."""

from collections.abc import Collection
from dataclasses import dataclass

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import (
    INFORMATION_REQUESTS,
    RULES,
    STATUTORY,
    ClockCode,
    ClockView,
    headline,
)
from services.intake.domain.deadlines.facts import BREACH_ENDS, FactKind
from services.intake.front import Front
from services.intake.handlers.deadlines import all_clocks_of
from services.intake.views.case_list import open_case_list

_ENDED_BY: dict[ClockCode, tuple[FactKind, ...]] = {
    **{code: (*rule.stops, *rule.ends) for code, rule in RULES.items() if code in STATUTORY},
    **dict.fromkeys(
        INFORMATION_REQUESTS, (FactKind.REQUESTER_ANSWERED, FactKind.REQUESTER_WITHDREW)
    ),
    ClockCode.C15: BREACH_ENDS,
}
_ENDED_BY[ClockCode.C5] += (FactKind.AWARE,)  # A later awareness needs a new notification.


@dataclass(frozen=True, slots=True)
class AtStake:
    """A case as its manager knows it, and each deadline in words."""

    case: str
    deadlines: list[str]


def describe_deadline(clock: ClockView) -> str:
    """Return a deadline's name, its day and what remains."""
    return f"{clock.title}. {headline(clock)}"


def name_case(front: Front, case: str) -> str:
    """Return a case's reference, with its working title if who asks may read that."""
    with open_case_list(front) as cases:
        found = cases.uow.get(Case, case)
        title = cases.load_titles([found]).get(case)
    return f"{title} ({found.reference})" if title else found.reference


def find_deadlines_at_stake(front: Front, case: str, facts: Collection[str]) -> AtStake | None:
    """Return the running deadlines that any of these facts would end, or None if there are none."""
    codes = {code for code, ending in _ENDED_BY.items() if set(ending) & set(facts)}
    if not codes:
        return None
    with front.units() as uow:
        clocks = all_clocks_of(uow.get(Case, case), uow, front.desk)
    ended = [describe_deadline(clock) for clock in clocks if clock.is_open and clock.code in codes]
    return AtStake(name_case(front, case), ended) if ended else None
