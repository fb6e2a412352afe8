"""What intake does with the other documents that have a wrong child's bytes."""

from dataclasses import replace

import pytest

from services.commands.backup.holds import place_holds
from services.hosting.composition import RECORDS
from services.intake.domain.documents.accepted import Document, DocumentState, WithdrawReason
from services.intake.earlier_data.documents import close_older_twins
from services.intake.handlers.breaches import OUTCOME, breaches
from services.intake.handlers.case_records import Recording, add_record
from services.intake.handlers.documents import checking
from services.intake.handlers.documents import withdrawal as documents
from services.intake.handlers.documents.wrong_files import DELETION, find_deletion_state
from shared.domain.wrong_child import FileAccess, WrongFile
from tests.builders.intake.room import LA, MANAGER, Room


@pytest.fixture
def sent(room: Room) -> list[Document]:
    """The same bytes twice from one agency, and once from another."""
    first, second = room.ask(room.open_case(), *room.agencies)
    own = [room.document(first), room.document(first)]
    return [*own, room.document(second, agency=room.agencies[1])]


def list_reasons(room: Room, sent: list[Document]) -> list[str]:
    """Return why each document is withdrawn."""
    return [room.get(Document, document.id).withdraw_reason for document in sent]


def list_notices(room: Room) -> list[str]:
    """Return the names of the notices that were sent."""
    return [event.body["notice"] for event in room.events("case.notice")]


def agree_to_delete(room: Room, document: Document, people=(MANAGER, LA)) -> None:
    """Record the breach's outcome, and these people's agreement."""
    with room.unit() as uow:
        recording = Recording(document.case, MANAGER, uow, room.desk)
        (breach,) = breaches(recording)
        now = room.clock.now().isoformat()
        outcome = {"outcome": "reported", "reference": "IC-1", "decided_at": now}
        add_record(OUTCOME, {"breach": breach.id, **outcome}, recording)
        for person in people:
            answer = {"document": document.id, "delete": "yes"}
            add_record(DELETION, answer, replace(recording, by=person))


def test_a_restore_ends_a_proposal_to_delete(room, sent, make_database):
    """Its proposer may have changed her answer since the backup."""
    room.take_back(sent[0])
    agree_to_delete(room, sent[0], [MANAGER])
    others = {name: make_database(name, RECORDS[name]) for name in RECORDS if name != "intake"}
    place_holds({"intake": room.units, **others}, room.clock.now())
    with room.unit() as uow:
        recording = Recording(sent[0].case, LA, uow, room.desk)
        assert find_deletion_state(sent[0].id, recording) == "kept"
        add_record(DELETION, {"document": sent[0].id, "delete": "yes"}, recording)
        assert find_deletion_state(sent[0].id, recording) == "proposed"


def test_an_attempt_that_died_changes_nothing_and_the_next_does_it_all(room, sent):
    """The decision, the twins and the events are one transaction. A repeat adds nothing."""
    with room.units() as uow:  # The process dies before the commit.
        documents.withdraw_document(
            sent[0].id, WithdrawReason.WRONG_CHILD, by=MANAGER, **room.ports(uow)
        )
    assert (list_reasons(room, sent), room.find(WrongFile)) == (["", "", ""], [])

    for document in sent[:2]:
        room.take_back(document)

    assert list_reasons(room, sent) == ["wrong-child", "wrong-child", ""]
    assert len(room.events("wrong-file.decided")) == 1
    assert len(room.events("document.withdrawn")) == 2
    assert list_notices(room).count("twin-held") == 1


def test_a_twin_that_is_closed_during_its_checks_is_withdrawn_as_it_is_accepted(
    room, sent, monkeypatch
):
    """It passed the first look at its bytes."""
    examine = checking._examine

    def close_meanwhile(*arguments):
        room.take_back(sent[0])
        return examine(*arguments)

    monkeypatch.setattr(checking, "_examine", close_meanwhile)

    assert room.document(sent[0].request).withdraw_reason == "wrong-child"


def test_deleting_the_file_deletes_its_agencys_twins(room, sent):
    """Not the other agency's, which is only held."""
    room.take_back(sent[0])
    agree_to_delete(room, sent[0])

    deleted = {event.body["document"] for event in room.events("deletion.agreed")}
    assert deleted == {sent[0].id, sent[1].id}


def test_an_upgrade_closes_the_twins_that_an_earlier_release_left_open(room, sent):
    """Once, without a second breach. A twin of a file that was deleted can be deleted too."""
    room.take_back(sent[0])
    agree_to_delete(room, sent[0])
    with room.unit() as uow:  # As release 0.5.0 left it.
        for wrong_file in uow.find(WrongFile):
            uow.remove(WrongFile, wrong_file.id)
        uow.save(replace(uow.get(Document, sent[0].id), deleted_at=room.clock.now()))
        twin = uow.get(Document, sent[1].id)
        uow.save(replace(twin, state=DocumentState.ACCEPTED, withdraw_reason=""))
    announced_before = len(room.events("wrong-file.decided"))

    for _ in range(2):
        close_older_twins(room.units, room.desk)

    assert list_reasons(room, sent) == ["wrong-child", "wrong-child", ""]
    assert room.find(WrongFile, agency=sent[2].agency)[0].access is FileAccess.HELD
    assert len(room.events("wrong-file.decided")) == announced_before + 1
    with room.units() as uow:
        recording = Recording(sent[0].case, MANAGER, uow, room.desk)
        assert len(breaches(recording)) == 1
        assert find_deletion_state(sent[0].id, recording) == "kept"
