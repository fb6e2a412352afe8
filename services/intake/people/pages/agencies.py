"""The address book. Administrators add agencies; only managers see or change their contacts."""

from dataclasses import replace
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request
from marshmallow import Schema, fields, validate

from services.intake.inspection.sheets import read_sheet
from services.intake.people.handlers import address_book, agency_import, directory
from services.intake.people.handlers.guest_links import Details
from services.intake.people.pages.labels import AGENCY_KINDS
from services.intake.people.ports import Desk
from services.intake.people.records import Agency, AgencyContact, AgencyKind
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.web.access.guard import TargetOf, guarded, may, subject
from shared.web.pages.forms import Form, read_form

_MAX_IMPORT = 2 << 20
_TWIN = "An agency with this name already exists"


class _AgencyForm(Schema):
    name = fields.String(load_default="", validate=validate.Length(1, error="Enter a name"))
    kind = fields.Enum(
        AgencyKind,
        by_value=True,
        required=True,
        error_messages=dict.fromkeys(("required", "unknown"), "Choose a kind"),
    )
    use = fields.String(
        load_default="sometimes", validate=validate.OneOf(("usual", "sometimes", "retired"))
    )


def add_agency_routes(pages: Blueprint, desk: Desk, known: TargetOf) -> None:
    """The list and each agency's page; ``known`` finds the agency in the address."""

    @pages.get("/agencies")
    @guarded(Action.AGENCIES_MANAGE)
    def agencies_page() -> str:
        return _render_list(desk, Form())

    @pages.post("/agencies")
    @guarded(Action.AGENCIES_MANAGE)
    def agencies_send() -> Any:
        return _add_agency(desk)

    @pages.post("/agencies/import")
    @guarded(Action.ADDRESS_BOOK_EDIT, max_body=_MAX_IMPORT)
    def import_agencies() -> Any:
        return _import_sheet(desk)

    @pages.get("/agencies/<agency>")
    @guarded(Action.ADDRESS_BOOK_EDIT, target=known)
    def agency_page(agency: str) -> str:
        return _render_agency(desk, agency, Form())

    @pages.post("/agencies/<agency>")
    @guarded(Action.ADDRESS_BOOK_EDIT, target=known)
    def change_agency(agency: str) -> Any:
        return _change_agency(desk, agency)

    @pages.post("/agencies/<agency>/contacts")
    @guarded(Action.ADDRESS_BOOK_EDIT, target=known)
    def save_contact(agency: str) -> Any:
        return _save_contact(desk, agency)

    @pages.post("/agencies/<agency>/contacts/remove")
    @guarded(Action.ADDRESS_BOOK_EDIT, target=known)
    def remove_contact(agency: str) -> Any:
        with desk.uow_factory() as uow:
            for one in uow.find(AgencyContact, id=request.form.get("remove", ""), agency=agency):
                address_book.remove_contact(one, by=subject().person, uow=uow, desk=desk)
            uow.commit()
        flash("The contact was removed. Stop any link they have on its request's page.", "success")
        return redirect(f"/agencies/{agency}", 303)


def _render_list(desk: Desk, form: Form) -> str:
    edits = may(Action.ADDRESS_BOOK_EDIT)
    with desk.uow_factory() as uow:
        found = sorted(directory.agencies(uow=uow), key=lambda one: not one.active)
        ids = [one.id for one in found]
        return render_template(
            "people/agencies.html",
            agencies=found,
            edits_book=edits,
            contacts=address_book.list_contacts(ids, uow, desk) if edits else {},
            staffed=directory.staffed_agencies(uow=uow),
            form=form,
            errors=form.errors,
            kinds=AGENCY_KINDS,
            kind_names=dict(AGENCY_KINDS),
            token_agencies={one for one in ids if may(Action.TOKENS_MANAGE, Target(agency=one))},
        )


def _render_agency(desk: Desk, agency: str, form: Form) -> str:
    with desk.uow_factory() as uow:
        found = uow.get(Agency, agency)
        contacts = address_book.list_contacts([agency], uow, desk)[agency]
        officers = directory.officers_of(agency, uow=uow)
        people = {*officers, *(one.record.saved_by for one in contacts)}
        names = directory.names_of(people, uow=uow, vault=desk.vault)
    use = "retired" if not found.active else "usual" if found.usual else "sometimes"
    stored = {"name": found.name, "kind": found.kind.value, "use": use}
    return render_template(
        "people/agency.html",
        agency=found,
        contacts=contacts,
        officers=[names[one] for one in officers],
        names=names,
        texts=desk.texter is not None,
        kinds=AGENCY_KINDS,
        form=replace(form, typed={**stored, **form.typed}),
        errors=form.errors,
        back="/agencies",
    )


def _refuse_name(form: Form, error: Invalid | Conflict) -> Form:
    return Form({}, form.typed, {"name": _TWIN if error.code == "agency-exists" else error.message})


def _add_agency(desk: Desk) -> Any:
    form = read_form(_AgencyForm(only=("name", "kind")))
    if not form.ok:
        return _render_list(desk, form), 422
    try:
        with desk.uow_factory() as uow:
            directory.add_agency(**form.values, uow=uow, clock=desk.clock)
            uow.commit()
    except (Invalid, Conflict) as error:
        return _render_list(desk, _refuse_name(form, error)), 422
    flash("The agency was added.", "success")
    return redirect("/agencies", 303)


def _change_agency(desk: Desk, agency: str) -> Any:
    form = read_form(_AgencyForm())
    if not form.ok:
        return _render_agency(desk, agency, form), 422
    try:
        with desk.uow_factory() as uow:
            changed = replace(
                uow.get(Agency, agency),
                name=form.values["name"],
                kind=form.values["kind"],
                usual=form.values["use"] == "usual",
                active=form.values["use"] != "retired",
            )
            address_book.change_agency(changed, by=subject().person, uow=uow, desk=desk)
            uow.commit()
    except (Invalid, Conflict) as error:
        return _render_agency(desk, agency, _refuse_name(form, error)), 422
    flash("The agency was saved.", "success")
    return redirect("/agencies", 303)


def _save_contact(desk: Desk, agency: str) -> Any:
    typed = {name: request.form.get(name, "").strip() for name in ("contact", "email", "mobile")}
    try:
        with desk.uow_factory() as uow:
            who = Details(*typed.values())
            address_book.save_contact(agency, who, by=subject().person, uow=uow, desk=desk)
            uow.commit()
    except Invalid as error:
        field = "contact" if error.code == "name" else error.code
        return _render_agency(desk, agency, Form({}, typed, {field: error.message})), 422
    flash("The contact was saved.", "success")
    return redirect(f"/agencies/{agency}", 303)


def _import_sheet(desk: Desk) -> Any:
    if desk.sandbox is None:
        raise Unavailable("sandbox-unavailable", "Files cannot be read here.")
    chosen, typed = request.files.get("file"), {"rows": request.form.get("rows", "")}
    untrusted = chosen.read() if chosen else typed["rows"].encode()
    if not untrusted.strip() or (chosen and typed["rows"].strip()):
        wrong = {"file": "Either choose a file or paste the cells"}
        return _render_list(desk, Form({}, typed, wrong)), 422
    try:
        rows = agency_import.parse_rows(read_sheet(desk.sandbox, untrusted))
    except Invalid as error:
        return _render_list(
            desk, Form({}, typed, {"file" if chosen else "rows": error.message})
        ), 422
    with desk.uow_factory() as uow:
        count = agency_import.import_rows(rows, by=subject().person, uow=uow, desk=desk)
        uow.commit()
    flash(f"Rows imported: {count}. Rows that already existed: {len(rows) - count}.", "success")
    return redirect("/agencies", 303)
