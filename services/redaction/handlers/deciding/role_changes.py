"""Says, in the transaction that changes anything that a role rests on, that roles must be checked.

Storage shows no role of the case from then until it has the new list.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.case_table import Row, RowState
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.register import Register
from services.redaction.domain.register_rows import ROLES
from services.redaction.domain.role_records import RolesVersion
from services.redaction.domain.terms import Owner, derive_id
from shared.ports.unit_of_work import UnitOfWork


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


def note_roles(case: str, rows: Sequence[Row], uow: UnitOfWork) -> None:
    """Announce the roles if, by all ``rows`` of the case's table, they are not as last seen."""
    confirmed = list_confirmed_rows(rows)
    roles = sorted(
        (row.label, row.sealed_role, (row.confirmation and row.confirmation.entry_role) or "")
        for row in confirmed
    )
    typed = any(row.sealed_role for row in confirmed)
    names = sorted(term.id for row in list_hidden_people(rows) if typed for term in row.terms)
    digest = derive_id(roles, names) if roles else ""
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
