"""Redacting and approving by mouse and by keyboard; ``benchmarks.clicks`` reports the counts.

The redaction service runs alone, with its real readers and detectors and no worker, so that 160
copies are ordered and none is built. Signing in and scrolling are not counted; a second reader
scrolls through all nine pages.
"""

import io
import random

import pytest
from docx import Document

from services.redaction.domain.records import EditionState, ReviewState
from services.redaction.domain.spans import Category, Reason
from services.redaction.handlers.deciding.marks.page_views import unseen
from services.redaction.web.desk import Desk
from tests.browser import approval_steps
from tests.browser.review_steps import give_all
from tests.browser.visitor import Visitor
from tests.browser.workbench_steps import report, work_through
from tests.builders.browser.redaction import BOARD, TELLING, Served, served
from tests.builders.redaction.site import APPROVER, OFFICER, submitted, submitted_paper
from tests.builders.redaction.withholding import text_of

__all__ = ["served"]

DOCUMENTS = 40
RECIPIENTS = ("REVIEWER", "PANEL", "PARTNER", "PUBLIC")
"""All who can be ticked for a record. Other screens choose and approve a relative's passages."""
by_hand = pytest.mark.parametrize("keyboard", [False, True], ids=["mouse", "keyboard"])


def counted(person: Visitor) -> tuple[int, int]:
    """Clicks and keystrokes so far, over all pages."""
    said = person.page.evaluate("[sessionStorage.pointerdown ?? 0, sessionStorage.keydown ?? 0]")
    return int(said[0]), int(said[1])


def another_report(number: int) -> bytes:
    """The report with its analysis in another order of words, so that no two are copies."""
    word, out = Document(io.BytesIO(report())), io.BytesIO()
    order = random.Random(number)
    for paragraph in word.paragraphs:
        if paragraph.text.startswith(("The ", "Staff ")):
            words = paragraph.text.lower().replace(".", "").split()
            paragraph.text = " ".join(order.sample(words, len(words))) + "."
    word.add_paragraph(f"{TELLING[0]} A journalist rang the team.")
    word.save(out)
    return out.getvalue()


def _count_telling(site, document):
    """The open questions on the telling sentences."""
    start = text_of(site, site.items(document)[0]).index(TELLING[0])
    asked = (one.risk for one in site.look(document, *RECIPIENTS).risks if one.open_for)
    return sum(one.places[-1][0] >= start for one in asked)


@pytest.mark.long
@by_hand
def test_a_report_of_nine_pages_is_redacted(served, keyboard, record_property):
    """Every page is shown, and no page is loaded."""
    served.site.accept("doc-1", report())
    officer = served.visit(OFFICER, "/documents/doc-1")
    effort = work_through(officer, keyboard=keyboard)
    record_property("effort", f"{effort.actions} actions, {effort.proposals} marks")
    assert served.site.review("doc-1").state is ReviewState.SUBMITTED
    with served.site.units() as uow:
        assert unseen(served.site.review("doc-1"), uow) == []
    assert (effort.pages, effort.page_loads) == (9, 0)
    assert 135 <= effort.proposals <= 165
    assert 0 < effort.actions == sum(counted(officer))
    assert not (keyboard and counted(officer)[0])
    assert served.faults == []


@pytest.mark.long
@by_hand
def test_forty_reports_are_approved_for_four(served, keyboard, record_property):
    """From the board to the board; each has the same mention of the press, which is asked once."""
    documents = [f"doc-{number}" for number in range(DOCUMENTS)]
    for number, document in enumerate(documents):
        submitted(served.site, document, another_report(number))
    served.site.receive_public_request()
    give_all(served.visit(OFFICER, BOARD), RECIPIENTS)
    approver = served.visit(APPROVER, BOARD)
    page, questions = approver.page, []
    first = page.locator("main td a").first
    with page.expect_navigation():
        if keyboard:
            approval_steps.tab_to(page, first)
            page.keyboard.press("Enter")
        else:
            first.click()
    telling = []
    for document in documents:
        telling.append(_count_telling(served.site, document))
        approval_steps.settle(page)
        assert page.locator(".workbench-page").count() == 9
        approval_steps.tick(page, RECIPIENTS, keyboard=keyboard)
        approval_steps.scroll_through(page)
        questions.append(approval_steps.answer_and_approve(page, keyboard=keyboard))
    approver.reads(f"Shared with 0 of {len(RECIPIENTS)}")
    clicks, keys = counted(approver)
    record_property("effort", f"{clicks + keys} actions, {sum(questions)} questions")
    for document in documents:
        ordered = served.site.editions(document, EditionState.APPROVED)
        assert sorted(one.audience for one in ordered) == sorted(RECIPIENTS)
    assert questions[0] >= 1
    assert telling == [1] + [0] * (DOCUMENTS - 1)
    assert not (keyboard and clicks)
    assert served.faults == []
    assert sum(questions) + DOCUMENTS <= clicks + keys, "an answer also approved"


@pytest.mark.slow
def test_a_second_reader_turns_to_another_recipient_and_sends_back(served: Served):
    """No page is loaded and no answer lost on the way; each page passes the look."""
    site = served.site
    told = "\n\n".join(["Liam Doyle came on 4 March 2026.", *TELLING])
    submitted_paper(site, "doc-0", told.encode())
    submitted(site, "doc-1", b"Nothing happened.")
    approver = served.visit(APPROVER, "/documents/doc-0/approval")
    page = approver.page
    approver.look("nobody ticked")
    loads = []
    page.on("load", lambda loaded: loads.append(loaded.url))
    approval_steps.tick(page, ["FAMILY:Father B"])
    approval_steps.go_to_question(page).get_by_role("button", name="The learning needs it").click()
    approval_steps.tick(page, ["REVIEWER"])
    page.locator("summary", has_text="Read as").click()
    page.get_by_role("button", name="Father B").click()
    approver.reads("As read by Father B")
    name = page.locator("[data-mark]", has_text="Liam Doyle")
    assert name.get_attribute("data-state") == "rejected"
    page.keyboard.press("Shift+V")
    name.and_(page.locator("[data-label='Father B']")).wait_for()
    approver.reads("1 question answered here")
    assert loads == []
    page.get_by_text("differences between recipients").first.click()
    approver.look("differences")
    page.get_by_text("Send it back").click()
    approval_steps.press(page, "Send back with this note")
    approver.refuses("note", says="Say what the officer should change")
    page.locator("#note").press_sequentially("Rd 1: take out the teaching assistant.")
    approval_steps.press(page, "Send back with this note")
    approver.reads("Document 1 was sent back")
    post = Category.STAFF, "Teacher 1", Reason.STAFF
    site.act(Desk.add_words, "doc-0", "teaching assistant", *post, person=OFFICER)
    site.submit("doc-0")
    page.goto("/redaction/documents/doc-0/approval")
    approver.reads("Rd 1: take out the teaching assistant.")
    approver.reads("Now redacted")
    approver.look("second look")
    assert served.faults == []
