"""What officers and the second reader decide for the whole case, in its table or on a page.

The model is told of the neighbours whose names the row showed.
"""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

from shared.domain.ids import new_id
from tests.security.sequences import papers
from tests.security.sequences.case import Case, Refusal, require
from tests.security.sequences.model import NEIGHBOURS, Decision

_Row = dict[str, Any]


def _list_marks(row: _Row) -> list[str]:
    return sorted(papers.find_in_text(" ".join(one["text"] for one in row["forms"])))


def _find_row(case: Case, mark: str) -> _Row:
    rows = case.ask("officer", "GET", f"/cases/{case.id}/table")
    found = [one for one in rows if mark in _list_marks(one)]
    require(found)
    return found[0]


def _send(case: Case, person: str, op: str, row: _Row | None = None, **more: str) -> str:
    """One change to the row as it was shown; its key."""
    sent = {"key": new_id("key"), "op": op, **more}
    sent |= {"row": row["id"], "version": row["version"]} if row else {}
    path = "confirmations" if person == "approver" else "changes"
    case.ask(person, "POST", f"/cases/{case.id}/table/{path}", json=sent)
    return sent["key"]


def _offer_undo(case: Case, made: dict[str, Decision], send: Callable[[], object]) -> None:
    def take_back() -> None:
        require(all(case.model.decisions[mark] is one for mark, one in made.items()))
        send()
        case.model.undo(made)

    if made:
        case.undos["officer"] = take_back


def _decide(case: Case, op: str, row: _Row, **more: str) -> None:
    key = _send(case, "officer", op, row, **more)
    made = case.model.decide(_list_marks(row), keep=op == "keep")
    _offer_undo(case, made, partial(_send, case, "officer", "undo", change=key))


def take_out_row(case: Case, mark: str) -> None:
    """The officer takes a neighbour out of the whole case."""
    _decide(case, "take-out", _find_row(case, mark))


def keep_row(case: Case, mark: str) -> None:
    """The officer asks to keep a neighbour in the whole case."""
    _decide(case, "keep", _find_row(case, mark))


def relabel(case: Case, mark: str) -> None:
    """The officer takes a neighbour out under a new label, with a role."""
    label = f"Lodger {case.exchange.clock.now():%H%M%S}"
    row = _find_row(case, mark)
    _decide(case, "label", row, label=label, role="a lodger")
    case.model.drop_names(_list_marks(row))


def merge(case: Case, mark: str) -> None:
    """The officer takes a neighbour out as being the other one, who is not kept."""
    row, into = (_find_row(case, one) for one in (mark, *({*NEIGHBOURS} - {mark})))
    require(row["label"] not in {"", into["label"]} and into["label"] and into["state"] != "kept")
    _decide(case, "merge", row, into=into["id"])
    case.model.drop_names(NEIGHBOURS)


def hide_row(case: Case, mark: str) -> None:
    """The officer presses "Hide from everybody" on a neighbour."""
    row = _find_row(case, mark)
    marks = set(_list_marks(row))
    require(not marks <= case.model.out_everywhere)
    _decide(case, "hide", row)
    case.model.out_everywhere |= marks
    case.model.note_secret()


def decide_at_once(case: Case, mark: str, op: str) -> None:
    """Two officers decide a row in opposite ways from the same version. The first stands."""
    row = _find_row(case, mark)
    require(row["state"] != {"keep": "kept", "take-out": "taken-out"}[op])
    _decide(case, op, row)
    with suppress(Refusal):
        _send(case, "colleague", "take-out" if op == "keep" else "keep", row)


def _confirm(case: Case, mark: str, op: str) -> None:
    row, model = _find_row(case, mark), case.model
    marks = _list_marks(row)
    shown = str(case.ask("approver", "GET", f"/cases/{case.id}/table/rows/{row['id']}"))
    key = _send(case, "approver", op, row, reason="identifies-nobody")
    sentences = (p for one in model.documents.values() for p in one.file.passages)
    model.shown |= {one for one in sentences if one.mark in marks and papers.is_quoted(one, shown)}
    said = {one: one.agreed for m in marks if (one := model.decisions.get(m))}
    for decision in said:
        decision.agreed = op == "agree"
    ended = [
        (one, m, one.kept.pop(m))
        for one in model.documents.values()
        for m in marks
        if op == "disagree" and m in one.kept and not (one.withdrawn or one.replaced)
    ]

    def take_back() -> None:
        _send(case, "approver", "undo", change=key)
        for decision, before in said.items():
            decision.agreed = before
        for document, kept, for_case in ended:
            document.kept[kept] = for_case

    case.undos["approver"] = take_back


def agree(case: Case, mark: str) -> None:
    """The second reader agrees with the row as it stands."""
    _confirm(case, mark, "agree")


def disagree(case: Case, mark: str) -> None:
    """The second reader disagrees with it, perhaps after agreeing."""
    _confirm(case, mark, "disagree")


def decide_on_page(case: Case, name: str, mark: str, op: str, scope: str) -> None:
    """The officer decides a neighbour in an open letter, for the ``case`` or only ``here``."""
    require(name in case.list_documents("proposed"))
    document, keep = case.model.documents[name], op == "keep"
    require(mark in document.file.marks)
    marks = case.find_marks(name, papers.spell(mark))
    state = "rejected" if keep else "accepted"
    key = case.change(name, "decide", marks=marks, state=state, scope=scope)
    case.undos.pop("officer", None)
    if scope == "case":
        made = case.model.decide([mark], keep=keep)
        _offer_undo(case, made, partial(_undo_on_page, case, name, key))
    elif not keep:
        document.out_here.add(mark)
    if keep:
        document.out_here.discard(mark)
        document.kept[mark] = scope == "case"


def _undo_on_page(case: Case, name: str, key: str) -> None:
    require(name in case.list_documents("proposed", "submitted"))
    case.change(name, "undo", change=key)


def undo(case: Case, person: str) -> None:
    """Somebody takes back their last change for the whole case."""
    require(person in case.undos)
    case.undos.pop(person)()
