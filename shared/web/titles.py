"""What documents are called, as redaction and storage know it from the front desk's events."""

from collections.abc import Collection
from dataclasses import dataclass, replace

from shared.contracts.envelope import Event
from shared.domain.document_names import title_of
from shared.domain.errors import Unavailable
from shared.ports.records import Record
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class DocumentTitle:
    """A document's short reference and what it is; ``id`` is the document's.

    ``audience`` is whom it was written for, where that is one recipient.
    English has no ``language``.
    """

    id: str
    case: str
    reference: str = ""
    purpose: str = ""
    audience: str = ""
    language: str | None = None

    @property
    def title(self) -> str:
        """``Health return``."""
        return title_of(self.purpose)

    @property
    def called(self) -> str:
        """``H-03 Health return``."""
        return f"{self.reference} {self.title}".strip()


RECORDS: tuple[Record, ...] = (Record(DocumentTitle, "document_title", indexed=(("case",),)),)


def on_document_named(event: Event, uow: UnitOfWork) -> None:
    """Keep the name; a document is named once, so a repetition changes nothing."""
    body = event.body
    if not uow.count(DocumentTitle, id=body["document"]):
        uow.add(
            DocumentTitle(
                body["document"], event.case, body["reference"], body["purpose"], body["audience"]
            )
        )


def on_document_translated(event: Event, uow: UnitOfWork) -> None:
    """Keep its language. Raises Unavailable until its name is known."""
    uow.save(replace(require_title(event.body["document"], uow), language=event.body["language"]))


def require_title(document: str, uow: UnitOfWork) -> DocumentTitle:
    """Raises Unavailable, so that an event is tried again, until the document's name is known."""
    if not (known := uow.find(DocumentTitle, id=document)):
        raise Unavailable("document-not-yet", "This document is not ready yet. Try again later.")
    return known[0]


def titles_of(documents: Collection[str], uow: UnitOfWork) -> dict[str, DocumentTitle]:
    """By id, for each of them; one whose name was not heard of yet is just a ``Document``."""
    known = uow.find(DocumentTitle, id=tuple(documents)) if documents else []
    return {one: DocumentTitle(one, "") for one in documents} | {one.id: one for one in known}
