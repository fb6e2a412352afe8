"""A relative's whole way on a phone: link, code, letter, a comment and its answer, and out again."""

import re

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.guest_steps import come_in, invite_relative
from tests.browser.visitor import Visitor, arrive
from tests.builders.browser.emailed_links import NO_ACCOUNT, RELATIVE, emailed_link, mails_to
from tests.builders.journeys.own_documents import approve, letter_to, sent_letter

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

HEAVIEST = 200_000
"""Bytes that cross the network for one page with all that it loads, with an empty cache."""
COMMENT = "The letter says that she was seen in October.\nI do not think that is right."
ANSWER = "Thank you for telling us. We will ask the school about Child A again."
_LOADED = """() => ['navigation', 'resource'].flatMap(one => performance.getEntriesByType(one))
    .map(one => one.transferSize)"""
_KEPT = """async () => localStorage.length + sessionStorage.length
    + (await indexedDB.databases()).length + (await caches.keys()).length"""


class Phone(Visitor):
    """A relative, whose every page is also weighed and must be safe to have open."""

    def look(self, name: str = "") -> None:
        """Judge the page as everybody's, and then as a relative's."""
        self.page.wait_for_load_state("networkidle")
        sizes = self.page.evaluate(_LOADED)
        print(f"{name}: {sum(sizes):,} bytes in {len(sizes)} requests")  # noqa: T201
        wrong = {
            f"weighs {sum(sizes)} bytes": sum(sizes) >= HEAVIEST,
            "was not weighed": not all(sizes[:3]),
            "has no quick exit": not self.way_out.is_visible(),
            "speaks of keys": re.search(r"(?i)\bkeys?\b|sealed", self.page.inner_text("body")),
            "offers a download": self.page.get_by_role("link", name="Download").count(),
            "leaves a telling title": re.search(r"(?i)\bcase\b|letter", self.page.title()),
            "keeps something on the phone": self.page.evaluate(_KEPT),
            "sets a lasting cookie": any(one["expires"] > 0 for one in self.page.context.cookies()),
        }
        for fault in filter(wrong.get, wrong):
            self.blame(fault)
        super().look(name)

    @property
    def way_out(self):
        """The quick exit."""
        return self.page.get_by_role("button", name="Leave this page quickly")


def test_a_relative_reads_writes_is_answered_and_leaves(lockgate, browser):
    """Every page is under 200 KB as a first visit, has the quick exit, and leaves nothing."""
    story, faults = Story(lockgate.players(), lambda _: None), []
    for step in (story.open_case, story.invite, story.fill_register):
        step()
    base, data = lockgate.settings.base_url, lockgate.settings.data_dir
    known = {"family-guest": NO_ACCOUNT, **sign_ins(lockgate.settings)}
    manager = arrive(browser, base, "manager", known, faults)
    cookies = story.players["manager"].browser().cookies
    manager.page.context.add_cookies(
        [{"name": c.name, "value": c.value, "domain": c.domain, "path": c.path} for c in cookies]
    )
    tab = arrive(browser, base, "family-guest", known, faults).page
    phone = Phone(tab, "family-guest", "", "", faults)
    network = phone.page.context.new_cdp_session(phone.page)
    network.send("Network.enable")
    network.send("Network.setCacheDisabled", {"cacheDisabled": True})

    manager.page.goto(f"/cases/{story.case}/people/family")
    manager.reload_until("Who are they on the register?")
    manager.page.goto(f"/cases/{story.case}/people")
    invite_relative(manager, "Grandmother", "Joan Relative", RELATIVE)
    place = sent_letter(story, "Grandmother", letter_to("Sir or Madam"), 1)
    assert approve(story.players["approver"], place, "FAMILY:Grandmother").ok
    come_in(phone, emailed_link(RELATIVE, data), manager)
    phone.look("documents")
    assert "Your contact is" in phone.page.inner_text("main")
    phone.follow(f"Case {story.reference}", "contents")
    phone.follow("Letter to the family", "letter")
    assert "Helen Whitaker" in phone.page.inner_text("main")
    letter = phone.page.url
    _comment(phone)
    _answer(manager, story.case)
    wait_for("the email", lambda: [m for m in mails_to(RELATIVE, data) if "has an answer" in m])
    phone.navigate("Messages")
    assert ANSWER in phone.page.inner_text("main")
    for path in ("/help", "/no-such-page"):
        phone.page.goto(path)
        phone.look(path)
    _leave(phone, letter)
    assert faults == [], "\n".join(dict.fromkeys(faults))


def _comment(phone: Phone) -> None:
    phone.follow("Send a message", "write")
    phone.press("Send message")
    phone.refuses("message", says="Enter your message")
    phone.fill(message=COMMENT)
    phone.press("Send message")
    phone.reads("About: Letter to the family, page 1")
    phone.look("sent")


def _answer(manager: Visitor, case: str) -> None:
    manager.page.goto(f"/cases/{case}")
    manager.follow("Messages from readers")
    manager.follow("Joan Relative", "a message")
    manager.fill(answer="Thank you. Kofi told us about it.")
    manager.press("Check and send")
    manager.reload_until("Your answer was not sent")
    manager.look("answer stopped")
    manager.fill(answer=ANSWER)
    manager.press("Check and send")
    manager.reload_until("They can read it on their page")
    manager.look("answered")


def _leave(phone: Phone, letter: str) -> None:
    """The way out is followed as far as this site's own answer; the weather is not asked for."""
    phone.page.goto(letter)
    left = []

    def stay(route) -> None:
        left.append(route.fetch(max_redirects=0).headers["location"])
        route.fulfill(body="elsewhere")

    phone.page.route("**/session/leave", stay)
    with phone.page.expect_navigation():
        phone.way_out.click()
    assert left == ["https://www.bbc.co.uk/weather"]
    phone.page.go_back()
    assert "Helen Whitaker" not in phone.page.content()
    phone.look("back after leaving")
