"""The children and dates that a reopened duplicate leaves on a case, and its manager's answers.

Neither goes by itself. The child may belong to both cases, and without the register's entry he
would not be hidden in copies. The date may be the true one, and a later one would give more time.
Only a notification is set aside until the answer, because it would meet a deadline.
"""

from collections.abc import Collection
from dataclasses import replace

from services.intake.domain.case_records import (
    YES_NO,
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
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
    make_fact,
    open_reference,
    record_fact,
    refresh,
    take_back_fact,
    timeline,
)
from services.intake.handlers.doubted_children import (
    ANSWER,
    QUESTION,
    list_handed_children,
    read_handed_child,
)
from services.intake.review.handlers.duplicates.handed_dates import hand_over_again
from services.intake.review.handlers.start.case_details import PersonDetails
from services.intake.review.handlers.start.cases import check_reference_anew
from shared.domain.access.policy import Action
from shared.domain.calendar import in_words, local_date
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork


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
    "Each stays on this case until you say whether it belongs here, but a notification counts only "
    "once you say that it does. So answer today.",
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
    if fact.kind is FactKind.SIN_SENT and not timeline(holder.case, holder.uow).first(
        WITH_THE_PANEL
    ):
        _take_back(fact, "It came from a case that was opened again.", holder)


def _ask(values: Values, subject: str, duplicate: Recording, holder: Recording) -> None:
    kind = replace(
        HANDED_OVER, barred=None, many=True, about=lambda *_: f"{duplicate.case}.{subject}"
    )
    add_record(kind, {**values, "duplicate": duplicate.reference}, holder)


def list_open_questions(cases: Collection[str], uow: UnitOfWork) -> list[CaseRecord]:
    """Return the children and dates on these cases for which no manager has answered."""
    kinds = (QUESTION, ANSWER)
    records = uow.find(CaseRecord, case=tuple(cases), record_kind=kinds, holds=True)
    answered = {record.about for record in records if record.record_kind == ANSWER}
    questions = [record for record in records if record.record_kind == QUESTION]
    return [question for question in questions if question.id not in answered]


def drop_open_questions(duplicate: Recording, holder: Recording) -> None:
    """Stop asking about what came from a case that is closed as a duplicate of this one again."""
    for question in list_open_questions([holder.case], holder.uow):
        if question.about.startswith(duplicate.case):
            holder.uow.save(replace(question, holds=False))


def _find_date(values: Values, at: Recording) -> ClockFact | None:
    """Return the date that an answer is about, or None if it is about a child."""
    subject = at.uow.get(CaseRecord, values[TO.name]).about.partition(".")[2]
    return next(iter(at.uow.find(ClockFact, case=at.case, id=subject)), None)


def _find_standing(fact: ClockFact, at: Recording) -> ClockFact | None:
    """Return this date if it stands, or its copy if it was set aside and recorded again."""
    reason = _open_reason(fact, at)
    for known in load_facts(at.case, at.uow):
        is_same = (known.kind, known.happened_at) == (fact.kind, fact.happened_at)
        if is_same and _open_reason(known, at) == reason:
            return known
    return None


def _open_reason(fact: ClockFact, at: Recording) -> str:
    return at.desk.open_text(at.case, REASON, fact.sealed_reason) if fact.sealed_reason else ""


def _repeat(fact: ClockFact, at: Recording) -> NewFact:
    reference = open_reference(fact, at.desk).evidence
    return NewFact(fact.kind, fact.happened_at, _open_reason(fact, at), reference)


def _check_answer(values: Values, at: Recording) -> None:
    fact = _find_date(values, at)
    if fact is None or values["belongs"] != "yes" or _find_standing(fact, at):
        return
    if fact.kind is not FactKind.SIN_SENT:
        raise WrongFields({"belongs": "This date was taken back. If it is right, record it again"})
    try:
        make_fact(at.case, _repeat(fact, at), at.by, at.uow, at.desk)
    except (Invalid, Conflict) as error:
        raise WrongFields({"belongs": error.message}) from error


def _follow_answer(_record: CaseRecord, values: Values, at: Recording) -> None:
    fact = _find_date(values, at)
    if fact is None:
        return
    standing = _find_standing(fact, at)
    if standing and values["belongs"] == "no":
        _take_back(standing, "It came from a case that was not a duplicate of this one.", at)
    elif not standing and values["belongs"] == "yes":
        record_fact(at.case, _repeat(fact, at), by=at.by, uow=at.uow, desk=at.desk)
        check_reference_anew(at)


def _take_back(fact: ClockFact, reason: str, at: Recording) -> None:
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
