"""A person at a browser: signs in, follows links, fills forms, and looks hard at every page.

Whatever is wrong with a page goes on the visitor's list of faults, so that one run shows all.
"""

import os
import re
import time
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pyotp
from playwright.sync_api import Browser, Page

from services.intake.pages.statements import LOCAL_STORAGE, list_cookies

DESKTOP, PHONE = 1280, 320
HEAVIEST = 100_000
"""Bytes of HTML in one page; the longest of the story is well below."""

_PICTURES = os.environ.get("BROWSER_PICTURES", "")
_SECONDS = float(os.environ.get("BROWSER_SECONDS", "300"))
"""How long anything is waited for; the machine may be busy."""
_CODES_TRIED = 3
"""A code works once, and the same person's program may just have signed in with it."""
_UNPLAIN = re.compile(
    r"\b[a-z]+-[0-9a-z]{26}|\b[0-9a-f]{32,}|\b(?i:proved|editions?|residual risks?|quarantined)\b"
)
_EXPECTED = re.compile(r"status of (401|403|404|409|422)")
_LOOK = (Path(__file__).with_name("look.js")).read_text()
AXE = Path(__file__).with_name("node_modules") / "axe-core" / "axe.min.js"
_AXE_RUN = """async () => (await axe.run({resultTypes: ['violations']})).violations
    .map(one => `axe ${one.id}: ${one.nodes[0].target}`)"""
_SHAPE = """() => [...new Set([...document.querySelectorAll('main *')]
    .map(one => `${one.tagName} ${one.className} ${one.name}`))].sort().join()"""
_DECLARED = {
    name
    for item in (*LOCAL_STORAGE, *list_cookies(https=False), *list_cookies(https=True))
    for name in item.names
}
_JUDGED: set[tuple[str, ...]] = set()
"""Pages that axe has seen in this process, by address without ids, title and name of the look.

A strict visitor comes by far more often, so there the kinds of element on it stand for the name.
"""


@dataclass
class Visitor:
    """One person in a browser profile of their own. ``step`` moves their code on: each works once.

    Who is ``strict`` also looks at the page that answers a button or "Back", and minds long ids and
    the words of the machinery.
    """

    page: Page
    key: str
    password: str
    totp: str
    faults: list[str]
    step: int = 0
    seen: set[str] = field(default_factory=set)
    strict: bool = False

    def __post_init__(self) -> None:
        self.page.set_default_timeout(_SECONDS * 1000)
        self.page.on("pageerror", lambda error: self.blame(f"script: {error}"))
        self.page.on("console", self._hear)

    def _hear(self, said: Any) -> None:
        if said.type == "error" and not _EXPECTED.search(said.text):
            self.blame(f"console: {said.text}")

    def blame(self, what: str) -> None:
        """Put a fault of the present page on the list."""
        self.faults.append(f"{self.key} on {re.sub(r'https?://[^/]*', '', self.page.url)}: {what}")

    def code(self) -> str:
        """The next six digits, as the app on their phone shows them."""
        at = datetime.now(UTC) + timedelta(seconds=30 * self.step)
        self.step += 1
        return pyotp.TOTP(self.totp).at(at)

    def sign_in(self) -> Visitor:
        """From the first page, with password and code, to where this person starts."""
        self.page.goto("/")
        judges = self.key == "administrator"  # these pages are the same for everybody
        if judges:
            self.look("sign-in")
        self.page.fill("#email", f"{self.key}@example.org")
        self.page.fill("#password", self.password)
        self.press("Continue")
        if judges:
            self.look("sign-in code")
        for _ in range(_CODES_TRIED):
            self.page.fill("#code", self.code())
            self.press("Sign in")
            if not self.page.locator("#code").count():
                break
            if self.step > 1:  # the present code and the next are used: wait for another
                time.sleep(30 - time.time() % 30)
                self.step = 1
        assert self.page.locator("nav >> text=Sign out").count(), self.page.inner_text("main")
        self.look("first page")
        return self

    # --- moving about -------------------------------------------------------------------------
    def press(self, text: str) -> None:
        """Press a button by the words on it, and be on the page that answers."""
        with self.page.expect_navigation():
            self.page.locator("main").get_by_role("button", name=text).first.click()
        if self.strict:
            self.look(f"after {text}")

    def download(self, text: str) -> bytes:
        """The file behind a link."""
        with self.page.expect_download() as waiting:
            self.page.locator("main").get_by_role("link", name=text).first.click()
        return Path(waiting.value.path()).read_bytes()

    def follow(self, text: str, look: str = "") -> None:
        """Follow a link by its words, then look at the page it leads to."""
        link = self.page.locator("main a").filter(has_text=text).first
        link.wait_for(state="attached")
        for folded in link.locator("xpath=ancestor::details[not(@open)]/summary").all():
            folded.click()
        with self.page.expect_navigation():
            link.click()
        self.look(look or text)

    def navigate(self, text: str) -> None:
        """Choose an entry of the navigation."""
        menu = self.page.get_by_role("navigation", name="Main")
        if self.page.evaluate("window.innerWidth") == PHONE:
            menu.get_by_role("button", name="Menu").click()
        if menu.locator("details").get_by_text(text, exact=True).count():
            menu.locator("summary").click()
        with self.page.expect_navigation():
            menu.get_by_role("link", name=text, exact=True).click()
        self.look(text)

    def back(self) -> None:
        """Follow the link back."""
        with self.page.expect_navigation():
            self.page.get_by_role("link", name="Back", exact=True).click()
        if self.strict:
            self.look()

    def fill(self, **values: str) -> None:
        """Type into boxes by the names of their fields; ``__`` stands for a hyphen."""
        for name, value in values.items():
            named = f"[name='{name.replace('__', '-')}']"
            boxes = f"main input{named}:not([type=hidden]), main textarea{named}:not([hidden])"
            boxes += f", main textarea{named} + .lockgate-editor [role=textbox]"
            self.page.fill(boxes, value)

    def day(self, name: str, at: datetime) -> None:
        """Type a day into its three boxes, and the time if the page asks for it."""
        parts = {"day": str(at.day), "month": str(at.month), "year": str(at.year)}
        for part, value in parts.items():
            self.page.fill(f"main [name='{name}-{part}']", value)
        clock = self.page.locator(f"main [name='{name}-time']")
        if clock.count():
            clock.fill(f"{at:%H:%M}")

    def reads(self, text: str) -> None:
        """Wait until the page says this."""
        self.page.locator("main").get_by_text(text).first.wait_for()

    def reload_until(self, text: str | re.Pattern[str], seconds: float = _SECONDS) -> None:
        """Load the page again, as an impatient person does, until it says this."""
        wanted = self.page.locator("main").get_by_text(text).first
        end = datetime.now(UTC) + timedelta(seconds=seconds)
        while not wanted.is_visible():
            if datetime.now(UTC) > end:
                said = self.page.inner_text("main")
                raise AssertionError(f"{self.key}: {self.page.url} never said {text!r}:\n{said}")
            self.page.wait_for_timeout(500)
            self.page.reload()

    # --- looking ------------------------------------------------------------------------------
    def look(self, name: str = "") -> None:
        """Judge the present page on a wide and on a narrow screen, and by every rule of axe."""
        self.page.wait_for_load_state()  # a click returns before the next page is whole
        kept = self.page.viewport_size
        for width in (DESKTOP, PHONE) if kept["width"] == PHONE else (PHONE, DESKTOP):
            self.page.set_viewport_size({"width": width, "height": 800})
            for fault in self.page.evaluate(_LOOK, HEAVIEST):
                self.blame(f"at {width}: {fault}")
            if _PICTURES and name:
                self._picture(f"{self.key} {name} {width}")
        self.page.set_viewport_size(kept)
        stored = self.page.evaluate("Object.keys(localStorage).map(key => key.split(':')[0])")
        # By name, because an identity provider on the same host sets cookies too.
        stored += [one["name"] for one in self.page.context.cookies() if "lockgate" in one["name"]]
        for item in set(stored) - _DECLARED:
            self.blame(f"the cookie notice lacks {item}")
        if self.strict:
            for words in _UNPLAIN.findall(self.page.inner_text("body")):
                self.blame(f"not plain: {words}")
        address = re.sub(r"[a-z]+-\w{20,}|^\w+://[^/]*", "", self.page.url)
        page = (address, self.page.title(), self.page.evaluate(_SHAPE) if self.strict else name)
        if page not in _JUDGED:
            _JUDGED.add(page)
            self.page.evaluate(AXE.read_text())
            for fault in self.page.evaluate(_AXE_RUN):
                self.blame(fault)

    def _picture(self, name: str) -> None:
        path = Path(_PICTURES) / (re.sub(r"[^a-z0-9]+", "-", name.lower()) + ".png")
        if name not in self.seen:
            self.seen.add(name)
            self.page.screenshot(path=path, full_page=True)

    def refuses(self, field_: str, *, says: str) -> None:
        """The page explains what is wrong on top and at the field, and the summary leads there."""
        summary = self.page.locator(".govuk-error-summary")
        summary.wait_for()
        self.look(f"error {field_}")
        assert says in summary.inner_text(), summary.inner_text()
        assert self.page.title().startswith("Error: ")
        summary.locator("a").first.click()
        focused = self.page.evaluate("document.activeElement.id")
        assert focused == field_, f"the summary leads to {focused!r}, not {field_!r}"
        group = self.page.locator(f".govuk-form-group--error:has(#{field_}) .govuk-error-message")
        assert says in group.first.inner_text()


def arrive(browser: Browser, base: str, key: str, known: Any, faults: list[str]) -> Visitor:
    """A person who has just opened a browser of their own; partners and relatives on a phone."""
    small = key.endswith("-partner") or key.startswith("family-")
    context = browser.new_context(
        base_url=base,
        viewport={"width": PHONE if small else DESKTOP, "height": 800},
        accept_downloads=True,
        ignore_https_errors=base.startswith("https://localhost"),  # an authority of its own
    )
    return Visitor(context.new_page(), key, known[key]["password"], known[key]["totp"], faults)
