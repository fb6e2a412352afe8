"""Chronologies as the front desk knows them, and what redaction is told once a case has one."""

from services.intake.domain.documents.accepted import Document, DocumentState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.people.records import Agency
from shared.contracts.envelope import Event
from shared.domain.organisations.public_services import answered_for
from shared.ports.unit_of_work import UnitOfWork
from shared.records import chronologies


def on_chronology_read(event: Event, uow: UnitOfWork) -> None:
    """Note what was found in a document."""
    chronologies.on_chronology_read(event, uow)
    tell_who_was_asked(event.case, uow)


def tell_who_was_asked(case: str, uow: UnitOfWork) -> None:
    """Say which services were asked; to be called after a request was made or taken back."""
    if not uow.count(chronologies.ChronologyFact, case=case):
        return
    requests = uow.find(AgencyRequest, case=case)
    asked = tuple(one.agency for one in requests if one.state is not RequestState.CANCELLED)
    agencies = uow.find(Agency, id=asked) if asked else []
    body = {"services": answered_for((one.kind, one.name) for one in agencies)}
    uow.emit("services.asked", case=case, aggregate=f"{case}.asked", body=body)


def waiting_for_confirmation(case: str, uow: UnitOfWork) -> int:
    """How many documents in force hold a chronology whose columns nobody has confirmed."""
    found = uow.find(chronologies.ChronologyFact, case=case, confirmed=False)
    waiting = tuple(one.id for one in found)
    return uow.count(Document, id=waiting, state=DocumentState.ACCEPTED) if waiting else 0
