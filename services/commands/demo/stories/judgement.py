"""What the story's officer and second reader decide where a person must judge."""

import secrets
from collections.abc import Sequence
from typing import Any

from services.commands.demo.stories.client import NotNow, Player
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


def show_undecided(listed: dict[str, Any], relative: str) -> dict[str, Any] | None:
    """Return the choices that show and send on all that is undecided, or None if that is done."""
    show = [
        {"passage": passage["id"], "stops": [stop["id"] for stop in passage["stops"]]}
        for passage in listed["passages"]
        if passage["needs_decision"]
    ]
    if listed["is_sent_on"] and not show:
        return None
    return {"audience": relative, "version": listed["version"], "show": show, "submit": True}


def choose_the_rest(officer: Player, place: str, relative: str) -> int:
    """Show a relative the passages of a record that nobody has decided. Return how many."""
    listed = officer.attempt("GET", f"{place}/passages", params={"audience": relative})
    # A paper has no passages to choose.
    choices = show_undecided(listed.json(), relative) if listed.ok else None
    if choices is None:
        return 0
    officer.api("POST", f"{place}/passages", json=choices)
    return len(choices["show"])


def read_copies(approver: Player, place: str, audiences: Sequence[str]) -> None:
    """Fetch and confirm the copies of those of the audiences who are relatives or the public."""
    to_read = [audience for audience in audiences if audience.startswith(("FAMILY", "PUBLIC"))]
    is_unconfirmed = bool(to_read)
    while is_unconfirmed:
        fetched = approver.api("GET", f"{place}/copies", params={"audience": to_read})
        sent = {"audiences": to_read, "receipt": fetched["receipt"]}
        is_unconfirmed = approver.api("POST", f"{place}/copies", json=sent)["unconfirmed"] > 0


def read_changes(manager: Player, case: str) -> str:
    """Fetch the public's copy and its changes, and return the receipt that publishing needs.

    Raises NotNow while there is no copy, or while it is held.
    """
    preview = manager.attempt("GET", f"/api/v1/cases/{case}/publishing/preview")
    if not preview.ok:
        raise NotNow(preview.text)
    copy = preview.json()
    path = f"/redaction/api/v1/documents/{copy['document']}/public-changes"
    return str(manager.api("GET", path, params={"receipt": copy["receipt"]})["receipt"])
