"""SIGKILL and errors at the border to the operating system.

At each write, fsync, rename, send and receive of a process that is at work.
"""

import random
from pathlib import Path

import pytest

from tests.builders.kills import Traffic, kills
from tests.faults.frame import SEED, WIDE, Report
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


@pytest.fixture(scope="module", autouse=True)
def _strace() -> None:
    """Without it no test here begins its traffic."""
    program("strace")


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
