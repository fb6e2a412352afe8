"""Announces that a case's roles must be checked, in the transaction that changes what they rest on.

A role says who a label is, such as "the lodger" for Person 1. From the announcement until it has
the new list, storage shows no role of the case.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.case_table.rows import Row, RowState
from services.redaction.domain.case_table.terms import Owner, derive_id
from services.redaction.domain.detection.found_names import derive_key
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.recipients.role_records import RolesVersion
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register_changes.rows import ROLES
from services.redaction.engine.case_table.taken_words import find_in_text
from services.redaction.engine.names.case_names import list_open_words
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.case_table.word_rules import load_decisions, load_word_rules
from services.redaction.handlers.rules.found_names import CaseNames
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

ROLE = "redaction-role"
"""The purpose under which a typed role is sealed."""


def get_entry_role(row: Row, register: Register) -> str:
    """Return the key in ``ROLES`` of a registered person's role, or "" if there is none to show.

    Any other words in the register's role are meant for staff only.
    """
    if row.key.owner is not Owner.ENTRY:
        return ""
    entry = register.entry(row.label)
    if entry is None or entry.role == "other" or entry.role not in ROLES:
        return ""
    return entry.role


def list_confirmed_rows(rows: Iterable[Row]) -> list[Row]:
    """Return the rows that are taken out under a label and a role, and confirmed as they are."""
    confirmed = []
    for row in rows:
        if not row.label or row.state is not RowState.TAKEN_OUT:
            continue
        confirmation = row.confirmation
        if confirmation is None or not confirmation.agreed:
            continue
        if row.sealed_role or confirmation.entry_role:
            confirmed.append(row)
    return confirmed


def list_hidden_people(rows: Iterable[Row]) -> list[Row]:
    """Return the rows of the people whose names no label or role may hold."""
    return [
        row
        for row in rows
        if row.category in PEOPLE and not row.key.doubt and row.state is not RowState.KEPT
    ]


def note_role_changes(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Announce the roles if anything that one of them rests on has changed since the last time."""
    decisions = load_decisions(case, uow)
    record = uow.get(CaseRegister, case)
    with_typed_role, with_register_role = [], []
    typed_roles = []
    for term, confirmation in sorted(decisions.said.items()):
        decision = decisions.made.get(term)
        if decision and decision.sealed_role:
            with_typed_role.append((decision, confirmation))
            typed_roles.append(decision.sealed_role)
        if confirmation.entry_role:
            with_register_role.append((decision, confirmation))

    digest = ""
    if with_typed_role or with_register_role:
        # The hash of this list is stored, so its order and its shape must stay.
        facts: list[object] = [with_typed_role, with_register_role, record.version]
        if typed_roles:
            facts.extend(_describe_typed_roles(case, typed_roles, uow, vault))
        digest = derive_id(facts)
    store_roles_digest(case, digest, uow)


def _describe_typed_roles(
    case: str, sealed_roles: Sequence[bytes], uow: UnitOfWork, vault: Vault
) -> list[object]:
    """Return the case's names and hidden words that occur in the typed roles, and its labels.

    A typed role may hold words that are hidden later, or the name of somebody who turns up later.
    """
    rules = load_word_rules(case, uow, vault)
    salt = open_salt(case, uow, vault)
    text = b"\n".join(vault.open_values(case, ROLE, sealed_roles)).decode()
    word_keys = [derive_key(salt, word) for word in list_open_words(text, ())]
    names = CaseNames(case, uow).select_for("", word_keys)
    hidden_words = [taken.key for taken, _span in find_in_text(text, rules.taken.every)]
    return [sorted(names), sorted(hidden_words), sorted(rules.labeller.assigned.items())]


def store_roles_digest(case: str, digest: str, uow: UnitOfWork) -> None:
    """Store the hash of what a case's roles rest on, and announce the roles if it is a new one.

    The hash is empty for a case without roles.
    """
    stored = uow.find(RolesVersion, id=case)
    if stored:
        if stored[0].digest != digest:
            _announce_next_version(replace(stored[0], digest=digest), uow)
    elif digest:
        first = RolesVersion(case, 1, digest)
        uow.add(first)
        _emit_roles_changed(first, uow)


def store_names_digest(case: str, digest: str, uow: UnitOfWork) -> None:
    """Do the same for the names that a case's reviewers may read, which share the roles' list."""
    stored = uow.find(RolesVersion, id=case)
    if stored:
        if (stored[0].names_digest or "") != digest:
            _announce_next_version(replace(stored[0], names_digest=digest), uow)
    elif digest:
        first = RolesVersion(case, 1, "", names_digest=digest)
        uow.add(first)
        _emit_roles_changed(first, uow)


def announce_roles(case: str, uow: UnitOfWork) -> None:
    """Have a case's roles, if any, checked again: a label, the register or a secret changed."""
    for roles in uow.find(RolesVersion, id=case):
        _announce_next_version(roles, uow)


def _announce_next_version(roles: RolesVersion, uow: UnitOfWork) -> None:
    next_version = replace(roles, version=roles.version + 1)
    uow.save(next_version)
    _emit_roles_changed(next_version, uow)


def _emit_roles_changed(roles: RolesVersion, uow: UnitOfWork) -> None:
    body = {"version": roles.version}
    uow.emit("roles.changed", case=roles.id, aggregate=f"{roles.id}.roles", body=body)
