"""A handwritten page, from an agency through both readers to the reviewer."""

import pytest
from playwright.sync_api import expect

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser import handwriting_steps
from tests.browser.cast import Cast
from tests.browser.visitor import Visitor
from tests.browser.workbench_steps import decide_all, send_on
from tests.builders.handwriting import save_png, write_by_hand

pytestmark = [pytest.mark.server, pytest.mark.slow]

NOTE = (
    "Tilly came to school very late today.",
    "She had a bruise on her arm and said",
    "that she fell in the kitchen.",
)


def test_an_officer_and_a_second_reader_take_a_handwritten_page_to_a_reviewer(lockgate, browser):
    """The reviewer finds the page by a visible word, never by the name, and is quoted nothing."""
    story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER",))
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    document = story._send("police", "note.png", save_png(write_by_hand(NOTE)))
    place, program = f"/redaction/api/v1/documents/{document}", story.players["redaction-officer"]
    wait_for("the reading", lambda: program.attempt("POST", f"{place}/decisions/rest").ok)
    assert program.api("GET", place)["items"][0]["handwritten_pages"] == [1]
    cast = Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings))

    def come(key: str, path: str) -> Visitor:
        visitor, cookies = cast.comes(key), story.players[key].browser().cookies
        visitor.page.context.add_cookies(
            [
                {"name": c.name, "value": c.value, "domain": c.domain, "path": c.path}
                for c in cookies
            ]
        )
        visitor.page.goto(path)
        return visitor

    officer = come("redaction-officer", f"/redaction/documents/{document}")
    handwriting_steps.put_right(officer)
    decide_all(officer.page, keyboard=True)
    send_on(officer.page)
    approver = come("approver", f"/redaction/documents/{document}/approval")
    handwriting_steps.confirm_and_approve(approver, "REVIEWER", "PANEL")

    reviewer = come("reviewer", "/library/")
    reviewer.reload_until("1 document.")
    reviewer.follow(f"Case {story.reference}")
    for words, said in (("Tilly", "Nothing was found"), ("kitchen", "may be in handwriting")):
        reviewer.fill(words=words)
        reviewer.press("Search")
        reviewer.reads(said)
    reviewer.look("found in handwriting")
    reviewer.follow("from the police, page 1", "a handwritten page")
    expect(reviewer.page.locator(".reader-picture img")).to_be_visible()
    shown = reviewer.page.content()
    assert "Child A" in shown
    assert "Mother" in shown
    assert not [word for word in ("Tilly", "bruise", "school") if word in shown]
    cast.saw_no_fault()
