"""The two-person rule for links: each case of the account must agree before its link works.

Agreement is by case, because an administrator can invent a manager, open a case and put anybody on
it. It is worked out from the records whenever it is asked for, so it follows roles that were given
after the link was made, and people who were shut out after they agreed.
"""

from collections.abc import Sequence
from datetime import datetime

from services.intake.log_entries import log_made_again
from services.intake.people import domain
from services.intake.people.handlers.account_changes import changes
from services.intake.people.records import CaseMembership, Change, Invitation, LinkAgreement, Person
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def waiting(link: Invitation, now: datetime, uow: UnitOfWork) -> dict[str, frozenset[str]]:
    """The cases that have yet to agree, each with the people who can agree for it.

    Those are its managers, and its other staff only where no manager can; they may be nobody.
    A manager's invitation, which nobody but its addressee has seen, speaks for her own cases.
    """
    if link.made_by == domain.OPERATOR:
        return {}
    cases = changes.cases_of(uow.get(Person, link.person), now, uow)
    if link.case:
        own = uow.find(CaseMembership, person=link.made_by, role=Role.MANAGER.value)
        cases -= {one.case for one in own}
    if not cases:
        return {}
    roles = uow.find(CaseMembership, case=tuple(cases))
    askers = _askers(link.made_by, now, uow)
    able = _able({one.person for one in roles}, now, uow) - {link.person}
    given = {(one.case, one.agreed_by) for one in uow.find(LinkAgreement, link=link.id)}
    found = {}
    for case in sorted(cases):
        apart = domain.independent([one for one in roles if one.case == case], askers, now)
        staff = [one for one in apart if one.person in able]
        if not any((case, one.person) in given for one in staff):
            found[case] = _first_asked(staff)
    return found


def asked(link: Invitation, now: datetime, uow: UnitOfWork) -> set[str]:
    """Everybody who can agree for a case that has yet to."""
    return set().union(*waiting(link, now, uow).values())


def _first_asked(staff: Sequence[CaseMembership]) -> frozenset[str]:
    managers = [one for one in staff if one.role == Role.MANAGER]
    return frozenset(one.person for one in managers or staff)


def _askers(maker: str, now: datetime, uow: UnitOfWork) -> set[str]:
    """The maker of a link, and whoever lately had a link to their account and so may be them."""
    found, newest = {maker}, {maker}
    while newest:
        lately = changes.since(now - domain.RECENT, newest, uow)
        newest = {one.made_by for one in lately if one.change is Change.LINK_MADE} - found
        found |= newest
    return found


def _able(people: set[str], now: datetime, uow: UnitOfWork) -> set[str]:
    """Those who can sign in, and whose own account was not reset by an administrator lately."""
    lately = changes.since(now - domain.RECENT, people, uow)
    reset = {
        one.person
        for one in lately
        if one.change is Change.RESET and one.made_by != domain.OPERATOR
    }
    return {one.id for one in uow.find(Person, id=tuple(people), active=True, totp_on=True)} - reset


def agree(link: Invitation, *, by: str, uow: UnitOfWork, vault: Vault, clock: Clock) -> None:
    """Agree to a link for every case that waits and that ``by`` can agree for.

    Raises Conflict ``not-second-person`` when there is no such case.
    """
    now = clock.now()
    cases = [case for case, people in waiting(link, now, uow).items() if by in people]
    if not cases:
        raise Conflict("not-second-person", "This link does not need your agreement.")
    for case in cases:
        agreement = LinkAgreement(new_id("agr"), link.id, case, by, now)
        uow.add(agreement)
        facts = {"link": link.id, "person": link.person, "made_by": link.made_by, "actor": by}
        log_made_again(agreement.id, "link-agreed", case, facts, vault)
    changes.keep(Change.LINK_AGREED, link.person, by=by, now=now, uow=uow)
