"""A reviewer and a father read a report in their browsers, until it is recalled."""

import re

import pytest
from playwright.sync_api import expect

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.cast import Cast
from tests.browser.visitor import Visitor

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

ROUTINE = "Tilly Doyle was seen at home. She was well and the rooms were warm and clean. " * 3
REPORT = "\n\n".join([*[ROUTINE] * 40, "A bruise was noticed on <b>Tilly Doyle</b>."])
STORED = "() => JSON.stringify([localStorage, sessionStorage])"
SOON = 60_000


def test_reading_noting_and_a_recall(lockgate, browser):
    """No note and no place is lost, and nothing stays on the screen after the recall."""
    story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER", "FAMILY:Father A"))
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    story.documents.append(story._send("police", "report.txt", REPORT.encode()))
    place = f"/redaction/api/v1/documents/{story.documents[0]}"
    officer = story.players["redaction-officer"]
    wait_for("proposals", lambda: officer.attempt("POST", f"{place}/decisions/rest").ok)
    wait_for("sending on", lambda: officer.attempt("POST", f"{place}/submission").ok)
    story.approve()
    cast = Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings))

    def comes(key: str) -> Visitor:
        visitor = cast.comes(key)
        visitor.page.context.add_cookies(
            [
                {"name": one.name, "value": one.value, "domain": one.domain, "path": one.path}
                for one in story.players[key].browser().cookies
            ]
        )
        visitor.page.clock.install()
        visitor.page.goto("/library/")
        return visitor

    father, reviewer = comes("family-one"), comes("reviewer")
    _keeps_his_place(father)
    _searches_and_notes(reviewer, story.reference)
    manager = comes("manager")
    manager.page.goto(f"/redaction/cases/{story.case}/board")
    manager.follow("Choose who can download", "who can download")
    manager.press("Save")
    manager.follow("Return to Redaction and sharing")
    manager.follow("for Father A", "a release")
    manager.press("Remove access in an emergency")
    father.page.clock.run_for(15_000)
    father.reads("This can no longer be read")
    assert "rooms were warm" not in father.page.content()
    father.look("recalled")
    cast.faults[:] = [one for one in cast.faults if "ERR_INTERNET_DISCONNECTED" not in one]
    cast.saw_no_fault()


def _keeps_his_place(father: Visitor) -> None:
    page = father.page
    father.reload_until("Document from the police")
    father.follow("Document from the police", "a document")
    page.get_by_role("link", name="Next page").scroll_into_view_if_needed()
    passage = page.locator('[data-page="2"] .reader-text p').nth(4)
    passage.wait_for()
    with page.expect_response(
        lambda one: "/place" in one.url and one.request.post_data_json["page"] == 2
    ):
        passage.evaluate(
            "one => window.scrollTo(0, window.scrollY + one.getBoundingClientRect().top)"
        )
    father.back()
    father.look("his documents")
    father.follow("Carry on reading", "his place")
    page.reload()
    expect(passage).to_be_in_viewport(timeout=SOON)
    assert "lockgate-note" not in page.evaluate(STORED)


def _searches_and_notes(reviewer: Visitor, reference: str) -> None:
    page = reviewer.page
    reviewer.reload_until("1 document.")
    reviewer.follow(f"Case {reference}", "contents")
    reviewer.follow("Key to the labels")
    reviewer.follow("Search")
    reviewer.fill(words="bruise")
    reviewer.press("Search")
    reviewer.look("results")
    reviewer.follow("Document from the police, page", "a page that was found")
    expect(page.locator(".reader-picture rect")).to_have_count(1)
    assert page.locator("main b").count() == 0
    note = page.get_by_label(re.compile("Your private note")).last
    note.fill("Ask the GP")
    reviewer.reads("Saved")

    page.context.set_offline(True)
    note.fill("Ask the GP about the bruise")
    reviewer.reads("It is kept on this computer")
    assert "bruise" not in page.evaluate(STORED)
    page.clock.fast_forward(55_000)
    reviewer.reads("The connection was lost")
    expect(page.locator(".reader-picture")).to_be_hidden()

    cookies, address = page.context.cookies(), page.url
    page.context.clear_cookies()
    page.context.set_offline(False)
    reviewer.reads("You were signed out")
    assert page.locator(".reader-sheet").count() == 0
    page.context.add_cookies(cookies)
    page.goto(address)
    reviewer.reads("Saved")
    expect(note).to_have_value("Ask the GP about the bruise")
    assert "lockgate-note" not in page.evaluate(STORED)
    reviewer.follow("Show as text", "as text")
    reviewer.follow("Your notes")
    assert b"Ask the GP about the bruise" in reviewer.download("Download your notes")
