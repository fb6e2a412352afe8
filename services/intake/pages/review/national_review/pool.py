"""The pool of reviewers: the Panel keeps it, and anybody can read it."""

from typing import Any

from flask import Blueprint, Response, flash, jsonify, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.national import PoolReviewer
from services.intake.front import Front, actor
from services.intake.handlers.national import pool
from services.intake.pages.review.case_records import sent_as_typed, sent_values
from services.intake.review.handlers.national_review.pool import (
    QUESTIONS,
    add_reviewer,
    find_unlisted,
    list_entries,
    remove_reviewer,
)
from shared.domain.access.policy import Action
from shared.records.restore_holds import HoldKind, find_held
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The Panel's routes and the public ones."""

    @pages.get("/reviewer-pool")
    @guarded(Action.NATIONAL_OPEN)
    def reviewer_pool() -> str:
        return _page(front, Form())

    @pages.post("/reviewer-pool")
    @guarded(Action.NATIONAL_OPEN)
    def add_to_pool() -> Any:
        try:
            values = sent_values(QUESTIONS, front.desk.clock.now())
            with front.units() as uow:
                add_reviewer(values, by=actor(), uow=uow, desk=front.desk)
                uow.commit()
        except WrongFields as error:
            return _page(front, Form({}, sent_as_typed(QUESTIONS), error.errors)), 422
        flash(
            "The reviewer is added. Once checked, the entry is public from their first day.",
            "success",
        )
        return redirect("/reviewer-pool", 303)

    @pages.post("/reviewer-pool/removal")
    @guarded(Action.NATIONAL_OPEN)
    def remove_from_pool() -> Any:
        with front.units() as uow:
            remove_reviewer(request.form.get("reviewer", ""), by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        flash("The reviewer is no longer in the pool or on the public list.", "success")
        return redirect("/reviewer-pool", 303)

    @pages.get("/public/reviewers")
    @guarded(Action.PUBLIC)
    def public_reviewers() -> str:
        return render_template("review/public_reviewers.html", reviewers=_today(front))

    @pages.get("/public/reviewers.json")
    @guarded(Action.PUBLIC)
    def public_reviewers_json() -> Response:
        return jsonify(reviewers=[_public(one) for one in _today(front)])


def _today(front: Front) -> list[PoolReviewer]:
    with front.units() as uow:
        unlisted = {*find_unlisted(uow), *find_held(HoldKind.POOL_ENTRY, uow)}
        return [one for one in pool(uow, front.desk.today(), front.desk) if one.id not in unlisted]


def _public(one: PoolReviewer) -> dict[str, str | None]:
    return {
        "name": one.name,
        "expertise": one.expertise,
        "effective_from": one.effective_from.isoformat(),
        "effective_until": one.effective_until.isoformat() if one.effective_until else None,
    }


def _page(front: Front, form: Form) -> str:
    with front.units() as uow:
        reviewers, unlisted = list_entries(actor(), uow, front.desk), find_unlisted(uow)
    return render_template(
        "review/pool.html",
        reviewers=reviewers,
        unlisted=unlisted,
        today=front.desk.today(),
        asked=QUESTIONS,
        form=form,
        errors=form.errors,
    )
