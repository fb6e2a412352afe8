"""The manager's hold, which keeps the last signature from sending the pack."""

from dataclasses import replace

from services.intake.domain.decision.decisions import Decision, DecisionState, unsigned
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.decision.annexes import check_annexes
from services.intake.review.handlers.decision.completing import complete_if_signed
from services.intake.review.handlers.decision.decisions import current_version
from services.intake.review.handlers.seats import seats_of, signatures_on
from services.intake.review.handlers.start.cases import sin_reference
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


def set_hold(decision_id: str, *, held: bool, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Put the pack on hold, or lift the hold, which completes a decision that all have signed.

    A hold outlasts edits and stops no clock. Raises Conflict ``decision-complete`` when it comes
    too late; on sending, Invalid ``annex-unknown`` or Conflict ``notification-unrecorded``.
    """
    decision = uow.get(Decision, decision_id)
    open_case_record(decision.case, uow)
    if held == (decision.held_at is not None):
        return
    if decision.state is DecisionState.COMPLETE:
        raise Conflict(
            "decision-complete",
            "Every partner has signed, so it is too late for a hold. You can send a correction "
            "once the pack has been sent.",
        )
    missing = unsigned(seats_of(decision.case, uow), signatures_on(decision, uow))
    sends = not held and decision.state is DecisionState.OPEN and not missing
    if sends:
        sin_reference(decision.case, uow)
        check_annexes(decision.case, current_version(decision, uow).annexes, uow)
    # Every signature saves this row too, so of a hold and the last signature one must retry.
    uow.save(replace(decision, held_at=desk.clock.now() if held else None))
    kind = "pack-put-on-hold" if held else "pack-hold-lifted"
    facts = {"actor": by, "decision": decision.id}
    desk.vault.log(LogEntry(new_id("fact"), kind, decision.case, facts))
    if sends:
        complete_if_signed(decision.id, uow, desk)
