"""A cache whose entries are valid until the database or the day changes."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from datetime import date
from typing import Any, cast

from shared.ports.unit_of_work import UnitOfWork

_MAX_ENTRIES = 5_000


@dataclass(frozen=True, slots=True)
class Snapshot:
    """What was read from one state of the database. Callers check access before each use."""

    as_of: tuple[str, date] | None = None
    entries: dict[Hashable, Any] = field(default_factory=dict)

    def load[T](self, key: Hashable, read: Callable[[], T]) -> T:
        """The entry, read if it is missing. The key must hold all that the result depends on."""
        if key not in self.entries:
            self.entries[key] = read()
        return cast(T, self.entries[key])


class SnapshotCache:
    """Keeps the latest snapshot in memory; on SQLite, which cannot name its state, none."""

    def __init__(self) -> None:
        self._latest = Snapshot()

    def open_snapshot(self, uow: UnitOfWork, today: date) -> Snapshot:
        """A snapshot that reflects everything committed before the call."""
        as_of, latest = (uow.as_of(), today), self._latest
        if not as_of[0]:
            return Snapshot()
        if latest.as_of != as_of or len(latest.entries) >= _MAX_ENTRIES:
            latest = self._latest = Snapshot(as_of)
        return latest
