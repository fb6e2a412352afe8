"""Which documents the worker searches first for a new register, and what waits for what."""

from functools import partial

import pytest

from services.redaction.domain.records import EditionState
from shared.domain.errors import Unavailable
from tests.builders.redaction.board import MOTHER, write
from tests.builders.redaction.room import Room, fake_detect


def _search_with(room: Room, detect) -> None:
    consumer = room.consumers["register.changed"]
    documents = partial(consumer.keywords["documents"], detect=detect)
    room.consumers["register.changed"] = partial(consumer, documents=documents)


def test_documents_that_relatives_or_the_public_have_are_searched_first(room: Room):
    """Then come the Panel's, since its pack has a deadline, and then the rest."""
    audiences = {"ash": "REVIEWER", "birch": "PANEL", "cedar": MOTHER, "elm": "PUBLIC"}
    for word, audience in audiences.items():
        room.accept(f"doc-{word}", write(word))
        room.through(f"doc-{word}", audience)
    searched = []

    def note_order(text: str, register) -> list:
        searched.append(text.split(maxsplit=1)[0])
        return fake_detect(text, register)

    _search_with(room, note_order)
    room.add_name("Sibling", "Nobody Here")
    room.work()
    assert list(dict.fromkeys(searched)) == ["cedar", "elm", "birch", "ash"]


def test_a_document_that_cannot_be_searched_keeps_no_other_waiting(room: Room):
    """The error is raised after the others, so that the worker comes back to it."""
    for word in ("ash", "birch"):
        room.accept(f"doc-{word}", write(word))
        room.through(f"doc-{word}")

    def fail_on_ash(text: str, register) -> list:
        if "ash" in text:
            raise Unavailable("sandbox-unavailable", "It cannot be started.")
        return fake_detect(text, register)

    _search_with(room, fail_on_ash)
    room.add_name("Sibling", "Nobody Here")
    with pytest.raises(Unavailable, match="sandbox-unavailable"):
        room.work()
    assert [room.review(name).register_version for name in ("doc-ash", "doc-birch")] == [1, 2]
    [searched] = room.editions("doc-birch", EditionState.PROVED)
    assert [event["editions"] for event in room.sent("copies.searched")] == [[searched.id]]
