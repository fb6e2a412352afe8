"""Every seat signs one content hash; the last completes the decision and sends it on its way.

A dissent signs with reasons. The reasons leave with the pack, so they are checked for identifiers
like the decision itself: until cleared the signature is being checked, and if they are blocked the
same seat signs again in other words, or a second reader passes them. They may be blocked after they
were cleared, as long as a seat is missing: a name that was registered since is found then.
"""

from dataclasses import dataclass, replace
from datetime import date
from hashlib import sha256

from services.intake.domain.cases import check_text
from services.intake.domain.decision.decisions import (
    Appointment,
    Decision,
    DecisionState,
    Seat,
    Signature,
    SignatureState,
    check_cover_line,
    check_signable,
    check_valid,
    seat_code,
    unsigned,
    version_id,
)
from services.intake.handlers import text_checks
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.log_entries import log_made_again
from services.intake.notices import send_notice
from services.intake.review.handlers.decision.annexes import check_annexes, is_approved
from services.intake.review.handlers.decision.completing import (
    complete_if_signed,
    draft_pack,
    reason_context,
)
from services.intake.review.handlers.decision.decisions import (
    current_decision,
    current_version,
    decision_blocked,
)
from services.intake.review.handlers.decision.lapsing import lapse_signatures
from services.intake.review.handlers.seats import (
    POST,
    appointment_of,
    ask_to_sign,
    seat_called,
    seats_of,
    serving,
    signatures_on,
)
from services.intake.review.handlers.start.cases import sin_reference
from shared.contracts.envelope import canonical
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Refused
from shared.domain.ids import new_id
from shared.domain.typed_text import SIGNATORY_POST
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry


@dataclass(frozen=True, slots=True)
class Signing:
    """What a signatory says: which version they read, whether they dissent, and why.

    ``reauthenticated`` is the border's word that the person proved who they are just now. Raises
    Invalid ``reason-required`` for a dissent without reasons, before a code is used up for it.
    """

    decision: str
    version: int
    content_hash: str
    person: str
    reauthenticated: bool
    dissents: bool = False
    reason: str = ""

    def __post_init__(self) -> None:
        """Check the reasons."""
        if self.dissents:
            _reason_json(self.reason)


def appoint(
    case: str,
    person: str,
    seat: Seat,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    delegate: bool = False,
    valid_until: date | None = None,
    number: int = 1,
    post: str = "",
) -> Appointment:
    """Let a person sign for a seat on a case, a delegate until a last day that is included.

    ``number`` says which of the partner's seats; ``post`` stands beside their name in the pack. A
    new appointment for the same person replaces the earlier one; both stay on record. Where a
    decision waits for the seat already, the person is told. Raises Conflict ``seat-held`` when the
    person already signs for another seat of the case; Invalid ``seat-unknown`` or ``post``.
    """
    open_case_record(case, uow)
    code = seat_called(case, seat_code(seat, number), uow).value
    post = check_cover_line(post, "post", "the post")
    held = appointment_of(case, person, uow)
    if held and held.seat_code in {one.value for one in seats_of(case, uow)} - {code}:
        raise Conflict("seat-held", "This person already signs for another partner.")
    # The role comes first: if it is refused, nothing of the appointment is kept or logged.
    desk.staff.grant(case, person, Role.SIGNATORY, seat.audience, by=by, uow=uow)
    appointment = Appointment(
        id=new_id("apt"),
        case=case,
        person=person,
        seat=seat,
        delegate=delegate,
        valid_from=desk.today(),
        valid_until=valid_until,
        recorded_by=by,
        recorded_at=desk.clock.now(),
        seat_number=number,
        sealed_post=desk.seal_text(case, POST, post) if post else None,
    )
    desk.vault.log(
        LogEntry(
            appointment.id,
            "signatory-appointed",
            case,
            {
                "actor": by,
                "person": person,
                "seat": code,
                "delegate": int(delegate),
                "until": str(valid_until or ""),
            },
        )
    )
    uow.add(appointment)
    text_checks.submit_text(SIGNATORY_POST, case, person, post, by=by, uow=uow, desk=desk)
    _ask_late(appointment, uow, desk)
    return appointment


def follow_removal(case: str, uow: UnitOfWork, desk: Desk) -> None:
    """After a signatory is removed: let his signature lapse, and take his name off the cover."""
    lapse_signatures(case, uow, desk)
    decision = current_decision(case, uow)
    if decision and decision.state is DecisionState.OPEN:
        uow.save(decision)  # His signature at the same time is told to try again.
        draft_pack(decision, uow, desk)


def _ask_late(appointment: Appointment, uow: UnitOfWork, desk: Desk) -> None:
    """Ask whoever is appointed after a decision was opened for signature."""
    decision = current_decision(appointment.case, uow)
    if decision is None or decision.state is not DecisionState.OPEN:
        return
    missing = unsigned(seats_of(decision.case, uow), signatures_on(decision, uow))
    if appointment.seat_code in {one.value for one in missing}:
        ask_to_sign(decision, [appointment.person], uow)
    draft_pack(decision, uow, desk)


def sign_decision(given: Signing, *, uow: UnitOfWork, desk: Desk) -> Signature:
    """Sign or dissent for the person's seat; the last seat completes the decision.

    Raises Refused ``sign-in-again``, ``not-a-signatory``, ``delegation-expired`` or
    ``delegation-not-yet``; Conflict ``decision-not-open``, ``decision-changed``, ``seat-signed``,
    ``notification-unrecorded`` or ``review-not-approved``; Invalid ``annex-unknown`` for an annex
    that was taken back.
    """
    decision = uow.get(Decision, given.decision)
    appointment = _entitled(decision, given, uow, desk)
    check_signable(decision, given.version, given.content_hash)
    sin_reference(decision.case, uow)
    version = current_version(decision, uow)
    check_annexes(decision.case, version.annexes, uow)
    if version.review_document and not is_approved(version.review_document, uow):
        raise Conflict(
            "review-not-approved", "The Panel's copy of the rapid review must be approved again."
        )
    voided = _voided(decision, appointment.seat_code, uow)
    uow.save(decision)  # of two signatures at once one waits here, before it is on the log
    signature = _make(decision, appointment, given, voided, desk)
    uow.add(signature)
    if signature.state is SignatureState.CHECKING:
        body = reasons_to_check(signature, given.reason)
        uow.emit("decision.prepared", case=signature.case, aggregate=signature.id, body=body)
    else:
        _count(signature, uow, desk)
    return signature


def _entitled(decision: Decision, given: Signing, uow: UnitOfWork, desk: Desk) -> Appointment:
    if not given.reauthenticated:
        raise Refused("sign-in-again", "Confirm that it is you, then sign.")
    appointment = appointment_of(decision.case, given.person, uow)
    people = dict(desk.staff.signatories(decision.case, uow))
    seats = {one.value for one in seats_of(decision.case, uow)}
    if appointment is None or given.person not in people or appointment.seat_code not in seats:
        raise Refused("not-a-signatory", "You do not sign for a partner on this case.")
    check_valid(appointment, desk.today())
    return appointment


def _voided(decision: Decision, seat: str, uow: UnitOfWork) -> int:
    """How many of the seat's signatures are void; raises Conflict ``seat-signed`` if one is not."""
    earlier = [one for one in signatures_on(decision, uow) if one.seat_code == seat]
    if any(one.takes_seat for one in earlier):
        raise Conflict("seat-signed", "Your partner agency has already signed this version.")
    return len(earlier)


def _make(
    decision: Decision, appointment: Appointment, given: Signing, voided: int, desk: Desk
) -> Signature:
    reasons = _reason_json(given.reason) if given.dissents else b""
    facts: dict[str, str | int] = {
        "actor": given.person,
        "decision": decision.id,
        "version": decision.version,
        "seat": appointment.seat_code,
        "content_hash": decision.content_hash,
        "dissents": int(given.dissents),
        "delegate": int(appointment.delegate),
    }
    # a seat whose signature no longer counts signs anew, perhaps with the same facts
    about = f"signed-{version_id(decision.id, decision.version)}-{appointment.seat_code}-{voided}"
    logged = log_made_again(about, "decision-signed", decision.case, facts, desk.vault)
    signature = Signature(
        id=new_id("sig"),
        decision=decision.id,
        case=decision.case,
        version=decision.version,
        seat=appointment.seat,
        person=given.person,
        signed_at=desk.clock.now(),
        content_hash=decision.content_hash,
        dissents=given.dissents,
        log_index=logged.index,
        entry_hash=logged.entry_hash,
        as_delegate=appointment.delegate,
        seat_number=appointment.seat_number,
    )
    return _with_reasons(signature, reasons, desk) if reasons else signature


def _with_reasons(signature: Signature, reasons: bytes, desk: Desk) -> Signature:
    sealed = desk.vault.seal(
        f"{signature.id}.reasons",
        reason_context(signature),
        [reasons],
        Actor(signature.person, "dissent"),
    )
    return replace(signature, state=SignatureState.CHECKING, reason_object=sealed.object)


def _reason_json(reason: str) -> bytes:
    return canonical({"reason": check_text(reason, "reason-required", "why you dissent")})


def reasons_to_check(signature: Signature, reason: str) -> dict[str, str | int]:
    """What redaction needs to find the reasons of a dissent."""
    return {
        "decision": signature.id,
        "version": signature.version,
        "object": signature.reason_object,
        "content_hash": sha256(_reason_json(reason)).hexdigest(),
    }


def dissent_cleared(signature_id: str, *, uow: UnitOfWork, desk: Desk) -> None:
    """Let a dissent count whose reasons hold no identifier, if its version is still the current."""
    signature = uow.get(Signature, signature_id)
    if signature.state is not SignatureState.CHECKING:
        return
    uow.save(replace(signature, state=SignatureState.SIGNED))
    decision = uow.get(Decision, signature.decision)
    if decision.version == signature.version and decision.state is DecisionState.OPEN:
        uow.save(decision)
        _count(replace(signature, state=SignatureState.SIGNED), uow, desk)


def dissent_blocked(signature_id: str, places: int, *, uow: UnitOfWork, desk: Desk) -> None:
    """Void a dissent whose reasons hold identifiers; the seat is asked to sign again.

    Once the decision is complete its signatures stand, and it is the decision that is blocked.
    """
    signature = uow.get(Signature, signature_id)
    if not signature.takes_seat:
        return
    decision = uow.get(Decision, signature.decision)
    if decision.state is DecisionState.COMPLETE:
        decision_blocked(decision.id, signature.version, places, uow=uow, desk=desk)
        return
    uow.save(replace(signature, state=SignatureState.BLOCKED))
    uow.save(decision)  # a last signature at the same time is told to try again
    if decision.version == signature.version and decision.state is DecisionState.OPEN:
        people = serving(decision.case, uow, desk)
        asked = [one.person for one in people if one.seat_code == signature.seat_code]
        ask_to_sign(decision, asked, uow)


def _count(signature: Signature, uow: UnitOfWork, desk: Desk) -> None:
    uow.emit(
        "decision.signed",
        case=signature.case,
        aggregate=signature.decision,
        body={
            "decision": signature.decision,
            "version": signature.version,
            "seat": signature.seat_code,
            "person": signature.person,
        },
    )
    complete_if_signed(signature.decision, uow, desk)
    head = uow.get(Decision, signature.decision)
    if head.held_at and not unsigned(seats_of(head.case, uow), signatures_on(head, uow)):
        send_notice("pack-on-hold", head.case, signature.id, uow, roles=(Role.MANAGER,))
