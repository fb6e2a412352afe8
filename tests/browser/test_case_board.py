"""The board of a case by keyboard, and without JavaScript on a phone."""

import pytest

from tests.browser.approval_steps import tab_to
from tests.builders.browser.redaction import BOARD, served
from tests.builders.redaction.board import COLLEAGUE, MOTHER, join, name, write
from tests.builders.redaction.site import APPROVER, OFFICER

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]


def test_recipients_and_work_are_given_out_on_the_board(served):
    """Each page passes the look; names come from the front desk where the service has none."""
    site = served.site
    join(site, COLLEAGUE, "redaction-officer")
    for number, purpose in enumerate(("health", "health", "police", "education"), 1):
        site.accept(f"doc-{number}", write(purpose * number))
        name(site, f"doc-{number}", f"{purpose[0].upper()}-0{number}", purpose)
    site.through("doc-3", "REVIEWER", "PANEL")
    officer = served.visit(OFFICER, "/")
    page = officer.page
    names = {COLLEAGUE: "Priya Nair", "agy-1": "Eastmoor NHS Trust"}
    page.route("**/queue-names", lambda route: route.fulfill(json={"names": names}))
    officer.look("queue")
    officer.follow(": documents", "board")

    def press(selector: str, key: str = "Space") -> None:
        tab_to(page, page.locator(selector))
        page.keyboard.press(key)

    press("[name=document][value=doc-3]")
    press(f"[name=audience][value='{MOTHER}']")
    with page.expect_navigation():
        press("[name=do][value=give]", "Enter")
    officer.reads("Choose passages for Mother")
    page.get_by_label("Select H-01").check()
    officer.press("Assign documents")
    officer.refuses("to", says="Choose who")
    page.get_by_label("Assign to", exact=True).select_option(label="Priya Nair")
    officer.press("Assign documents")
    page.locator("tr", has_text="H-01").get_by_text("Priya Nair").wait_for()
    officer.look("given out")
    page.get_by_label("Select P-03").check()
    page.get_by_label("National Panel").check()
    officer.press("Remove recipients")
    officer.look("asked first")
    officer.press("Withdraw")
    officer.reads("1 document: not chosen for National Panel")

    plain = served.browser.new_context(
        base_url=served.base, java_script_enabled=False, viewport={"width": 320, "height": 800}
    )
    token = site.token(APPROVER)
    plain.add_cookies([{"name": "lockgate-access", "value": token, "url": served.base}])
    phone = plain.new_page()
    phone.goto(f"/redaction{BOARD}")
    phone.get_by_text("Filter the list").click()
    phone.get_by_label("Words of the title").fill("health")
    phone.get_by_role("button", name="Filter").click()
    phone.get_by_label("All 2 in this filter").check()
    phone.get_by_label("Father B").check()
    phone.get_by_role("button", name="Add recipients", exact=True).click()
    phone.get_by_text("2 documents: chosen for Father B.").wait_for()
    assert served.faults == []
