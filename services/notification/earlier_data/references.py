"""Seals the references of notifications that releases before 0.3.0 stored in clear."""

from services.notification.domain.records import Draft, Pack
from services.notification.handlers.references import seal_reference
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault


def seal_stored_references(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Seal those that releases before 0.3.0 stored in clear."""
    with units() as uow:
        for pack in uow.find(Pack, sealed_reference=None):
            uow.save(seal_reference(pack, vault))
        for draft in uow.find(Draft, sealed_reference=None):
            uow.save(seal_reference(draft, vault))
        uow.commit()
