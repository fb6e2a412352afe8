"""Says, in the transaction that changes anything that a role rests on, that roles must be checked.

Storage shows no role of the case from then until it has the new list.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from services.redaction.domain.case_table import Row, RowState
from services.redaction.domain.found_names import derive_key
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register import Register
from services.redaction.domain.register_rows import ROLES
from services.redaction.domain.role_records import RolesVersion
from services.redaction.domain.terms import Owner, derive_id
from services.redaction.engine.case_names import list_open_words
from services.redaction.engine.taken_words import find_in_text
from services.redaction.handlers.documents.stored_register import open_salt
from services.redaction.handlers.rules.found_names import CaseNames
from services.redaction.handlers.rules.word_rules import load_decisions, load_word_rules
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

ROLE = "redaction-role"


def get_entry_role(row: Row, register: Register) -> str:
    """The key in ``ROLES`` of a registered person's role. Any other words there are for staff."""
    entry = register.entry(row.label) if row.key.owner is Owner.ENTRY else None
    return entry.role if entry and entry.role in ROLES.keys() - {"other"} else ""


def list_confirmed_rows(rows: Iterable[Row]) -> list[Row]:
    """The rows that are taken out under a label and a role, and confirmed as they stand."""
    return [
        row
        for row in rows
        if row.label and row.state is RowState.TAKEN_OUT
        if (said := row.confirmation) and said.agreed and (row.sealed_role or said.entry_role)
    ]


def list_hidden_people(rows: Iterable[Row]) -> list[Row]:
    """The rows of people whose names no label or role may hold."""
    return [
        row
        for row in rows
        if row.category in PEOPLE and not row.key.doubt and row.state is not RowState.KEPT
    ]


def note_role_changes(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Announce the roles if anything that one rests on is not as last seen."""
    decisions, record = load_decisions(case, uow), uow.get(CaseRegister, case)
    confirmed = [(decisions.made.get(key), one) for key, one in sorted(decisions.said.items())]
    typed = [(made, said) for made, said in confirmed if made and made.sealed_role]
    fixed = [(made, said) for made, said in confirmed if said.entry_role]
    said: list[object] = [typed, fixed, record.version]
    if typed:  # one may hold words that are hidden later, or the name of somebody who turns up
        rules, salt = load_word_rules(case, uow, vault), open_salt(case, uow, vault)
        roles = b"\n".join(
            vault.open_values(case, ROLE, [one.sealed_role for one, _ in typed])
        ).decode()
        keys = (derive_key(salt, word) for word in list_open_words(roles, ()))
        said.append(sorted(CaseNames(case, uow).select_for("", keys)))
        said.append(sorted(one.key for one, _ in find_in_text(roles, rules.taken.every)))
        said.append(sorted(rules.labeller.assigned.items()))
    store_roles_digest(case, derive_id(said) if typed or fixed else "", uow)


def store_roles_digest(case: str, digest: str, uow: UnitOfWork) -> None:
    """Announce the roles unless this hash of them is the last one; it is empty without roles."""
    known = next(iter(uow.find(RolesVersion, id=case)), None)
    if known is None and digest:
        uow.add(first := RolesVersion(case, 1, digest))
        _emit(first, uow)
    elif known and known.digest != digest:
        _advance(replace(known, digest=digest), uow)


def announce_roles(case: str, uow: UnitOfWork) -> None:
    """Have a case's roles, if any, checked again: a label, the register or a secret changed."""
    for known in uow.find(RolesVersion, id=case):
        _advance(known, uow)


def _advance(known: RolesVersion, uow: UnitOfWork) -> None:
    uow.save(newer := replace(known, version=known.version + 1))
    _emit(newer, uow)


def _emit(roles: RolesVersion, uow: UnitOfWork) -> None:
    body = {"version": roles.version}
    uow.emit("roles.changed", case=roles.id, aggregate=f"{roles.id}.roles", body=body)
