"""Opens a case's register, and the key of its fingerprints."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date

from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register, load_register
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Unavailable
from shared.domain.ids import NATIONAL
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext, Vault

SALT = "redaction-salt"
_LINKED_INCIDENTS = "redaction-linked-incidents"


@dataclass(frozen=True, slots=True)
class CaseSecrets:
    """A case's register in force, with the key of its fingerprints."""

    register: Register
    version: int
    salt: bytes


def context(case: str, version: int) -> ObjectContext:
    """What a sealed register is bound to."""
    return ObjectContext(case=case, document="register", version=version, kind="register")


def own_part(record: CaseRegister, register: Register) -> Register:
    """What people may see and edit: the register without the copies from linked cases."""
    return replace(register, entries=register.entries[: record.entries], linked_incidents=())


def linked_part(record: CaseRegister, register: Register, audience: Audience) -> Register | None:
    """The copies from linked cases, where they need a proof of their own.

    The verifier lets by what any entry keeps for the audience. Only for a relative, who reads
    their own name, may a national review keep what a linked case hides.
    """
    theirs = register.entries[record.entries :]
    keeps = any(audience in entry.keep_for for entry in register.entries)
    needed = theirs and keeps and audience.kind is not AudienceKind.FAMILY
    return replace(register, entries=theirs) if needed else None


def open_register(record: CaseRegister, vault: Vault, actor: Actor) -> CaseSecrets:
    """The register in force; empty before its first version. The opening is logged.

    Raises Unavailable ``links-missing`` for a national review whose cases are not heard of yet.
    """
    if not record.version and record.reference.startswith(f"{NATIONAL}-"):
        raise Unavailable(
            "links-missing", "The registers of the linked cases are on their way. Try again soon."
        )
    return open_stored(record, vault, actor)


def open_stored(record: CaseRegister, vault: Vault, actor: Actor) -> CaseSecrets:
    """The same without waiting for a national review's links."""
    salt = vault.open_value(record.id, SALT, record.sealed_salt)
    if not record.version:
        return CaseSecrets(Register(case=record.id), 0, salt)
    text = vault.read(record.object, context(record.id, record.version), actor)
    incidents = sorted(set(_open_linked_incidents(record, vault).values()))
    register = replace(load_register(text), linked_incidents=tuple(incidents))
    return CaseSecrets(register, record.version, salt)


def open_earlier(record: CaseRegister, version: int, vault: Vault, actor: Actor) -> Register:
    """Return an earlier version of the register, or an empty one if its object was not noted."""
    objects = record.earlier_objects or ()
    index = len(objects) - (record.version - version)
    if not 0 <= index < len(objects):
        return Register(case=record.id)
    return load_register(vault.read(objects[index], context(record.id, version), actor))


def _open_linked_incidents(record: CaseRegister, vault: Vault) -> dict[str, date]:
    """Return the incident day of each case that a national review links, by the case's id."""
    if not record.sealed_linked_incidents:
        return {}
    text = vault.open_value(record.id, _LINKED_INCIDENTS, record.sealed_linked_incidents)
    return {case: date.fromisoformat(day) for case, day in json.loads(text).items()}


def with_linked_incidents(
    record: CaseRegister, linked: Mapping[str, Register], vault: Vault
) -> CaseRegister:
    """Return a national review's record with these cases' incident days as they are now.

    The days of its other cases stay, so that they outlast those cases as the entries do.
    """
    before = _open_linked_incidents(record, vault)
    days = {case: day for case, day in before.items() if case not in linked}
    for case, register in linked.items():
        if register.incident:
            days[case] = register.incident
    if days == before and record.sealed_linked_incidents is not None:
        return record
    text = json.dumps({case: day.isoformat() for case, day in days.items()})
    sealed = vault.seal_value(record.id, _LINKED_INCIDENTS, text.encode())
    return replace(record, sealed_linked_incidents=sealed)


def open_salt(case: str, uow: UnitOfWork, vault: Vault) -> bytes:
    """The key of a case's fingerprints."""
    return vault.open_value(case, SALT, uow.get(CaseRegister, case).sealed_salt)
