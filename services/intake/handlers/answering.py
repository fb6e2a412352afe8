"""Who answers a request: the agency's records officers, and guests with a link to it."""

from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers.desk import Desk
from services.intake.people.guest import Guest
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork


def officers_for(request: AgencyRequest, uow: UnitOfWork, desk: Desk) -> tuple[str, ...]:
    """Everybody at the agency who is told about this request."""
    if not request.is_known_to_agency:
        return ()
    now = desk.clock.now()
    guests = (one.id for one in uow.find(Guest, request=request.id) if one.lives(now))
    return (*desk.staff.officers(request.agency, uow), *guests)


def list_senders(file: Upload | Document, uow: UnitOfWork, desk: Desk) -> tuple[str, ...]:
    """Return everybody at an agency who is told about this file.

    Nobody is told about a file that was brought in: its agency did not send it.
    """
    if file.is_brought_in or not file.request:
        return ()
    return officers_for(uow.get(AgencyRequest, file.request), uow, desk)


def check_guest_replaces(person: str, replaces: str, uow: UnitOfWork) -> None:
    """Raises Invalid ``replaces-unknown`` when a guest names a document of another request."""
    for guest in uow.find(Guest, id=person) if replaces else ():
        if not uow.count(Document, id=replaces, request=guest.request):
            raise Invalid("replaces-unknown", "Choose a document that you sent for this case.")
