"""Agencies check the facts in a redacted draft, and the reviewer answers each comment."""

import hashlib
import io
import re
from dataclasses import replace

import docx
import pytest

from services.intake.domain.documents.accepted import EditionFile, EditionNote, EditionState
from services.intake.domain.report_outline import OUTLINE
from services.intake.handlers.requests.asking import cancel_request
from services.redaction import bootstrap
from shared.domain.document_names import REPORT
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.folders import announce, bring_in
from tests.builders.intake.messages import Scene
from tests.builders.intake.room import START
from tests.builders.intake.site import Site
from tests.builders.intake.taking_part import commission
from tests.builders.intake.writers import standing
from tests.builders.storage.searches import begin_search, end_search, storage
from tests.plain_words import jargon_in, said

__all__ = ["storage"]

REDACTED = b"%PDF Child A"


class Review(Scene):
    """A review with two agencies, whose reviewer has handed in a draft."""

    def __init__(self, site, units) -> None:
        super().__init__(site, units)
        self.top = f"/cases/{self.case}"
        self.requests = site.ask(self.case, *site.agencies)
        self.first, self.second = (f"/requests/{one}" for one in self.requests)
        self.police, self.school = site.officer(0), site.officer(1)
        commission(site, self.case)
        self.hand_in(b"%PDF Tilly")

    def hand_in(self, data: bytes, stage: str = "draft"):
        """The reviewer sends a file by the page."""
        self.site.clock.move(seconds=1)
        here, form = f"{self.top}/draft", {"stage": stage, "file": (io.BytesIO(data), "r.pdf")}
        answer = self.reviewer.upload(here, form, of=here)
        self.document = standing(self.site, self.case, REPORT)
        return answer

    def prove(self, audience: str = "PARTNER") -> str:
        """An edition of the draft, as intake keeps it once redaction has reported it."""
        document = self.document
        key = f"edition-{document.version}-{audience[:6].lower()}"
        context = ObjectContext(self.case, document.id, 1, "edition", audience)
        self.site.vault.seal(key, context, [REDACTED], Actor("redaction", "build"))
        with self.site.unit() as uow:
            uow.add(EditionNote(key, self.case, document.id, audience, EditionState.PROVED, START))
            uow.add(
                EditionFile(key, self.case, 1, key, hashlib.sha256(REDACTED).hexdigest(), "pdf")
            )
        return key

    def ask_to_check(self, *requests: str, draft: str = "1", by: str = "2027-03-10"):
        """The manager asks these agencies, or both."""
        body = {"draft": draft, "agencies": list(requests or self.requests), "by": by}
        return self.manager.api("POST", f"{self.top}/fact-check", json=body)

    def comment(self, words: str):
        """The first agency comments."""
        return self.police.api(
            "POST", f"{self.first}/draft-comment", json={"draft": "1", "words": words}
        )

    def answer(self, comment: str, words: str):
        """The reviewer answers."""
        body = {"to": comment, "result": "changed", "words": words}
        return self.reviewer.api("POST", f"{self.top}/comment-answer", json=body)


@pytest.fixture
def review(tmp_path, make_database):
    """Intake, and redaction's check of typed text."""
    site = Site(tmp_path / "data")
    yield Review(site, make_database("redaction", bootstrap.RECORDS))
    site.close()


def test_the_outline_starts_with_the_child_and_a_final_report_needs_the_required_parts(review):
    """The Word file has the page's headings."""
    file = review.reviewer.get(f"{review.top}/report-outline").data
    headings = [
        p.text for p in docx.Document(io.BytesIO(file)).paragraphs if p.style.name == "Heading 1"
    ]
    assert headings == [heading for heading, _ in OUTLINE]
    assert headings[0] == "The child's experience"
    assert "Summary of recommended improvements" in review.reviewer.get(f"{review.top}/drafts").text
    paper = review.document.id
    refused = review.reviewer.api(
        "POST", f"{review.top}/draft", json={"stage": "final", "file": paper}
    )
    assert "regulations require" in refused.text
    assert not review.site.events("report.finished")
    final = {"stage": "final", "file": paper, "holds": ["improvements", "reasons"]}
    review.reviewer.api("POST", f"{review.top}/draft", json=final)
    assert [one.body for one in review.site.events("report.finished")] == [{"document": paper}]


def test_the_first_file_is_the_draft_and_not_one_of_its_pictures(review):
    """Their ids are made in the same millisecond, so either may sort first."""
    review.prove()
    picture, document = "edition-0", review.document.id
    with review.site.unit() as uow:
        uow.add(EditionNote(picture, review.case, document, "PARTNER", EditionState.PROVED, START))
        uow.add(EditionFile(picture, review.case, 1, f"{picture}.picture", "0" * 64, "pdf"))
    review.ask_to_check()
    assert review.police.get(f"{review.first}/draft/file").data == REDACTED


def test_an_agency_gets_the_partners_edition_only_while_it_is_asked_and_the_draft_stands(review):
    """No other edition will do; a withdrawn one, or a newer draft, ends it."""
    file = f"{review.first}/draft/file"
    review.prove("REVIEWER")
    assert review.ask_to_check().status_code == 409
    edition = review.prove()
    assert review.police.get(file).status_code == 404
    assert review.ask_to_check(by="2020-01-01").status_code == 422
    assert review.ask_to_check(review.requests[0]).status_code == 201
    for page in ("/requests", review.first):
        assert f"{review.first}/draft" in review.police.get(page).text
    assert review.police.get(file).data == review.police.api("GET", file).data == REDACTED
    for path in (file, f"{review.second}/draft/file"):
        assert review.school.get(path).status_code == 404
    for state, status in ((EditionState.WITHDRAWN, 404), (EditionState.PROVED, 200)):
        with review.site.unit() as uow:
            uow.save(replace(uow.get(EditionNote, edition), state=state))
        assert review.police.get(file).status_code == status
    review.hand_in(b"%PDF Tilly again")
    review.prove()
    assert review.police.get(file).status_code == 404
    assert review.comment("Too late").status_code == 409
    assert review.ask_to_check().status_code == 422
    assert review.ask_to_check(draft="2").status_code == 201
    assert review.police.get(file).status_code == 200


def test_each_comment_waits_until_its_agency_can_read_an_answer(review):
    """A name is held back in both directions, and the other agency sees nothing of either."""
    review.prove()
    review.ask_to_check()
    tasks, answers = f"{review.top}/review", f"{review.top}/comment-answer"
    comment = review.comment("The second visit was by a nurse.").json["id"]
    review.comment("Tilly Doyle was not there.")
    review.work()
    assert "2 comments wait for an answer" in review.reviewer.get(tasks).text
    page = review.reviewer.get(answers).text
    assert ("by a nurse" in page, "Tilly" in page) == (True, False)
    review.answer(comment, "Yes, she saw Tilly Doyle.")
    review.work()
    assert "she saw" not in review.police.get(f"{review.first}/draft-comment").text
    assert "2 comments wait" in review.reviewer.get(tasks).text
    review.answer(comment, "That is corrected.")
    review.work()
    assert "That is corrected." in review.police.get(f"{review.first}/draft-comment").text
    assert "1 comment waits for an answer" in review.manager.get(tasks).text
    other = review.school.get(f"{review.second}/draft-comment").text
    assert ("nurse" in other, "corrected" in other) == (False, False)
    assert review.school.get(f"{review.first}/draft-comment").status_code == 404
    assert "No reply yet" in review.manager.get(f"{review.top}/drafts").text
    review.school.send(f"{review.second}/draft-confirmed", {"draft": "1"})
    overview = review.manager.get(f"{review.top}/drafts").text
    assert ("Confirmed" in said(overview), jargon_in(overview)) == (True, [])
    own = review.school.api("GET", f"{review.second}/draft").json["replies"]
    assert [(one["comments"], one["confirmed"]) for one in own] == [(0, True)]


def test_a_relative_hears_of_the_draft_once_their_own_edition_is_approved(review):
    """The father's page does not change with the mother's."""
    here = f"{review.top}/taking-part"
    review.prove("FAMILY:Mother")
    ready = [one.api("GET", here).json["draft_ready"] for one in (review.mother, review.father)]
    assert ready == [True, False]


def _read_everything(officer, ids: dict[str, list[str]]) -> str:
    """Return all that an officer gets from the routes that take one of these ids, or none."""
    answers = []
    for rule in officer.site.app.url_map.iter_rules():
        if "GET" not in rule.methods or len(rule.arguments) != 1:
            continue
        [argument] = rule.arguments
        for value in ids.get(argument, ()):
            address = re.sub(r"<[^>]+>", value, rule.rule)
            if address.startswith("/api/v1"):
                answer = officer.api("GET", address.removeprefix("/api/v1"))
            else:
                answer = officer.get(address)
            if answer.status_code == 200:
                answers.append(answer.data.decode(errors="replace"))
    answers += [officer.get(address).text for address in ("/requests", "/today")]
    return "\n".join(answers)


def test_an_agency_that_checks_the_facts_learns_of_no_brought_in_file(review):
    """On no route and by no email, in whatever state the file is. It still sees its own."""
    site, manager, agency = review.site, review.manager, review.site.agencies[0]
    uploads = [
        bring_in(manager, review.case, "GP/Tilly kept.txt", b"Seen.", agency),
        bring_in(manager, review.case, "GP/Tilly wrong.txt", b"Rung.", agency),
        bring_in(manager, review.case, "GP/Tilly twice.txt", b"Seen.", agency),
        announce(manager, review.case, "GP/Tilly unfinished.txt", b"Sent.", agency),
    ]
    request, kept, wrong = uploads[0]["request"], uploads[0]["document"], uploads[1]["document"]
    review.prove()
    with site.unit() as uow:  # the only request that this agency has
        cancel_request(review.requests[0], by=manager.person, **site.ports(uow))
    assert review.ask_to_check(request).status_code == 201
    notices_before = len(site.events("case.notice"))
    manager.api("POST", f"/documents/{wrong}/withdraw", json={"reason": "wrong-child"})
    notices = site.events("case.notice")[notices_before:]
    site.document(request, b"Seen.", name="our own.txt")

    ids = {
        "request_id": [request],
        "case": [review.case],
        "upload": [upload["id"] for upload in uploads],
        "document": [kept, wrong],
    }
    seen = _read_everything(review.police, ids)
    assert "our own.txt" in seen
    assert re.findall(r"GP/Tilly \w+|fdoc-|fupl-|sent before", seen) == []
    assert not [notice for notice in notices if review.police.person in notice.body["people"]]
    assert "GP/Tilly kept" in manager.get(f"/requests/{request}").text
    correction = {"name": "new.txt", "size": 5, "replaces": kept}
    refused = review.police.api("POST", f"/requests/{request}/uploads", json=correction)
    assert "replaces-unknown" in refused.text


def test_an_agency_whose_files_were_all_moved_away_checks_the_draft_no_more(review):
    """The agency that they moved to is not asked until the manager asks it."""
    first, second = review.site.agencies[:2]
    misfiled = bring_in(review.manager, review.case, "GP/notes.txt", b"Seen.", first)
    review.prove()
    with review.site.unit() as uow:
        cancel_request(review.requests[0], by=review.manager.person, **review.site.ports(uow))
    review.ask_to_check(misfiled["request"])
    draft = f"/requests/{misfiled['request']}/draft/file"
    assert review.police.get(draft).data == REDACTED
    moved = bring_in(review.manager, review.case, "GP/notes.txt", b"Seen.", second)
    assert review.police.get(draft).status_code == 404
    assert review.school.get(f"/requests/{moved['request']}").status_code == 404


def test_an_agency_gets_the_draft_only_once_it_is_searched_for_a_new_register(storage, review):
    """It is told to try again, and is not told that the register has changed."""
    edition = review.prove()
    review.ask_to_check()
    draft = f"{review.first}/draft/file"
    begin_search(storage, review.case, edition)
    refused = review.police.get(draft)
    assert refused.status_code == 409
    assert "Please try again later" in refused.text
    assert "register" not in said(refused.text)

    end_search(storage, review.case, edition)
    assert review.police.get(draft).data == REDACTED
