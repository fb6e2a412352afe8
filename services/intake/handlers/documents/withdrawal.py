"""Pulling a document back, and answering who may have seen it."""

from dataclasses import dataclass

from services.intake.domain.documents.accepted import (
    Document,
    DocumentState,
    ReleaseNote,
    WithdrawReason,
)
from services.intake.handlers.desk import Desk, Viewers, Viewing
from services.intake.handlers.documents.twins import (
    decide_access,
    describe_closing,
    mark_withdrawn,
    report_breach,
)
from services.intake.handlers.documents.uploads import FILE_NAME
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import RELEASE_READ


def withdraw_document(
    document_id: str, reason: WithdrawReason, *, by: str, uow: UnitOfWork, desk: Desk
) -> Document:
    """Withdraw a document at once. A second time changes nothing, unless it is the wrong child's.

    Redaction stops, and the services that hold its editions and releases recall them.
    "Wrong child" can be said of a document in any state. It closes the agency's other files with
    the same bytes in this case, holds any other agency's, and starts a breach clock.
    For any other reason, raises Conflict ``document-replaced`` for a version that is not current.
    """
    document = uow.get(Document, document_id)
    if reason is WithdrawReason.WRONG_CHILD:
        if document.withdraw_reason != WithdrawReason.WRONG_CHILD:
            decide_access(describe_closing(document), by, uow, desk)
            report_breach(document, by, uow, desk)
    elif document.state is DocumentState.REPLACED:
        raise Conflict("document-replaced", "A newer version has replaced this document.")
    elif document.state is DocumentState.ACCEPTED:
        mark_withdrawn(document, reason, by, uow, desk)
    return uow.get(Document, document_id)


def file_name(document: Document, desk: Desk) -> str:
    """The name the agency gave the file; for that agency, and the manager on its request."""
    return desk.open_text(document.case, FILE_NAME, document.sealed_name)


@dataclass(frozen=True, slots=True)
class WhoSaw:
    """Who opened a document by the log, and which releases of its case were open meanwhile."""

    openings: tuple[Viewing, ...]
    releases: tuple[ReleaseNote, ...]


def who_saw(document_id: str, *, uow: UnitOfWork, viewers: Viewers, recipients: bool) -> WhoSaw:
    """Everybody who opened the document, and the releases that may have held an edition of it.

    Without ``recipients`` nothing tells to whom the case was released, nor that they read it.
    """
    document = uow.get(Document, document_id)
    releases = [
        one
        for one in uow.find(ReleaseNote, case=document.case, order_by="opened_at")
        if one.opened_at >= document.accepted_at
    ]
    uow.commit()
    openings = viewers(document.case, document_id)
    if recipients:
        return WhoSaw(openings, tuple(releases))
    return WhoSaw(tuple(one for one in openings if one.purpose != RELEASE_READ), ())
