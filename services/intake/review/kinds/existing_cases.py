"""What was done before a case was brought in, and a partner's word that the decision was theirs."""

from dataclasses import replace

from services.intake.domain.case_records import Field, FieldType, Values
from services.intake.domain.start.earlier_steps import CONFIRMATION
from services.intake.handlers.case_records import Kind, Recording
from services.intake.review.handlers.holds import find_unconfirmed_decision
from services.intake.review.handlers.start.existing_cases import EARLIER_STEPS
from services.intake.review.handlers.start.partners import speakers
from shared.domain.access.policy import Action
from shared.domain.calendar import in_words

_DECISION = Field(
    "decision",
    "Do you confirm this decision?",
    FieldType.CHOICE,
    "Confirm it, or tell the manager what is wrong",
)


def _ask_decision(at: Recording) -> tuple[Field, ...]:
    fact = find_unconfirmed_decision(at.case, at.uow)
    if fact is None or fact.day is None:
        return (_DECISION,)
    said = f"Yes: on {in_words(fact.day)} the partners decided to commission a local review"
    return (replace(_DECISION, options=((fact.day.isoformat(), said),)),)


def _name_decision(_values: Values, at: Recording) -> str:
    fact = find_unconfirmed_decision(at.case, at.uow)
    return fact.id if fact else ""


def _refuse_confirmation(at: Recording) -> str:
    fact = find_unconfirmed_decision(at.case, at.uow)
    if fact is None:
        return "There is no decision to confirm."
    if at.by == fact.recorded_by or at.by not in speakers(at.case, at.uow, at.desk):
        return "Somebody who signs for a partner, and did not enter the decision, must confirm it."
    return ""


KINDS = (
    EARLIER_STEPS,
    Kind(
        CONFIRMATION,
        "Confirm the earlier decision",
        "The manager has recorded a decision that was taken outside Lockgate. Check it against "
        "your own records. Nothing is published on it until a partner confirms it.",
        (_DECISION,),
        stands="It is a partner's agreement.",
        writes=Action.DECISION_SIGN,
        reads=Action.DECISION_SEE,
        button="Confirm",
        done="Your confirmation has been recorded.",
        asks=_ask_decision,
        about=_name_decision,
        barred=_refuse_confirmation,
    ),
)
