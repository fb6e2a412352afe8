"""Pairs of roles that would be refused today, and that an earlier release gave to one person."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import combinations

from services.intake.people import domain
from services.intake.people.handlers import directory
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


@dataclass(frozen=True, slots=True)
class RoleConflict:
    """A person's two roles on one case, and why they do not go together."""

    name: str
    roles: tuple[str, str]
    reason: str


def find_role_conflicts(case: str, uow: UnitOfWork, vault: Vault) -> list[RoleConflict]:
    """Return the conflicts among the roles that are held on a case now."""
    holdings = directory.list_holdings(case, uow)
    aliases = directory.find_aliases({person for person, _ in holdings}, uow, vault)
    conflicts = []
    for (person, role), (other_person, other_role) in combinations(holdings, 2):
        reason = domain.explain_conflict(role, other_role)
        if reason and other_person in aliases[person]:
            name = directory.name_of(person, uow=uow, vault=vault)
            conflicts.append(RoleConflict(name, (role, other_role), reason))
    return conflicts
