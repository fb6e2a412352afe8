"""The Panel's pages of national reviews, and the page that a review shares with its cases."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template

from services.intake.domain.case_records import WrongFields
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.national import all_reviews, is_national
from services.intake.pages.review.case_records import sent_as_typed, sent_values
from services.intake.review.handlers.national_review.links import shared_with
from services.intake.review.handlers.national_review.opening import DECISION, open_review, questions
from services.intake.review.kinds.terms import TERMS_OF_REFERENCE
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_KEY = "idempotency_key"


def add(pages: Blueprint, front: Front) -> None:
    """The routes of national reviews."""

    @pages.get("/national-reviews")
    @guarded(Action.NATIONAL_OPEN)
    def national_reviews() -> str:
        with front.units() as uow:
            return render_template("review/national_reviews.html", reviews=all_reviews(uow))

    @pages.get("/national-reviews/new")
    @guarded(Action.NATIONAL_OPEN)
    def new_national_review() -> str:
        return _form(front, Form(typed={_KEY: new_id("key")}))

    @pages.post("/national-reviews/new")
    @guarded(Action.NATIONAL_OPEN)
    def open_national_review() -> Any:
        try:
            with front.units() as uow:
                typed = {_KEY: new_id("key"), **sent_as_typed(questions(uow))}
                made = open_review(
                    sent_values(questions(uow), front.desk.clock.now()),
                    idempotency_key=typed[_KEY],
                    by=actor(),
                    uow=uow,
                    desk=front.desk,
                )
                uow.commit()
        except WrongFields as error:
            return _form(front, Form({}, typed, error.errors)), 422
        except (Invalid, Conflict) as error:
            if not error.code.startswith("idempotency-key"):
                raise
            said = f"{error.message} To open another, send this form again."
            return _form(front, Form({}, typed | {_KEY: new_id("key")}, {"": said})), 422
        flash(f"{made.reference} is open. The partners of its cases are told by email.", "success")
        return redirect(f"/cases/{made.id}", 303)

    @pages.get("/cases/<case>/national")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def national_of_case(case: str) -> str:
        with front.units() as uow:
            reviews = shared_with(Recording(case, actor(), uow, front.desk))
            national = is_national(case, uow)
        return render_template(
            "review/national_links.html",
            case=case,
            reviews=reviews,
            national=national,
            decision_fields=DECISION.fields,
            terms_fields=TERMS_OF_REFERENCE.fields,
            back=f"/cases/{case}",
        )


def _form(front: Front, form: Form) -> str:
    with front.units() as uow:
        asked = questions(uow)
    return render_template(
        "review/national_new.html",
        asked=asked,
        form=form,
        errors=form.errors,
        back="/national-reviews",
    )
