"""The installations that are attacked."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from services.commands.demo.stories import client
from tests.faults.frame import WIDE
from tests.faults.kept import KeptApart, KeptLockgate
from tests.faults.world import World


@pytest.fixture(autouse=True)
def _patient_people(monkeypatch: pytest.MonkeyPatch) -> None:
    """In the wide run one step of a story may have to outlast many deaths."""
    if WIDE:
        monkeypatch.setattr(client, "PATIENCE", 1_800.0)


@pytest.fixture(scope="module")
def one_machine(tmp_path_factory: pytest.TempPathFactory) -> Iterator[World]:
    """All of Lockgate in one process that comes back by itself; shared by a file's tests."""
    running = KeptLockgate(tmp_path_factory.mktemp("one-machine"))
    try:
        yield World(running)
    finally:
        running.stop()


@pytest.fixture
def apart(tmp_path: Path, postgres_url: str, amqp_url: str) -> Iterator[World]:
    """Eight processes on PostgreSQL and RabbitMQ, each of which comes back by itself."""
    running = KeptApart(tmp_path / "apart", postgres_url, amqp_url)
    try:
        yield World(running)
    finally:
        running.stop()
