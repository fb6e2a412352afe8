"""The questions that a reopened duplicate leaves on a case, as long as they have no answer."""

from collections.abc import Collection

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.deadlines.doubts import Doubt
from shared.ports.unit_of_work import UnitOfWork

QUESTION, ANSWER = "handed-over", "handed-over-answer"


def list_open_questions(cases: Collection[str], uow: UnitOfWork) -> list[CaseRecord]:
    """Return the children and dates on these cases for which no manager has answered."""
    kinds = (QUESTION, ANSWER)
    records = uow.find(CaseRecord, case=tuple(cases), record_kind=kinds, holds=True)
    answered = {record.about for record in records if record.record_kind == ANSWER}
    questions = [record for record in records if record.record_kind == QUESTION]
    return [question for question in questions if question.id not in answered]


def read_doubt(question: CaseRecord) -> Doubt:
    """Return what a question doubts. One about a child names no fact."""
    return Doubt(question.case, question.about.partition(".")[2], question.recorded_at)


def list_doubts(cases: Collection[str], uow: UnitOfWork) -> list[Doubt]:
    """Return what the open questions of these cases doubt."""
    return [read_doubt(question) for question in list_open_questions(cases, uow)]
