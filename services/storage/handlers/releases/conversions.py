"""Keeps which cases redaction could not convert after an upgrade. Their copies wait."""

from services.storage.domain.records import ConversionFact
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest


def on_conversion_told(event: Event, uow: UnitOfWork) -> None:
    """``conversion.failed`` and ``conversion.finished``: the later one holds, in any order."""
    heard = ConversionFact(event.case, event.type == "conversion.failed", event.sequence)
    keep_newest(heard, uow)
