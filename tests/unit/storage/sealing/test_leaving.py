"""The vault gives out no copy that is withdrawn or replaced, whichever service asks."""

from dataclasses import replace
from itertools import permutations

import pytest

from shared.domain.errors import Conflict, Refused
from shared.ports.vault import RELEASE_READ, Actor
from tests.builders.storage.releases import active, all_releases, logged
from tests.builders.storage.room import Room, context

PLACE = context(document="doc-1", kind="edition", audience="REVIEWER")
NEWS = {
    "edition.withdrawn": {"edition": "ed-1", "audience": "REVIEWER", "reason": "replaced"},
    "document.withdrawn": {"reason": "wrong-child", "person": "per-9"},
    "document.replaced": {},
}


@pytest.mark.parametrize("proof", ["heard", "on its way"])
@pytest.mark.parametrize("news", NEWS)
def test_a_copy_and_its_certificate_stop_leaving_at_once(room: Room, news, proof):
    """For a pack, a public page or a new way out alike; the refusal is on the log."""
    room.grant("mem-1", "per-1")
    body, other = room.edition("ed-1"), room.edition("ed-2", document="doc-2")
    room.hear("edition.proved", **other)
    if proof == "heard":
        room.hear("edition.proved", **body)
    asker = Actor("notification", "a-new-way-out")
    assert room.vault.read(body["object"], PLACE, asker) == b"redacted"
    room.hear(news, document="doc-1", **NEWS[news])

    proved = context(document="doc-1", kind="certificate", audience="REVIEWER")
    for name, place in ((body["object"], PLACE), (body["certificate"], proved)):
        with pytest.raises(Refused, match="copy-withdrawn"):
            room.vault.open(name, place, asker)
    assert logged(room, "object.refused") == 2
    assert active(room, all_releases(room)[0].id) == ["ed-2"]
    assert room.vault.read(body["object"], PLACE, Actor("per-2", "export")) == b"redacted"


def test_an_opening_that_is_under_way_ends_with_the_copy(room: Room):
    """Another service reads a long file in pieces, by one ticket."""
    body = room.edition("ed-1")
    ticket, _ = room.vault.open_ticketed(body["object"], PLACE, Actor("intake", "public-read"))
    room.hear("document.replaced", document="doc-1")
    with pytest.raises(Refused, match="copy-withdrawn"):
        room.vault.reopen(ticket)


def test_another_edition_of_the_document_still_leaves(room: Room):
    """An id that only begins alike is another edition's."""
    body = room.edition("ed-10")
    room.hear("edition.withdrawn", document="doc-1", **NEWS["edition.withdrawn"])
    assert room.vault.read(body["object"], PLACE, Actor("per-1", "read")) == b"redacted"


@pytest.mark.parametrize("purpose", ["send-notice", "fact-check", "a-new-way-out"])
def test_a_copy_that_waits_for_a_search_is_given_to_nobody_who_would_send_it(room: Room, purpose):
    """Its readers read on, and another document's copy leaves."""
    waiting, other = room.edition("ed-1"), room.edition("ed-2", document="doc-2")
    room.hear("copies.unsearched", version=2, editions=["ed-1"])
    sender = Actor("per-1", purpose)
    with pytest.raises(Conflict, match="copy-unsearched"):
        room.vault.open(waiting["object"], PLACE, sender)
    assert room.vault.read(waiting["object"], PLACE, Actor("per-1", RELEASE_READ)) == b"redacted"
    assert room.vault.read(other["object"], replace(PLACE, document="doc-2"), sender) == b"redacted"


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_a_copy_waits_for_the_newest_register_in_whatever_order_the_news_comes(room: Room, order):
    """A search for an earlier register does not free it."""
    body, sender = room.edition("ed-1"), Actor("notification", "send-notice")
    news = [("copies.unsearched", 2), ("copies.searched", 2), ("copies.unsearched", 3)]
    for event_type, version in (news[index] for index in order):
        room.hear(event_type, version=version, editions=["ed-1"])
    with pytest.raises(Conflict, match="copy-unsearched"):
        room.vault.open(body["object"], PLACE, sender)
    room.hear("copies.searched", version=3, editions=["ed-1"])
    assert room.vault.read(body["object"], PLACE, sender) == b"redacted"


def test_a_reader_hears_of_a_corrected_copy_that_had_to_wait_for_a_search(room: Room):
    """Otherwise her list would say for ever that a document is being corrected."""
    room.grant("mem-1", "per-1")
    room.hear("edition.proved", **room.edition("ed-1"))
    withdrawal = NEWS["edition.withdrawn"] | {"reason": "register-changed"}
    room.hear("edition.withdrawn", document="doc-1", **withdrawal)
    room.hear("copies.unsearched", version=2, editions=["ed-2"])
    room.hear("edition.proved", **room.edition("ed-2"))
    [release] = all_releases(room)
    assert active(room, release.id) == []

    room.hear("copies.searched", version=2, editions=["ed-2"])
    assert active(room, release.id) == ["ed-2"]
    notices = [
        body["notice"] for event_type, body in room.sent() if event_type == "release.changed"
    ]
    assert notices == ["release-correcting", "release-corrected"]
