"""How far a document has come, and for whom it is meant."""

from services.redaction.domain.records import Review
from services.redaction.domain.second_reading.records import Approval
from services.redaction.handlers.approving.board.work_queue import Progress, measure_progress
from services.redaction.handlers.documents.recipients.choices import list_written_for
from services.redaction.web.desk import Desk
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.web.titles import titles_of


def remembered(case: str, uow: UnitOfWork) -> tuple[str, ...]:
    """For whom the last of the agencies' documents in a case was approved; never the public."""
    last = uow.find(
        Approval, case=case, is_return=True, order_by="approved_at", descending=True, limit=1
    )
    return tuple(one for one in last[0].audiences if one != AudienceKind.PUBLIC) if last else ()


def progress_of(review: Review, uow: UnitOfWork) -> Progress:
    """``measure_progress`` of one document."""
    return measure_progress([review], uow)[review.id]


def meant_for(desk: Desk, review: Review) -> list[str]:
    """Whom the partnership wrote a document for; nobody for a return."""
    with desk.units() as uow:
        title = titles_of([review.id], uow)[review.id]
    return list(list_written_for(title))
