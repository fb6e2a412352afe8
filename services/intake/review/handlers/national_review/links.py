"""All that crosses between a national review and its cases.

The cases' managers and partners read the decision and the terms. The Panel reads the partners'
answers. Typed text crosses once it is checked against every linked case's register and secrets.
"""

from dataclasses import dataclass
from typing import Any

from services.intake.domain.case_records import CaseRecord, FieldType
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.case_records import (
    STRANGERS,
    Recording,
    cleared,
    holding,
    values_of,
)
from services.intake.handlers.national import linked, reviews_of
from services.intake.review.handlers.local_review.terms import terms_of
from services.intake.review.handlers.national_review.opening import DECISION

ANSWER = "national-terms"
AUDIENCE = "PANEL"


@dataclass(frozen=True, slots=True)
class Answer:
    """A partner's answer to the present terms. ``held`` says that a comment is not shown."""

    reference: str
    answer: str
    comment: str
    held: bool


@dataclass(frozen=True, slots=True)
class Shared:
    """A national review as one side sees it. ``terms`` is the id of their present ``version``."""

    id: str
    reference: str
    cases: list[str]
    decision: dict[str, Any]
    terms: str = ""
    version: int = 0
    agreed: bool = False
    terms_values: dict[str, Any] | None = None
    answers: tuple[Answer, ...] = ()
    held: bool = False
    """Whether typed words of the decision, or the terms, are left out until they pass the check."""


def shared_with(at: Recording) -> list[Shared]:
    """The review with all its cases, if this case is one; else the reviews that link this case."""
    own = at.uow.get(Case, at.case)
    if cases := linked(at.case, at.uow):
        found = [(own, cases)]
    else:
        found = [(one, [own]) for one in reviews_of(at.case, at.uow)]
    return [_shared(one, theirs, at) for one, theirs in found if one.state is CaseState.OPEN]


def _shared(review: Case, cases: list[Case], at: Recording) -> Shared:
    references = [one.reference for one in cases]
    decided = holding(DECISION.name, review.id, at.uow)[-1]
    decision = values_of([decided], at.desk)[0]
    if held := _is_held(decided, at):
        typed = (one for one in DECISION.fields if one.type in {FieldType.LINE, FieldType.TEXT})
        decision |= {one.name: "" for one in typed}
    terms = terms_of(Recording(review.id, at.by, at.uow, at.desk))
    if terms is None or _is_held(terms.record, at):
        return Shared(review.id, review.reference, references, decision, held=held or bool(terms))
    answers = tuple(
        _answer(one, case, at)
        for case in cases
        if case.state is CaseState.OPEN
        for one in holding(ANSWER, case.id, at.uow)
        if one.about.startswith(terms.record.id)
    )
    return Shared(
        review.id,
        review.reference,
        references,
        decision,
        terms.record.id,
        terms.version,
        terms.agreed,
        values_of([terms.record], at.desk)[0],
        answers,
        held,
    )


def _is_held(record: CaseRecord, at: Recording) -> bool:
    return record.case != at.case and not cleared(record, STRANGERS, at.uow)


def _answer(record: CaseRecord, case: Case, at: Recording) -> Answer:
    checks = at.uow.find(TextCheck, record=record.id)
    shown = case.id == at.case or (bool(checks) and all(one.clear for one in checks))
    comment = values_of([record], at.desk)[0]["comment"] if shown else ""
    return Answer(case.reference, record.outcome, comment, held=not shown)
