"""Storage on real folders, and a disk that goes away."""

from pathlib import Path

from services.hosting.composition import Ground, build_storage, system_clock
from services.hosting.identity import on_one_machine
from services.storage.sealing.vault import StorageVault
from shared.runtime import compose
from shared.settings import Settings


def started(settings: Settings) -> StorageVault:
    """Storage as any start composes it."""
    keys, clock = compose.open_keys(settings), system_clock()
    identity = on_one_machine(settings.under_data("keys"), keys)
    ground = Ground(settings, identity, compose.open_bus(settings, clock), clock)
    return build_storage(ground, ground.units("storage"), keys, lambda _: "")[1]


def unmount(disk: Path) -> None:
    """Leave the empty mount point."""
    disk.rename(disk.with_suffix(".away"))
    disk.mkdir()
