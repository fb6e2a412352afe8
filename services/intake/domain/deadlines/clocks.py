"""The clocks of a case: from recorded facts to what people see.

A clock is a row of ``RULES``. It is never stored as running or stopped: it is reckoned from the
facts, the holidays and the present every time, so that it cannot drift from its evidence.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from functools import lru_cache

from services.intake.domain.deadlines import due_dates
from services.intake.domain.deadlines.doubts import Doubt, from_doubted, without_doubted
from services.intake.domain.deadlines.due_dates import Due, LocalPractice, RuleSet
from services.intake.domain.deadlines.facts import (
    BREACH_ENDS,
    ClockFact,
    FactKind,
    Timeline,
)
from services.intake.domain.deadlines.history import CaseStep, Done, was_done
from shared.domain.calendar import (
    LONDON,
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
    C8 = "C8"
    C9 = "C9"
    C11 = "C11"
    C12 = "C12"
    C13 = "C13"
    C14 = "C14"
    C15 = "C15"
    C16 = "C16"

    @property
    def called(self) -> str:
        """The clock's name for people."""
        return _TITLES[self]


# No title is a statement, such as "Review published": beside "Overdue" it would say the opposite.
NATIONAL_PUBLICATION = "Publication of the national review"
_TITLES = {
    ClockCode.C1: "Notify the Panel",
    ClockCode.C2: "Tell the safeguarding partners",
    ClockCode.C3: "Notify the Secretary of State and Ofsted",
    ClockCode.C4: "Ask agencies for records",
    ClockCode.C7: "Signing by the partners",
    ClockCode.C5: "Rapid review to the Panel",
    ClockCode.C6: "Agency return",
    ClockCode.C10: "Publication of the local review",
    ClockCode.C8: "Answer from the Panel",
    ClockCode.C9: "Send notice of the reviewer",
    ClockCode.C11: "Send copies before publication",
    ClockCode.C12: "The review stays public",
    ClockCode.C13: "Answer a subject access request",
    ClockCode.C14: "Answer a freedom of information request",
    ClockCode.C15: "Report a data breach to the ICO",
    ClockCode.C16: "Check the progress and quality of the review",
}


class Nature(StrEnum):
    """What a clock's day is. Only a deadline can be late."""

    DEADLINE = "deadline"
    EXPECTATION = "expectation"
    PERIOD = "period"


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
    work being done; one that ``applies`` not belongs to another kind of notification, or to a stage
    that the case is not at. An expectation or a period runs on when its day has ``passed``, and is
    never ``on_time`` or not. A clock in hours ``ends_at`` an instant, has ``remaining`` in calendar
    days, and is ``about`` one breach; C13 and C14 are each ``about`` one request.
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
    nature: Nature = Nature.DEADLINE
    passed: bool = False
    national: bool = False
    ends_at: datetime | None = None
    about: str = ""

    @property
    def title(self) -> str:
        """What it is called on this case."""
        national = self.national and self.code is ClockCode.C10
        return NATIONAL_PUBLICATION if national else self.code.called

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

    A later fact that ``restarts`` it counts anew, and then only what follows stops it. One that
    counts ``back`` does so from the day that its fact forecasts. ``days`` are the partnership's to
    set. A clock ``of_later_stage`` is shown once it has started, or while a review goes on. One
    that ``recurs`` is meant to move on, so its earlier days are not kept as changes.
    """

    starts: FactKind
    count: Callable[..., Due]
    stops: tuple[FactKind, ...]
    ends: tuple[FactKind, ...] = ()
    explains: tuple[FactKind, ...] = ()
    of_review: bool = False
    death: bool | None = None
    duty: Callable[[ClockView, Timeline, date, Calendar], str] | None = None
    nature: Nature = Nature.DEADLINE
    restarts: tuple[FactKind, ...] = ()
    back: bool = False
    days: Callable[[LocalPractice], int] | None = None
    of_later_stage: bool = False
    recurs: bool = False


def _duty_of_publishing(clock: ClockView, times: Timeline, today: date, calendar: Calendar) -> str:
    """C11 and C12: who has copies before a local review is published, and how long it stays."""
    assert clock.due is not None
    if published := times.on(FactKind.LCSPR_PUBLISHED):
        until = due_dates.earliest_takedown(published, national=clock.national)
        return f"The report stays public until {in_words(until)} at least."
    if clock.stopped_on or times.fact(FactKind.PUBLICATION_PLANNED):
        return ""
    copies = "The Panel, the Secretary of State and Ofsted must have copies 7 working days before"
    last = due_dates.latest_copy(clock.due.target_on, calendar)
    if today <= last:
        return f"{copies}: by {in_words(last)} to publish on {in_words(clock.due.target_on)}."
    first = due_dates.earliest_publication(today, calendar)
    return f"{copies}: if they go today, you can publish on {in_words(first)}."


def _taken_down(clock: ClockView, times: Timeline, _today: date, _calendar: Calendar) -> str:
    """C12: an emergency takedown, which neither stops the period nor lengthens it."""
    last = times.last((FactKind.TAKEN_DOWN, FactKind.REPUBLISHED))
    if last is None or clock.stopped_on:
        return ""
    down = last.kind is FactKind.TAKEN_DOWN
    what = "Taken down in an emergency" if down else "Published again"
    return f"{what} on {in_words(local_date(last.happened_at))}. The period goes on."


_F = FactKind
_COMPLETE = (_F.LCSPR_PUBLISHED, _F.NOT_PUBLISHED)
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
    ClockCode.C8: Rule(
        _F.PANEL_SENT,
        due_dates.by_practice,
        (_F.PANEL_ANSWERED,),
        (*_OVER, _F.SIN_WITHDRAWN, *_COMPLETE),
        death=False,
        nature=Nature.EXPECTATION,
        restarts=(_F.PANEL_RECEIVED,),
        days=lambda practice: practice.panel_answer_days,
        of_later_stage=True,
    ),
    ClockCode.C9: Rule(
        _F.REVIEWER_APPOINTED,
        due_dates.reviewer_notice,
        (_F.REVIEWER_NOTIFIED,),
        (_F.CASE_CLOSED,),
        restarts=(_F.REVIEWER_APPOINTED,),
        of_later_stage=True,
    ),
    ClockCode.C16: Rule(
        _F.LCSPR_DECIDED,
        due_dates.by_practice,
        (),
        (*_COMPLETE, _F.CASE_CLOSED),
        restarts=(_F.REVIEW_CHECKED,),
        days=lambda practice: practice.review_check_days,
        of_later_stage=True,
        recurs=True,
    ),
    ClockCode.C11: Rule(
        _F.PUBLICATION_PLANNED,
        due_dates.copies,
        (_F.COPIES_SENT,),
        (*_COMPLETE, _F.CASE_CLOSED),
        back=True,
        of_later_stage=True,
    ),
    ClockCode.C10: Rule(
        _F.LCSPR_DECIDED,
        due_dates.local_review,
        _COMPLETE,
        (_F.CASE_CLOSED,),
        explains=(_F.DELAY_NOTICE,),
        duty=_duty_of_publishing,
    ),
    ClockCode.C12: Rule(
        _F.LCSPR_PUBLISHED,
        due_dates.stays_public,
        (_F.PUBLICATION_ENDED,),
        duty=_taken_down,
        nature=Nature.PERIOD,
        of_later_stage=True,
    ),
}
"""Every clock of a case, in the order of the work. None has a pause: late with a reason is late."""

_WAITS_FOR = {
    _F.AWARE: "the day the local authority became aware",
    _F.SIN_SENT: "the notification to be sent",
    _F.LCSPR_DECIDED: "a decision to commission a local review",
    _F.PANEL_SENT: "the pack to be sent",
    _F.REVIEWER_APPOINTED: "a reviewer to be appointed",
    _F.PUBLICATION_PLANNED: "a day for publication to be planned",
    _F.LCSPR_PUBLISHED: "publication",
}
_USUAL = LocalPractice()
_OF_A_COMMISSION = frozenset({ClockCode.C9, ClockCode.C11, ClockCode.C16})
_OVERSEEN = (_F.PANEL_ANSWERED, _F.NATIONAL_REVIEW, _F.REVIEWER_APPOINTED, _F.REVIEW_CHECKED)


def reckon(
    code: ClockCode,
    times: Timeline,
    rules: RuleSet,
    today: date,
    calendar: Calendar,
    *,
    practice: LocalPractice = _USUAL,
) -> ClockView:
    """One clock of the table as of ``today``. A national review has none of the rapid review's."""
    rule, national = RULES[code], bool(times.fact(_F.NATIONAL_REVIEW))
    if rule.death is not None and (
        national or rule.death != bool(times.fact(_F.DEATH_WITHOUT_REVIEW))
    ):
        waits = "another kind of notification"
        return ClockView(
            code, ClockState.NOT_STARTED, waits_for=waits, applies=False, national=national
        )
    starts = _F.AWARE if rule.of_review and rules is RuleSet.FROM_AWARENESS else rule.starts
    start = times.last(rule.restarts) or times.fact(starts)
    day0 = start and (start.forecast_on if rule.back else local_date(start.happened_at))
    decided = times.fact(_F.LCSPR_DECIDED)
    if code is ClockCode.C9 and was_done(CaseStep.REVIEW_FINISHED, times) is Done.ELSEWHERE:
        # The review was over before it came here, so no notice of its reviewer is owed.
        return ClockView(code, ClockState.NOT_STARTED, _WAITS_FOR[starts], applies=False)
    if not start or not day0 or (code in _OF_A_COMMISSION and not decided):
        ahead = decided and rule.death is None and not times.first((*_COMPLETE, _F.CASE_CLOSED))
        shown = bool(ahead) or not rule.of_later_stage
        return ClockView(code, ClockState.NOT_STARTED, _WAITS_FOR[starts], applies=shown)
    due = _due(rule, day0, calendar, practice, national=national)
    stop, ends = _stop(rule, start, times), set(rule.ends)
    if code is ClockCode.C11 and times.awaits_publication():
        ends.remove(_F.LCSPR_PUBLISHED)
    clock = view(
        code,
        due,
        today,
        calendar,
        stop=stop or times.first(ends),
        explained=times.first(rule.explains),
        back_dated=start.back_dated and not rule.of_later_stage,
    )
    needless = bool(clock.stopped_on and not stop)
    clock = replace(clock, national=national, needless=needless)
    if (nature := _nature(code, due, times)) is not Nature.DEADLINE:
        state = ClockState.STOPPED if clock.stopped_on else ClockState.RUNNING
        passed = not clock.stopped_on and today > due.due_on
        clock = replace(clock, nature=nature, state=state, on_time=None, passed=passed)
    if rule.duty and not needless:
        return replace(clock, duty=rule.duty(clock, times, today, calendar))
    return clock


def _due(
    rule: Rule, day0: date, calendar: Calendar, practice: LocalPractice, *, national: bool
) -> Due:
    if rule.days:
        return rule.count(day0, calendar, rule.days(practice))
    if rule.nature is Nature.PERIOD:
        return rule.count(day0, calendar, national=national)
    return rule.count(day0, calendar)


def _stop(rule: Rule, start: ClockFact, times: Timeline) -> ClockFact | None:
    """What does the work of this start; people type a time to the minute."""
    if rule.starts not in rule.restarts:
        return times.first(rule.stops)
    since = start.happened_at.replace(second=0, microsecond=0)
    done = (one for one in times.holding if one.kind in rule.stops)
    return next((one for one in done if one.happened_at >= since), None)


def _nature(code: ClockCode, due: Due, times: Timeline) -> Nature:
    """A check is late only where the review's steps were being recorded here by its day.

    Release 0.1.0 could record none of them, so its reviews may have been checked elsewhere.
    """
    if code is ClockCode.C16:
        begun = (local_date(one.recorded_at) for one in times.holding if one.kind in _OVERSEEN)
        if not times.fact(_F.REVIEW_CHECKED) and min(begun, default=date.max) > due.due_on:
            return Nature.EXPECTATION
    return RULES[code].nature


def breach_clocks(times: Timeline, now: datetime, calendar: Calendar) -> tuple[ClockView, ...]:
    """C15, one for each breach. It is late from the instant, and closing a case does not end it."""
    ends = {one.evidence: one for one in times.holding if one.kind in BREACH_ENDS}
    found = (one for one in times.holding if one.kind is _F.BREACH_FOUND)
    return tuple(_breach(one, ends.get(one.evidence), now, calendar) for one in found)


def _breach(
    found: ClockFact, stop: ClockFact | None, now: datetime, calendar: Calendar
) -> ClockView:
    due, today = due_dates.breach(found.happened_at, calendar), local_date(now)
    ends_at = due_dates.breach_report(found.happened_at)
    clock = view(ClockCode.C15, due, today, calendar, stop=stop)
    return replace(
        clock,
        state=ClockState.LATE if not stop and now > ends_at else clock.state,
        remaining=(due.due_on - (clock.stopped_on or today)).days,
        on_time=stop.happened_at <= ends_at if stop else None,
        ends_at=ends_at,
        about=found.evidence,
    )


def c5(times: Timeline, rules: RuleSet, today: date, calendar: Calendar) -> ClockView:
    """C5: from the rule-set's start to the sending of the pack; a meeting does not stop it."""
    return reckon(ClockCode.C5, times, rules, today, calendar)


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
    given: date | None = None,
    answered_on: date | None = None,
) -> ClockView:
    """C6: one agency's return; an accepted return or a signed nil return stops it."""
    due = due_dates.agency_return(day0, calendar, given)
    return view(ClockCode.C6, due, today, calendar, stopped_on=answered_on)


MAIN = (ClockCode.C1, ClockCode.C5, ClockCode.C10)
INFORMATION_REQUESTS = (ClockCode.C13, ClockCode.C14)
STATUTORY = frozenset({*MAIN, *INFORMATION_REQUESTS, ClockCode.C3, ClockCode.C11, ClockCode.C15})
"""The deadlines that law and guidance set; they order the board."""


def case_clocks(
    facts: Iterable[ClockFact],
    rules: RuleSet,
    today: date,
    calendar: Calendar,
    doubts: Iterable[Doubt] = (),
) -> tuple[ClockView, ...]:
    """C1, C5 and C10 of one case as of ``today``."""
    clocks = every_clock(facts, rules, today, calendar, doubts=doubts)
    return tuple(clock for clock in clocks if clock.code in MAIN)


def every_clock(
    facts: Iterable[ClockFact],
    rules: RuleSet,
    today: date,
    calendar: Calendar,
    practice: LocalPractice = _USUAL,
    *,
    doubts: Iterable[Doubt] = (),
) -> tuple[ClockView, ...]:
    """Every clock of the table, also those that do not apply."""
    return _every_clock(tuple(facts), tuple(doubts), rules, today, calendar, practice)


@lru_cache(_KEPT)
def _every_clock(
    facts: tuple[ClockFact, ...],
    doubts: tuple[Doubt, ...],
    rules: RuleSet,
    today: date,
    calendar: Calendar,
    practice: LocalPractice,
) -> tuple[ClockView, ...]:
    times = from_doubted(facts, doubts)
    own = without_doubted(facts, doubts) if doubts else times
    return tuple(
        reckon(
            code,
            own if _F.SIN_SENT in rule.stops else times,
            rules,
            today,
            calendar,
            practice=practice,
        )
        for code, rule in RULES.items()
    )


_ENDED: Mapping[str, str] = {
    FactKind.SIN_WITHDRAWN: "notification withdrawn",
    FactKind.THRESHOLD_NOT_MET: "threshold not met",
    FactKind.CASE_CLOSED: "case closed",
    FactKind.REQUESTER_WITHDREW: "request withdrawn",
    FactKind.LCSPR_PUBLISHED: "review published",
    FactKind.NOT_PUBLISHED: "review complete",
}


def _days(count: int) -> str:
    return f"{count} working day{'' if count == 1 else 's'}"


def remaining_in_words(clock: ClockView) -> str:
    """``3 working days left``, ``due today``, ``2 working days late``, ``done on time``."""
    if clock.state is ClockState.NOT_STARTED:
        return "not started"
    if clock.state is ClockState.STOPPED:
        return _stopped_in_words(clock)
    if clock.nature is not Nature.DEADLINE:
        return _running_on_in_words(clock)
    if clock.state is ClockState.DUE_TODAY:
        return "due today"
    if clock.state is ClockState.RUNNING:
        return "weekends and holidays count" if clock.ends_at else f"{_days(clock.remaining)} left"
    late = f"{_days(-clock.remaining)} late" if clock.remaining and not clock.ends_at else "late"
    return f"{late}, reason given" if clock.state is ClockState.LATE_EXPLAINED else late


def _stopped_in_words(clock: ClockView) -> str:
    if clock.needless or clock.ended == FactKind.SIN_WITHDRAWN:
        return f"stopped: {_ENDED.get(clock.ended, 'no longer needed')}"
    if clock.nature is not Nature.DEADLINE:
        return "taken off the public page" if clock.nature is Nature.PERIOD else "answered"
    if clock.ended == FactKind.BREACH_NOT_REPORTABLE:
        return "found not reportable" + ("" if clock.on_time else ", after that time")
    return "done on time" if clock.on_time else "done late"


def _running_on_in_words(clock: ClockView) -> str:
    if clock.nature is Nature.PERIOD:
        return "it may stay or be taken off" if clock.passed else "keep it public"
    if clock.passed:
        return "no answer is recorded yet" if clock.code is ClockCode.C8 else "none is recorded yet"
    return f"{_days(clock.remaining)} from now" if clock.remaining else "today"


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
    if clock.due is None and clock.code is ClockCode.C6:
        return "Received before the case was brought in"
    if clock.due is None:
        return f"{'Paused' if clock.about else 'Not started'}: waits for {clock.waits_for}"
    day = in_words(clock.due.due_on)
    if clock.ends_at:
        day += f" at {clock.ends_at.astimezone(LONDON):%H:%M}"
    return f"{_OPENS[clock.nature]} {day} - {remaining_in_words(clock)}"


_OPENS = {
    Nature.DEADLINE: "Due",
    Nature.EXPECTATION: "Expected by",
    Nature.PERIOD: "At least until",
}


def explain(clock: ClockView) -> Explanation:
    """Why the clock says what it says, in sentences that can stand on a page by themselves."""
    if clock.due is None:
        return Explanation(headline(clock), ())
    due = clock.due
    # It does not say "Day 0", which readers know as the day of the incident.
    said = [f"Counted from {in_words(due.day0)}: the last day is {due.rule} after that date."]
    if not due.rule.startswith("working day"):
        said = [f"Counted from {in_words(due.day0)}: {due.rule}."]
    said += ["This date is usual practice, not law."] if clock.code in _PRACTICE else []
    if due.excluded:
        said.append(f"Not counted: {holidays_in_words(due.excluded)}.")
    if due.target_on != due.due_on:
        said.append(f"Aim for {in_words(due.target_on)}.")
    said.append(_how_it_ends(clock, _AREAS[due.calendar]))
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


def _how_it_ends(clock: ClockView, area: str) -> str:
    if clock.ends_at:
        return "The hours run from when the breach was discovered, through nights and weekends."
    if clock.nature is Nature.PERIOD:
        return "This is a period to keep, not a deadline."
    if clock.nature is Nature.EXPECTATION:
        return f"This is an expectation, not a deadline. Calendar: {area}."
    return f"In time until 23:59 that day; the office aim is 17:00. Calendar: {area}."


_PRACTICE = frozenset({ClockCode.C4, ClockCode.C7, ClockCode.C8, ClockCode.C9, ClockCode.C16})
_AREAS = {"england-and-wales": "England and Wales", "united-kingdom": "the whole United Kingdom"}
