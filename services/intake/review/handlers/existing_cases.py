"""Bringing in a case that began elsewhere. Its earlier steps rest on the manager's word."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, check_values
from services.intake.domain.cases import Case, Guidance
from services.intake.domain.earlier_steps import (
    EXISTING_CASE,
    FINISHED,
    STEP_FIELDS,
    STEPS,
    check_steps,
)
from services.intake.domain.facts import ELSEWHERE, ClockFact, FactKind
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, Recording, add_record
from services.intake.handlers.deadlines import add_fact, refresh, seal_reference
from services.intake.handlers.desk import Desk
from services.intake.review.handlers._brought_in_people import send_entered_people
from services.intake.review.handlers.cases import open_case
from services.intake.review.handlers.notification_pack import answers
from services.intake.review.handlers.referrals import QUESTIONS
from shared.domain.calendar import start_of_day
from shared.domain.errors import Conflict
from shared.domain.policy import Action
from shared.domain.typed_text import SIN_REFERENCE
from shared.ports.unit_of_work import UnitOfWork

_OF_THE_FAMILY = ("child_name", "child_born_on", "parents", "siblings", "happened_on")


def _record_steps(record: CaseRecord, values: Values, at: Recording) -> None:
    """The clocks are reckoned once, so that none is late for a moment and sends a reminder."""
    for number, (name, step) in enumerate(STEPS.items()):
        if values[name]:
            day = date.fromisoformat(values[name])
            fact = ClockFact(
                id=f"{ELSEWHERE}{record.id}.{number:02}",
                case=at.case,
                kind=step.fact,
                happened_at=start_of_day(day),
                recorded_at=record.recorded_at,
                recorded_by=at.by,
                back_dated=day < at.desk.today(),
                evidence=values["reference"] if step.fact is FactKind.SIN_SENT else "",
            )
            add_fact(seal_reference(fact, at.desk), at.uow, at.desk)
    if reference := values["reference"]:
        text_checks.submit_text(
            SIN_REFERENCE, at.case, at.case, reference, by=at.by, uow=at.uow, desk=at.desk
        )
    send_entered_people(record, at)
    refresh(at.case, "brought-in", uow=at.uow, desk=at.desk)


def _refuse_once_begun(at: Recording) -> str:
    if all(one.is_from_elsewhere for one in at.uow.find(ClockFact, case=at.case)):
        return ""
    return (
        "Steps have been recorded in Lockgate since then. Change a deadline's date on the case's "
        "History page. Change people and the date of the incident in the register."
    )


EARLIER_STEPS = Kind(
    EXISTING_CASE,
    "What was done before Lockgate",
    "Each step that has a date is recorded as done elsewhere, on your word. Every other duty "
    "keeps its true deadline, even if that has passed.",
    (*STEP_FIELDS, *(one for one in QUESTIONS if one.name in _OF_THE_FAMILY)),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    done="Recorded. The deadlines have been worked out again.",
    outcome="stage",
    barred=_refuse_once_begun,
    check=lambda values, _: check_steps(values),
    then=_record_steps,
)
EXISTING_FIELDS = (
    Field(
        "guidance",
        "Which guidance applied when it began?",
        FieldType.CHOICE,
        "Choose the guidance",
        options=[(one.value, one.replace("WT", "Working Together ")) for one in Guidance],
    ),
    *EARLIER_STEPS.fields,
)


def bring_in_case(
    untrusted: Values, *, idempotency_key: str, by: str, uow: UnitOfWork, desk: Desk
) -> Case:
    """Open a case with its earlier steps, and register the family. A finished one gets no team.

    The same key again answers the same case. Raises WrongFields, Invalid ``idempotency-key``, and
    Conflict ``idempotency-key-reused`` for the same key with other answers.
    """
    values = check_values(EXISTING_FIELDS, untrusted, desk.clock.now())
    check_steps(values)
    guidance = Guidance(values.pop("guidance"))
    opening = replace(desk, staff_case=None) if values["stage"] == FINISHED else desk
    case = open_case(guidance, idempotency_key=idempotency_key, by=by, uow=uow, desk=opening)
    known, at = answers(EXISTING_CASE, case.id, uow, desk), Recording(case.id, by, uow, desk)
    if not known:
        add_record(EARLIER_STEPS, values, at)
    elif known != values:
        said = f"This was sent before with other answers, as {case.reference}. Correct them there."
        raise Conflict("idempotency-key-reused", said)
    return case
