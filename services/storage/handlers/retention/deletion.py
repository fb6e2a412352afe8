"""Deletes a wrong child's file, and what was made from it, from live storage.

No key is destroyed, so a backup from before still opens it.
"""

from dataclasses import replace

from services.storage.domain.reader_records import MarkedPassage, ReaderNote
from services.storage.domain.records import (
    CaseKey,
    DocumentFact,
    EditionFact,
    LogLeaf,
    ObjectState,
    RetiredBlob,
    StoredObject,
)
from services.storage.handlers import search_index
from services.storage.sealing import objects
from services.storage.sealing.destruction import check_two
from services.storage.sealing.request_holds import has_open_request
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.domain.errors import Unavailable
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD, Actor, LogEntry
from shared.records.restore_holds import is_destruction_held


def on_deletion_agreed(event: Event, uow: UnitOfWork, log: Log) -> None:
    """``deletion.agreed``: discard the document's objects, unless the case is on hold.

    Their blobs are listed as retired in the same transaction, and removed by the next tick.
    """
    document, first, second = (event.body[name] for name in ("document", "first", "second"))
    check_two(first, second)
    if not uow.count(DocumentFact, id=document, case=event.case, reason=WRONG_CHILD):
        raise Unavailable("document-not-withdrawn", "Its withdrawal has not been heard of.")
    if uow.count(LogLeaf, entry=f"deleted:{document}"):
        return
    is_held = uow.get(CaseKey, event.case).held or is_destruction_held(event.case, uow)
    if is_held or has_open_request(event.case, uow):
        kind, entry = "deletion.stopped", f"deletion-stopped:{event.id}"
    else:
        kind, entry = "document.deleted", f"deleted:{document}"
        made = _list_objects(event.case, document, uow)
        for blob in objects.discard(uow, log, made, Actor(second, "delete"), objects.KINDS):
            uow.add(RetiredBlob(blob, event.case, event.occurred_at))
        _forget_words(document, uow)
    facts = {"actor": first, "second": second, "document": document}
    log.append(uow, LogEntry(entry, kind, event.case, facts))
    uow.emit(kind, case=event.case, aggregate=document, body={"document": document})


def _list_objects(case: str, document: str, uow: UnitOfWork) -> list[str]:
    """Its original, parts, readings and copies, and the titles and guesses bound to those."""
    stored = uow.tally(StoredObject, ("id", "document"), case=case, state=ObjectState.STORED)
    own = {key for key, of in stored if of.partition(".")[0] == document}
    return sorted(own | {key for key, of in stored if of in own})


def _forget_words(document: str, uow: UnitOfWork) -> None:
    for edition in uow.find(EditionFact, document=document):
        search_index.forget(edition.id, uow)
        uow.save(replace(edition, sealed_title=None, sealed_order=None))
    for kind in (ReaderNote, MarkedPassage):
        for (key,) in uow.tally(kind, ("id",), document=document):
            uow.remove(kind, key)
