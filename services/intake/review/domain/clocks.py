"""The clocks of a case: from recorded facts to what people see.

A clock is a row of ``RULES``. It is never stored as running or stopped: it is reckoned from the
facts, the holidays and the present every time, so that it cannot drift from its evidence.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from functools import lru_cache

from services.intake.review.domain import due_dates
from services.intake.review.domain.due_dates import Due, RuleSet
from services.intake.review.domain.facts import (
    ClockFact,
    FactKind,
    Timeline,
    check_fact,  # noqa: F401 - a name of 0.1.0
)
from shared.domain.calendar import (
    Calendar,
    Holiday,
    in_words,
    local_date,
    working_days_between,
)

_KEPT = 1024
"""How many clocks are kept as reckoned: the same facts say the same all day."""


class ClockCode(StrEnum):
    """The clocks that a case shows."""

    C1 = "C1"
    C5 = "C5"
    C6 = "C6"
    C10 = "C10"
    C2 = "C2"
    C3 = "C3"
    C4 = "C4"
    C7 = "C7"

    @property
    def called(self) -> str:
        """The clock's name for people."""
        return _TITLES[self]


_TITLES = {
    ClockCode.C1: "Notify the Panel",
    ClockCode.C2: "Tell the safeguarding partners",
    ClockCode.C3: "Notify the Secretary of State and Ofsted",
    ClockCode.C4: "Ask agencies for records",
    ClockCode.C7: "Partners sign",
    ClockCode.C5: "Rapid review to the Panel",
    ClockCode.C6: "Agency return",
    ClockCode.C10: "Local review published",
}


class ClockState(StrEnum):
    """Where a clock stands on a London day."""

    NOT_STARTED = "not-started"
    RUNNING = "running"
    DUE_TODAY = "due-today"
    LATE = "late"
    LATE_EXPLAINED = "late-explained"
    STOPPED = "stopped"


@dataclass(frozen=True, slots=True)
class ClockView:
    """One clock as of one day, with everything needed to explain itself.

    ``remaining`` counts working days from today (exclusive) to the due date (inclusive), negative
    when late. ``on_time`` is None until the clock stops. ``ended`` says how it stopped. ``duty`` is
    what else must be done by a certain day, in a sentence. A ``needless`` clock stopped without its
    work being done; one that ``applies`` not belongs to another kind of notification.
    """

    code: ClockCode
    state: ClockState
    waits_for: str = ""
    due: Due | None = None
    remaining: int = 0
    stopped_on: date | None = None
    on_time: bool | None = None
    ended: str = ""
    forecast_on: date | None = None
    back_dated: bool = False
    duty: str = ""
    applies: bool = True
    needless: bool = False

    @property
    def is_open(self) -> bool:
        """Whether somebody still has to act on it."""
        return self.state not in {ClockState.STOPPED, ClockState.NOT_STARTED}


def state_on(today: date, due: Due, stopped_on: date | None, *, explained: bool) -> ClockState:
    """The state of a started clock: late starts the day after the due date, never on it."""
    if stopped_on:
        return ClockState.STOPPED
    if today < due.due_on:
        return ClockState.RUNNING
    if today == due.due_on:
        return ClockState.DUE_TODAY
    return ClockState.LATE_EXPLAINED if explained else ClockState.LATE


def view(
    code: ClockCode,
    due: Due,
    today: date,
    calendar: Calendar,
    *,
    stop: ClockFact | None = None,
    stopped_on: date | None = None,
    explained: ClockFact | None = None,
    back_dated: bool = False,
) -> ClockView:
    """A started clock as of ``today``; stopped by a fact or on a given day."""
    ended_on = local_date(stop.happened_at) if stop else stopped_on
    return ClockView(
        code,
        state_on(today, due, ended_on, explained=explained is not None),
        due=due,
        remaining=working_days_between(ended_on or today, due.due_on, calendar),
        stopped_on=ended_on,
        on_time=None if ended_on is None else ended_on <= due.due_on,
        ended=stop.kind if stop else ("answered" if stopped_on else ""),
        forecast_on=explained.forecast_on if explained else None,
        back_dated=back_dated,
    )


@dataclass(frozen=True, slots=True)
class Rule:
    """One clock: the fact that starts it, how it counts, and the facts that stop it.

    It is done, in time or late, at the first of ``stops``; one of ``ends`` makes it needless. A
    clock ``of_review`` starts where the case's rule-set starts the rapid review. ``death`` says
    that it runs only with, or only without, a death that is notified with no rapid review.
    """

    starts: FactKind
    count: Callable[[date, Calendar], Due]
    stops: tuple[FactKind, ...]
    ends: tuple[FactKind, ...] = ()
    explains: tuple[FactKind, ...] = ()
    of_review: bool = False
    death: bool | None = None
    duty: Callable[[ClockView, date, Calendar], str] | None = None


def _duty_of_publishing(clock: ClockView, today: date, calendar: Calendar) -> str:
    """C11 and C12: who has copies before a local review is published, and how long it stays."""
    assert clock.due is not None
    if clock.stopped_on:
        until = due_dates.earliest_takedown(clock.stopped_on)
        return f"The report stays public until {in_words(until)} at least."
    copies = "The Panel, the Secretary of State and Ofsted must have copies 7 working days before"
    last = due_dates.latest_copy(clock.due.target_on, calendar)
    if today <= last:
        return f"{copies}: by {in_words(last)} to publish on {in_words(clock.due.target_on)}."
    first = due_dates.earliest_publication(today, calendar)
    return f"{copies}: if they go today, you can publish on {in_words(first)}."


_F = FactKind
_OVER = (_F.CASE_CLOSED, _F.THRESHOLD_NOT_MET)
_PAST = (*_OVER, _F.SIN_WITHDRAWN, _F.PANEL_SENT, _F.PANEL_RECEIVED)

RULES: Mapping[ClockCode, Rule] = {
    ClockCode.C1: Rule(_F.AWARE, due_dates.notification, (_F.SIN_SENT,), _OVER, death=False),
    ClockCode.C2: Rule(
        _F.AWARE, due_dates.notification, (_F.PARTNERS_TOLD,), (*_PAST, _F.SIGNED_OFF), death=False
    ),
    ClockCode.C3: Rule(
        _F.AWARE, due_dates.notification, (_F.SIN_SENT,), (_F.CASE_CLOSED,), death=True
    ),
    ClockCode.C4: Rule(
        _F.SIN_SENT, due_dates.requests, (_F.REQUESTS_ISSUED,), (*_PAST, _F.SIGNED_OFF), death=False
    ),
    ClockCode.C7: Rule(
        _F.SIN_SENT, due_dates.sign_off, (_F.SIGNED_OFF,), _PAST, of_review=True, death=False
    ),
    ClockCode.C5: Rule(
        _F.SIN_SENT,
        due_dates.rapid_review,
        (_F.PANEL_SENT, _F.PANEL_RECEIVED),
        (*_OVER, _F.SIN_WITHDRAWN),
        explains=(_F.REVIEW_LATE_REASON,),
        of_review=True,
        death=False,
    ),
    ClockCode.C10: Rule(
        _F.LCSPR_DECIDED,
        due_dates.local_review,
        (_F.LCSPR_PUBLISHED,),
        (_F.CASE_CLOSED,),
        explains=(_F.DELAY_NOTICE,),
        duty=_duty_of_publishing,
    ),
}
"""Every clock of a case, in the order of the work. None has a pause: late with a reason is late."""

_WAITS_FOR = {
    _F.AWARE: "the day the local authority became aware",
    _F.SIN_SENT: "the notification to be sent",
    _F.LCSPR_DECIDED: "a decision to commission a local review",
}
_DEFAULT = RuleSet.FROM_NOTIFICATION


def reckon(
    code: ClockCode, times: Timeline, rules: RuleSet, today: date, calendar: Calendar
) -> ClockView:
    """One clock of the table as of ``today``."""
    rule = RULES[code]
    if rule.death is not None and rule.death != bool(times.fact(_F.DEATH_WITHOUT_REVIEW)):
        waits = "another kind of notification"
        return ClockView(code, ClockState.NOT_STARTED, waits_for=waits, applies=False)
    starts = _F.AWARE if rule.of_review and rules is RuleSet.FROM_AWARENESS else rule.starts
    start = times.fact(starts)
    if start is None:
        return ClockView(code, ClockState.NOT_STARTED, waits_for=_WAITS_FOR[starts])
    stop = times.first(rule.stops)
    clock = view(
        code,
        rule.count(local_date(start.happened_at), calendar),
        today,
        calendar,
        stop=stop or times.first(rule.ends),
        explained=times.first(rule.explains),
        back_dated=start.back_dated,
    )
    if clock.stopped_on and not stop:
        return replace(clock, needless=True)
    return replace(clock, duty=rule.duty(clock, today, calendar)) if rule.duty else clock


def c1(times: Timeline, today: date, calendar: Calendar) -> ClockView:
    """C1: from awareness to the serious incident notification."""
    return reckon(ClockCode.C1, times, _DEFAULT, today, calendar)


def c5(times: Timeline, rules: RuleSet, today: date, calendar: Calendar) -> ClockView:
    """C5: from the rule-set's start to the sending of the pack; a meeting does not stop it."""
    return reckon(ClockCode.C5, times, rules, today, calendar)


def c10(times: Timeline, today: date, calendar: Calendar) -> ClockView:
    """C10: from the decision to initiate a local review to its publication."""
    return reckon(ClockCode.C10, times, _DEFAULT, today, calendar)


def is_over(times: Timeline) -> bool:
    """Whether the case was closed, or ended because the threshold is not met."""
    if times.fact(_F.DEATH_WITHOUT_REVIEW):
        return times.fact(_F.CASE_CLOSED) is not None
    return times.first(_OVER) is not None


@lru_cache(_KEPT)
def c6(
    day0: date,
    today: date,
    calendar: Calendar,
    *,
    extended_to: date | None = None,
    answered_on: date | None = None,
) -> ClockView:
    """C6: one agency's return; an accepted return or a signed nil return stops it."""
    due = due_dates.agency_return(day0, calendar, extended_to)
    return view(ClockCode.C6, due, today, calendar, stopped_on=answered_on)


MAIN = (ClockCode.C1, ClockCode.C5, ClockCode.C10)
STATUTORY = frozenset({*MAIN, ClockCode.C3})
"""The clocks of a notification, the rapid review and the local review; they order the board."""


def case_clocks(
    facts: Iterable[ClockFact], rules: RuleSet, today: date, calendar: Calendar
) -> tuple[ClockView, ...]:
    """C1, C5 and C10 of one case as of ``today``."""
    return tuple(one for one in every_clock(facts, rules, today, calendar) if one.code in MAIN)


def all_clocks(
    facts: Iterable[ClockFact], rules: RuleSet, today: date, calendar: Calendar
) -> tuple[ClockView, ...]:
    """The clocks that apply to one case as of ``today``; C6 is each request's own."""
    return tuple(one for one in every_clock(facts, rules, today, calendar) if one.applies)


def every_clock(
    facts: Iterable[ClockFact], rules: RuleSet, today: date, calendar: Calendar
) -> tuple[ClockView, ...]:
    """Every clock of the table, also those that do not apply."""
    return _every_clock(tuple(facts), rules, today, calendar)


@lru_cache(_KEPT)
def _every_clock(
    facts: tuple[ClockFact, ...], rules: RuleSet, today: date, calendar: Calendar
) -> tuple[ClockView, ...]:
    times = Timeline.of(facts)
    return tuple(reckon(code, times, rules, today, calendar) for code in RULES)


_ENDED: Mapping[str, str] = {
    FactKind.SIN_WITHDRAWN: "notification withdrawn",
    FactKind.THRESHOLD_NOT_MET: "threshold not met",
    FactKind.CASE_CLOSED: "case closed",
}


def _days(count: int) -> str:
    return f"{count} working day{'' if count == 1 else 's'}"


def remaining_in_words(clock: ClockView) -> str:
    """``3 working days left``, ``due today``, ``2 working days late``, ``done on time``."""
    if clock.state is ClockState.NOT_STARTED:
        return "not started"
    if clock.state is ClockState.STOPPED:
        if clock.needless or clock.ended == FactKind.SIN_WITHDRAWN:
            return f"stopped: {_ENDED.get(clock.ended, 'no longer needed')}"
        return "done on time" if clock.on_time else "done late"
    if clock.state is ClockState.DUE_TODAY:
        return "due today"
    if clock.state is ClockState.RUNNING:
        return f"{_days(clock.remaining)} left"
    late = f"{_days(-clock.remaining)} late" if clock.remaining else "late"
    return f"{late}, reason given" if clock.state is ClockState.LATE_EXPLAINED else late


def holidays_in_words(holidays: Iterable[Holiday]) -> str:
    """``Friday 25 December 2026 (Christmas Day) is a bank holiday``, or nothing."""
    named = [f"{in_words(day.on)} ({day.name})" for day in holidays]
    if not named:
        return ""
    verb = "is a bank holiday" if len(named) == 1 else "are bank holidays"
    start = ", ".join(named[:-1])
    return f"{start} and {named[-1]} {verb}" if start else f"{named[-1]} {verb}"


@dataclass(frozen=True, slots=True)
class Explanation:
    """A clock in words: always words, date and what remains."""

    headline: str
    sentences: tuple[str, ...]


def headline(clock: ClockView) -> str:
    """The date and what remains, or what the clock waits for."""
    if clock.due is None:
        return f"Not started: waits for {clock.waits_for}"
    return f"Due {in_words(clock.due.due_on)} - {remaining_in_words(clock)}"


def explain(clock: ClockView) -> Explanation:
    """Why the clock says what it says, in sentences that can stand on a page by themselves."""
    if clock.due is None:
        return Explanation(headline(clock), ())
    due = clock.due
    said = [f"Day 0 is {in_words(due.day0)}; the last day is {due.rule} after it."]
    if not due.rule.startswith("working day"):
        said = [f"Counted from {in_words(due.day0)}: {due.rule}."]
    said += ["This date is usual practice, not law."] if clock.code in _PRACTICE else []
    if due.excluded:
        said.append(f"Not counted: {holidays_in_words(due.excluded)}.")
    if due.target_on != due.due_on:
        said.append(f"Aim for {in_words(due.target_on)}.")
    said.append(
        f"In time until 23:59 that day; the office aim is 17:00. Calendar: {_AREAS[due.calendar]}."
    )
    if due.provisional:
        said.append("Bank holidays that far ahead are not published yet: the date may move.")
    if clock.back_dated:
        said.append("The start was recorded on a later day than it happened, with a reason.")
    if clock.forecast_on:
        said.append(f"New forecast: {in_words(clock.forecast_on)}.")
    if clock.stopped_on:
        said.append(f"Stopped on {in_words(clock.stopped_on)}.")
    if clock.duty:
        said.append(clock.duty)
    return Explanation(headline(clock), tuple(said))


_PRACTICE = frozenset({ClockCode.C4, ClockCode.C7})
_AREAS = {"england-and-wales": "England and Wales", "united-kingdom": "the whole United Kingdom"}
