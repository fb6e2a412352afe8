"""The vault gives out no copy that is withdrawn or replaced, whichever service asks."""

import pytest

from shared.domain.errors import Refused
from shared.ports.vault import Actor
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
