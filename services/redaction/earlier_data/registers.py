"""Adds to an earlier release's registers what today's have."""

from dataclasses import replace

from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.handlers.documents.register.stored_register import (
    open_salt,
    with_linked_incidents,
)
from services.redaction.handlers.reading.register.registers import (
    announce_people,
    open_linked_registers,
    open_surviving_register,
)
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def copy_older_incidents(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Give the national reviews that an earlier release linked their cases' incident days.

    Their registers keep their versions, so that an upgrade alone has no document read again.
    """
    with units() as uow:
        reviews = [review for (review,) in uow.tally(LinkedRegister, ("review",))]
        waiting = uow.tally(CaseRegister, ("id",), id=reviews, sealed_linked_incidents=None)
    for (review,) in sorted(waiting):
        with ignore_destroyed_key(), units() as uow:
            # If the review is destroyed this ends the block, before any case's register is opened.
            open_salt(review, uow, vault)
            record = uow.get(CaseRegister, review)
            uow.save(
                with_linked_incidents(record, open_linked_registers(review, uow, vault), vault)
            )
            uow.commit()


def list_the_rest(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Tell intake the people of the registers that an earlier release kept, each once."""
    with units() as uow:
        unlisted = uow.find(CaseRegister, listed=None)
    for record in unlisted:
        actor = Actor("redaction", "list-people")
        opened = open_surviving_register(record, vault, actor) if record.version else None
        with units() as uow:
            current = uow.get(CaseRegister, record.id)
            if current.listed:
                continue
            uow.save(replace(current, listed=True))
            if opened:
                announce_people(current, opened.register, uow)
            uow.commit()
