"""Reading the referral of a case that nobody manages, and taking the case on."""

from datetime import datetime
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import Field, FieldType, Values, WrongFields
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.step_order import check_fact
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import NewFact, record_fact, timeline
from services.intake.pages.review.case_records import fill_form, sent_values
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.start import cases
from services.intake.review.handlers.start.referrals import REFERRAL, read_unmanaged_referral
from services.intake.review.handlers.start.register_offer import (
    build_register_offer,
    send_to_register,
)
from services.intake.views.case_list import open_case_list
from services.intake.views.duplicates import find_duplicates
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded, may
from shared.web.pages.forms import Form

_ASKED = (
    Field(
        "aware_at",
        "When did the local authority become aware?",
        FieldType.INSTANT,
        time_optional=True,
        hint="The 5 working days for the notification count from this date. Check that no "
        "officer knew "
        "earlier. Leave it empty to record it later",
    ),
    Field("reason", "If that was before today, why is it only recorded now?"),
)


def add(pages: Blueprint, front: Front) -> None:
    """The page and its form."""

    @pages.get("/cases/<case>/take-on")
    @guarded(Action.CASE_OPEN, target=front.of_case)
    def read_before_taking_on(case: str) -> Any:
        if may(Action.CASE_MANAGE, Target(case=case)):
            return redirect(f"/cases/{case}", 303)
        return _render_page(front, case)

    @pages.post("/cases/<case>/take-on")
    @guarded(Action.CASE_OPEN, target=front.of_case)
    def take_on(case: str) -> Any:
        chosen = request.form.getlist("register")
        try:
            with front.units() as uow:
                at = Recording(case, actor(), uow, front.desk)
                aware = _check_awareness(sent_values(_ASKED, front.desk.clock.now()), at)
                cases.take_on(case, by=at.by, uow=uow, desk=front.desk)
                if aware:
                    record_fact(case, aware, by=at.by, uow=uow, desk=front.desk)
                if chosen:
                    send_to_register(chosen, at)
                uow.commit()
        except WrongFields as error:
            typed = {**request.form.to_dict(), "register": chosen}
            return _render_page(front, case, Form({}, typed, error.errors)), 422
        flash("This case is now assigned to you.", "success")
        return redirect(f"/cases/{case}", 303)


def _check_awareness(values: Values, at: Recording) -> NewFact | None:
    """The first awareness, checked before the log says that the case was taken on."""
    times = timeline(at.case, at.uow)
    if not values["aware_at"] or times.fact(FactKind.AWARE):
        return None
    fact = NewFact(FactKind.AWARE, datetime.fromisoformat(values["aware_at"]), values["reason"])
    try:
        check_fact(fact.kind, fact.happened_at, at.desk.clock.now(), fact.reason, times)
    except Invalid as error:
        field = "reason" if error.code == "reason-required" else "aware_at"
        raise WrongFields({field: error.message}) from error
    return fact


def _render_page(front: Front, case: str, form: Form | None = None) -> str:
    with front.units() as uow:
        at = Recording(case, actor(), uow, front.desk)
        referral, reference = read_unmanaged_referral(at), at.reference
        # What an earlier manager entered is for those on the case.
        is_new = not uow.count(CaseMembership, case=case, role=Role.MANAGER.value)
        offer = build_register_offer(at) if is_new else None
    with open_case_list(front) as listed:
        duplicates = find_duplicates(listed, case) if is_new else []
    offered = {
        "aware_at": referral.get("aware_at", ""),
        "reason": "Recorded when the referral was taken on" if referral.get("aware_at") else "",
        "register": [value for value, _ in offer.options] if offer else [],
    }
    form = form or fill_form(_ASKED, offered)
    return render_template(
        "review/take_on.html",
        reference=reference,
        referred=REFERRAL.fields,
        referral=referral,
        offer=offer,
        duplicates=duplicates,
        asked=_ASKED,
        form=form,
        errors=form.errors,
        back="/cases",
    )
