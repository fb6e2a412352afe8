"""What the public can read. Every request asks anew whether an edition still stands."""

import hashlib
from dataclasses import dataclass
from typing import Any

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.documents.accepted import (
    Document,
    DocumentState,
    EditionFile,
    EditionNote,
    EditionState,
)
from services.intake.domain.publication import Publication
from services.intake.review.handlers.holds import find_hold, require_no_hold
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Corrupt
from shared.domain.purposes import PUBLIC_READ
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext, Vault

PUBLIC = AudienceKind.PUBLIC.value
_ANYBODY = Actor("intake", PUBLIC_READ)
_ANSWERER = Actor("intake", "answer-request")


@dataclass(frozen=True, slots=True)
class PublicEdition:
    """A proved edition for the public, and the id of its document."""

    document: str
    file: EditionFile


@dataclass(frozen=True, slots=True)
class PublicReview:
    """A publication that is online, and its edition."""

    publication: Publication
    edition: PublicEdition


def standing(uow: UnitOfWork, **equals: Any) -> list[PublicEdition]:
    """Editions proved for the public, of documents in force, on cases that are not destroyed."""
    notes = uow.find(EditionNote, audience=PUBLIC, state=EditionState.PROVED, **equals)
    documents = uow.find(Document, id=[one.document for one in notes], state=DocumentState.ACCEPTED)
    cases = uow.find(Case, id=[one.case for one in documents], state=CaseState.OPEN)
    good = {one.id for one in documents} | {one.id for one in cases}
    kept = {one.id: one.document for one in notes if {one.document, one.case} <= good}
    return [PublicEdition(kept[one.id], one) for one in uow.find(EditionFile, id=list(kept))]


def online(uow: UnitOfWork, **equals: Any) -> list[PublicReview]:
    """What is public now, newest first."""
    found = find_published(uow, **equals)
    return [one for one in found if not find_hold(one.publication.id, PUBLIC, uow)]


def find_published(uow: UnitOfWork, **equals: Any) -> list[PublicReview]:
    """What is public, or would be but for a hold; newest first."""
    found = uow.find(Publication, down_at=None, order_by="published_on", descending=True, **equals)
    editions = {one.file.id: one for one in standing(uow, id=[one.edition for one in found])}
    return [PublicReview(one, editions[one.edition]) for one in found if one.edition in editions]


def read_unless_held(edition: PublicEdition, uow: UnitOfWork, vault: Vault) -> bytes:
    """The bytes; raises Conflict ``copy-held``, and as ``content`` does."""
    require_no_hold(edition.file.case, PUBLIC, uow, [edition.file.id])
    return content(edition, vault, _ANSWERER)


def content(edition: PublicEdition, vault: Vault, reader: Actor = _ANYBODY) -> bytes:
    """The bytes of an edition that is ``online``; any other is read by ``read_unless_held``.

    Raises Corrupt ``edition-mismatch`` unless they are those that were proved.
    """
    found = vault.read(edition.file.object, _context_of(edition), reader)
    if hashlib.sha256(found).hexdigest() != edition.file.sha256:
        raise Corrupt("edition-mismatch", "This is not the file that was published.")
    return found


def require_may_leave(edition: PublicEdition, vault: Vault, actor: Actor) -> None:
    """Raise the vault's refusal if it would not give this actor the edition. Nothing is read."""
    vault.open(edition.file.object, _context_of(edition), actor)


def _context_of(edition: PublicEdition) -> ObjectContext:
    file = edition.file
    return ObjectContext(file.case, edition.document, file.version, "edition", PUBLIC)
