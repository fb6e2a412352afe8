"""The children and dates that a reopened duplicate leaves on a case, and its manager's answers.

Neither goes by itself. The child may belong to both cases, and without the register's entry he
would not be hidden in copies. The date may be the true one, and a later one would give more time.
Until the answer, a notification starts deadlines and meets none.
"""

from dataclasses import replace

from services.intake.domain.case_records import (
    YES_NO,
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.deadlines.doubts import from_doubted
from services.intake.domain.deadlines.facts import FACTS, WITH_THE_PANEL, ClockFact, FactKind
from services.intake.handlers.case_records import (
    TO,
    Kind,
    Recording,
    add_record,
)
from services.intake.handlers.deadlines import (
    REASON,
    NewFact,
    load_facts,
    open_reference,
    record_fact,
    refresh,
    take_back_fact,
    timeline,
)
from services.intake.handlers.doubted_children import (
    list_handed_children,
    read_handed_child,
)
from services.intake.handlers.handed_questions import (
    ANSWER,
    QUESTION,
    list_open_questions,
    read_doubt,
)
from services.intake.review.handlers.duplicates.handed_dates import hand_over_again
from services.intake.review.handlers.start.case_details import PersonDetails
from services.intake.review.handlers.start.cases import check_reference_anew
from shared.domain.access.policy import Action
from shared.domain.calendar import in_words, local_date


def _hide_disowned_child(values: Values, at: Recording) -> Values:
    """The sealed entry keeps her name, because that is how her entry in the register is known."""
    asked = read_handed_child(values)
    for child in list_handed_children(at.case, at.uow, at.desk) if asked.name else ():
        if child.belongs == "no" and asked.fits([child.name], child.born_on):
            unnamed = "A child who does not belong to this case"
            return {**values, "child_name": unnamed, "child_born_on": "", "child_address": ""}
    return values


HANDED_OVER = Kind(
    QUESTION,
    "Children and dates from a case that was opened again",
    "A case was closed as a duplicate of this one, and has been opened again. These came from it. "
    "Each stays on this case until you say whether it belongs here. Until then, a notification "
    "starts the rapid review, but does not meet this case's duty to notify. So answer today.",
    (
        Field("child_name", "Child"),
        Field("child_born_on", "Date of birth", FieldType.DAY),
        Field("child_address", "Home address"),
        Field("date", "Date"),
        Field("duplicate", "It came from"),
    ),
    stands="Lockgate made this entry.",
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    barred=lambda _: "These entries are made when a duplicate is opened again.",
    shows=_hide_disowned_child,
)


def ask_about_child(child: PersonDetails, duplicate: Recording, holder: Recording) -> None:
    """Keep a duplicate's child on the other case, with a question for its manager."""
    values = {
        "child_name": child.name,
        "child_born_on": child.born_on.isoformat() if child.born_on else "",
        "child_address": child.address,
    }
    _ask(values, "child", duplicate, holder)


def ask_about_date(fact: ClockFact, duplicate: Recording, holder: Recording) -> None:
    """Ask the other case's manager about a date that came from the duplicate."""
    words = f"{FACTS[fact.kind]}: {in_words(local_date(fact.happened_at))}"
    _ask({"date": words}, fact.id, duplicate, holder)
    refresh(holder.case, QUESTION, uow=holder.uow, desk=holder.desk)


def _ask(values: Values, subject: str, duplicate: Recording, holder: Recording) -> None:
    kind = replace(
        HANDED_OVER, barred=None, many=True, about=lambda *_: f"{duplicate.case}.{subject}"
    )
    add_record(kind, {**values, "duplicate": duplicate.reference}, holder)


def drop_open_questions(duplicate: Recording, holder: Recording) -> None:
    """Stop asking about what came from a case that is closed as a duplicate of this one again."""
    for question in list_open_questions([holder.case], holder.uow):
        if question.about.startswith(duplicate.case):
            holder.uow.save(replace(question, holds=False))
    refresh(holder.case, ANSWER, uow=holder.uow, desk=holder.desk)


def _find_date(values: Values, at: Recording) -> ClockFact | None:
    """Return the date that an answer is about, or None if it is about a child."""
    subject = read_doubt(at.uow.get(CaseRecord, values[TO.name])).fact
    return next(iter(at.uow.find(ClockFact, case=at.case, id=subject)), None)


def _check_answer(values: Values, at: Recording) -> None:
    fact = _find_date(values, at)
    if fact and values["belongs"] == "yes" and fact not in load_facts(at.case, at.uow):
        raise WrongFields({"belongs": "This date was taken back. If it is right, record it again"})


def _follow_answer(_record: CaseRecord, values: Values, at: Recording) -> None:
    fact = _find_date(values, at)
    if fact is None:
        return
    if values["belongs"] == "yes":
        _keep_earlier_notification(fact, at.uow.get(CaseRecord, values[TO.name]), at)
        refresh(at.case, ANSWER, uow=at.uow, desk=at.desk)
        return
    for known in load_facts(at.case, at.uow):
        if _is_same_date(known, fact, at):
            _take_date_back(known, at)


def _is_same_date(known: ClockFact, fact: ClockFact, at: Recording) -> bool:
    """Return whether it is the handed-over date, or the copy that an earlier "yes" made of it."""
    if (known.kind, known.happened_at) != (fact.kind, fact.happened_at):
        return False
    return bool(known.sealed_reason) and _open_reason(known, at) == _open_reason(fact, at)


def _open_reason(fact: ClockFact, at: Recording) -> str:
    return at.desk.open_text(at.case, REASON, fact.sealed_reason)


def _keep_earlier_notification(fact: ClockFact, question: CaseRecord, at: Recording) -> None:
    """Record it again if the case notified meanwhile, which would count as a correction."""
    times = timeline(at.case, at.uow)
    if fact in times.holding or times.first((*WITH_THE_PANEL, FactKind.CASE_CLOSED)):
        return
    facts = at.uow.find(ClockFact, case=at.case)
    if fact in from_doubted(facts, [read_doubt(question)]).holding:
        reason = _open_reason(fact, at)
        again = NewFact(fact.kind, fact.happened_at, reason, open_reference(fact, at.desk).evidence)
        record_fact(at.case, again, by=at.by, uow=at.uow, desk=at.desk)
        check_reference_anew(at)


def _take_date_back(fact: ClockFact, at: Recording) -> None:
    reason = "It came from a case that was not a duplicate of this one."
    same_kind = [known for known in load_facts(at.case, at.uow) if known.kind is fact.kind]
    take_back_fact(fact, reason, by=at.by, uow=at.uow, desk=at.desk)
    if fact == same_kind[-1]:  # Otherwise a later correction holds, and must not be undone.
        hand_over_again(fact.kind, at)
    refresh(at.case, f"fact-{FactKind.TAKEN_BACK}", uow=at.uow, desk=at.desk)
    if fact.kind is FactKind.SIN_SENT:
        check_reference_anew(at)


HANDED_OVER_ANSWER = Kind(
    ANSWER,
    "Whether it belongs to this case",
    "If a date does not belong here, the deadlines are counted from the dates of this case and "
    "its other duplicates. Forms and letters offer a child only once you say that the child "
    "belongs. Take a child who does not off the notification yourself. The child stays on the "
    "register, and hidden in copies, until you remove them there.",
    (
        Field(
            "belongs",
            "Does it belong to this case?",
            FieldType.CHOICE,
            "Choose whether it belongs to this case",
            options=YES_NO,
        ),
    ),
    stands="It answers a question of Lockgate. Answer again instead.",
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    answers=QUESTION,
    outcome="belongs",
    check=_check_answer,
    then=_follow_answer,
    done="Your answer has been recorded.",
)
