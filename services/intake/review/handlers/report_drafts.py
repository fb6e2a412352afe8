"""The drafts of a review's report: each is a document that replaces the one before."""

from __future__ import annotations

from services.intake.review.handlers.own_documents import Sent, last_good, sent_of
from shared.domain.document_names import REPORT
from shared.ports.unit_of_work import UnitOfWork


def latest_report(case: str, uow: UnitOfWork) -> Sent | None:
    """The newest draft that stands or is being checked."""
    return last_good(sent_of(case, REPORT, uow))
