"""How a nightly command tells the running site how it went."""

from collections.abc import Iterator
from contextlib import contextmanager

from services.hosting.composition import storage_at_hand, system_clock
from services.storage.maintenance import routines
from services.storage.sealing.transactions import Turns
from shared.settings import Settings


def note_run(settings: Settings, name: str, *, failed: bool = False) -> None:
    """Keep in storage's database that the job has just run. Raises Unavailable."""
    now = system_clock().now()
    with _open_storage(settings) as turns:
        turns.write(lambda uow: routines.note_run(name, now, uow, failed=failed))


def has_failed(settings: Settings, name: str) -> bool:
    """Return whether the job's last run failed. Raises Unavailable."""
    with _open_storage(settings) as turns:
        return turns.read(lambda uow: routines.has_failed(name, uow))


@contextmanager
def _open_storage(settings: Settings) -> Iterator[Turns]:
    units, _ = storage_at_hand(settings)
    try:
        yield Turns(units)
    finally:
        units.engine.dispose()
