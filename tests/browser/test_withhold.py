"""Withholding in a browser: the officer's form, and the second reader's questions."""

import pytest

from tests.browser.test_effort import served
from tests.unit.redaction.service.site import APPROVER, OFFICER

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
    site.accept("doc-1", REPORT)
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
