"""Closes a document that its agency withdrew or corrected."""

from dataclasses import replace

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.documents.copies.withdrawals import withdraw_editions
from services.redaction.handlers.rules.reconciling import ask_worker, compare_copies
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD


def on_document_withdrawn(event: Event, uow: UnitOfWork) -> None:
    """Close a document at once, even if nothing has been heard of it yet."""
    document, reason = event.body["document"], event.body["reason"]
    known = uow.find(Review, id=document)
    if not known:
        uow.add(_never_read(document, reason, event))
    for review in known:
        if review.state is ReviewState.WITHDRAWN and review.reason == WRONG_CHILD:
            continue  # An earlier withdrawal that is heard late must not open it again.
        uow.save(replace(review, state=ReviewState.WITHDRAWN, reason=reason))
    withdraw_editions(document, "withdrawn", uow)
    compare_copies(event.case, [document], uow)
    if known:
        ask_worker(event.case, [document], uow)


def on_document_replaced(event: Event, uow: UnitOfWork) -> None:
    """Close a document as soon as its correction is accepted, long before that may be read."""
    for review in uow.find(Review, id=event.body["document"]):
        supersede(review, uow)


def supersede(review: Review, uow: UnitOfWork) -> None:
    """Close a document that has a later version, and withdraw its editions."""
    if review.state not in {ReviewState.WITHDRAWN, ReviewState.SUPERSEDED}:
        uow.save(replace(review, state=ReviewState.SUPERSEDED))
        withdraw_editions(review.id, "replaced", uow)
        compare_copies(review.case, [review.id], uow)


def _never_read(document: str, reason: str, event: Event) -> Review:
    """A review that only says: withdrawn. Its acceptance, when heard of, changes nothing."""
    return Review(
        id=document,
        case=event.case,
        agency="",
        version=0,
        object="",
        sha256="",
        file_type="",
        state=ReviewState.WITHDRAWN,
        reason=reason,
        number=0,
        register_version=0,
        replaces="",
        submitted_by="",
        submitted_at=None,
        received_at=event.occurred_at,
    )
