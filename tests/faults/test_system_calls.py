"""SIGKILL and errors at the border to the operating system.

At each write, fsync, rename, send and receive of a process that is at work.
"""

from __future__ import annotations

import random
import threading
from collections import Counter, deque
from itertools import product
from pathlib import Path

import pytest

from shared.adapters.routes import DELIVERY_LIMIT
from tests.faults.frame import SEED, WIDE, Outcome, Report
from tests.faults.syscalls import GROUPS, Injection, Strace
from tests.faults.world import World
from tests.servers import program

pytestmark = pytest.mark.slow

ERRORS = (
    ("write", "error=ENOSPC"),
    ("write", "error=EIO"),
    ("fsync", "error=EIO"),
    ("fsync", "error=ENOSPC"),
    ("rename", "error=EIO"),
    ("rename", "error=ENOSPC"),
    ("send", "error=ECONNRESET"),
    ("receive", "error=ECONNRESET"),
    ("fsync", "delay_enter=300000"),
    ("send", "delay_enter=300000"),
    ("receive", "delay_enter=300000"),
)
_GIVEN_UP = 3  # times in a row


@pytest.fixture(scope="module", autouse=True)
def _strace() -> None:
    """Without it no test here begins its traffic."""
    program("strace")


class Traffic(threading.Thread):
    """Laps one after another until told to stop; the one that is on goes on to its end."""

    def __init__(self, world: World, *, whole: bool) -> None:
        super().__init__(daemon=True)
        self._world, self._whole = world, whole
        self._enough = threading.Event()
        self.error: BaseException | None = None
        self.start()

    def run(self) -> None:
        """Play."""
        try:
            while not self._enough.is_set():
                lap = self._world.lap()
                lap.begin()
                while not self._whole and not self._enough.is_set():
                    lap.send("police")
                if self._whole:
                    lap.finish()
        except BaseException as error:  # noqa: BLE001 - told to the test
            self.error = error

    def end(self) -> None:
        """Let the last lap come to its end; raises what went wrong in any."""
        self._enough.set()
        self.join(900)
        if self.error is not None:
            raise self.error


def kills(world: World, tmp_path: Path, wanted: int, most: int) -> Outcome:
    """Kill whatever makes the n-th call of a group, for every process and group in turn.

    A process that makes no such call is not waited for again and again. A message that a process
    died of ten times is parked, as it should be: so work may catch up before that can happen.
    """
    chance, landed, missed = random.Random(SEED), 0, 0
    idle, deaths = Counter[tuple[str, str]](), Counter[str]()
    turns = deque(product(GROUPS, world.keeper.names))
    while landed < wanted and missed < wanted + 40:
        group, name = turn = turns.popleft()
        injection = Injection(group, chance.randint(1, most))
        world.installation.await_up(name)
        pid = chance.choice(world.keeper.list_pids(name))
        strace = Strace(pid, injection.words(), tmp_path / "strace.log")
        died = strace.wait(8) if strace.attached else False
        strace.let_go()
        landed += died
        missed += not died
        deaths[name] += died
        if deaths[name] == DELIVERY_LIMIT - 2:
            world.installation.await_up(name)
            world.catch_up()
            deaths.clear()
        idle[turn] = 0 if died else idle[turn] + 1
        if idle[turn] < _GIVEN_UP:
            turns.append(turn)
        if not turns:  # all were idle for a while, as when a message waits for its next attempt
            idle.clear()
            turns.extend(product(GROUPS, world.keeper.names))
    return Outcome(landed)


def test_one_machine_dies_at_system_calls(
    one_machine: World, tmp_path: Path, faults: Report
) -> None:
    """Wherever between two system calls the process dies, nothing is lost or doubled."""
    traffic = Traffic(one_machine, whole=WIDE)
    tried = kills(one_machine, tmp_path, *((150, 60) if WIDE else (5, 12)))
    traffic.end()
    outcome = tried + one_machine.settled(0)
    faults.row("SIGKILL at system calls, one machine", outcome, groups=len(GROUPS))
    assert outcome.tried >= (150 if WIDE else 5)


@pytest.mark.long
@pytest.mark.skipif(not WIDE, reason="minutes; make faults")
def test_errors_of_the_system(one_machine: World, tmp_path: Path, faults: Report) -> None:
    """A disk that fails or is full, connections that break and calls that take long do no harm."""
    chance, tried = random.Random(SEED), 0
    traffic = Traffic(one_machine, whole=True)
    for group, what in ERRORS * 5:
        injection = Injection(group, chance.randint(1, 20), what, every=chance.randint(3, 9))
        log = tmp_path / "strace.log"
        one_machine.installation.await_up("lockgate")
        strace = Strace(
            chance.choice(one_machine.keeper.list_pids("lockgate")), injection.words(), log
        )
        strace.wait(3)
        strace.let_go()
        tried += log.read_text().count("(INJECTED)") + log.read_text().count("(DELAYED)")
    traffic.end()
    faults.row("EIO, ENOSPC, resets and delays of system calls", one_machine.settled(tried))
