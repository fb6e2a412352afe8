"""Deletes the copies of a guest's contact details that 0.2.0 sealed under the directory's key."""

from services.storage.domain.records import StoredObject
from services.storage.domain.releases import STORAGE
from services.storage.sealing.case_keys import DIRECTORY
from services.storage.sealing.vault import StorageVault
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor


def on_contact_resealed(event: Event, _uow: UnitOfWork, vault: StorageVault) -> None:
    """Discard every version, now that notification needs none; safe to repeat."""
    person = event.body["person"]
    old = vault.turns.read(lambda uow: uow.find(StoredObject, case=DIRECTORY, document=person))
    actor = Actor(STORAGE, "contact-changed")
    vault.discard([one.id for one in old], actor, kinds=frozenset({"contact"}))
