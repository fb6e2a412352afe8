"""Storage reports a night without a backup, and a failed check, without a flood."""

from services.storage.domain.records import Fault, ScrubFinding
from services.storage.maintenance.routines import BACKUP, FSCK, note_run
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site

OVERDUE, FAILED = ("backup.overdue", {}), ("check.failed", {})


def watch(site: Site, hours: int) -> None:
    """Run the timer every third hour."""
    [tick] = [tick for tick in site.service.ticks if tick.name == "storage.watch-routines"]
    for _ in range(hours // 3):
        tick.run()
        site.room.clock.move(hours=3)


def run(room: Room, name: str, *, failed: bool = False) -> None:
    """Note a job's run, as its process does."""
    with room.units() as uow:
        note_run(name, room.clock.now(), uow, failed=failed)
        uow.commit()


def test_a_timer_that_never_ran_is_reported_once_a_week(room: Room):
    """A new site has a night's grace. Each new site stands for a restart."""
    watch(Site(room, is_live=True), 36)
    assert room.sent() == []
    for _ in range(6):
        watch(Site(room, is_live=True), 24)
    assert room.sent() == [OVERDUE]
    watch(Site(room, is_live=True), 48)
    assert room.sent() == [OVERDUE]


def test_a_good_backup_ends_the_trouble_and_the_next_is_reported(room: Room):
    """While each night has its backup, nothing is sent."""
    site = Site(room, is_live=True)
    watch(site, 48)
    for _ in range(3):
        run(room, BACKUP)
        watch(site, 24)
    assert room.sent() == [OVERDUE]
    watch(site, 24)
    assert room.sent() == [OVERDUE]


def test_a_machine_that_was_off_has_time_to_catch_up(room: Room):
    """Its timer runs the missed backup soon after the start."""
    run(room, BACKUP)
    room.clock.move(days=5)
    watch(Site(room, is_live=True), 3)
    assert room.sent() == []


def test_a_practice_site_needs_no_backups(room: Room):
    """Not even after somebody has tried one."""
    run(room, BACKUP)
    watch(Site(room), 72)
    assert room.sent() == []


def test_a_check_that_fails_every_night_is_reported_once(room: Room):
    """At once, and not after a night has passed."""
    site = Site(room)
    for emails in (1, 0, 0):
        run(room, FSCK, failed=True)
        watch(site, 3)
        assert room.sent() == [FAILED] * emails


def test_what_the_background_check_finds_is_reported_at_most_daily(room: Room):
    """An orphan is no damage."""
    site = Site(room)
    for number, (fault, emails) in enumerate(
        ((Fault.ORPHAN, 0), (Fault.ROTTEN, 1), (Fault.MISSING, 0))
    ):
        with room.units() as uow:
            uow.add(ScrubFinding(f"objects/{number}", fault, "obj", "case-1", 1, room.clock.now()))
            uow.commit()
        watch(site, 6)
        assert room.sent() == [FAILED] * emails
    watch(site, 72)
    assert room.sent() == [FAILED]
