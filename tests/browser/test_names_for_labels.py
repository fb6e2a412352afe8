"""A reviewer selects a label in the reader, and reads the name that she was given for it."""

import re

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from shared.sealed.label_roles import seal_roles
from shared.web.pages import assets
from tests.build_once import SANDBOX
from tests.builders.storage.reader import Recipient, edition_of
from tests.builders.storage.room import ACTOR, Room, sqlite_url
from tests.builders.storage.site import Site

pytestmark = [pytest.mark.server, pytest.mark.slow]

NAME = "Ngozi <b>Quill</b>"
TEXT = "[Health Visitor 1] made a routine call, and [Person 2] opened the door."


@pytest.fixture
def room(tmp_path):
    """Storage with one case."""
    storage = Room(sqlite_url(tmp_path / "database"))
    storage.vault.create_case("case-1")
    yield storage
    storage.close()


@pytest.fixture
def page(browser, room: Room):
    """The reviewer has her document open, in a browser whose requests go straight to storage."""
    room.hear("case.opened", reference="CSPR-2026-001")
    room.grant("mem-1", "per-reviewer")
    room.hear("edition.proved", **room.edition("ed-1", data=edition_of(TEXT)))
    listed = {
        "REVIEWER": {"Health Visitor 1": "the family's health visitor"},
        "names:per-reviewer": {"Health Visitor 1": NAME},
    }
    seal_roles("case-1", "roles-1", listed, room.vault, ACTOR)
    room.hear("roles.listed", version=1, object="roles-1")
    reviewer = Recipient(Site(room, sandbox=SANDBOX), "per-reviewer")

    def answer(route: Route) -> None:
        path = route.request.url.removeprefix("http://localhost")
        if path.startswith("/assets/"):  # The front desk serves these.
            route.fulfill(path=assets.FOLDER / path.removeprefix(assets.asset("")))
            return
        with reviewer.browser.open(path, method=route.request.method) as sent:
            route.fulfill(status=sent.status_code, headers=dict(sent.headers), body=sent.data)

    with browser.new_context(has_touch=True) as context:
        context.route("**/*", answer)
        opened = context.new_page()
        opened.goto(f"http://localhost{reviewer.document}")
        yield opened


def find_box(page: Page) -> Locator:
    """Return the box in which a name is shown."""
    return page.locator(".reader-name--box")


def test_a_label_gives_its_name_by_mouse_touch_and_keyboard(page: Page):
    """On the picture of a page, in its text on a phone, and from the list beside it."""
    line = page.locator(".reader-picture text", has_text="routine call")
    line.click(position={"x": 30, "y": 5})
    expect(find_box(page)).to_contain_text(f"Health Visitor 1 is {NAME}.")
    expect(find_box(page)).to_contain_text("Role: the family's health visitor")
    page.keyboard.press("Escape")
    expect(find_box(page)).to_be_empty()

    page.locator("summary", has_text="Who is who").press("Enter")
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(find_box(page)).to_contain_text(NAME)
    page.keyboard.press("Tab")
    expect(find_box(page)).to_be_empty()

    page.set_viewport_size({"width": 320, "height": 600})
    page.locator(".lockgate-label", has_text="Health Visitor 1").tap()
    expect(find_box(page)).to_contain_text(NAME)
    assert page.evaluate("document.documentElement.scrollWidth") == 320
    page.locator("h1").tap()
    expect(find_box(page)).to_be_empty()
    page.locator(".lockgate-label", has_text="Person 2").tap()
    expect(find_box(page)).to_be_empty()


def test_a_name_is_in_no_selection_marked_passage_or_printed_page(page: Page):
    """Everything is selected while the name is on the screen, in the reader and in the key."""
    page.locator(".reader-picture text", has_text="routine call").click(position={"x": 30, "y": 5})
    expect(find_box(page)).to_contain_text(NAME)
    page.keyboard.press("Control+a")
    quotation = page.locator("[name=quotation]")
    expect(quotation).to_have_value(re.compile("routine call"))
    assert "Quill" not in quotation.input_value()
    assert_name_stays_on_screen(page)

    page.get_by_role("link", name="Key to the labels").click()
    page.keyboard.press("Control+a")
    assert_name_stays_on_screen(page)


def assert_name_stays_on_screen(page: Page) -> None:
    """Assert that the name is shown, but neither selected with its label nor printed."""
    expect(page.get_by_text(NAME)).to_be_visible()
    selected = page.evaluate("String(window.getSelection())")
    assert "Health Visitor 1" in selected
    assert "Quill" not in selected
    page.emulate_media(media="print")
    expect(page.get_by_text(NAME)).to_be_hidden()
    page.emulate_media(media="screen")
