"""What the workbench and the second reading share: the menu, the pager and the keys."""

import pytest
from playwright.sync_api import Page, expect

from services.commands.demo.stories import files
from tests.browser import approval_steps
from tests.browser.visitor import PHONE, Visitor
from tests.builders.browser.redaction import Served, served
from tests.builders.files import pdf_text
from tests.builders.redaction.site import APPROVER, OFFICER, submitted

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]


def open_screen(served: Served, person: str) -> Visitor:
    """Open a PDF of two pages, as its officer or as its second reader."""
    data = pdf_text([files.POLICE, ["Nothing else happened that week."]])
    if person == OFFICER:
        served.site.accept("doc-1", data)
        visitor = served.visit(OFFICER, "/documents/doc-1")
        visitor.page.locator("#workbench[data-ready]").wait_for()
    else:
        visitor = served.visit(APPROVER, submitted(served.site, "doc-1", data) + "/approval")
    visitor.page.locator(".frame-picture").first.wait_for()
    return visitor


def list_unlisted_keys(page: Page) -> set[str]:
    """Return the keys that controls announce and the screen's list of keys lacks."""
    announced = page.locator("[aria-keyshortcuts]").evaluate_all(
        "controls => controls.map((control) => control.getAttribute('aria-keyshortcuts'))"
    )
    return set(announced) - set(page.get_attribute("#workbench-help", "data-keys").split())


@pytest.mark.parametrize("person", [OFFICER, APPROVER])
def test_the_menu_and_the_pages_work_by_keyboard(served, person):
    """Both readers turn pages with the same keys, and use the menu on a narrow screen too."""
    visitor = open_screen(served, person)
    page = visitor.page
    assert list_unlisted_keys(page) == set()
    for key, number in (("PageDown", "2"), ("PageUp", "1")):
        page.keyboard.press(key)
        expect(page.locator("#workbench-page")).to_have_value(number)

    page.set_viewport_size({"width": PHONE, "height": 800})
    button, menu = page.locator("#more > summary"), page.locator("#more > div")
    button.press("Enter")
    box = menu.bounding_box()
    assert 0 <= box["x"] < box["x"] + box["width"] <= PHONE
    visitor.look(f"the menu of {person}")
    approval_steps.press_keys(page, "Tab", "Escape")
    expect(menu).to_be_hidden()
    expect(button).to_be_focused()
    approval_steps.press_keys(page, "Enter", "Tab", "Enter")
    expect(page.get_by_label("Words to find")).to_be_focused()
    approval_steps.press_keys(page, "Escape", "?")
    expect(page.get_by_role("dialog")).to_contain_text("Next or previous thing to decide")
    visitor.look(f"the keys of {person}")
    assert served.faults == []


def test_one_control_leads_to_the_passages_of_every_relative(served):
    """The officer picks a relative from a menu that says where each one's passages stand."""
    page = open_screen(served, OFFICER).page
    links = page.locator(".frame-title [data-passages]")
    assert links.count() > 1
    expect(links.first).to_be_hidden()
    page.locator("summary", has_text="Choose passages").click()
    father = page.get_by_role("link", name="Choose passages for Father B")
    expect(father).to_contain_text("No officer has chosen yet")
    father.click()
    expect(page.locator("h1")).to_contain_text("Father B")
    assert served.faults == []
