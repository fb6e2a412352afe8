"""The page of every kind of record: what is on record, and the form for those who may add to it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.front import Front, actor
from services.intake.pages.times import (
    PARTS,
    TypedWrongError,
    as_typed,
    typed_day,
    typed_instant,
)
from services.intake.review.domain.case_records import (
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.review.handlers.case_records import Kind, add_record, recording, records_at
from services.intake.review.kinds import declared
from shared.domain.errors import Conflict, Invalid
from shared.domain.policy import Action
from shared.web.forms import Form
from shared.web.guard import guarded, may
from shared.web.layout import uk_date, uk_time


def add(pages: Blueprint, front: Front) -> None:
    """Two routes for each kind."""
    pages.add_app_template_global(answer_in_words, "answer_in_words")
    for kind in declared():
        add_kind(pages, front, kind)


def add_kind(pages: Blueprint, front: Front, kind: Kind) -> None:
    """The routes of one kind."""
    owner = "/requests/<request_id>" if kind.of_request else "/cases/<case>"
    target = front.of_request if kind.of_request else front.of_case

    @pages.get(f"{owner}/{kind.name}", endpoint=f"see-{kind.name}")
    @guarded(kind.reads, target=target)
    def see(**address: str) -> str:
        return _page(front, kind, address)

    @pages.post(f"{owner}/{kind.name}", endpoint=f"add-{kind.name}")
    @guarded(kind.writes, target=target)
    def record(**address: str) -> Any:
        try:
            with front.units() as uow:
                at = recording(address, actor(), uow, front.desk)
                values = sent_values(kind.fields_for(at), front.desk.clock.now())
                add_record(kind, values, at, replaces=request.form.get("replaces", ""))
                uow.commit()
        except (Invalid, Conflict) as error:
            other = {kind.happened if error.code.startswith("fact-") else "": error.message}
            errors = error.errors if isinstance(error, WrongFields) else other
            return _page(front, kind, address, Form({}, sent_as_typed(kind.fields), errors)), 422
        flash(kind.done, "success")
        return redirect(request.path if kind.many else _owner(address) + kind.shown_on, 303)


def _owner(address: Mapping[str, str]) -> str:
    return (
        f"/cases/{address['case']}" if "case" in address else f"/requests/{address['request_id']}"
    )


def sent_as_typed(fields: Sequence[Field]) -> dict[str, Any]:
    """The present form, to be shown again."""
    lists = {f.name: request.form.getlist(f.name) for f in fields if f.type is FieldType.CHOICES}
    return {**request.form.to_dict(), **lists}


def sent_values(fields: Sequence[Field], now: datetime) -> dict[str, Any]:
    """The checked values of the present form; raises WrongFields with every error, in order."""
    values = sent_as_typed(fields)
    checked: dict[str, Any] = {}
    errors: dict[str, str] = {}
    for field in fields:
        try:
            if field.type in {FieldType.DAY, FieldType.INSTANT}:
                values[field.name] = _time(field, values)
            checked |= check_values([field], values, now)
        except TypedWrongError as error:
            errors[error.field] = str(error)
        except WrongFields as error:
            errors |= error.errors
    if errors:
        raise WrongFields(errors)
    return checked


def _time(field: Field, typed: Mapping[str, str]) -> str:
    if not any(typed.get(f"{field.name}-{part}", "").strip() for part in (*PARTS, "time")):
        return ""
    read = typed_day if field.type is FieldType.DAY else typed_instant
    found = read(typed, field.name)
    return found.isoformat() if found else ""


def _as_typed(fields: Sequence[Field], values: Values) -> dict[str, Any]:
    typed = dict(values)
    for field in fields:
        value = values.get(field.name)
        if value and field.type is FieldType.INSTANT:
            typed |= as_typed(datetime.fromisoformat(value), field.name)
        elif value and field.type is FieldType.DAY:
            day = date.fromisoformat(value)
            typed |= {f"{field.name}-{part}": str(getattr(day, part)) for part in PARTS}
    return typed


def answer_in_words(field: Field, value: Any) -> str:
    """A kept value as people read it; empty for none."""
    if not value:
        return ""
    if field.type is FieldType.DAY:
        return uk_date(date.fromisoformat(value))
    if field.type is FieldType.INSTANT:
        return uk_time(datetime.fromisoformat(value))
    return "; ".join(map(field.words, value if isinstance(value, list) else [value]))


def _page(front: Front, kind: Kind, address: Mapping[str, str], form: Form | None = None) -> str:
    target = front.of_request(address) if kind.of_request else front.of_case(address)
    with front.units() as uow:
        at = recording(address, actor(), uow, front.desk)
        asked, records = kind.fields_for(at), records_at(kind, at)
        barred = kind.barred(at) if kind.barred else ""
        names = front.staff.person_names({one.recorded_by for one, _ in records}, uow)
    if form is None:
        alone = not kind.many and kind.about is None
        changed = [r for r in records if r[0].holds and (alone or r[0].id == _to_change())]
        typed = {**_as_typed(asked, changed[0][1]), "replaces": changed[0][0].id} if changed else {}
        form = Form(typed=typed)
    return render_template(
        "review/case_record.html",
        kind=kind,
        asked=asked,
        records=[] if kind.shown_on and kind.about else records,
        names=names,
        barred=barred,
        writes=may(kind.writes, target),
        form=form,
        errors=form.errors,
        back=(_owner(address) if may(Action.REQUEST_SEE, target) else f"/cases/{at.case}")
        + kind.shown_on,
    )


def _to_change() -> str:
    return request.args.get("change", "")
