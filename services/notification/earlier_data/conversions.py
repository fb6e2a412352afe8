"""Lists notification's conversions. Each is safe to repeat."""

from functools import partial

from services.notification.earlier_data.guest_contacts import on_guest_resealed
from services.notification.earlier_data.references import seal_stored_references
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.service import Consumer, Tick


def list_timers(units: UnitOfWorkFactory, vault: Vault) -> tuple[Tick, ...]:
    """Return a timer for each conversion that finds its own work."""
    seal = partial(seal_stored_references, units, vault)
    return (Tick("notification.seal-references", 60.0, seal),)


def list_consumers(vault: Vault) -> dict[str, Consumer]:
    """Return, by event, the conversions that follow one of another service's."""
    return {"guest.resealed": partial(on_guest_resealed, vault=vault)}
