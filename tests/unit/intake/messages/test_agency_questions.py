"""A reviewer's question goes through the manager to an agency, and comes back as a document."""

import io
import re
from dataclasses import replace
from urllib.parse import urlencode

import docx
import pytest

from services.intake.domain.documents.accepted import (
    Document,
    EditionNote,
    EditionState,
    ReleaseNote,
)
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers import deadlines
from services.redaction import bootstrap
from shared.domain.access.policy import Role
from shared.ports.vault import Actor, ObjectContext
from shared.web.cited_passages import CitedPassage, seal_passage
from tests.builders.intake.folders import bring_in
from tests.builders.intake.messages import Scene
from tests.builders.intake.room import START
from tests.plain_words import jargon_in, said

PASSAGE = "[Person 3] saw a bruise"
ASKED, PUT = "Did [Person 3] tell anybody?", "Did the neighbour tell anybody?"


class Asking(Scene):
    """The reviewer has marked a passage on page 2 of an agency's file."""

    def __init__(self, site, units) -> None:
        super().__init__(site, units)
        self.agency = site.officer()
        self.document = site.document(site.ask(self.case)[0], name="visit log.pdf")
        self.edition = self.prove("edn-1", self.document.id)
        with site.unit() as uow:
            uow.add(ReleaseNote("rel-1", self.case, "per-reviewer", "REVIEWER", 1, START, START))
        cited = CitedPassage("psg-1", "per-reviewer", "edn-1", "A-01, page 2", 2, PASSAGE)
        sealed = seal_passage(cited, self.case, self.document.id, site.vault)
        self.query = "?" + urlencode({"document": self.document.id, "passage": sealed})

    def prove(self, key: str, document: str) -> EditionNote:
        """The reviewer's copy of a document is ready."""
        note = EditionNote(key, self.case, document, "REVIEWER", EditionState.PROVED, START)
        with self.site.unit() as uow:
            uow.add(note)
        return note

    def forward(self, place: str) -> str:
        """Pass a question on in other words; the address of the request."""
        assert self.manager.send(place, {"step": "forward", "question": PUT}).status_code == 303
        self.site.clock.move(seconds=1)
        made = self.site.find(AgencyRequest, order_by="issued_at")[-1]
        return f"/requests/{made.id}"

    def stage(self) -> str:
        """How the reviewer's last question stands."""
        return self.reviewer.api("GET", self.here).json[0]["stage"]


@pytest.fixture
def scene(site, make_database) -> Asking:
    """Intake with its pages, beside redaction's records."""
    return Asking(site, make_database("redaction", bootstrap.RECORDS))


def test_a_question_reaches_its_agency_reworded_and_the_answer_is_a_document(scene):
    """The agency learns its file and page, and nothing of the reviewer or the labels."""
    site, place = scene.site, scene.ask(scene.reviewer, ASKED, scene.query)
    assert scene.stage() == "with-manager"
    today = scene.manager.get("/today").text
    assert re.search(f'href="{place}"[^>]*>[^<]*question about A-01, page 2', today)
    assert "message from readers" not in today
    assert PASSAGE in scene.manager.get(place).text
    assert "saw a bruise" not in scene.reads(scene.reviewer)
    refused = scene.manager.send(place, {"step": "forward", "question": ASKED})
    assert (refused.status_code, "does not know the labels" in refused.text) == (422, True)

    request = scene.forward(place)
    assert scene.stage() == "with-agency"
    assert scene.manager.send(place, {"step": "forward", "question": PUT}).status_code == 422
    assert scene.manager.send(place, {"answer": "No."}).status_code == 422
    page = scene.agency.get(request).text
    assert all(one in said(page) for one in ("A-01, page 2", "visit log.pdf", PUT))
    assert not re.search("Person 3|bruise|per-reviewer|nil-return", page)
    assert jargon_in(page) == jargon_in(scene.manager.get(place).text) == []
    assert request in scene.agency.get("/today").text
    assert site.officer(1).get(request).status_code == 404
    assert PUT not in scene.reads(scene.reviewer)
    nil = {"systems": ["ours"], "confirmed": True}
    assert scene.agency.api("POST", f"{request}/nil-return", json=nil).status_code == 409
    site.ask(scene.case)  # the agency can still be asked for records

    answer = f"{request}/answer"
    assert "Enter your answer" in scene.agency.send(answer, {"answer": " "}, of=request).text
    sent = [scene.agency.send(answer, {"answer": "She rang us."}, of=request) for _ in range(2)]
    assert [one.status_code for one in sent] == [303, 422]
    site.work()
    [document] = site.find(Document, request=request.rpartition("/")[2])
    context = ObjectContext(scene.case, document.id, 1, "original")
    file = docx.Document(io.BytesIO(site.vault.read(document.object, context, Actor("t", "test"))))
    assert {"She rang us.", PUT} <= {one.text for one in file.paragraphs}
    assert site.get(AgencyRequest, document.request).state == "answered"
    assert site.events("document.named")[-1].body["audience"] == "REVIEWER"
    [joined] = site.events("question.answered")
    assert joined.body == {**site.events("question.asked")[0].body, "document": document.id}

    assert scene.stage() == "in-redaction"
    scene.prove("edn-2", document.id)
    assert f"/library/bundles/rel-1/read/{document.id}" in scene.reviewer.get(scene.here).text
    site.take_back(document)
    assert scene.stage() == "with-agency"
    assert not re.search(b"bruise|tell anybody|rang us", site.database())


def test_a_question_that_is_held_back_can_be_taken_back_and_declined(scene):
    """The agency neither reads it nor has it copied into an answer; the reviewer is told why."""
    site, place = scene.site, scene.ask(scene.reviewer, ASKED, scene.query)
    request = scene.forward(place)
    [check] = site.find(TextCheck, record=request.rpartition("/")[2])
    with site.unit() as uow:
        uow.save(replace(check, waiting=True))
    assert PUT not in scene.agency.get(request).text + scene.agency.api("GET", request).text
    assert scene.agency.api("POST", f"{request}/answer", json={"answer": "?"}).status_code == 409
    assert scene.manager.api("POST", f"{request}/cancel").status_code == 204
    assert scene.stage() == "with-manager"
    scene.answer(place, "The same agency answers this on its next page.")
    assert scene.stage() == "declined"
    assert "on its next page" in scene.reads(scene.reviewer)


def test_only_its_marker_asks_about_a_passage_and_only_while_the_copy_stands(scene):
    """A withdrawn copy is not quoted to the manager either, and a wrong file is not asked about."""
    site, sent = scene.site, {"message": ASKED}
    colleague = scene.join("per-colleague", Role.REVIEWER, "REVIEWER")
    for reader, query in (
        (colleague, scene.query),
        (scene.father, scene.query),
        (scene.reviewer, scene.query[:-12]),
        (scene.reviewer, f"?document={scene.document.id}&passage=é"),
    ):
        assert reader.send(scene.here + query, sent, of=scene.here).status_code in {404, 422}
    assert site.events("question.asked") == []
    place = scene.ask(scene.reviewer, ASKED, scene.query)
    with site.unit() as uow:
        uow.save(replace(scene.edition, state=EditionState.WITHDRAWN))
    assert "saw a bruise" not in scene.manager.get(place).text
    assert scene.reviewer.get(scene.here + scene.query).status_code == 422
    site.take_back(scene.document)
    refused = scene.manager.send(place, {"step": "forward", "question": PUT})
    assert "The document was withdrawn" in refused.text


def test_a_held_question_is_with_the_manager_and_its_clock_waits(scene):
    """It quotes a withheld passage, so the agency cannot read it."""
    site = scene.site
    request = scene.forward(scene.ask(scene.reviewer, ASKED, scene.query)).rpartition("/")[2]
    [check] = site.find(TextCheck, record=request)
    site.clock.move(days=20)
    with site.unit() as uow:
        uow.save(replace(check, waiting=False, marks=("text.0.5.withheld",)))
        deadlines.refresh(scene.case, "day", uow=uow, desk=site.desk)

    assert scene.stage() == "with-manager"
    assert site.get(AgencyRequest, request).day0 == site.desk.today()


@pytest.mark.parametrize("right_agency", [0, 1])
def test_a_question_about_a_brought_in_file_goes_to_its_agency_without_the_file(
    scene, right_agency
):
    """If the file was moved since the reviewer asked, that is the agency that it moved to."""
    site, path = scene.site, "GP/Tilly.txt"
    document = bring_in(scene.manager, scene.case, path, b"Seen.", site.agencies[0])["document"]
    scene.prove("edn-2", document)
    cited = CitedPassage("psg-2", "per-reviewer", "edn-2", "A-02, page 2", 2, PASSAGE)
    sealed = seal_passage(cited, scene.case, document, site.vault)
    query = "?" + urlencode({"document": document, "passage": sealed})
    place = scene.ask(scene.reviewer, ASKED, query)
    bring_in(scene.manager, scene.case, path, b"Seen.", site.agencies[right_agency])
    page = site.officer(right_agency).get(scene.forward(place))
    assert page.status_code == 200
    assert "Tilly.txt" not in page.text
    assert "your document" not in page.text
