"""A redaction approver reads marked words of a decision, and passes the false alarms."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.cases import Case
from services.intake.front import Front, actor
from services.intake.pages.review.decision.words import why
from services.intake.review.handlers.decision import marks
from shared.domain.access.policy import Action
from shared.domain.copies.audience import name_audiences
from shared.domain.errors import Conflict, Invalid, Refused
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The second reader's routes."""

    @pages.get("/cases/<case>/decision/second-reading")
    @guarded(Action.REDACTION_APPROVE, target=front.of_case)
    def second_reading(case: str) -> str:
        return _page(front, case, Form())

    @pages.post("/cases/<case>/decision/second-reading")
    @guarded(Action.REDACTION_APPROVE, target=front.of_case)
    def pass_words(case: str) -> Any:
        chosen = request.form.getlist("words")
        try:
            with front.units() as uow:
                marks.pass_words(case, chosen, by=actor(), uow=uow, desk=front.desk)
                uow.commit()
        except (Invalid, Conflict, Refused) as error:
            return _page(front, case, Form({}, {"words": chosen}, {"words": error.message})), 422
        flash("You have allowed the words. We are checking the text again.", "success")
        return redirect(f"/cases/{case}/decision/second-reading", 303)


def _page(front: Front, case: str, form: Form) -> str:
    with front.units() as uow:
        kept = uow.get(Case, case)
        doubts = marks.doubts_of(case, by=actor(), uow=uow, desk=front.desk)
    return render_template(
        "review/second_reading.html",
        case=kept,
        doubts=doubts,
        why=why,
        name_audiences=name_audiences,
        form=form,
        errors=form.errors,
        back="/decisions",
    )
