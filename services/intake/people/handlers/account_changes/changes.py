"""Changes to accounts: whom they concern, telling those by email, and keeping them for a page."""

from collections.abc import Collection, Iterable
from datetime import datetime
from itertools import batched

from services.intake.people.domain import RECENT
from services.intake.people.records import AccountChange, CaseMembership, Change, Person
from services.intake.people.team import FormerMember, TeamMember
from shared.domain.access.policy import Role
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork

_PEOPLE_IN_AN_EVENT = 500


def keep(change: Change, person: str, *, by: str, now: datetime, uow: UnitOfWork) -> None:
    """Keep a change for the page on which those who were told see whose it was."""
    uow.add(AccountChange(new_id("chg"), person, change, by, now))


def since(moment: datetime, people: Collection[str], uow: UnitOfWork) -> list[AccountChange]:
    """What was done to these people's accounts after a moment, the newest first."""
    found = uow.find(AccountChange, person=tuple(people), order_by="at", descending=True)
    return [one for one in found if one.at > moment]


def tell(notice: str, person: str, people: Iterable[str], uow: UnitOfWork) -> None:
    """Have ``people`` sent a notice about a person's account, once the unit is committed."""
    told = sorted(set(people))
    for some in batched(told, _PEOPLE_IN_AN_EVENT, strict=False):
        body = {"person": person, "notice": notice, "people": list(some)}
        uow.emit("account.changed", case="", aggregate=person, body=body)


def counts(role: CaseMembership, person: Person, now: datetime) -> bool:
    """Whether a role makes the person's account that case's concern.

    One that was taken away from an account in use goes on counting for a while. Else it could be
    taken away for a reset, and given again.
    """
    return role.revoked_at is None or (
        bool(person.password_hash) and now - role.revoked_at < RECENT
    )


def cases_of(person: Person, now: datetime, uow: UnitOfWork) -> set[str]:
    """The cases that this person's account concerns."""
    roles = uow.find(CaseMembership, person=person.id)
    own = {one.case for one in roles if counts(one, person, now)}
    return own | find_team_cases(person.id, now, uow)


def list_team_places(now: datetime, uow: UnitOfWork) -> list[TeamMember | FormerMember]:
    """The places on the standing team, with those that were taken away lately."""
    former = (one for one in uow.find(FormerMember) if now - one.removed_at < RECENT)
    return [*uow.find(TeamMember), *former]


def find_team_cases(person: str, now: datetime, uow: UnitOfWork) -> set[str]:
    """The cases that guard an account on the standing team: those of each manager who agreed."""
    places = [one for one in list_team_places(now, uow) if one.person == person]
    managers = tuple({by for one in places for by in one.agreed_by})
    held = uow.find(CaseMembership, person=managers, role=Role.MANAGER.value) if managers else []
    return {one.case for one in held}


def managers_of(person: Person, now: datetime, uow: UnitOfWork) -> set[str]:
    """The other people who manage a case of this person's."""
    cases = tuple(cases_of(person, now, uow))
    held = uow.find(CaseMembership, case=cases, role=Role.MANAGER.value, revoked_at=None)
    return {one.person for one in held} - {person.id}


def officers_of(agency: str, *, uow: UnitOfWork) -> list[str]:
    """The ids of an agency's active records officers."""
    found = uow.find(Person, agency=agency, active=True, order_by="id")
    return [person.id for person in found if Role.AGENCY_OFFICER in person.roles]
