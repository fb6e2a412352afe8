"""The version of a document under review: its files, and what was found in them."""

from collections.abc import Sequence
from operator import attrgetter

from services.redaction.domain.copies.file_titles import FileTitle
from services.redaction.domain.marks.decisions import authors
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.records import Rewording
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import (
    Edition,
    Item,
    PageCheck,
    Proposal,
    Region,
    Review,
    Spot,
)
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.parsed_readings import parse_reading
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.web.titles import DocumentTitle


def reading_context(item: Item) -> ObjectContext:
    """What a sealed reading is bound to."""
    return ObjectContext(item.case, f"{item.document}.{item.path}", item.version, "reading")


def source_context(item: Item) -> ObjectContext:
    """What the sealed file of an item is bound to."""
    if item.path == "0":
        return ObjectContext(item.case, item.document, item.sent_version or item.version, item.kind)
    return ObjectContext(item.case, f"{item.document}.{item.path}", item.version, item.kind)


def open_reading(item: Item, vault: Vault, actor: Actor) -> Reading:
    """The reading of an item; the opening is logged."""
    return parse_reading(item.case, vault.read(item.reading, reading_context(item), actor))


def current_items(review: Review, uow: UnitOfWork) -> list[Item]:
    """The files of the version under review, in order."""
    return uow.find(Item, document=review.id, version=review.version, order_by="path")


def find_typed_titles(review: Review, uow: UnitOfWork) -> list[FileTitle]:
    """The titles that officers gave the files of the version under review."""
    return uow.find(FileTitle, document=review.id, version=review.version, order_by="id")


def find_rewordings(review: Review, uow: UnitOfWork) -> list[Rewording]:
    """The wordings that officers typed for the version under review of a paper."""
    if review.agency != PARTNERSHIP:
        return []
    items = [item.id for item in current_items(review, uow)]
    return uow.find(Rewording, document=review.id, item=items, order_by="id")


def name_documents(case: str, uow: UnitOfWork) -> dict[str, str]:
    """By id, ``H-03 Health return``; ``Document 3`` until intake has told its name."""
    numbered = {
        key: f"Document {n}" for key, n in sorted(uow.tally(Review, ("id", "number"), case=case))
    }
    return numbered | {one.id: one.called for one in uow.find(DocumentTitle, case=case)}


def _readable(review: Review, uow: UnitOfWork) -> tuple[str, ...]:
    """The ids of those files that can be shared: not held back, and not mere containers."""
    return tuple(item.id for item in current_items(review, uow) if item.state == "read")


def current_spots(review: Review, uow: UnitOfWork) -> list[Spot]:
    """The regions without words that were pointed out in those files."""
    items = _readable(review, uow)
    return uow.find(Spot, item=items, order_by="id") if items else []


def current_proposals(review: Review, uow: UnitOfWork) -> list[Proposal]:
    """The proposals in those files, in order; those of earlier versions are history."""
    items = (item for item in current_items(review, uow) if item.state == "read")
    found = (one for item in items for one in find_proposals(item, uow))
    return sorted(found, key=attrgetter("start", "id"))


def document_authors(review: Review, uow: UnitOfWork) -> set[str]:
    """Whose work the version under review is."""
    items = tuple(item.id for item in current_items(review, uow))
    withheld = uow.find(Passage, document=review.id, version=review.version)
    others = {one.withheld_by for one in withheld if not one.at_approval and not one.repeat}
    others |= {person for one in withheld for person in (one.lifted or {}).values()}
    others |= {one.typed_by for one in find_typed_titles(review, uow)}
    others |= {wording.typed_by for wording in find_rewordings(review, uow)}
    copies = uow.find(PageCopy, document=review.id, same=True)
    others |= {one.checked_by for one in copies if one.checked_by and one.item in items}
    return others | authors(
        review,
        current_proposals(review, uow),
        uow.find(Region, item=items) if items else [],
        uow.find(PageCheck, item=items) if items else [],
        current_spots(review, uow),
    )


def unreadable(items: Sequence[Item]) -> str:
    """Why a document holds nothing that can be shared; empty when it does."""
    main = items[0]
    if main.state == "quarantined":
        return main.reason
    if any(item.state == "read" for item in items):
        return ""
    return next((item.reason for item in items if item.reason), "file-empty")


def edition_context(edition: Edition) -> ObjectContext:
    """What a sealed edition is bound to."""
    return ObjectContext(
        edition.case, edition.document, edition.version, "edition", edition.audience
    )
