"""Hears whether a case allows reading with names. Until it has said so, it does not."""

from dataclasses import replace

from services.redaction.domain.recipients.case_reading import CaseReading
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_reading_chosen(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest choice, in any order; of two with one number the stricter holds."""
    names, number = event.body["names"], event.body["number"]
    known = uow.find(CaseReading, id=event.case)
    if not known:
        uow.add(CaseReading(event.case, names, number))
    elif (number, not names) > (known[0].number, not known[0].names):
        uow.save(replace(known[0], names=names, number=number))


def allows_names(case: str, uow: UnitOfWork) -> bool:
    """Whether the manager and the partners of a case read its documents with names."""
    return bool(uow.count(CaseReading, id=case, names=True))
