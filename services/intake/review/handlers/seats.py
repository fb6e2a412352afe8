"""The seats of a case: one for each partner, and further ones where a case crosses borders."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from services.intake.domain.decision.decisions import (
    Appointment,
    CaseSeat,
    Decision,
    Seat,
    Signature,
    SignatureState,
    seat_code,
)
from services.intake.handlers.desk import Desk
from shared.domain.errors import Invalid
from shared.domain.typed_text import SEAT_BODY
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import open_unless_destroyed, seal_unless_destroyed

POST = "signatory-post"
"""The purpose under which an appointment's post is sealed."""


def seat_id(case: str, partner: Seat, number: int) -> str:
    """The key of one seat."""
    return f"{case}.{seat_code(partner, number)}"


def seats_of(case: str, uow: UnitOfWork, desk: Desk | None = None) -> tuple[CaseSeat, ...]:
    """Every seat that must sign, in the order of the partners; ``desk`` unseals their bodies."""
    return tuple(open_body(one, desk) if desk else one for one in seats_by_case([case], uow)[case])


def seal_body(seat: CaseSeat, desk: Desk) -> CaseSeat:
    """A seat as it is stored, with the name of its organisation sealed."""
    sealed = seal_unless_destroyed(seat.case, SEAT_BODY.name, seat.body, desk.vault)
    return replace(seat, body="", sealed_body=sealed) if seat.body else seat


def open_body(seat: CaseSeat, desk: Desk) -> CaseSeat:
    """A seat with the name of its organisation."""
    body = open_unless_destroyed(seat.case, SEAT_BODY.name, seat.sealed_body, desk.vault)
    return replace(seat, body=body, sealed_body=None) if body else seat


def seats_by_case(cases: Collection[str], uow: UnitOfWork) -> dict[str, tuple[CaseSeat, ...]]:
    """The seats of several cases, in one question to the database."""
    kept = uow.find(CaseSeat, case=tuple(cases), removed=False)
    return {case: _with_firsts(case, [one for one in kept if one.case == case]) for case in cases}


def _with_firsts(case: str, kept: Iterable[CaseSeat]) -> tuple[CaseSeat, ...]:
    firsts = (CaseSeat(seat_id(case, partner, 1), case, partner) for partner in Seat)
    seats = {one.id: one for one in (*firsts, *kept)}.values()
    return tuple(sorted(seats, key=lambda one: (list(Seat).index(one.partner), one.number)))


def seat_called(case: str, code: str, uow: UnitOfWork) -> CaseSeat:
    """The seat with this code; raises Invalid ``seat-unknown``."""
    for seat in seats_of(case, uow):
        if seat.value == code:
            return seat
    raise Invalid("seat-unknown", "Choose one of the seats of this case.")


def seats_that_signed(
    case: str, signatures: Iterable[Signature], uow: UnitOfWork
) -> tuple[CaseSeat, ...]:
    """The seats of a complete decision, whatever was added or removed since."""
    signed = {one.seat_code for one in signatures}
    ever = _with_firsts(case, uow.find(CaseSeat, case=case))
    return tuple(one for one in ever if one.value in signed)


def appointment_of(case: str, person: str, uow: UnitOfWork) -> Appointment | None:
    """The person's last appointment on the case."""
    found = uow.find(
        Appointment, case=case, person=person, order_by="recorded_at", descending=True, limit=1
    )
    return found[0] if found else None


def serving(case: str, uow: UnitOfWork, desk: Desk) -> list[Appointment]:
    """The appointments of those who are signatories now: the latest first, delegates last."""
    people = dict(desk.staff.signatories(case, uow))
    last = {one.person: one for one in uow.find(Appointment, case=case, order_by="recorded_at")}
    found = sorted(last.values(), key=lambda one: one.recorded_at, reverse=True)
    return sorted((one for one in found if one.person in people), key=lambda one: one.delegate)


def posts_of(appointments: Sequence[Appointment], desk: Desk) -> dict[str, str]:
    """By person, the post that their appointment on one case names, where it names one."""
    sealed = {one.person: one.sealed_post for one in appointments if one.sealed_post}
    opened = desk.open_texts(appointments[0].case, POST, list(sealed.values())) if sealed else []
    return dict(zip(sealed, opened, strict=True))


def signatures_on(decision: Decision, uow: UnitOfWork) -> list[Signature]:
    """The signatures on the current version, in order of signing."""
    order = ("signed_at", "log_index")  # the log orders two that share a time
    return uow.find(Signature, decision=decision.id, version=decision.version, order_by=order)


def last_signatures(signatures: Sequence[Signature]) -> dict[str, Signature]:
    """By the code of each seat its signature that stands, or else its last blocked dissent."""
    blocked = [signature for signature in signatures if signature.state is SignatureState.BLOCKED]
    standing = [signature for signature in signatures if signature.takes_seat]
    return {signature.seat_code: signature for signature in (*blocked, *standing)}


def ask_to_sign(decision: Decision, people: Collection[str], uow: UnitOfWork) -> None:
    """Tell these signatories that the current version waits for them."""
    uow.emit(
        "decision.opened-for-signature",
        case=decision.case,
        aggregate=decision.id,
        body={
            "decision": decision.id,
            "version": decision.version,
            "content_hash": decision.content_hash,
            "people": sorted(people),
        },
    )
