"""No reference that was issued after a backup is issued again once that backup is restored."""

import shutil
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from datetime import UTC, datetime
from unittest.mock import patch

import pytest

from services.hosting.composition import open_records
from services.intake.domain.documents.accepted import Document, DocumentName, SkippedReferences
from services.intake.domain.publication import Outcome, Publication
from services.intake.handlers.documents.naming import name_document
from services.intake.review.handlers.publication.publishing import _find_next_number
from shared.adapters.clock_system import SystemClock
from shared.domain.calendar import local_date
from shared.domain.errors import Unavailable
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.runtime.compose import open_database
from tests.builders import exports as kit
from tests.builders.backups import Installation
from tests.builders.intake.room import Room

pytestmark = [pytest.mark.long, pytest.mark.slow]


@pytest.fixture(scope="module")
def story(tmp_path_factory):
    """Two cases, of which the first has the documents E-01 and E-02."""
    return kit.play_short_story(tmp_path_factory.mktemp("story"))


@pytest.fixture
def first(story, tmp_path) -> Installation:
    """The story's installation, backed up."""
    place = kit.copy_installation(story, tmp_path / "first")
    assert place.run("backup", "make", tmp_path / "backups").exit_code == 0
    return place


@contextmanager
def open_intake(place: Installation) -> Iterator[UnitOfWork]:
    """A transaction of its intake."""
    engine = open_database(place.settings, "intake")
    with open_records("intake", engine, SystemClock())() as uow:
        yield uow
        uow.commit()
    engine.dispose()


def name_next(place: Installation, **changes: str) -> str:
    """The reference of a further document like the first."""
    with place.vault() as vault, open_intake(place) as uow:
        like = uow.find(Document, order_by="accepted_at")[0]
        document = replace(like, id=new_id("doc"), **changes)
        with patch.object(type(uow), "emit"):  # only the service can sign its events
            name_document(document, uow, vault)
        return uow.get(DocumentName, document.id).reference


def publish(place: Installation, case: str) -> str:
    """The number that a case's review is published under."""
    today = local_date(datetime.now(UTC))
    with open_intake(place) as uow:
        number = _find_next_number(today.year, uow)
        made = Publication(case, number, today.year, False, min(Outcome), "edn", today, today)  # noqa: FBT003
        uow.add(made)
    return number


def lose_and_restore(lost: Installation, name: str, backups: str = "backups") -> Installation:
    """Restore with nothing but the backups, the root key and a mirror of the keyring."""
    folder = lost.folder.with_name(name)
    mirror = lost.extra.get("LOCKGATE_KEYRING_MIRRORS", "").removeprefix("file://") or lost.keyring
    keyring = shutil.move(mirror, folder.with_suffix(".keyring"))
    fresh = shutil.copytree(keyring, folder.with_suffix(".mirror"))
    places = {"URL": f"file://{keyring}", "MIRRORS": f"file://{fresh}"}
    place = lost.beside(folder, {f"LOCKGATE_KEYRING_{key}": url for key, url in places.items()})
    shutil.rmtree(lost.folder)
    done = place.run("restore", folder.with_name(backups))
    assert done.exit_code == 0, done.output
    return place


def test_no_reference_is_issued_twice_over_three_lost_machines(first, story):
    """The same backup is restored twice within the hour, then a later one."""
    place, documents, reviews = first, [], []
    for name, backups in (
        ("second", "backups"),
        ("third", "backups"),
        ("fourth", "later"),
        ("", ""),
    ):
        if backups == "later":
            assert place.run("backup", "make", place.folder.with_name(backups)).exit_code == 0
        documents += [name_next(place), name_next(place)]
        reviews += [
            publish(place, story.first.id),
            publish(place, story.markers.words["second id"]),
        ]
        place = lose_and_restore(place, name, backups) if name else place
    assert documents == [
        "E-03", "E-04", "E-101", "E-102", "E-201", "E-202", "E-301", "E-302",
    ]  # fmt: skip
    assert len(set(reviews)) == len(reviews)


def test_only_new_documents_of_restored_cases_skip(first, story):
    """A correction keeps its reference, and a letter that the backup lacks skips too."""
    place = lose_and_restore(first, "second")
    assert name_next(place, replaces=story.returns[0]) == "E-01"
    assert name_next(place, case=story.markers.words["second id"]) == "E-101"
    assert name_next(place, case=new_id("case")) == "E-01"


def test_any_number_of_documents_may_be_lost(first, story):
    """The keyring knows how far the case got, and other cases do not skip as far."""
    with open_intake(first) as uow:
        uow.add(DocumentName("doc-last", story.first.id, "E", 1200, "education"))
    assert name_next(first) == "E-1201"
    place = lose_and_restore(first, "second")
    assert name_next(place) == "E-1301"
    assert name_next(place, case=story.markers.words["second id"]) == "E-101"


def test_numbers_that_0_3_0_did_not_reserve_count_from_the_backup(first, story):
    """To the end of their block."""
    with open_intake(first) as uow:
        uow.add(DocumentName("doc-last", story.first.id, "E", 140, "education"))
    assert first.run("backup", "make", first.folder.with_name("later")).exit_code == 0
    assert name_next(lose_and_restore(first, "second", "later")) == "E-201"


def test_an_upload_is_accepted_only_once_its_number_is_reserved(tmp_path, monkeypatch):
    """While the keyring is away it stays to be checked again."""

    def refuse(*_):
        raise Unavailable("keyring-unavailable", "Try again.")

    with closing(Room(tmp_path)) as room:
        case = room.open_case()
        with room.unit() as uow:
            uow.add(SkippedReferences(case, 100))
        upload = room.send(room.ask(case)[0], b"%PDF text")
        with monkeypatch.context() as away:
            away.setattr(room.vault, "reserve_references", refuse)
            with pytest.raises(Unavailable):
                room.check(upload)
        assert room.find(DocumentName) == []
        room.check(upload)
        assert [one.number for one in room.find(DocumentName)] == [101]
        assert room.vault.reserved == {case: 200}
