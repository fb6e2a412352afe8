"""The second reader answers a subject access requester's questions, in a browser."""

import pytest

from services.redaction.domain.records import RiskAnswer
from tests.browser import approval_steps
from tests.builders.browser.workbench import opened, rows, sign_in, site
from tests.builders.redaction.site import APPROVER
from tests.builders.redaction.subject_access import (
    HER,
    PATH,
    RECORD,
    locate_page,
    make_register,
    read_copy,
    set_request,
)

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]
__all__ = ["opened", "site"]


def test_one_key_answers_for_a_whole_document(site, opened):
    """In a paper. One sentence has an answer of its own, and the schedule then lists what was taken out."""
    site.register(make_register())
    set_request(site, is_open=True)
    site.hear("deadline.changed", clock="ask-1.C13", code="C13", due_on="2027-01-29")
    reader = opened(RECORD.replace(". He saw", ".\n\nHe saw").encode(), is_paper=True)
    reader.page.goto("about:blank")
    site.decide_all("doc-1")
    site.submit("doc-1")
    sign_in(reader, site, APPROVER)
    page = reader.page
    page.goto(f"{PATH}/approval")
    approval_steps.settle(page)
    approval_steps.tick(page, [HER])
    page.locator("#listed summary").click()
    page.locator("#listed button", has_text="He saw").first.click()
    reader.look("a requester's questions")
    page.get_by_role("button", name="The recipient knows it already").click()
    approval_steps.press_keys(page, "Escape")
    page.locator("#listed summary").first.click()
    page.locator("#listed button", has_text="HIV").first.click()
    approval_steps.press_keys(page, "a", "5")
    reader.reads("It is withheld")
    approval_steps.answer_and_approve(page, keyboard=True)
    reader.reads("was approved")
    site.work()
    assert "[Withheld] He saw" in read_copy(site)
    answers = sorted(one.answer for one in rows(site, RiskAnswer))
    assert answers == ["known-to-recipient", *["reasonable-to-disclose"] * 3]
    page.goto(locate_page(HER))
    reader.reads("Passages withheld; names or other details replaced by labels; dates or ages")
    reader.look("schedule")
