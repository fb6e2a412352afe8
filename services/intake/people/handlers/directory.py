"""Agencies, people, what they may be, and the roles they hold on cases."""

import json
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime

from services.intake.domain.register_people import check_family_label
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.log_entries import log_made_again
from services.intake.people import domain
from services.intake.people.guest import Guest
from services.intake.people.handlers import (
    api_tokens,
    credentials,
    guests,
    reviewer_tokens,
    team_leavers,
)
from services.intake.people.handlers.account_changes import agreements, changes, links
from services.intake.people.handlers.addresses import check_is_free
from services.intake.people.handlers.restore_holds import lift_account_hold
from services.intake.people.handlers.reviewer_tokens import Ending
from services.intake.people.handlers.signing_in import sessions, throttle
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from services.intake.people.hashing import DirectoryKey, Passwords, fresh_secret
from services.intake.people.records import (
    Agency,
    AgencyKind,
    CaseMembership,
    Change,
    Invitation,
    Person,
)
from services.intake.people.relatives import Advocate
from services.intake.register_labels import labels_of
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_NAME, _EMAIL = "person-name", "person-email"
_DESTROYED_NAME = "A guest (details destroyed)"


@dataclass(frozen=True, slots=True)
class PersonView:
    """A person as shown to those who may see names."""

    id: str
    name: str
    email: str
    roles: tuple[str, ...]
    agency: str
    active: bool
    invited: bool
    enrolled: bool
    needs_link: bool = False

    @property
    def called(self) -> str:
        """Name and address, for choosing among people of whom two may share a name."""
        return f"{self.name} ({self.email})"


# --- agencies ---------------------------------------------------------------------------------


def add_agency(name: str, kind: str, *, uow: UnitOfWork, clock: Clock) -> str:
    """Add an agency and return its id; raises Invalid ``name`` or ``kind``, Conflict for a twin."""
    known = {one.value for one in AgencyKind}
    if kind not in known:
        raise Invalid("kind", "Choose what kind of agency this is")
    agency = Agency(
        new_id("agy"), domain.clean_name(name), AgencyKind(kind), active=True, added_at=clock.now()
    )
    check_agency_name(agency, uow)
    uow.add(agency)
    return agency.id


def check_agency_name(agency: Agency, uow: UnitOfWork) -> None:
    """Raise Conflict ``agency-exists`` if another has this name, however it is written."""
    name = domain.fold_name(agency.name)
    for other in uow.find(Agency):
        if other.id != agency.id and domain.fold_name(other.name) == name:
            raise Conflict("agency-exists", "An agency with this name already exists")


def agencies(*, uow: UnitOfWork) -> list[Agency]:
    """All agencies by name."""
    return uow.find(Agency, order_by="name")


# --- people -----------------------------------------------------------------------------------


def add_person(
    name: str,
    email: str,
    *,
    roles: Iterable[str] = (),
    agency: str = "",
    uow: UnitOfWork,
    vault: Vault,
    key: DirectoryKey,
    clock: Clock,
    by: str = "",
) -> str:
    """Add someone who may be invited; returns their id. The log says that ``by`` did, if given.

    Raises Invalid ``name``, ``email``, ``roles``, ``agency`` or ``agency-missing``, Conflict
    ``person-exists`` for an address in use. The name and address are sealed before they rest.
    """
    address = domain.clean_email(email)
    checked = domain.check_roles(roles, agency)
    known_as = domain.clean_name(name)
    sealed_name, sealed_email = sealed(known_as, address, vault)
    person = Person(
        id=new_id("per"),
        sealed_name=sealed_name,
        sealed_email=sealed_email,
        email_index=key.digest("email", domain.index_form(address)),
        roles=checked,
        agency=agency,
        active=True,
        added_at=clock.now(),
    )
    contact = _seal_contact(person, known_as, address, vault, by="intake")
    if agency:
        uow.get(Agency, agency)
    check_is_free(address, uow, key)
    uow.add(person)
    sessions.announce(person, uow)
    _announce_contact(person, contact, uow)
    if by:
        facts = {"person": person.id, "roles": ",".join(checked), "agency": agency, "actor": by}
        log_made_again(f"added-{person.id}", "person-added", "", facts, vault)
        _tell_agency(person, by, clock.now(), uow)
    return person.id


def change_contact(
    person_id: str,
    name: str,
    email: str,
    *,
    uow: UnitOfWork,
    vault: Vault,
    key: DirectoryKey,
    by: str,
    clock: Clock | None = None,
) -> None:
    """Change a person's name and address; the log says who did. Raises as :func:`add_person`.

    The managers of their cases are told, and so is the address that an account in use had.
    """
    address, known_as = domain.clean_email(email), domain.clean_name(name)
    person = _account(person_id, uow)
    check_is_free(address, uow, key, owner=person.id)
    was = view(person, vault)
    sealed_name, sealed_email = sealed(known_as, address, vault)
    changed = replace(
        person,
        sealed_name=sealed_name,
        sealed_email=sealed_email,
        email_index=key.digest("email", domain.index_form(address)),
        contact_revision=person.contact_revision + 1,
    )
    uow.save(changed)
    if changed.email_index != person.email_index:
        links.stop_emailed(person_id, _now(clock), uow, vault, by=by)
    if (was.name, was.email) != (known_as, address):
        _tell_of_contact(person, was, by=by, now=_now(clock), uow=uow, vault=vault)
    _announce_contact(changed, _seal_contact(changed, known_as, address, vault, by=by), uow)


def sealed(name: str, email: str, vault: Vault, under: str = DIRECTORY) -> tuple[bytes, bytes]:
    """A name and an address as they rest, ``under`` the directory's key or a case's."""
    return (
        vault.seal_value(under, _NAME, name.encode()),
        vault.seal_value(under, _EMAIL, email.encode()),
    )


def _account(person_id: str, uow: UnitOfWork) -> Person:
    """Somebody who is no guest; raises Invalid ``person-missing``, Conflict ``person-guest``."""
    guests.refuse(person_id, uow)
    return uow.get(Person, person_id)


def _tell_of_contact(
    person: Person, was: PersonView, *, by: str, now: datetime, uow: UnitOfWork, vault: Vault
) -> None:
    facts = {"person": person.id, "actor": by}
    log_made_again(f"{person.id}-{person.contact_revision}", "contact-changed", "", facts, vault)
    changes.keep(Change.CONTACT_CHANGED, person.id, by=by, now=now, uow=uow)
    changes.tell("member-contact-changed", person.id, changes.managers_of(person, now, uow), uow)
    if not was.invited:
        # Mail goes to a recipient's newest address, so the old one becomes a recipient of its own.
        former = replace(person, id=new_id("was"), contact_revision=1)
        _announce_contact(former, _seal_contact(former, was.name, was.email, vault, by=by), uow)
        changes.tell("own-contact-changed", person.id, [former.id], uow)


def change_roles(
    person_id: str,
    roles: Iterable[str],
    agency: str,
    *,
    uow: UnitOfWork,
    vault: Vault,
    by: str,
    clock: Clock | None = None,
) -> None:
    """Change what a person may be; takes effect at their next request.

    Links and API tokens that they made with a role or at an agency that they leave end. Whoever
    loses a role leaves the standing team.

    Raises Invalid ``roles``, ``agency`` or ``…-missing``, and Conflict ``last-administrator``.
    """
    checked = domain.check_roles(roles, agency)
    if agency:
        uow.get(Agency, agency)
    person = _account(person_id, uow)
    if person_id == by and Role.ADMINISTRATOR in set(person.roles) - set(checked):
        _require_other_administrator(person_id, uow)
    changed = sessions.bump(replace(person, roles=checked, agency=agency), uow)
    team_leavers.note_roles(person_id, {*person.roles, *checked}, uow)
    now = _now(clock)
    if (person.roles, person.agency) != (checked, agency):
        links.stop_emailed(person_id, now, uow, vault, by=by)
    _end_what_they_made(person, changed, by=by, now=now, uow=uow, vault=vault)
    if Role.AGENCY_OFFICER not in person.roles or person.agency != agency:
        _tell_agency(changed, by, now, uow)
    _log_access(changed, by, vault)


def _require_other_administrator(leaving: str, uow: UnitOfWork) -> None:
    for other in uow.find(Person, active=True):
        # Somebody who is only invited does not count: the link ends with its maker's role.
        if other.id != leaving and Role.ADMINISTRATOR in other.roles and other.usable_hash:
            uow.save(other)  # Of two administrators who leave at once, one is told to try again.
            return
    raise Conflict(
        "last-administrator",
        "You are the only administrator. First give the role to somebody else who can sign in.",
    )


def set_active(
    person_id: str, *, active: bool, uow: UnitOfWork, vault: Vault, clock: Clock, by: str
) -> None:
    """Shut a person out at their next request, or let them in again.

    Either change ends for good their credentials and what they made, so letting in needs a new
    link. It is told to them, their cases' managers and their agency. Raises Conflict
    ``own-account`` for shutting out oneself.
    """
    if person_id == by:
        raise Conflict("own-account", "You cannot deactivate your own account.")
    person = _account(person_id, uow)
    sessions.bump(replace(person, active=active), uow)
    # Letting in ends them too, because earlier releases kept those of a deactivated account.
    if not (active and person.active):
        credentials.end_credentials(
            person_id, Ending.DEACTIVATED, by=by, uow=uow, vault=vault, clock=clock
        )
        lift_account_hold(person_id, reopened=False, by=by, uow=uow, vault=vault)
    changed = uow.get(Person, person_id)
    if active != person.active:
        now = clock.now()
        links.stop(now, uow, vault, by=by, person=person_id)
        _end_what_they_made(person, changed, by=by, now=now, uow=uow, vault=vault)
        changes.keep(
            Change.LET_IN if active else Change.SHUT_OUT, person_id, by=by, now=now, uow=uow
        )
        if not active:
            credentials.pause_guest_links(person_id, uow=uow, clock=clock)
        else:
            changes.tell("own-let-in", person_id, [person_id], uow)
            changes.tell("member-let-in", person_id, changes.managers_of(person, now, uow), uow)
            _tell_agency(changed, by, now, uow)
    _log_access(changed, by, vault)


def sign_out_everywhere(
    person_id: str, *, uow: UnitOfWork, vault: Vault, clock: Clock, by: str
) -> None:
    """End a person's sessions, and their reviewer's tokens, which a lost laptop may hold too."""
    sessions.end_all(person_id, uow=uow, clock=clock)
    reviewer_tokens.end(Ending.SIGNED_OUT, clock.now(), uow, vault, by=by, person=person_id)


def _end_what_they_made(
    before: Person, after: Person, *, by: str, now: datetime, uow: UnitOfWork, vault: Vault
) -> None:
    """End what a person may not make before or after a change, so that none of it comes back."""

    def keeps(agency: str) -> bool:
        left = before.agency == agency != after.agency
        return not left and all(domain.may_make_tokens(one, agency) for one in (before, after))

    api_tokens.revoke_made_by(before.id, now, uow, vault, by=by, keeps=keeps)
    if not all(one.active and Role.ADMINISTRATOR in one.roles for one in (before, after)):
        links.stop(now, uow, vault, by=by, made_by=before.id)


def _tell_agency(person: Person, by: str, now: datetime, uow: UnitOfWork) -> None:
    """Tell an agency's other officers when this person can act for it from now on."""
    if person.active and Role.AGENCY_OFFICER in person.roles:
        changes.keep(Change.OFFICER_ADDED, person.id, by=by, now=now, uow=uow)
        others = set(officers_of(person.agency, uow=uow)) - {person.id}
        changes.tell("agency-officer-added", person.id, others, uow)


def _now(clock: Clock | None) -> datetime:
    return clock.now() if clock else datetime.now(UTC)


def _log_access(person: Person, by: str, vault: Vault) -> None:
    facts: dict[str, str | int] = {
        "person": person.id,
        "revision": person.access_revision,
        "active": int(person.active),
        "roles": ",".join(person.roles),
        "agency": person.agency,
        "actor": by,
        "by": by,
    }
    about = f"access-{person.id}-{person.access_revision}"
    log_made_again(about, "access-changed", "", facts, vault)


def view(person: Person, vault: Vault) -> PersonView:
    """A person with name and address opened."""
    return _views([person], vault)[0]


def _open_details(people: Sequence[Person], purpose: str, vault: Vault) -> dict[str, str]:
    """Names or addresses by person, without the guests of destroyed cases."""
    opened: dict[str, str] = {}
    for under in {one.sealed_under for one in people}:
        group = [one for one in people if one.sealed_under == under and one.sealed_name]
        resting = [one.sealed_name if purpose == _NAME else one.sealed_email for one in group]
        with ignore_destroyed_key():
            values = vault.open_values(under, purpose, resting) if group else []
            opened |= {one.id: value.decode() for one, value in zip(group, values, strict=True)}
    return opened


def _views(people: Sequence[Person], vault: Vault) -> list[PersonView]:
    names, emails = _open_details(people, _NAME, vault), _open_details(people, _EMAIL, vault)
    return [
        PersonView(
            id=person.id,
            name=names.get(person.id, _DESTROYED_NAME),
            email=emails.get(person.id, ""),
            roles=person.roles,
            agency=person.agency,
            active=person.active,
            invited=not person.password_hash,
            enrolled=person.totp_on,
            needs_link=not person.usable_hash,
        )
        for person in people
    ]


def see_person(person_id: str, *, uow: UnitOfWork, vault: Vault) -> PersonView:
    """One person; raises Invalid ``person-missing``."""
    return view(uow.get(Person, person_id), vault)


def exists(person_id: str, *, uow: UnitOfWork) -> str:
    """The id again; raises Invalid ``person-missing``, also for a guest, who has no account."""
    if uow.count(Guest, id=person_id):
        raise Invalid("person-missing", "There is no such person.")
    return uow.get(Person, person_id).id


def name_of(person_id: str, *, uow: UnitOfWork, vault: Vault) -> str:
    """What a person is called on pages; an id that is nobody's is shown as it is."""
    return names_of([person_id], uow=uow, vault=vault)[person_id]


def names_of(people: Collection[str], *, uow: UnitOfWork, vault: Vault) -> dict[str, str]:
    """What each of several is called, by id, with one question to the vault for each key."""
    found = uow.find(Person, id=tuple(people))
    names = {one.id: _DESTROYED_NAME for one in found} | _open_details(found, _NAME, vault)
    return {one: names.get(one, one) for one in people}


def see_people(*, uow: UnitOfWork, vault: Vault) -> list[PersonView]:
    """Everybody with an account, by name. Guests are their case's concern alone."""
    left_out = {one.id for one in uow.find(Guest)}
    return _by_name(_views([one for one in uow.find(Person) if one.id not in left_out], vault))


def see_some(people: Collection[str], *, uow: UnitOfWork, vault: Vault) -> list[PersonView]:
    """These people, by name."""
    return _by_name(_views(uow.find(Person, id=tuple(people)), vault)) if people else []


def _by_name(views: Iterable[PersonView]) -> list[PersonView]:
    return sorted(views, key=lambda one: (one.name.casefold(), one.id))


def officers_of(agency: str, *, uow: UnitOfWork) -> list[str]:
    """The ids of an agency's active records officers."""
    return changes.officers_of(agency, uow=uow)


def staffed_agencies(*, uow: UnitOfWork) -> frozenset[str]:
    """The agencies that have an active records officer."""
    found = uow.find(Person, active=True)
    return frozenset(one.agency for one in found if Role.AGENCY_OFFICER in one.roles)


def announce_link(person: Person, path: str, *, by: str, uow: UnitOfWork, vault: Vault) -> None:
    """Have this recipient's emails lead to a link of their own, and not to signing in."""
    shown = view(person, vault)
    contact = _seal_contact(person, shown.name, shown.email, vault, by=by, link=path)
    _announce_contact(person, contact, uow)


def _seal_contact(
    person: Person, name: str, email: str, vault: Vault, *, by: str, link: str = ""
) -> str:
    """Seal how to reach a person where only the notification service opens it."""
    object_id = f"contact-{person.id}-{person.contact_revision}"
    context = ObjectContext(person.sealed_under, person.id, person.contact_revision, "contact")
    fields = {"email": email, "name": name} | ({"link": link} if link else {})
    body = json.dumps(fields, sort_keys=True, ensure_ascii=False)
    if person.contact_revision > 1:
        # An attempt that was rolled back may have sealed another address under this number.
        object_id = f"{object_id}-{new_id('c')}"
    vault.seal(object_id, context, [body.encode()], Actor(by, "contact-changed"))
    return object_id


def _announce_contact(person: Person, contact: str, uow: UnitOfWork) -> None:
    body = {"person": person.id, "contact": contact, "revision": person.contact_revision}
    if person.sealed_under == DIRECTORY:
        uow.emit("person.contact-changed", case="", aggregate=person.id, body=body)
    else:
        uow.emit("guest.contact-changed", case=person.sealed_under, aggregate=person.id, body=body)


# --- invitations ------------------------------------------------------------------------------


def invite(
    person_id: str,
    *,
    uow: UnitOfWork,
    key: DirectoryKey,
    clock: Clock,
    by: str,
    vault: Vault | None = None,
) -> str:
    """The secret of a link by which the person sets a password; earlier links stop working.

    Also the way back for someone who lost password or phone, after checking who they are. The log
    in ``vault`` says who made it. The person and their cases' managers are told, and those who can
    agree to it are asked.
    """
    person = _account(person_id, uow)
    if not person.active:
        raise Conflict("person-inactive", "Reactivate this person's account before inviting them.")
    now, secret = clock.now(), fresh_secret()
    for old in uow.find(Invitation, person=person_id, used_at=None):
        uow.save(replace(old, used_at=now))
    link = Invitation(
        id=new_id("inv"),
        person=person_id,
        digest=key.digest("invitation", secret),
        expires_at=now + domain.INVITATION_LIFE,
        made_by=by,
    )
    uow.add(link)
    links.log("link-made", link, by, vault)
    changes.keep(Change.LINK_MADE, person_id, by=by, now=now, uow=uow)
    asked = agreements.asked(link, now, uow)
    changes.tell(
        "own-link-made" if person.password_hash else "own-invited", person_id, [person_id], uow
    )
    changes.tell("link-waits", person_id, asked, uow)
    changes.tell("member-link-made", person_id, changes.managers_of(person, now, uow) - asked, uow)
    return secret


def check_invitation(
    untrusted_secret: str, *, uow: UnitOfWork, key: DirectoryKey, clock: Clock
) -> Invitation:
    """The living invitation behind a link; raises Refused ``invitation-over``, hidden."""
    found = links.living(clock.now(), uow, digest=key.digest("invitation", untrusted_secret))
    if not found:
        raise Refused("invitation-over", "This link cannot be used.", hidden=True)
    return found[0]


def accept_invitation(
    untrusted_secret: str,
    password_hash: str,
    *,
    uow: UnitOfWork,
    key: DirectoryKey,
    clock: Clock,
    vault: Vault | None = None,
) -> str:
    """Set the password and start over with the second factor; returns the person.

    The link is used up; every session of the person ends, and so do the links and API tokens that
    were made from the account. The use is on the log in ``vault``, and told to the person and their
    cases' managers. Raises Conflict ``link-waits`` until each of their cases has agreed.
    """
    invitation = check_invitation(untrusted_secret, uow=uow, key=key, clock=clock)
    now = clock.now()
    if agreements.waiting(invitation, now, uow):
        raise Conflict("link-waits", "A second person must agree to this link first.")
    uow.save(replace(invitation, used_at=now))
    person = uow.get(Person, invitation.person)
    fresh = replace(
        person, password_hash=password_hash, totp_on=False, sealed_totp=b"", recovery=()
    )
    uow.save(fresh)
    sessions.end_all(person.id, uow=uow, clock=clock)
    links.log("link-used", invitation, person.id, vault)
    links.stop(now, uow, vault, by=person.id, made_by=person.id)
    api_tokens.revoke_made_by(person.id, now, uow, vault, by=person.id)
    reviewer_tokens.end(Ending.ACCOUNT_RESET, now, uow, vault, by=person.id, person=person.id)
    change = Change.RESET if person.password_hash else Change.FIRST_PASSWORD
    changes.keep(change, person.id, by=invitation.made_by, now=now, uow=uow)
    changes.tell("own-link-used", person.id, [person.id], uow)
    changes.tell("member-link-used", person.id, changes.managers_of(person, now, uow), uow)
    return person.id


def change_password(
    person_id: str,
    *,
    untrusted_present: str,
    untrusted_new: str,
    uow_factory: UnitOfWorkFactory,
    vault: Vault,
    key: DirectoryKey,
    passwords: Passwords,
    clock: Clock,
) -> None:
    """Change one's own password; every session and reviewer's token ends, and every link to it.

    Raises Refused ``password-wrong`` or ``too-many-attempts``, Invalid ``password-…``.
    """
    with uow_factory() as uow:
        person = uow.get(Person, person_id)
    domain.check_password(untrusted_new, view(person, vault).email)
    buckets = {key.digest("throttle", f"password {person_id}"): domain.MAX_FAILURES}
    mark = throttle.reserve(buckets, uow_factory, clock)
    if not passwords.fits(person.password_hash, untrusted_present):
        raise Refused("password-wrong", "Your current password is not right.")
    new_hash, uow = passwords.hash(untrusted_new), uow_factory()

    def change() -> None:
        throttle.give_back(uow, buckets, mark)
        stored = uow.get(Person, person_id)
        if stored.password_hash != person.password_hash:
            raise Refused("password-wrong", "Your current password is not right.")
        uow.save(replace(stored, password_hash=new_hash))
        now = clock.now()
        links.stop(now, uow, vault, by=person_id, person=person_id)
        reviewer_tokens.end(
            Ending.PASSWORD_CHANGED, now, uow, vault, by=person_id, person=person_id
        )
        sessions.end_all(person_id, uow=uow, clock=clock)

    commit_with_retry(change, uow)


# --- roles on cases ---------------------------------------------------------------------------


def grant(
    case: str,
    person_id: str,
    role: str,
    *,
    audience: str = "",
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
    by: str,
) -> str:
    """Give a person a role on a case and return the membership's id.

    Raises Invalid ``role``, ``role-family``, ``audience-…`` or ``person-missing``, Conflict
    ``role-held``, ``role-conflict`` (see ``domain.explain_conflict``), ``person-inactive`` or
    ``person-guest``.
    """
    person = _account(person_id, uow)
    if not person.active:
        raise Conflict("person-inactive", "This person's account is deactivated.")
    held = uow.find(CaseMembership, case=case, person=person_id, revoked_at=None)
    recorded = domain.check_membership(role, audience, held)
    check_roles_at_address(case, person_id, role, uow, vault)
    check_family_label(recorded, labels_of(case, uow))
    membership = CaseMembership(
        id=new_id("mem"),
        case=case,
        person=person_id,
        role=role,
        audience=recorded,
        granted_at=clock.now(),
        granted_by=by,
    )
    uow.add(membership)
    _announce_grant(membership, person.agency, uow)
    _tell_of_grant(membership, uow, first=not held)
    _log_membership("membership-granted", membership, by, vault)
    return membership.id


def check_roles_at_address(
    case: str, person_id: str, role: str, uow: UnitOfWork, vault: Vault
) -> None:
    """Raise Conflict ``role-conflict`` if a role of somebody with this address rules this out."""
    holdings = list_holdings([case], uow)
    aliases = find_aliases({person_id, *(held.person for held in holdings)}, uow, vault)
    present = [held.role for held in holdings if held.person in aliases[person_id]]
    domain.check_no_conflict(role, present)


@dataclass(frozen=True, slots=True)
class Holding:
    """A role that a person has on a case now. Whoever answers an agency's request has one."""

    case: str
    person: str
    role: str


def list_holdings(cases: Collection[str], uow: UnitOfWork) -> list[Holding]:
    """Return every present role on these cases."""
    members = uow.find(CaseMembership, case=tuple(cases), revoked_at=None, order_by="granted_at")
    linked = uow.find(Guest, case=tuple(cases), revoked_at=None)
    return [
        *(Holding(member.case, member.person, member.role) for member in members),
        *(Holding(guest.case, guest.id, guest.role.value) for guest in linked if guest.request),
        *_list_asked_officers(cases, uow),
    ]


def _list_asked_officers(cases: Collection[str], uow: UnitOfWork) -> list[Holding]:
    requests = uow.find(AgencyRequest, case=tuple(cases))
    asked = {
        (request.case, request.agency)
        for request in requests
        if request.is_known_to_agency and request.state is not RequestState.CANCELLED
    }
    if not asked:
        return []
    people = uow.find(Person, agency=tuple({agency for _, agency in asked}), active=True)
    officers = [person for person in people if Role.AGENCY_OFFICER in person.roles]
    return [
        Holding(case, officer.id, Role.AGENCY_OFFICER.value)
        for case, agency in sorted(asked)
        for officer in officers
        if officer.agency == agency
    ]


def find_aliases(people: Collection[str], uow: UnitOfWork, vault: Vault) -> dict[str, set[str]]:
    """Return, for each of these people, those among them who are the same person.

    Every link makes a person of its own, so only the email address shows that a guest also has an
    account or another link. No two accounts share an address.
    """
    aliases = {person: {person} for person in people}
    found = uow.find(Person, id=tuple(people))
    linked = [person.id for person in found if person.sealed_under != DIRECTORY]
    emails = _open_details(found, _EMAIL, vault) if linked else {}
    addresses = {person: domain.index_form(email) for person, email in emails.items() if email}
    for guest in linked:
        for person, address in addresses.items():
            if address == addresses.get(guest):
                aliases[guest].add(person)
                aliases[person].add(guest)
    return aliases


def revoke(
    membership_id: str, *, uow: UnitOfWork, vault: Vault, clock: Clock, by: str
) -> CaseMembership:
    """Take a role away at the person's next request; a second time changes nothing.

    A guest's link ends with their role, and a manager's unused invitation with the last one.
    A relative's advocate leaves with them.
    """
    membership = uow.get(CaseMembership, membership_id)
    if membership.revoked_at is not None:
        return membership
    uow.save(replace(membership, revoked_at=clock.now(), revoked_by=by))
    body = {"membership": membership.id, "person": membership.person}
    uow.emit("membership.revoked", case=membership.case, aggregate=membership.id, body=body)
    _log_membership("membership-revoked", membership, by, vault)
    reviewer_tokens.end(
        Ending.ROLE_REMOVED, clock.now(), uow, vault, by=by, membership=membership.id
    )
    if membership.role == Role.FAMILY:
        for advocate in uow.find(Advocate, case=membership.case, relative=membership.person):
            revoke(advocate.membership, uow=uow, vault=vault, clock=clock, by=by)
    for guest in uow.find(Guest, id=membership.person):
        guests.shut_out(guest, by=by, uow=uow, vault=vault, clock=clock)
    if not uow.count(CaseMembership, person=membership.person, revoked_at=None):
        links.stop_emailed(membership.person, clock.now(), uow, vault, by=by)
    return membership


def members_of(case: str, *, uow: UnitOfWork, role: str = "") -> list[CaseMembership]:
    """The present roles on a case, oldest first; only ``role`` when it is given."""
    held = uow.find(CaseMembership, case=case, revoked_at=None, order_by="granted_at")
    return [one for one in held if not role or one.role == role]


def _tell_of_grant(membership: CaseMembership, uow: UnitOfWork, *, first: bool) -> None:
    """Ask the case about a newcomer's unused link; tell its staff when it was taken on."""
    person, now = membership.person, membership.granted_at
    for link in links.living(now, uow, person=person) if first else ():
        asked = agreements.waiting(link, now, uow).get(membership.case, ())
        changes.tell("link-waits", person, asked, uow)
    if membership.granted_by != person:
        return
    roles = uow.find(CaseMembership, case=membership.case, role=domain.STAFF_ROLES)
    if domain.is_taken_on(membership, roles):
        changes.keep(Change.CASE_TAKEN_ON, person, by=person, now=now, uow=uow)
        staff = {one.person for one in roles if one.revoked_at is None}
        changes.tell("case-taken-on", person, staff - {person}, uow)


def _announce_grant(membership: CaseMembership, agency: str, uow: UnitOfWork) -> None:
    body = {
        "membership": membership.id,
        "person": membership.person,
        "role": membership.role,
        "agency": agency,
        "audience": membership.audience,
    }
    uow.emit("membership.granted", case=membership.case, aggregate=membership.id, body=body)


def _log_membership(kind: str, membership: CaseMembership, by: str, vault: Vault) -> None:
    facts: dict[str, str | int] = {
        "membership": membership.id,
        "person": membership.person,
        "role": membership.role,
        "by": by,
    }
    log_made_again(f"{kind}-{membership.id}", kind, membership.case, facts, vault)
