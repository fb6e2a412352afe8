"""A reader writes, a manager answers, and redaction's real detectors and verifier read the answer."""

from __future__ import annotations

import json
import re
from dataclasses import replace

import pytest

from services.commands.demo.cast import REGISTER
from services.intake.domain.decisions import Decision, DecisionState
from services.intake.domain.documents import EditionNote, EditionState, ReleaseNote
from services.intake.domain.messages import MAX_MESSAGE, MOST_A_DAY, Message
from services.redaction import bootstrap
from services.redaction.domain.records import CaseRegister
from services.redaction.engine import pipeline
from services.redaction.engine.verifier_matches import DETECT
from services.redaction.handlers.approving import answer_texts
from services.redaction.handlers.reading import registers
from shared.contracts.envelope import from_bytes
from shared.domain.policy import Role
from tests.plain_words import jargon_in, said
from tests.security.route_objects import filled
from tests.unit.intake.room import MANAGER, START

ASKED = "Why did nobody ring me back? <b>Nobody</b>"
KIND = "We are sorry. The review will ask why Child A was not seen."


class Scene:
    """A case with two relatives and a reviewer, and redaction's side of it."""

    def __init__(self, site, units) -> None:
        self.site, self.units, self.detect, self.heard = site, units, DETECT, set()
        self.case = site.open_case()
        self.here, self.manager = f"/cases/{self.case}/messages", site.browser(MANAGER)
        self.mother = self.join("per-mother", Role.FAMILY, "FAMILY:Mother")
        self.father = self.join("per-father", Role.FAMILY, "FAMILY:Father A")
        self.reviewer = self.join("per-reviewer", Role.REVIEWER, "REVIEWER")
        with units() as uow:
            uow.add(registers.new_register(self.case, site.vault, START))
            uow.commit()
        self.register()
        self.work()

    def join(self, person: str, role: Role, audience: str):
        """A reader on the case."""
        self.site.add_person(person)
        with self.site.unit() as uow:
            self.site.desk.staff.grant(self.case, person, role, audience, by=MANAGER, uow=uow)
        return self.site.browser(person)

    def register(self, *more: dict) -> None:
        """Put the story's register in force, with more entries."""
        text = json.dumps({**REGISTER, "entries": [*REGISTER["entries"], *more]})
        with self.units() as uow:
            ports = {"uow": uow, "vault": self.site.vault, "clock": self.site.clock}
            base = uow.get(CaseRegister, self.case).version
            registers.save_register(self.case, text, base_version=base, person=MANAGER, **ports)
            uow.commit()

    def check(self) -> None:
        """Redaction reads the answers that wait."""
        ports = {"units": self.units, "vault": self.site.vault, "prove": pipeline.prove}
        for event in self._new(self.site.events("answer.written")):
            with self.units() as uow:
                answer_texts.on_answer_written(event, uow, detect=self.detect, **ports)
                uow.commit()

    def hear(self) -> None:
        """Intake hears what redaction said."""
        table = self.units.tables.outbox
        with self.units.engine.connect() as connection:
            rows = connection.execute(table.select().order_by(table.c.position)).mappings().all()
        for event in self._new([from_bytes(row["payload"], lambda *_: True) for row in rows]):
            if event.type in self.site.service.consumers:
                with self.site.unit() as uow:
                    self.site.service.consumers[event.type](event, uow)

    def _new(self, events: list) -> list:
        new = [one for one in events if one.id not in self.heard]
        self.heard |= {one.id for one in new}
        return new

    def work(self) -> None:
        """Both services, until nothing is left."""
        for _ in range(2):
            self.check()
            self.hear()

    def ask(self, reader, text: str = ASKED, query: str = "") -> str:
        """Send a message; the address of the manager's page for it."""
        self.site.clock.move(seconds=1)
        assert reader.send(self.here + query, {"message": text}).status_code == 303
        return f"/questions/{self.site.find(Message, order_by='sent_at')[-1].id}"

    def answer(self, place: str, text: str) -> str:
        """Answer, and have it checked; the manager's page afterwards."""
        assert self.manager.send(place, {"answer": text}).status_code == 303
        self.work()
        return self.manager.get(place).text

    def send_anyway(self, place: str):
        """Press the button that passes marked words, also where no page offers it."""
        seen = self.site.get(Message, place.rpartition("/")[2]).answer_object
        pressed = self.manager.send(place, {"step": "pass", "seen": seen})
        self.work()
        return pressed

    def reads(self, reader) -> str:
        """All that a reader is given: their page and the API's answer."""
        return said(reader.get(self.here).text) + reader.api("GET", self.here).text

    def told(self, notice: str) -> list[list[str]]:
        """Who was emailed this, each time."""
        bodies = [one.body for one in self.site.events("case.notice")]
        return [one["people"] + one["roles"] for one in bodies if one["notice"] == notice]

    def tasks(self) -> str:
        """The manager's page of the case."""
        return said(self.manager.get(f"/cases/{self.case}").text)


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
    assert ("cannot point to" if blind else "<mark>14 Larch Grove") in page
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
