"""What the partners' list and the page of one decision show."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockView, c5
from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline
from services.intake.domain.decision.decisions import (
    Appointment,
    CaseSeat,
    Content,
    Decision,
    DecisionState,
    Signature,
    version_id,
)
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import Desk
from services.intake.review.handlers import seats
from services.intake.review.handlers.decision.annexes import Annex, annexes_of, current_review
from services.intake.review.handlers.decision.completing import reason_of
from services.intake.review.handlers.decision.decisions import (
    content_of,
    current_decision,
    current_version,
)
from services.intake.review.handlers.decision.marks import marks_on
from shared.contracts.marks import Mark
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor


@dataclass(frozen=True, slots=True)
class Listed:
    """One case on somebody's list. ``to_sign`` is whether it waits for their seat."""

    case: Case
    clock: ClockView
    decision: Decision | None
    to_sign: bool


def listed(cases: Collection[str], person: str, uow: UnitOfWork, desk: Desk) -> list[Listed]:
    """Those of these cases with a decision or a running clock: the nearest deadline first."""
    ids = tuple(cases)
    facts = uow.find(ClockFact, case=ids)
    decisions = {one.case: one for one in uow.find(Decision, case=ids, order_by="made_at")}
    mine = uow.find(Appointment, case=ids, person=person, order_by="recorded_at")
    appointments = {one.case: one for one in mine}
    today, calendar, rows = desk.today(), desk.calendar(uow), []
    for case in uow.find(Case, id=ids, order_by="reference"):
        times = Timeline.of(one for one in facts if one.case == case.id)
        clock, decision = c5(times, case.rule_set, today, calendar), decisions.get(case.id)
        if case.state is not CaseState.DESTROYED and (decision or clock.is_open):
            to_sign = _free_seat(decision, appointments.get(case.id), uow) is not None
            rows.append(Listed(case, clock, decision, to_sign))
    return sorted(rows, key=_urgency)


def _urgency(row: Listed) -> tuple[bool, date]:
    due_on = row.clock.due.due_on if row.clock.due and row.clock.is_open else date.max
    return not (row.to_sign or row.clock.is_open), due_on


def _free_seat(
    decision: Decision | None,
    appointment: Appointment | None,
    uow: UnitOfWork,
    desk: Desk | None = None,
) -> CaseSeat | None:
    """The seat of an appointment, if an open decision still waits for it."""
    if decision is None or appointment is None or decision.state is not DecisionState.OPEN:
        return None
    signatures = seats.signatures_on(decision, uow)
    taken = {one.seat_code for one in signatures if one.takes_seat}
    free = (one for one in seats.seats_of(decision.case, uow, desk) if one.value not in taken)
    return next((one for one in free if one.value == appointment.seat_code), None)


@dataclass(frozen=True, slots=True)
class ShownSeat:
    """A seat with its last signature; ``reason`` and ``marks`` are those of a dissent."""

    seat: CaseSeat
    signature: Signature | None
    reason: str = ""
    marks: tuple[Mark, ...] = ()


@dataclass(frozen=True, slots=True)
class ShownDecision:
    """The current version. ``left`` is whether its pack was sent, in whatever way.

    ``newer_review`` is whether the case has another rapid review document than the one it takes.
    """

    decision: Decision
    content: Content
    marks: tuple[Mark, ...]
    review: Annex | None
    newer_review: bool
    annexes: tuple[Annex, ...]
    seats: tuple[ShownSeat, ...]
    my_seat: CaseSeat | None
    left: bool


def shown_decision(
    case: str, person: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> ShownDecision | None:
    """The case's decision as a person sees it; what is opened for that is on the log."""
    decision = current_decision(case, uow)
    if decision is None:
        return None
    content = content_of(current_version(decision, uow), by=by, purpose="read-decision", desk=desk)
    marks = marks_on(decision, uow)
    annexes = annexes_of(content.annexes, uow)
    review = annexes.pop(0) if content.review_document else None
    return ShownDecision(
        decision,
        content,
        marks=tuple(marks.get(version_id(decision.id, decision.version), ())),
        review=review,
        newer_review=not content.rapid_review
        and current_review(case, uow) not in {"", content.review_document},
        annexes=tuple(annexes),
        seats=_seats(decision, marks, by, uow, desk),
        my_seat=_free_seat(decision, seats.appointment_of(case, person, uow), uow, desk),
        left=_is_sent_for_notification(decision, timeline(case, uow)),
    )


def _is_sent_for_notification(decision: Decision, times: Timeline) -> bool:
    """Return whether the pack was sent for the notification that holds now, and not an earlier."""
    if decision.completed_at is None:
        return False
    facts = (times.last({FactKind.PANEL_SENT}), times.fact(FactKind.PANEL_RECEIVED))
    return any(
        one and (decision.receipt or one.recorded_at >= decision.completed_at) for one in facts
    )


def _seats(
    decision: Decision, marks: Mapping[str, list[Mark]], by: str, uow: UnitOfWork, desk: Desk
) -> tuple[ShownSeat, ...]:
    signatures = seats.signatures_on(decision, uow)
    last = seats.last_signatures(signatures)
    if decision.state is DecisionState.COMPLETE:
        signed_for = seats.seats_that_signed(decision.case, signatures, uow)
        asked = tuple(seats.open_body(one, desk) for one in signed_for)
    else:
        asked = seats.seats_of(decision.case, uow, desk)
    shown = []
    for seat in asked:
        one = last.get(seat.value)
        if one and one.dissents:
            reason = reason_of(one, Actor(by, "read-decision"), desk)
            shown.append(ShownSeat(seat, one, reason, tuple(marks.get(one.id, ()))))
        else:
            shown.append(ShownSeat(seat, one))
    return tuple(shown)
