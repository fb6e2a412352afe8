"""Writing the rapid review and a letter in a real browser, where text saves itself."""

import pytest
from playwright.sync_api import expect

from shared.domain.access.policy import Role
from tests.builders.browser.writing import site, visitor
from tests.builders.intake.family import FATHER
from tests.builders.intake.rapid_review import ACTION
from tests.builders.intake.room import LA

__all__ = ["site"]

pytestmark = [pytest.mark.server, pytest.mark.slow]

WAIT = 60_000


def types(page, text: str, says: str) -> None:
    """Type, let the pause pass, and read what the form says of itself."""
    page.fill("#text", text)
    page.clock.fast_forward(2000)
    expect(page.locator("[data-autosave-status]")).to_contain_text(says, timeout=WAIT)


def test_what_is_typed_is_saved_without_a_button_and_a_failure_is_said(site, browser) -> None:
    """A lost connection is tried again; a colleague's words and being signed out are not."""
    page, path = visitor(site, browser).page, f"{site.review}/sections/incident"
    page.clock.install()
    page.goto(path)
    types(page, "Half a sen", "Saved at")
    assert "Half a sen" in site.manager.get(site.review).text
    page.route(f"**{path}", lambda route: route.abort(), times=1)
    types(page, "Half a sentence", "cannot be reached")
    page.clock.fast_forward(6000)
    expect(page.locator("[data-autosave-status]")).to_contain_text("Saved at", timeout=WAIT)
    site.partner.send(path, {"text": "A colleague", "seen": page.input_value("[name=seen]")})
    types(page, "Half a sentence more", "Your words are kept beside theirs")
    page.context.clear_cookies()
    types(page, "Half a sentence more, and more", "you were signed out")


@pytest.mark.long
def test_every_page_of_the_review_and_the_letters_is_sound_at_both_widths(site, browser) -> None:
    """From the first safety action to the letter, by links and buttons."""
    manager, partner = visitor(site, browser), visitor(site, browser, LA, Role.SIGNATORY)
    manager.page.goto(site.review)
    manager.look("empty review")
    manager.follow("Add a safety action")
    manager.fill(what=ACTION["what"], owner=ACTION["owner"])
    manager.day("due", site.clock.now())
    manager.page.get_by_label("Not yet").check()
    manager.press("Save the action")
    manager.back()
    manager.press("Share the actions with the partners")
    manager.follow("Write this section")
    partner.page.goto(manager.page.url)
    partner.fill(text="Sibling 1 is staying with an aunt.\n\nA strategy meeting was held.")
    partner.press("Save and go to the next section")
    manager.fill(text="Both children were seen on the day.")
    manager.press("Save and see the whole review")
    manager.look("two wordings")
    manager.page.get_by_label("I have what I need").check()
    manager.press("Save and see the whole review")
    manager.press("Send for redaction")
    manager.refuses("reason", says="or say why it is empty")
    manager.fill(reason="The family's background is not known yet.")
    manager.press("Send for redaction")
    paper = {"name": "Genogram.pdf", "mimeType": "application/pdf", "buffer": b"%PDF"}
    manager.page.set_input_files("#papers", paper)
    manager.press("Upload the document")
    site.work()
    manager.page.reload()
    manager.look("sent review")

    site.sign_all()
    manager.page.goto(site.here)
    manager.follow("Record why someone is not told yet")
    site.not_yet(FATHER)
    manager.back()
    manager.follow("Write the letter to Mother")
    manager.fill(
        text=manager.page.input_value("#text").replace("[telephone number]", "01632 960001")
    )
    manager.press("Send for redaction")
    site.work()
    manager.page.reload()
    manager.look("family")
    assert manager.faults + partner.faults == []
