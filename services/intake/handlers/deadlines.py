"""Facts in, standings and events out: what moves a clock, and who is told.

A standing is what was last told about a clock. It is reckoned again after every fact and by a
timer; only a difference is recorded and sent, so doing it twice changes nothing. A due date that
moves leaves the old one in a DueChange.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any

from services.intake.domain.cases import (
    NOTHING_DUE,
    Case,
    CaseState,
    ProclaimedHoliday,
    Threshold,
    check_text,
)
from services.intake.domain.deadlines.clocks import (
    INFORMATION_REQUESTS,
    RULES,
    STATUTORY,
    ClockCode,
    ClockState,
    ClockView,
    Nature,
    breach_clocks,
    c6,
    case_clocks,
    every_clock,
    is_over,
)
from services.intake.domain.deadlines.doubts import Doubt
from services.intake.domain.deadlines.facts import (
    ELSEWHERE,
    FACTS,
    WITH_THE_PANEL,
    ClockFact,
    FactKind,
    Timeline,
    drop_taken_back,
)
from services.intake.domain.deadlines.information_clocks import reckon_requests
from services.intake.domain.deadlines.standing import DueChange, Reminder, Standing, reminder_for
from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.domain.step_order import check_fact, list_earlier_steps, place_after
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.answering import officers_for
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.handed_questions import list_doubts
from services.intake.handlers.timings import keep_timings, started_clocks
from services.intake.log_entries import log_made_again
from shared.domain.calendar import Calendar, in_words, local_date
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.domain.typed_text import SIN_REFERENCE
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import LogEntry
from shared.sealed.sealed_text import open_unless_destroyed, seal_unless_destroyed

REASON = "clock-reason"
BATCH = 100


@dataclass(frozen=True, slots=True)
class NewFact:
    """A fact as a person gives it."""

    kind: FactKind
    happened_at: datetime
    reason: str = ""
    evidence: str = ""
    forecast_on: date | None = None


def timeline(case: str, uow: UnitOfWork) -> Timeline:
    """The facts that hold for a case."""
    return Timeline.of(uow.find(ClockFact, case=case))


def load_facts(case: str, uow: UnitOfWork) -> list[ClockFact]:
    """Return a case's facts that were not taken back, also those that a later one corrected."""
    return drop_taken_back(uow.find(ClockFact, case=case))


def take_back_fact(fact: ClockFact, reason: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Record that a fact was never true of its case. The caller reckons the clocks."""
    now = desk.clock.now()
    said = f"{FACTS[fact.kind]}, {in_words(local_date(fact.happened_at))}. {reason}".strip()
    sealed = desk.seal_text(fact.case, REASON, said)
    taking_back = ClockFact(
        new_id("fact"),
        fact.case,
        FactKind.TAKEN_BACK,
        now,
        now,
        by,
        sealed_reason=sealed,
        evidence=fact.id,
    )
    add_fact(taking_back, uow, desk)


def record_fact(case: str, given: NewFact, *, by: str, uow: UnitOfWork, desk: Desk) -> ClockFact:
    """Append a fact and reckon the case's clocks again. A second press records nothing.

    Raises as ``check_fact`` and ``open_case_record`` do.
    """
    fact = make_fact(case, given, by, uow, desk)
    # Lockgate adds that the partners are told as soon as a notification is recorded.
    earlier = [one for one in load_facts(case, uow) if one.kind is not FactKind.PARTNERS_TOLD]
    if earlier and _says_the_same(earlier[-1], fact, desk):
        return open_reference(earlier[-1], desk)
    keep_fact(seal_reference(fact, desk), uow=uow, desk=desk)
    return fact


def _says_the_same(stored: ClockFact, new: ClockFact, desk: Desk) -> bool:
    if (stored.kind, stored.happened_at) != (new.kind, new.happened_at):
        return False
    reasons = {desk.open_text(new.case, REASON, fact.sealed_reason) for fact in (stored, new)}
    is_same_evidence = open_reference(stored, desk).evidence == new.evidence
    return is_same_evidence and stored.forecast_on == new.forecast_on and len(reasons) == 1


def make_fact(case: str, given: NewFact, by: str, uow: UnitOfWork, desk: Desk) -> ClockFact:
    """Return a checked fact that is not yet on record. Raises as ``record_fact`` does."""
    open_case_record(case, uow)
    now = desk.clock.now()
    reason = check_text(given.reason, "reason-required", "the reason", required=False)
    times, happened_at = timeline(case, uow), given.happened_at
    back_dated = check_fact(given.kind, happened_at, now, reason, times)
    if given.kind is not FactKind.CASE_CLOSED:
        earlier_steps = list_earlier_steps(given.kind, given.evidence, times)
        happened_at = place_after(happened_at, earlier_steps)
    return ClockFact(
        id=new_id("fact"),
        case=case,
        kind=given.kind,
        happened_at=happened_at,
        recorded_at=now,
        recorded_by=by,
        back_dated=back_dated,
        sealed_reason=desk.seal_text(case, REASON, reason) if reason else None,
        evidence=given.evidence,
        forecast_on=given.forecast_on,
    )


def seal_reference(fact: ClockFact, desk: Desk) -> ClockFact:
    """A fact as it is stored: the evidence of a notification is typed, so it is sealed."""
    if fact.kind is not FactKind.SIN_SENT or not fact.evidence:
        return fact
    sealed = seal_unless_destroyed(fact.case, SIN_REFERENCE.name, fact.evidence, desk.vault)
    return replace(fact, evidence="", sealed_reference=sealed)


def open_reference(fact: ClockFact, desk: Desk) -> ClockFact:
    """A fact as the case's staff read it, with a notification's reference as its evidence."""
    typed = open_unless_destroyed(fact.case, SIN_REFERENCE.name, fact.sealed_reference, desk.vault)
    return replace(fact, evidence=typed) if typed else fact


def keep_fact(fact: ClockFact, *, uow: UnitOfWork, desk: Desk) -> None:
    """Put a checked fact on record, on the log and into effect."""
    add_fact(fact, uow, desk)
    refresh(fact.case, f"fact-{fact.kind}", uow=uow, desk=desk)


def add_fact(fact: ClockFact, uow: UnitOfWork, desk: Desk) -> None:
    """Put a checked fact on record and on the log; the caller reckons the clocks."""
    facts: dict[str, str | int] = {
        "actor": fact.recorded_by,
        "fact": fact.kind.value,
        "happened_at": fact.happened_at.isoformat(),
        "back_dated": int(fact.back_dated),
        "evidence": fact.evidence,
    }
    log_made_again(fact.id, "clock-fact-recorded", fact.case, facts, desk.vault)
    uow.add(_keep_order(fact, uow, desk))


def _keep_order(fact: ClockFact, uow: UnitOfWork, desk: Desk) -> ClockFact:
    """Return the fact as recorded after the case's others, even if the clock has been set back.

    ``recorded_at`` decides which fact takes over from which.
    """
    last = uow.find(ClockFact, case=fact.case, order_by="recorded_at", descending=True, limit=1)
    if not last or last[0].recorded_at <= desk.clock.now():
        return fact
    return replace(fact, recorded_at=last[0].recorded_at + timedelta(microseconds=1))


def find_submitted(uow: UnitOfWork, **equals: Any) -> dict[str, date]:
    """By case, when its first pack went to the Panel. One sent before Lockgate opens no case."""
    facts = uow.tally(ClockFact, ("happened_at", "case", "kind", "id"), **equals)
    untrue, undoing = set(), (FactKind.PACK_REHEARSED, FactKind.TAKEN_BACK)
    for case in {case for _at, case, kind, _key in facts if kind in undoing}:
        recorded = uow.find(ClockFact, case=case)
        real = {fact.id for fact in drop_taken_back(recorded)}
        untrue |= {fact.id for fact in recorded} - real
    return {
        case: local_date(at)
        for at, case, kind, key in sorted(facts, reverse=True)
        if kind in WITH_THE_PANEL and not key.startswith(ELSEWHERE) and key not in untrue
    }


def open_case_record(case: str, uow: UnitOfWork) -> Case:
    """The case, if work on it goes on; raises Conflict ``case-destroyed``."""
    found = uow.get(Case, case)
    if found.state is CaseState.DESTROYED:
        raise Conflict("case-destroyed", "The records of this case were destroyed.")
    return found


def proclaim_holiday(
    on: date, name: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> ProclaimedHoliday:
    """Add a one-off bank holiday and reckon every open case again.

    Raises Invalid ``holiday-name``, ``holiday-weekend``, Conflict ``holiday-known``.
    """
    shown = check_text(name, "holiday-name", "what the holiday is for")
    if desk.calendar(uow).holidays.get(on):
        raise Conflict("holiday-known", "That day is a bank holiday already.")
    if not desk.published.is_working(on):
        raise Invalid("holiday-weekend", "That day is not a working day anyway.")
    holiday = ProclaimedHoliday(new_id("hol"), on, shown, desk.clock.now(), by)
    desk.vault.log(
        LogEntry(holiday.id, "holiday-proclaimed", "", {"actor": by, "on": on.isoformat()})
    )
    uow.add(holiday)
    _refresh_open("holiday-proclaimed", uow, desk)
    return holiday


def remove_holiday(holiday: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Take back a holiday that was added by mistake, and reckon every open case again.

    One that is gone already is no error.
    """
    for found in uow.find(ProclaimedHoliday, id=holiday):
        facts = {"actor": by, "on": found.on.isoformat()}
        log_made_again(f"{holiday}-removed", "holiday-removed", "", facts, desk.vault)
        uow.remove(ProclaimedHoliday, holiday)
        _refresh_open("holiday-removed", uow, desk)


def _refresh_open(cause: str, uow: UnitOfWork, desk: Desk) -> None:
    for case in uow.find(Case, state=CaseState.OPEN):
        refresh(case.id, cause, uow=uow, desk=desk)


def clocks_of(case: Case, uow: UnitOfWork, desk: Desk) -> tuple[ClockView, ...]:
    """C1, C5 and C10 now."""
    facts = uow.find(ClockFact, case=case.id)
    doubts = list_doubts([case.id], uow)
    return case_clocks(facts, case.rule_set, desk.today(), desk.calendar(uow), doubts)


def all_clocks_of(case: Case, uow: UnitOfWork, desk: Desk) -> tuple[ClockView, ...]:
    """Every clock that applies to the case now."""
    facts, doubts = load_all_facts(case.id, uow), list_doubts([case.id], uow)
    clocks = reckoned(case, facts, doubts, desk.calendar(uow), desk)
    return tuple(clock for clock in clocks if clock.applies)


def reckoned(
    case: Case, facts: Sequence[ClockFact], doubts: Iterable[Doubt], calendar: Calendar, desk: Desk
) -> tuple[ClockView, ...]:
    """Every clock of the table now, by the partnership's own days; each breach's and request's."""
    now = desk.clock.now()
    views = every_clock(
        facts, case.rule_set, local_date(now), calendar, desk.partnership.practice, doubts=doubts
    )
    views += reckon_requests(facts, local_date(now), calendar, desk.uk_wide)
    if any(one.kind is FactKind.BREACH_FOUND for one in facts):
        return (*views, *breach_clocks(Timeline.of(facts), now, calendar))
    return views


def load_all_facts(case: str, uow: UnitOfWork) -> list[ClockFact]:
    """Return every fact that was recorded on a case, and those that its state implies."""
    return _facts(case, uow.find(AgencyRequest, case=case), uow)


def _facts(case: str, requests: Iterable[AgencyRequest], uow: UnitOfWork) -> list[ClockFact]:
    signed = uow.find(Decision, case=case, state=DecisionState.COMPLETE)
    return [*uow.find(ClockFact, case=case), *implied_facts(requests, signed)]


def implied_facts(
    requests: Iterable[AgencyRequest], decisions: Iterable[Decision]
) -> list[ClockFact]:
    """What requests and decisions show by themselves: agencies were asked, the partners signed."""
    asked = (one for one in requests if one.state is not RequestState.CANCELLED)
    asked = (one for one in asked if not one.is_brought_in)
    first = min(asked, key=lambda one: one.issued_at, default=None)
    shown = [(first.id, first.case, FactKind.REQUESTS_ISSUED, first.issued_at)] if first else []
    shown += [
        (d.id, d.case, FactKind.SIGNED_OFF, d.completed_at) for d in decisions if d.completed_at
    ]
    return [ClockFact(key, case, kind, at, at, SERVICE) for key, case, kind, at in shown]


def return_clock(request: AgencyRequest, today: date, calendar: Calendar) -> ClockView:
    """C6 of one request on a day."""
    if request.is_brought_in:
        return ClockView(ClockCode.C6, ClockState.STOPPED)
    answered = local_date(request.answered_at) if request.answered_at else None
    return c6(
        request.day0,
        today,
        calendar,
        given=request.extended_to or request.due_on,
        answered_on=answered if request.state.is_answer else None,
    )


def is_held_question(request: AgencyRequest, uow: UnitOfWork) -> bool:
    """Whether it is a reviewer's open question, in words that are held back from the agency."""
    return bool(request.question and request.state is RequestState.OPEN) and any(
        one.found for one in uow.find(TextCheck, case=request.case, record=request.id)
    )


def _postpone_if_held(request: AgencyRequest, today: date, uow: UnitOfWork) -> AgencyRequest:
    """A question's clock starts on the day when its agency can read it."""
    if request.day0 < today and is_held_question(request, uow):
        uow.save(replace(request, day0=today))
        return uow.get(AgencyRequest, request.id)
    return request


def refresh(case: str, cause: str, *, uow: UnitOfWork, desk: Desk) -> int:
    """Record and send what changed about every clock of a case; answers how many did."""
    found = uow.get(Case, case)
    calendar, today = desk.calendar(uow), desk.today()
    known = {one.id: one for one in uow.find(Standing, case=case)}
    managers = desk.staff.managers(case, uow)
    reminded = managers or desk.staff.list_all_managers(uow)
    changed = 0
    requests = [_postpone_if_held(one, today, uow) for one in uow.find(AgencyRequest, case=case)]
    facts = _facts(case, requests, uow)
    views = reckoned(found, facts, list_doubts([case], uow), calendar, desk)
    times = Timeline.of(facts)
    over, returns = is_over(times), [(one, return_clock(one, today, calendar)) for one in requests]
    started = started_clocks(found, times, views, returns, calendar, desk)
    keep_timings(case, started, today, calendar, uow)
    _keep_place(found, views, today, uow, unheeded=not managers and not over)
    for view in views:
        key = f"{view.about or case}.{view.code}"
        owners = reminded
        if view.code is ClockCode.C7 and reminder_for(view) is not Reminder.NONE:
            owners = tuple(dict(desk.staff.signatories(case, uow)))
        elif view.code is ClockCode.C2 and views[0].is_open:
            owners = ()  # the reminder to notify, which tells the partners too, is of the same day
        elif view.passed and key not in known:
            owners = ()  # its day went by before the clock was kept, as after an upgrade
        changed += _tell(_Turn(key, case, "", cause, owners), view, known.get(key), uow, desk)
    for request, reckoned_return in returns:
        if request.state is RequestState.CANCELLED:
            continue
        key = f"{request.id}.{ClockCode.C6}"
        owners = (*reminded, *officers_for(request, uow, desk))
        turn = _Turn(key, case, request.id, cause, owners)
        view = reckoned_return
        if over and view.is_open:
            view = replace(view, state=ClockState.STOPPED, needless=True)
        changed += _tell(turn, view, known.get(key), uow, desk)
    # A breach or a request for information that was taken back has no clock any more.
    reckoned_keys = {f"{view.about or case}.{view.code}" for view in views}
    for key, standing in known.items():
        if not standing.request and key not in reckoned_keys:
            gone = ClockView(ClockCode(standing.code), ClockState.NOT_STARTED)
            changed += _tell(_Turn(key, case, "", cause, ()), gone, standing, uow, desk)
    return changed


def _keep_place(
    case: Case, views: Iterable[ClockView], today: date, uow: UnitOfWork, *, unheeded: bool
) -> None:
    """Where the case stands on the board, and that its clocks were reckoned for today.

    One that nobody manages, such as a referral, was due on the day it was opened.
    """
    due = [one.due.due_on for one in views if one.is_open and one.due and one.code in STATUTORY]
    due += [local_date(case.opened_at)] if unheeded else []
    place = replace(case, urgent_on=min(due, default=NOTHING_DUE), reckoned_on=today)
    if place != case:
        uow.save(place)


def refresh_all(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Reckon the open cases that were not reckoned for today, one transaction each.

    Only a fact or a new day moves a clock, and a fact reckons its own case. A breach's hours end
    within its last day.
    """
    with units() as uow:
        ending = uow.find(Standing, code=ClockCode.C15.value, state=ClockState.DUE_TODAY)
        for one in uow.find(Case, id=[one.case for one in ending], state=CaseState.OPEN):
            refresh(one.id, "timer", uow=uow, desk=desk)
        uow.commit()
    while waiting := _of_other_days(units, desk.today()):
        for case in waiting:
            with units() as uow:
                _learn_threshold(case.id, uow, desk)
                refresh(case.id, "timer", uow=uow, desk=desk)
                uow.commit()


def _learn_threshold(case: str, uow: UnitOfWork, desk: Desk) -> None:
    """Give the clocks a last threshold decision of "not met" that 0.1.0 kept without a fact."""
    for last in uow.find(Threshold, case=case, order_by="recorded_at", descending=True, limit=1):
        if not last.met and not uow.count(ClockFact, case=case, evidence=last.id):
            at, kind = last.recorded_at, FactKind.THRESHOLD_NOT_MET
            fact = ClockFact(
                f"fact-{last.id}", case, kind, at, at, last.recorded_by, evidence=last.id
            )
            keep_fact(fact, uow=uow, desk=desk)


def _of_other_days(units: UnitOfWorkFactory, today: date) -> list[Case]:
    """Some open cases last reckoned for another day: a past one, or that of a clock ahead."""
    with units() as uow:
        days = [day for (day,) in uow.tally(Case, ("reckoned_on",), state=CaseState.OPEN)]
        others = [day for day in days if day != today]
        return uow.find(Case, state=CaseState.OPEN, reckoned_on=others, limit=BATCH)


@dataclass(frozen=True, slots=True)
class _Turn:
    """One clock being reckoned: its key, whose it is, why now, who is told."""

    clock: str
    case: str
    request: str
    cause: str
    owners: tuple[str, ...]


def _tell(
    turn: _Turn, view: ClockView, known: Standing | None, uow: UnitOfWork, desk: Desk
) -> bool:
    due_on = view.due.due_on if view.due else None
    fresh = Standing(
        id=turn.clock,
        case=turn.case,
        code=view.code,
        state=view.state,
        due_on=due_on,
        reminder=reminder_for(view),
        reckoned_at=desk.clock.now(),
        request=turn.request,
        revision=known.revision if known else 0,
    )
    if known is None and view.state is ClockState.NOT_STARTED:
        return False
    if known and replace(known, reckoned_at=fresh.reckoned_at) == fresh:
        return False
    if known:
        uow.save(fresh)
    else:
        uow.add(fresh)
    recurs = view.code in RULES and RULES[view.code].recurs
    if known and known.due_on != due_on and not recurs:
        _keep_old_due(turn, view, known, uow, desk)
    begins_deadline = view.is_open and view.nature is Nature.DEADLINE
    if known or fresh.reminder is not Reminder.NONE or begins_deadline:
        _send(turn, fresh, uow)
    if view.code in {ClockCode.C5, ClockCode.C10, *INFORMATION_REQUESTS}:
        day = due_on.isoformat() if due_on and view.is_open else ""
        body = {"clock": turn.clock, "code": fresh.code, "due_on": day}
        uow.emit("deadline.changed", case=turn.case, aggregate=f"{turn.clock}.due", body=body)
    return True


def _keep_old_due(
    turn: _Turn, view: ClockView, known: Standing, uow: UnitOfWork, desk: Desk
) -> None:
    due_on = view.due.due_on if view.due else None
    change = DueChange(
        id=new_id("due"),
        clock=turn.clock,
        case=turn.case,
        code=view.code,
        old_due_on=known.due_on,
        new_due_on=due_on,
        cause=turn.cause,
        changed_at=desk.clock.now(),
    )
    uow.add(change)
    desk.vault.log(
        LogEntry(
            change.id,
            "clock-due-changed",
            turn.case,
            {
                "clock": turn.clock,
                "old": str(known.due_on or ""),
                "new": str(due_on or ""),
                "cause": turn.cause,
            },
        )
    )


def _send(turn: _Turn, standing: Standing, uow: UnitOfWork) -> None:
    due_soon = standing.reminder in {Reminder.THREE_DAYS, Reminder.ONE_DAY}
    state = standing.reminder if standing.reminder is Reminder.PASSED else standing.state
    uow.emit(
        "clock.changed",
        case=turn.case,
        aggregate=turn.clock,
        body={
            "clock": turn.clock,
            "code": standing.code,
            "state": "due-soon" if due_soon else state.value,
            "due_on": standing.due_on.isoformat() if standing.due_on else "",
            "owners": sorted(set(turn.owners)),
        },
    )
