"""The page on which a manager sees what taking back an entry would change, and does it."""

from dataclasses import replace
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import TAKEN_BACK, Field, FieldType, WrongFields
from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import headline
from services.intake.domain.deadlines.facts import Timeline
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording, add_record, check_open, values_of
from services.intake.handlers.deadlines import load_all_facts, open_reference, reckoned
from services.intake.handlers.handed_questions import list_doubts
from services.intake.pages.review.case_records import sent_as_typed
from services.intake.review.handlers.taking_back.dependents import list_facts_without
from services.intake.review.handlers.taking_back.entries import Entry, find_entry, list_entries
from services.intake.review.handlers.taking_back.waiting_packs import find_page_of_waiting_pack
from services.intake.review.kinds.taking_back import (
    ENTRY,
    LIFT,
    REASON,
    TAKING_BACK,
    find_obstacles,
)
from services.intake.views.deadlines_at_stake import describe_deadline, name_case
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The page and its form."""

    @pages.get(f"/cases/<case>/{TAKEN_BACK}")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def ask_before_taking_back(case: str) -> Any:
        return _render_page(front, case, request.args.get(ENTRY.name, ""), Form())

    @pages.post(f"/cases/<case>/{TAKEN_BACK}")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def take_back_entry(case: str) -> Any:
        typed = sent_as_typed(TAKING_BACK.fields)
        try:
            with front.units() as uow:
                at = Recording(case, actor(), uow, front.desk, subject=subject())
                before = find_page_of_waiting_pack(at)
                add_record(TAKING_BACK, typed, at)
                pack_page = "" if before else find_page_of_waiting_pack(at)
                uow.commit()
        except WrongFields as error:
            form = Form({}, typed, error.errors)
            return _render_page(front, case, typed.get(ENTRY.name, ""), form)
        flash(TAKING_BACK.done, "success")
        if pack_page:
            flash("The signed pack has not been sent. Say whether Lockgate is to send it.")
        return redirect(pack_page or f"/cases/{case}/record", 303)


def _render_page(front: Front, case: str, entry_id: str, form: Form) -> Any:
    history = f"/cases/{case}/record"
    with front.units() as uow:
        at = Recording(case, actor(), uow, front.desk, subject=subject())
        check_open(TAKING_BACK, at)
        entry = find_entry(entry_id, list_entries(at))
        if entry is None:
            return redirect(history, 303)
        shown = {
            "obstacles": find_obstacles(entry, at),
            "has_earlier": _has_earlier_version(entry, at),
            "changes": _list_changes(entry, at),
            "recorder": front.staff.person_names({entry.recorded_by}, uow).get(entry.recorded_by),
            **_load_answers(entry, at),
        }
    lifts = entry.kind.lifts if entry.kind else ""
    page = render_template(
        "review/taking_back.html",
        kind=TAKING_BACK,
        case_name=name_case(front, case),
        entry=entry,
        questions=(REASON, replace(LIFT, hint=lifts, missing=lifts)) if lifts else (REASON,),
        form=form,
        errors=form.errors,
        back=history,
        **shown,
    )
    return page, 422 if form.errors else 200


def _has_earlier_version(entry: Entry, at: Recording) -> bool:
    """Return whether something that the entry replaced would count again."""
    if entry.record:
        return bool(entry.record.replaces)
    facts = load_all_facts(at.case, at.uow)
    revived = set(Timeline.of(list_facts_without(entry, facts)).holding)
    return bool(revived - set(Timeline.of(facts).holding))


def _load_answers(entry: Entry, at: Recording) -> dict[str, Any]:
    """Return what the entry says, so that she does not take back its neighbour."""
    kind, record = entry.kind, entry.record
    if kind is None or record is None:
        return {"dates": [open_reference(fact, at.desk) for fact in entry.facts[:1]]}
    if kind.of_request:
        at = replace(at, request=record.about)
    (values,) = values_of([record], at.desk)
    fields = kind.asks(at) if kind.asks else kind.fields
    # A choice that the form no longer offers has no words, only an id.
    asked = [field for field in fields if _has_words(field, values.get(field.name))]
    return {"asked": asked, "answers": kind.show(values, at)}


def _has_words(field: Field, answer: str | list[str] | None) -> bool:
    if field.type not in {FieldType.CHOICE, FieldType.CHOICES}:
        return True
    chosen = answer if isinstance(answer, list) else [answer]
    return {option[0] for option in field.options}.issuperset(chosen)


def _list_changes(entry: Entry, at: Recording) -> list[str]:
    """Return each deadline that would read otherwise without the entry, as it would read."""
    case, calendar = at.uow.get(Case, at.case), at.desk.calendar(at.uow)
    facts, doubts = load_all_facts(at.case, at.uow), list_doubts([at.case], at.uow)
    clocks = reckoned(case, facts, doubts, calendar, at.desk)
    before = {(clock.code, clock.about): clock for clock in clocks}
    changes = []
    for clock in reckoned(case, list_facts_without(entry, facts), doubts, calendar, at.desk):
        was = before.pop((clock.code, clock.about), None)
        if clock.applies and (was is None or headline(was) != headline(clock)):
            changes.append(describe_deadline(clock))
    return [*changes, *(f"{clock.title}. This deadline goes" for clock in before.values())]
