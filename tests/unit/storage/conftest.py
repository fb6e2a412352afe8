"""Fixtures of storage's tests."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.builders.storage.room import Room, sqlite_url


@pytest.fixture(autouse=True)
def _whole_jobs(monkeypatch: pytest.MonkeyPatch) -> None:
    """One slice of time is enough for a job, however busy the machine is."""
    monkeypatch.setattr("services.storage.maintenance.key_jobs.SLICE_SECONDS", 3600.0)


@pytest.fixture
def room(tmp_path: Path) -> Iterator[Room]:
    """Storage on SQLite with one case."""
    made = Room(sqlite_url(tmp_path / "database"))
    made.vault.create_case("case-1")
    yield made
    made.close()
