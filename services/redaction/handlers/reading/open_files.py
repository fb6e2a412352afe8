"""Readings kept in memory while somebody works on them, since a long one is slow to parse.

The vault is still asked for each person and page, once a minute at most, so that every look is on
the log and nothing is shown of a case whose key was destroyed.
"""

from __future__ import annotations

import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Generic, TypeVar
from weakref import WeakValueDictionary

from services.redaction.domain.pagination import Pagination
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Item
from services.redaction.handlers.reading.reviews import open_reading, reading_context
from shared.ports.clock import Clock
from shared.ports.vault import Actor, Vault

T = TypeVar("T")
MINUTE = timedelta(minutes=1)
_BYTES = 64 << 20
_BYTES_A_CHARACTER = 16  # of a reading's text, with its blocks and the boxes of its words


class Cache(Generic[T]):
    """Values for ``lifetime``; beyond ``room``, the least recently used go first."""

    def __init__(
        self, clock: Clock, lifetime: timedelta, room: int, size: Callable[[T], int] = lambda _: 1
    ) -> None:
        self._clock, self._lifetime, self._room, self._size = clock, lifetime, room, size
        self._kept: OrderedDict[Hashable, tuple[datetime, int, T]] = OrderedDict()
        self._lock = threading.Lock()
        self._making: WeakValueDictionary[Hashable, threading.Semaphore] = WeakValueDictionary()

    def get(self, key: Hashable, make: Callable[[], T]) -> T:
        """The value that is kept, or a new one, made once however many ask for it together."""
        with self._lock:
            making = self._making.setdefault(key, threading.Semaphore())
        with making:
            return self._get(key, make)

    def forget(self, key: Hashable) -> None:
        """Keep this value no longer."""
        with self._lock:
            self._kept.pop(key, None)

    def _get(self, key: Hashable, make: Callable[[], T]) -> T:
        now = self._clock.now()
        with self._lock:
            if key in self._kept and self._kept[key][0] > now:
                self._kept.move_to_end(key)
                return self._kept[key][2]
        value = make()
        with self._lock:
            self._kept = OrderedDict(one for one in self._kept.items() if one[1][0] > now)
            self._kept[key] = (now + self._lifetime, self._size(value), value)
            taken = sum(size for _, size, _ in self._kept.values())
            while taken > self._room and len(self._kept) > 1:
                taken -= self._kept.popitem(last=False)[1][1]
        return value


@dataclass(frozen=True, slots=True)
class OpenFile:
    """A readable file with its reading and its pages."""

    item: Item
    reading: Reading
    pagination: Pagination


class OpenFiles:
    """Opens files for people."""

    def __init__(self, vault: Vault, clock: Clock) -> None:
        self._vault = vault
        self._logged: Cache[object] = Cache(clock, MINUTE, 2000)
        self._files: Cache[OpenFile] = Cache(
            clock, 15 * MINUTE, _BYTES, lambda one: len(one.reading.text) * _BYTES_A_CHARACTER
        )

    def open(self, item: Item, actor: Actor) -> OpenFile:
        """The file; the opening is logged. Raises what the vault port names."""
        look = (item.reading, actor)

        def read() -> OpenFile:
            reading = open_reading(item, self._vault, actor)
            self._logged.get(look, object)
            return OpenFile(item, reading, Pagination(reading))

        def log() -> None:
            self._vault.open(item.reading, reading_context(item), actor)

        found = self._files.get(item.reading, read)
        self._logged.get(look, log)
        return found
