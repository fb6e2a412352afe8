"""Withholding in a browser: the officer's form, and the second reader's questions."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.workbench_steps import use_menu
from tests.builders.browser.redaction import BOARD, served
from tests.builders.redaction.site import APPROVER, OFFICER
from tests.builders.redaction.withheld_files import (
    BEGINS,
    ENDS,
    check_pictures,
    make_note,
    make_photo,
)
from tests.builders.redaction.withholding import text_of
from tests.builders.redaction.workbench import Bench

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.long]

REPORT = (
    b"The school kept a record of the term. Kofi told a teaching assistant that his mum had been "
    b"crying. Attendance was good. A neighbour reported shouting on most weekends. Counsel advised "
    b"against an application. Tilly is the youngest of three children."
)


def test_the_officer_and_the_second_reader_each_withhold_a_passage(served):
    """Both pages pass axe, wide and narrow, and the document can then be approved."""
    site = served.site
    site.accept_paper("doc-1", REPORT)
    site.decide_all("doc-1")
    officer = served.visit(OFFICER, "/documents/doc-1/withhold")
    page = officer.page
    page.get_by_label("The words of the passage").fill("Counsel advised against an application")
    page.get_by_label("Legal privilege").check()
    page.get_by_role("button", name="Withhold", exact=True).click()
    officer.refuses("audience", says="Choose whom")
    page.get_by_label("Every relative").check()
    page.get_by_role("button", name="Withhold", exact=True).click()
    page.get_by_role("button", name="Stop withholding").wait_for()
    officer.look("withheld")

    site.submit("doc-1")
    approver = served.visit(APPROVER, "/documents/doc-1/release?audience=FAMILY:Father B")
    page = approver.page
    page.get_by_text("Withhold this from Father B").first.click()
    page.get_by_role("checkbox", name="Father B").check()
    page.get_by_label("Why it is withheld").first.select_option("disclosure")
    for reason in page.get_by_label("The recipient knows it already").all():
        reason.check()
    approver.look("reported speech")
    page.get_by_role("button", name="Save the answers").click()
    page.get_by_role("button", name="Approve for Father B").wait_for()
    assert page.locator(".govuk-summary-card").count() == 2
    assert served.faults == []


def test_a_passage_is_lifted_for_a_requester_who_came_later(served):
    """The officer sees whom it also concerns, and the second reader is asked about its picture."""
    site, requester = served.site, "FAMILY:Sibling 1"
    site.accept("doc-1", make_note(make_photo(1), make_photo(2)))
    item = site.items("doc-1")[0]
    text = text_of(site, item)
    place = {"item": item.id, "start": text.index(BEGINS), "end": text.index(ENDS) + len(ENDS)}
    Bench(site).do("withhold", **place, audiences=["FAMILY:Father B"], reason="informant")
    site.hear("requester.changed", request="ask-1", audience=requester, open=True)
    officer = served.visit(OFFICER, "/documents/doc-1/withhold")
    officer.look("withheld from somebody who came later")
    officer.page.get_by_role("button", name="Let Sibling 1 read it").first.click()
    officer.page.get_by_text("No longer withheld from").first.wait_for()
    assert officer.page.get_by_role("button", name="Let Sibling 1 read it").count() == 0

    check_pictures(site, "doc-1")
    site.decide_all("doc-1")
    site.submit("doc-1")
    approver = served.visit(APPROVER, f"/documents/doc-1/release?audience={requester}")
    asked = approver.page.locator(".lockgate-proposal", has_text="Withheld from Father B in")
    assert asked.count() == 2
    assert asked.last.get_by_role("link", name="Attachment 2, all of it").count() == 1
    approver.look("lifted passage")
    assert served.faults == []


def test_two_people_lift_a_passage_that_a_correction_left_out(served):
    """The officer finds it from the correction's page, and the second reader from the board."""
    site, said = served.site, b"A neighbour reported shouting on most weekends."
    site.accept("doc-1", REPORT)
    item = site.items("doc-1")[0]
    for words, reason in ((said, "informant"), (b"Counsel advised against", "privilege")):
        start = REPORT.index(words)
        place = {"item": item.id, "start": start, "end": start + len(words)}
        Bench(site).do("withhold", **place, audiences=["FAMILY"], reason=reason)
    site.accept("doc-2", REPORT.replace(said, b""), 2, "doc-1")
    site.accept("doc-3", b"The nurse wrote. " + said)

    officer = served.visit(OFFICER, "/documents/doc-2/withhold")
    officer.look("a passage that a correction left out")
    officer.page.get_by_role("link", name="withheld in the whole case").click()
    officer.look("withheld passages")
    officer.page.get_by_role("button", name="Ask to stop withholding").click()
    officer.page.get_by_text("someone else must agree").wait_for()

    approver = served.visit(APPROVER, BOARD)
    approver.page.get_by_role("link", name="Withheld passages").click()
    approver.look("a passage that waits for a second reader")
    approver.page.get_by_role("button", name="Agree to stop withholding").click()
    approver.page.get_by_text("It is no longer withheld").wait_for()
    assert approver.page.locator(".govuk-summary-card").count() == 1
    assert served.faults == []


def test_the_dialog_fits_a_laptop_and_says_what_an_informant_adds(served):
    """No reason is chosen for her."""
    served.site.accept("doc-1", REPORT)
    officer = served.visit(OFFICER, "/documents/doc-1")
    page = officer.page
    page.set_viewport_size({"width": 1280, "height": 800})
    page.wait_for_selector("#workbench[data-ready]")
    use_menu(page, "Find words")
    page.get_by_label("Words to find").fill("A neighbour reported shouting")
    page.get_by_role("button", name="Find", exact=True).click()
    page.get_by_role("button", name="Withhold from").click()

    button = page.get_by_role("button", name="Withhold", exact=True)
    expect(button).to_be_in_viewport(ratio=1)
    expect(page.get_by_label("Why?").locator(":checked")).to_have_text("Choose a reason")
    expect(page.get_by_label("Why?")).to_have_accessible_description(re.compile("An informant"))
    officer.look("the dialog for withholding")
