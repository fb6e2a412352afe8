"""Lists storage's conversions. Each is safe to repeat."""

from functools import partial

from services.storage.earlier_data.guest_contacts import on_contact_resealed
from services.storage.sealing.vault import StorageVault
from shared.service import Consumer


def list_consumers(vault: StorageVault) -> dict[str, Consumer]:
    """Return, by event, the conversions that follow one of another service's."""
    return {"contact.resealed": partial(on_contact_resealed, vault=vault)}
