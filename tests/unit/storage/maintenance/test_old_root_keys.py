"""The old root key outlives a rotation for as long as a snapshot of the mirror needs it."""

import pytest

from services.storage.domain.records import JobKind
from services.storage.maintenance.key_jobs import KeyJobs
from services.storage.maintenance.old_root_keys import retire_kept_roots
from services.storage.transparency.snapshot_periods import record_snapshot_days
from shared.domain.errors import Corrupt
from tests.builders.storage.room import Room, sqlite_url


@pytest.fixture
def room(tmp_path):
    """Storage with one case, and snapshots that last 30 days."""
    made = Room(sqlite_url(tmp_path))
    made.vault.create_case("case-1")
    set_days(made, 30)
    yield made
    made.engine.dispose()


def set_days(room: Room, days: int) -> None:
    """Start with this setting."""
    room.vault.turns.write(lambda uow: record_snapshot_days(days, uow, room.log))


def rotate(room: Room) -> bytes:
    """Rotate the root key, and return something that the old one wraps."""
    wrapped = room.keys.wrap(bytes(32), b"snapshot")
    jobs = KeyJobs(room.vault)
    jobs.run(jobs.start(JobKind.ROTATE_ROOT, "", "per-admin"))
    return wrapped


def opens_after(room: Room, days: int, wrapped: bytes) -> bool:
    """Let days pass, and return whether the root key that wraps this is still there."""
    room.clock.move(days=days)
    retire_kept_roots(room.vault)
    try:
        room.keys.unwrap(wrapped, b"snapshot")
    except Corrupt:
        return False
    return True


@pytest.mark.parametrize("lowered_to", [30, 7, 0])
def test_the_old_key_goes_when_its_snapshots_have_expired(room, lowered_to):
    """Also if the period was shortened after they were made."""
    set_days(room, lowered_to)
    old = rotate(room)
    assert opens_after(room, 30, old)
    assert not opens_after(room, 1, old)


def test_a_second_rotation_keeps_its_own_old_key(room):
    """The first rotation's day does not take it."""
    rotate(room)
    room.clock.move(days=20)
    second = rotate(room)
    assert opens_after(room, 15, second)
    assert not opens_after(room, 16, second)


def test_an_old_key_that_a_restored_keyring_needs_never_goes(room):
    """The snapshot was made before the rotation, and the backup after it."""
    [key_id] = room.keyring.ids("case-1")
    before = room.keyring.find("case-1", key_id)
    old = rotate(room)
    room.keyring.replace("case-1", key_id, before)
    assert opens_after(room, 100, old)


def test_a_key_that_the_restored_database_takes_for_current_is_kept(room):
    """The root key was rotated again after the backup, and those snapshots may still exist."""
    rotate(room)
    known = room.keys.wrap(bytes(32), b"snapshot")
    room.keys.rotate(room.keys.root_id)
    room.vault.ring.rewrap("case-1", *room.keyring.ids("case-1"))
    assert opens_after(room, 31, known)
