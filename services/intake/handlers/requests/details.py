"""Who a request is about, whom to ask about it, and the identity sheet that the agency reads."""

from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.case_records import MAX_LINE
from services.intake.domain.register_people import RegisteredPerson, RegisterNote
from services.intake.domain.requests.asking import AgencyRequest, RequestDetails
from services.intake.handlers import text_checks
from services.intake.handlers.desk import Desk
from services.intake.handlers.doubted_children import list_doubted_labels
from services.intake.handlers.register_people import people_of
from services.intake.handlers.requests.agency_forms import accepted_forms
from services.intake.handlers.requests.awaited import is_awaited
from services.intake.register_labels import labels_of
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.domain.typed_text import REQUEST_CONTACT
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Facts, LogEntry

CONTACT = "request-contact"


@dataclass(frozen=True, slots=True)
class Details:
    """Labels of the register, a contact in the manager's words, and ids of uploaded forms."""

    people: tuple[str, ...] = ()
    contact: str = ""
    forms: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class IdentitySheet:
    """Who is asked about. ``gone`` are labels that were lost or put in doubt since."""

    people: tuple[RegisteredPerson, ...] = ()
    gone: tuple[str, ...] = ()
    changed_at: datetime | None = None


def check_details(case: str, given: Details, uow: UnitOfWork) -> None:
    """Raises Invalid ``request-people``, ``request-contact`` or ``request-forms``."""
    if not set(given.people) <= set(labels_of(case, uow)):
        raise Invalid("request-people", "Choose people who are on the register.")
    if len(given.contact) > MAX_LINE:
        raise Invalid("request-contact", f"Shorten the contact to {MAX_LINE} characters.")
    if not set(given.forms) <= {one.id for one in accepted_forms(case, uow)}:
        raise Invalid("request-forms", "Choose forms that were accepted for this case.")


def check_people_belong(case: str, given: Details, uow: UnitOfWork, desk: Desk) -> None:
    """Raise Invalid ``request-people`` for a reopened duplicate's child who may not belong here."""
    if list_doubted_labels(case, uow, desk).intersection(given.people):
        raise Invalid("request-people", "Choose people who belong to this case.")


def keep_details(
    request: AgencyRequest, given: Details, *, by: str, uow: UnitOfWork, desk: Desk
) -> None:
    """Keep details that were checked, in place of earlier ones, and put that on the log."""
    kept = RequestDetails(
        request.id,
        request.case,
        tuple(dict.fromkeys(given.people)),
        desk.seal_text(request.case, CONTACT, given.contact.strip()),
        tuple(dict.fromkeys(given.forms)),
    )
    facts: Facts = {
        "actor": by,
        "request": request.id,
        "people": len(kept.people),
        "forms": len(kept.forms),
    }
    desk.vault.log(LogEntry(new_id("log"), "request-details-set", request.case, facts))
    text_checks.submit_text(
        REQUEST_CONTACT, request.case, request.id, given.contact.strip(), by=by, uow=uow, desk=desk
    )
    if uow.count(RequestDetails, id=request.id):
        uow.save(kept)
    else:
        uow.add(kept)


def details_of(request: AgencyRequest, uow: UnitOfWork, desk: Desk) -> Details:
    """What was kept; nothing for a request that was made with a letter alone."""
    for kept in uow.find(RequestDetails, id=request.id):
        contact = desk.open_text(request.case, CONTACT, kept.sealed_contact)
        return Details(kept.people, contact, kept.forms)
    return Details()


def open_identity_sheet(
    request: AgencyRequest, *, by: str, uow: UnitOfWork, desk: Desk
) -> IdentitySheet:
    """Who is asked about, as the register has them now. Every opening is on the log.

    Raises Conflict ``request-closed`` once nobody waits for the answer.
    """
    if not is_awaited(request, uow):
        raise Conflict("request-closed", "This request is closed. You cannot see who it is about.")
    asked = [label for kept in uow.find(RequestDetails, id=request.id) for label in kept.people]
    if not asked:
        return IdentitySheet()
    note = uow.get(RegisterNote, request.case)
    everybody = people_of(request.case, Actor(by, "identity-sheet"), uow=uow, desk=desk)
    doubted = list_doubted_labels(request.case, uow, desk)
    people = tuple(one for one in everybody if one.label in set(asked) - doubted)
    facts: Facts = {
        "actor": by,
        "request": request.id,
        "agency": request.agency,
        "people": len(people),
        "version": note.version,
    }
    desk.vault.log(LogEntry(new_id("log"), "identity-sheet-opened", request.case, facts))
    gone = tuple(label for label in asked if label not in note.labels or label in doubted)
    return IdentitySheet(people, gone, note.changed_at)
