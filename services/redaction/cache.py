"""A cache that is bounded in size and time, since what it holds may be words of a document."""

import threading
import time
from collections import OrderedDict
from collections.abc import Callable, Hashable
from datetime import timedelta
from typing import Any
from weakref import WeakSet, WeakValueDictionary

from shared.ports.clock import Clock

MINUTE = timedelta(minutes=1)
_SWEEP_SECONDS = 15.0


class Cache[T]:
    """Values for ``lifetime``; beyond ``room``, the least recently used go first.

    Without a ``clock``, time is the machine's. Expired values are dropped even if nobody asks.
    With ``sliding`` expiry, each use begins the lifetime again.
    """

    def __init__(
        self,
        clock: Clock | None,
        lifetime: timedelta,
        room: int,
        size: Callable[[T], int] = lambda _: 1,
        *,
        sliding: bool = False,
    ) -> None:
        self._sliding = sliding
        self._clock, self._lifetime, self._room, self._size = clock, lifetime, room, size
        self._kept: OrderedDict[Hashable, tuple[float, int, T]] = OrderedDict()
        self._taken = 0
        self._lock = threading.Lock()
        self._making: WeakValueDictionary[Hashable, threading.Semaphore] = WeakValueDictionary()

    def get(self, key: Hashable, make: Callable[[], T]) -> T:
        """The value that is kept, or a new one, made once however many ask for it together."""
        with self._lock:
            if found := self._find(key):
                return found[2]
            making = self._making.setdefault(key, threading.Semaphore())
        with making:
            with self._lock:
                if found := self._find(key):
                    return found[2]
            expires, value = self._now() + self._lifetime.total_seconds(), make()
            self._put(key, (expires, self._size(value), value))
            return value

    def find(self, key: Hashable) -> T | None:
        """Return the value that is kept, if there is one. It does not wait for one being made."""
        with self._lock:
            found = self._find(key)
        return found[2] if found else None

    @property
    def size(self) -> int:
        """The sizes of all the values that are kept, together."""
        return self._taken

    def weigh_again(self, key: Hashable) -> None:
        """Note that a kept value has changed its size. Others may have to make room for it."""
        with self._lock:
            if found := self._find(key):
                expires, _size, value = found
                self._keep(key, (expires, self._size(value), value))

    def forget(self, key: Hashable) -> None:
        """Keep this value no longer."""
        with self._lock:
            self._drop(key)

    def sweep(self) -> None:
        """Drop the values that have expired."""
        now = self._now()
        with self._lock:
            for key in [key for key, one in self._kept.items() if one[0] <= now]:
                self._drop(key)

    def _now(self) -> float:
        return self._clock.now().timestamp() if self._clock else time.monotonic()

    def _find(self, key: Hashable) -> tuple[float, int, T] | None:
        found = self._kept.get(key)
        if found is None or found[0] <= self._now():
            return None
        if self._sliding:
            self._kept[key] = (self._now() + self._lifetime.total_seconds(), *found[1:])
        self._kept.move_to_end(key)
        return found

    def _put(self, key: Hashable, entry: tuple[float, int, T]) -> None:
        with self._lock:
            self._keep(key, entry)
        _SWEEPER.watch(self)

    def _keep(self, key: Hashable, entry: tuple[float, int, T]) -> None:
        self._drop(key)
        self._kept[key] = entry
        self._taken += entry[1]
        while self._taken > self._room and len(self._kept) > 1:
            self._drop(next(iter(self._kept)))

    def _drop(self, key: Hashable) -> None:
        if gone := self._kept.pop(key, None):
            self._taken -= gone[1]


class _Sweeper:
    """One thread for all caches of the process, started when the first of them holds a value."""

    def __init__(self) -> None:
        self._caches: WeakSet[Cache[Any]] = WeakSet()
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None

    def watch(self, cache: Cache[Any]) -> None:
        with self._lock:
            self._caches.add(cache)
            if not (self._thread and self._thread.is_alive()):
                self._thread = threading.Thread(target=self._run, name="caches", daemon=True)
                self._thread.start()

    def _sweep(self) -> None:
        with self._lock:
            caches = list(self._caches)
        for cache in caches:
            cache.sweep()

    def _run(self) -> None:
        while not threading.Event().wait(_SWEEP_SECONDS):
            self._sweep()


_SWEEPER = _Sweeper()
