"""What a manager does with a guest's link: make it, replace it, stop it."""

from dataclasses import dataclass, replace
from datetime import date

from services.intake.domain.requests.asking import AgencyRequest
from services.intake.notices import send_notice
from services.intake.people import domain
from services.intake.people.guest import Guest, clean_mobile, link_life
from services.intake.people.handlers import directory, guests
from services.intake.people.handlers.account_changes import changes
from services.intake.people.handlers.signing_in import sessions
from services.intake.people.hashing import fresh_secret
from services.intake.people.ports import Desk
from services.intake.people.records import Change, Person
from shared.domain.access.policy import Role
from shared.domain.email_addresses import straighten
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

PATH = "/link"
_MOBILE = "guest-mobile"


@dataclass(frozen=True, slots=True)
class Details:
    """Who a guest is. Without ``email`` they get no emails, without ``mobile`` no texts."""

    name: str
    email: str = ""
    mobile: str = ""


@dataclass(frozen=True, slots=True)
class MadeLink:
    """A guest, and the path of their link, which no record of the front desk can give again."""

    guest: Guest
    path: str


def for_relative(
    case: str,
    label: str,
    who: Details,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    advocate_of: str = "",
) -> MadeLink:
    """A link to what is released for one person of the register, or to the ``advocate_of`` one.

    The relative first hears from Lockgate when there is something to read. Raises Invalid
    ``label``, ``name``, ``email`` or ``mobile``, and Conflict ``role-conflict`` for the address of
    a professional on the case.
    """
    if label not in desk.labels(case, uow):
        raise Invalid("label", "Choose who they are on the register")
    _refuse_twin(who, case, "", uow, desk)
    person, mobile = _add_person(who, case, "", uow, desk)
    if advocate_of:  # ahead of the role, which opens a release
        announce_advocate(case, person, advocate_of, uow)
    membership = directory.grant(
        case,
        person,
        Role.FAMILY.value,
        audience=f"FAMILY:{label}",
        uow=uow,
        vault=desk.vault,
        clock=desk.clock,
        by=by,
    )
    now = desk.clock.now()
    return _add(Guest(person, case, membership, "", "", mobile, by, now, now), uow, desk)


def for_officer(
    asked: AgencyRequest,
    who: Details,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    due_on: date | None = None,
) -> MadeLink:
    """A link to one request; it is emailed, and the agency's records officers are told.

    Raises Invalid ``name``, ``email`` or ``mobile``, and Conflict ``role-conflict`` for the address
    of a relative or advocate on the case.
    """
    case, request, agency = asked.case, asked.id, asked.agency
    _refuse_twin(who, case, request, uow, desk)
    person, mobile = _add_person(who, case, agency, uow, desk)
    directory.check_roles_at_address(case, person, Role.AGENCY_OFFICER.value, uow, desk.vault)
    now = desk.clock.now()
    made = _add(Guest(person, case, "", request, "", mobile, by, now, now), uow, desk)
    send_notice("guest-request", case, request, uow, people=[person], due_on=due_on)
    changes.keep(Change.GUEST_ADDED, person, by=by, now=now, uow=uow)
    changes.tell("agency-guest-added", person, changes.officers_of(agency, uow=uow), uow)
    return made


def renew(guest_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> MadeLink:
    """A new link for the full time, by email too; the old one, its code and sessions end.

    Raises Conflict ``link-over`` for a guest whose link was stopped.
    """
    guest = uow.get(Guest, guest_id)
    if guest.revoked_at is not None:
        raise Conflict("link-over", "This link was stopped. Invite the person again.")
    sessions.end_all(guest.id, uow=uow, clock=desk.clock)
    person = uow.get(Person, guest.id)
    uow.save(replace(person, contact_revision=person.contact_revision + 1))
    made = _with_link(guest, by, uow, desk)
    uow.save(made.guest)
    send_notice("guest-link-renewed", guest.case, guest.id, uow, people=[guest.id])
    return made


def revoke(guest_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Stop a link at the guest's next request; a relative's bundle is recalled with it."""
    guest = uow.get(Guest, guest_id)
    if guest.membership:
        directory.revoke(guest.membership, uow=uow, vault=desk.vault, clock=desk.clock, by=by)
    else:
        guests.shut_out(guest, by=by, uow=uow, vault=desk.vault, clock=desk.clock)


def announce_advocate(case: str, person: str, relative: str, uow: UnitOfWork) -> None:
    """Tell storage whose release limits this person's."""
    body = {"person": person, "relative": relative}
    uow.emit("advocate.admitted", case=case, aggregate=person, body=body)


def seal_mobile(mobile: str, case: str, vault: Vault) -> bytes:
    """A number sealed under the case's key; empty for no number."""
    return vault.seal_value(case, _MOBILE, mobile.encode()) if mobile else b""


def mobile_of(guest: Guest, vault: Vault) -> str:
    """The number that texts go to; empty where codes are read out."""
    sealed = guest.sealed_mobile
    return vault.open_value(guest.sealed_under, _MOBILE, sealed).decode() if sealed else ""


def _refuse_twin(who: Details, case: str, request: str, uow: UnitOfWork, desk: Desk) -> None:
    """A form sent twice must not leave a second link that stopping the first would miss."""
    present = [one.id for one in uow.find(Guest, case=case, request=request, revoked_at=None)]
    typed = (domain.clean_name(who.name), straighten(who.email))
    if typed in {(p.name, p.email) for p in directory.see_some(present, uow=uow, vault=desk.vault)}:
        raise Invalid("name", "This person has a link already. See People on this case")


def _add_person(
    who: Details, case: str, agency: str, uow: UnitOfWork, desk: Desk
) -> tuple[str, bytes]:
    """The id of a new person without roles, and their sealed number."""
    name = domain.clean_name(who.name)
    email = domain.clean_email(who.email) if who.email else ""
    mobile = clean_mobile(who.mobile) if who.mobile else ""
    if mobile and desk.texter is None:
        raise Invalid("mobile", "Texts are not set up here. Leave out the number.")
    person_id = new_id("per")
    sealed_name, sealed_email = directory.sealed(name, email, desk.vault, case)
    person = Person(
        id=person_id,
        sealed_name=sealed_name,
        sealed_email=sealed_email,
        email_index=desk.key.digest("guest", person_id),
        roles=(),
        agency=agency,
        active=True,
        added_at=desk.clock.now(),
        sealed_under=case,
    )
    uow.add(person)
    sessions.announce(person, uow)
    return person_id, seal_mobile(mobile, case, desk.vault)


def _add(guest: Guest, uow: UnitOfWork, desk: Desk) -> MadeLink:
    made = _with_link(replace(guest, sealed_under=guest.case), guest.made_by, uow, desk)
    uow.add(made.guest)
    return made


def _with_link(guest: Guest, by: str, uow: UnitOfWork, desk: Desk) -> MadeLink:
    """The guest with a fresh link, which every email to them holds from now on."""
    secret, person = fresh_secret(), uow.get(Person, guest.id)
    path = f"{PATH}/{secret}"
    linked = replace(
        guest,
        digest=desk.key.digest("guest-link", secret),
        expires_at=desk.clock.now() + link_life(guest.request),
        attempts_left=0,
        asked=(),
        wrong=0,
    )
    directory.announce_link(person, path, by=by, uow=uow, vault=desk.vault)
    until = linked.expires_at.isoformat()
    guests.log("guest-link-made", guest, by, desk.vault, membership=guest.membership, until=until)
    return MadeLink(linked, path)
