"""Runs Lockgate's own commands with the points of the faults in them, and starts again what dies.

``python -m tests.faults.armed FOLDER`` imports Lockgate once and forks each process of
``FOLDER/processes.json`` from there, so that one that was killed is back in a moment, as with any
service manager. The folder tells it what to do and is told what happened; everything in it may be
changed while it runs:

    kill          present: die at every point that is not in ``killed``. Holds JSON: only in
                  ``width`` of ``parts`` of the points, beginning with ``part``; with ``matching``
                  in the name (alternatives between bars); from the ``nth`` time on that the process
                  reaches them. Under a new ``label`` each point kills once more
    killed        the points at which a process died, one a line
    seen          every point that was reached, one a line
    ends          how processes ended: name and status, one a line
    clock         seconds by which the processes' clocks are wrong
    hosts         names that do not resolve
    poison        text of a message that kills whoever handles it
    rude          present: messages come twice, late and in any order
    removed       protections to go without (``tests.faults.removed``), one a line
    stop          present: start nothing again
"""

import ctypes
import hashlib
import json
import os
import random
import signal
import socket
import sys
import threading
import time
import traceback
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from typing import Any

from shared.adapters.bus.routes import DELIVERY_LIMIT
from shared.adapters.bus.sql import SqlBus
from shared.adapters.clock_system import SystemClock
from shared.ports.bus import Received
from shared.runtime.consumer import ConsumerLoop
from tests.environment import RULES_ALONE
from tests.faults import points, removed

_PDEATHSIG = 1
_SPARED_AFTER = DELIVERY_LIMIT - 4
"""A message that was in hand at ten deaths is parked, as it should be (``test_poison``). So once it
has seen this many, no named point kills until it is handled; those points stay armed. Its deliveries
are counted, since RabbitMQ counts a death as no defect."""
_ACKNOWLEDGING = 1.0  # seconds after its handler for which a message is still spared


class Armed:
    """The instruments of one process."""

    def __init__(self, folder: Path, name: str) -> None:
        self._folder = folder
        self._name = name
        self._begin()

    def _begin(self) -> None:
        """Also in each fork: a worker that comes back must know where those before it died."""
        self._lock = threading.Lock()
        self._met: dict[str, int] = {}
        self._killed = set(_lines(self._folder / "killed"))
        self._spared: set[tuple[str, str]] = set()
        self._spared_until = 0.0

    def install(self) -> None:
        """Put everything in place; called once, in the process that is to be killed."""
        points.install(self.reach)
        os.register_at_fork(after_in_child=self._begin)
        removed.remove(_lines(self._folder / "removed"))
        self._wrong_clock()
        self._lost_names()
        self._watch_messages()
        if (self._folder / "rude").exists():
            _rude()

    def reach(self, point: str) -> None:
        """Be told of a point; does not return where the process is to die."""
        named = f"{self._name}: {point}"
        with self._lock:
            times = self._met[named] = self._met.get(named, 0) + 1
            if times == 1:
                _add(self._folder / "seen", named)
            if death := self._plan_death(named, times):
                _add(self._folder / "killed", death)
                os.kill(os.getpid(), signal.SIGKILL)

    def _plan_death(self, named: str, times: int) -> str:
        """The line for ``killed`` if the process is to die at this point now; else empty."""
        try:
            plan = json.loads((self._folder / "kill").read_text() or "{}")
        except FileNotFoundError:
            return ""
        line = f"{named} ({plan['label']})" if "label" in plan else named
        number = int.from_bytes(hashlib.sha256(named.encode()).digest()[:4])
        planned = (
            times >= plan.get("nth", 1)
            and any(words in named for words in plan.get("matching", "").split("|"))
            and (number - plan.get("part", 0)) % plan.get("parts", 1) < plan.get("width", 1)
        )
        spared = self._spared or time.monotonic() < self._spared_until
        return line if planned and line not in self._killed and not spared else ""

    def _wrong_clock(self) -> None:
        plain, file = SystemClock.now, self._folder / "clock"

        def now(clock: SystemClock) -> Any:
            wrong = file.read_text().strip() if file.exists() else ""
            return plain(clock) + timedelta(seconds=float(wrong or 0))

        SystemClock.now = now  # type: ignore[method-assign]

    def _lost_names(self) -> None:
        plain = socket.getaddrinfo

        def getaddrinfo(host: Any, *words: Any, **given: Any) -> Any:
            if str(host) in _lines(self._folder / "hosts"):
                raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
            return plain(host, *words, **given)

        socket.getaddrinfo = getaddrinfo

    @contextmanager
    def _take_in_hand(self, several: Sequence[Received]) -> Iterator[None]:
        """Die of a poisoned message, and spare one that is close to being parked."""
        poison = _lines(self._folder / "poison")
        for received in several:
            if any(text.encode() in received.message.payload for text in poison):
                _add(self._folder / "killed", f"{self._name}: poison {received.attempt}")
                os.kill(os.getpid(), signal.SIGKILL)
        spared = {(one.queue, one.message.id) for one in several if one.attempt > _SPARED_AFTER}
        self._spared.update(spared)
        try:
            yield
        finally:
            if spared:
                self._spared_until = time.monotonic() + _ACKNOWLEDGING
            self._spared.difference_update(spared)

    def _watch_messages(self) -> None:
        plain, together = ConsumerLoop.handle, ConsumerLoop.handle_together

        def handle(loop: ConsumerLoop, received: Received) -> Any:
            with self._take_in_hand([received]):
                return plain(loop, received)

        def handle_together(loop: ConsumerLoop, several: Sequence[Received]) -> bool:
            with self._take_in_hand(several):
                return together(loop, several)

        ConsumerLoop.handle = handle  # type: ignore[method-assign]
        ConsumerLoop.handle_together = handle_together  # type: ignore[method-assign]


def _rude() -> None:
    """A bus that brings everything twice, in any order, some of it late."""
    plain, chance = SqlBus.publish, random.Random()

    def publish(bus: SqlBus, messages: Any) -> None:
        plain(bus, chance.sample(list(messages), len(messages)))

        def later() -> None:
            time.sleep(chance.uniform(0.2, 3.0))
            plain(bus, chance.sample(list(messages), len(messages)))

        if messages:
            threading.Thread(target=later, daemon=True).start()

    SqlBus.publish = publish  # type: ignore[method-assign]


def _lines(file: Path) -> list[str]:
    try:
        return file.read_text().splitlines()
    except FileNotFoundError:
        return []


def _add(file: Path, line: str) -> None:
    handle = os.open(file, os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    try:
        os.write(handle, f"{line}\n".encode())
    finally:
        os.close(handle)


def _run(folder: Path, one: dict[str, Any]) -> None:
    """Be one process of Lockgate; never returns."""
    ctypes.CDLL(None).prctl(_PDEATHSIG, signal.SIGKILL)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    log = os.open(folder / f"{one['name']}.log", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    for descriptor in (1, 2):
        os.dup2(log, descriptor)
    for name in [name for name in os.environ if name.startswith("LOCKGATE_")]:
        del os.environ[name]
    os.environ.update(RULES_ALONE | one["environment"])
    (folder / f".{one['name']}.pid").write_text(str(os.getpid()))
    (folder / f".{one['name']}.pid").replace(folder / f"{one['name']}.pid")
    status = 1
    try:
        Armed(folder, one["name"]).install()
        status = _lockgate(one["words"]) if "words" in one else _pipeline(one["pipeline"])
    except SystemExit as end:
        status = int(end.code or 0)
    except BaseException:  # noqa: BLE001 - whatever it was, the log has it
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        os._exit(status)


def _lockgate(words: list[str]) -> int:
    from services.cli import main

    sys.argv = ["lockgate", *words]
    return main()


def _pipeline(given: dict[str, Any]) -> int:
    from tests.server_processes.pipeline import run

    run(**given)
    return 0


def keep(folder: Path) -> None:
    """Start every process, and again whenever it is killed or fails, until ``stop`` is there."""
    known = {one["name"]: one for one in json.loads((folder / "processes.json").read_text())}
    running: dict[int, str] = {}

    def end(_number: int, _frame: Any) -> None:
        (folder / "stop").touch()
        for process in running:
            os.kill(process, signal.SIGTERM)

    if any("words" in one for one in known.values()):
        from tests.faults.quick_start import prepare_forks

        prepare_forks()
    signal.signal(signal.SIGTERM, end)
    waiting = list(known)
    while True:
        for name in waiting:
            process = os.fork()
            if process == 0:
                _run(folder, known[name])
            running[process] = name
        if not running:
            return
        process, status = os.waitpid(-1, 0)
        name = running.pop(process, "")
        if name:
            _add(folder / "ends", f"{name} {os.waitstatus_to_exitcode(status)}")
            if status not in {0, signal.SIGKILL}:
                time.sleep(0.5)  # what cannot start at all must not keep the machine busy
        over = not name or status == 0 or (folder / "stop").exists()
        waiting = [] if over else [name]


if __name__ == "__main__":
    keep(Path(sys.argv[1]))
