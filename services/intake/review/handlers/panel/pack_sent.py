"""The pack was sent, and the Panel acknowledged it: two facts, from Lockgate or from a person."""

from dataclasses import replace
from datetime import datetime

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import keep_fact, load_facts
from services.intake.handlers.desk import Desk
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_pack_sent(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``panel.pack-sent``: the mail server took the pack. The same pack again changes nothing."""
    fact = ClockFact(
        id=f"fact-sent-{event.body['pack']}",
        case=event.case,
        kind=FactKind.PANEL_SENT,
        happened_at=datetime.fromisoformat(event.body["sent_at"]),
        recorded_at=desk.clock.now(),
        recorded_by="notification",
        evidence=event.body["pack"],
    )
    keep_report(fact, uow, desk)


def on_pack_rehearsed(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``panel.pack-rehearsed``: the Panel does not have the pack, so its deadline runs again."""
    if uow.get(Case, event.case).state is CaseState.DESTROYED:
        return
    fact = ClockFact(
        id=f"fact-rehearsed-{event.body['pack']}",
        case=event.case,
        kind=FactKind.PACK_REHEARSED,
        happened_at=datetime.fromisoformat(event.body["at"]),
        recorded_at=desk.clock.now(),
        recorded_by="notification",
        evidence=event.body["pack"],
    )
    keep_report(fact, uow, desk)
    settle_receipt(event.body["decision"], event.body["pack"], uow)


def keep_report(fact: ClockFact, uow: UnitOfWork, desk: Desk) -> None:
    """Keep what notification reports of a pack, unless that very report is on record.

    A pack can leave twice, in practice and then for real, so another time is another fact.
    """
    recorded = uow.find(ClockFact, case=fact.case)
    of_this_pack = [known for known in recorded if known.id.partition(".")[0] == fact.id]
    if any(known.happened_at == fact.happened_at for known in of_this_pack):
        return
    if of_this_pack:
        fact = replace(fact, id=f"{fact.id}.{len(of_this_pack) + 1}")
    keep_fact(fact, uow=uow, desk=desk)


def settle_receipt(decision_id: str, pack: str, uow: UnitOfWork) -> None:
    """Give a decision the receipt of its pack, and take away one that was only practice."""
    decision = uow.get(Decision, decision_id)
    facts = load_facts(decision.case, uow)
    real = [fact for fact in facts if fact.kind is FactKind.PANEL_RECEIVED]
    receipts = [fact.evidence for fact in real if pack in fact.id]
    # The manager's note of an acknowledgement stands in for a receipt.
    receipts += [fact.evidence for fact in real if fact.evidence == decision.receipt]
    uow.save(replace(decision, receipt=receipts[0] if receipts else ""))


def note_pack(case: str, at: str, uow: UnitOfWork, *, acknowledgement: str = "") -> None:
    """Tell notification that the last signed pack went another way, or was acknowledged.

    ``acknowledgement`` is the id of its record, which stands for the Panel's receipt. A review that
    was never signed here has no pack.
    """
    for decision in uow.find(
        Decision,
        case=case,
        state=DecisionState.COMPLETE,
        order_by="made_at",
        descending=True,
        limit=1,
    ):
        if acknowledgement and not decision.receipt:
            uow.save(replace(decision, receipt=acknowledgement))
        uow.emit(
            "panel.pack-noted",
            case=case,
            aggregate=decision.id,
            body={
                "decision": decision.id,
                "version": decision.version,
                "acknowledged": bool(acknowledgement),
                "at": at,
            },
        )


def take_back_note(record: CaseRecord, at: Recording) -> None:
    """After a record of sending or acknowledging is taken back, say what is left of each pack.

    A record is about the pack that was the newest when it was made.
    """
    signed = at.uow.find(Decision, case=at.case, state=DecisionState.COMPLETE, order_by="made_at")
    for decision in signed:
        if decision.receipt == record.id:
            at.uow.save(replace(decision, receipt=""))
    noted = [one for one in signed if one.completed_at and one.completed_at <= record.recorded_at]
    if noted:
        announce_notes(noted[-1], at.uow)


def announce_notes(decision: Decision, uow: UnitOfWork) -> None:
    """Tell notification what the manager's records say of a pack. If unsent, it waits for her."""
    noted: dict[FactKind, str] = {}
    for fact in load_facts(decision.case, uow):
        is_since_signing = decision.completed_at and fact.recorded_at >= decision.completed_at
        if is_since_signing and fact.evidence.startswith("rec-"):
            noted[fact.kind] = fact.happened_at.isoformat()
    body = {
        "decision": decision.id,
        "version": decision.version,
        "sent_at": noted.get(FactKind.PANEL_SENT),
        "acknowledged_at": noted.get(FactKind.PANEL_RECEIVED),
    }
    uow.emit("panel.note-taken-back", case=decision.case, aggregate=decision.id, body=body)
