"""What one person is shown of links and changes: their own, their cases' and their agency's."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from services.intake.people import domain
from services.intake.people.handlers.account_changes import agreements, changes, links
from services.intake.people.records import (
    AccountChange,
    CaseMembership,
    Change,
    Invitation,
    Person,
)
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork

SHOWN_FOR = timedelta(days=30)


@dataclass(frozen=True, slots=True)
class CaseLink:
    """A link to a colleague's account, under one case that the two share."""

    link: Invitation
    case: str
    asked: bool


@dataclass(frozen=True, slots=True)
class Overview:
    """The links to one's own account and to colleagues', and the changes of the last weeks."""

    own: list[Invitation]
    links: list[CaseLink]
    changes: list[AccountChange]


def overview(person_id: str, *, now: datetime, uow: UnitOfWork) -> Overview:
    """Everything that this person may have been sent a notice about."""
    me = uow.get(Person, person_id)
    mine = uow.find(CaseMembership, person=me.id, role=domain.STAFF_ROLES, revoked_at=None)
    managed = {one.case for one in mine if one.role == Role.MANAGER}
    roles = uow.find(CaseMembership, case=tuple({one.case for one in mine}))
    people = {one.id: one for one in uow.find(Person, id=tuple({one.person for one in roles}))}
    roles = [one for one in roles if changes.counts(one, people[one.person], now)]
    members = {one.person: one.case for one in roles if one.case in managed}
    for member in {one.person for one in changes.list_team_places(now, uow)}:
        people[member] = uow.get(Person, member)
        if shared := managed & changes.find_team_cases(member, now, uow):
            members.setdefault(member, min(shared))
    shown = []
    for link in links.living(now, uow, person=tuple(people.keys() - {me.id})):
        waits = [case for case, who in agreements.waiting(link, now, uow).items() if me.id in who]
        if waits or link.person in members:
            shown.append(CaseLink(link, waits[0] if waits else members[link.person], bool(waits)))
    officer = Role.AGENCY_OFFICER in me.roles
    officers = set(changes.officers_of(me.agency, uow=uow)) if officer else set()
    also = {Change.OFFICER_ADDED: officers, Change.CASE_TAKEN_ON: {one.person for one in roles}}
    if officer:
        also[Change.GUEST_ADDED] = {one.id for one in uow.find(Person, agency=me.agency)}
    watched = {me.id, *people}.union(*also.values())
    lately = [
        one
        for one in changes.since(now - SHOWN_FOR, watched, uow)
        if one.person == me.id or one.person in members or one.person in also.get(one.change, ())
    ]
    return Overview(links.living(now, uow, person=me.id), shown, lately)
