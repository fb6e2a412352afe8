"""Parallel proceedings can hold back what the family reads, or publication."""

from services.intake.domain.case_records import CaseRecord
from shared.ports.unit_of_work import UnitOfWork

PROCEEDINGS = "proceedings"
FAMILY, PUBLICATION, BOTH, NOTHING = "family", "publication", "both", "nothing"

_HELD = {
    FAMILY: "Parallel proceedings hold back anything new for the family.",
    PUBLICATION: "Parallel proceedings hold back publication.",
}


def holds(case: str, what: str, uow: UnitOfWork) -> str:
    """Why ``family`` or ``publication`` must wait, for staff; empty if it need not."""
    why = _HELD[what]
    held = uow.count(
        CaseRecord, case=case, record_kind=PROCEEDINGS, holds=True, outcome=(what, BOTH)
    )
    return f"{why} The manager lifts the hold under Parallel proceedings." if held else ""


def tell_storage(case: str, uow: UnitOfWork) -> None:
    """Say whether anything new may join a relative's release."""
    body = {"held": bool(holds(case, FAMILY, uow))}
    uow.emit("family-hold.changed", case=case, aggregate=f"{case}.family-hold", body=body)
