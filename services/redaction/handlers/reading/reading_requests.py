"""An officer has a document's scanned pages read again, by today's reader.

That makes the next version of its review from the same original, so everything is carried over and
withdrawn as for a version that an agency sends. The earlier reading and its decisions stay stored.
"""

import hashlib
from collections.abc import Sequence
from dataclasses import replace

from services.redaction.domain.records import UNDER_REVIEW, Item, Review, ReviewState
from services.redaction.handlers.documents.reviews import current_items, source_context
from services.redaction.handlers.reading.file_tree import READERS
from services.redaction.handlers.rules.reconciling import ask_worker, compare_copies
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, Vault

_RECOGNISED = "pages-are-images"


def can_read_again(review: Review, items: Sequence[Item]) -> bool:
    """Whether a page was not read, an earlier reader recognised one, or the last try failed."""
    if review.state not in UNDER_REVIEW:
        return review.state is ReviewState.QUARANTINED and bool(review.sent_version)
    return any(
        one.unread_pages or (_RECOGNISED in one.warnings and not _is_read_by_todays_reader(one))
        for one in items
        if one.state == "read"
    )


def _is_read_by_todays_reader(item: Item) -> bool:
    return item.reading.endswith(f".reading{READERS}")


def request_reading(document: str, *, person: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """Withdraw a document's copies and have a worker read it again; the log says who asked.

    Raises Conflict ``nothing-to-read-again``, and as the vault does if the original is destroyed.
    """
    with units() as uow:
        review = uow.get(Review, document)
        items = current_items(review, uow)
    if not can_read_again(review, items):
        raise Conflict(
            "nothing-to-read-again",
            "Only a document with pages that were not read, or were read by an earlier version of "
            "Lockgate, can be read again. If it is being read now, wait until that is done.",
        )
    vault.open(items[0].object, source_context(items[0]), Actor(person, "review"))
    version = review.version + 1
    facts: dict[str, str | int] = {"actor": person, "document": document, "version": version}
    entry = f"{document}.read-again.{version}.{hashlib.sha256(person.encode()).hexdigest()[:8]}"
    vault.log(LogEntry(entry, "reading-requested", review.case, facts))
    waiting = replace(
        review, state=ReviewState.WAITING, reason="", version=version,
        sent_version=review.sent_version or review.version,
        submitted_by="", submitted_at=None, pages_done=0, pages_total=0,
    )  # fmt: skip
    with units() as uow:
        uow.save(waiting)  # conflicts with any change since it was looked at
        compare_copies(review.case, [document], uow)
        ask_worker(review.case, [document], uow)
        body = {"document": document, "version": version}
        uow.emit("reading.requested", case=review.case, aggregate=document, body=body)
        uow.commit()
