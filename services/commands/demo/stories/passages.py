"""How the story's officer chooses each father's passages, on the screen that people use."""

from collections.abc import Collection, Mapping
from typing import Any
from urllib.parse import urlencode

import lxml.html

from services.commands.demo.stories.client import NotNow, Player

_HEADINGS = "Details of contact"
WITH_THE_SCHOOL = {
    "FAMILY:Father A": (_HEADINGS, "breakfast", "staying with"),
    "FAMILY:Father B": (_HEADINGS, "school reports", "free school meals"),
}
"""Words of what records a father's own contact with the school, and of its table's headings.

The demo gives him no more. A partnership would share no police record during an investigation.
"""
THEIRS = WITH_THE_SCHOOL | {
    "FAMILY:Father A": ("taken to stay", "safe and well", *WITH_THE_SCHOOL["FAMILY:Father A"])
}
"""The same with two sentences of the police's PDF, for a story that is to try more of Lockgate."""
FOR_PROFESSIONALS = ("Intelligence note", "not consistent", "skull fracture", "on the stairs")
"""Words of police intelligence, a medical opinion and a suspect's account. No parent gets them."""
SECRETS = {"a call from": "informant", "rang about": "informant", "looks after": "disclosure"}
"""Words of what no relative may read, and no report may retell, each with its reason."""


class Screen:
    """A page with a relative's passages, as somebody has it open.

    Raises NotNow if another page comes, as it does while Lockgate starts again.
    """

    def __init__(self, person: Player, address: str) -> None:
        self._person = person
        self.open(address)

    def open(self, address: str) -> None:
        """Follow a link."""
        self._show(self._person.open_page(address))
        if not self.find("//form[@id='record']"):
            raise NotNow("the passages did not open")

    def find(self, path: str) -> list[Any]:
        """Return the elements at an XPath."""
        return list(self._page.xpath(path))

    def press(self, button: str, **fields: str | list[str]) -> None:
        """Press the button with this value. Raises NotNow if the page refuses."""
        [form] = self.find("//form[@id='record']")
        pages = {"copy-page": form.xpath(".//*[@name='copy-page']/@value")}  # There may be several.
        sent = {**dict(form.form_values()), **pages, **fields, "do": button}
        self._show(self._person.send_form(self._html, form.action, sent))
        if problems := self.find("//*[@id='problem']/p"):
            raise NotNow(_read(problems[0]))

    def _show(self, html: str) -> None:
        self._html = html
        self._page = lxml.html.fromstring(html)


def _read(element: Any) -> str:
    return " ".join(" ".join(element.itertext()).split())


def _has_any(text: str, phrases: Collection[str]) -> bool:
    return any(phrase in text for phrase in phrases)


def make_address(document: str, page: str, relative: str) -> str:
    """Return the address of one of a document's pages for a relative."""
    return f"/redaction/documents/{document}/{page}?{urlencode({'audience': relative})}"


def choose_passages(
    officer: Player, document: str, relative: str, theirs: Mapping[str, Collection[str]] = THEIRS
) -> bool:
    """Mark a record's secrets, show a father what is his, and send that to the second reader.

    Return whether anything is his. It can be begun again after an interruption.
    """
    screen = Screen(officer, make_address(document, "passages", relative))
    if screen.find("//*[@class='record-send'][contains(., 'were sent on')]"):
        return _shows_anything(screen)
    while earlier := screen.find("//a[@data-key='PageUp']/@href"):
        screen.open(earlier[0])
    while True:
        later = screen.find("//a[@data-key='PageDown']/@href")
        for link in screen.find("//a[@data-passage][contains(@class, 'is-undecided')]"):
            _decide_passage(screen, link, theirs.get(relative, ()))
        if not later:
            break
        screen.open(later[0])
    shows_anything = _shows_anything(screen)
    screen.press("submit")
    return shows_anything


def _shows_anything(screen: Screen) -> bool:
    [progress] = screen.find("//*[@id='progress']")
    return not _read(progress).startswith("0 shown")


def _decide_passage(screen: Screen, link: Any, theirs: Collection[str]) -> None:
    """Decide the passage that a link leads to. One that is passed over is left out."""
    words = link.get("aria-label") or _read(link)
    reasons = [reason for phrase, reason in SECRETS.items() if phrase in words]
    if not reasons and not _has_any(words, theirs):
        return
    if screen.find("//input[@name='at']/@value") != [link.get("data-passage")]:
        screen.open(link.get("href"))
    if reasons:
        screen.press(f"secret:{reasons[0]}")
        return

    parts = screen.find("//input[@name='part']")
    his_parts = [part.get("value") for part in parts if _has_any(_read(part.label), theirs)]
    # A row is shown whole, so that it keeps its date.
    is_row = bool(link.find_class("record-line--row"))
    if len(his_parts) < len(parts) and not is_row:
        screen.press("show-parts", part=his_parts)
    elif buttons := screen.find("//button[@data-shows]/@value"):
        screen.press(buttons[0])
