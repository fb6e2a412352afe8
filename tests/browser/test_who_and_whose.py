"""Saying who is meant, and seeing a genogram, in a browser."""

import pytest
from playwright.sync_api import expect

from tests.browser import passage_steps
from tests.browser.workbench_steps import use_menu
from tests.builders import files, word_report
from tests.builders.browser.redaction import served
from tests.builders.redaction.site import APPROVER, OFFICER, submitted

pytestmark = [pytest.mark.server, pytest.mark.slow]
__all__ = ["served"]

_READ_LABEL = "one => getComputedStyle(one, '::before').content"


def test_an_officer_says_who_is_meant_in_each_place(served):
    """In a list, on the page and in the table; the label stands beside the name."""
    text = "Liam Holt (school nurse) came.\n\nLiam saw the bruise.\n\nLiam did not report it."
    served.site.accept("doc-1", text.encode())
    officer = served.visit(OFFICER, "/documents/doc-1")
    page, marks = officer.page, officer.page.locator("[data-mark]")
    marks.nth(1).click()
    officer.reads("Who is this: Father B or School Nurse 1?")
    officer.look("a doubtful name")
    page.keyboard.press("Shift+I")
    page.get_by_role("radio", name="Father B").check()
    page.locator("select").last.select_option("School Nurse 1")
    officer.look("who is this")
    page.get_by_role("button", name="Save the answers").click()
    assert marks.nth(2).evaluate(_READ_LABEL) == '"School Nurse 1"'
    marks.nth(1).click()
    page.keyboard.press("i")
    page.get_by_label("This is", exact=True).select_option("Father A")
    officer.look("this is")
    with page.expect_response("**/changes"):
        page.keyboard.press("Enter")
    expect(marks.nth(1)).to_have_attribute("data-label", "Father A")
    use_menu(page, "People in this case")
    page.get_by_text("This is\u2026").click()
    officer.look("this is in the table")
    assert served.faults == []


def test_both_readers_see_a_genograms_lines_before_a_relative_does(served):
    """Its words alone read as a list."""
    shapes = word_report._draw_shapes(word_report.Family("Tilly Doyle", "wife", "husband"))
    path = submitted(served.site, "doc-1", files.docx(f"<w:p {word_report._NAMES}>{shapes}</w:p>"))
    officer = served.visit(OFFICER, f"{path}/preview")
    picture = officer.page.get_by_alt_text("Picture of page 1")
    assert officer.page.request.get(picture.get_attribute("src")).ok
    officer.reads("Only the lines")
    officer.look("a genogram's preview")
    page = officer.page
    page.goto(f"/redaction{path}/passages?audience=FAMILY:Father A")
    assert page.locator(".record-words polyline").count()
    passage_steps.show_all(page)
    reader = served.visit(APPROVER, f"{path}/passages/check?audience=FAMILY:Father A")
    expect(reader.page.locator(".record-words--copy")).to_contain_text("[Child A]")
    assert reader.page.locator(".record-pair polyline").count()
    reader.look("a genogram to check")
    assert served.faults == []
