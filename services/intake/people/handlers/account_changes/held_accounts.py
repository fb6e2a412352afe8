"""Who may confirm which account after a restore."""

from collections.abc import Collection

from services.intake.people.records import CaseMembership, Person
from shared.domain.access.policy import TABLE, Role, Scope
from shared.ports.unit_of_work import UnitOfWork

_SITE_WIDE = frozenset(
    role.value
    for rules in TABLE.values()
    for role, scope in rules
    if scope not in {Scope.CASE, Scope.SELF}
)
"""The roles with which an account reaches something without being on its case."""


def find_leaders(people: Collection[str], uow: UnitOfWork) -> set[str]:
    """Return those who are administrators or managers, be it of one case alone."""
    managing = uow.find(
        CaseMembership, person=tuple(people), role=Role.MANAGER.value, revoked_at=None
    )
    return {role.person for role in managing} | {
        person.id
        for person in uow.find(Person, id=tuple(people))
        if Role.ADMINISTRATOR in person.roles or Role.MANAGER in person.roles
    }


def is_confirmed_by_case(person: str, case: str, uow: UnitOfWork) -> bool:
    """Return whether a manager who keeps somebody on this case speaks for their account too.

    She knows nothing of a site-wide role that they do not have on her case, such as auditor.
    """
    held = uow.find(CaseMembership, case=case, person=person, revoked_at=None)
    beyond = _SITE_WIDE.intersection(uow.get(Person, person).roles) - {role.role for role in held}
    return bool(held) and not beyond and not find_leaders([person], uow)
