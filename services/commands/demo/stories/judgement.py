"""What the story's officer and second reader decide where a person must judge."""

import secrets

from services.commands.demo.stories.client import Player
from services.commands.demo.stories.passages import Screen, make_address


def say_who_is_meant(officer: Player, place: str) -> None:
    """Answer "Who is this?". In these records a shared name always means the parent."""
    for mark in officer.api("GET", f"{place}/workbench")["marks"]:
        parents = [
            one for one in mark.get("candidates", ()) if one.startswith(("Mother", "Father"))
        ]
        if mark["state"] == "open" and len(parents) == 1:
            change = {"key": secrets.token_hex(8), "op": "identify", "entry": parents[0]}
            changes = [change | {"marks": {mark["id"]: "open"}}]
            officer.api("POST", f"{place}/changes", json={"changes": changes, "workbench": False})


def redact_the_rest(officer: Player, place: str) -> None:
    """Accept all that is open. A paper's coming days each need an answer, and are reworded too."""
    officer.api("POST", f"{place}/decisions/rest")
    marks = officer.api("GET", place)["proposals"]
    if coming := [mark["id"] for mark in marks if mark["state"] == "open"]:
        officer.api("POST", f"{place}/decisions", json={"proposals": coming, "state": "accepted"})


def decide_page(approver: Player, document: str, relative: str) -> bool:
    """Confirm the next page that an officer chose for a relative. Return whether none is left.

    Confirming the last page approves the copy, unless there is a question to answer first.
    """
    screen = Screen(approver, make_address(document, "passages/check", relative))
    buttons = screen.find("//button[@data-confirms]")
    if not buttons:
        return True
    is_last = "approve" in buttons[0].text_content()
    screen.press("confirm")
    return is_last
