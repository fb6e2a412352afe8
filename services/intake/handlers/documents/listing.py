"""Documents as lists show them, with what redaction reports about each."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import PurePath
from typing import Any

from services.intake.domain.documents.accepted import (
    Document,
    DocumentProgress,
    DocumentState,
    EditionNote,
    EditionState,
    ReleaseNote,
    WithdrawReason,
    WorkStage,
    adjust_stage,
)
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.naming import names_of
from services.intake.handlers.documents.twins import Twin, list_twins
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.words import refusal_help
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.wrong_child import FileAccess
from shared.ports.unit_of_work import UnitOfWork

LATELY = timedelta(days=1)
"""For how long a refused file stays at the top of a page on which nothing is awaited."""

_RECIPIENTS = {
    AudienceKind.OWN: "the agency",
    AudienceKind.REVIEWER: "the independent reviewer",
    AudienceKind.PARTNER: "the partners",
    AudienceKind.PANEL: "the Panel",
    AudienceKind.FAMILY: "the family",
    AudienceKind.PUBLIC: "the public",
}


@dataclass(frozen=True, slots=True)
class ShownUpload:
    """An upload that is not a document (yet), with words for what became of it."""

    upload: Upload
    name: str
    help: str

    @property
    def is_settled(self) -> bool:
        """Whether nothing more will happen by itself."""
        return self.upload.state.is_final


@dataclass(frozen=True, slots=True)
class ShownDocument:
    """A document with what redaction reports about it.

    ``name`` is the file's own and may name somebody; lists show ``called``.
    """

    document: Document
    agency: str
    name: str
    stage: WorkStage
    progress: DocumentProgress | None
    audiences: tuple[str, ...]
    """Whom proved editions of it are for."""
    called: str = "Document"
    shared: tuple[str, ...] = ()
    """Who can read an edition of it now, by kind: no relative is told apart."""
    twins: tuple[Twin, ...] = ()
    """The document itself, or files inside it, that are held or closed as a wrong child's."""
    sent_before_as: str = ""
    """The id of an earlier document of the same agency that has the same bytes."""

    @property
    def is_held(self) -> bool:
        """Whether the whole document waits for the manager to close or release it."""
        return any(twin.access is FileAccess.HELD and not twin.part for twin in self.twins)

    @property
    def stage_words(self) -> str:
        """The stage for people; a withdrawn or replaced document says so first."""
        if self.document.state is DocumentState.WITHDRAWN:
            if self.document.withdraw_reason == WithdrawReason.WRONG_CHILD:
                return "Withdrawn: nobody can open it"
            return "Withdrawn: no longer used"
        if self.document.state is DocumentState.REPLACED:
            return "Replaced by a newer version"
        if self.is_held:
            return "Held until the manager closes or releases it"
        if self.stage is WorkStage.READING and self.progress and self.progress.total:
            return f"Being read: {self.progress.done} of {self.progress.total}"
        return self._describe_work()

    def _describe_work(self) -> str:
        counted = adjust_stage(self.stage, wanted=self.progress.wanted if self.progress else None)
        is_to_choose = self.progress and self.progress.to_choose and self.stage.is_sent_on
        if is_to_choose and counted is not WorkStage.SUBMITTED:
            waits = "Waiting for a redaction officer to choose passages"
            return f"{waits}. Shared with {' and '.join(self.shared)}" if self.shared else waits
        if counted is WorkStage.SUBMITTED and self.stage is not counted:
            return "Waiting for approval for at least one recipient"
        if counted is WorkStage.PROVED and self.shared:
            return f"Shared with {' and '.join(self.shared)}"
        if counted is not self.stage and not self.audiences:
            return "Not to be shared with anybody"
        return counted.called


def shown_uploads(uploads: Sequence[Upload], desk: Desk) -> list[ShownUpload]:
    """Uploads of one case, without those that were given up."""
    kept = [one for one in uploads if one.state is not UploadState.ABANDONED]
    sealed = [one.sealed_name for one in kept]
    names = desk.open_texts(kept[0].case, FILE_NAME, sealed) if kept else []
    return [
        ShownUpload(one, name, refusal_help(one.reason) if one.reason else "")
        for one, name in zip(kept, names, strict=True)
    ]


def select_refused(uploads: Sequence[ShownUpload], since: datetime) -> list[ShownUpload]:
    """The files that were refused from then on, and not sent again, perhaps as another type."""

    def is_sent_again(refused: ShownUpload) -> bool:
        return any(
            other.upload.started_at > refused.upload.touched_at
            and PurePath(other.name).stem == PurePath(refused.name).stem
            for other in uploads
        )

    return [
        one
        for one in sorted(uploads, key=lambda one: one.name)
        if one.upload.state is UploadState.REFUSED
        and one.upload.touched_at >= since
        and not is_sent_again(one)
    ]


def documents_of(*, uow: UnitOfWork, desk: Desk, **which: str) -> tuple[ShownDocument, ...]:
    """The documents of a ``case``, of a ``request`` or with an ``id``, oldest first."""
    equals: dict[str, Any] = {**which}
    return shown_documents(uow.find(Document, order_by="accepted_at", **equals), uow, desk)


def shown_documents(
    documents: Sequence[Document], uow: UnitOfWork, desk: Desk, *, file_names: bool = True
) -> tuple[ShownDocument, ...]:
    """Documents of one case. Without ``file_names`` nothing sealed is opened."""
    if not documents:
        return ()
    ids = [one.id for one in documents]
    sealed = [one.sealed_name for one in documents]
    names = desk.open_texts(documents[0].case, FILE_NAME, sealed) if file_names else [""] * len(ids)
    progress = {one.id: one for one in uow.find(DocumentProgress, id=ids)}
    agencies = desk.staff.agency_names({one.agency for one in documents}, uow)
    proved = defaultdict[str, list[EditionNote]](list)
    for note in uow.find(EditionNote, document=ids, state=EditionState.PROVED, order_by="audience"):
        proved[note.document].append(note)
    called = {key: one.called for key, one in names_of(ids, uow).items()}
    released = _released(documents[0].case, uow, desk) if proved else set()
    twins = defaultdict[str, list[Twin]](list)
    for twin in list_twins(documents, uow):
        twins[twin.document.id].append(twin)
    sent_before_as = _find_sent_before(documents, uow)
    return tuple(
        ShownDocument(
            document=one,
            agency=agencies[one.agency],
            name=name,
            stage=progress[one.id].stage if one.id in progress else WorkStage.WAITING,
            progress=progress.get(one.id),
            audiences=_audiences(proved[one.id]),
            called=called.get(one.id, "Document"),
            shared=_kinds(note for note in proved[one.id] if note.audience in released),
            twins=tuple(twins[one.id]),
            sent_before_as=sent_before_as.get(one.id, ""),
        )
        for one, name in zip(documents, names, strict=True)
    )


def _find_sent_before(documents: Sequence[Document], uow: UnitOfWork) -> dict[str, str]:
    """Return, by id, the first document in which a document's own agency sent the same bytes.

    ``Document.duplicate_of`` may name another agency's, or one that was brought in. No agency may
    learn of those.
    """
    repeats = [document for document in documents if document.duplicate_of]
    if not repeats:
        return {}
    hashes = sorted({document.sha256 for document in repeats})

    def identify(document: Document) -> tuple[str, bool, str]:
        return document.agency, document.is_brought_in, document.sha256

    first_ids: dict[tuple[str, bool, str], str] = {}
    for alike in uow.find(Document, case=repeats[0].case, sha256=hashes, order_by="accepted_at"):
        first_ids.setdefault(identify(alike), alike.id)
    return {
        document.id: first_ids[identify(document)]
        for document in repeats
        if first_ids[identify(document)] != document.id
    }


def _audiences(editions: Iterable[EditionNote]) -> tuple[str, ...]:
    """In words, each once: an edition of every file that came with a document bears a note."""
    return tuple(dict.fromkeys(Audience.parse(note.audience).called for note in editions))


def _released(case: str, uow: UnitOfWork, desk: Desk) -> set[str]:
    """The audiences whose release is open; it holds every edition that is proved for them."""
    now = desk.clock.now()
    releases = uow.find(ReleaseNote, case=case, recalled_at=None)
    return {one.audience for one in releases if one.expires_at > now}


def _kinds(editions: Iterable[EditionNote]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(_RECIPIENTS[Audience.parse(one.audience).kind] for one in editions))
