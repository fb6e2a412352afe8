"""The decision on a national review, and a linked case's answer to its terms of reference."""

from dataclasses import replace

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    Values,
    WrongFields,
    typed_text,
)
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, Recording, add_record
from services.intake.handlers.national import is_national, linked
from services.intake.review.handlers.local_review.terms import CHANGE
from services.intake.review.handlers.national_review.links import ANSWER, AUDIENCE, shared_with
from services.intake.review.handlers.national_review.opening import DECISION
from services.intake.review.kinds.terms import TERMS_AGREED
from shared.domain.access.policy import Action

_VERSION, *_ANSWER = TERMS_AGREED.fields
_ELSEWHERE = "The comment is on the page of the linked cases, once it is checked for names."


def _asks(at: Recording) -> tuple[Field, ...]:
    versions = [
        (one.terms, f"{one.reference}, version {one.version}")
        for one in shared_with(at)
        if one.terms
    ]
    return (replace(_VERSION, options=versions), *_ANSWER)


def _barred(at: Recording) -> str:
    if is_national(at.case, at.uow) or not any(one.terms for one in shared_with(at)):
        return "No national review of this case has terms of reference yet."
    return ""


def _check(values: Values, _: Recording) -> None:
    if values["answer"] == CHANGE and not values["comment"]:
        raise WrongFields({"comment": "Enter what should change"})


def _pass_on(record: CaseRecord, values: Values, at: Recording) -> None:
    """The answer counts on the review's own terms. The comment stays on this case.

    A partner may know the children of the other cases too, so it is checked against them all.
    """
    review = at.uow.get(CaseRecord, values["version"]).case
    if len(linked(review, at.uow)) > 1:
        text = typed_text(TERMS_AGREED.fields, values)
        text_checks.begin(replace(record, case=review), text, AUDIENCE, at.uow, at.desk)
    answer = {**values, "comment": _ELSEWHERE if values["comment"] else ""}
    add_record(TERMS_AGREED, answer, replace(at, case=review))


KINDS = (
    DECISION,
    Kind(
        ANSWER,
        "Agree the terms of a national review",
        "Your answer is for one version of the scope and methodology. The Panel reads your comment "
        "once Lockgate has checked that it names nobody.",
        TERMS_AGREED.fields,
        stands="It is a partner's agreement.",
        writes=Action.DECISION_SIGN,
        reads=Action.DECISION_SEE,
        button="Send your answer",
        done="Your answer has been recorded.",
        again="Answer again",
        outcome="answer",
        asks=_asks,
        about=lambda values, at: f"{values['version']} {at.by}",
        barred=_barred,
        check=_check,
        then=_pass_on,
        checked_for=(AUDIENCE,),
    ),
)
