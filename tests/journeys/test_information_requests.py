"""Requests for information through all four services, on a case that has secrets from everybody."""

import html
import io
import re

import pypdf
import pytest

from tests.builders.journeys.own_documents import text_of
from tests.security.canary.site import open_site
from tests.security.canary.story import FATHER_A, Story

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]


class Requests(Story):
    """The start of the canary's story, and the steps of a request."""

    def receive(self, kind, **given):
        """Record a request; gives the address of its documents on the officer's Today."""
        self.add_record(kind, **given)
        self.to = self.manager.call("GET", f"{self.first.api}/{kind}")[-1]["about"]
        self.page = f"/cases/{self.first.id}/information-requests"
        today = self.first.officer.get("/today").text
        return html.unescape(re.search(f'href="([^"]+{self.to}[^"]+)"', today)[1])

    def press(self, **form):
        """Press a button on the manager's page."""
        return self.manager.send("POST", self.page, page="/cases/new", form={"to": self.to, **form})

    def answer(self, audience="PUBLIC", **given):
        """Write the answer, and have its letter approved with every proposal taken out."""
        empty = dict.fromkeys(("words", "reasons", "balance"))
        self.add_record("information-answer", to=self.to, **empty | given)
        assert self.press().status_code == 303
        self._approve_newest(audience)

    def propose_destruction(self):
        """Propose to destroy the sources."""
        body = {"reason": "erasure-ordered", "part": "sources"}
        return self.manager.send("POST", f"/library{self.first.api}/destruction", json=body)


@pytest.fixture
def story(tmp_path):
    """A closed case with two approved returns."""
    with open_site(tmp_path) as site:
        made = Requests(site)
        for step in (made.open_first_case, made.ask_agencies, made.share_returns):
            step()
        made.request_information()
        made.add_record("closing")
        yield made


def test_a_freedom_of_information_answer_holds_nobodys_secret(story):
    """It must name its exemptions, and cannot be downloaded once a copy in it is taken back."""
    case, document = story.first, story.returns[0]
    approval = f"/redaction/documents/{document}/approval"
    assert 'value="PUBLIC"' not in case.approver.get(approval).text
    listing = story.receive("foi-request")
    assert 'value="PUBLIC"' in case.approver.get(approval).text
    case.officer.call("POST", f"/redaction/documents/{document}/send-back", page=listing, form={})
    story.approve(case, document, "PUBLIC")
    case.officer.call("POST", listing, form={"document": document})
    story.add_record("information-answer", to=story.to)
    assert story.press().status_code == 422
    story.answer(exemptions=["s40"], reasons="It is about other people.")
    letter, copy = (text_of(story.press(file=one).data) for one in ("answer.pdf", "E-02-1.pdf"))
    assert "Part of it" in letter
    assert "Section 40: personal information" in letter
    assert "[" not in letter, letter
    assert story.markers.find(f"{letter} {copy}".encode()) == {"text of the return"}
    assert story.manager.get(f"{case.api}/whole-record.pdf").status_code == 200
    story.manager.call("POST", f"/documents/{document}/withdraw", form={"reason": "not-relevant"})
    assert story.press(file="answer.pdf").status_code == 422


def test_requests_stop_destruction_and_are_answered_after_the_sources_are_gone(story):
    """A letter that neither confirms nor denies says nothing of the case."""
    story.receive("foi-request")
    assert story.propose_destruction().json["code"] == "case-held"
    story.answer(answer="neither-confirm-nor-deny", exemptions=["s40"])
    pdf = story.press(file="answer.pdf").data
    everything = f"{text_of(pdf)} {pypdf.PdfReader(io.BytesIO(pdf)).metadata}"
    assert "neither confirm nor deny" in everything
    assert not story.markers.find(everything.encode())
    assert not re.search(r"(?i)child|safeguarding|D-01", everything), everything
    story.add_record("information-closure", to=story.to)
    (proposal,) = re.findall(r"destroy-\w+", story.propose_destruction().text)
    confirm = f"/library{story.first.api}/destruction/confirm"
    story.people["partner"].post(confirm, proposal=proposal, reference=story.reference)

    listing = story.receive("subject-access-request", audience=FATHER_A)
    story.first.officer.call("POST", listing, form={})
    story.answer(FATHER_A)
    story.add_record("information-closure", to=story.to)
    assert story.manager.get(story.page).text.count("done on time") == 2


def test_a_health_record_reaches_a_requester_only_after_the_professionals_opinion(tmp_path):
    """He has a release already, and keeps reading the school's records meanwhile."""
    with open_site(tmp_path) as site:
        story = Requests(site)
        for step in (story.open_first_case, story.ask_agencies, story.share_returns):
            step()

        def read_library():
            father = story.people["father-a"]
            father.renew_access()
            page = father.get("/library/")
            return (father.get(page.location) if page.location else page).text

        story.receive("subject-access-request", audience=FATHER_A)
        record = story._upload_file(story.first, "hospital", "txt", "He was seen in the clinic.")
        story.approve(story.first, record, FATHER_A)
        assert "from a school" in read_library()
        assert "from the health service" not in read_library()
        assert "health professional" in story.manager.get(story.page).text
        given = {"to": story.to, "documents": [record]}
        opinion = story.add_record("information-opinion", **given, opinion="no-serious-harm")
        assert "from the health service" in read_library()
        story.add_record("information-opinion", **given, opinion="serious-harm", replaces=opinion)
        assert "from the health service" not in read_library()
