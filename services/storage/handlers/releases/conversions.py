"""Keeps which cases redaction could not convert after an upgrade. Their copies wait."""

from services.storage.domain.records import ConversionFact
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_conversion_told(event: Event, uow: UnitOfWork) -> None:
    """``conversion.failed`` and ``conversion.finished``: the later one holds, in any order."""
    heard = ConversionFact(event.case, event.type == "conversion.failed", event.sequence)
    known = uow.find(ConversionFact, id=event.case)
    if not known:
        uow.add(heard)
    elif heard.sequence > known[0].sequence:
        uow.save(heard)
