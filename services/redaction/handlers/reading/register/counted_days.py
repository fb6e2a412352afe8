"""Fixes the choice between exact dates and days from the incident, once a copy depends on it.

Somebody who has read an event both ways can work out the day of the incident, and so all the days.
"""

from services.redaction.domain.recipients.policy import PACK_READERS, switches_counting
from services.redaction.domain.records import CaseRegister, Edition
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.documents.recipients.record_dates import apply_to_pack
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork


def has_pack_copies(case: str, uow: UnitOfWork) -> bool:
    """Return whether a copy was ever approved for the Panel or the partners."""
    return bool(uow.count(Edition, case=case, audience=sorted(map(str, PACK_READERS))))


def check_counting(
    case_record: CaseRegister, before: Register, after: Register, uow: UnitOfWork
) -> None:
    """Raise Conflict ``dates-fixed`` for a register that changes the choice too late."""
    is_switched = switches_counting(
        apply_to_pack(before, case_record), apply_to_pack(after, case_record)
    )
    if is_switched and has_pack_copies(case_record.id, uow):
        raise Conflict(
            "dates-fixed",
            "A copy has been approved for the Panel or the partners, so you cannot change between "
            "exact dates and days from the incident. You can still give them both the month and "
            "year, or the season only.",
        )
