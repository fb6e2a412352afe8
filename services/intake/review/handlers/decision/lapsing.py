"""Until the pack leaves, a signature lapses if a manager removes its signer from the case.

Which signatures lapse follows from the case's roles. It is then stored, because the pack that was
made with them must be stopped, and because giving the role back must not revive them.
"""

from dataclasses import replace

from services.intake.domain.deadlines.facts import WITH_THE_PANEL, FactKind
from services.intake.domain.decision.decisions import (
    Decision,
    DecisionState,
    Signature,
    SignatureState,
)
from services.intake.handlers.deadlines import load_facts, refresh, take_back_fact
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.log_entries import log_made_again
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.seats import ask_to_sign, serving, signatures_on
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork

_DECIDED = (FactKind.LCSPR_DECIDED, FactKind.LCSPR_DROPPED)


def _has_left(decision: Decision, uow: UnitOfWork) -> bool:
    """Return whether a decision's pack was sent to the Panel, in whatever way."""
    if decision.completed_at is None:
        return False
    if decision.receipt:
        return True
    facts = load_facts(decision.case, uow)
    sendings = [fact for fact in facts if fact.kind in WITH_THE_PANEL]
    return any(
        sending.recorded_at >= decision.completed_at and not sending.is_from_elsewhere
        for sending in sendings
    )


def list_unsent_decisions(case: str, uow: UnitOfWork) -> list[Decision]:
    """Return the decisions whose pack may still leave, the newest first.

    A signed decision's pack can leave while the next decision is being written.
    """
    unsent = []
    for decision in uow.find(Decision, case=case, order_by="made_at", descending=True):
        if not _has_left(decision, uow):
            unsent.append(decision)
        if decision.state is DecisionState.COMPLETE:
            break  # Its pack has replaced every earlier one.
    return unsent


def would_lapse(case: str, person: str, uow: UnitOfWork) -> bool:
    """Return whether removing this signatory would make a signature lapse."""
    return any(
        signature.person == person and signature.takes_seat
        for decision in list_unsent_decisions(case, uow)
        for signature in signatures_on(decision, uow)
    )


def lapse_signatures(case: str, uow: UnitOfWork, desk: Desk) -> bool:
    """Let the signatures of removed signers lapse, and ask their seats again.

    Returns whether any did.
    """
    has_lapsed = False
    for decision in list_unsent_decisions(case, uow):
        lapsing = [
            signature
            for signature in signatures_on(decision, uow)
            if signature.state is not SignatureState.LAPSED and _is_signer_removed(signature, uow)
        ]
        if lapsing:
            _lapse(decision, lapsing, uow, desk)
            has_lapsed = True
    return has_lapsed


def _is_signer_removed(signature: Signature, uow: UnitOfWork) -> bool:
    roles = uow.find(
        CaseMembership, case=signature.case, person=signature.person, role=Role.SIGNATORY.value
    )
    held_then = [
        role
        for role in roles
        if role.granted_at <= signature.signed_at <= (role.revoked_at or signature.signed_at)
    ]
    # Lockgate itself ends a deputy's role with the leave. She had the right to sign when she did.
    removed = [role for role in held_then if role.revoked_at and role.revoked_by != SERVICE]
    return bool(removed) and removed == held_then


def _lapse(decision: Decision, lapsing: list[Signature], uow: UnitOfWork, desk: Desk) -> None:
    for signature in lapsing:
        uow.save(replace(signature, state=SignatureState.LAPSED))
        facts = {"decision": decision.id, "person": signature.person, "seat": signature.seat_code}
        log_made_again(
            f"lapsed-{signature.id}", "signature-lapsed", decision.case, facts, desk.vault
        )
    if decision.state is DecisionState.COMPLETE:
        _reopen(decision, uow, desk)
    else:
        uow.save(decision)  # A last signature at the same time is told to try again.
    if uow.get(Decision, decision.id).state is DecisionState.OPEN:
        taken = {kept.seat_code for kept in signatures_on(decision, uow) if kept.takes_seat}
        freed = {signature.seat_code for signature in lapsing} - taken
        signatories = serving(decision.case, uow, desk)
        asked = [signatory.person for signatory in signatories if signatory.seat_code in freed]
        ask_to_sign(decision, asked, uow)


def _reopen(decision: Decision, uow: UnitOfWork, desk: Desk) -> None:
    """Stop a complete decision's pack, and take back what the decision did to the deadlines."""
    case = decision.case
    newest = uow.find(Decision, case=case, order_by="made_at", descending=True, limit=1)[0]
    if newest.id != decision.id:
        state = DecisionState.DRAFT  # The partners sign the newer decision instead.
    elif decision.blocked_places:
        state = DecisionState.BLOCKED
    else:
        state = DecisionState.OPEN
    uow.save(replace(decision, state=state, completed_at=None))
    body = {"signatures": decision.signatures}
    uow.emit("signatures.lapsed", case=case, aggregate=decision.id, body=body)
    for fact in load_facts(case, uow):
        if fact.kind in _DECIDED and fact.evidence == decision.id:
            take_back_fact(fact, "A signature lapsed.", by=SERVICE, uow=uow, desk=desk)
    refresh(case, "signature-lapsed", uow=uow, desk=desk)
