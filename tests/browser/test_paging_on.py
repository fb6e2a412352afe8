"""An officer goes through a case by keyboard without a page load, and mends what comes back."""

import pytest

from services.redaction.domain.records import ReviewState
from services.redaction.domain.second_reading.records import NamedPlace
from services.redaction.handlers.approving import approvals
from tests.browser.workbench_steps import decide_all, offered, saved, send_on, settle
from tests.builders.browser.redaction import served
from tests.builders.browser.workbench import find, keys
from tests.builders.redaction.site import APPROVER, OFFICER

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]

LETTER = (
    "Mrs Edith Crabtree came to the gate, and the team met on a wet morning to talk about what the "
    "school had seen during the autumn term.\n\nShe keeps pigeons behind the wash house and waited "
    "there for an hour.\n\nNobody wrote down what she wanted, and the note of the meeting was "
    "never "
    "sent to those who had asked to be given one."
)
NOTE = "Mrs Edith Crabtree rang about the lodger, and about the rent."


def test_a_case_is_paged_through_and_what_comes_back_is_visited(served):
    """A decision holds in the next document, a copy that differs is named, and Back works."""
    site = served.site
    for document, text in (("doc-1", LETTER), ("doc-2", NOTE), ("doc-3", f"Copy.\n\n{LETTER}")):
        site.accept(document, text.encode())
    officer = served.visit(OFFICER, "/documents/doc-1")
    page, loads = officer.page, []
    settle(page)
    page.on("load", lambda loaded: loads.append(loaded.url))
    officer.look("undecided")
    keys(page, "o")
    officer.reads("Not sent. You still have 1 to decide")
    settle(page)
    for key, state in (
        ("Shift+T", "open"),
        ("u", "open"),
        ("t", "accepted"),
        ("u", "open"),
        ("r", "accepted"),
    ):
        keys(page, key)
        saved(page)
        assert site.states("doc-2") == [state], key
    decide_all(page, keyboard=True)
    for key in ("n", "Enter") * 3:
        keys(page, key)
        settle(page)
    officer.look("ready")
    assert site.review("doc-1").state is ReviewState.PROPOSED

    send_on(page, keyboard=True)
    officer.reads("Document 1 was sent to the second reader. This is Document 2")
    assert (page.url.rsplit("/", 1)[1], page.title()) == ("doc-2", "Document 2 – Lockgate")
    assert page.evaluate("document.activeElement.id") == "workbench-pages"
    assert "pigeons" not in page.content()
    keys(page, ".")
    assert "Redacted everywhere" in page.inner_text("#workbench-card")
    assert offered(page, "k").inner_text().startswith("Keep here only")
    officer.look("decided for the case")
    decide_all(page, keyboard=True)
    send_on(page, keyboard=True)

    _mend_a_copy(officer, site)
    _visit_what_came_back(officer, site)
    assert loads == []
    page.go_back()
    officer.reads("Open it for decisions again")
    page.go_forward()
    page.get_by_role("heading", name="Document 1").wait_for()
    assert served.faults == []


def _visit_what_came_back(officer, site):
    """Back leads to a document that the second reader returned, and from there to the end."""
    page = officer.page
    start = NOTE.index("lodger")
    places = [NamedPlace("doc-2.v1.0", start, start + 6), NamedPlace("doc-2.v1.0", page=1)]
    site.do(
        approvals.send_back_with_note, "doc-2", "The lodger is known.", person=APPROVER,
        vault=site.vault, clock=site.clock, places=places,
    )  # fmt: skip
    page.go_back()
    officer.reads("This is Document 2: 2 places to look at")
    officer.reads("The lodger is known.")
    settle(page)
    keys(page, "n")
    page.locator("#workbench-card h2", has_text="lodger").wait_for()
    officer.look("sent back")
    keys(page, "t", "o")  # the change is still on its way
    officer.reads("Document 2 was sent to the second reader. This is Document 3")
    assert (start, "accepted") in [(one.start, one.state) for one in site.proposals("doc-2")]
    decide_all(page, keyboard=True)
    send_on(page, keyboard=True)
    officer.reads("It was changed to match a decision")
    decide_all(page, keyboard=True)
    send_on(page, keyboard=True)
    officer.reads("3 documents wait for the second reader.")
    officer.look("the end of the case")


def _mend_a_copy(officer, site):
    """Words taken out here alone are named at once and on sending, and one key mends the copy."""
    page = officer.page
    find(page, "wash house")
    keys(page, "t")
    officer.reads("“wash house” is redacted here and readable in Document 1, page 1.")
    officer.look("copies differ")
    keys(page, "Escape")
    decide_all(page, keyboard=True)
    keys(page, "o")
    page.get_by_role("heading", name="Copies of this text differ").wait_for()
    officer.look("sending copies that differ")
    keys(page, "Enter")
    officer.reads("Not sent. Copies differ.")
    settle(page)
    keys(page, "d")
    saved(page)
    assert site.review("doc-3").state is ReviewState.PROPOSED
    assert site.states("doc-1") == ["accepted"] * 2
