"""A second reader at their page, with the mouse or by keyboard alone."""

from __future__ import annotations

from collections.abc import Sequence

from playwright.sync_api import Locator, Page

REASONS = (
    "main input[type=radio][name^=reason]:is([value=needed-for-learning], [value=stays-withheld],"
    " [name^=reason-all][value=reasonable-to-disclose])"
)
_MOST_TABS = 200


def settle(page: Page) -> None:
    """Wait until the page shows what it was last asked for."""
    page.wait_for_load_state()
    page.locator("#sides:not([aria-busy])").wait_for()


def tab_to(page: Page, wanted: Locator) -> None:
    """Press Tab until this has the focus."""
    for _ in range(_MOST_TABS):
        if wanted.evaluate("one => one === document.activeElement"):
            return
        page.keyboard.press("Tab")
    raise AssertionError(f"Tab never reaches {wanted}")


def tick(page: Page, recipients: Sequence[str], *, keyboard: bool = False) -> None:
    """Tick those of the recipients that are not ticked yet."""
    for recipient in recipients:
        box = page.locator(f"[name=audience][value='{recipient}']")
        if box.is_checked():
            continue
        if not box.is_visible():
            page.get_by_text("Choose the recipients").click()
        if keyboard:
            if not page.locator("[name=audience]:focus").count():
                page.keyboard.press("d")
            tab_to(page, box)
            page.keyboard.press("Space")
        else:
            box.check()
        settle(page)


def answer_and_approve(page: Page, *, keyboard: bool = False) -> int:
    """Answer each question and approve; the answer is how many questions there were."""
    for confirmation in page.locator("main [value=page-confirmed]:not(:checked)").all()[::-1]:
        confirmation.check()
    reasons = page.locator(REASONS).all()
    for reason in reasons:
        if not keyboard:
            reason.check()
            continue
        page.keyboard.press("1")
        if not reason.is_checked():  # it was out of sight, and has been brought into view
            page.keyboard.press("1")
    with page.expect_navigation():
        if not keyboard:
            page.locator("#approve").click()
        else:
            if not page.locator("#approve:focus").count():
                page.keyboard.press("d")
            page.keyboard.press("Enter")
    return len(reasons)
