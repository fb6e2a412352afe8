"""Finding one's way by the case page: its "Next", its task list and its clocks."""

from services.intake.domain.deadlines.clocks import ClockCode
from tests.browser.visitor import Visitor

_STATES = {
    "Not yet started": "waits",
    "In progress": "runs",
    "Due today": "runs",
    "Completed": "done",
}
_DEEPEST = 3
"""No page of a case lies more links back from it."""


def open_case(person: Visitor, reference: str) -> None:
    """From the navigation to the page of a case."""
    person.navigate("Cases")
    person.follow(reference, "case")


def back_to_case(manager: Visitor) -> None:
    """Follow "Back" until the case's page is reached."""
    for _ in range(_DEEPEST):
        if not manager.page.locator("#tasks").count():
            manager.back()
    assert manager.page.locator("#tasks").count(), f"Back leads to {manager.page.url}"


def next_is(manager: Visitor, duty: str) -> None:
    """Go back to the case, and wait until it names this duty as the next."""
    back_to_case(manager)
    manager.reload_until(f"Next: {duty}")
    manager.look(f"next {duty}")
    height = manager.page.evaluate("document.documentElement.scrollHeight")
    if height > 2 * manager.page.viewport_size["height"]:
        manager.blame(f"the case page is longer than two screens: {height} px")


def do_next(manager: Visitor, duty: str) -> None:
    """Follow "Next", once it names this duty."""
    next_is(manager, duty)
    with manager.page.expect_navigation():
        manager.page.locator("main .govuk-inset-text", has_text="Next:").get_by_role("link").click()
    manager.look(duty)


def do_task(person: Visitor, title: str) -> None:
    """Go back to the case, and choose a task of its list."""
    back_to_case(person)
    link = person.page.locator("a", has_text=title)
    folded = person.page.locator("#tasks details:not([open])", has=link)
    if folded.count():
        folded.first.locator("summary").click()
    with person.page.expect_navigation():
        person.page.locator(".govuk-task-list").get_by_role("link", name=title).click()
    person.look(title)


def open_tab(person: Visitor, name: str) -> None:
    """Go to the case's Documents, Deadlines or Record."""
    tabs = person.page.get_by_role("navigation", name="This case")
    if not tabs.count():
        back_to_case(person)
    with person.page.expect_navigation():
        tabs.get_by_role("link", name=name).click()
    person.look(name)


def clocks_are(manager: Visitor, **states: str) -> None:
    """On the case's page of clocks each of these clocks ``waits``, ``runs`` or is ``done``."""
    open_tab(manager, "Deadlines")
    shown = {}
    for key in manager.page.locator("#clocks ~ dl dt").all_inner_texts():
        title, tag = key.splitlines()
        shown[title] = _STATES.get(tag, tag)
    assert {code: shown.get(ClockCode(code).called) for code in states} == states


def returns_are(manager: Visitor, *, running: int, done: int) -> None:
    """So many of the agencies' own clocks run, and so many stopped in time."""
    open_tab(manager, "Documents")
    manager.reads("are in")
    due = manager.page.locator("#requests td[data-label=Due]").all_text_contents()
    found = [sum(words in one for one in due) for words in (" left", "done on time")]
    assert found == [running, done], due
