"""Lists the roles that each audience may read in its key to the labels.

A role says in free words who somebody is. That can identify them to a person who knows the family,
so no relative reads one. It can also tell what a passage says, so nobody reads the typed role of
a person who is named in a passage that is withheld from them.
"""

from collections.abc import Mapping, Sequence

from services.redaction.domain.case_table.rows import Row
from services.redaction.domain.names import person_labels
from services.redaction.domain.recipients.role_records import RolesVersion
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register_changes.rows import ROLES
from services.redaction.domain.withholding.withheld import concerns
from services.redaction.handlers.approving.names_and_roles.name_offers import list_agreed_names
from services.redaction.handlers.approving.names_and_roles.passage_people import (
    find_named_in_passages,
)
from services.redaction.handlers.approving.typed_text.title_checker import TitleChecker
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.rules.case_table.case_terms import load_terms
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.role_changes import (
    ROLE,
    get_entry_role,
    list_confirmed_rows,
    list_hidden_people,
)
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed.label_roles import make_names_key, seal_roles
from shared.sealed.sealed_text import ignore_destroyed_key

READERS = (AudienceKind.REVIEWER, AudienceKind.PARTNER, AudienceKind.PANEL)
_LISTER = Actor("redaction", "list-roles")


def on_roles_changed(event: Event, uow: UnitOfWork, *, checker: TitleChecker) -> None:
    """``roles.changed``: seal the roles of this version, unless a newer one has been announced."""
    case, version, key = event.case, event.body["version"], f"{event.id}.roles"
    with checker.units() as early:
        if not early.count(RolesVersion, id=case, version=version):
            return
    with ignore_destroyed_key():
        seal_roles(case, key, list_roles(case, checker), checker.vault, _LISTER)
        body = {"version": version, "object": key}
        uow.emit("roles.listed", case=case, aggregate=f"{case}.roles", body=body)


def list_roles(case: str, checker: TitleChecker) -> dict[str, dict[str, str]]:
    """By audience and label, the confirmed roles that pass the check of typed text today.

    Beside the audiences, each reviewer who was given names has a key of her own.
    """
    units, vault = checker.units, checker.vault
    with units() as uow:
        record = uow.get(CaseRegister, case)
    register = open_register(record, vault, _LISTER).register
    with units() as uow:
        loaded = load_terms(case, uow, vault, entries=[one.label for one in register.entries])
        named = find_named_in_passages(loaded, load_word_rules(case, uow, vault), uow)
        names = list_agreed_names(register, loaded, uow, vault)
    rows = list_confirmed_rows(loaded.rows)
    typed, listed = _open_typed(case, rows, loaded.rows, vault), {}
    for audience in map(Audience, READERS):
        hidden = {
            label
            for passage, labels in named
            if concerns(passage, audience, register)
            for label in labels
        }
        roles = _get_registered(rows, register)
        roles |= {label: one for label, one in typed.items() if label not in hidden}
        failing = checker.find_marks(case, str(audience), _number(roles))
        listed[str(audience)] = {
            label: role for at, (label, role) in enumerate(roles.items()) if f"r{at}" not in failing
        }
    for reviewer, by_label in names.items():
        listed[make_names_key(reviewer)] = by_label
    return listed


def _number(roles: Mapping[str, str]) -> dict[str, str]:
    """As fields for the check, whose names may not hold what a label may."""
    return {f"r{at}": role for at, role in enumerate(roles.values())}


def _get_registered(rows: Sequence[Row], register: Register) -> dict[str, str]:
    """The register's fixed words, where they are still those that the second reader was shown."""
    return {
        row.label: ROLES[role]
        for row in rows
        if not row.sealed_role and (role := get_entry_role(row, register))
        if row.confirmation and row.confirmation.entry_role == role
    }


def _open_typed(
    case: str, confirmed: Sequence[Row], rows: Sequence[Row], vault: Vault
) -> dict[str, str]:
    """By label; not one that holds anybody's name, nor two that differ for the same label."""
    typed = [row for row in confirmed if row.sealed_role]
    opened = vault.open_values(case, ROLE, [row.sealed_role for row in typed]) if typed else []
    by_label: dict[str, set[str]] = {}
    for row, role in zip(typed, opened, strict=True):
        by_label.setdefault(row.label, set()).add(role.decode())
    names = {
        word
        for row in list_hidden_people(rows)
        for term in row.terms
        for word in person_labels.list_name_words(term.form)
    }
    return {
        label: role
        for label, (role, *others) in by_label.items()
        if not others and names.isdisjoint(person_labels.split_words(role))
    }
