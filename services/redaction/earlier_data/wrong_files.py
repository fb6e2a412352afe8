"""Has a wrong child's email or archive unpacked, if an earlier release withdrew it unread."""

from services.redaction.domain.records import Review
from services.redaction.handlers.reading.twins import must_be_unpacked
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD


def unpack_wrong_files(case: str, uow: UnitOfWork) -> None:
    """Ask a worker for that, so that the files inside are held wherever else they are."""
    for review in uow.find(Review, case=case, reason=WRONG_CHILD):
        if must_be_unpacked(review, uow):
            body = {"document": review.id, "version": review.version}
            uow.emit("reading.requested", case=case, aggregate=review.id, body=body)
