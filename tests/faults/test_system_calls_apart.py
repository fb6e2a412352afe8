"""SIGKILL at the system calls of the services apart, on PostgreSQL and RabbitMQ."""

from pathlib import Path

import pytest

from tests.builders.kills import Traffic, kills
from tests.faults.frame import WIDE, Report
from tests.faults.syscalls import GROUPS
from tests.faults.world import World
from tests.servers import program


@pytest.mark.long
@pytest.mark.skipif(not WIDE, reason="minutes; make faults")
def test_services_apart_die_at_system_calls(apart: World, tmp_path: Path, faults: Report) -> None:
    """Wherever each of eight processes dies, nothing is lost or doubled."""
    program("strace")
    traffic = Traffic(apart, whole=True)
    tried = kills(apart, tmp_path, 160, 40)
    traffic.end()
    outcome = tried + apart.settled(0)
    faults.row("SIGKILL at system calls, services apart", outcome, groups=len(GROUPS))
    assert outcome.tried >= 100
