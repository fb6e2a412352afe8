"""The worker process of ``lockgate run``: reading, building and indexing, away from the pages.

It takes redaction's slow work from the bus and opens the vault itself, as any second process may.
Leases, the inbox and crash isolation therefore cover its death. One socket joins it to the web
process, and carries no document and no key: each wakes the other when there is an event for it, and
the worker reports its metrics and its health.
"""

import json
import select
import signal
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any

import services.redaction.bootstrap as redaction
import services.storage.bootstrap as storage
from services.hosting import composition
from services.hosting.composition import Ground, Site
from services.hosting.identity import on_one_machine
from services.storage.sealing.vault import StorageVault
from shared.adapters.bus.sql import SqlBus
from shared.adapters.database.unit_of_work import SqlUnits
from shared.domain.errors import Unavailable
from shared.observe.metrics import METRICS
from shared.runtime import compose
from shared.runtime.forking import Start, open_fork_server
from shared.runtime.runner import Lanes, Running, run_service
from shared.runtime.supervisor import Health, State
from shared.runtime.ticks import Ticks
from shared.service import Service, Tick
from shared.settings import Settings
from shared.system.heap import stand

NAME = "lockgate-worker"
PATIENCE = 30.0
_WORK, _FACTS = "redaction.work", "redaction.facts"
_LOOK_SECONDS = 0.25
_MOST_BYTES = 1 << 16


@contextmanager
def open_worker(settings: Settings) -> Iterator[Worker]:
    """A worker that is not started yet; enter it before any thread is started or file opened."""
    with open_fork_server(NAME, partial(_work, settings)) as start:
        yield Worker(start)


class Worker:
    """The worker as the web process sees it. ``lost`` says that none can be started any more."""

    def __init__(self, start: Start) -> None:
        self.lost = False
        self._start = start
        self._lock = threading.Lock()
        self._channel: socket.socket | None = None
        self._health: tuple[Health, ...] = ()

    def start_site(self, site: Site, stop: threading.Event) -> list[Running]:
        """As ``Site.start``, with the slow work in the worker, which is restarted if it dies."""
        if isinstance(site.ground.bus, SqlBus):
            site.ground.bus.watch(_WORK, self._wake)
        rest = replace(site, services=tuple(map(_leave_slow_timers, site.services)))
        loops = rest.start(stop, Lanes(queues=(_FACTS,)))
        at = [one.service.name for one in loops].index(redaction.NAME)
        loops[at] = replace(loops[at], elsewhere=lambda: self._health)
        loops[at].supervisor.start("redaction.worker", partial(self._run, loops[at].service))
        return loops

    def _run(self, service: Service, stop: threading.Event) -> None:
        """One life of the worker. At ``stop`` it is told to finish its work, and waited for."""
        try:
            channel = self._channel = self._start()
        except ConnectionError:
            self.lost = True
            raise
        try:
            for kind, *told in map(json.loads, _receive_all(channel, stop)):
                self._hear(service, kind, told)
        finally:
            with self._lock:
                self._channel, self._health = None, ()
                channel.close()
        raise Unavailable("worker-ended", "The worker process has ended.")

    def _hear(self, service: Service, kind: str, told: list[Any]) -> None:
        if kind == "metric":
            METRICS.record(*told)
        elif kind == "health":
            self._health = tuple(
                Health(name, State(state), restarts, reason, datetime.fromisoformat(since))
                for name, state, restarts, reason, since in told
            )
        else:
            _get_units(service).outbox.announce()

    def _wake(self) -> None:
        """Never waits or fails: a worker that misses this looks at the bus by itself."""
        with self._lock, suppress(OSError):
            if self._channel is not None:
                self._channel.send(b"!", socket.MSG_DONTWAIT)


def _receive_all(channel: socket.socket, stop: threading.Event) -> Iterator[bytes]:
    waiting = select.poll()
    waiting.register(channel, select.POLLIN)
    with suppress(ConnectionError):  # it ended with something unread
        while True:
            if stop.is_set():
                channel.shutdown(socket.SHUT_WR)
            if waiting.poll(_LOOK_SECONDS * 1000):
                if not (message := channel.recv(_MOST_BYTES)):
                    return
                yield message


def _leave_slow_timers(service: Service) -> Service:
    kept = [one for one in service.ticks if one.name != storage.INDEXING]
    return replace(service, ticks=() if service.name == redaction.NAME else kept)


def _get_units(service: Service) -> SqlUnits:
    assert isinstance(service.uow, SqlUnits)
    return service.uow


# --- in the worker --------------------------------------------------------------------------------
def _work(settings: Settings, channel: socket.socket) -> None:
    """Work until the web process says no more, or until SIGTERM; work in hand is finished."""
    stop, told = threading.Event(), list[int]()
    signal.signal(signal.SIGTERM, lambda number, _frame: told.append(number))

    def tell(*words: object) -> None:
        with suppress(ConnectionError):  # no work fails for it, and the loop below ends
            channel.send(json.dumps(words, default=str).encode())

    METRICS.forward_to(partial(tell, "metric"))
    ground, service, timers = _compose(settings)
    _get_units(service).outbox.watch(partial(tell, "event"))
    wake = ground.bus.announce if isinstance(ground.bus, SqlBus) else lambda: None
    ground.bus.declare()  # frees what the worker before this one held
    lanes = Lanes((_WORK,), composition.count_consumers(), relay=False)
    with compose.traced(settings, "site"):
        stand()
        verify, clock = ground.identity.verify, ground.clock
        running = run_service(
            service, ground.bus, verify=verify, clock=clock, stop=stop, lanes=lanes
        )
        running.supervisor.start("storage.worker-ticks", timers.run)
        known: tuple[Health, ...] = ()
        while not told:
            if (health := running.health()) != known:
                tell("health", *((h.name, h.state, h.restarts, h.reason, h.since) for h in health))
                known = health
            if select.select([channel], [], [], _LOOK_SECONDS)[0]:
                if not channel.recv(1):
                    break
                wake()
        stop.set()
        wake()
        running.join(PATIENCE)


def _compose(settings: Settings) -> tuple[Ground, Service, Ticks]:
    """Redaction and storage's timers, on databases that the web process has brought up to date."""
    keys, clock = compose.open_keys(settings), composition.system_clock()
    identity = on_one_machine(settings.under_data("keys"), keys)
    ground = Ground(settings, identity, compose.open_bus(settings, clock), clock)
    stored, log = composition.storage_at_hand(settings)
    blobs, keyring = compose.open_blobs(settings), compose.open_keyring(settings)
    vault = StorageVault(stored, blobs, keys, keyring, log, clock)
    sandbox = composition.open_sandbox(settings)
    units = ground.units(redaction.NAME, migrated=True)
    timers = (
        storage.make_indexing_tick(stored, vault, sandbox),
        Tick("storage.forget-keys", storage.EXPIRY_SECONDS, vault.ring.let_go),
    )
    service = composition.build_redaction(ground, units, vault, sandbox)
    return ground, service, Ticks(storage.NAME, timers)
