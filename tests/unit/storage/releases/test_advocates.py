"""An advocate's release never gives more than the relative's, or for longer."""

from dataclasses import replace
from datetime import timedelta

import pytest

from services.storage.domain.records import Release
from shared.domain.access.policy import Role
from tests.builders.storage.advocates import ANN, FATHER, Pair
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site


def test_she_downloads_only_while_he_may(room: Room):
    """Whatever her own rule says."""
    pair = Pair(room)
    pair.desk.allow_downloads(pair.hers, "per-m", allow=True)
    assert pair.refuse_download() == "download-not-allowed"
    pair.desk.allow_downloads(pair.his, "per-m", allow=True)
    assert pair.ask_for_chronology().downloads
    pair.desk.allow_downloads(pair.his, "per-m", allow=False)
    assert pair.refuse_download() == "download-not-allowed"
    assert not pair.ask_for_chronology().downloads


@pytest.mark.parametrize("end", ["expiry", "recall", "shut out", "sealed"])
def test_her_release_closes_with_his(room: Room, end: str):
    """The chronology too."""
    pair = Pair(room)
    if end == "expiry":
        pair.desk.change_expiry(pair.his, room.clock.now() + timedelta(hours=1), "per-m")
        room.clock.move(hours=1)
    elif end == "recall":
        pair.desk.recall(pair.his, "safety", "per-m")
    elif end == "shut out":
        room.hear("person.access-changed", person="per-father", revision=2, active=False)
    else:
        pair.desk.write(
            lambda uow: uow.save(replace(uow.get(Release, pair.his), recipient_key="k"))
        )
    assert (pair.refuse_download(), pair.ask_for_chronology()) == ("release-closed", None)


def test_she_does_not_read_what_a_hold_keeps_from_him(room: Room):
    """Although it joined her release while his was recalled."""
    pair = Pair(room)
    pair.desk.recall(pair.his, "safety", "per-m")
    room.hear("edition.proved", **room.edition("ed-2", FATHER, document="doc-2"))
    room.hear("family-hold.changed", held=True)
    pair.desk.reopen(pair.his, room.clock.now() + timedelta(days=1), "per-m")
    assert [one.edition for one in pair.desk.readable(pair.hers, ANN).items] == ["ed-1"]


def test_the_manager_is_told_why_her_release_is_closed(room: Room):
    """And is not offered to open it by itself."""
    pair = Pair(room)
    manager = {"person": "per-m", "role": Role.MANAGER.value, "agency": "", "audience": ""}
    room.hear("membership.granted", membership="mem-3", **manager)
    pair.desk.recall(pair.his, "safety", "per-m")
    page = Site(room).client("per-m").get(f"/releases/{pair.hers}").text
    assert "The advocate gets access again when the relative" in page
    assert "Restore access" not in page
