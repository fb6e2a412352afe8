"""The workbench across a case: search with hits to tick, and the places of a withheld passage."""

import pytest

from tests.browser import approval_steps
from tests.browser.workbench_steps import use_menu
from tests.builders.browser.redaction import served
from tests.builders.redaction.site import APPROVER, OFFICER

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]

TOLD = "Kofi told his teacher that he hides in the airing cupboard when it gets loud"


def test_an_officer_ticks_hits_and_goes_through_a_passages_places(served):
    """The second reader then confirms the repeat by key."""
    site = served.site
    site.accept("doc-1", f"She works at the chip shop. {TOLD}.".encode())
    other = f"The <b>chip shop</b> shut. {TOLD}. It rained. He was hiding in an airing cupboard, his teacher thinks."
    site.accept("doc-2", other.encode())
    officer = served.visit(OFFICER, "/documents/doc-1")
    page = officer.page
    page.wait_for_selector("#workbench[data-ready]")
    use_menu(page, "Find words")
    page.get_by_label("Words to find").fill("chip shop")
    page.get_by_role("button", name="Search case").click()
    page.get_by_text("2 places in 2 documents.").wait_for()
    page.get_by_role("button", name="Tick all").click()
    officer.look("case search")
    page.get_by_role("button", name="Redact ticked places").click()
    page.get_by_text("Redacted: 2 places.").wait_for()
    assert other.index("chip shop") in [p.start for p in site.proposals("doc-2") if p.decided_by]

    page.get_by_label("Words to find").fill(TOLD)
    page.get_by_role("button", name="Find", exact=True).click()
    page.get_by_role("button", name="Withhold from").click()
    page.get_by_label("Family: Father A").check()
    page.get_by_label("Why?").select_option("disclosure")
    page.get_by_role("button", name="Withhold", exact=True).click()
    page.get_by_text("2 places in 2 documents. 1 other place may give it away.").wait_for()
    page.get_by_role("button", name="Go through them").click()
    page.get_by_role("link", name="Show", exact=True).nth(1).click()
    page.locator("#workbench-card", has_text="Withheld from Father A in Document 1").wait_for()
    page.get_by_text("1 place here may give away").wait_for()
    officer.look("a repeat")

    site.decide_all("doc-2")
    site.submit("doc-2")
    site.receive_public_request()
    approver = served.visit(APPROVER, "/documents/doc-2/approval")
    approval_steps.tick(approver.page, ["PUBLIC"])  # What he may not read, the public may not.
    approver.page.get_by_text("2 questions to answer", exact=True).last.click()
    approver.page.get_by_role("button", name="This is like a withheld passage").click()
    approver.look("withheld elsewhere")
    assert approval_steps.answer_and_approve(approver.page, keyboard=True) == 2
    assert len(site.editions("doc-2")) == 1
    assert served.faults == []


def test_redacting_everywhere_from_the_search_asks_again_about_a_new_copy(served):
    """The only open place is in another document, so the dialog itself asks."""
    site = served.site
    site.accept("doc-0", b"By noon the brindlewick one was shut.")
    site.through("doc-0", "REVIEWER")
    site.accept("doc-1", b"The kettle was mended.")
    site.accept("doc-2", b"They like the brindlewick one.")
    page = served.visit(OFFICER, "/documents/doc-1").page
    page.wait_for_selector("#workbench[data-ready]")
    use_menu(page, "Find words")
    page.get_by_label("Words to find").fill("brindlewick")
    page.get_by_role("button", name="Search case").click()
    everywhere = page.get_by_role("dialog").get_by_role("button", name="everywhere")
    everywhere.click()
    page.get_by_text("Document 1 (Independent reviewer)").wait_for()
    site.approve("doc-0", "PARTNER")
    site.work()

    everywhere.click()
    page.get_by_text("Document 1 (Safeguarding partners, Independent reviewer)").wait_for()
    assert [edition.state for edition in site.editions("doc-0")] == ["proved"] * 2
    everywhere.click()
    page.get_by_text("Redacted everywhere.").wait_for()
    assert [edition.state for edition in site.editions("doc-0")] == ["withdrawn"] * 2
