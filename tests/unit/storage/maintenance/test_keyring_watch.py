"""Storage reports each lasting outage of a copy of the keyring once."""

from services.storage.domain.records import LogLeaf
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site


def watch(site: Site, minutes: int) -> None:
    """Run the timer once a minute."""
    [tick] = [tick for tick in site.service.ticks if tick.name == "storage.watch-keyring"]
    for _ in range(minutes):
        tick.run()
        site.room.clock.move(minutes=1)


def list_logged(room: Room) -> list[str]:
    """Return what the log says of outages, in order."""
    with room.units() as uow:
        leaves = uow.find(LogLeaf, entry_kind=("keyring.away", "keyring.back"), order_by="id")
    return [leaf.entry_kind for leaf in leaves]


def test_short_outages_are_not_reported(room: Room):
    """Their minutes are not added up."""
    site = Site(room)
    for _ in range(3):
        room.copies[1].away = True
        watch(site, 4)
        room.copies[1].away = False
        watch(site, 1)
    assert (room.sent(), list_logged(room)) == ([], [])


def test_an_outage_is_reported_once_however_often_lockgate_restarts(room: Room):
    """Each new site stands for a restart."""
    room.copies[1].away = True
    for _ in range(3):
        watch(Site(room), 20)
    assert room.sent() == [("keyring.away", {})]


def test_the_next_outage_is_reported_too(room: Room):
    """The end of the first is noticed even if the mirror came back during a restart."""
    room.copies[1].away = True
    watch(Site(room), 6)
    room.copies[1].away = False
    restarted = Site(room)
    watch(restarted, 1)
    room.copies[1].away = True
    watch(restarted, 6)
    assert room.sent() == [("keyring.away", {})] * 2
    assert list_logged(room) == ["keyring.away", "keyring.back", "keyring.away"]


def test_two_workers_that_disagree_do_not_repeat_the_report(room: Room):
    """Only one of them can reach the mirror."""
    cut_off, connected = Site(room), Site(room)
    for _ in range(20):
        room.copies[1].away = True
        watch(cut_off, 1)
        room.copies[1].away = False
        watch(connected, 1)
    assert room.sent() == [("keyring.away", {})]
