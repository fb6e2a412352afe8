"""Withdrawing editions for good, and telling those who must look at a document again."""

from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.records import (
    Edition,
    EditionState,
    Region,
    Review,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register_changes.former_entries import list_moved_labels
from shared.ports.unit_of_work import UnitOfWork

LIVE = (EditionState.APPROVED, EditionState.PROVED)
SHOWS_LESS = "shows-less"
"""The ``reason`` of a proved edition that hides what the register now lets its audience read."""


def list_documents_with_copies(case: str, uow: UnitOfWork) -> set[str]:
    """Return the documents of a case that have a live copy."""
    live = uow.tally(Edition, ("document",), case=case, state=LIVE)
    return {document for (document,) in live}


def withdraw_editions(document: str, reason: str, uow: UnitOfWork) -> None:
    """Withdraw every edition of a document that was approved or proved."""
    for edition in uow.find(Edition, document=document, state=LIVE):
        withdraw_edition(edition, reason, uow)


def withdraw_edition(edition: Edition, reason: str, uow: UnitOfWork) -> None:
    """Withdraw one edition for good, with any that shows it as a picture, and tell everybody."""
    if edition.pictures and uow.count(Edition, id=edition.id, state=EditionState.WITHDRAWN):
        return  # it went with one of its pictures
    uow.save(replace(edition, state=EditionState.WITHDRAWN, reason=reason))
    uow.remove(ApprovedCopy, edition.id)
    announce_end("edition.withdrawn", edition, reason, uow)
    for other in uow.find(
        Edition, document=edition.document, audience=edition.audience, state=EditionState.PROVED
    ):
        if edition.id in (other.pictures or ()):
            withdraw_edition(replace(other, withdrawn_for=edition.withdrawn_for), reason, uow)


def announce_approved(edition: Edition, uow: UnitOfWork) -> None:
    """Have a worker build an edition."""
    uow.emit(
        "edition.approved",
        case=edition.case,
        aggregate=edition.document,
        body={
            "edition": edition.id,
            "document": edition.document,
            "version": edition.version,
            "audience": edition.audience,
            "approver": edition.approver,
        },
    )


def announce_end(event: str, edition: Edition, reason: str, uow: UnitOfWork) -> None:
    """Tell of an edition that was stopped or withdrawn, and why."""
    uow.emit(
        event,
        case=edition.case,
        aggregate=edition.document,
        body={
            "edition": edition.id,
            "document": edition.document,
            "audience": edition.audience,
            "reason": reason,
        },
    )


def _relabel_boxes(case: str, before: Register, after: Register, uow: UnitOfWork) -> list[Region]:
    """The boxes of entries that have another label now, or are gone, as they are to be."""
    changed = list_moved_labels(before, after)
    boxes = uow.find(Region, case=case, entry=tuple(changed)) if changed else []
    return [
        replace(box, label=label, entry=label or None)
        for box in boxes
        for label in [changed[box.entry or ""]]
    ]


def announce_submitted(review: Review, uow: UnitOfWork) -> None:
    """Tell those who approve that a document waits for them."""
    uow.emit(
        "review.submitted",
        case=review.case,
        aggregate=review.id,
        body={"document": review.id, "version": review.version, "person": review.submitted_by},
    )


def announce_wanted(review: Review, uow: UnitOfWork, *, wanted: bool, to_choose: int = 0) -> None:
    """Tell intake whether a document that was sent on waits for a second reader.

    ``to_choose`` counts the relatives for whom it waits for an officer. Both hold until the
    document is next sent on or approved.
    """
    stage = "wanted" if wanted else "not-wanted"
    body = {"document": review.id, "stage": stage, "done": 0, "total": to_choose}
    uow.emit("document.progress", case=review.case, aggregate=review.id, body=body)
