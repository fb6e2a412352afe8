"""An owner's own recommendations, and the form by which they report on one."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template

from services.intake.domain.case_records import WrongFields
from services.intake.front import Front, actor
from services.intake.pages.review.case_records import sent_as_typed
from services.intake.review.handlers.learning.own_recommendations import one_owned, owned_by
from services.intake.review.kinds.learning import OWNERS_FIELDS, STATE, report
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The list, and one recommendation."""
    owners = guarded(Action.OWN_ACCOUNT, target=front.of_recommendation)

    @pages.get("/recommendations")
    @guarded(Action.OWN_ACCOUNT)
    def own_recommendations() -> str:
        with front.units() as uow:
            owned = owned_by(subject().person, uow, front.desk)
        return render_template(
            "review/recommendations.html", owned=owned, states=STATE, today=front.desk.today()
        )

    @pages.get("/recommendations/<recommendation>")
    @owners
    def own_recommendation(recommendation: str) -> str:
        return _page(front, recommendation, Form())

    @pages.post("/recommendations/<recommendation>")
    @owners
    def report_progress(recommendation: str) -> Any:
        typed = sent_as_typed(OWNERS_FIELDS)
        try:
            with front.units() as uow:
                report(recommendation, typed, by=actor(), uow=uow, desk=front.desk)
                uow.commit()
        except (WrongFields, Conflict) as error:
            errors = error.errors if isinstance(error, WrongFields) else {"": error.message}
            return _page(front, recommendation, Form({}, typed, errors)), 422
        flash("Your update is saved. The partnership can read it.", "success")
        return redirect("/recommendations", 303)


def _page(front: Front, recommendation: str, form: Form) -> str:
    with front.units() as uow:
        one = one_owned(recommendation, subject().person, uow, front.desk)
    return render_template(
        "review/recommendation.html",
        one=one,
        asked=OWNERS_FIELDS,
        states=STATE,
        today=front.desk.today(),
        form=form,
        errors=form.errors,
        back="/recommendations",
    )
