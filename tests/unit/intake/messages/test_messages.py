"""A reader writes, a manager answers, and redaction's real detectors and verifier read the answer."""

import re
from dataclasses import replace

import pytest

from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.domain.documents.accepted import EditionNote, EditionState, ReleaseNote
from services.intake.domain.messages import MAX_MESSAGE, MOST_A_DAY
from services.redaction import bootstrap
from shared.domain.access.policy import Role
from tests.builders.intake.messages import Scene
from tests.builders.intake.room import MANAGER, START
from tests.plain_words import jargon_in
from tests.security.route_objects import filled

KIND = "We are sorry. The review will ask why Child A was not seen."


@pytest.fixture
def scene(site, make_database) -> Scene:
    """Intake with its pages, beside redaction's records."""
    return Scene(site, make_database("redaction", bootstrap.RECORDS))


def test_a_comment_becomes_a_task_and_its_answer_reaches_its_sender_alone(scene):
    """Not before it is checked; and no word of either rests readable."""
    place = scene.ask(scene.mother)
    assert scene.told("message-for-manager") == [[Role.MANAGER]]
    assert "Answer 1 message from readers" in scene.tasks()
    for path in (place, f"/cases/{scene.case}/questions"):
        page = scene.manager.get(path).text
        assert "&lt;b&gt;Nobody" in page
        assert jargon_in(page) == []
        assert scene.mother.get(path).status_code == 404
    scene.manager.send(place, {"answer": KIND})
    assert KIND not in scene.reads(scene.mother)
    scene.work()
    assert scene.reads(scene.mother).count(KIND) == 2
    assert scene.told("message-answered") == [["per-mother"]]
    assert "Answer 1 message" not in scene.tasks()
    for other in (scene.father, scene.reviewer):
        assert not re.search("ring me back|We are sorry", scene.reads(other))
    assert not re.search(b"ring me back|We are sorry", scene.site.database())


@pytest.mark.parametrize("blind", [False, True], ids=["detectors", "verifier-alone"])
def test_a_value_of_the_register_never_leaves_in_an_answer(scene, blind):
    """Nor can the manager pass it; the same words may go to the person whose own they are."""
    if blind:
        scene.detect = lambda *_: []
    text = "We wrote to 14 Larch Grove, Huddersfield HD1 2TA."
    place = scene.ask(scene.father)
    page = scene.answer(place, text)
    assert ("cannot show where it is" if blind else "<mark>14 Larch Grove") in page
    assert scene.send_anyway(place).status_code == 422
    assert "Larch" not in scene.reads(scene.father)
    assert (scene.told("answer-stopped"), scene.told("message-answered")) == ([[Role.MANAGER]], [])
    assert "Answer 1 message" in scene.tasks()
    scene.answer(scene.ask(scene.mother), text)
    assert text in scene.reads(scene.mother)


def test_passed_words_are_taken_back_once_they_are_on_the_register(scene):
    """Another change of the register hides the answer only until it is checked, and tells nobody."""
    place = scene.ask(scene.reviewer)
    assert "<mark>" in scene.answer(place, "Please speak to Mrs Priyanka Oyelaran.")
    assert "Oyelaran" not in scene.reads(scene.reviewer)
    assert scene.send_anyway(place).status_code == 303
    for name, stays in (("Wendeline Farquharson", True), ("Priyanka Oyelaran", False)):
        assert "Oyelaran" in scene.reads(scene.reviewer)
        scene.register({"label": "Neighbour 9", "kind": "person", "names": [name]})
        scene.hear()
        assert "Oyelaran" not in scene.reads(scene.reviewer)
        scene.work()
        assert ("Oyelaran" in scene.reads(scene.reviewer)) is stays
    assert scene.told("message-answered") == [["per-reviewer"]]


def test_a_check_counts_only_for_the_words_and_the_register_that_it_read(scene):
    """The answer is changed, and then the register, while redaction's word is on its way."""
    place = scene.ask(scene.father)
    scene.manager.send(place, {"answer": KIND})
    scene.check()
    scene.manager.send(place, {"answer": "It was Kofi."})
    scene.hear()
    assert "Kofi" not in scene.reads(scene.father)
    scene.manager.send(place, {"answer": "She was called our little sparrowhawk."})
    scene.check()
    scene.register({"label": "Child B", "kind": "person", "names": ["Sparrowhawk"]})
    scene.hear()
    assert "sparrowhawk" not in scene.reads(scene.father)


def test_a_question_names_a_page_only_of_what_was_made_for_its_sender(scene):
    """Anything else is not found."""
    document = scene.site.document(scene.site.ask(scene.case)[0]).id
    with scene.site.unit() as uow:
        uow.add(EditionNote("edn-1", scene.case, document, "REVIEWER", EditionState.PROVED, START))
    query = f"?document={document}&page=4"
    place = scene.ask(scene.reviewer, query=query)
    assert re.search(r"About: [A-Z]+-01 [^,]+, page 4", scene.manager.get(place).text)
    assert scene.father.get(scene.here + query).status_code == 404
    assert scene.reviewer.get(f"{scene.here}{query}{'0' * 20}").status_code == 404


def test_bad_and_repeated_messages(scene):
    """What was typed is kept, a second press sends nothing more, and a day has a limit."""
    assert "Enter your message" in scene.mother.send(scene.here, {"message": " "}).text
    long = scene.mother.send(scene.here, {"message": "x" * (MAX_MESSAGE + 1)})
    assert (long.status_code, "x" * MAX_MESSAGE in long.text) == (422, True)
    assert scene.ask(scene.mother) == scene.ask(scene.mother)
    sent = [
        scene.mother.api("POST", scene.here, json={"message": f"Number {n}"}).status_code
        for n in range(MOST_A_DAY)
    ]
    assert sent == [201] * (MOST_A_DAY - 1) + [422]


def test_a_recall_closes_the_messages_and_the_manager_can_end_the_task(scene):
    """By recording an answer given another way."""
    place = scene.ask(scene.father)
    scene.manager.send(place, {"step": "close"})
    assert "answered this another way" in scene.reads(scene.father)
    assert "Answer 1 message" not in scene.tasks()
    note = ReleaseNote("rel-1", scene.case, "per-father", "FAMILY:Father A", 1, START, START)
    with scene.site.unit() as uow:
        uow.add(replace(note, recalled_at=START))
    assert scene.father.get(scene.here).status_code == 403
    assert "ring me back" not in scene.reads(scene.father)


def test_the_secretariat_asks_once_the_partners_have_signed(scene):
    """Before that the case does not exist for it."""
    scene.site.add_person("per-panel")
    panel = scene.site.browser("per-panel", Role.PANEL)
    assert panel.get(scene.here).status_code == 404
    with scene.site.unit() as uow:
        uow.add(filled(Decision, START, case=scene.case, state=DecisionState.COMPLETE))
    place = scene.ask(panel)
    assert scene.manager.api("POST", f"{place}/answer", json={"answer": KIND}).status_code == 202
    scene.work()
    assert panel.get("/messages").location == scene.here
    assert KIND in scene.reads(panel)


def test_a_relative_is_given_a_name_and_a_number_and_no_other_text(scene):
    """The box for the number takes nothing else."""
    form = f"/cases/{scene.case}/family-contact"
    assert scene.manager.send(form, {"telephone": "Ask for Kofi"}).status_code == 422
    scene.manager.send(form, {"telephone": "01632 960 001"})
    assert "tel:01632" not in scene.reads(scene.mother)
    scene.work()
    assert f"Your contact is Name of {MANAGER}" in scene.reads(scene.mother)
    assert 'href="tel:01632960001"' in scene.mother.get(scene.here).text
