"""Adding, naming and removing the seats of a case."""

from dataclasses import replace

from services.intake.domain.decision.decisions import (
    CaseSeat,
    DecisionState,
    Seat,
    check_cover_line,
)
from services.intake.handlers import text_checks
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.people.handlers import directory
from services.intake.review.handlers.decision.completing import draft_pack
from services.intake.review.handlers.decision.decisions import current_decision
from services.intake.review.handlers.decision.lapsing import would_lapse
from services.intake.review.handlers.seats import (
    seal_body,
    seat_called,
    seat_id,
    seats_of,
    serving,
    signatures_on,
)
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.domain.typed_text import SEAT_BODY
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

MAX_SEATS = 12


def add_seat(
    case: str, partner: Seat, body: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> CaseSeat:
    """Give another body a seat: no decision is complete without it from now on.

    Raises Invalid ``seat-body`` for a name that is missing or taken, and ``seats-many``.
    """
    open_case_record(case, uow)
    if len(seats_of(case, uow)) >= MAX_SEATS:
        raise Invalid("seats-many", f"A case has at most {MAX_SEATS} partners.", limit=MAX_SEATS)
    ever = uow.find(CaseSeat, case=case, partner=partner)
    number = max((one.number for one in ever), default=1) + 1
    seat = _named(CaseSeat(seat_id(case, partner, number), case, partner, number), body, uow, desk)
    _keep(seat, "seat-added", by, uow, desk)
    return seat


def name_seat(case: str, code: str, body: str, *, by: str, uow: UnitOfWork, desk: Desk) -> CaseSeat:
    """Say which body holds a seat; raises Invalid ``seat-unknown`` or ``seat-body``."""
    open_case_record(case, uow)
    seat = _named(seat_called(case, code, uow), body, uow, desk)
    _keep(seat, "seat-named", by, uow, desk)
    return seat


def remove_seat(case: str, code: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Take a further seat away; those who signed for it lose their role on the case.

    Raises Invalid ``seat-unknown``; Conflict ``seat-statutory`` for a partner's first seat, and
    ``signing-begun`` from the first signature until the pack has left: nobody gets round a partner
    who will not sign.
    """
    open_case_record(case, uow)
    seat = seat_called(case, code, uow)
    if seat.number == 1:
        raise Conflict("seat-statutory", "The three safeguarding partners cannot be removed.")
    decision = current_decision(case, uow)
    if decision and decision.state is not DecisionState.COMPLETE and signatures_on(decision, uow):
        raise Conflict(
            "signing-begun",
            "Partners have begun to sign. Save a new version of the decision first.",
        )
    leaving = {one.person for one in serving(case, uow, desk) if one.seat_code == code}
    if any(would_lapse(case, person, uow) for person in leaving):
        # Otherwise the pack would be made again, and leave without this partner's dissent.
        raise Conflict(
            "signing-begun",
            "This partner has signed a decision whose pack has not been sent. You can remove the "
            "partner once it has been.",
        )
    for one in directory.members_of(case, uow=uow, role=Role.SIGNATORY):
        if one.person in leaving:
            directory.revoke(one.id, uow=uow, vault=desk.vault, clock=desk.clock, by=by)
    _keep(replace(seat, removed=True), "seat-removed", by, uow, desk)


def _named(seat: CaseSeat, untrusted: str, uow: UnitOfWork, desk: Desk) -> CaseSeat:
    body = check_cover_line(untrusted, "seat-body", "the name of the organisation")
    if not body:
        raise Invalid("seat-body", "Enter the name of the organisation.")
    others = (one for one in seats_of(seat.case, uow, desk) if one.id != seat.id)
    if any(one.body.casefold() == body.casefold() for one in others):
        raise Invalid("seat-body", "This organisation is already a partner on this case.")
    return replace(seat, body=body)


def _keep(seat: CaseSeat, kind: str, by: str, uow: UnitOfWork, desk: Desk) -> None:
    desk.vault.log(LogEntry(new_id("fact"), kind, seat.case, {"actor": by, "seat": seat.value}))
    (uow.save if uow.count(CaseSeat, id=seat.id) else uow.add)(seal_body(seat, desk))
    body = "" if seat.removed else seat.body
    text_checks.submit_text(SEAT_BODY, seat.case, seat.id, body, by=by, uow=uow, desk=desk)
    decision = current_decision(seat.case, uow)
    if decision and decision.state is DecisionState.OPEN:
        uow.save(decision)  # a last signature at the same time is told to try again
        draft_pack(decision, uow, desk)
