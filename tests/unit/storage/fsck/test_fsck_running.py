"""The account of a system that goes on working while it is read: no false alarm, none missed."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

import pytest

from services.storage.fsck.account import account, confirmed_account
from services.storage.fsck.layout import Table
from services.storage.fsck.log import LogKey, verify_rows
from services.storage.fsck.stores import Blobs, Receivers, folder_blobs
from services.storage.fsck.tables import Row, Rows, Tables, open_tables
from tests.builders.storage.room import ACTOR, Room, context, sqlite_url


@pytest.fixture(params=["sqlite", "postgresql"])
def room(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Room]:
    """A vault with one case, on each database."""
    on_sqlite = request.param == "sqlite"
    made = Room(sqlite_url(tmp_path) if on_sqlite else request.getfixturevalue("postgres_url"))
    made.vault.create_case("case-1")
    yield made
    made.close()


def seal_part(room: Room, name: str) -> None:
    """Seal a working object."""
    room.vault.seal(name, context(document=name, kind="upload-part"), [b"data"], ACTOR)


def interrupted(room: Room, work: Callable[[], None]) -> Tables:
    """The room's tables, with work done after each of them was read."""

    @contextmanager
    def snapshot() -> Iterator[Rows]:
        with open_tables(room.url).snapshot() as rows:

            def then_work(table: Table) -> Iterator[Row]:
                yield from rows(table)
                work()

            yield then_work

    return Tables(snapshot)


def laid_down(room: Room, folder: Path) -> Blobs:
    """The room's blobs as files of a folder, and no others."""
    folder.mkdir(exist_ok=True)
    for path in folder.rglob("*="):
        path.unlink()
    for key, data in room.blobs.kept.items():
        (folder / key).parent.mkdir(parents=True, exist_ok=True)
        (folder / f"{key}=").write_bytes(data)
    return folder_blobs(folder)


def test_a_log_that_grows_while_it_is_read_verifies(room: Room):
    """Its leaves and its state are of one moment."""
    names = (f"part-{number}" for number in count())
    tables = interrupted(room, lambda: seal_part(room, next(names)))
    assert verify_rows(tables, LogKey.parse(room.log.signer.verifier.to_text())).problems == ()


def test_what_is_sealed_between_two_tables_is_not_lost(room: Room, tmp_path: Path):
    """The log does not tell of an object whose row was read too early."""
    names, folder = (f"part-{number}" for number in count()), tmp_path / "blobs"

    def work() -> None:
        seal_part(room, next(names))
        laid_down(room, folder)

    assert account(interrupted(room, work), laid_down(room, folder), deep=True, running=True).whole


def test_a_part_discarded_before_it_is_hashed_is_not_lost(room: Room, tmp_path: Path):
    """One reading calls it lost; the second knows better."""
    folder = tmp_path / "blobs"

    @contextmanager
    def then_discard() -> Iterator[Rows]:
        with open_tables(room.url).snapshot() as rows:
            yield rows
        room.vault.discard(["part-1", "part-2"], ACTOR)
        laid_down(room, folder)

    tables = Tables(then_discard)
    seal_part(room, "part-1")
    assert not account(tables, laid_down(room, folder), deep=True, running=True).whole
    seal_part(room, "part-2")
    found = confirmed_account(
        tables, lambda: (laid_down(room, folder), Receivers()), deep=True, running=True
    )
    assert found.whole


@pytest.mark.parametrize("running", [True, False])
def test_what_is_lost_stays_lost(room: Room, tmp_path: Path, *, running: bool):
    """A second reading excuses nothing that is really gone."""
    seal_part(room, "part-1")
    room.blobs.kept.clear()
    found = confirmed_account(
        open_tables(room.url),
        lambda: (laid_down(room, tmp_path / "blobs"), Receivers()),
        running=running,
    )
    assert ("lost", "blob-missing") in {(one.found, one.reason) for one in found.findings}
    assert not found.whole
