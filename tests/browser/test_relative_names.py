"""Inviting a relative leads to the page on which the manager chooses whose names she reads."""

import pytest

from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.guest_steps import invite_relative
from tests.browser.visitor import arrive
from tests.builders.browser.emailed_links import RELATIVE

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]


def test_the_manager_invites_a_relative_and_ticks_a_name(lockgate, browser):
    """The link's page leads to the choice, and the relative's own page leads back to it."""
    story, faults = Story(lockgate.players(), lambda _: None), []
    for step in (story.open_case, story.invite, story.fill_register):
        step()
    settings = lockgate.settings
    manager = arrive(browser, settings.base_url, "manager", sign_ins(settings), faults)
    cookies = story.players["manager"].browser().cookies
    manager.page.context.add_cookies(
        [{"name": c.name, "value": c.value, "domain": c.domain, "path": c.path} for c in cookies]
    )
    manager.page.goto(f"/cases/{story.case}/people/family")
    manager.reload_until("Who are they on the register?")
    manager.page.goto(f"/cases/{story.case}/people")
    invite_relative(manager, "Father A", "Dan Relative", RELATIVE)
    manager.look("link made")
    manager.press("Check whose names they read")
    manager.reads("Whose names Father A reads")
    manager.look("names")
    manager.page.get_by_label("Grandmother", exact=True).check()
    manager.page.get_by_label("Margaret Ashworth", exact=True).check()
    manager.press("Save")
    manager.reads("Saved.")
    manager.follow("Go to People on this case")
    manager.follow("Dan Relative")
    manager.follow("Check whose names they read")
    assert manager.page.get_by_label("Grandmother", exact=True).is_checked()
    manager.back()
    manager.look("names of all relatives")
    assert faults == []
