"""All that crosses between a national review and its cases.

The cases' managers and partners read the decision and the terms. The Panel reads the partners'
answers, and a comment once it is checked against the register of every linked case.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from services.intake.review.domain.case_records import CaseRecord
from services.intake.review.domain.cases import Case, CaseState
from services.intake.review.domain.text_checks import TextCheck
from services.intake.review.handlers.case_records import Recording, holding, values_of
from services.intake.review.handlers.national import linked, reviews_of
from services.intake.review.handlers.national_opening import DECISION
from services.intake.review.handlers.terms import terms_of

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
    decision = values_of(holding(DECISION.name, review.id, at.uow), at.desk)[-1]
    terms = terms_of(Recording(review.id, at.by, at.uow, at.desk))
    if terms is None:
        return Shared(review.id, review.reference, references, decision)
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
    )


def _answer(record: CaseRecord, case: Case, at: Recording) -> Answer:
    checks = at.uow.find(TextCheck, record=record.id)
    shown = case.id == at.case or (bool(checks) and all(one.clear for one in checks))
    comment = values_of([record], at.desk)[0]["comment"] if shown else ""
    return Answer(case.reference, record.outcome, comment, held=not shown)
