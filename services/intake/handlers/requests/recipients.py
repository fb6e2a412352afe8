"""Sending a request's links, and knowing who at the agency has been told of it."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from services.intake.domain.documents.uploads import Upload
from services.intake.domain.requests.asking import AgencyRequest, RequestEmail, RequestState
from services.intake.handlers.deadlines import return_clock
from services.intake.handlers.desk import Desk
from services.intake.people.guest import Guest
from services.intake.people.handlers import address_book, guest_links
from services.intake.people.handlers.guest_links import Details, MadeLink
from services.intake.people.ports import Desk as PeopleDesk
from services.intake.people.records import Person
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork


class RecipientState(StrEnum):
    """How far a request has reached one person."""

    OPENED = "opened"
    SENT = "sent"
    UNCONFIRMED = "unconfirmed"
    FAILED = "failed"
    JOINED_LATER = "joined-later"


@dataclass(frozen=True, slots=True)
class Recipient:
    """Somebody who can answer a request: by their account, or as a ``guest``."""

    person: str
    state: RecipientState
    guest: Guest | None


def send_link(
    request: AgencyRequest,
    who: Details,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    people: PeopleDesk,
) -> MadeLink:
    """Email a link with the request's due date. Raises as ``guest_links.for_officer``."""
    due = return_clock(request, desk.today(), desk.calendar(uow)).due
    due_on = due.due_on if due else None
    return guest_links.for_officer(request, who, by=by, uow=uow, desk=people, due_on=due_on)


def send_contact_links(
    requests: Sequence[AgencyRequest],
    shown: Collection[str],
    *,
    uow: UnitOfWork,
    desk: Desk,
    people: PeopleDesk,
) -> None:
    """Send links to the agencies' contacts, but only those whose ids the manager was ``shown``."""
    contacts = address_book.list_contacts([one.agency for one in requests], uow, people)
    for request in requests:
        for one in contacts[request.agency]:
            if one.needs_link and one.record.id in shown:
                who = one.who if people.texter else replace(one.who, mobile="")
                send_link(request, who, by=request.issued_by, uow=uow, desk=desk, people=people)


def on_request_emailed(event: Event, uow: UnitOfWork) -> None:
    """``request.emailed``: one email that was sent outweighs any failure, in whatever order."""
    request, person = event.body["request"], event.body["person"]
    note = RequestEmail(f"{request}/{person}", request, person, event.body["sent"])
    if not uow.count(RequestEmail, id=note.id):
        uow.add(note)
    elif note.sent:
        uow.save(note)


def list_recipients(
    requests: Sequence[AgencyRequest], uow: UnitOfWork
) -> dict[str, list[Recipient]]:
    """By request, its agency's records officers and the guests whose link was not stopped."""
    ids = tuple(one.id for one in requests)
    sent = {(one.request, one.person): one.sent for one in uow.find(RequestEmail, request=ids)}
    guests = uow.find(Guest, request=ids, revoked_at=None)
    people = uow.find(
        Person,
        agency=tuple({one.agency for one in requests}),
        active=True,
        sealed_under="directory",
    )

    def judge(request: str, person: str, guest: Guest | None, *, late: bool = False) -> Recipient:
        if guest and guest.entered_at:
            state = RecipientState.OPENED
        elif (request, person) in sent:
            state = RecipientState.SENT if sent[request, person] else RecipientState.FAILED
        else:
            state = RecipientState.JOINED_LATER if late else RecipientState.UNCONFIRMED
        return Recipient(person, state, guest)

    found = {
        request.id: [
            judge(request.id, one.id, None, late=one.added_at > request.issued_at)
            for one in people
            if one.agency == request.agency and Role.AGENCY_OFFICER in one.roles
        ]
        for request in requests
    }
    for one in guests:
        found[one.request].append(judge(one.request, one.id, one))
    return found


def find_untold(requests: Sequence[AgencyRequest], uow: UnitOfWork) -> list[str]:
    """The ids of the open requests with no email sent or on its way, and no sign of an answer."""
    missed = {RecipientState.FAILED, RecipientState.JOINED_LATER}
    waiting = [one for one in requests if one.state is RequestState.OPEN]
    return [
        request
        for request, recipients in (list_recipients(waiting, uow) if waiting else {}).items()
        if all(one.state in missed for one in recipients) and not uow.count(Upload, request=request)
    ]
