"""The people of a manager's own cases: whom she sees, and how she brings in somebody else.

A newcomer's link goes by email to the address that she typed and is never shown. The account
therefore belongs to whoever reads that mailbox, also for the next manager who types the address.
"""

from dataclasses import replace

from services.intake.notices import send_notice
from services.intake.people import domain
from services.intake.people.handlers import directory
from services.intake.people.handlers.account_changes import agreements, changes, links
from services.intake.people.handlers.addresses import find_person
from services.intake.people.handlers.directory import PersonView
from services.intake.people.hashing import fresh_secret
from services.intake.people.ports import Desk
from services.intake.people.records import CaseMembership, Change, Invitation, Person, Session
from services.intake.people.team import LeaveCover
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_NOT_INVITED = {
    Role.FAMILY.value: "Nobody has an account with this address. Use Invite a family member",
    Role.PANEL.value: (
        "Nobody has an account with this address. Ask an administrator to set up accounts for the "
        "Panel"
    ),
}


def known_to(manager: str, *, uow: UnitOfWork, vault: Vault) -> list[PersonView]:
    """Those who work on a case that this person manages, by name; never a relative."""
    own = uow.find(CaseMembership, person=manager, role=Role.MANAGER.value, revoked_at=None)
    held = uow.find(CaseMembership, case=tuple({one.case for one in own}), revoked_at=None)
    people = {one.person for one in held if one.role != Role.FAMILY}
    return [one for one in directory.see_some(people, uow=uow, vault=vault) if one.active]


def add(
    case: str,
    email: str,
    role: str,
    *,
    name: str = "",
    audience: str = "",
    by: str,
    uow: UnitOfWork,
    desk: Desk,
) -> tuple[CaseMembership, bool]:
    """Give a role to whoever has this address; returns it, and whether they are new and invited.

    A new account holds no role everywhere; an existing one keeps its name and password. Raises
    Invalid ``email`` or ``name``, and as ``directory.grant``.
    """
    found = find_account(email, uow, desk)
    person = found or _newcomer(name, email, role, by=by, uow=uow, desk=desk)
    membership = directory.grant(
        case, person, role, audience=audience, uow=uow, vault=desk.vault, clock=desk.clock, by=by
    )
    if not found:
        _send_link(case, uow.get(Person, person), by=by, uow=uow, desk=desk)
    elif role != Role.FAMILY and person != by:
        send_notice("member-added", case, membership, uow, people=[person])
    return uow.get(CaseMembership, membership), not found


def find_account(email: str, uow: UnitOfWork, desk: Desk) -> str:
    """The id of whoever has this address, or nothing; raises Invalid ``email``."""
    person = find_person(domain.clean_email(email), uow, desk.key)
    return person.id if person else ""


def invite_newcomer(
    case: str, name: str, email: str, role: str, *, by: str, uow: UnitOfWork, desk: Desk
) -> str:
    """Make an account for a later role and email its link, as a manager of ``case``."""
    person = _newcomer(name, email, role, by=by, uow=uow, desk=desk)
    _send_link(case, uow.get(Person, person), by=by, uow=uow, desk=desk, notice="invited-to-team")
    return person


def can_invite_again(person: Person, uow: UnitOfWork) -> bool:
    """Whether a manager made this account, and nobody has used or changed it since."""
    untouched = person.access_revision == person.contact_revision == 1
    if not untouched or person.password_hash or uow.count(Session, person=person.id):
        return False
    made = uow.find(Invitation, person=person.id)
    return bool(made) and all(link.case for link in made)


def invite_again(membership_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Email a new link instead of one that was lost or is too old.

    Raises Conflict ``not-invited`` for any other account: only an administrator resets one.
    """
    membership = uow.get(CaseMembership, membership_id)
    person = uow.get(Person, membership.person)
    if membership.revoked_at is not None or not can_invite_again(person, uow):
        raise Conflict("not-invited", "Only an administrator can make a link for this account.")
    _send_link(membership.case, person, by=by, uow=uow, desk=desk)


def _newcomer(name: str, email: str, role: str, *, by: str, uow: UnitOfWork, desk: Desk) -> str:
    if role in _NOT_INVITED:
        raise Invalid("email", _NOT_INVITED[role])
    if role not in domain.CASE_ROLES:
        raise Invalid("role", "This role cannot be held on a case.")
    if not name.strip():
        raise Invalid("name", "Nobody has an account with this address. Enter their full name")
    return directory.add_person(
        name, email, uow=uow, vault=desk.vault, key=desk.key, clock=desk.clock, by=by
    )


def _send_link(
    case: str,
    person: Person,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    notice: str = "invited-to-case",
) -> None:
    now, secret = desk.clock.now(), fresh_secret()
    for old in uow.find(Invitation, person=person.id, used_at=None):
        uow.save(replace(old, used_at=now))
    digest, ends = desk.key.digest("invitation", secret), now + domain.INVITATION_LIFE
    link = Invitation(new_id("inv"), person.id, digest, ends, by, case=case)
    uow.add(link)
    links.log("link-made", link, by, desk.vault)
    changes.keep(Change.LINK_MADE, person.id, by=by, now=now, uow=uow)
    # The link is a recipient of its own, so that no later change of address redirects it.
    recipient = replace(person, id=link.id)
    directory.announce_link(recipient, f"/invitations/{secret}", by=by, uow=uow, vault=desk.vault)
    send_notice(notice, case, person.id, uow, people=[link.id])
    asked = agreements.asked(link, now, uow)
    changes.tell("link-waits", person.id, asked, uow)
    managers = changes.managers_of(person, now, uow)
    changes.tell("member-link-made", person.id, managers - asked - {by}, uow)


def remove(membership_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> CaseMembership:
    """Take a role away on a manager's word. A signatory's signature on an unsent pack lapses.

    Raises Conflict ``last-manager`` if nobody would manage the case afterwards.
    """
    membership = uow.get(CaseMembership, membership_id)
    if membership.revoked_at is not None:
        return membership
    if membership.role == Role.MANAGER and membership.person == by:
        _require_other_manager(membership, uow)
    directory.revoke(membership.id, uow=uow, vault=desk.vault, clock=desk.clock, by=by)
    if membership.role == Role.SIGNATORY:
        desk.on_signatory_removed(membership.case, uow)
    return membership


def _require_other_manager(leaving: CaseMembership, uow: UnitOfWork) -> None:
    # A deputy's role ends when the colleague for whom she stands in leaves the case.
    covers = {cover.id for cover in uow.find(LeaveCover, case=leaving.case)}
    for other in directory.members_of(leaving.case, uow=uow, role=Role.MANAGER):
        is_active = uow.count(Person, id=other.person, active=True)
        if other.id != leaving.id and other.id not in covers and is_active:
            uow.save(other)  # Of two managers who leave at once, one is told to try again.
            return
    raise Conflict(
        "last-manager", "You are the only manager of this case. Add another manager first."
    )
