"""Names from other documents, and the rules working alone, on the pages."""

import pytest

from tests.browser import approval_steps
from tests.browser.workbench_steps import settle
from tests.builders.browser.redaction import served
from tests.builders.detectors.written_model import FOUND, MISSED
from tests.builders.redaction.site import APPROVER, OFFICER

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]


def test_an_officer_sees_where_a_name_comes_from(served):
    """The documents that were sent on before the name was found are put to people."""
    site = served.site
    site.accept("released", f"so {MISSED}".encode())
    site.through("released")
    site.accept("waiting", f"and {MISSED}".encode())
    site.submit("waiting")
    site.accept("open", MISSED.encode())
    site.accept("source", FOUND.encode())
    site.work()
    officer = served.visit(OFFICER, "/documents/open")
    page = officer.page
    settle(page)
    page.locator("#workbench-card", has_text="Found as a name in Document 4.").wait_for()
    assert "with its rules only" in page.inner_text("#workbench")
    officer.look("found elsewhere")

    served.visit(OFFICER, "/").look("queue with a late name")
    late = served.visit(OFFICER, "/documents/released")
    late.reads("Names found later")
    late.look("names found later")
    approver = served.visit(APPROVER, "/documents/waiting/approval")
    approval_steps.tick(approver.page, ["REVIEWER"])
    approval_steps.go_to_question(approver.page)
    approver.reads("Found as a name in Document 4")
    approver.look("asked about a late name")
    assert served.faults == []
