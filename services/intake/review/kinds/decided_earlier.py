"""The six months count from the decision, which a meeting may have taken before it was signed."""

from datetime import datetime

from services.intake.domain.case_records import Field, FieldType, Values, WrongFields
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import Kind, Recording, holding
from services.intake.handlers.deadlines import load_facts
from services.intake.handlers.record_dates import Dated
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from shared.domain.access.policy import Action

_NAME = "decided-earlier"


def _check(values: Values, at: Recording) -> None:
    """The date can only move back: nobody gains time by it."""
    facts = load_facts(at.case, at.uow)
    signed = max(one.happened_at for one in facts if one.kind is FactKind.LCSPR_DECIDED)
    if datetime.fromisoformat(values["decided_at"]) >= signed:
        raise WrongFields({"decided_at": "The time must be before the decision on record"})


KINDS = (
    Kind(
        _NAME,
        "Record an earlier date for the decision",
        "The six months count from the decision to start the review. If it was taken before it "
        "was signed or entered here, record when. The deadlines come sooner.",
        (
            Field("decided_at", "When was it decided?", FieldType.INSTANT, "Enter when it was"),
            Field("reason", "Why is it only recorded now?", FieldType.TEXT, "Enter the reason"),
        ),
        writes=Action.CLOCK_RECORD,
        reads=Action.DECISION_SEE,
        button="Record the date",
        done="The six months count from that date.",
        dates=(Dated(FactKind.LCSPR_DECIDED, "decided_at"),),
        barred=not_commissioned,
        check=_check,
        shown_on="/review",
        section="terms",
        order=90,
        status=lambda at: Status.DONE if holding(_NAME, at.case, at.uow) else Status.IF_NEEDED,
    ),
)
