"""Bringing in a case that began elsewhere. Its earlier steps rest on the manager's word."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.domain.cases import EXACT_DATES_BY_DEFAULT, Case, Guidance
from services.intake.domain.deadlines.facts import ELSEWHERE, ClockFact, FactKind, Timeline
from services.intake.domain.start.earlier_steps import (
    EXISTING_CASE,
    FINISHED,
    STAGES,
    STEP_FIELDS,
    STEPS,
    check_steps,
)
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, Recording, add_record, holding
from services.intake.handlers.deadlines import (
    add_fact,
    load_facts,
    open_reference,
    refresh,
    seal_reference,
    take_back_fact,
)
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.start.brought_in_people import send_entered_people
from services.intake.review.handlers.start.cases import open_case
from services.intake.review.handlers.start.notification_pack import answers
from services.intake.review.handlers.start.referrals import QUESTIONS
from shared.domain.access.policy import Action
from shared.domain.calendar import in_words, local_date, start_of_day
from shared.domain.errors import Conflict
from shared.domain.typed_text import SIN_REFERENCE
from shared.ports.unit_of_work import UnitOfWork

_OF_THE_FAMILY = ("child_name", "child_born_on", "parents", "siblings", "happened_on")
_QUESTIONS = (*STEP_FIELDS, *(field for field in QUESTIONS if field.name in _OF_THE_FAMILY))
_REASON = Field(
    "reason",
    "Why are you changing a step?",
    FieldType.TEXT,
    hint="Needed if you change or empty a date after anything else was recorded on the case. "
    "It is shown under History",
    is_asked_anew=True,
)


@dataclass(frozen=True, slots=True)
class _Changes:
    """How new answers differ from the steps on record. Each fact is under its field's name."""

    taken_back: dict[str, ClockFact]
    added: dict[str, ClockFact]


def _find_changes(
    values: Values, facts: Sequence[ClockFact], record: str, at: Recording
) -> _Changes:
    """A step that is as it was keeps its fact, and with that a partner's confirmation."""
    entered = {fact.kind: fact for fact in facts if fact.is_from_elsewhere}
    series = next((fact.series for fact in entered.values()), f"{ELSEWHERE}{record}")
    # A corrected step joins the series of the others, under an id that its first date did not have.
    ending = f"-{at.uow.count(ClockFact, case=at.case)}" if entered else ""
    changes, now = _Changes({}, {}), at.desk.clock.now()
    for number, (name, step) in enumerate(STEPS.items()):
        day = date.fromisoformat(values[name]) if values[name] else None
        reference = values["reference"] if step.fact is FactKind.SIN_SENT else ""
        if before := entered.get(step.fact):
            if (before.day, open_reference(before, at.desk).evidence) == (day, reference):
                continue
            changes.taken_back[name] = before
        if day:
            changes.added[name] = ClockFact(
                id=f"{series}.{number:02}{ending}",
                case=at.case,
                kind=step.fact,
                happened_at=start_of_day(day),
                recorded_at=now,
                recorded_by=at.by,
                back_dated=day < at.desk.today(),
                evidence=reference,
            )
    return changes


def _has_begun(facts: Sequence[ClockFact]) -> bool:
    """Return whether any step was recorded in Lockgate itself."""
    return any(
        not fact.is_from_elsewhere and fact.kind is not FactKind.TAKEN_BACK for fact in facts
    )


def _check_answers(values: Values, at: Recording) -> None:
    facts = load_facts(at.case, at.uow)
    check_steps(values, is_correction=bool(facts))
    if not _has_begun(facts):
        return
    changes = _find_changes(values, facts, "", at)
    errors = _find_clashes(changes, facts)
    if (changes.taken_back or changes.added) and not values[_REASON.name]:
        errors[_REASON.name] = "Enter why you are changing a step"
    if errors:
        raise WrongFields(errors)


def _find_clashes(changes: _Changes, facts: Sequence[ClockFact]) -> dict[str, str]:
    """Return an error for each new date that would not count, or would undo a step taken here."""
    kept = [fact for fact in facts if fact not in changes.taken_back.values()]
    after = Timeline.of([*kept, *changes.added.values()])
    errors = {
        name: f"{STEPS[name].label}: a later entry in Lockgate replaces this. Change that entry "
        "under History"
        for name, fact in changes.added.items()
        if fact not in after.holding
    }
    sent = Timeline.of(facts).fact(FactKind.SIN_SENT)
    if sent and not sent.is_from_elsewhere and sent not in after.holding:
        day = in_words(local_date(sent.happened_at))
        errors["aware_on"] = f"{STEPS['aware_on'].label}: this cannot be after {day}"
    return errors


def _list_earlier_decision_dates(changes: _Changes, facts: Sequence[ClockFact]) -> list[ClockFact]:
    """Return the earlier dates given for a decision that is taken back, unless one was signed here.

    Left alone, they would commission a review that no partner had signed or confirmed.
    """
    if "decided_on" not in changes.taken_back or "decided_on" in changes.added:
        return []
    decisions = [fact for fact in facts if fact.kind is FactKind.LCSPR_DECIDED]
    here = [fact for fact in decisions if not fact.is_from_elsewhere]
    return here if all(fact.evidence.startswith("rec-") for fact in here) else []


def _record_steps(record: CaseRecord, values: Values, at: Recording) -> None:
    """The clocks are reckoned once, so that none is late for a moment and sends a reminder."""
    facts = load_facts(at.case, at.uow)
    changes = _find_changes(values, facts, record.id, at)
    for fact in (*changes.taken_back.values(), *_list_earlier_decision_dates(changes, facts)):
        take_back_fact(fact, values[_REASON.name], by=at.by, uow=at.uow, desk=at.desk)
    for fact in changes.added.values():
        add_fact(seal_reference(fact, at.desk), at.uow, at.desk)
    if "notified_on" in changes.added and (reference := values["reference"]):
        text_checks.submit_text(
            SIN_REFERENCE, at.case, at.case, reference, by=at.by, uow=at.uow, desk=at.desk
        )
    send_entered_people(record, at)
    refresh(at.case, "brought-in", uow=at.uow, desk=at.desk)


def _refuse_if_begun_here(at: Recording) -> str:
    if holding(EXISTING_CASE, at.case, at.uow) or not _has_begun(load_facts(at.case, at.uow)):
        return ""
    return "This case began in Lockgate. Change a deadline's date on the case's History page."


EARLIER_STEPS = Kind(
    EXISTING_CASE,
    "What was done before Lockgate",
    "Each step that has a date is recorded as done elsewhere, on your word. Every other duty "
    "keeps its true deadline, even if that has passed. You can correct a date at any time.",
    (*_QUESTIONS, _REASON),
    stands="Take back each of its dates by itself.",
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    done="Recorded. The deadlines have been worked out again.",
    outcome="stage",
    barred=_refuse_if_begun_here,
    check=_check_answers,
    then=_record_steps,
)


def take_back_step(fact: ClockFact, reason: str, at: Recording) -> None:
    """Empty the date of one step from elsewhere, and lower the case's stage as far as it must go.

    Raises WrongFields if no stage fits what is left.
    """
    values = answers(EXISTING_CASE, at.case, at.uow, at.desk) | {_REASON.name: reason}
    values |= {name: "" for name, step in STEPS.items() if step.fact is fact.kind}
    if fact.kind is FactKind.SIN_SENT:
        values["reference"] = ""
    stages = list(STAGES)
    for stage in reversed(stages[: stages.index(values["stage"]) + 1]):
        try:
            check_steps(values | {"stage": stage}, is_correction=True)
        except WrongFields:
            continue
        add_record(EARLIER_STEPS, values | {"stage": stage}, at)
        return
    needed = "The other steps that were done before Lockgate need this one. Change it instead"
    raise WrongFields({"entry": needed})


EXISTING_FIELDS = (
    Field(
        "guidance",
        "Which guidance applied when it began?",
        FieldType.CHOICE,
        "Choose the guidance",
        options=[(one.value, one.replace("WT", "Working Together ")) for one in Guidance],
    ),
    *_QUESTIONS,
)


def bring_in_case(
    untrusted: Values,
    *,
    idempotency_key: str,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    exact_dates: bool = EXACT_DATES_BY_DEFAULT,
) -> Case:
    """Open a case with its earlier steps, and register the family. A finished one gets no team.

    The same key again answers the same case. Raises WrongFields, Invalid ``idempotency-key``, and
    Conflict ``idempotency-key-reused`` for the same key with other answers.
    """
    values = check_values(EXISTING_FIELDS, untrusted, desk.clock.now())
    check_steps(values)
    guidance = Guidance(values.pop("guidance"))
    opening = replace(desk, staff_case=None) if values["stage"] == FINISHED else desk
    case = open_case(
        guidance,
        idempotency_key=idempotency_key,
        by=by,
        uow=uow,
        desk=opening,
        exact_dates=exact_dates,
    )
    known, at = answers(EXISTING_CASE, case.id, uow, desk), Recording(case.id, by, uow, desk)
    if not known:
        add_record(EARLIER_STEPS, values, at)
    elif any(known.get(name) != value for name, value in values.items()):
        said = f"This was sent before with other answers, as {case.reference}. Correct them there."
        raise Conflict("idempotency-key-reused", said)
    return case
