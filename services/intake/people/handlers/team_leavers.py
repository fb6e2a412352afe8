"""Who has left the standing team by losing a role, worked out anew at each use."""

from collections.abc import Collection
from dataclasses import replace
from enum import StrEnum

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline
from services.intake.people.records import CaseMembership, Person
from services.intake.people.team import TeamMember
from shared.domain.access.access_tokens import FRONT_DESK
from shared.ports.unit_of_work import UnitOfWork


class Reason(StrEnum):
    """Why a place on the team gives nothing."""

    SHUT_OUT = "shut-out"
    ROLE_LOST = "role-lost"
    TAKEN_OFF = "taken-off"
    COLLEAGUE_LEFT = "colleague-left"


def list_present_members(uow: UnitOfWork) -> list[TeamMember]:
    """The members and deputies who have not left; only these may be given a role."""
    members = uow.find(TeamMember)
    leavers = _find_reasons(members, uow)
    return [one for one in members if one.id not in leavers]


def find_leavers(uow: UnitOfWork) -> dict[str, Reason]:
    """By the id of each place whose holder has left the team, the reason."""
    return _find_reasons(uow.find(TeamMember), uow)


def note_roles(person: str, roles: Collection[str], uow: UnitOfWork) -> None:
    """Keep on a person's places that they have held these roles everywhere."""
    for one in uow.find(TeamMember, person=person):
        uow.save(replace(one, account_roles=tuple(sorted({*one.account_roles, *roles}))))


def _find_reasons(members: Collection[TeamMember], uow: UnitOfWork) -> dict[str, Reason]:
    ids = tuple({one.person for one in members})
    people = {one.id: one for one in uow.find(Person, id=ids)} if ids else {}
    found = {}
    for one in members:
        if not people[one.person].active:
            found[one.id] = Reason.SHUT_OUT
        elif not set(one.account_roles) <= set(people[one.person].roles):
            found[one.id] = Reason.ROLE_LOST
        elif _was_taken_off(one, uow):
            found[one.id] = Reason.TAKEN_OFF
    gone = {one.place for one in members if one.id in found}
    for one in members:
        if (one.deputy_for, one.role, one.seat, "") in gone:
            found.setdefault(one.id, Reason.COLLEAGUE_LEFT)
    return found


def _was_taken_off(member: TeamMember, uow: UnitOfWork) -> bool:
    """Whether a person took the role from them last, and they have it on no running case.

    Neither the end of a leave nor the closing of a case takes anybody off the team.
    """
    roles = uow.find(CaseMembership, person=member.person, role=member.role)
    taken = [one.revoked_at for one in roles if one.revoked_at and one.revoked_by != FRONT_DESK]
    given = [at for at in (member.added_at, *(one.granted_at for one in roles)) if at]
    if not taken or max(taken) < max(given):
        return False
    kept = tuple(one.case for one in roles if one.revoked_at is None)
    return all(
        Timeline.of(uow.find(ClockFact, case=one.id)).fact(FactKind.CASE_CLOSED)
        for one in uow.find(Case, id=kept, state=CaseState.OPEN)
    )
