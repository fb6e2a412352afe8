"""The case identity register on screen: a list, a form for one entry, and imports."""

import json
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from marshmallow import Schema, fields, validate
from werkzeug.wrappers import Response

from services.redaction.domain.names.labels import Telling, telling_labels
from services.redaction.domain.recipients.policy import DATE_STYLES, PACK_READERS, date_style
from services.redaction.domain.recipients.relative_names import (
    keep_to_names,
    list_unpicked,
    reads_name_only,
)
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import (
    CHILDREN,
    MAX_VALUE,
    DateStyle,
    Entry,
    EntryKind,
    Register,
    dump_register,
)
from services.redaction.domain.register_changes import rows as register_rows
from services.redaction.domain.register_changes.merge import complete_import
from services.redaction.engine.register import importing as register_import
from services.redaction.handlers.documents.recipients.record_dates import apply_to_records
from services.redaction.handlers.reading.register.report_names import list_real_report_names
from services.redaction.web import withdrawing
from services.redaction.web.desk import Desk
from services.redaction.web.named import audience_named
from services.redaction.web.other_services import OtherServices, load_part
from services.redaction.web.recipients import child_names
from services.redaction.web.register import table as register_table
from services.redaction.web.register.day_boxes import PARTS, day_boxes, typed_day
from shared.domain.access.policy import Action, Target
from shared.domain.calendar import LONDON
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import get_case_target, guarded, may
from shared.web.pages.forms import Form, read_form

KINDS = (
    ("person", "A person"),
    ("school", "A school, nursery or college"),
    ("gp", "A GP practice or other health provider"),
    ("place", "A place"),
    ("organisation", "An organisation"),
    ("other", "Something else"),
)
ROLES = (("", "Not a person"), *register_rows.ROLES.items())
MAX_IMPORT = 400_000
"""Bytes; less than what the web framework would put on a disk while it reads."""
RECIPIENTS = (
    (AudienceKind.REVIEWER, "Independent reviewer"),
    (AudienceKind.PARTNER, "Safeguarding partners"),
    (AudienceKind.PANEL, "National Panel"),
    (AudienceKind.FAMILY, "Family"),
    (AudienceKind.PUBLIC, "Public"),
)
STYLE_NAMES = {
    DateStyle.EXACT: "exact dates",
    DateStyle.DAY: "days from the incident",
    DateStyle.MONTH: "month and year",
    DateStyle.SEASON: "season only",
}
_EXAMPLES = {
    DateStyle.DAY: ", such as [Day 0 - 14] for 14 days before it",
    DateStyle.MONTH: ", such as [date: February 2026]",
    DateStyle.SEASON: ", such as winter",
}
_AS_WRITTEN = "exact dates and ages in agencies' records; month and year in our own documents"
STYLES = (
    ("", "Use the default"),
    (str(DateStyle.DAY), "Days from the incident"),
    (str(DateStyle.MONTH), "Month and year"),
    (str(DateStyle.SEASON), "Season only"),
)
TELLING = {
    Telling.INITIALS: "This label shows an initial of the name it stands for.",
    Telling.PART_OF_A_NAME: "This label includes part of the name it stands for.",
    Telling.BIRTH_ORDER: "The numbering shows who is older.",
}
_LISTS = ("names", "addresses", "phones", "emails", "handles")
_FAMILY = frozenset({"child", "sibling", "parent", "carer", "relative"})
_WRONG = {
    "register-label-names": (
        "Enter a different label. This one includes a name, or words that are redacted"
    ),
    "register-label-twice": "Enter a different label. Another entry already has this one",
    "label": "Enter a label of letters, digits, spaces, apostrophes and hyphens, like Child A",
    "identifiers": "Enter the type of number, a colon and the number on each line, for example "
    "NHS number: 999 000 0018",
    "keep_for": "Choose who may read these details",
    "register-report-name-real": (
        "Enter a different name for the report. This one includes a real name from this case, or "
        "words that are redacted"
    ),
    "register-report-name-twice": (
        "Enter a different name for the report. Another entry already has this one"
    ),
    "report_name": "Enter a name in the report of up to 40 letters, digits and spaces",
}
"""What to say about an entry, by the code of the error or the field that is wrong."""


def _style() -> fields.String:
    styles = ["", *(str(one) for one in DateStyle)]
    return fields.String(
        load_default="", validate=validate.OneOf(styles, error="Choose how dates should appear")
    )


class EntrySchema(Schema):
    """One entry as typed: lists are one value a line, identifiers ``type: value`` a line."""

    version = fields.Integer(required=True)
    label = fields.String(
        required=True,
        validate=validate.Length(1, 40, error="Enter a label of up to 40 characters"),
    )
    kind = fields.String(
        required=True,
        validate=validate.OneOf([str(k) for k in EntryKind], error="Choose what this is"),
    )
    role = fields.String(load_default="")
    names = fields.String(load_default="")
    report_name = fields.String(load_default="")
    shown_report_name = fields.String(load_default="")
    addresses = fields.String(load_default="")
    phones = fields.String(load_default="")
    emails = fields.String(load_default="")
    handles = fields.String(load_default="")
    identifiers = fields.String(load_default="")
    keep_for = fields.List(fields.String())


class ImportSchema(Schema):
    """Rows of people, or a whole register as JSON: pasted, or as a file beside the form."""

    version = fields.Integer(required=True)
    register = fields.String(load_default="")


class DatesSchema(Schema):
    """How dates are written: for each kind of recipient one style, or as the policy says."""

    version = fields.Integer(required=True)
    reviewer = _style()
    partner = _style()
    panel = _style()
    family = _style()
    public = _style()


def add(pages: Blueprint, desk: Desk, others: OtherServices) -> None:
    """The register's routes."""

    @pages.get("/cases/<case>/register")
    @guarded(Action.REGISTER_SEE, get_case_target)
    def register_page(case: str) -> str:
        record, register = desk.register(case)
        edit = may(Action.REGISTER_EDIT, Target(case=case))
        returns = load_part(others.find_returns, case)
        return render_template(
            "redaction/register.html",
            record=record,
            register=register,
            edit=edit,
            redacts=may(Action.REDACTION_SEE, Target(case=case)),
            manages=may(Action.CASE_MANAGE, Target(case=case)),
            telling=_telling(register),
            real_report_names=_list_real_report_names(desk, record, register),
            dates=_dates_shown(register, record),
            unmatched=desk.unmatched(case, register),
            reads_name_only=reads_name_only,
            unpicked=list_unpicked(register),
            doubted=returns.doubted_labels if returns else (),
            readers=dict(_readers(register)),
        )

    @pages.get("/cases/<case>/register/entry")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def entry_page(case: str) -> str:
        record, register = desk.register(case)
        form = Form(typed=_typed(register, request.args.get("label", "")))
        return _entry_form(record, register, form)

    @pages.post("/cases/<case>/register/entry")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def save_entry(case: str) -> str | Response | tuple[str, int]:
        record, register = desk.register(case)
        form = _read_with_days(EntrySchema(), "dob", "died")
        if form.ok and (errors := _check_days(form.values, desk.clock.now())):
            form = Form({}, form.typed, errors)
        if form.ok:
            text = _with_entry(register, form.values, request.args.get("label", ""))
            form = _save(desk, case, text, form)
        if not form.ok:
            return _entry_form(record, register, form), 422
        flash(_describe_saving(desk, record), "success")
        return redirect(url_for("redaction.register_page", case=case), 303)

    register_table.add(pages, desk)
    child_names.add(pages, desk, others)
    _removing(pages, desk)
    _importing(pages, desk)
    _dating(pages, desk)


def _list_real_report_names(desk: Desk, record: CaseRegister, own: Register) -> set[str]:
    """Return the report names that must be changed."""
    if not any(entry.report_name for entry in own.entries):
        return set()  # This spares the log a second opening of the register.
    register = desk.open_register(record)
    with desk.units() as uow:
        return list_real_report_names(register, uow, desk.vault)


def _check_days(values: Any, now: datetime) -> dict[str, str]:
    """Return what is wrong with an entry's dates of birth and death, by field."""
    born, died = values["dob"], values["died"]
    today = now.astimezone(LONDON).date()
    if register_rows.is_too_late(born, today):
        return {"dob": register_rows.TOO_LATE}
    if died and died > today:
        return {"died": "The date of death must be today or in the past"}
    if died and born and died < born:
        return {"died": "The date of death cannot be before the date of birth"}
    return {}


def _describe_saving(desk: Desk, before: CaseRegister) -> str:
    """Return the message after saving. Report names alone have no document read again."""
    with desk.units() as uow:
        is_new_version = uow.get(CaseRegister, before.id).version != before.version
    if is_new_version:
        return "The register was saved. Lockgate is checking every document against it."
    return "The name in the report was saved. No copy has changed."


def _removing(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/cases/<case>/register/entry/remove")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def ask_removal(case: str) -> str:
        record, register = desk.register(case)
        return render_template(
            "redaction/remove.html", record=record, label=_named_entry(register).label
        )

    @pages.post("/cases/<case>/register/entry/remove")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def remove_entry(case: str) -> Response:
        record, register = desk.register(case)
        gone = _named_entry(register)
        kept = tuple(entry for entry in register.entries if entry is not gone)
        text = dump_register(replace(register, entries=kept))
        withdrawing.save_register(desk, case, text, record.version)
        flash("The entry was removed.", "success")
        return redirect(url_for("redaction.register_page", case=case), 303)


def _named_entry(register: Register) -> Entry:
    """The entry whose label the address gives; raises Invalid ``entry-missing``."""
    found = register.entry(request.args.get("label", ""))
    if found is None:
        raise Invalid("entry-missing", "There is no such entry on the register.")
    return found


def _read_with_days(schema: Schema, *names: str) -> Form:
    """Return the form as sent, with the day that is in three boxes under each of the names."""
    form = read_form(schema)
    values, typed, errors = dict(form.values), dict(form.typed), dict(form.errors)
    for name in names:
        boxes = {f"{name}-{part}": request.form.get(f"{name}-{part}", "").strip() for part in PARTS}
        typed |= boxes
        try:
            values[name] = typed_day(boxes, name)
        except Invalid as error:
            errors[name] = error.message
    return Form({} if errors else values, typed, errors)


def _importing(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/cases/<case>/register/import")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def import_page(case: str) -> str:
        record, _ = desk.register(case)
        return _import_form(record, Form(typed={"version": record.version}))

    @pages.post("/cases/<case>/register/import")
    @guarded(Action.REGISTER_EDIT, get_case_target, max_body=MAX_IMPORT)
    def import_register(case: str) -> str | Response | tuple[str, int]:
        record, _ = desk.register(case)
        form = read_form(ImportSchema())
        chosen = request.files.get("file")
        untrusted = chosen.read() if chosen and chosen.filename else b""
        field, name = ("file", chosen.filename) if chosen and untrusted else ("register", "")
        try:
            # as it was pasted: a tab at its start is an empty cell
            pasted = request.form.get("register", "")
            text = register_import.text_in(untrusted, lambda: desk.sandbox) or pasted
        except Invalid as error:
            return _import_form(record, Form({}, form.typed, {field: error.message})), 422
        if not text.strip():
            form = Form({}, form.typed, {"file": "Choose a file, or paste the rows"})
        if form.ok and (register_import.is_json(text) or str(name).endswith(".json")):
            form = _import_json(desk, case, text, form, field)
        elif form.ok:
            try:
                rows = register_rows.read_rows(text)
            except Invalid as error:
                form = Form({}, form.typed, {field: error.message})
            else:
                return register_table.save_rows(desk, case, rows, sent={"register": text})
        if not form.ok:
            return _import_form(record, form), 422
        flash("The register was imported.", "success")
        return redirect(url_for("redaction.register_page", case=case), 303)


def _import_json(desk: Desk, case: str, text: str, form: Form, field: str) -> Form:
    """Save a register that was given as JSON. Return the form, with any error at ``field``."""
    _, known = desk.register(case)
    try:
        whole = complete_import(text, known)
    except Invalid as error:
        return Form({}, form.typed, {field: error.message})
    return _save(desk, case, whole, form, field=field, sent={"register": text})


def _dating(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/cases/<case>/register/dates")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def dates_page(case: str) -> str:
        record, register = desk.register(case)
        asked = {str(kind).lower(): str(style) for kind, style in register.dates}
        return _dates_form(record, Form(typed=asked | day_boxes(register.incident, "incident")))

    @pages.post("/cases/<case>/register/dates")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def save_dates(case: str) -> str | Response | tuple[str, int]:
        record, register = desk.register(case)
        form = _read_with_days(DatesSchema(), "incident")
        if form.ok:
            form = _save(desk, case, _with_dates(register, form.values), form, field="incident")
        if not form.ok:
            return _dates_form(record, form), 422
        flash("The register was saved. Lockgate is checking every document against it.", "success")
        return redirect(url_for("redaction.register_page", case=case), 303)


def _with_dates(register: Register, values: Any) -> str:
    """The register with its incident and its styles of dates, as JSON to be checked as usual."""
    styles = tuple(
        (kind, DateStyle(values[str(kind).lower()]))
        for kind in AudienceKind
        if values.get(str(kind).lower())
    )
    return dump_register(replace(register, incident=values["incident"], dates=styles))


def _dates_form(record: CaseRegister, form: Form) -> str:
    usual = {kind: STYLE_NAMES[DATE_STYLES[kind]] for kind, _ in RECIPIENTS}
    if record.dates_as_written:
        usual[AudienceKind.FAMILY] = _AS_WRITTEN
    if record.exact_dates:
        usual |= dict.fromkeys(PACK_READERS, STYLE_NAMES[DateStyle.EXACT])
    return render_template(
        "redaction/dates.html",
        record=record,
        form=form,
        errors=form.errors,
        styles=STYLES,
        kinds=[(str(kind).lower(), name, usual[kind]) for kind, name in RECIPIENTS],
    )


def _dates_shown(register: Register, record: CaseRegister) -> list[tuple[str, str]]:
    """How dates are written for each kind of recipient, in words."""
    register = apply_to_records(register, record)
    shown = []
    for kind, name in RECIPIENTS:
        style = date_style(Audience(kind), register)
        if kind is AudienceKind.FAMILY and style is DateStyle.EXACT:
            shown.append((name, _AS_WRITTEN))
        else:
            shown.append((name, STYLE_NAMES[style] + _EXAMPLES.get(style, "")))
    return shown


def _telling(register: Register) -> dict[str, str]:
    """What labels give away, in words, by label."""
    return {label: TELLING[what] for label, what in reversed(telling_labels(register))}


def _readers(register: Register) -> list[tuple[str, str]]:
    """For whom an entry can be kept: the family on the register, and everybody else by kind."""
    found = {Audience(kind) for kind, _ in RECIPIENTS if kind is not AudienceKind.FAMILY}
    for entry in register.entries:
        found |= set(entry.keep_for)
        if entry.role in _FAMILY:
            with suppress(Invalid):  # an old label that names no recipient
                found.add(Audience.parse(f"{AudienceKind.FAMILY}:{entry.label}"))
    return [(str(one), audience_named(str(one))) for one in sorted(found)]


def _entry_form(record: object, register: Register, form: Form) -> str:
    old_label = request.args.get("label", "")
    roles = dict(ROLES)
    if old := register.entry(old_label):
        # An import may have given it any role, which saving the form must not take away.
        roles.setdefault(old.role, old.role)
    return render_template(
        "redaction/entry.html",
        record=record,
        form=form,
        errors=form.errors,
        kinds=KINDS,
        roles=list(roles.items()),
        readers=_readers(register),
        old_label=old_label,
    )


def _import_form(record: object, form: Form) -> str:
    return render_template(
        "redaction/import.html",
        record=record,
        form=form,
        errors=form.errors,
        columns=register_rows.COLUMNS,
    )


def _save(
    desk: Desk,
    case: str,
    text: str,
    form: Form,
    *,
    field: str = "",
    sent: dict[str, str] | None = None,
) -> Form:
    """The form again, with what the register would not take as its error.

    It stands at ``field``; without one, at the field of the entry that is wrong.
    """
    try:
        withdrawing.save_register(desk, case, text, int(form.values["version"]), sent=sent)
    except (Conflict, Invalid) as error:
        wrong, said = (field, error.message) if field else entry_error(error)
        if error.code == "dates-fixed" and field == "incident":
            wrong = "panel"
        return Form({}, form.typed, {wrong: said})
    return form


def entry_error(error: Conflict | Invalid) -> tuple[str, str]:
    """The field of an entry that the register would not take, or none, and why in plain words."""
    _, _, part = str(error.facts.get("place", "")).partition("].")  # entries[4].names[0]
    field = part.partition("[")[0]
    if not field:
        return "", error.message
    too_long = f"Shorten each line to {MAX_VALUE} characters"
    return field, _WRONG.get(error.code) or _WRONG.get(field, too_long)


def _typed(register: Register, label: str) -> dict[str, Any]:
    """An entry as the form shows it; an empty form for an unknown label."""
    raw = json.loads(dump_register(register))
    empty: dict[str, Any] = {"kind": "person"}
    entry = next((one for one in raw["entries"] if one["label"] == label), empty)
    typed = {key: entry.get(key, "") for key in ("label", "kind", "role", "report_name")}
    typed["shown_report_name"] = typed["report_name"]
    known = register.entry(label)
    typed |= day_boxes(known.dob if known else None, "dob")
    typed |= day_boxes(known.died if known else None, "died")
    typed |= {key: "\n".join(entry.get(key, ())) for key in _LISTS}
    typed["keep_for"] = entry.get("keep_for", [])
    numbers = entry.get("identifiers", ())
    typed["identifiers"] = "\n".join(f"{one['type']}: {one['value']}" for one in numbers)
    return typed


def _keep_to_names(old: Entry, entry: dict[str, Any]) -> None:
    """Change a typed entry so that a relative who read only its name reads no more of it."""
    still_ticked = tuple(reader for reader in old.keep_for if str(reader) in entry["keep_for"])
    edited = Entry(entry["label"], EntryKind(entry["kind"]), entry.get("role", ""))
    limited = keep_to_names(old, replace(edited, keep_for=still_ticked))
    dropped = {str(reader) for reader in still_ticked if reader not in limited.keep_for}
    entry["keep_for"] = [reader for reader in entry["keep_for"] if reader not in dropped]
    entry["name_for"] = [*entry.get("name_for", []), *map(str, limited.name_for)]


def _with_entry(register: Register, values: Any, old_label: str) -> str:
    """The register with one entry put in or changed, as JSON text to be checked as usual."""
    raw = json.loads(dump_register(register))
    entry: dict[str, Any] = {"label": values["label"], "kind": values["kind"]}
    if values["role"]:
        entry["role"] = values["role"]
    for key in ("dob", "died"):
        if values[key]:
            entry[key] = values[key].isoformat()
    old = register.entry(old_label)
    report_name = values["report_name"].strip()
    if old and report_name == values["shown_report_name"]:
        # A colleague may have changed it meanwhile, which the register's version does not show.
        report_name = old.report_name
    if report_name:
        entry["report_name"] = report_name
    for key in _LISTS:
        entry[key] = [line.strip() for line in values[key].splitlines() if line.strip()]
    entry["keep_for"] = values["keep_for"]
    if old and values["kind"] == old.kind and values["role"] in CHILDREN:
        entry["name_for"] = [str(one) for one in old.name_for]
    if old:
        _keep_to_names(old, entry)
    entry["identifiers"] = [
        {"type": kind, "value": value}
        for kind, _, value in (line.partition(":") for line in values["identifiers"].splitlines())
        if kind.strip() or value.strip()
    ]
    if old:
        # It keeps its place, by which a national review numbers the people of a linked case.
        raw["entries"][register.entries.index(old)] = entry
    else:
        raw["entries"].append(entry)
    return json.dumps(raw, ensure_ascii=False)
