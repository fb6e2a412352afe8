"""Documents as lists show them, with what redaction reports about each."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from services.intake.domain.documents import (
    Document,
    DocumentProgress,
    DocumentState,
    EditionNote,
    EditionState,
    WorkStage,
)
from services.intake.handlers.desk import Desk
from services.intake.handlers.uploads import FILE_NAME
from shared.domain.audience import Audience
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class ShownDocument:
    """A document with what redaction reports about it; its name is the agency's own."""

    document: Document
    agency: str
    name: str
    stage: WorkStage
    progress: DocumentProgress | None
    audiences: tuple[str, ...]
    """Whom proved editions of it are for."""

    @property
    def stage_words(self) -> str:
        """The stage for people; a withdrawn or replaced document says so first."""
        if self.document.state is DocumentState.WITHDRAWN:
            return "Withdrawn: quarantined"
        if self.document.state is DocumentState.REPLACED:
            return "Replaced by a newer version"
        if self.stage is WorkStage.READING and self.progress and self.progress.total:
            return f"Being read: {self.progress.done} of {self.progress.total}"
        return self.stage.called


def documents_of(*, uow: UnitOfWork, desk: Desk, **which: str) -> tuple[ShownDocument, ...]:
    """The documents of a ``case``, of a ``request`` or with an ``id``, oldest first."""
    equals: dict[str, Any] = {**which}
    return shown_documents(uow.find(Document, order_by="accepted_at", **equals), uow, desk)


def shown_documents(
    documents: Sequence[Document], uow: UnitOfWork, desk: Desk
) -> tuple[ShownDocument, ...]:
    """Documents of one case."""
    if not documents:
        return ()
    ids = [one.id for one in documents]
    names = desk.open_texts(documents[0].case, FILE_NAME, [one.sealed_name for one in documents])
    progress = {one.id: one for one in uow.find(DocumentProgress, id=ids)}
    agencies = desk.staff.agency_names({one.agency for one in documents}, uow)
    proved = uow.find(EditionNote, document=ids, state=EditionState.PROVED, order_by="audience")
    return tuple(
        ShownDocument(
            document=one,
            agency=agencies[one.agency],
            name=name,
            stage=progress[one.id].stage if one.id in progress else WorkStage.WAITING,
            progress=progress.get(one.id),
            audiences=_audiences(note for note in proved if note.document == one.id),
        )
        for one, name in zip(documents, names, strict=True)
    )


def _audiences(editions: Iterable[EditionNote]) -> tuple[str, ...]:
    """In words, each once: an edition of every file that came with a document bears a note."""
    return tuple(dict.fromkeys(Audience.parse(note.audience).called for note in editions))
