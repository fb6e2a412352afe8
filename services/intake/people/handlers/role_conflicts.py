"""Finds roles that do not go together: from an earlier release, or at an address in a text."""

import re
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from itertools import combinations

from services.intake.people import domain
from services.intake.people.handlers import directory
from shared.domain.access.policy import Role
from shared.domain.email_addresses import straighten
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_ADDRESS = re.compile(r"\w[\w.+'-]*@[\w.-]*\w")


@dataclass(frozen=True, slots=True)
class RoleConflict:
    """A person's two roles on one case, and why they do not go together."""

    case: str
    name: str
    roles: tuple[str, str]
    reason: str


def check_addresses_in(text: str, case: str, role: str, uow: UnitOfWork, vault: Vault) -> None:
    """Raise Conflict ``role-conflict`` if the roles at an address in the text rule this one out."""
    addresses = set(map(domain.index_form, _ADDRESS.findall(straighten(text))))
    holdings = directory.list_holdings([case], uow)
    people = directory.see_some({held.person for held in holdings}, uow=uow, vault=vault)
    addressed = {person.id for person in people if domain.index_form(person.email) in addresses}
    domain.check_no_conflict(role, [held.role for held in holdings if held.person in addressed])


def check_officers(case: str, agencies: Collection[str], uow: UnitOfWork, vault: Vault) -> None:
    """Raise Conflict ``role-conflict`` if an officer of these agencies is a relative here."""
    holdings = directory.list_holdings([case], uow)
    relatives = {held.person for held in holdings if held.role == Role.FAMILY}
    for agency in agencies if relatives else ():
        officers = directory.officers_of(agency, uow=uow)
        aliases = directory.find_aliases({*relatives, *officers}, uow, vault)
        if any(aliases[officer] & relatives for officer in officers):
            raise Conflict(
                "role-conflict",
                "A records officer of an agency that you chose is a relative or advocate on this "
                "case, and would read the request. First remove one of the two roles.",
                agency=agency,
            )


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
