"""Slips that an officer undoes after the document was sent on.

Each slip is followed at once by ``share``, which takes the document to the father as far as it can.
Other steps may come between that and the Undo.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from shared.domain.ids import new_id
from tests.security.sequences import papers
from tests.security.sequences.case import Case, require
from tests.security.sequences.model import CHILD, NEIGHBOURS

Share = Callable[[Case, str], None]


def _send(case: Case, name: str, op: str, **arguments: object) -> dict[str, Any]:
    """Make a change at the workbench, and return its result."""
    sent = {"changes": [{"key": new_id("key"), "op": op, **arguments}], "workbench": False}
    [result] = case.ask_about(name, "officer", "POST", "/changes", json=sent)["results"]
    require(not result["error"])
    return result


def _undo(case: Case, name: str, slip: str) -> set[str]:
    """Undo a slip in a document that is sent on, and return the codes of the notes."""
    require((name, slip) in case.slips and name in case.list_documents("submitted"))
    result = _send(case, name, **case.slips.pop((name, slip))["undo"][0])
    return {note["code"] for note in result.get("notes", ())}


def _open_for_slip(case: Case, name: str, slip: str) -> None:
    """Require that a slip can be made in a document, and have that sent back if it is sent on."""
    require((name,) in offer_slips(slip, case))
    if name in case.list_documents("submitted"):
        case.ask_about(name, "approver", "DELETE", "/submission")


def keep_and_share(share: Share, case: Case, name: str) -> None:
    """The officer keeps the child's name by mistake."""
    _open_for_slip(case, name, "keep")
    marks = case.find_marks(name, papers.CHILD_NAME)
    result = _send(case, name, "decide", marks=marks, state="rejected")
    if result["undo"]:  # It may have been kept already.
        case.slips[name, "keep"] = result
    share(case, name)


def undo_keep(case: Case, name: str) -> None:
    """The Undo hides more, so the copies that show the name must close at once."""
    if "decided-since" in _undo(case, name, "keep"):
        return
    approvals = case.model.documents[name].approvals
    for recipient, approval in approvals.items():
        approvals[recipient] = replace(approval, reasons_for=approval.reasons_for - {CHILD})


def take_out_and_share(share: Share, case: Case, name: str) -> None:
    """The officer takes a document's first marked word out by mistake."""
    _open_for_slip(case, name, "take-out")
    mark = f"{name}1"
    words = {"words": papers.spell(mark)}
    [hit] = case.ask_about(name, "officer", "POST", "/search", json=words)["hits"]
    result = _send(case, name, "select", **{key: hit[key] for key in ("item", "start", "end")})
    case.model.documents[name].taken_out.add(mark)
    if result["undo"]:  # It may have been taken out already, as in the whole case.
        case.slips[name, "take-out"] = result
    share(case, name)


def undo_take_out(case: Case, name: str) -> None:
    """The Undo shows more, so nobody reads the word until the document is approved again."""
    _undo(case, name, "take-out")
    document, mark = case.model.documents[name], f"{name}1"
    document.taken_out.discard(mark)
    for approval in document.approvals.values():
        approval.lapsed[mark] = "undone and not approved since"


def mistake_for_father(share: Share, case: Case, name: str, mark: str) -> None:
    """The officer says in the table that a neighbour is the father, shares a letter, and undoes it.

    The model is told nothing of the mistake, so after this step no copy may show it.
    """
    require(mark in case.model.documents[name].file.marks)
    path = f"/cases/{case.id}/table"
    rows = [
        row
        for row in case.ask("officer", "GET", path)
        if any(mark in papers.find_in_text(form["text"]) for form in row["forms"])
    ]
    require(rows and rows[0]["state"] != "kept")
    key, row = new_id("key"), rows[0]
    names = [form["id"] for form in row["forms"]]
    said = {"op": "identify", "row": row["id"], "version": row["version"], "names": names}
    case.ask("officer", "POST", f"{path}/changes", json={"key": key, "person": "Father", **said})
    share(case, name)
    undo = {"key": new_id("key"), "op": "undo", "change": key}
    case.ask("officer", "POST", f"{path}/changes", json=undo)


def offer_slips(slip: str, case: Case) -> list[tuple[str, ...]]:
    """Return the documents that have the words for this slip, and no such slip to undo."""
    offered: list[tuple[str, ...]] = []
    for name in case.list_documents("proposed", "submitted"):
        document = case.model.documents[name]
        mark = CHILD if slip == "keep" else f"{name}1"
        if mark in document.file.marks - document.taken_out and (name, slip) not in case.slips:
            offered.append((name,))
    return offered


def offer_undos(slip: str, case: Case) -> list[tuple[str, ...]]:
    """Return the documents that have this slip, and those in which it can be made first."""
    return [*offer_slips(slip, case), *((name,) for name, made in case.slips if made == slip)]


def offer_mistakes(case: Case) -> list[tuple[str, ...]]:
    """Return each letter under review with each of its neighbours."""
    return [
        (name, mark)
        for name in case.list_documents("proposed", "submitted")
        for mark in NEIGHBOURS
        if mark in case.model.documents[name].file.marks
    ]
