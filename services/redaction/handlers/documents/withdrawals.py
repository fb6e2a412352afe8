"""Withdrawing editions for good, and telling those who must look at a document again."""

from __future__ import annotations

from dataclasses import replace
from functools import cache, partial

from services.redaction.domain._approved_copies import ApprovedCopy
from services.redaction.domain.boxes import follow_entry
from services.redaction.domain.policy import (
    PACK_READERS,
    TABLE,
    Treatment,
    no_longer_kept,
    outdates_dates,
    reads_as_written,
)
from services.redaction.domain.records import (
    Edition,
    EditionState,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
)
from services.redaction.domain.register import Register
from services.redaction.domain.spans import Category
from services.redaction.handlers.documents._record_dates import apply_to_file
from shared.domain.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork

LIVE = (EditionState.APPROVED, EditionState.PROVED)
SHOWS_LESS = "shows-less"
"""The ``reason`` of a proved edition that hides what the register now lets its audience read."""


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


def showing_more(
    case: str, before: Register, after: Register, uow: UnitOfWork, *, gone_too: bool = True
) -> list[Edition]:
    """The proved editions that show by one register what the other hides from their audience.

    That is what is no longer kept for it (``gone_too``: also of entries that are no more), and
    dates that are written coarser or counted from another day. With ``gone_too`` it is also a box
    whose label is no longer that person's.
    """

    @cache
    def hidden(audience: str) -> list[str]:
        lost = no_longer_kept(before, after, Audience.parse(audience))
        return sorted(label for label in lost if gone_too or after.entry(label))

    found = []
    relabelled = {box.item for box in _relabel_boxes(case, before, after, uow) if gone_too}
    for edition in uow.find(Edition, case=case, state=EditionState.PROVED):
        labels = hidden(edition.audience)
        too_exact = _list_too_exact(edition, before, after, uow)
        out = (ProposalState.ACCEPTED, ProposalState.OPEN)
        taken = partial(uow.count, Proposal, item=edition.item, state=out)
        if (
            edition.item in relabelled
            or (labels and taken(entry=labels))
            or (labels and uow.count(Region, item=edition.item, entry=labels))
            or (too_exact and taken(category=too_exact))
        ):
            found.append(edition)
    return found


def _list_too_exact(
    edition: Edition, before: Register, after: Register, uow: UnitOfWork
) -> list[str]:
    """Return the categories, of dates and ages, that an edition must not write as it did before."""
    reader = Audience.parse(edition.audience)
    if reader.kind in {AudienceKind.FAMILY, *PACK_READERS}:
        item = uow.get(Item, edition.item)
        before = apply_to_file(before, item, uow)
        after = apply_to_file(after, item, uow)
    if not outdates_dates(before, after, reader):
        return []
    if reads_as_written(reader, before) and TABLE[Category.AGE, reader.kind] is not Treatment.KEEP:
        # Their ages become bands together with their dates.
        return [str(Category.DATE), str(Category.AGE)]
    return [str(Category.DATE)]


def _relabel_boxes(case: str, before: Register, after: Register, uow: UnitOfWork) -> list[Region]:
    """The boxes of entries that have another label now, or are gone, as they are to be."""
    now = {one.label: follow_entry(one.label, before, after) for one in before.entries}
    changed = {old: new for old, new in now.items() if old != new}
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
