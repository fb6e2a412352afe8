"""What intake hears from the other services, and from a restore."""

from datetime import timedelta

from shared.contracts.envelope import Event
from shared.records.restore_holds import HoldKind, RestoreHold
from tests.builders.intake.room import START


def hold_after_restore(at):
    """What a restore leaves behind."""
    with at.unit() as uow:
        uow.add(RestoreHold("hold-1", HoldKind.PUBLICATION, at.case, at.case, at.clock.now()))


def event(event_type, case, body, minutes=0, aggregate="x"):
    """An event of another room, so many minutes after the start."""
    return Event(
        id=f"evt-{event_type}-{minutes}",
        type=event_type,
        version=1,
        producer="redaction",
        occurred_at=START + timedelta(minutes=minutes),
        case=case,
        aggregate=aggregate,
        sequence=1,
        body=body,
    )
