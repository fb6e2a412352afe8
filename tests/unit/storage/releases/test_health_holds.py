"""Health records reach a subject access requester only with an opinion, or if she knows them."""

from dataclasses import replace
from datetime import timedelta
from itertools import count

from services.storage.fsck import layout
from tests.builders.storage.fsck import World
from tests.builders.storage.releases import active, all_releases, logged
from tests.builders.storage.room import Room

HER = "FAMILY:Mother"


class Request:
    """Her request, recorded now. H-01 and H-02 are health records, and P-01 is not."""

    def __init__(self, room: Room) -> None:
        self.room, self.since, self._numbers = room, room.clock.now(), count(2)
        for name, purpose in (
            ("H-01", "health"),
            ("H-02", "integrated-care-board"),
            ("P-01", "police"),
        ):
            room.hear(
                "document.named",
                document=f"doc-{name}",
                reference=name,
                purpose=purpose,
                audience="",
            )

    def announce(self, **changes) -> None:
        """Intake says how it stands."""
        body = {"request": "ask-1", "audience": HER, "since": self.since.isoformat(), "open": True}
        body |= {"waiting": [], "harmful": [], "cleared": {}} | changes
        if hasattr(self, "first"):
            self.room.repeat(replace(self.first, sequence=next(self._numbers), body=body))
        else:
            self.first = self.room.hear("health-hold.changed", **body)

    def prove(self, *names: str, audience: str = HER) -> None:
        """Copies are approved and proved."""
        for name in names:
            edition = f"ed-{name}" if audience == HER else f"other-{name}"
            body = self.room.edition(edition, audience, document=f"doc-{name}")
            self.room.hear("edition.proved", **body)

    def list_open(self, audience: str = HER) -> list[str]:
        """The references of what an audience can open."""
        theirs = [one for one in all_releases(self.room) if one.audience == audience]
        return sorted(name[-4:] for one in theirs for name in active(self.room, one.id))

    def day(self, days: int) -> str:
        """So many days from today."""
        return (self.room.clock.now() + timedelta(days)).date().isoformat()


def test_health_records_wait_for_an_opinion_that_is_in_date(room: Room):
    """So does a document whose sender is not known yet; other relatives do not wait."""
    asked = Request(room)
    asked.announce()
    room.grant("mem-1", "per-1", HER)
    room.grant("mem-2", "per-2", "FAMILY:Aunt")
    asked.prove("H-01", "H-02", "P-01", "X-01")
    asked.prove("H-01", audience="FAMILY:Aunt")
    assert (asked.list_open(), asked.list_open("FAMILY:Aunt")) == (["P-01"], ["H-01"])
    room.sent()
    asked.announce(cleared={"doc-H-01": asked.day(0), "doc-H-02": asked.day(-1)})
    assert asked.list_open() == ["H-01", "P-01"]
    assert [(kind, body["person"]) for kind, body in room.sent()] == [("release.opened", "per-1")]
    room.clock.move(days=2)
    asked.announce(cleared={"doc-H-01": asked.day(-2), "doc-H-02": ""})
    room.repeat(asked.first)
    assert asked.list_open() == ["H-01", "H-02", "P-01"]
    asked.announce(cleared={"doc-H-01": asked.day(-2), "doc-H-02": ""})
    assert logged(room, "health-hold.changed") == 3


def test_a_relative_keeps_what_she_had_before_she_asked_unless_it_would_harm(room: Room):
    """What joined after the request, as before an upgrade, is taken back until it is cleared."""
    asked = Request(room)
    room.grant("mem-1", "per-1", HER)
    asked.prove("H-01")
    room.clock.move(minutes=1)
    asked.since = room.clock.now()
    asked.prove("H-02", "P-01")
    asked.announce()
    assert asked.list_open() == ["H-01", "P-01"]
    asked.announce(harmful=["H-01", "P-01"], cleared={"doc-H-01": ""})
    assert asked.list_open() == []
    cleared = {"doc-H-01": "", "doc-H-02": ""}
    held = room.hear("family-hold.changed", held=True)
    asked.announce(cleared=cleared)
    assert asked.list_open() == []
    room.repeat(replace(held, sequence=2, body={"held": False}))
    assert asked.list_open() == ["H-01", "H-02", "P-01"]


def test_closing_the_request_releases_nothing_that_waited(room: Room):
    """A health record that comes later is shared as with any relative."""
    asked = Request(room)
    asked.announce(open=False, waiting=["H-01"])
    asked.prove("H-01", "H-02")
    room.grant("mem-1", "per-1", HER)
    assert asked.list_open() == ["H-02"]


def test_fsck_misses_only_editions_that_no_health_hold_covers(tmp_path):
    """A police record that is not in her release is still a loss."""
    world = World(tmp_path)
    room, lost = world.room, ("lost", "edition-not-released")
    asked = Request(room)
    asked.announce()
    room.grant("mem-2", "per-2", HER)
    for name in ("H-01", "P-01"):
        body = room.edition(f"ed-{name}", HER, document=f"doc-{name}")
        room.hear("edition.proved", **body)
        sealed = (body["object"], body["certificate"], body["sha256"])
        row = (f"ed-{name}", "case-1", f"doc-{name}", 1, f"item-{name}", HER, *sealed, "proved")
        world.put(layout.EDITION, *row)
    assert lost not in world.found()
    world.sql("storage", "DELETE FROM release_item WHERE edition='ed-P-01'")
    assert lost in world.found()
    room.close()
