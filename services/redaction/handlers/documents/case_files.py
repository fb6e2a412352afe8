"""The files of a case that are under review, and their bare text."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial

from services.redaction.domain.reading.reader_notes import Range
from services.redaction.domain.reading.serialising import extract_notes, extract_text
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    Item,
    Review,
    ReviewState,
)
from services.redaction.handlers.documents.by_document import (
    derive_from_documents,
    derive_from_some,
)
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.reviews import reading_context
from shared.domain.document_names import name_key_set
from shared.domain.errors import Corrupt
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

SEARCHER = Actor("redaction", "find-secrets")

OPENED_AT_ONCE = 8
"""Each opening waits for the log's disk, and those that wait together share one write."""


def list_files(case: str, uow: UnitOfWork) -> list[Item]:
    """The readable files of the documents under review, in the order of the documents."""
    return [item for _, item in list_files_with_reviews(case, uow)]


def list_files_with_reviews(case: str, uow: UnitOfWork) -> list[tuple[Review, Item]]:
    """Each document under review with each of its readable files, in the documents' order."""

    def join(by_document: Mapping[str, list[tuple[Review, Item]]]) -> list[tuple[Review, Item]]:
        files = (file for its in by_document.values() for file in its)
        return sorted(files, key=lambda file: (file[0].number, file[1].path, file[1].id))

    return list(derive_from_documents(case, uow, "files", partial(find_files, uow=uow), join))


def find_files(documents: Sequence[str], uow: UnitOfWork) -> dict[str, list[tuple[Review, Item]]]:
    """For each of these documents that is under review, its readable files in order."""
    reviews = {one.id: one for one in uow.find(Review, id=documents, state=UNDER_REVIEW)}
    files: dict[str, list[tuple[Review, Item]]] = {key: [] for key in reviews}
    for item in uow.find(Item, document=tuple(reviews), state="read", order_by="path"):
        if item.version == reviews[item.document].version:
            files[item.document].append((reviews[item.document], item))
    return files


def find_kept_files(
    case: str, documents: Sequence[str], uow: UnitOfWork
) -> dict[str, list[tuple[Review, Item]]]:
    """Return what ``find_files`` does, as the very objects that are kept for the case.

    A fact that is made of these takes no room for reviews and files of its own.
    """
    return derive_from_some(case, documents, uow, "files", partial(find_files, uow=uow))


def open_text(item: Item, vault: Vault, actor: Actor = SEARCHER) -> str:
    """A file's text without its layout, or nothing if it was destroyed. The opening is logged."""
    with ignore_destroyed_key():
        return extract_text(vault.read(item.reading, reading_context(item), actor))
    return ""


def open_noted_text(item: Item, vault: Vault, actor: Actor) -> tuple[str, Sequence[Range]]:
    """The same with the ranges of its reader's notes, where they are recorded."""
    with ignore_destroyed_key():
        data = vault.read(item.reading, reading_context(item), actor)
        return extract_text(data), extract_notes(data)
    return "", ()


def list_documents(case: str, uow: UnitOfWork) -> list[str]:
    """The ids of all documents that a case ever had."""
    return sorted(key for (key,) in uow.tally(Review, ("id",), case=case))


def list_urgent(case: str, uow: UnitOfWork, among: Collection[str] | None = None) -> set[str]:
    """Return the documents that cannot wait to catch up: they have a copy, or were sent on."""
    if among is None:
        sent_on = uow.tally(Review, ("id",), case=case, state=ReviewState.SUBMITTED)
        shared = uow.tally(Edition, ("document",), case=case, state=LIVE)
    else:
        sent_on = uow.tally(Review, ("id",), id=tuple(among), state=ReviewState.SUBMITTED)
        shared = uow.tally(Edition, ("document",), document=tuple(among), state=LIVE)
    return {document for (document,) in sent_on | shared}


def is_source(item: Item) -> bool:
    """Whether a file is destroyed with the case's source documents; a review's paper is not."""
    return name_key_set(item.case, item.document) != item.case


@contextmanager
def pass_over(item: Item, document: str = "") -> Iterator[None]:
    """Skip the work on a file that is destroyed or damaged, so that the case's other files go on.

    Raises Corrupt for a damaged file of ``document``, the one that somebody has asked for.
    """
    try:
        with ignore_destroyed_key():
            yield
    except Corrupt:
        if item.document == document:
            raise
