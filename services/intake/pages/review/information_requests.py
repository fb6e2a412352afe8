"""A case's subject access and freedom of information requests, each with its next step."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.documents.naming import names_of
from services.intake.review.handlers.information_requests import answers
from services.intake.review.handlers.information_requests.on_record import (
    InformationRequest,
    list_requests,
)
from services.intake.review.handlers.overview.board import ShownClock
from services.intake.review.kinds.health_opinions import HEALTH_OPINION, list_shown_fields
from services.intake.review.kinds.information_requests import KINDS
from services.intake.views.own_documents import shown
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded

_HERE = "/cases/<case>/information-requests"


def add(pages: Blueprint, front: Front) -> None:
    """The page, and its buttons that send a letter for redaction or download an approved file."""

    @pages.get(_HERE)
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def information_requests(case: str) -> str:
        return _render_page(front, case, {})

    @pages.post(_HERE)
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def answer_information_request(case: str) -> Any:
        try:
            with front.units() as uow:
                at = Recording(case, actor(), uow, front.desk)
                asked = _find_request(request.form.get("to", ""), at)
                if "file" in request.form:
                    return answers.download_file(asked, request.form["file"], at).answer()
                answers.send_answer(asked, at)
        except Conflict as error:
            return _render_page(front, case, {"": error.message}), 422
        flash("The letter is on its way to the redaction officer.", "success")
        return redirect(request.path, 303)


def _find_request(key: str, at: Recording) -> InformationRequest:
    for one in list_requests(at):
        if one.id == key:
            return one
    raise Invalid("request-missing", "There is no such request on this case.")


def _render_page(front: Front, case: str, errors: dict[str, str]) -> str:
    with front.units() as uow:
        at = Recording(case, actor(), uow, front.desk)
        return render_template(
            "review/information_requests.html",
            case=case,
            reference=open_case_record(case, uow).reference,
            cards=[_describe_request(one, at) for one in reversed(list_requests(at))],
            kinds=[(one, one.fields_for(at)) for one in KINDS],
            opinion=(HEALTH_OPINION, list_shown_fields(at)),
            errors=errors,
            back=f"/cases/{case}",
        )


def _describe_request(asked: InformationRequest, at: Recording) -> dict[str, Any]:
    letter, schedule = answers.load_letter(asked, at), asked.schedule
    left_out = names_of(schedule.left_out if schedule else (), at.uow)
    return {
        "asked": asked,
        "clock": ShownClock(asked.clock),
        "step": answers.find_next_step(asked, letter, at),
        "held": answers.find_answer_hold(asked, at),
        "barred": answers.find_bar(asked, at),
        "schedule": answers.describe_schedule(schedule, at) if schedule else [],
        "left_out": sorted(one.called for one in left_out.values()),
        "letter": letter,
        "versions": [shown(one, at.uow, "the requester") for one in letter.versions],
        "files": answers.list_files(asked, letter, at),
    }
