"""Storage's own vault behind another service, so that a test meets its real refusals."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.builders.intake import room as intake_rooms
from tests.builders.storage.room import Room, sqlite_url


@pytest.fixture
def storage(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Room]:
    """The storage service. Ask for it before any fixture of intake's, which then has its vault."""
    (tmp_path / "storage").mkdir()
    with closing(Room(sqlite_url(tmp_path / "storage"))) as made:
        monkeypatch.setattr(intake_rooms, "VaultSimulator", lambda: made.vault)
        yield made


def begin_search(storage: Room, case: str, *editions: str) -> None:
    """Storage hears that the register has changed, and that these copies are not searched yet."""
    storage.hear("copies.unsearched", case, version=2, editions=list(editions))


def end_search(storage: Room, case: str, *editions: str) -> None:
    """Storage hears that these copies were searched, and stay open."""
    storage.hear("copies.searched", case, version=2, editions=list(editions))
