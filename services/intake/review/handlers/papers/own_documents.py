"""What the partnership writes or uploads enters as a document; and where each one stands."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.documents.accepted import (
    Document,
    DocumentProgress,
    DocumentState,
    EditionNote,
    EditionState,
    OwnDocument,
    WorkStage,
)
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.drafts import AuthorListNote, SentDraft
from services.intake.domain.publication import PUBLISHED_AS, Publication
from services.intake.handlers.case_records import Recording
from services.intake.handlers.documents import uploads
from services.intake.handlers.documents.naming import names_of
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.holds import require_no_relative_loses
from services.intake.review.handlers.papers.word_files import Passage, fingerprint_of, word_file
from shared.domain.access.policy import Role
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import SIDE_BY_SIDE, title_of
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.languages import ENGLISH
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


@dataclass(frozen=True, slots=True)
class Sending:
    """What a document is for, whom it is written to, and whose words it holds."""

    purpose: str
    audience: str = ""
    authors: Collection[str] = ()
    empty_sections: tuple[str, ...] | None = None
    about: str = ""
    """The id of what a text answers. It begins the fingerprint; each id has its own versions."""
    language: str = ENGLISH


@dataclass(frozen=True, slots=True)
class Sent:
    """One file and what became of it. ``fingerprint`` is empty unless it was made of a draft.

    ``ready_at`` is since when its reader, the Panel or a relative, may have it; ``stopped`` says
    that the last check of their copy found something.
    """

    upload: Upload
    document: Document | None
    called: str
    stage: WorkStage
    ready_at: datetime | None
    stopped: bool
    fingerprint: str
    authors: frozenset[str]
    language: str = ENGLISH
    has_author_list: bool = False
    """Whether a redaction officer has sent its authors a list of words to change."""

    @property
    def stands(self) -> bool:
        """Whether it is accepted, and neither taken back nor replaced."""
        return self.document is not None and self.document.state is DocumentState.ACCEPTED


def sent_of(case: str, purpose: str, uow: UnitOfWork, audience: str = "") -> list[Sent]:
    """Every file of this purpose and audience that was not given up, oldest first."""
    own = uow.find(OwnDocument, case=case, purpose=purpose, audience=audience)
    ids = tuple(one.id for one in own)
    if not ids:
        return []
    begun = {one.document: one for one in uow.find(Upload, id=[one.upload for one in own])}
    documents = {one.id: one for one in uow.find(Document, id=ids)}
    stages = {one.id: one.stage for one in uow.find(DocumentProgress, id=ids)}
    drafts = {one.id: one for one in uow.find(SentDraft, id=ids)}
    with_lists = {document for (document,) in uow.tally(AuthorListNote, ("id",), id=ids)}
    names = names_of(ids, uow)
    reader = audience or AudienceKind.PANEL.value
    notes = uow.find(EditionNote, document=ids, audience=reader, order_by="told_at")
    ready = {one.document: one.told_at for one in notes if one.state is EditionState.PROVED}
    last = {one.document: one.state for one in notes}
    return [
        Sent(
            upload=begun[key],
            document=documents.get(key),
            called=names[key].called if key in names else title_of(purpose),
            stage=stages.get(key, WorkStage.WAITING),
            ready_at=ready.get(key),
            stopped=last.get(key) is EditionState.BLOCKED,
            fingerprint=drafts[key].fingerprint if key in drafts else "",
            authors=frozenset((begun[key].person, *(drafts[key].authors if key in drafts else ()))),
            language=(drafts[key].language if key in drafts else None) or ENGLISH,
            has_author_list=key in with_lists,
        )
        for key in ids
        if begun[key].state is not UploadState.ABANDONED
    ]


def list_sent_versions(sending: Sending, at: Recording) -> list[Sent]:
    """The files with the same purpose, audience and ``about``, oldest first."""
    found = sent_of(at.case, sending.purpose, at.uow, sending.audience)
    return [one for one in found if one.fingerprint.startswith(sending.about)]


def sent_as(document: str, uow: UnitOfWork) -> Sent | None:
    """One file by its document's id; None if it was given up."""
    own = uow.get(OwnDocument, document)
    found = sent_of(own.case, own.purpose, uow, own.audience)
    return next((one for one in found if one.upload.document == document), None)


def present(sent: Sequence[Sent]) -> list[Sent]:
    """Of the versions of one text: that which stands, and the last attempt if it is another."""
    return [one for one in sent if one.stands or one is sent[-1]]


def last_good(sent: Sequence[Sent]) -> Sent | None:
    """The newest version that stands or is being checked."""
    return next((one for one in reversed(sent) if one.stands or _being_checked(one)), None)


def _being_checked(sent: Sent) -> bool:
    return sent.upload.state in {UploadState.RECEIVED, UploadState.WAITING}


def nobody_as(sent: Sent, uow: UnitOfWork) -> list[Role]:
    """The roles that the document needs and that nobody on the case can take for it."""
    held = uow.find(CaseMembership, case=sent.upload.case, revoked_at=None)
    able = {
        one.role
        for one in held
        if one.role != Role.REDACTION_APPROVER or one.person not in sent.authors
    }
    return [role for role in (Role.REDACTION_OFFICER, Role.REDACTION_APPROVER) if role not in able]


def send_text(sending: Sending, passages: Sequence[Passage], at: Recording) -> Upload:
    """Take the passages in as a Word file; commits.

    Raises Conflict ``draft-unchanged`` for the words that were sent last; else as ``send_file``.
    """
    made_of = sending.about + fingerprint_of(passages)
    before = last_good(list_sent_versions(sending, at))
    if before and (before.fingerprint, before.language) == (made_of, sending.language):
        raise Conflict("draft-unchanged", "This was sent already, and nothing has changed since")
    at.uow.commit()
    name = f"{title_of(sending.purpose)}.docx"
    return send_file(sending, name, [word_file(passages)], at, made_of)


def send_file(
    sending: Sending, name: str, chunks: Iterable[bytes], at: Recording, made_of: str = ""
) -> Upload:
    """Take a file in as it streams; commits. But for other papers, it replaces the one before.

    Raises Conflict ``version-being-checked`` or ``copy-held``, and what an upload raises.
    """
    uow, desk = at.uow, at.desk
    uow.commit()
    upload = commit_with_retry(lambda: _begin(sending, name, made_of, at), uow)
    uploads.append(upload.id, 0, chunks, uow=uow, desk=desk)
    return commit_with_retry(lambda: _finish(upload, sending, at), uow)


def _begin(sending: Sending, name: str, made_of: str, at: Recording) -> Upload:
    uow, desk = at.uow, at.desk
    for public in uow.find(Publication, id=at.case, down_at=None):
        if sending.purpose == PUBLISHED_AS[public.outcome]:
            raise Conflict(
                "review-published", "This is published. To change it, take it down first"
            )
    versions = sending.purpose not in SIDE_BY_SIDE
    before = list_sent_versions(sending, at) if versions else []
    if any(map(_being_checked, before)):
        raise Conflict(
            "version-being-checked", "The last version is still being checked. Try again shortly"
        )
    for one in before:
        if one.upload.state is UploadState.OPEN:  # or two versions could come to stand
            uploads.cancel_upload(one.upload.id, by=at.by, uow=uow, desk=desk)
    replaces = next((one.upload.document for one in before if one.stands), "")
    if replaces:
        require_no_relative_loses(replaces, uow)
    upload = uploads.start_own_upload(
        at.case,
        uploads.NewUpload("", name, None, new_id("key"), replaces=replaces),
        sending.purpose,
        audience=sending.audience,
        person=at.by,
        uow=uow,
        desk=desk,
    )
    authors = tuple(sorted(sending.authors))
    uow.add(
        SentDraft(
            upload.document, at.case, authors, made_of, sending.empty_sections, sending.language
        )
    )
    return upload


def _finish(upload: Upload, sending: Sending, at: Recording) -> Upload:
    done = uploads.finish(upload.id, by=at.by, uow=at.uow, desk=at.desk)
    facts = {
        "actor": at.by,
        "document": upload.document,
        "purpose": sending.purpose,
        "audience": sending.audience,
        "replaces": upload.replaces,
    }
    at.desk.vault.log(LogEntry(f"sent-{upload.id}", "draft-sent", at.case, facts))
    return done
