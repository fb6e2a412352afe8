"""A copy that an earlier release approved stays open when its numbers would be labelled anew."""

from functools import partial

import pytest

from services.redaction.detectors.base import detect
from services.redaction.domain.records import EditionState, ProposalState, ReviewState
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.handlers.reading import readings, rereading
from services.redaction.handlers.reading.register import registers
from tests.builders.redaction.room import REGISTER, Room

pytestmark = pytest.mark.slow

TEXT = b"She gave B8612345 and 999 000 0018. See log 0412 of 30/08/2025. Her card's PIN is 2580."
MARKS_OF_0_6_0 = {
    "B8612345": (Category.STATE_NUMBER, "Home Office reference"),
    "999 000 0018": (Category.HEALTH_NUMBER, "NHS number"),
    "0412 of 30/08/2025": (Category.POLICE_NUMBER, "crime reference"),
    "2580": (Category.STAFF_NUMBER, "professional registration"),
}


def detect_as_before(text, _register):
    """What release 0.6.0 proposes for the text."""
    places = {
        value: (text.index(value), text.index(value) + len(value)) for value in MARKS_OF_0_6_0
    }
    return [
        Span(*places[value], *kind, Reason.DIRECT_ID, "identifiers", 0.9)
        for value, kind in MARKS_OF_0_6_0.items()
    ]


@pytest.fixture
def upgraded(room: Room) -> Room:
    """A room with an approved copy of the earlier marks, which reads again with today's rules."""
    stores = {"units": room.units, "vault": room.vault}
    room.consumers["document.accepted"] = partial(
        readings.on_document_accepted, read=room.read, detect=detect_as_before, **stores
    )
    room.accept("doc-1", TEXT)
    room.through("doc-1")
    room.consumers["register.changed"] = partial(
        registers.on_register_changed,
        documents=partial(rereading.read_again, detect=detect, **stores),
        texts=room.consumers["register.changed"].keywords["texts"],
    )
    return room


def test_a_new_register_closes_no_copy_for_the_words_of_a_label(upgraded: Room):
    """The marks stay as they were decided, and nobody is asked again."""
    marks, state = upgraded.proposals("doc-1"), upgraded.review("doc-1").state
    upgraded.add_name("School 1", "Larch Grove")
    upgraded.work()
    assert len(upgraded.editions("doc-1", EditionState.PROVED)) == 1
    assert upgraded.sent("edition.withdrawn") == []
    assert {mark.id: mark.label for mark in upgraded.proposals("doc-1")} == {
        mark.id: mark.label for mark in marks
    }
    assert upgraded.review("doc-1").state is state is not ReviewState.PROPOSED


def test_a_number_that_is_registered_later_becomes_its_owners(upgraded: Room):
    """The earlier mark does not stand in the register's way."""
    child, mother = REGISTER["entries"]
    numbers = [{"type": "nhs", "value": "999 000 0018"}]
    upgraded.register({"entries": [{**child, "identifiers": numbers}, mother]})
    upgraded.work()
    assert "Child A" in {mark.entry for mark in upgraded.proposals("doc-1")}


@pytest.mark.parametrize(
    ("name", "doubts"), [("Leanne Firth-Naylor", 1), ("Leanne Marie Firth-Naylor", 0)]
)
def test_a_name_that_was_taken_out_in_two_pieces_keeps_them(room: Room, name, doubts):
    """Release 0.6.0 took a middle name for a second person. An unregistered one is a question."""
    stores = {"units": room.units, "vault": room.vault}
    child, mother = REGISTER["entries"]
    room.register({"entries": [child, {**mother, "names": [name]}]})
    room.work()
    label = mother["label"]
    earlier = [
        Span(6, 26, Category.PERSON, label, Reason.DIRECT_ID, "register", 0.99, label),
        Span(27, 32, Category.PERSON, "Person", Reason.THIRD_PARTY, "proper-names", 0.8),
    ]
    room.consumers["document.accepted"] = partial(
        readings.on_document_accepted, read=room.read, detect=lambda *_: earlier, **stores
    )
    room.accept("doc-1", b"Seen: FIRTH NAYLOR, Leanne Marie. She was calm.")
    room.through("doc-1")
    room.consumers["register.changed"] = partial(
        registers.on_register_changed,
        documents=partial(rereading.read_again, detect=detect, **stores),
        texts=room.consumers["register.changed"].keywords["texts"],
    )
    before = {mark.id: mark.label for mark in room.proposals("doc-1")}

    unrelated = {"label": "Aunt", "kind": "person", "names": ["Zofia Quennell"]}
    room.register({"entries": [child, {**mother, "names": [name]}, unrelated]})
    room.work()

    decided = [mark for mark in room.proposals("doc-1") if mark.state is not ProposalState.OPEN]
    assert {mark.id: mark.label for mark in decided} == before
    assert room.states("doc-1").count(ProposalState.OPEN) == doubts
    assert room.sent("edition.withdrawn") == [] or doubts
