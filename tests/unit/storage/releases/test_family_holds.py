"""While proceedings hold the family's reading, nothing new reaches a relative."""

from dataclasses import replace
from datetime import timedelta

from services.storage.domain.records import EditionFact
from services.storage.fsck import layout
from services.storage.handlers.releases import lifecycle as releases
from shared.domain.document_names import FAMILY_LETTER
from shared.web.titles import DocumentTitle
from tests.builders.storage.fsck import World
from tests.builders.storage.releases import active, all_releases, logged
from tests.builders.storage.room import Room

MOTHER = "FAMILY:Mother"


def test_a_relative_keeps_what_they_had_and_gets_the_rest_when_the_hold_is_lifted(room: Room):
    """Not by a new role or by opening the release again; the reviewer is not held."""
    room.grant("mem-1", "per-1", MOTHER)
    room.grant("mem-3", "per-3")
    room.hear("edition.proved", **room.edition("ed-1", MOTHER))
    room.sent()
    held = room.hear("family-hold.changed", held=True)
    room.hear("edition.proved", **room.edition("ed-2", MOTHER, document="doc-2"))
    room.grant("mem-2", "per-2", MOTHER)
    assert room.sent() == []
    room.hear("edition.proved", **room.edition("ed-3", document="doc-2"))
    mother, reviewer = all_releases(room)
    with room.units() as uow:
        releases.recall(mother.id, min(releases.MANAGER_REASONS), "per-m", uow=uow, log=room.log)
        until = room.clock.now() + timedelta(days=9)
        releases.reopen(mother.id, until, "per-m", uow=uow, log=room.log, clock=room.clock)
        uow.commit()
    assert (active(room, mother.id), active(room, reviewer.id)) == (["ed-1"], ["ed-3"])

    room.sent()
    room.repeat(replace(held, sequence=2, body={"held": False}))
    room.repeat(held)  # heard once more, and late
    assert [active(room, one.id) for one in all_releases(room)[:2]] == [["ed-1", "ed-2"]] * 2
    told = sorted((kind, body["person"]) for kind, body in room.sent())
    assert told == [("release.opened", "per-1"), ("release.opened", "per-2")]
    assert (logged(room, "family-hold.set"), logged(room, "family-hold.lifted")) == (1, 1)


def test_not_told_yet_holds_one_place_in_the_family_but_not_an_answer(room: Room):
    """A new link for him is held too, and so is a letter that was approved during his request."""
    father = "FAMILY:Father A"
    room.grant("mem-1", "per-1", MOTHER)
    room.grant("mem-2", "per-2", father)
    room.hear("family.not-told", held=False, nobody_told=False, not_told=["per-2"])
    room.hear("membership.revoked", membership="mem-2", person="per-2")
    room.grant("mem-3", "per-3", father)
    room.hear("edition.proved", **room.edition("ed-1", MOTHER))
    for number in (2, 3, 4):
        room.hear(
            "edition.proved", **room.edition(f"ed-{number}", father, document=f"doc-{number}")
        )
    with room.units() as uow:
        uow.add(DocumentTitle("doc-3", "case-1", "E-01"))
        uow.add(DocumentTitle("doc-4", "case-1", "L-01", FAMILY_LETTER))
        for answer in uow.find(EditionFact, id=("ed-3", "ed-4")):
            uow.save(replace(answer, answers_request=True))
        releases.settle("case-1", uow=uow, log=room.log, clock=room.clock)
        uow.commit()
    held = {release.person: active(room, release.id) for release in all_releases(room)}
    assert held == {"per-1": ["ed-1"], "per-3": ["ed-3"]}


def test_fsck_misses_an_edition_in_a_release_only_without_a_hold(tmp_path):
    """The log says that it is held; the same gap after the lifting is a loss."""
    world = World(tmp_path)
    room, lost = world.room, ("lost", "edition-not-released")
    room.grant("mem-2", "per-2", MOTHER)
    room.hear("edition.proved", **room.edition("ed-1", MOTHER))
    held = room.hear("family-hold.changed", held=True)
    body = room.edition("ed-2", MOTHER, document="doc-2")
    room.hear("edition.proved", **body)
    sealed = (body["object"], body["certificate"], body["sha256"])
    world.put(layout.EDITION, "ed-2", "case-1", "doc-2", 1, "item-2", MOTHER, *sealed, "proved")
    assert lost not in world.found()
    room.repeat(replace(held, sequence=2, body={"held": False}))
    world.sql("storage", "DELETE FROM release_item WHERE edition='ed-2'")
    assert lost in world.found()
    room.close()
