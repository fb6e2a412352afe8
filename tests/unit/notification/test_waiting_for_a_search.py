"""A pack waits while storage's real vault says that an annex is not searched yet."""

import pytest

from services.notification.domain.backoff import PARK_AFTER
from services.notification.domain.records import PackState
from shared.domain.access.policy import Role
from shared.domain.errors import Unavailable
from tests.builders.notification.room import CASE, Room
from tests.builders.notification.site import Site
from tests.builders.storage.searches import begin_search, end_search, storage
from tests.plain_words import said

__all__ = ["storage"]

WAITING = "A pack or notice is waiting to be sent"


@pytest.fixture
def signed(room: Room, storage) -> Room:
    """A signed decision with one proved annex, in storage's vault."""
    made = Room(room.units, room.clock, vault=storage.vault)
    made.member("per-manager")
    made.contact("per-manager")
    made.complete("doc-1")
    made.prove("doc-1", "ed-1")
    return made


@pytest.mark.parametrize("is_sealed", [False, True])
def test_a_pack_waits_says_so_and_leaves_soon_after_the_search(signed: Room, storage, is_sealed):
    """However long the search takes, it is not parked, and its manager gets one email."""
    signed.gateway.trouble = Unavailable("panel-unreachable", "down")
    for _ in range(2 if is_sealed else 0):
        signed.turn(1)
    assert (signed.pack().state is PackState.READY) == is_sealed
    signed.gateway.trouble = None
    begin_search(storage, CASE, "ed-1")
    for _ in range(PARK_AFTER + 1):
        signed.turn(3600)
    assert signed.gateway.got == {}
    assert sum(WAITING in mail.subject for mail in signed.mail.sent) == 1
    page = said(Site(signed).client("per-manager").get(f"/cases/{CASE}/pack").text)
    assert "One of its documents is paused" in page

    end_search(storage, CASE, "ed-1")
    for pause in (120, 1, 1):
        signed.turn(pause)
    assert signed.pack().state is PackState.RECEIVED


@pytest.mark.parametrize("path", ["download", "files/1"])
def test_a_manager_who_downloads_the_pack_is_told_to_wait(signed: Room, storage, path):
    """She gets a page that says so, and not a broken file."""
    manager = Site(signed).client("per-manager")
    address = f"/cases/{CASE}/pack/{path}"
    begin_search(storage, CASE, "ed-1")
    refused = manager.get(address)
    assert refused.status_code == 409
    assert "Please try again later" in refused.text

    end_search(storage, CASE, "ed-1")
    assert manager.get(address).status_code == 200


def test_a_pack_that_the_panel_collects_says_what_it_waits_for(signed: Room, storage):
    """Nothing tries to send such a pack, so no failure tells of the pause."""
    room = Room(signed.units, signed.clock, vault=storage.vault, by_gateway=False)
    manager = Site(room).client("per-manager")
    room.turn(1)
    room.turn(1)
    assert "confirm that they have it" in said(manager.get(f"/cases/{CASE}/pack").text)

    begin_search(storage, CASE, "ed-1")
    page = said(manager.get(f"/cases/{CASE}/pack").text)
    assert "One of its documents is paused" in page
    assert "Download" not in page
    assert "/pack/files/" not in manager.get(f"/cases/{CASE}/pack").text
    room.member("per-panel", Role.PANEL)
    secretariat = Site(room).client("per-panel", Role.PANEL)
    assert "Download the package" not in secretariat.get("/packs").text

    end_search(storage, CASE, "ed-1")
    assert "Download the whole pack" in said(manager.get(f"/cases/{CASE}/pack").text)
    assert "Download the package" in secretariat.get("/packs").text

    room.withdraw("ed-1", "doc-1")
    assert "Ready to collect" not in manager.get(f"/cases/{CASE}/pack").text
    assert "Ready to collect" not in secretariat.get("/packs").text


def test_a_pack_that_has_left_is_no_draft_when_an_annex_closes(signed: Room):
    """Its manager is told that the Panel still has the document."""
    for _ in range(3):
        signed.turn(1)
    assert signed.pack().state is PackState.RECEIVED
    signed.withdraw("ed-1", "doc-1")

    page = said(Site(signed).client("per-manager").get(f"/cases/{CASE}/pack").text)
    assert "The Panel still has what was sent" in page
    assert "draft" not in page
