"""A subject access answer waits for the health professional's opinion."""

from dataclasses import replace

import pytest

from services.intake.domain.documents.accepted import DocumentName
from tests.builders.intake.folders import bring_in
from tests.builders.intake.information_requests import HER, Answering


@pytest.fixture
def at(tmp_path):
    """On 24 March 2027, H-01 and P-01 are approved for her and on the schedule."""
    made = Answering(tmp_path)
    made.on(2027, 3, 24)
    (made.asked,) = made.ask(made.case)
    made.documents = {
        "H-01": add_return(made, "H", "health"),
        "P-01": add_return(made, "P", "police"),
    }
    made.receive(HER)
    made.send_schedule(*(made.prove(one, audience=HER) for one in made.documents.values()))
    made.write_answer()
    yield made
    made.close()


def add_return(at, letter, purpose, number=1):
    """A document that is named as an agency's of this kind."""
    document = at.document(at.asked).id
    at.clock.move(seconds=1)
    with at.unit() as uow:
        name = uow.get(DocumentName, document)
        uow.save(replace(name, letter=letter, number=number, purpose=purpose))
    return document


def record_opinion(at, opinion, day="2027-03-24", name="H-01", **more):
    """Record what was said about one document."""
    given = {"to": at.to, "documents": [at.documents[name]], "who": "Dr Okafor, her GP"}
    return at.adds("information-opinion", given | {"opinion": opinion, "on": day} | more)


def read_hold(at):
    """What storage was told last."""
    return at.events("health-hold.changed")[-1].body


def test_the_letter_waits_for_an_opinion_under_six_months_old(at):
    """One of 24 September is a day too old, and one of 25 September lasts until tonight."""
    assert (read_hold(at)["open"], read_hold(at)["cleared"]) == (True, {})
    for day in (None, "2026-09-24"):
        if day:
            record_opinion(at, "no-serious-harm", day)
        assert at.press().status_code == 422
        assert "H-01" in at.read_step()
        assert "health professional" in at.read_step()
        assert "P-01" not in at.read_step()
    record_opinion(at, "no-serious-harm", "2026-09-25")
    assert read_hold(at)["cleared"] == {at.documents["H-01"]: "2027-03-24"}
    at.approve_letter(HER)
    assert "Invite the requester" in at.read_step()
    at.on(2027, 3, 25)
    assert "health professional" in at.read_step()
    record_opinion(at, "known", "2026-01-05")
    assert read_hold(at)["cleared"] == {at.documents["H-01"]: ""}
    assert "Invite the requester" in at.read_step()
    assert b"Okafor" not in at.database()


def test_serious_harm_keeps_a_document_back_until_a_later_opinion(at):
    """The letter does not list it; neither a note nor a new request overrules the professional."""
    record_opinion(at, "serious-harm", "2027-03-20")
    record_opinion(at, "known")
    record_opinion(at, "no-serious-harm", "2027-03-19")
    letter = at.read_page().split("We are giving you")[-1]
    assert "P-01" in letter
    assert "H-01" not in letter
    at.receive(HER)
    assert (read_hold(at)["request"], read_hold(at)["harmful"]) == (at.to, ["H-01"])
    record_opinion(at, "no-serious-harm")
    assert [one.body["harmful"] for one in at.events("health-hold.changed")[-2:]] == [[], []]


def test_another_agencys_record_waits_once_the_manager_says_that_it_holds_health_information(at):
    """Changing the entry ends the wait."""
    record_opinion(at, "known")
    asked = record_opinion(at, "awaited", name="P-01")
    assert "P-01" in read_hold(at)["waiting"]
    assert "P-01" in at.read_step()
    record_opinion(at, "no-serious-harm", name="P-01", replaces=asked)
    assert "Read the letter" in at.read_step()


def test_what_waited_when_the_request_was_closed_still_waits(at):
    """An opinion can still be recorded, and a later record is no part of the request."""
    closure = {"to": at.to, "on": "2027-03-24", "note": "By letter"}
    assert "health professional" in at.refused(
        "information-closure", closure | {"state": "answered"}
    )
    at.adds("information-closure", closure | {"state": "answered-outside"})
    at.clock.move(seconds=1)
    add_return(at, "H", "health", 2)
    record_opinion(at, "awaited", name="P-01")
    assert (read_hold(at)["open"], read_hold(at)["waiting"]) == (False, ["H-01", "P-01"])


def test_an_opinion_is_only_for_a_requester_on_the_register_and_a_document_of_the_case(at):
    """Anything else is refused with the field that is wrong."""
    given = {
        "to": at.to,
        "documents": ["doc-x"],
        "who": "GP",
        "opinion": "known",
        "on": "2027-03-24",
    }
    assert '"documents"' in at.refused("information-opinion", given)
    at.receive()
    given |= {"to": at.to, "documents": [at.documents["H-01"]]}
    assert '"to"' in at.refused("information-opinion", given)


def test_an_opinion_of_serious_harm_follows_a_file_that_is_moved(at):
    """Storage keeps a document back by its reference, which the move changes."""
    path, agency = "GP/notes.txt", at.agencies[0]
    at.documents["notes"] = bring_in(at.manager, at.case, path, b"Seen.", agency)["document"]
    record_opinion(at, "serious-harm", name="notes")
    bring_in(at.manager, at.case, path, b"Seen.", "partnership-records")
    moved = at.events("document.named")[-1].body
    assert moved["purpose"] == "partnership-record"
    assert moved["reference"] in read_hold(at)["harmful"]
