"""The notification pack: first one form, then the answers to copy into the government's."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import Field, Values, WrongFields
from services.intake.domain.cases import Case
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.register_people import RegisterNote
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Kind, Recording, holding
from services.intake.handlers.deadlines import load_facts, open_reference, timeline
from services.intake.pages.review.case_records import fill_form, sent_as_typed, sent_values
from services.intake.pages.review.deadlines.facts import FORMS
from services.intake.review.handlers.duplicates.referrals import DUPLICATE_REFERRAL
from services.intake.review.handlers.start.notification_pack import (
    is_main_question,
    notification_pack,
)
from services.intake.review.handlers.start.referrals import REFERRAL
from services.intake.review.handlers.start.register_differences import list_differences
from services.intake.review.handlers.start.register_offer import (
    build_register_offer,
    send_to_register,
)
from services.intake.review.kinds.notification import (
    PARTS,
    begin_notification,
    is_begun,
    qualify_field,
)
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form


def _qualify(part: Kind, field: Field) -> Field:
    return replace(field, name=qualify_field(part.name, field.name))


_FIELDS = [_qualify(part, one) for part in PARTS.values() for one in part.fields]
_ASKED = [
    (
        part.title,
        [_qualify(part, one) for one in part.fields if is_main_question(name, one)],
        [_qualify(part, one) for one in part.fields if not is_main_question(name, one)],
    )
    for name, part in PARTS.items()
]


def add(pages: Blueprint, front: Front) -> None:
    """The pack's routes."""

    @pages.get("/cases/<case>/notification-pack")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def the_notification_pack(case: str) -> str:
        return _render_page(front, case)

    @pages.post("/cases/<case>/notification-pack")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def save_notification(case: str) -> Any:
        try:
            parts = _read_parts(front.desk.clock.now())
            with front.units() as uow:
                begin_notification(parts, Recording(case, actor(), uow, front.desk, "", subject()))
                uow.commit()
        except (WrongFields, Conflict) as error:
            errors = error.errors if isinstance(error, WrongFields) else {"": error.message}
            return _render_page(front, case, Form({}, sent_as_typed(_FIELDS), errors)), 422
        flash("Saved. Copy the answers into the government's form.", "success")
        return redirect(request.path, 303)

    @pages.post("/cases/<case>/register-details")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def add_to_register(case: str) -> Any:
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk)
            sent = send_to_register(request.form.getlist("register"), at)
            uow.commit()
        if sent:
            flash("The details are being added to the register. Check them there.", "success")
        else:
            flash("Nothing was added. Tick what you want on the register.")
        return redirect(f"/cases/{case}/notification-pack", 303)


def _read_parts(now: datetime) -> dict[str, Values]:
    """The checked values of each part in which anything is answered; raises WrongFields."""
    answered = {key.partition("_")[0] for key, value in request.form.items() if value.strip()}
    parts = [one for name, one in PARTS.items() if name in answered]
    if not parts:
        raise WrongFields({_FIELDS[0].name: "Answer at least one question"})
    sent = sent_values([_qualify(part, one) for part in parts for one in part.fields], now)
    return {
        part.name: {one.name: sent[qualify_field(part.name, one.name)] for one in part.fields}
        for part in parts
    }


def _offer_answers(at: Recording) -> Form:
    offered = {
        qualify_field(name, field): value
        for name, part in PARTS.items()
        if part.offers
        for field, value in part.offers(at).items()
    }
    return fill_form(_FIELDS, offered)


def _render_page(front: Front, case: str, form: Form | None = None) -> str:
    with front.units() as uow:
        at = Recording(case, actor(), uow, front.desk, subject=subject())
        found, times = uow.get(Case, case), timeline(case, uow)
        sections = notification_pack(case, uow, front.desk)
        facts = load_facts(case, uow)
        referred = bool(holding(REFERRAL.name, case, uow))
        has_duplicate_referrals = bool(holding(DUPLICATE_REFERRAL.name, case, uow))
        registered = uow.count(RegisterNote, id=case)
        if form is None and at.manages and not is_begun(at):
            form = _offer_answers(at)
        offer = build_register_offer(at) if at.manages and form is None else None
        differences = list_differences(case, uow, front.desk) if offer else ()
    ticked = Form(typed={"register": [value for value, _ in offer.options] if offer else []})
    return render_template(
        "review/notification_pack.html",
        case=found,
        sections=sections,
        sent=[
            open_reference(one, front.desk)
            for one in reversed(facts)
            if one.kind is FactKind.SIN_SENT
        ],
        standing=None if times.withdrawal() else times.fact(FactKind.SIN_SENT),
        no_review=times.fact(FactKind.DEATH_WITHOUT_REVIEW),
        not_met=times.fact(FactKind.THRESHOLD_NOT_MET),
        told=times.fact(FactKind.PARTNERS_TOLD),
        referred=referred,
        has_duplicate_referrals=has_duplicate_referrals,
        asked=_ASKED if form else (),
        asks=FORMS[FactKind.SIN_SENT],
        offer=offer,
        registered=registered and not differences,
        differences=differences if registered else (),
        form=form or ticked,
        errors=form.errors if form else {},
        back=f"/cases/{case}",
    )
