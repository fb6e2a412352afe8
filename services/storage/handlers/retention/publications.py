"""A published review starts its case's time of retention, and keeps the case from destruction."""

from datetime import date

from services.storage.domain.records import CaseEnd, PublicationFact
from services.storage.domain.retention import PUBLISHER
from services.storage.handlers.retention.lifecycle import record_end
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_review_published(event: Event, uow: UnitOfWork, log: Log) -> None:
    """``review.published``: the case ended on that day; a second time changes nothing."""
    if uow.count(PublicationFact, id=event.case):
        return
    uow.add(PublicationFact(event.case, date.fromisoformat(event.body["keep_until"])))
    day = date.fromisoformat(event.body["published_on"])
    record_end(CaseEnd(event.case, "published", day, PUBLISHER), day, uow=uow, log=log)
