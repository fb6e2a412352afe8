"""The page of every kind of record: what is on record, and the form for those who may add to it."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date, datetime
from typing import Any
from urllib.parse import urlencode

from flask import Blueprint, flash, redirect, render_template, request
from werkzeug.datastructures import MultiDict

from services.intake.domain.case_records import (
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.domain.documents.uploads import MAX_SIZE
from services.intake.front import Front, actor
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import (
    TO,
    Kind,
    Recording,
    add_record,
    check_open,
    recording,
)
from services.intake.pages.multipart import file_parts
from services.intake.pages.review.duplicates import needs_comparing, render_comparison
from services.intake.pages.review.overview.task_list import first_open
from services.intake.pages.review.record_part import RecordPart
from services.intake.pages.times import (
    PARTS,
    TypedWrongError,
    as_typed,
    typed_day,
    typed_day_or_instant,
    typed_instant,
)
from services.intake.review.handlers.papers.own_documents import Sending, send_file
from services.intake.review.handlers.record_words import answer_in_words
from services.intake.review.kinds import declared
from services.intake.views.changes_seen import has_seen_changes, require_changes_seen
from services.intake.views.record_cards import Card, cards_of, held_back
from shared.domain.access.policy import Action, Role, Target
from shared.domain.calendar import is_day_only
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """Two routes for each kind."""
    pages.add_app_template_global(answer_in_words, "answer_in_words")
    for kind in declared():
        if not kind.part_of:  # the page that holds the form adds its routes
            add_kind(pages, front, kind)

    @pages.post("/cases/<case>/passed-words")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def pass_record_words(case: str) -> Any:
        with front.units() as uow:
            text_checks.pass_words(
                case, request.form.get("check", ""), by=actor(), uow=uow, desk=front.desk
            )
            uow.commit()
        flash("You have allowed the words. We are checking the entry again.", "success")
        here = request.form.get("page", "")
        ways = [here] if here.startswith(("/cases/", "/requests/")) else []
        return redirect(first_open([*ways, f"/cases/{case}"], Target(case=case)), 303)


def add_kind(
    pages: Blueprint,
    front: Front,
    kind: Kind,
    render_whole: Callable[[str, Form], str] | None = None,
) -> None:
    """Add the routes of one kind.

    If its form is part of another page, ``render_whole`` returns that page for a case and a form
    that was refused.
    """
    owner = "/requests/<request_id>" if kind.of_request else "/cases/<case>"
    target = front.of_request if kind.of_request else front.of_case
    files = _takes_files(kind)

    @pages.get(f"{owner}/{kind.name}", endpoint=f"see-{kind.name}")
    @guarded(kind.reads, target=target)
    def see(**address: str) -> Any:
        if not render_whole:
            return _page(front, kind, address)
        kept = {name: request.args[name] for name in ("change", "receipt") if name in request.args}
        query = f"?{urlencode(kept)}" if kept else ""
        return redirect(f"/cases/{address['case']}{kind.part_of}{query}#{kind.name}", 303)

    @pages.post(f"{owner}/{kind.name}", endpoint=f"add-{kind.name}")
    @guarded(kind.writes, target=target, max_body=MAX_SIZE if files else 0, streamed=files)
    def record(**address: str) -> Any:
        sent: MultiDict[str, str] = MultiDict() if files else request.form
        try:
            with front.units() as uow:
                at = recording(address, actor(), uow, front.desk, subject())
                if files:
                    _read_with_files(kind, sent, at)
                values = sent_values(kind.fields_for(at), front.desk.clock.now(), sent)
                seen = require_changes_seen(kind, sent.get("receipt", ""), at)
                previewed = seen or sent.get("previewed", "")
                if needs_comparing(kind, values, sent):
                    return render_comparison(kind, values, at)
                replaces = sent.get("replaces", "")
                added = add_record(kind, values, at, replaces=replaces, previewed=previewed)
                consequences = kind.leads_to(added, at) if kind.leads_to else ""
                uow.commit()
        except (Invalid, Conflict) as error:
            errors = error.errors if isinstance(error, WrongFields) else {"": error.message}
            refused = Form({}, sent_as_typed(kind.fields, sent), errors)
            if render_whole:
                return render_whole(address["case"], refused), 422
            return _page(front, kind, address, refused), 422
        flash(kind.done, "success")
        if consequences or render_whole:
            return redirect(f"/cases/{at.case}{consequences or kind.part_of}", 303)
        stays = kind.many or kind.answers or (kind.audiences and not kind.sees) or files
        place = target(address)
        if kind.leave_button and sent.get("then") == "case":
            return redirect(first_open([f"/cases/{at.case}"], place), 303)
        here = stays and may(kind.reads, place) and (kind.many or not kind.shown_on)
        return redirect(request.path if here else _way_back(kind, at, place), 303)


def _takes_files(kind: Kind) -> bool:
    return any(one.type is FieldType.FILE for one in kind.fields)


def _read_with_files(kind: Kind, sent: MultiDict[str, str], at: Recording) -> None:
    """Read a form into ``sent``, each file as the id of its document.

    Files stand last in the form, so none is taken in while another answer is wrong.
    """
    purposes = {one.name: one.purpose for one in kind.fields if one.type is FieldType.FILE}
    others = [one for one in kind.fields_for(at) if one.name not in purposes]
    parts = file_parts(request.stream, request.mimetype_params.get("boundary", ""), sent.add)
    for part in parts:
        if part.name not in purposes or not part.file_name:
            continue
        try:
            check_open(kind, at)
            sent_values(others, at.desk.clock.now(), sent)
            upload = send_file(Sending(purposes[part.name]), part.file_name, part.chunks, at)
        except (Invalid, Conflict) as error:
            for _ in parts:  # a browser shows no answer until it has sent everything
                pass
            if isinstance(error, WrongFields):
                raise WrongFields(error.errors | {part.name: "Choose the file again"}) from error
            raise WrongFields({part.name: error.message}) from error
        sent[part.name] = upload.document


def _way_back(kind: Kind, at: Recording, target: Target) -> str:
    """The nearest page above the form that who asks may open."""
    case, review = f"/cases/{at.case}", f"/cases/{at.case}/review"
    owners = [f"/requests/{at.request}", case] if at.request else [case]
    ways = [one + kind.shown_on for one in owners] if kind.shown_on or at.request else []
    secretariat = "/panel/cases"
    if kind.section and Role.PANEL in at.subject.roles and not at.manages:
        ways.append(secretariat)
    ways += [review, case] if kind.section else [case, secretariat, review]
    return first_open(ways, target)


def sent_as_typed(
    fields: Sequence[Field], sent: MultiDict[str, str] | None = None
) -> dict[str, Any]:
    """The present form, to be shown again."""
    form = request.form if sent is None else sent
    lists = {f.name: form.getlist(f.name) for f in fields if f.type is FieldType.CHOICES}
    return {**form.to_dict(), **lists}


def sent_values(
    fields: Sequence[Field], now: datetime, sent: MultiDict[str, str] | None = None
) -> dict[str, Any]:
    """The checked values of the present form; raises WrongFields with every error, in order."""
    values = sent_as_typed(fields, sent)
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
    if field.time_optional:
        return typed_day_or_instant(typed, field.name).isoformat()
    read = typed_day if field.type is FieldType.DAY else typed_instant
    found = read(typed, field.name)
    return found.isoformat() if found else ""


def fill_form(fields: Sequence[Field], values: Values) -> Form:
    """A form that begins with these values."""
    return Form(typed=_as_typed(fields, values))


def _as_typed(fields: Sequence[Field], values: Values) -> dict[str, Any]:
    typed = dict(values)
    for field in fields:
        value = values.get(field.name)
        if value and field.type is FieldType.INSTANT:
            instant = datetime.fromisoformat(value)
            typed |= as_typed(instant, field.name)
            if field.time_optional and is_day_only(instant):
                typed[f"{field.name}-time"] = ""
        elif value and field.type is FieldType.DAY:
            day = date.fromisoformat(value)
            typed |= {f"{field.name}-{part}": str(getattr(day, part)) for part in PARTS}
    return typed


def _page(front: Front, kind: Kind, address: Mapping[str, str], form: Form | None = None) -> str:
    target = front.of_request(address) if kind.of_request else front.of_case(address)
    with front.units() as uow:
        at = recording(address, actor(), uow, front.desk, subject())
        part = load_part(front, kind, at, target, form)
        reference = "" if at.request else at.reference
    return render_template(
        "review/case_record.html",
        reference=reference,
        part=part,
        errors=part.form.errors,
        back=_way_back(kind, at, target),
    )


def load_part(
    front: Front, kind: Kind, at: Recording, target: Target, form: Form | None = None
) -> RecordPart:
    """Return a kind's records and its form, which is ``form`` if that was sent and refused.

    The caller has checked that who asks may read the kind.
    """
    asked, shown = kind.fields_for(at), kind.parent or kind
    cards = cards_of(shown, at, target, also=kind)
    every = [one for card in cards for one in (card, *card.every_answer)]
    barred = kind.barred(at) if kind.barred else ""
    if kind.answers and not barred and not asked[0].options:
        barred = "There is nothing to answer yet."
    if form is None and kind.offers and not cards:
        form = fill_form(asked, kind.offers(at))
    form = form or _opened(kind, asked, [card for card in every if card.kind.name == kind.name])
    if request.method == "GET" and not form.typed.get("replaces"):
        today = {one.name: front.desk.today().isoformat() for one in asked if one.today}
        form = Form(typed={**_as_typed(asked, today), **form.typed})
    previewed = _find_previewed(kind, at)
    owner = f"/requests/{at.request}" if kind.of_request else f"/cases/{at.case}"
    return RecordPart(
        kind=kind,
        asked=asked,
        cards=[] if kind.shown_on and kind.about else cards,
        hidden=held_back(shown, at),
        names=front.staff.person_names({card.record.recorded_by for card in every}, at.uow),
        barred=barred,
        receipt=request.values.get("receipt", "") if previewed else "",
        preview=f"/cases/{at.case}{kind.preview}" if kind.preview and not previewed else "",
        writes=may(kind.writes, target),
        files=_takes_files(kind),
        form=form,
        action=f"{request.script_root}{owner}/{kind.name}",
    )


def _find_previewed(kind: Kind, at: Recording) -> str:
    """Return the copy that a record would be about, if its preview and changes were shown."""
    if not (kind.preview and kind.about):
        return ""
    about = kind.about({}, at)
    return about if has_seen_changes(request.values.get("receipt", ""), about, at) else ""


def _opened(kind: Kind, asked: Sequence[Field], cards: Sequence[Card]) -> Form:
    """The form as it is first shown: empty, or with the answers of the record to change."""
    alone = not kind.many and kind.about is None and not kind.answers
    for card in cards:
        if card.record.holds and (alone or card.record.id == request.args.get("change")):
            blanks = {field.name: "" for field in asked if field.is_asked_anew}
            return Form(
                typed={**_as_typed(asked, card.values | blanks), "replaces": card.record.id}
            )
    if TO.name in request.args:
        return Form(typed={TO.name: request.args[TO.name]})
    only = [one for one in asked[:1] if one.type is FieldType.CHOICE and len(one.options) == 1]
    return Form(typed={one.name: one.options[0][0] for one in only})
