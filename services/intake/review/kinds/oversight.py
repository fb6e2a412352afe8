"""Regulation 14: the partners check a review's time and quality, and ask things in writing."""

from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import (
    YES_NO,
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import ClockCode, ClockState, headline
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import (
    Kind,
    Notice,
    Recording,
    holding,
    unanswered,
)
from services.intake.handlers.deadlines import all_clocks_of
from services.intake.handlers.record_dates import Dated
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.local_review.reviewers import appointed
from shared.domain.access.policy import Action, Role

_CHECK, _REQUEST, _ANSWER = "review-check", "reviewer-request", "reviewer-answer"
_DAY = Field("checked_on", "When was it checked?", FieldType.DAY, today=True)


def _check(values: Values, _: Recording) -> None:
    if "no" in {values["on_time"], values["quality"]} and not values["note"]:
        raise WrongFields({"note": "Enter what will be done about it"})


def _checks(at: Recording) -> Status | tuple[Status, str]:
    """The check recurs, so one on record completes the task only until the next is due."""
    due = {ClockState.DUE_TODAY: Status.TO_DO, ClockState.LATE: Status.URGENT}
    for clock in all_clocks_of(at.uow.get(Case, at.case), at.uow, at.desk):
        if clock.code is ClockCode.C16 and clock.state in due:
            return due[clock.state], headline(clock)
    if holding(_CHECK, at.case, at.uow):
        return Status.DONE
    return Status.LATER if not_commissioned(at) else Status.TO_DO


def _no_reviewer(at: Recording) -> str:
    return not_commissioned(at) or (
        "" if appointed(at.case, at.uow) else "Appoint a reviewer first."
    )


def _check_due(values: Values, at: Recording) -> None:
    if date.fromisoformat(values["due"]) < at.desk.today():
        raise WrongFields({"due": "The date must be today or later"})


def _no_reminder(record: CaseRecord, _: Values, at: Recording) -> None:
    at.uow.save(replace(at.uow.get(CaseRecord, record.about), reminded=True))


def _requests(at: Recording) -> Status:
    waiting = unanswered(_REQUEST, _ANSWER, at.case, at.uow)
    if any(one.due_on and one.due_on < at.desk.today() for one in waiting):
        return Status.URGENT
    if waiting:
        own = any(one.about == at.by for one in appointed(at.case, at.uow))
        return Status.TO_DO if own else Status.WAITING
    return Status.DONE if holding(_REQUEST, at.case, at.uow) else Status.IF_NEEDED


KINDS = (
    Kind(
        _CHECK,
        "Check progress and quality",
        "The partners must check the review at regular times (regulation 14). Each check sets the "
        "date for the next. Only the manager and the partners can read this.",
        (
            Field(
                "on_time",
                "Is the review on time?",
                FieldType.CHOICE,
                "Choose whether the review is on time",
                options=YES_NO,
            ),
            Field(
                "quality",
                "Is the work good enough?",
                FieldType.CHOICE,
                "Choose whether the work is good enough",
                hint="It keeps the child at the centre, and asks why things happened.",
                options=YES_NO,
            ),
            Field("note", "What you found, and what will be done", FieldType.TEXT),
            _DAY,
        ),
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_WRITE,
        many=True,
        button="Record the check",
        done="The check has been recorded.",
        again="Record another check",
        outcome="on_time",
        barred=not_commissioned,
        check=_check,
        dates=(Dated(FactKind.REVIEW_CHECKED, _DAY.name),),
        section="work",
        order=10,
        status=_checks,
    ),
    Kind(
        _REQUEST,
        "Written requests to the reviewer",
        "The partners may ask the reviewer for information or a draft. The request must be in "
        "writing (regulation 14).",
        (
            Field(
                "wanted",
                "What is asked for?",
                FieldType.CHOICE,
                "Choose what you ask for",
                options=(("information", "Information"), ("draft", "A draft of the report")),
            ),
            Field(
                "words",
                "The request",
                FieldType.TEXT,
                "Enter the request",
                hint="Use labels such as Child A instead of names.",
            ),
            Field("due", "By when?", FieldType.DAY, "Enter the date to answer by", ahead=True),
        ),
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_SEE,
        many=True,
        button="Send the request",
        done="The request is saved. The reviewer sees it once it is checked for names.",
        again="Make another request",
        outcome="wanted",
        tells=Notice("reviewer-asked", (Role.REVIEWER,)),
        due="due",
        reminds=Notice("reviewer-answer-due", (Role.REVIEWER, Role.MANAGER)),
        barred=_no_reviewer,
        check=_check_due,
        section="work",
        order=20,
        status=_requests,
    ),
    Kind(
        _ANSWER,
        "Answer a written request",
        "The manager and the partners read your answer. To send a draft, use Upload a draft "
        "instead.",
        (Field("words", "Answer", FieldType.TEXT, "Enter the answer"),),
        stands="The partners can already read it. Change it, or answer again.",
        writes=Action.REVIEW_CONDUCT,
        reads=Action.REVIEW_SEE,
        many=True,
        button="Send the answer",
        done="The answer has been recorded.",
        tells=Notice("reviewer-answered", (Role.MANAGER,)),
        then=_no_reminder,
        answers=_REQUEST,
    ),
)
