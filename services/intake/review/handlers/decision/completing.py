"""What goes to the pack besides the signed text: its cover, and at the end the signatures."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime
from hashlib import sha256
from typing import Any

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import ClockCode
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import (
    Decision,
    DecisionState,
    DecisionVersion,
    Outcome,
    Signature,
    SignatureState,
    unsigned,
    version_id,
)
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.deadlines import clocks_of, keep_fact, load_facts, refresh, timeline
from services.intake.handlers.desk import Desk, service_actor
from services.intake.handlers.documents.naming import names_of
from services.intake.handlers.text_checks import begin_anew, is_clear
from services.intake.log_entries import log_made_again
from services.intake.people.handlers import directory
from services.intake.review.handlers.decision.lapsing import lapse_signatures
from services.intake.review.handlers.decision.pack_gaps import describe_for_panel, find_gaps
from services.intake.review.handlers.seats import (
    appointment_of,
    posts_of,
    seats_of,
    serving,
    signatures_on,
)
from services.intake.review.handlers.start.cases import read_cleared_reference, sin_reference
from services.intake.review.handlers.start.register_differences import list_differences
from shared.contracts.envelope import Event, canonical
from shared.domain.calendar import local_date
from shared.domain.errors import Conflict
from shared.domain.typed_text import IN_COVER, SEAT_BODY, SIGNATORY_POST, SIN_REFERENCE
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext

SIGNATURES_FORMAT = "lockgate-signatures/1"
_ON_THE_COVER = (SIN_REFERENCE.name, SEAT_BODY.name, SIGNATORY_POST.name)
_NO_REFERENCE = "not-given"


def reason_context(signature: Signature) -> ObjectContext:
    """What a dissent's reasons are bound to."""
    return ObjectContext(signature.case, signature.id, signature.version, "decision")


def reason_of(signature: Signature, actor: Actor, desk: Desk) -> str:
    """A dissent's reasons; the opening is on the log."""
    reason = desk.vault.read(signature.reason_object, reason_context(signature), actor)
    return str(json.loads(reason)["reason"])


def draft_pack(decision: Decision, uow: UnitOfWork, desk: Desk) -> None:
    """Let the pack of an open version be seen as it would leave, without signatures."""
    try:
        sin_reference(decision.case, uow)
    except Conflict:  # withdrawn meanwhile: nobody can sign, and no pack would leave
        return
    _announce("pack.drafted", decision, _seal(decision, (), uow, desk), uow)


def _find_awaited_checks(case: str, uow: UnitOfWork) -> list[TextCheck]:
    return uow.find(TextCheck, case=case, typed=_ON_THE_COVER, waiting=True, result_stands=False)


def _is_cover_ready(case: str, uow: UnitOfWork) -> bool:
    return not _find_awaited_checks(case, uow) and uow.get(Case, case).texts_submitted


def check_cover_anew(decision: Decision, uow: UnitOfWork, desk: Desk) -> None:
    """Ask again for each check that a signed decision waits for; without any, complete it."""
    for check in _find_awaited_checks(decision.case, uow):
        begin_anew(check, uow, desk)
    complete_if_signed(decision.id, uow, desk)


def settle_cover(case: str, check_id: str, uow: UnitOfWork, desk: Desk) -> None:
    """After a check or a correction: complete a decision that waited, or redraft its pack."""
    for decision in uow.find(Decision, case=case, state=DecisionState.OPEN):
        if not unsigned(seats_of(case, uow), signatures_on(decision, uow)):
            if not timeline(case, uow).withdrawal():
                complete_if_signed(decision.id, uow, desk)
        elif uow.count(TextCheck, id=check_id, typed=_ON_THE_COVER, waiting=False):
            draft_pack(decision, uow, desk)


def settle_differences(case: str, uow: UnitOfWork, desk: Desk) -> None:
    """After a change to the notification or the register: hold an unsent pack, or let it go."""
    if uow.count(Decision, case=case, state=DecisionState.COMPLETE):
        body = {"differs": bool(list_differences(case, uow, desk))}
        uow.emit("register.compared", case=case, aggregate=f"{case}.compared", body=body)
    settle_cover(case, "", uow, desk)


def complete_if_signed(decision_id: str, uow: UnitOfWork, desk: Desk) -> None:
    """Complete an open decision that every seat has signed, once its cover has been checked.

    One that is on hold stays open, as it does while the notification and the register disagree,
    unless its pack has gone another way.
    """
    # Up to 0.7.0, removing a signer left his signature standing.
    lapse_signatures(uow.get(Decision, decision_id).case, uow, desk)
    decision = uow.get(Decision, decision_id)
    signatures = signatures_on(decision, uow)
    if unsigned(seats_of(decision.case, uow), signatures) or not _is_cover_ready(
        decision.case, uow
    ):
        return
    standing = [one for one in signatures if one.state is SignatureState.SIGNED]
    signed_at = max(one.signed_at for one in standing)
    sending = _find_noted_sending(decision.case, signed_at, uow)
    if not sending and (decision.held_at or list_differences(decision.case, uow, desk)):
        return
    version = uow.get(DecisionVersion, version_id(decision.id, decision.version))
    sin_reference(decision.case, uow)
    # Whatever asks whether a pack has left looks for a sending after its decision's completion.
    completed_at = signed_at if sending else desk.clock.now()
    sealed = _seal(decision, standing, uow, desk)
    facts: dict[str, str | int] = {
        "actor": "intake",
        "decision": decision.id,
        "version": decision.version,
        "content_hash": decision.content_hash,
        "signatures": sealed,
    }
    log_made_again(
        f"completed-{version.id}", "decision-completed", decision.case, facts, desk.vault
    )
    complete = replace(decision, state=DecisionState.COMPLETE, held_at=None, signatures=sealed)
    uow.save(replace(complete, completed_at=completed_at))
    if sending:
        sent_at = sending.happened_at.isoformat()
        _announce("decision.completed-after-sending", decision, sealed, uow, sent_at=sent_at)
    else:
        _announce("decision.completed", decision, sealed, uow)
    if not decision.is_correction:
        _tell_the_clocks(version, signed_at, uow, desk)


def _find_noted_sending(case: str, signed_at: datetime, uow: UnitOfWork) -> ClockFact | None:
    """Return the manager's word that the pack went another way, if given since the signing."""
    for fact in reversed(load_facts(case, uow)):
        is_noted = fact.kind is FactKind.PANEL_SENT and fact.evidence.startswith("rec-")
        if is_noted and fact.recorded_at > signed_at:
            return fact
    return None


def keep_sent_signatures(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """Complete a decision again whose pack left before its stop was heard of.

    The Panel holds those signatures, so the record must show them. The manager can correct it.
    """
    decision = uow.get(Decision, event.body["decision"])
    of_this_version = decision.signatures.startswith(
        f"{version_id(decision.id, decision.version)}."
    )
    if decision.state is DecisionState.COMPLETE or not of_this_version:
        return
    context = ObjectContext(decision.case, decision.id, decision.version, "receipt")
    sealed = desk.vault.read(decision.signatures, context, service_actor("complete-decision"))
    sent = {signature["id"] for signature in json.loads(sealed)["signatures"]}
    for signature in signatures_on(decision, uow):
        state = SignatureState.SIGNED if signature.id in sent else SignatureState.LAPSED
        uow.save(replace(signature, state=state))
    signed_at = max(signature.signed_at for signature in uow.find(Signature, id=tuple(sent)))
    uow.save(replace(decision, state=DecisionState.COMPLETE, completed_at=signed_at, held_at=None))
    if not decision.is_correction:
        version = uow.get(DecisionVersion, version_id(decision.id, decision.version))
        _tell_the_clocks(version, signed_at, uow, desk)


def announce_completed(decision: Decision, uow: UnitOfWork) -> None:
    """Tell notification again of a complete decision; it makes one pack however often it hears."""
    _announce("decision.completed", decision, decision.signatures, uow)


def _announce(event: str, decision: Decision, sealed: str, uow: UnitOfWork, **more: str) -> None:
    version = uow.get(DecisionVersion, version_id(decision.id, decision.version))
    uow.emit(
        event,
        case=decision.case,
        aggregate=decision.id,
        body={
            "decision": decision.id,
            "version": decision.version,
            "object": version.object,
            "signatures": sealed,
            "content_hash": decision.content_hash,
            "sin_reference": IN_COVER,
            "annexes": list(version.annexes),
            **more,
        },
    )


def _seal(decision: Decision, standing: Sequence[Signature], uow: UnitOfWork, desk: Desk) -> str:
    """Seal cover and signatures as one object whose id follows what it holds."""
    holders = _holders(decision.case, standing, uow, desk)
    data = canonical(
        {
            "format": SIGNATURES_FORMAT,
            "decision": decision.id,
            "version": decision.version,
            "content_hash": decision.content_hash,
            "cover": _cover(decision, list(holders.values()), standing, uow, desk),
            "signatures": [_signature_json(one, desk) | holders[one.seat_code] for one in standing],
        }
    )
    context = ObjectContext(decision.case, decision.id, decision.version, "receipt")
    key = f"{version_id(decision.id, decision.version)}.sig.{sha256(data).hexdigest()[:16]}"
    purpose = "complete-decision" if standing else "draft-pack"
    return desk.vault.seal(key, context, [data], service_actor(purpose)).object


def _holders(
    case: str, standing: Sequence[Signature], uow: UnitOfWork, desk: Desk
) -> dict[str, dict[str, str]]:
    """By seat, who signed for it or else is first in line to."""
    signed = (appointment_of(case, one.person, uow) for one in standing)
    appointments = [*reversed(serving(case, uow, desk)), *filter(None, signed)]
    people = {one.seat_code: one.person for one in appointments}
    people |= {one.seat_code: one.person for one in standing}
    names = directory.names_of(set(people.values()), uow=uow, vault=desk.vault)
    posts = posts_of(
        [one for one in appointments if is_clear(SIGNATORY_POST, case, one.person, uow)], desk
    )
    return {
        seat.value: {
            "seat": seat.value,
            "body": (seat if is_clear(SEAT_BODY, case, seat.id, uow) else seat.partner).called,
            "name": names.get(people.get(seat.value, ""), ""),
            "post": posts.get(people.get(seat.value, ""), ""),
        }
        for seat in seats_of(case, uow, desk)
    }


def _cover(
    decision: Decision,
    seats: list[dict[str, str]],
    standing: Sequence[Signature],
    uow: UnitOfWork,
    desk: Desk,
) -> dict[str, Any]:
    case = uow.get(Case, decision.case)
    version = uow.get(DecisionVersion, version_id(decision.id, decision.version))
    names = names_of(version.annexes, uow)
    signed_on = max((local_date(one.signed_at) for one in standing), default=None)
    managers = directory.names_of(desk.staff.managers(case.id, uow), uow=uow, vault=desk.vault)
    # The days of the incident and of becoming aware identify a child: the notification has them.
    dates = (
        ("Notification sent", timeline(case.id, uow).on(FactKind.SIN_SENT)),
        ("Rapid review due", _due_on(case, uow, desk)),
        ("Signed by the partners", signed_on),
    )
    return {
        "case_reference": case.reference,
        "sin_reference": read_cleared_reference(case.id, uow, desk) or _NO_REFERENCE,
        "partnership": desk.partnership.name,
        "area": desk.partnership.area,
        "contact": f"{', '.join(sorted(managers.values()))}\n{desk.partnership.contact}".strip(),
        "gaps": describe_for_panel(find_gaps(version, uow, desk), desk.today()),
        "dates": [[words, day.isoformat()] for words, day in dates if day],
        "seats": seats,
        "annexes": {
            one: names[one].called if one in names else "Document" for one in version.annexes
        },
    }


def _due_on(case: Case, uow: UnitOfWork, desk: Desk) -> date | None:
    clock = next(one for one in clocks_of(case, uow, desk) if one.code is ClockCode.C5)
    return clock.due.due_on if clock.due else None


def _signature_json(one: Signature, desk: Desk) -> dict[str, object]:
    reason = reason_of(one, service_actor("complete-decision"), desk) if one.dissents else ""
    return {
        "id": one.id,
        "person": one.person,
        "signed_at": one.signed_at.isoformat(),
        "content_hash": one.content_hash,
        "dissents": one.dissents,
        "as_delegate": one.as_delegate,
        "log_index": one.log_index,
        "entry_hash": one.entry_hash,
        "reason": reason,
    }


def _tell_the_clocks(
    version: DecisionVersion, signed_at: datetime, uow: UnitOfWork, desk: Desk
) -> None:
    """A local review is commissioned, or one that an earlier decision commissioned is dropped."""
    either = (FactKind.LCSPR_DECIDED, FactKind.LCSPR_DROPPED)
    earlier = [fact for fact in load_facts(version.case, uow) if fact.kind in either]
    if version.outcome is Outcome.COMMISSION:
        kind = FactKind.LCSPR_DECIDED
    elif earlier and earlier[-1].kind is FactKind.LCSPR_DECIDED:
        kind = FactKind.LCSPR_DROPPED
    else:
        refresh(version.case, "signed", uow=uow, desk=desk)
        return
    now = desk.clock.now()
    # A decision is completed a second time after one of its signatures has lapsed.
    times = uow.count(ClockFact, case=version.case, evidence=version.decision)
    fact = ClockFact(
        id=f"fact-{version.decision}.{times + 1}" if times else f"fact-{version.decision}",
        case=version.case,
        kind=kind,
        happened_at=signed_at,
        recorded_at=now,
        recorded_by="intake",
        evidence=version.decision,
    )
    keep_fact(fact, uow=uow, desk=desk)
