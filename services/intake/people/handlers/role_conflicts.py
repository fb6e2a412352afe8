"""Pairs of roles that would be refused today, and that an earlier release gave to one person."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from itertools import combinations

from services.intake.people import domain
from services.intake.people.handlers import directory
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


@dataclass(frozen=True, slots=True)
class RoleConflict:
    """A person's two roles on one case, and why they do not go together."""

    case: str
    name: str
    roles: tuple[str, str]
    reason: str


def find_role_conflicts(
    cases: Collection[str], uow: UnitOfWork, vault: Vault
) -> list[RoleConflict]:
    """Return the conflicts among the roles that are held on these cases now."""
    holdings = directory.list_holdings(cases, uow)
    aliases = directory.find_aliases({held.person for held in holdings}, uow, vault)
    by_case = defaultdict[str, list[directory.Holding]](list)
    for held in holdings:
        by_case[held.case].append(held)
    conflicts = []
    for case, on_case in by_case.items():
        for first, second in combinations(on_case, 2):
            reason = domain.explain_conflict(first.role, second.role)
            if reason and second.person in aliases[first.person]:
                name = directory.name_of(first.person, uow=uow, vault=vault)
                conflicts.append(RoleConflict(case, name, (first.role, second.role), reason))
    return conflicts
