"""Both readers at the page of one of the partnership's own papers."""

from collections.abc import Iterable

from tests.browser.visitor import Visitor


def is_open(person: Visitor) -> bool:
    """Whether somebody is on that page."""
    return bool(person.page.locator("form#paper").count())


def pass_line(officer: Visitor, words: str) -> None:
    """Pass the line about these words, if there is one."""
    heading = officer.page.locator("h3", has_text=words)
    for choice in officer.page.locator("[data-line]", has=heading).locator("[value=pass]").all():
        choice.check()


def check(officer: Visitor, passed: Iterable[str] = ()) -> None:
    """Pass these words and the days that may be coming, take every other offer, and send it on."""
    for words in passed:
        pass_line(officer, words)
    coming = officer.page.locator("[data-line]", has_text="in the future or has no year")
    for choice in coming.locator("[value=pass]").all():
        choice.check()
    if officer.page.locator("[value=offers]").count():
        officer.press("Save and accept the remaining suggestions")
    officer.press("Send to the second reader")
    officer.reads("was sent to the second reader")


def agree(approver: Visitor, recipient: str) -> None:
    """Approve it for this recipient, and for those that its page has ticked."""
    approver.page.locator(f"[name=audience][value='{recipient}']").check()
    approver.press("Update this page for these recipients")
    for box in approver.page.locator(
        "#rare-facts, #secrets-read, [value=needed-for-learning]"
    ).all():
        box.check()
    approver.look("a paper to agree to")
    approver.press("Agree and approve")
    approver.reads("was approved.")
