"""An officer and a second reader with a handwritten page."""

from playwright.sync_api import Locator, Page, expect

from tests.browser import approval_steps
from tests.browser.visitor import Visitor
from tests.browser.workbench_steps import offered, open_list, saved, settle

_LOADED = "pictures => Promise.all(pictures.map(one => one.decode()))"


def _drag(page: Page, start: tuple[float, float], end: tuple[float, float]) -> None:
    page.mouse.move(*start)
    page.mouse.down()
    page.mouse.move(*end, steps=4)
    page.mouse.up()


def _find_box(page: Page, label: str) -> Locator:
    saved(page)
    return page.locator(f"[data-box][data-label='{label}']")


def put_right(officer: Visitor) -> None:
    """Widen the child's mark, box a name that was missed as the mother's, and confirm the page."""
    page = officer.page
    settle(page)
    officer.look("the page as proposed")
    mark = page.locator("[data-mark][data-label='Child A']").first
    mark.click()
    officer.reads("a machine\u2019s guess at handwriting")
    was = mark.bounding_box()
    right, middle = was["x"] + was["width"] - 2, was["y"] + was["height"] / 2
    _drag(page, (right, middle), (right + 6, middle))
    assert _find_box(page, "Child A").bounding_box()["width"] > was["width"] + 3
    page.keyboard.press("Escape")
    open_list(page).get_by_text("Child A").click()
    page.keyboard.press("m")  # the mark has its box by now
    expect(page.locator("[data-box][data-current]")).to_have_attribute("data-label", "Child A")
    page.keyboard.press("Escape")
    _drag(page, (was["x"], middle + 200), (was["x"] + 120, middle + 235))
    page.keyboard.press("3")
    before = _find_box(page, "Mother").bounding_box()
    officer.look("a box with a label")
    page.keyboard.press("c")
    offered(page, "c").wait_for()
    officer.look("the page to confirm")
    page.keyboard.press("c")
    expect(page.locator("[data-check]")).to_have_attribute("data-state", "checked")
    _find_box(page, "Mother").click()
    page.keyboard.press("ArrowRight")
    assert _find_box(page, "Mother").bounding_box()["x"] > before["x"]
    expect(page.locator("[data-check]")).to_have_attribute("data-state", "open")


def confirm_and_approve(approver: Visitor, *recipients: str) -> None:
    """Be refused without confirming; then compare the one page large, confirm it and approve."""
    page = approver.page
    approval_steps.tick(page, recipients)
    expect(page.locator("#left")).to_contain_text("1 question to answer")
    approval_steps.press(page, "Approve")
    approver.reads("There is a problem")
    card = approval_steps.go_to_question(page)
    expect(card).to_contain_text("Page 1 has handwriting")
    card.locator("img").evaluate_all(_LOADED)
    approver.look("asked to confirm")
    page.keyboard.press("1")
    original, copy = page.locator("dialog[open] img").all()
    approver.look("the original beside the copy")
    assert abs(original.bounding_box()["y"] - copy.bounding_box()["y"]) < 5
    assert copy.bounding_box()["width"] > 550
    page.locator("dialog[open] [value=confirm]").click()
    expect(card).to_be_hidden()
    assert approval_steps.answer_and_approve(page) == 0
    approver.reads("was approved")
