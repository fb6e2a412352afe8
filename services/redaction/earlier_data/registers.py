"""Adds to an earlier release's register what today's has."""

from dataclasses import replace

from services.redaction.domain.recipients.relative_names import list_unpicked
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.handlers.documents.register.stored_register import (
    open_salt,
    open_stored,
    with_linked_incidents,
)
from services.redaction.handlers.reading.register.registers import (
    announce_people,
    copy_registers_into,
    open_surviving_register,
)
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_LINKER = Actor("redaction", "link-registers")
_LISTER = Actor("redaction", "list-people")


def list_older_people(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Tell intake the people on the register, unless it has been told."""
    record = uow.get(CaseRegister, case)
    if record.listed:
        return
    opened = open_surviving_register(record, vault, _LISTER) if record.version else None
    uow.save(replace(record, listed=True))
    if opened:
        announce_people(record, opened.register, uow)


def announce_unpicked_names(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Ask the managers to pick one name wherever a tick gives a relative several."""
    record = uow.get(CaseRegister, case)
    opened = open_surviving_register(record, vault, _LISTER) if record.version else None
    if opened and (ticks := list_unpicked(opened.register)):
        body = {"ticks": len(ticks)}
        uow.emit("names.unpicked", case=case, aggregate=f"{case}.names", body=body)


def copy_older_incidents(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Give a national review its cases' incident days, if it has none.

    Its register keeps its version, so that an upgrade alone has no document read again.
    """
    record = uow.get(CaseRegister, case)
    if record.sealed_linked_incidents is not None or not uow.count(LinkedRegister, review=case):
        return
    with ignore_destroyed_key():
        # If the review is destroyed this ends the block, before any case's register is opened.
        open_salt(case, uow, vault)
        uow.save(with_linked_incidents(record, _open_linked_registers(case, uow, vault), vault))


def copy_changed_registers(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Give a national review what changed on its cases' registers while it waited."""
    if not uow.count(LinkedRegister, review=case):
        return
    record = uow.get(CaseRegister, case)
    with ignore_destroyed_key():
        before = open_stored(record, vault, _LINKER)
        linked = _open_linked_registers(case, uow, vault)
        last_change = max(other.changed_at for other in uow.find(CaseRegister, id=[case, *linked]))
        copy_registers_into(record, before, linked, last_change, uow, vault)


def _open_linked_registers(review: str, uow: UnitOfWork, vault: Vault) -> dict[str, Register]:
    """Return the registers of a national review's cases by id, but for destroyed cases."""
    registers = {}
    for link in uow.find(LinkedRegister, review=review):
        if opened := open_surviving_register(uow.get(CaseRegister, link.case), vault, _LINKER):
            registers[link.case] = opened.register
    return registers
