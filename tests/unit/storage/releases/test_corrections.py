"""Readers are told when a document leaves their release to be corrected, and when it is back."""

from dataclasses import replace

import pytest

from services.notification.domain.templates import names
from services.storage.handlers.releases.corrections import being_corrected
from tests.builders.storage.releases import all_releases
from tests.builders.storage.room import Room

GONE = {"edition": "ed-1", "document": "doc-1", "audience": "REVIEWER"}


@pytest.fixture
def opened(room: Room) -> Room:
    """The reviewer and the mother have an edition each."""
    room.grant("mem-1", "per-1")
    room.grant("mem-2", "per-2", "FAMILY:Mother")
    room.hear("edition.proved", **room.edition("ed-1"))
    room.hear("edition.proved", **room.edition("ed-m", "FAMILY:Mother", data=b"m"))
    room.sent()
    return room


def away(room: Room) -> list[int]:
    """How many documents of each release are being corrected."""
    releases = all_releases(room)
    with room.units() as uow:
        return [being_corrected(one.id, uow) for one in releases]


def told(room: Room) -> list[tuple[str, str]]:
    """Who was told what since the last look."""
    said = [(body["person"], body["notice"]) for _, body in room.sent()]
    assert {notice for _, notice in said} <= names()
    return said


def test_only_its_reader_is_told_that_it_is_away_and_that_it_is_back(opened: Room):
    """Once each, however often it is heard."""
    opened.repeat(opened.hear("edition.withdrawn", **GONE, reason="register-changed"))
    assert (told(opened), away(opened)) == ([("per-1", "release-correcting")], [1, 0])
    opened.repeat(opened.hear("edition.proved", **opened.edition("ed-2")))
    assert (told(opened), away(opened)) == ([("per-1", "release-corrected")], [0, 0])


def test_what_is_taken_back_for_good_is_not_said_to_come_back(opened: Room):
    """Not even when it was away to be corrected first."""
    opened.hear("edition.withdrawn", **GONE, reason="register-changed")
    opened.sent()
    opened.hear("document.withdrawn", document="doc-1", reason="wrong-child", person="per-u")
    assert (told(opened), away(opened)) == ([], [0, 0])


HERS = {"edition": "ed-m", "document": "doc-1", "audience": "FAMILY:Mother"}


def test_a_relative_is_neither_told_of_a_correction_nor_promised_an_email(opened: Room):
    """Word of a correction would send her back to the copy that showed too much."""
    opened.hear("edition.withdrawn", **HERS, reason="register-changed")
    assert (opened.sent(), away(opened)) == ([], [0, 0])
    opened.hear("edition.proved", **opened.edition("ed-n", "FAMILY:Mother", data=b"n"))
    assert opened.sent() == []


@pytest.mark.parametrize(
    ("document", "reference", "is_told"),
    [("doc-1", "H-01", False), ("doc-2", "H-01", False), ("doc-2", "H-02", True)],
)
def test_the_end_of_a_hold_announces_no_replacement(opened: Room, document, reference, is_told):
    """Neither a new copy of the same document nor a new version is news. Another document is."""
    opened.hear("document.named", document="doc-1", reference="H-01", purpose="health", audience="")
    opened.hear(
        "document.named", document=document, reference=reference, purpose="health", audience=""
    )
    held = opened.hear("family-hold.changed", held=True)
    opened.hear("edition.withdrawn", **HERS, reason="more-taken-out")
    replacement = opened.edition("ed-n", "FAMILY:Mother", document=document, data=b"n")
    opened.hear("edition.proved", **replacement)
    opened.repeat(replace(held, sequence=held.sequence + 1, body={"held": False}))
    assert [event for event, _ in opened.sent()] == ["release.opened"] * is_told
