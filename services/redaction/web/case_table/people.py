"""The address of a case's table, and putting somebody from it on the register."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from marshmallow import Schema, fields, validate
from werkzeug.wrappers import Response as Redirect

from services.redaction.domain.names.strangers import Stranger, next_label
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.handlers.deciding.names import relabelling
from services.redaction.handlers.deciding.names.strangers import (
    stranger_of,
    with_names,
    with_stranger,
)
from services.redaction.web import withdrawing
from services.redaction.web.case_table import page as table
from services.redaction.web.case_table.place import link_after_answer, link_to_row, read_way_back
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named
from services.redaction.web.register.page import ROLES, entry_error
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import get_case_target, guarded, identity, may
from shared.web.pages.forms import Form, read_form

_REGISTERED = "entry:"
_DONE = {
    "join": "They now have the same label.",
    "part": "They now have separate labels.",
    "dismiss": (
        "Saved as not a person. Undecided mentions will be kept once the second reader agrees."
    ),
    "restore": "Listed as a person again.",
}
_FIELD = {"join": "into", "part": "parted"}


class StrangerSchema(Schema):
    """One of them as a new entry: label, role, and the names that are theirs."""

    stranger = fields.String(required=True)
    version = fields.Integer(required=True)
    label = fields.String(
        required=True,
        validate=validate.Length(1, 40, error="Enter a label of up to 40 characters"),
    )
    role = fields.String(load_default="")
    names = fields.List(
        fields.String(),
        required=True,
        validate=validate.Length(min=1, error="Choose at least one name"),
    )


class RelabelSchema(Schema):
    """What is said of one of them: whom they are the same as, or which names are another's."""

    stranger = fields.String(required=True)
    version = fields.Integer(required=True)
    change = fields.String(required=True, validate=validate.OneOf(list(_DONE)))
    into = fields.String(load_default="")
    parted = fields.List(fields.String(), load_default=[])


def add(pages: Blueprint, desk: Desk) -> None:
    """The routes of both pages."""
    table.add(pages, desk)

    @pages.get("/cases/<case>/people")
    @guarded(Action.REDACTION_SEE, get_case_target)
    def people_page(case: str) -> str:
        return _page(desk, case, Form())

    @pages.post("/cases/<case>/people")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    def add_person(case: str) -> Redirect | tuple[str, int]:
        form = read_form(StrangerSchema())
        if form.ok:
            form = _add(desk, case, form)
        if not form.ok:
            return _page(desk, case, form), 422
        return _done(
            desk, case, "Added to the register. Lockgate is checking every document against it."
        )

    @pages.post("/cases/<case>/labels")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    def relabel_person(case: str) -> Redirect | tuple[str, int]:
        form = read_form(RelabelSchema())
        if form.ok:
            try:
                _relabel(desk, case, form.values)
            except (Conflict, Invalid) as error:
                withdrawing.ask_if_withdrawing(error, url_for("redaction.people_page", case=case))
                form = Form({}, form.typed, {_FIELD.get(form.values["change"], ""): error.message})
        if not form.ok:
            return _page(desk, case, form), 422
        return _done(desk, case, _DONE[form.values["change"]])


def _done(desk: Desk, case: str, words: str) -> Redirect:
    flash(words, "success")
    return redirect(link_after_answer(desk, case, is_row_done=True), 303)


def _add(desk: Desk, case: str, form: Form) -> Form:
    """The form again, with what the register would not take as its error."""
    values = form.values
    try:
        text = with_stranger(
            desk.register(case)[1],
            stranger_of(desk.strangers(case), values["stranger"]),
            label=values["label"],
            role=values["role"],
            names=values["names"],
        )
        withdrawing.save_register(desk, case, text, values["version"])
    except (Conflict, Invalid) as error:
        return Form({}, form.typed, {"label": entry_error(error)[1]})
    return form


def _relabel(desk: Desk, case: str, values: Any) -> None:
    found, into = desk.strangers(case), values["into"]
    if values["change"] == "join" and into.startswith(_REGISTERED):
        one = stranger_of(found, values["stranger"])
        text = with_names(desk.register(case)[1], into.removeprefix(_REGISTERED), one)
        withdrawing.save_register(desk, case, text, values["version"])
        return
    change = relabelling.said(found, values["stranger"], values["change"], into, values["parted"])
    relabelling.commit_relabelling(
        case,
        change,
        person=identity().actor,
        units=desk.units,
        vault=desk.vault,
        clock=desk.clock,
        shown_copies=withdrawing.read_shown_copies() if withdrawing.asking() else None,
    )


def _offered(one: Stranger, register: Register) -> str:
    """The label that they have, unless an entry has it too."""
    taken = any(entry.label.casefold() == one.label.casefold() for entry in register.entries)
    return next_label(register, one.base) if taken else one.label


def _page(desk: Desk, case: str, form: Form) -> str:
    chosen = form.typed.get("stranger") or request.args.get("person")
    label = request.args.get("label")
    decides = may(Action.REDACTION_DECIDE, Target(case=case))
    found = desk.strangers(case) if decides and (chosen or label) else []
    one = next((one for one in found if one.id == chosen or one.label == label), None)
    if one is None:
        return table.show_table(desk, case, Form({}, {}, form.errors))
    record, register = desk.register(case)
    called = documents_named(desk, case)
    registered = [
        (_REGISTERED + entry.label, entry.label)
        for entry in register.entries
        if entry.kind is EntryKind.PERSON
    ]
    offered = {
        "label": _offered(one, register),
        "names": one.names,
        "role": "professional" if one.staff else "other",
    }
    adding = "label" in request.form
    return render_template(
        "redaction/person.html",
        record=record,
        one=one,
        others=[("", "Choose a person"), *registered],
        called=called,
        roles=[role for role in ROLES if role[0]],
        way_back=read_way_back(desk, case),
        row_address=link_to_row(desk, case),
        form=Form({}, form.typed if adding else {**form.typed, **offered}, form.errors),
        errors=form.errors,
    )
