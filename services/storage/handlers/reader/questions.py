"""Which passages a reviewer has asked an agency about, and which documents answer them."""

from services.storage.domain.reader_records import QuestionFact
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_question_told(event: Event, uow: UnitOfWork) -> None:
    """``question.asked`` and ``question.answered``, in any order and any number of times."""
    body = event.body
    question, answer = body["message"], body.get("document", "")
    if not uow.count(QuestionFact, id=answer or question):
        uow.add(
            QuestionFact(
                answer or question, event.case, body["person"], body["passage"], question, answer
            )
        )
