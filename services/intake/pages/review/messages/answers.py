"""The manager's pages for readers' messages: the list, and one message with its answer."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.messages import UNANSWERED, Message
from services.intake.front import Front, actor
from services.intake.handlers.documents.moves import find_present_agency
from services.intake.handlers.requests.recipients import find_untold
from services.intake.pages.review.messages.from_readers import contact_of
from services.intake.review.handlers.messages import agency_questions, answers
from services.intake.review.handlers.messages.from_readers import opened
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

_HERE = "/questions/<message>"


def add(pages: Blueprint, front: Front) -> None:
    """The manager's routes."""
    managers = guarded(Action.CASE_MANAGE, target=front.of_message)
    pages.add_app_template_filter(lambda text: Audience.parse(text).called, "reader_called")

    @pages.get("/cases/<case>/questions")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def questions_page(case: str) -> str:
        with front.units() as uow:
            found = uow.find(Message, case=case, order_by="sent_at")
            waiting = [one for one in found if one.state in UNANSWERED]
            done = [one for one in reversed(found) if one.state not in UNANSWERED]
            return render_template(
                "review/questions.html",
                case=case,
                rows=opened([*waiting, *done], uow=uow, desk=front.desk),
                names=front.staff.person_names({one.person for one in found}, uow),
                contact=contact_of(front, case, uow),
                back=f"/cases/{case}",
            )

    @pages.get(_HERE)
    @managers
    def question_page(message: str) -> str:
        return _page(front, message)

    @pages.post(_HERE)
    @managers
    def answer_question(message: str) -> Any:
        typed = {name: request.form.get(name, "") for name in ("answer", "question")}
        try:
            if request.form.get("step") == "forward":
                return redirect(_forward(front, message, typed["question"]), 303)
            _act(front, message, typed["answer"])
        except (WrongFields, Conflict) as error:
            errors = error.errors if isinstance(error, WrongFields) else {"": error.message}
            return _page(front, message, Form({}, typed, errors)), 422
        return redirect(request.path, 303)


def _forward(front: Front, message: str, wording: str) -> str:
    """Returns where to go next: to the request, if nobody at the agency has been told of it."""
    with front.units() as uow:
        made = agency_questions.forward_question(
            message, wording, by=actor(), uow=uow, desk=front.desk
        )
        untold = find_untold([made], uow)
        uow.commit()
    if untold:
        flash("Nobody has been told at this agency. Send somebody a link.")
        return f"/requests/{made.id}"
    flash("The question was passed on.", "success")
    return request.path


def _act(front: Front, message: str, typed: str) -> None:
    step, by, desk = request.form.get("step"), actor(), front.desk
    with front.units() as uow:
        if step == "close":
            answers.close(message, by=by, uow=uow, desk=desk)
        elif step == "pass":
            answers.send_anyway(message, request.form.get("seen", ""), by=by, uow=uow, desk=desk)
        else:
            answers.answer(message, typed, by=by, uow=uow, desk=desk)
        uow.commit()
    if step == "close":
        flash("Lockgate has recorded that you answered another way.", "success")


def _describe_question(front: Front, message: Message, uow: UnitOfWork) -> dict[str, Any]:
    place = agency_questions.find_place(message, uow, front.desk)
    agency = find_present_agency(place.document, uow)
    return {
        "place": place,
        "agency": front.staff.agency_names([agency], uow)[agency],
        "quotation": agency_questions.quote_passage(message, uow, front.desk),
        "progress": agency_questions.find_progress([message], uow)[message.id],
    }


def _page(front: Front, message_id: str, form: Form | None = None) -> str:
    with front.units() as uow:
        message = uow.get(Message, message_id)
        shown = opened([message], uow=uow, desk=front.desk, unchecked=True)[0]
        names = front.staff.person_names({message.person, message.answered_by} - {""}, uow)
        for_agency = _describe_question(front, message, uow) if message.passage else {}
    typed = {"answer": shown.answer, "question": shown.text}
    typed |= {name: text for name, text in form.typed.items() if text} if form else {}
    errors = form.errors if form else {}
    return render_template(
        "review/question.html",
        shown=shown,
        message=message,
        names=names,
        form=Form({}, typed, errors),
        **for_agency,
        errors=errors,
        back=f"/cases/{message.case}/questions",
    )
