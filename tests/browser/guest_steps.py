"""Getting in with a link and a code that the manager reads out."""

from tests.browser.visitor import Visitor


def invite_officer(manager: Visitor, name: str, address: str) -> None:
    """From the page of a request, send its link to somebody without an account."""
    manager.follow("Send a link to somebody without an account")
    manager.fill(name=name, email=address)
    manager.press("Make the link")
    manager.reads("We are emailing it to them")


def invite_relative(manager: Visitor, label: str, name: str, address: str) -> None:
    """Make the link of a relative who is on the register."""
    manager.follow("Invite a family member")
    manager.page.select_option("#label", label)
    manager.fill(name=name, email=address)
    manager.press("Make the link")
    manager.reads("We email it to them when there is something to read")


def come_in(guest: Visitor, link: str, manager: Visitor) -> None:
    """The guest asks to be rung; the manager, on that guest's page, reads out a code."""
    guest.page.goto(link)
    guest.look("link")
    guest.press("Ask them to ring me")
    guest.look("code")
    manager.press("Show a code to read out")
    guest.fill(code=manager.page.inner_text("#code"))
    guest.press("Continue")
