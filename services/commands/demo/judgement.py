"""What the story's officer and second reader decide where a person must judge."""

from __future__ import annotations

import secrets
from urllib.parse import urlencode

import lxml.html

from services.commands.demo.client import NotNow, Player

_THEIRS = {
    "FAMILY:Father A": ("taken to stay", "safe and well"),
    "FAMILY:Father B": (
        "to hospital by ambulance", "skull fracture", "not consistent", "without a coat",
        "was absent", "Attendance for", "not brought", "on the ward", "visited the ward",
    ),
}  # fmt: skip
"""Words of the sentences that tell a father of himself or of his own child's care."""
_SECRETS = {
    "a call from": "informant",
    "rang about": "informant",
    "taken to stay": "harm",
    "looks after": "disclosure",
}
"""Words of what must stay out of the report too, each with its reason."""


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


def decide_page(approver: Player, document: str, relative: str) -> bool:
    """Take a page's ready answers, but show a father what is his; true if no page is left."""
    path = f"/redaction/documents/{document}/paragraphs?{urlencode({'audience': relative})}"
    theirs = _THEIRS.get(relative, ())
    if 'id="paragraphs"' not in (page := approver.open_page(path)):
        raise NotNow
    if forms := lxml.html.fromstring(page).xpath("//form[@data-waiting]"):
        sent: dict[str, str | list[str]] = dict(forms[0].form_values())
        for paragraph in forms[0].xpath(".//*[@data-key][.//input[@value='out'][@checked]]"):
            [words] = paragraph.xpath(".//p[@id]")
            at = words.get("id").removeprefix("words-")
            parts = paragraph.xpath(".//input[@type='checkbox']")
            said = {one.get("value"): one.label.text_content() for one in parts}
            said = {
                key: " ".join(its.split())
                for key, its in (said or {"": words.text_content()}).items()
            }
            out = [key for key, its in said.items() if not any(one in its for one in theirs)]
            whys = (why for one, why in _SECRETS.items() if any(one in said[key] for key in out))
            sent[f"why-{at}"] = next(whys, "")
            if len(out) < len(said):
                sent |= {f"p-{at}": "in", f"part-{at}": out}
        return "Every paragraph is decided" in approver.send_form(page, forms[0].action, sent)
    return True
