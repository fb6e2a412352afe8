"""An officer and a second reader at the screens of a relative's passages, with the mouse."""

from playwright.sync_api import Page

_MOST_PRESSES = 200


def show_all(page: Page) -> None:
    """Show every passage of a one-page record that is no secret, and send them on."""
    for _ in range(_MOST_PRESSES):
        if not page.locator("[data-passage].is-undecided").count():
            with page.expect_navigation():
                page.locator("#record [value=submit]").click()
            return
        page.locator("#record :is([value=show], [value=show-hinted])").first.click()
        page.locator("#record:not([aria-busy])").wait_for()
    raise AssertionError("A passage stays undecided")


def confirm_and_approve(page: Page) -> None:
    """Confirm the one page of a relative's copy, which must fit on the screen."""
    with page.expect_navigation():
        page.get_by_role("button", name="Confirm this page and approve").click()


def confirm_all(page: Page) -> None:
    """Press the button that scrolls on and confirms, until the copy is approved."""
    for _ in range(_MOST_PRESSES):
        page.wait_for_load_state("networkidle")
        if "/passages/check" not in page.url:
            return
        page.locator("[data-confirms]").click()
        page.wait_for_timeout(500)  # The page scrolls, or the next one is on its way.
    raise AssertionError("A page stays unconfirmed")
