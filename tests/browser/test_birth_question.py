"""Saying whether a date is a birth, in a browser."""

import pytest
from playwright.sync_api import expect

from tests.builders.browser.redaction import served
from tests.builders.redaction.site import OFFICER

pytestmark = [pytest.mark.server, pytest.mark.slow]
__all__ = ["served"]


def test_an_officer_answers_with_one_key(served):
    """Each answer leads on to the next question."""
    text = "She gave birth on 3 June 2021.\n\nShe spoke of the birth on 2 October 2024."
    served.site.accept("doc-1", text.encode())
    officer = served.visit(OFFICER, "/documents/doc-1")
    page, marks = officer.page, officer.page.locator("[data-mark]")
    marks.first.click()
    officer.reads("Is this a date of birth?")
    officer.look("a date that may be a birth")
    for key in "12":
        with page.expect_response("**/changes"):
            page.keyboard.press(key)
    expect(marks.last).to_have_attribute("data-state", "rejected")
    answers = sorted(served.site.proposals("doc-1"), key=lambda mark: mark.start)
    assert [(mark.label, mark.state) for mark in answers] == [
        ("date of birth (confirmed)", "accepted"), ("date (it may be a birth)", "rejected"),
    ]  # fmt: skip
    assert served.faults == []
