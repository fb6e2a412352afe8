"""What keys do while parts are ticked, and what the screens say of it. Model-written texts."""

import pytest
from playwright.sync_api import expect

from tests.browser import passage_steps
from tests.builders.browser.redaction import served
from tests.builders.redaction.site import APPROVER, OFFICER, submitted

pytestmark = [pytest.mark.server, pytest.mark.slow]
__all__ = ["served"]

FOR_HIM = "audience=FAMILY:Father B"
VISIT, ILLNESS = "The visit was put off.", "A colleague was ill."
WEEKS = [f"The core group met in week {number} and agreed the plan." for number in range(12)]


def _press(page, *keys):
    for key in keys:
        page.keyboard.press(key)
        expect(page.locator("[aria-busy]")).to_have_count(0)


def test_no_slip_shows_what_she_ticked_to_leave_out(served):
    """S twice, Escape, W twice and a click on the passage all leave the tick where it is."""
    path = submitted(served.site, "doc-1", f"{VISIT} {ILLNESS}".encode())
    officer = served.visit(OFFICER, f"{path}/passages?{FOR_HIM}")
    page = officer.page

    for slip in ("s 2 s", "s s 2", "s 2 Escape", "s 2 w w Escape Escape", "s 2 w s"):
        _press(page, *slip.split(), "y")
        expect(page.locator("#sheets s")).to_contain_text(ILLNESS)
        _press(page, "u")

    _press(page, "s", "2")
    page.locator("#parts summary").click()
    page.locator("#sheets [aria-current]").click()
    expect(page.locator("#problem")).to_contain_text("You ticked parts")
    _press(page, "y")
    expect(page.locator("#sheets s")).to_contain_text(ILLNESS)
    assert served.faults == []


def test_the_second_reader_leaves_out_a_part_with_the_officers_keys(served):
    """C says why it does nothing meanwhile."""
    path = submitted(served.site, "doc-1", f"{VISIT} {ILLNESS}".encode())
    passage_steps.show_all(served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page)
    page = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}").page

    _press(page, *"ns2c")
    expect(page.locator("#problem")).to_contain_text("You ticked parts")
    _press(page, "y")
    expect(page.locator(".record-words--copy")).to_contain_text(f"{VISIT} [Withheld]")


def test_on_a_phone_the_answers_are_in_sight_and_what_they_cover_is_not_seen(served):
    """C says that it only scrolled, and later that the end was reached."""
    path = submitted(served.site, "doc-1", "\n\n".join(WEEKS).encode())
    page = served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page
    page.set_viewport_size({"width": 320, "height": 800})
    page.reload()
    for _ in WEEKS:
        expect(page.locator("[value=show]")).to_be_in_viewport(ratio=1)
        passage = page.locator("#sheets [aria-current]").bounding_box()
        assert (
            0 <= passage["y"] <= page.locator("#side").bounding_box()["y"] - passage["height"] + 2
        )
        _press(page, "y")
    with page.expect_navigation():
        page.keyboard.press("o")

    page = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}").page
    page.set_viewport_size({"width": 320, "height": 800})
    page.reload()
    expect(page.locator("[data-confirms]")).to_be_in_viewport(ratio=1)
    _press(page, "c")
    expect(page.locator("#problem")).to_contain_text("There is more below")
    while "There is more below" in page.inner_text("#problem"):
        _press(page, "c")
    expect(page.locator("#problem")).to_contain_text("all of this page")
    copy = page.locator(".record-words--copy").last.bounding_box()
    assert copy["y"] + copy["height"] <= page.locator("#side").bounding_box()["y"] + 2


def test_the_officer_sees_which_words_the_relative_will_not_read(served):
    """So she can keep a number that is his own."""
    path = submitted(served.site, "doc-1", f"He rang the ward from 07700 900871. {VISIT}".encode())
    page = served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page

    expect(page.locator("#sheets .record-redacted")).to_have_text(["07700 900871"])
    expect(page.locator("#redacted")).to_contain_text("Father B will not read 07700 900871.")
    assert served.faults == []
