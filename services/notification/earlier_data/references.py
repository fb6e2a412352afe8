"""Seals the references of notifications that releases before 0.3.0 stored in clear."""

from services.notification.domain.records import Draft, Pack
from services.notification.handlers.references import seal_reference
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.service import run_for_each


def seal_stored_references(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Seal them, a case at a time."""

    def seal(case: str) -> None:
        with units() as uow:
            for pack in uow.find(Pack, case=case, sealed_reference=None):
                uow.save(seal_reference(pack, vault))
            for draft in uow.find(Draft, id=case, sealed_reference=None):
                uow.save(seal_reference(draft, vault))
            uow.commit()

    with units() as uow:
        with_packs = uow.tally(Pack, ("case",), sealed_reference=None)
        with_drafts = uow.tally(Draft, ("id",), sealed_reference=None)
    run_for_each(sorted(case for (case,) in with_packs | with_drafts), seal)
