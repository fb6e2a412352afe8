"""Terms of reference, and the agreement of each party to one version of them."""

from dataclasses import replace

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import Kind, Link, Recording, holding, values_of
from services.intake.handlers.national import is_national
from services.intake.notices import send_notice
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.local_review.shared_texts import TERMS_TEXT
from services.intake.review.handlers.local_review.terms import (
    AGREE,
    AGREED,
    CHANGE,
    HEADINGS,
    TERMS,
    parties_of,
    terms_of,
)
from shared.domain.access.policy import Action, Role

_VERSION = Field("version", "Which version?", FieldType.CHOICE, "Choose the version that you read")
_ANSWER = (
    Field(
        "answer",
        "Do you agree to these terms?",
        FieldType.CHOICE,
        "Choose whether you agree",
        options=((AGREE, "I agree"), (CHANGE, "I ask for a change")),
    ),
    Field("comment", "Comment", FieldType.TEXT, hint="If you ask for a change, say what."),
)


def _check_terms(values: Values, at: Recording) -> None:
    if values["period_to"] < values["period_from"]:
        raise WrongFields({"period_to": "The period must end after it starts"})
    if values in values_of(holding(TERMS, at.case, at.uow), at.desk):
        raise WrongFields({"questions": "Nothing has changed, so there is no new version"})


def _ask_again(record: CaseRecord, _: Values, at: Recording) -> None:
    for one in holding(AGREED, at.case, at.uow):
        at.uow.save(replace(one, holds=False))
    asked = {person for one in parties_of(at) for person in one.people}
    send_notice("terms-to-agree", at.case, record.id, at.uow, people=asked - {at.by})


def _asks(at: Recording) -> tuple[Field, ...]:
    found = at.uow.find(CaseRecord, case=at.case, record_kind=TERMS, order_by="recorded_at")
    in_order = sorted(found, key=lambda one: one.holds)
    versions = [(one.id, f"Version {number}") for number, one in enumerate(in_order, start=1)]
    return (replace(_VERSION, options=versions[::-1]), *_ANSWER)


def _speaks_for(at: Recording) -> list[str]:
    return [one.code for one in parties_of(at) if at.by in one.people]


def _cannot_answer(at: Recording) -> str:
    if not holding(TERMS, at.case, at.uow):
        return "There are no terms of reference yet. Write them first."
    if not _speaks_for(at):
        return "Only somebody who may sign for a partner today can agree to the terms."
    return not_commissioned(at)


def _about(_: Values, at: Recording) -> str:
    """A seat has one answer. On a national review each partner of a case has their own."""
    return " ".join([*_speaks_for(at), *([at.by] if is_national(at.case, at.uow) else [])])


def _check_answer(values: Values, at: Recording) -> None:
    if not at.uow.get(CaseRecord, values["version"]).holds:
        raise WrongFields({"version": "There is a newer version. Read it before you answer"})
    if values["answer"] == CHANGE and not values["comment"]:
        raise WrongFields({"comment": "Enter what should change"})


def _answered(record: CaseRecord, values: Values, at: Recording) -> None:
    # Of this and a new version at the same moment, one is told to try again.
    at.uow.save(replace(at.uow.get(CaseRecord, values["version"]), holds=True))
    terms = terms_of(at)
    if record.outcome == CHANGE or (terms and terms.agreed):
        send_notice("terms-answered", at.case, record.id, at.uow, roles=[Role.MANAGER])


def _status(at: Recording) -> Status:
    terms = terms_of(at)
    if terms is None or terms.agreed:
        return TERMS_TEXT.status(at)
    if any(terms.answer(one) == CHANGE for one in terms.parties):
        return Status.URGENT
    own = any(at.by in one.people and not terms.answer(one) for one in terms.parties)
    return Status.TO_DO if own else Status.WAITING


TERMS_OF_REFERENCE = Kind(
    TERMS,
    "Write the terms of reference",
    "Say what the review will look at, and how. A change makes a new version, and everybody must "
    "agree again. Use labels such as Child A instead of names.",
    (
        Field("period_from", "The period starts on", FieldType.DAY, "Enter when the period starts"),
        Field(
            "period_to",
            "The period ends on",
            FieldType.DAY,
            "Enter when the period ends",
            ahead=True,
        ),
        Field(
            "questions",
            HEADINGS["questions"],
            FieldType.TEXT,
            "Enter the questions for the review",
            hint="Ask what life was like for the child, and why things happened. A review is "
            "about learning, not blame.",
        ),
        Field(
            "methodology",
            HEADINGS["methodology"],
            FieldType.TEXT,
            "Enter how the review will be done",
            hint="The methodology, and how the family and practitioners will take part.",
        ),
        Field(
            "proportionate",
            HEADINGS["proportionate"],
            FieldType.TEXT,
            "Enter why this is proportionate",
            hint="Explain why the size of the review fits what there is to learn.",
        ),
    ),
    stands="It is a text with versions. Write a new one.",
    writes=Action.REVIEW_WRITE,
    reads=Action.REVIEW_WRITE,
    button="Save and ask for agreement",
    done="The terms are saved. Those who must agree are asked by email.",
    barred=not_commissioned,
    check=_check_terms,
    then=_ask_again,
    for_linked_cases=True,
    reader="The linked cases",
    shown_on="/terms",
)

TERMS_AGREED = Kind(
    AGREED,
    "Agree the terms of reference",
    "Your answer is for one version. If the terms change, you will be asked again.",
    (_VERSION, *_ANSWER),
    stands="It is a partner's agreement.",
    writes=Action.REVIEW_WRITE,
    reads=Action.REVIEW_WRITE,
    button="Save your answer",
    done="Your answer has been recorded.",
    outcome="answer",
    asks=_asks,
    about=_about,
    barred=_cannot_answer,
    check=_check_answer,
    then=_answered,
    shown_on="/terms",
)

KINDS = (TERMS_OF_REFERENCE, TERMS_AGREED)
LINKS = (Link("Terms of reference", "/cases/{}/terms", Action.REVIEW_WRITE, "terms", 10, _status),)
