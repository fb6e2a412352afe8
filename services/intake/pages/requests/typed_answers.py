"""An agency answers a reviewer's question by typing."""

from typing import Any

from flask import Blueprint, flash, redirect, request

from services.intake.domain.case_records import WrongFields
from services.intake.front import Front, actor
from services.intake.pages.requests.one_request import request_page
from services.intake.review.handlers.messages.agency_questions import send_typed_answer
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict
from shared.web.access.guard import guarded


def add(pages: Blueprint, front: Front) -> None:
    """The form's route."""

    @pages.post("/requests/<request_id>/answer")
    @guarded(Action.UPLOAD_MAKE, target=front.of_request)
    def send_answer(request_id: str) -> Any:
        typed = request.form.get("answer", "")
        try:
            with front.units() as uow:
                send_typed_answer(request_id, typed, by=actor(), uow=uow, desk=front.desk)
        except (WrongFields, Conflict) as error:
            errors = error.errors if isinstance(error, WrongFields) else {"answer": error.message}
            return request_page(front, request_id, errors), 422
        flash("Your answer was sent.", "success")
        return redirect(f"/requests/{request_id}", 303)
