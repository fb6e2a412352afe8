"""The queue and the second reader's page."""

import re
from dataclasses import replace

import pytest

from services.redaction.domain.copies.comparison import differences
from services.redaction.domain.records import EditionState, ProposalState, Region
from services.redaction.domain.second_reading.records import SendBack
from services.redaction.domain.spans import Replacement
from services.redaction.handlers.deciding.marks import proposals
from services.redaction.handlers.documents.copies import withdrawals
from services.redaction.web.desk import Desk
from shared.ports.source import BytesSource
from shared.reader.released import released_picture
from tests.builders.files import pdf_text
from tests.builders.redaction.room import CASE, REGISTER
from tests.builders.redaction.second_reading import PAGE, PATH, seen_on, send, ticked
from tests.builders.redaction.site import (
    APPROVER,
    OFFICER,
    Browser,
    Site,
    make_site,
    reading_site,
    submitted,
)
from tests.plain_words import jargon_in, said

PLAIN = b"Amelia lives with Becky.\nAunt Carol came <b>twice</b>."
BOARD = f"/cases/{CASE}/board"
BOTH = ["REVIEWER", "FAMILY:Mother"]


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its people and one case."""
    return reading_site(make_database, clock)


def queue(who: Browser) -> tuple[str, str]:
    """The words of the board's rows that wait, and of those that are finished."""

    def read_rows(*stages: str) -> str:
        pages = (who.get(f"{BOARD}?stage={one}") for one in stages)
        return " ".join(said(one.partition("<tbody")[2].partition("</tbody")[0]) for one in pages)

    return read_rows("officer", "second-reader", "building"), read_rows("finished")


def test_released_work_leaves_the_queue_and_withdrawn_copies_bring_it_back(site: Site):
    """Queue and document say the same at each step; a recipient who is dropped is not waited for."""
    submitted(site, "doc-1", PLAIN)
    approver = site.browser(APPROVER)
    assert "Waiting for approval" in queue(approver)[0]
    send(approver, PATH, "approve", audience="REVIEWER")
    site.approve("doc-1", "FAMILY:Mother")
    assert "Shared with 0 of 2" in queue(approver)[0]
    site.work()
    waiting, finished = queue(approver)
    assert "Document 1" not in waiting
    assert "Shared with 2 of 2" in finished
    assert "Shared with 2 of 2" in approver.get(PATH)
    [mothers] = [one for one in site.editions("doc-1") if one.audience == "FAMILY:Mother"]
    site.do(withdrawals.withdraw_edition, mothers, "register-changed")
    assert "Needs approval again" in queue(approver)[0]
    assert "Needs approval again" in approver.get(PATH)
    assert "/passages/check" in approver.client.get(PAGE).location
    site.approve("doc-1", "REVIEWER")
    assert "Needs approval again" in queue(approver)[0]
    approver.post(BOARD, BOARD, do="remove", document="doc-1", audience="FAMILY:Mother")
    assert "Shared with 1 of 1" in queue(approver)[1]


def test_a_document_that_is_sent_on_again_needs_approval_though_its_copies_stand(site: Site):
    """Approving the same decisions builds nothing and still finishes it."""
    submitted(site, "doc-1", PLAIN)
    approver = site.browser(APPROVER)
    send(approver, PATH, "approve", audience="REVIEWER")
    site.work()
    send(approver, PATH, "send-back", note="Look again.")
    site.submit("doc-1")
    assert "Needs approval again" in queue(approver)[0]
    assert "Still has an earlier copy" in approver.get(PAGE)
    assert "Nothing new" in send(approver, PATH, "approve", audience="REVIEWER")
    assert "Shared with 1 of 1" in queue(approver)[1]


def test_the_queue_shows_title_agency_pages_progress_deadline_and_who_has_it(site: Site):
    """The deadline goes when its clock stops."""
    site.accept("doc-1", PLAIN)
    site.hear("document.named", document="doc-1", reference="H-03", purpose="health", audience="")
    due = site.hear("deadline.changed", clock="clock-1", code="C5", due_on="2026-03-04")
    officer, approver = site.browser(OFFICER), site.browser(APPROVER)
    site.act(Desk.decide_marks, "doc-1", [site.proposals("doc-1")[-1].id], ProposalState.REJECTED)
    decided = sum(one != "open" for one in site.states("doc-1"))
    waiting = queue(officer)[0]
    for page in ("/", BOARD):
        assert "Rapid review to the Panel: due 4 March 2026 In 2 days" in said(officer.get(page))
    assert "H-03 Health return DOCX" in waiting
    progress = f"{decided} of 3 decided, 0 of 1 page looked at"
    assert f"1 Waiting for decisions {progress} Unassigned" in waiting
    assert 'data-name="agy-1"' in officer.get(BOARD)
    officer.get(PATH)
    assert "looked at Unassigned Last opened by: You" in queue(officer)[0]
    assert f'data-name="{OFFICER}">Officer 1' in approver.get(BOARD)
    site.again(replace(due, sequence=2, body={**due.body, "due_on": ""}))
    site.again(due)
    assert "Rapid review" not in officer.get("/")


def test_source_and_result_stand_side_by_side_for_any_recipient(site: Site):
    """With where recipients differ; choosing another keeps ticks and note, and text stays text."""
    submitted(site, "doc-1", PLAIN)
    approver = site.browser(APPROVER)
    page = approver.get(PAGE)
    assert "Amelia lives with Becky . Becomes: [Child A] lives with [Mother] ." in said(page)
    assert "1 difference between recipients" in page
    assert "The same words Mother" in said(page)
    assert "<b>twice" not in page
    assert "1 page has no record of being shown" in page
    assert jargon_in(page) == []
    asked = {"to-recipient": "FAMILY:Mother", "audience": "PANEL", "note": "Half a thought"}
    page = send(approver, PATH, "approval", 200, **asked)
    assert "Becomes: [Child A] lives with Becky ." in said(page)
    assert ticked(page) == ["PANEL"]
    assert "Half a thought" in page
    assert not site.editions("doc-1")
    assert 'id="approve"' not in site.browser(OFFICER).get(PAGE)


def test_dates_that_differ_alike_are_one_line_and_a_withheld_passage_comes_first():
    """Else forty dates would bury the one sentence that a father does not get."""
    text = "On 1 May and 2 June he said that it was the man next door."
    months = [Replacement(3, 8, "[May]"), Replacement(13, 19, "[June]")]
    written = {"REVIEWER": [], "FAMILY:Father": [*months, Replacement(20, 58, "[Withheld]")]}
    passage, dates = differences(text, written, dates={(3, 8), (13, 19)})
    assert passage.readings[1] == ("[Withheld]", ("FAMILY:Father",))
    assert (dates.words, dates.places, dates.of_dates) == ("1 May", ((3, 8), (13, 19)), True)


def test_approving_answers_the_questions_remembers_recipients_and_leads_on(site: Site):
    """Nothing is approved while a question is open; after the last document comes the board."""
    submitted(site, "doc-1", b"A journalist asked about Amelia.")
    site.receive_public_request()
    both = ["REVIEWER", "PUBLIC"]
    second = submitted(site, "doc-2", PLAIN)
    approver = site.browser(APPROVER)
    assert ticked(approver.get(PAGE)) == []
    page = send(approver, PATH, "approve", 409, audience=both)
    reasons = dict.fromkeys(re.findall(r'name="(reason-\w+)"', page), "already-public")
    assert reasons
    assert not site.editions("doc-1")
    page = send(approver, PATH, "approve", audience=both, **reasons)
    assert "Document 1 was approved. 2 copies are being built" in page
    assert "Second reading of Document 2" in page
    assert ticked(page) == ["REVIEWER"]
    site.answer("doc-2", *both)
    assert "<title>Redaction and sharing" in send(approver, second, "approve", audience=both)


def test_a_note_reaches_the_officer_and_the_second_reader_sees_what_changed(site: Site):
    """The note is sealed and off the log; a page that was open meanwhile approves nothing."""
    submitted(site, "doc-1", PLAIN)
    approver, officer = site.browser(APPROVER), site.browser(OFFICER)
    first = approver.get(PAGE)
    assert "Since your last look" not in first
    assert "Say what the officer should" in send(approver, PATH, "send-back", 422, note=" ")
    assert "y" * 2001 in send(approver, PATH, "send-back", 422, note="y" * 2001)
    assert "was sent back" in send(approver, PATH, "send-back", note="Take out <i>lives</i>.")
    assert "Take out &lt;i&gt;lives" in officer.get(PATH)
    assert "Sent back." in queue(officer)[0]
    [entry] = site.vault.logged("review-sent-back")
    assert dict(entry.facts) == {"document": "doc-1", "by": APPROVER}
    with site.units() as uow:
        assert b"lives" not in uow.get(SendBack, "doc-1").sealed_note
    site.add_words("doc-1", "lives")
    carol = max(site.proposals("doc-1"), key=lambda one: one.start)
    officer.post(PATH, f"{PATH}/decide", decision="rejected:one", proposal=carol.id)
    site.submit("doc-1")
    assert "&lt;i&gt;" not in officer.get(PATH)
    page = approver.post(PAGE, f"{PATH}/approve", 409, seen=seen_on(first), audience="REVIEWER")
    assert "changed while you were reading" in page
    assert not site.editions("doc-1")
    for words in (said(page), said(approver.get(PAGE))):
        assert "Now redacted as Place 1 (page 1): Amelia lives with" in words
        assert re.search(r"No longer redacted as Person[ \d]* \(page 1\):[^:]* Aunt Carol", words)
        assert "Take out <i>lives</i>." in words


@pytest.mark.slow
def test_the_preview_is_the_file_that_leaves(make_database, clock, without_ocr):
    """A covered signature reads as its label, and the picture is that of the released page."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    site.accept("doc-1", pdf_text([["Amelia was seen."]] * 5 + [["WIV"]]))
    [item] = site.items("doc-1")
    box = Region(proposals.new_region_id(), item.id, "doc-1", CASE, 6, 5.0, 5.0, 500.0, 400.0,
                 "Signature", OFFICER, clock.now())  # fmt: skip
    site.act(Desk.draw, box)
    officer = site.browser(OFFICER)
    page = officer.get(f"{PATH}/preview?part=2")
    assert "[Signature]" in page
    assert "WIV" not in page
    address = f"{PATH}/preview/{item.id}/pages/6.png?audience=REVIEWER"
    assert address in page
    site.through("doc-1")
    assert "WIV Becomes: [Signature]" in said(site.browser(APPROVER).get(PAGE))
    [edition] = site.editions("doc-1", EditionState.PROVED)
    left = released_picture(site.sandbox, BytesSource(site.opened(edition)), 6)
    assert officer.client.get(address).data == left
    officer.get(address.replace("/6.png", "/7.png"), 404)
