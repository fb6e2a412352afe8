"""A reviewer finds a person through the key, marks a passage, asks its agency, reads the answer."""

import re

import pytest
from playwright.sync_api import expect

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.cast import Cast
from tests.browser.visitor import Visitor
from tests.builders.files import pdf_text

pytestmark = [pytest.mark.server, pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

PAGES = (
    "Officers called at the house and found the rooms warm and clean.",
    "Two fractures were noticed on Tilly Doyle at the second visit.",
)
PASSAGE = "Two fractures were noticed"


def test_a_question_goes_from_a_passage_to_its_agency_and_comes_back(lockgate, browser):
    """The reviewer selects with the keyboard. The agency uses a name, which they do not get."""
    story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER",))
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    _redact(story, story._send("police", "visit log.pdf", pdf_text([[one] for one in PAGES])))
    cast = Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings))
    reviewer, manager, police = (
        _enter(cast, story, one) for one in ("reviewer", "manager", "police-officer")
    )
    page = reviewer.page

    page.goto("/library/")
    reviewer.reload_until("1 document.")
    reviewer.follow(f"Case {story.reference}", "contents")
    reviewer.follow("Key to the labels")
    reviewer.reload_until("Child A")
    reviewer.follow("P-01, page 2", "a page from the key")
    _mark_by_keyboard(reviewer)
    reviewer.follow("Ask the agency about this passage", "asking")
    reviewer.fill(message="Who saw [Child A] that day?")
    reviewer.press("Send the question")
    reviewer.reads("With the manager")

    manager.page.goto("/today")
    manager.follow("question about P-01, page 2", "a question")
    manager.reads(PASSAGE)
    manager.fill(question="Who saw the child at the second visit?")
    manager.press("Pass the question on")

    police.page.goto("/today")
    police.follow("Answer a question about your document", "a question")
    for words in ("visit log.pdf", "P-01, page 2", "Who saw the child at the second visit?"):
        police.reads(words)
    police.fill(answer="Our duty sergeant saw Tilly Doyle and rang the hospital.")
    police.press("Send the answer")
    page.reload()
    reviewer.reload_until("Answer being redacted")
    officer, listed = story.players["redaction-officer"], f"/redaction/api/v1/cases/{story.case}"
    wait_for("the answer", lambda: len(officer.api("GET", f"{listed}/documents")) == 2)
    _redact(
        story, max(officer.api("GET", f"{listed}/documents"), key=lambda it: it["number"])["id"]
    )

    reviewer.reload_until("Read the answer")
    reviewer.follow("your passage at P-01, page 2", "notes")
    reviewer.reload_until("Answer: ")
    reviewer.follow("Your question to the agency", "an answered question")
    reviewer.follow("Read the answer, P-02", "the answer")
    assert "saw [Child A] and rang the hospital" in page.locator("main").text_content()
    assert "Tilly" not in page.content()
    reviewer.follow("your question")
    reviewer.follow("your passage at")
    reviewer.follow("P-01, page 2", "a passage with its answer")
    expect(page.locator(".reader-passage").get_by_role("link", name="P-02")).to_be_visible()
    cast.saw_no_fault()


def _enter(cast: Cast, story: Story, key: str) -> Visitor:
    visitor = cast.comes(key)
    visitor.page.context.add_cookies(
        [
            {"name": one.name, "value": one.value, "domain": one.domain, "path": one.path}
            for one in story.players[key].browser().cookies
        ]
    )
    return visitor


def _redact(story: Story, document: str) -> None:
    story.documents[:] = [document]
    place, officer = f"/redaction/api/v1/documents/{document}", story.players["redaction-officer"]
    wait_for("proposals", lambda: officer.attempt("POST", f"{place}/decisions/rest").ok)
    wait_for("sending on", lambda: officer.attempt("POST", f"{place}/submission").ok)
    story.approve()


def _mark_by_keyboard(reviewer: Visitor) -> None:
    page = reviewer.page
    sheet = page.locator(".reader-sheet").first
    sheet.locator("svg text", has_text=PASSAGE).first.select_text()
    words = sheet.get_by_label("Words to mark")
    expect(words).to_have_value(re.compile(f"^{PASSAGE} on"))  # as with a mouse, in the picture

    sheet.get_by_role("button", name="Select with the keyboard").press("Enter")
    text = sheet.get_by_role("textbox", name="Text of the page")
    before = text.text_content()
    page.keyboard.type("no change")
    assert text.text_content() == before
    page.keyboard.press("Control+Home")
    first, *others = PASSAGE.split()
    for _ in before:  # word by word, to the passage
        page.keyboard.press("Control+Shift+ArrowRight")
        if page.evaluate("getSelection().toString().trim()") == first:
            break
        page.keyboard.press("ArrowRight")
    for _ in others:
        page.keyboard.press("Control+Shift+ArrowRight")
    expect(words).to_have_value(PASSAGE)
    reviewer.look("selecting")
    page.keyboard.press("Enter")
    page.keyboard.type("Who examined her?")
    page.keyboard.press("Tab")
    with page.expect_navigation():
        page.keyboard.press("Enter")

    expect(sheet.locator("mark.reader-marked")).to_have_text(PASSAGE)
    expect(sheet.locator("rect.reader-marked")).to_be_visible()
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    sheet.get_by_role("button", name="Copy with its citation").press("Enter")
    reviewer.reads("Copied")
    assert page.evaluate("navigator.clipboard.readText()") == f"“{PASSAGE}” (P-01, page 2)"
    note = sheet.get_by_label("Note on this passage")
    expect(note).to_have_value("Who examined her?")
    note.fill("Who examined her, and when?")
    reviewer.reads("Saved")
    reviewer.look("a marked passage")
