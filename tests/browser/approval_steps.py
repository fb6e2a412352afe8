"""A second reader at their page, with the mouse or by keyboard alone."""

from collections.abc import Sequence

from playwright.sync_api import Locator, Page, expect

_REASONS = (
    "main input[type=radio][name^=reason]:is([value=needed-for-learning], [value=stays-withheld],"
    " [value=page-confirmed], [name^=reason-all][value=reasonable-to-disclose])"
)
_MOST_STEPS = 5000
_SCROLL = """async (pages) => {
    for (let before = -1; pages.scrollTop > before; pages.scrollTop += 0.9 * pages.clientHeight) {
        before = pages.scrollTop;
        await new Promise((go) => setTimeout(go, 450));
    }
}"""
_MOST_TABS = 200


def settle(page: Page) -> None:
    """Wait until the page shows what it was last asked for."""
    page.wait_for_load_state()
    page.locator("main:not(:has([aria-busy]))").wait_for()


def press(page: Page, name: str) -> None:
    """Press a button that loads no page, and wait for what it asks for."""
    page.locator("main").get_by_role("button", name=name).first.click()
    settle(page)


def press_keys(page: Page, *keys: str) -> None:
    """Press each key once the page has done what the one before it asked for."""
    for key in keys:
        page.keyboard.press(key)
        settle(page)


def find_card(page: Page) -> Locator:
    """The question that fills the panel, while one does."""
    return page.get_by_role("region", name="The question")


def scroll_through(page: Page) -> None:
    """Scroll down the file, stopping for a moment at each screen."""
    page.locator("#workbench-pages").evaluate(_SCROLL)


def go_to_question(page: Page) -> Locator:
    """Press Next until a question is shown."""
    for _ in range(_MOST_STEPS):
        if find_card(page).is_visible():
            return find_card(page)
        assert not page.locator("#approve:focus").count(), "there is no question"
        page.locator("#next").click()
        settle(page)
    raise AssertionError("Next never reaches a question")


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
        if find_card(page).is_visible():
            page.keyboard.press("Escape")
        if not box.is_visible():
            page.get_by_text("Choose the recipients").click()
        if keyboard:
            tab_to(page, box)
            page.keyboard.press("Space")
        else:
            box.check()
        settle(page)


def answer_and_approve(page: Page, *, keyboard: bool = False) -> int:
    """Go through all that is new, answer each question and approve; return how many there were."""
    scripted = page.locator("#next").is_visible()
    asked = _go_through(page, keyboard=keyboard) if scripted else _fill_form(page)
    here = page.url
    if keyboard:
        page.keyboard.press("Enter")
    else:
        page.locator("#approve").click()
    page.wait_for_url(lambda url: url != here)
    settle(page)
    _confirm_copies(page, keyboard=keyboard)
    return asked


def _confirm_copies(page: Page, *, keyboard: bool) -> None:
    """If approving led to the copies themselves, confirm them until they are approved."""
    while "/copies?" in page.url or "/check?ticks" in page.url:
        for box in page.locator("#secrets-read, #rare-facts").all():
            box.press("Space")
        button = page.locator("#copies button, #paper [value=approve]")
        with page.expect_navigation():
            if keyboard:
                tab_to(page, button)
                page.keyboard.press("Enter")
            else:
                button.click()
        settle(page)


def _fill_form(page: Page) -> int:
    reasons = page.locator(_REASONS).all()
    for reason in reasons:
        reason.check()
    return len(reasons)


def _go_through(page: Page, *, keyboard: bool) -> int:
    """Give the first answer to each question that Next leads to, until it leads to Approve."""
    asked = 0
    for _ in range(_MOST_STEPS):
        settle(page)
        card = find_card(page)
        if card.is_visible():
            asked += 1
            _answer_first(card, keyboard=keyboard)
        elif page.locator("main:has(#approve:focus)").get_by_text("Nothing is left").count():
            return asked
        elif keyboard:
            page.keyboard.press("n")
        else:
            page.locator("#next").click()
    raise AssertionError("Next never reaches Approve")


def _answer_first(card: Locator, *, keyboard: bool) -> None:
    page, first = card.page, card.locator("[aria-keyshortcuts='1']")
    compares, left = "Compare" in first.inner_text(), page.locator("#left").inner_text()
    if keyboard:
        page.keyboard.press("1")
    else:
        first.click()
    if compares:
        page.get_by_role("button", name="I have read it").press("Enter")
    expect(page.locator("#left")).not_to_have_text(left)
