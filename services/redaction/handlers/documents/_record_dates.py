"""Says where relatives read dates and ages as written: in the agencies' records of a new case.

A register as it is opened gives relatives months and bands. Only these functions change that, so
a route that does not call them shows less, never more.
"""

from __future__ import annotations

from dataclasses import replace

from services.redaction.domain.records import CaseRegister, Item
from services.redaction.domain.register import Register
from services.redaction.handlers.documents.own_papers import is_paper_file
from shared.ports.unit_of_work import UnitOfWork


def apply_to_records(register: Register, case_record: CaseRegister) -> Register:
    """Return the register as it applies to the agencies' records of a case."""
    return replace(register, dates_as_written=bool(case_record.dates_as_written))


def apply_to_file(register: Register, item: Item, uow: UnitOfWork) -> Register:
    """Return the register as it applies to one file, which may be a paper of the partnership."""
    if is_paper_file(item, uow):
        return replace(register, dates_as_written=False)
    return apply_to_records(register, uow.get(CaseRegister, item.case))
