"""The worker process of ``lockgate run``: killed, stopped, and left behind by its parent."""

import os
import signal
import sqlite3
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path

import pytest
import requests

from services.commands.demo.command import wait_until_up
from services.commands.demo.free_port import free_port
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import Story
from services.hosting.worker import NAME
from shared.system.priority import GIVES_WAY
from tests.installations import Lockgate, fresh_settings
from tests.server_processes.process_tree import list_family, list_parents, read_name
from tests.simulators.held_recogniser import HELD, WORD


class Reading:
    """A case on one machine, whose documents are held up in the middle of being read."""

    def __init__(self, lockgate: Lockgate) -> None:
        self.lockgate, self.held = lockgate, Path(lockgate.extra[HELD])
        self.story = story = Story(lockgate.players(), lambda _line: None)
        for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
            step()

    def begin(self, number: int) -> int:
        """Upload a document; the id of the process that is held up in reading it."""
        self.held.touch()
        self.story._send("police", "note.txt", f"Note {number}: she drew a {WORD}.".encode())
        return self.await_reader()

    def await_reader(self, other_than: int = 0) -> int:
        """The id of a process that is held up."""

        def find() -> set[int]:
            return set(map(int, self.held.read_text().split())) - {other_than}

        return wait_for("the document to be in hand", find).pop()

    def await_read(self, count: int) -> None:
        """Let the reading go on, and return when the case has so many documents, all read."""
        self.held.unlink(missing_ok=True)
        officer, path = self.story.players["redaction-officer"], self.story._redaction("documents")
        read = ["proposed"] * count
        wait_for("reading", lambda: [one["state"] for one in officer.api("GET", path)] == read)

    def ask_manager(self, path: str) -> str:
        """What the port for health and metrics answers; empty once it is closed."""
        port = self.lockgate.extra["LOCKGATE_MANAGE_PORT"]
        with suppress(requests.ConnectionError):
            return requests.get(f"http://127.0.0.1:{port}/{path}", timeout=60).text
        return ""

    def count_proposed(self) -> int:
        """How often redaction has announced that a document was read."""
        file = self.lockgate.settings.under_data("databases", "redaction.sqlite3")
        with closing(sqlite3.connect(file)) as database:
            asked = "SELECT count(*) FROM event_outbox WHERE type = 'document.proposed'"
            return int(database.execute(asked).fetchone()[0])


@pytest.fixture
def reading(tmp_path: Path) -> Iterator[Reading]:
    """A fresh installation with the recogniser that holds reading up."""
    extra = {
        "LOCKGATE_MANAGE_PORT": str(free_port()),
        "LOCKGATE_DETECTORS": "tests.simulators.held_recogniser:HeldRecogniser",
        HELD: str(tmp_path / "held"),
    }
    lockgate = Lockgate(fresh_settings(tmp_path / "data"), extra)
    try:
        yield Reading(lockgate)
    finally:
        (tmp_path / "held").unlink(missing_ok=True)
        lockgate.stop()


def await_end(family: set[int]) -> None:
    """Return when none of these processes lives."""
    wait_for("every process to end", lambda: not family & list_parents().keys(), 30)


def test_a_killed_worker_loses_nothing_and_comes_back(reading: Reading) -> None:
    """It reads at a low priority, pages answer meanwhile, and its figures are the site's."""
    web, worker = reading.lockgate.process.pid, reading.begin(1)
    assert worker in list_family(web) - {web}
    assert read_name(worker) == NAME
    family, low = list_family(worker), min(19, os.nice(0) + GIVES_WAY)
    assert len(family) > 1  # with the sandbox's fork server
    for pid in family:
        assert os.getpriority(os.PRIO_PROCESS, pid) == low
        group = Path(f"/proc/{pid}/autogroup")
        assert not group.exists() or group.read_text().split()[-1] == str(low)
    assert os.getpriority(os.PRIO_PROCESS, web) == os.nice(0)

    os.kill(worker, signal.SIGKILL)
    await_end(family)
    assert reading.await_reader(other_than=worker) in list_family(web)
    reading.await_read(1)

    assert reading.count_proposed() == 1
    pages = 'lockgate_redaction_pages_total{job="read"} 2.0'  # once by each worker
    wait_for("the worker's figures", lambda: pages in reading.ask_manager("metrics"), 30)
    restarts = 'lockgate_restarts_total{job="redaction.worker",reason="worker-ended"} 1.0'
    assert restarts in reading.ask_manager("metrics")
    assert "redaction ready" in reading.ask_manager("ready")


@pytest.mark.long
def test_the_worker_ends_with_lockgate_however_that_ends(reading: Reading) -> None:
    """SIGKILL leaves no process, Ctrl-C lets work finish, and a lost worker ends the site."""
    lockgate = reading.lockgate
    worker = reading.begin(1)
    family = list_family(lockgate.process.pid)
    lockgate.kill()
    await_end(family)

    lockgate.restart()
    reading.await_reader(other_than=worker)
    wait_until_up(lockgate.settings, lockgate.process)
    family = list_family(lockgate.process.pid)
    lockgate.process.send_signal(signal.SIGINT)
    wait_for("the stop to begin", lambda: not reading.ask_manager("live"))
    reading.held.unlink()
    assert lockgate.process.wait(60) == 0
    await_end(family)
    assert reading.count_proposed() == 1

    lockgate.restart()
    wait_until_up(lockgate.settings, lockgate.process)
    worker = reading.begin(2)
    os.kill(list_parents()[worker], signal.SIGKILL)
    os.kill(worker, signal.SIGKILL)
    assert lockgate.process.wait(60) == 1
