"""The table of a case: one row at a time is decided by an officer and confirmed by a second reader.

It is plain forms. ``case_table.js`` adds the keys, and sends them without loading the page again.
"""

from collections.abc import Sequence
from functools import partial
from typing import Any

from flask import Blueprint, Response, redirect, render_template, request, url_for
from marshmallow import Schema
from werkzeug.wrappers import Response as Redirect

from services.redaction.domain.case_table.rows import KEEP_REASONS, Row, RowState, Section
from services.redaction.domain.case_table.terms import Owner
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.pictures import PICTURE
from services.redaction.domain.register.entries import EntryKind
from services.redaction.domain.register_changes.rows import ROLES
from services.redaction.engine.names.misfits import select_beside
from services.redaction.handlers.deciding.case_table.changes import list_candidates
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.reading.detection.longer_names import (
    is_full_name,
    load_misfits,
)
from services.redaction.handlers.rules.case_table.following import find_marks
from services.redaction.handlers.rules.names.answers import is_one_question
from services.redaction.handlers.rules.role_changes import get_entry_role
from services.redaction.web.case_table.api import TableChangeSchema, TableConfirmationSchema
from services.redaction.web.case_table.contents import (
    Table,
    change_table,
    draw_picture,
    is_table_behind,
    open_roles,
    open_table,
    open_word_list,
    show_places,
)
from services.redaction.web.case_table.place import read_table_place
from services.redaction.web.case_table.waiting import waits_for_me
from services.redaction.web.desk import Desk
from services.redaction.web.named import KINDS_OF_FINDING, documents_named
from services.redaction.web.undone import describe_undo
from services.redaction.web.withdrawing import ask_if_withdrawing
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.vault import Actor
from shared.web.access.guard import get_case_target, guarded, identity, may
from shared.web.pages.forms import Form, read_form

ROWS_SHOWN = 25
_MOST_TOGETHER = 50
SECTIONS = {
    Section.PEOPLE: "People",
    Section.PLACES: "Places",
    Section.BODIES: "Schools and other bodies",
    Section.NUMBERS: "Numbers and contacts",
    Section.DETAILS: "Other details",
    Section.PICTURES: "Repeated pictures",
}
_DONE = {
    "take-out": "The last row is redacted everywhere.",
    "hide": "The last row is hidden from everybody.",
    "keep": "The last row will be kept once the second reader agrees.",
    "label": "The last row is redacted everywhere, with its label and role.",
    "merge": "The two rows are one now.",
    "identify": "Those places have that person's label now.",
    "split": "They have a row each now.",
    "agree": "The last row is confirmed.",
    "agree-take-outs": "The redactions are confirmed.",
    "disagree": "The last row is redacted, and goes back to the officer.",
}
_STAYS = frozenset({"split", "undo"})
_FIELDS = {
    "label-identifies": "role", "label-given-up": "label", "label-fixed": "label",
    "labels-into": "into", "labels-names": "forms", "row-forms": "forms",
    "candidate-unknown": "person", "person-forms": "names",
}  # fmt: skip
Answer = Redirect | tuple[str, int]


def add(pages: Blueprint, desk: Desk) -> None:
    """The table's two forms and its pictures; ``people`` has its address."""

    @pages.post("/cases/<case>/table/changes")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    def decide_row(case: str) -> Answer:
        return _change(desk, case, TableChangeSchema())

    @pages.post("/cases/<case>/table/confirmations")
    @guarded(Action.REDACTION_APPROVE, get_case_target)
    def confirm_row(case: str) -> Answer:
        return _change(desk, case, TableConfirmationSchema())

    @pages.get("/items/<item>/picture.png")
    @guarded(Action.REDACTION_SEE, lambda args: desk.item_target(args["item"]))
    def spot_image(item: str) -> Response:
        return Response(
            draw_picture(desk, item, request.args.get("spot", "")), mimetype="image/png"
        )


def _change(desk: Desk, case: str, schema: Schema) -> Answer:
    form = read_form(schema)
    place = read_table_place(desk, case)
    if form.ok:
        try:
            change_table(desk, case, form.values)
        except (Conflict, Invalid, Refused) as error:
            ask_if_withdrawing(
                error, url_for("redaction.people_page", case=case, row=form.values["row"], **place)
            )
            form = Form({}, form.typed, {_FIELDS.get(error.code, ""): error.message})
    if not form.ok:
        return show_table(desk, case, form), 422
    op, row = form.values["op"], form.values["row"]
    where: dict[str, Any] = {"did": op, "row": row if op in _STAYS else request.args.get("next")}
    if op == "undo":
        where["undone"] = form.values["key"]
    else:
        where |= {"change": form.values["key"], "was": row}
    return redirect(url_for("redaction.people_page", case=case, **where, **place), 303)


def show_table(desk: Desk, case: str, form: Form) -> str:
    """The page, at the row that is asked for or else the first that waits for this person."""
    table, me, target = open_table(desk, case), identity().actor, Target(case=case)
    decides, confirms = may(Action.REDACTION_DECIDE, target), may(Action.REDACTION_APPROVE, target)
    place = read_table_place(desk, case)
    rows = [row for row in table.rows if place["section"] in {None, row.section}]
    to_confirm = [row for row in rows if waits_for_me(table, row, decides=False, confirms=confirms)]
    together = _select_together(to_confirm)
    one_by_one = {row.id for row in to_confirm} - {row.id for row in together}
    waiting = {
        row.id: row
        for row in rows
        if row.id in one_by_one or (decides and table.waits_for_officer(row))
    }
    row = table.find(form.typed.get("row") or request.args.get("row", ""))
    if row not in rows:
        row = None if together else next(iter(waiting.values()), None)
    at = rows.index(row) if row else 0
    first = at - at % ROWS_SHOWN
    shown = rows[first : first + ROWS_SHOWN]
    roles = open_roles(desk, case, shown)
    others = (*rows[at + 1 :], *rows[:at]) if row else rows
    later = (other.id for other in others if other.id in waiting)
    return render_template(
        "redaction/table.html",
        record=table.case.record,
        asked=place,
        sections=SECTIONS,
        words_left=sum(word.is_likely for word in open_word_list(desk, case)[0]),
        kinds=KINDS_OF_FINDING | {PICTURE: "Repeated picture"},
        rows=[table.describe(one) | {"role": roles.get(one.id, "")} for one in shown],
        behind=is_table_behind(desk, case),
        first=first,
        total=len(rows),
        to_decide=sum(map(table.waits_for_officer, table.rows)),
        to_confirm=sum(map(table.waits_for_second_reader, table.rows)),
        together=[] if row else _describe_together(desk, table, together),
        together_count=len(together),
        steps={
            "next": next(later, None),
            "before": rows[at - 1].id if at else None,
            "after": rows[at + 1].id if at + 1 < len(rows) else None,
            "earlier": rows[first - ROWS_SHOWN].id if first else None,
            "further": next((one.id for one in rows[first + ROWS_SHOWN :]), None),
        },
        chosen=row and _describe_choices(desk, table, row, roles.get(row.id, "")),
        decides=decides,
        confirms=confirms and row and row.state is not RowState.OPEN and me not in row.authors,
        reasons=KEEP_REASONS,
        done=_DONE.get(request.args.get("did", ""), ""),
        undone=describe_undo(desk, case),
        key=new_id("change"),
        form=form,
        errors=form.errors,
    )


def _select_together(to_confirm: Sequence[Row]) -> list[Row]:
    """Return the rows that are confirmed with one press. A single row has its own card."""
    plain = [row for row in to_confirm if row.is_plain_take_out]
    return plain if len(plain) > 1 else []


def _describe_together(desk: Desk, table: Table, rows: Sequence[Row]) -> list[dict[str, Any]]:
    """Return the first of those rows, each with the role that confirming it puts in the key."""
    return [
        table.describe(row) | {"key_role": _describe_entry_role(desk, table, row)}
        for row in rows[:_MOST_TOGETHER]
    ]


def _describe_choices(desk: Desk, table: Table, row: Row, role: str) -> dict[str, Any]:
    """The chosen row with all that can be done to it."""
    shown, own_label = table.describe(row), row.key.owner is Owner.LABEL
    others = _list_others(table.rows, row) if own_label else {}
    forms: dict[str, list[str]] = {}
    for one in shown["forms"]:
        forms.setdefault(one["id"], []).append(one["text"])
    return shown | {
        "role": role,
        "key_role": role or _describe_entry_role(desk, table, row),
        **show_places(desk, table, row),
        "for_public": table.is_for_public(row),
        "own_label": own_label,
        "is_kind": row.key.owner is Owner.KIND,
        "is_person": row.category in PEOPLE,
        "everybody": list(table.name_everybody().items()),
        "asked_in": _list_asking(desk, table, row),
        "answers_for_case": _list_answers_for_case(desk, table, row),
        "names": [(one.id, "; ".join(one.written)) for one in row.terms if one.category in PEOPLE],
        "can_split": own_label and len({one.form for one in row.terms if not one.registered}) > 1,
        "terms": [(key, "; ".join(texts)) for key, texts in forms.items()],
        "others": sorted(others.values(), key=lambda one: one[1]),
        "may_be": [others[one] for one in table.may_be.get(row.label, ()) if one in others],
    }


def _list_answers_for_case(desk: Desk, table: Table, row: Row) -> list[tuple[str, str]]:
    """Return the answers to "Who is this?", if one of them holds for all places of a row."""
    if not table.rules or not row.list_unanswered():
        return []
    register = table.rules.register
    people = [entry.label for entry in register.entries if entry.kind is EntryKind.PERSON]
    names = [written for term in row.terms for written in term.written]
    if not all(map(is_full_name, names)):
        return []
    with desk.units() as uow:
        if not all(is_one_question(name, people, register) for name in names):
            marks = [mark for _group, mark in find_marks(row.list_unanswered(), uow)]
            read = partial(open_text, vault=desk.vault, actor=Actor(identity().actor, "review"))
            misfits = load_misfits(marks, register, uow, read)
            if not any(select_beside(misfits, mark) for mark in marks):
                return []
        candidates = list_candidates(row, register, table.case.terms.labeller, uow)
    everybody = table.name_everybody()
    likeliest = {label: everybody.get(label, f"{label} (somebody else)") for label in candidates}
    return list((likeliest | everybody).items())


def _list_asking(desk: Desk, table: Table, row: Row) -> dict[str, str]:
    """By id, what the documents are called in which nobody has said whom a row means."""
    asking = sorted({table.case.files[one.key.item][0].id for one in row.list_unanswered()})
    called = documents_named(desk, table.case.record.id) if asking else {}
    return {one: called[one] for one in asking}


def _describe_entry_role(desk: Desk, table: Table, row: Row) -> str:
    """What the key says of a registered person who was given no role."""
    if row.key.owner is not Owner.ENTRY:
        return ""
    register = table.rules.register if table.rules else desk.open_register(table.case.record)
    return ROLES.get(get_entry_role(row, register), "")


def _list_others(rows: Sequence[Row], row: Row) -> dict[str, tuple[str, str]]:
    """By label, the id and name of each row that this one can be merged into."""
    return {
        one.label: (one.id, f"{name} ({one.label})")
        for one in rows
        if one.key.owner is Owner.LABEL
        and one.label != row.label
        and one.state is not RowState.KEPT
        and (one.category in PEOPLE) == (row.category in PEOPLE)
        for name in [max((text for term in one.terms for text in term.written), key=len)]
    }
