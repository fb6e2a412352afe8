"""The Panel decides on a national review, of one case or of a theme that links several."""

from dataclasses import replace
from datetime import UTC, date, datetime, time

from services.intake.domain.case_records import (
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.domain.cases import Case, CaseState, Guidance
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.national import LinkedCase
from services.intake.handlers.case_records import Kind, Recording, add_record
from services.intake.handlers.deadlines import NewFact, find_submitted, record_fact, timeline
from services.intake.handlers.desk import Desk
from services.intake.handlers.national import is_national, linked
from services.intake.log_entries import log_made_again
from services.intake.notices import send_notice
from services.intake.review.handlers.start.opening import found_or_opened
from services.intake.review.handlers.start.reading import allow_names
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import local_date
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork

MOST_CASES = 100


def _same_day(values: Values, at: Recording) -> None:
    """A correction changes the words; the clocks keep their day."""
    decided = timeline(at.case, at.uow).fact(FactKind.NATIONAL_REVIEW)
    if decided and values["decided_on"] not in {"", str(local_date(decided.happened_at))}:
        raise WrongFields({"decided_on": "The day of the decision cannot be changed"})


CASES = Field(
    "cases",
    "Which cases is the review about?",
    FieldType.CHOICES,
    "Choose at least one case",
    hint="Choose one, or all that a theme links. You cannot change this later.",
)
DECISION = Kind(
    "national-decision",
    "The decision on a national review",
    "The Panel decided on this review, with the criteria of regulation 3. The managers and "
    "partners of its cases can read the reasons.",
    (
        Field(
            "criteria",
            "Which criteria of regulation 3 does it meet?",
            FieldType.CHOICES,
            "Choose at least one criterion",
            options=(
                ("improvements", "It shows improvements that are needed", "Even if known before"),
                ("legislation", "It raises issues that may need a change to the law or guidance"),
                ("recurrent-themes", "It shows themes that recur"),
            ),
        ),
        Field("theme", "Theme", hint="What links the cases, if there are several. Name nobody."),
        Field(
            "reasons",
            "Why is it complex or of national importance?",
            FieldType.TEXT,
            "Enter the reasons for a national review",
        ),
        Field(
            "decided_on",
            "When did the Panel decide?",
            FieldType.DAY,
            hint="Leave it empty for today. The six months for the review run from this day.",
        ),
    ),
    stands="It is how the national review began. Close the case instead.",
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    check=_same_day,
    for_linked_cases=True,
    reader="The linked cases",
    barred=lambda at: "" if is_national(at.case, at.uow) else "This case is not a national review.",
)


def linkable(uow: UnitOfWork) -> list[Case]:
    """The cases whose pack the Panel has, newest first."""
    sent = tuple(find_submitted(uow))
    return uow.find(Case, id=sent, state=CaseState.OPEN, order_by="reference", descending=True)


def questions(uow: UnitOfWork) -> tuple[Field, ...]:
    """What the Panel is asked."""
    options = [(one.id, one.reference) for one in linkable(uow)]
    return (replace(CASES, options=options), *DECISION.fields)


def open_review(
    untrusted: Values, *, idempotency_key: str, by: str, uow: UnitOfWork, desk: Desk
) -> Case:
    """Open a national review, which the opener manages; the same key again answers the same one.

    The opener gets no role on the linked cases. Raises WrongFields, Invalid ``idempotency-key``,
    Conflict ``idempotency-key-reused``.
    """
    values = check_values(questions(uow), untrusted, desk.clock.now())
    cases = [one.id for one in uow.find(Case, id=tuple(values["cases"]), order_by="reference")]
    if len(cases) > MOST_CASES:
        raise WrongFields({"cases": f"Choose at most {MOST_CASES} cases"})
    if len(cases) > 1 and not values["theme"]:
        raise WrongFields({"theme": "Enter the theme that links these cases"})
    review, fresh = found_or_opened(
        Guidance.WT2026, idempotency_key, by=by, uow=uow, desk=desk, national=True
    )
    if not fresh:
        if [one.id for one in linked(review.id, uow)] != cases:
            raise Conflict(
                "idempotency-key-reused",
                "This was sent before with other cases, and a review was opened.",
            )
        return review
    for number, case in enumerate(cases, 1):
        uow.add(LinkedCase(new_id("lnk"), review.id, case, number))
    uow.emit("case.linked", case=review.id, aggregate=review.id, body={"cases": cases})
    desk.staff.grant(review.id, by, Role.MANAGER, "", by=by, uow=uow)
    at = Recording(review.id, by, uow, desk)
    allow_names(at)
    decision = add_record(DECISION, values, at)
    decided = decision.recorded_at
    if values["decided_on"] not in {"", str(desk.today())}:
        decided = datetime.combine(date.fromisoformat(values["decided_on"]), time(12), UTC)
    for kind in (FactKind.NATIONAL_REVIEW, FactKind.LCSPR_DECIDED):
        fact = NewFact(kind, decided, evidence=decision.id)
        record_fact(review.id, fact, by=by, uow=uow, desk=desk)
    for case in cases:
        facts = {"actor": by, "review": review.id}
        log_made_again(f"{review.id}-{case}", "case-linked", case, facts, desk.vault)
        send_notice("national-review", case, review.id, uow, roles=(Role.MANAGER, Role.SIGNATORY))
    return review
