"""Files that the partnership already holds, brought in as a folder, and the account of them."""

from __future__ import annotations

import re
from dataclasses import dataclass
from enum import StrEnum
from itertools import count

from services.intake.domain.cases import check_key, hash_key
from services.intake.domain.documents import (
    PARTNERSHIP,
    Document,
    DocumentProgress,
    DocumentState,
    WorkStage,
)
from services.intake.domain.requests import BROUGHT_IN, AgencyRequest, RequestState
from services.intake.domain.uploads import (
    LEFT_OUT,
    MAX_NAME,
    PASSWORD_LATE,
    REPEATED,
    Channel,
    Upload,
    UploadState,
)
from services.intake.handlers._twins import list_twins
from services.intake.handlers.case_records import Recording
from services.intake.handlers.checking import refuse
from services.intake.handlers.chronologies import tell_who_was_asked
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.handlers.naming import names_of
from services.intake.handlers.requests import ASKED
from services.intake.handlers.uploads import FILE_NAME, NewUpload, make_upload
from services.intake.people.records import Agency
from services.intake.words import refusal_help
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

_SYSTEM_FILE = re.compile(r"(?i)(?:\A|/)(?:thumbs\.db|desktop\.ini|\.ds_store|(?:\._|~\$)[^/]*)\Z")


class FileState(StrEnum):
    """What became of a file, in the order of the account."""

    LOCKED = "Waiting for a password"
    UNFINISHED = "Not sent to the end"
    REFUSED = "Not taken"
    HELD_BACK = "Kept, but cannot be read"
    HELD = "Held until you close or release it"
    CHECKING = "Being checked"
    REPEATED = "Repeated"
    WITHDRAWN = "Taken back"
    TAKEN = "Taken"


_STATES = {
    UploadState.OPEN: FileState.UNFINISHED,
    UploadState.ABANDONED: FileState.UNFINISHED,
    UploadState.LOCKED: FileState.LOCKED,
    UploadState.REFUSED: FileState.REFUSED,
}


@dataclass(frozen=True, slots=True)
class FolderLine:
    """One file or folder of the account. ``path`` may name somebody."""

    upload: str
    path: str
    agency: str
    state: FileState
    words: str


def start_folder_upload(
    path: str, size: int, agency: str, fingerprint: str, at: Recording
) -> Upload:
    """Announce a file of a folder, or find it again; what cannot be taken is refused at once.

    A ``path`` that ends in a slash is an empty folder. Without an ``agency`` a file is left out.
    Raises Invalid ``agency-missing`` or ``idempotency-key``, Conflict ``case-destroyed``.
    """
    uow, desk = at.uow, at.desk
    check_key(fingerprint)
    open_case_record(at.case, uow)
    name = "".join(one if one.isprintable() else " " for one in path)[-MAX_NAME:]
    for attempt in count():
        key = f"{at.case}/{name}/{size}/{fingerprint}/{attempt}"
        known = uow.find(Upload, case=at.case, idempotency_key=hash_key(key))
        if not known:
            break
        if not _may_send_again(known[0], agency, uow):
            return known[0]
    refusal = _find_refusal(path, size, agency, desk.max_upload)
    request = "" if refusal else _find_request(agency, at)
    uow.commit()  # a transaction that waited for the vault would lose every race
    given = NewUpload(request, name, size, key, channel=Channel.FOLDER)
    upload = make_upload(given, at.case, agency if request else PARTNERSHIP, name, at.by, desk)
    uow.add(upload)
    if refusal:
        refuse(upload.id, refusal, uow=uow, desk=desk)
    return uow.get(Upload, upload.id)


def _may_send_again(known: Upload, agency: str, uow: UnitOfWork) -> bool:
    """One that was given up or left out, or was taken back as the wrong agency's."""
    is_withdrawn = uow.count(Document, id=known.document, state=DocumentState.WITHDRAWN) > 0
    return bool(agency) and (
        known.state is UploadState.ABANDONED
        or known.reason in {LEFT_OUT, PASSWORD_LATE}
        or (is_withdrawn and known.agency != agency)
    )


def _find_refusal(path: str, size: int, agency: str, most: int) -> str:
    reasons = {
        "folder-empty": path.endswith("/"),
        "system-file": _SYSTEM_FILE.search(path),
        LEFT_OUT: not agency,
        "file-empty": not size,
        "file-too-large": size > most,
    }
    return next((reason for reason, holds in reasons.items() if holds), "")


def _find_request(agency: str, at: Recording) -> str:
    """The answered request that holds an agency's files. Nobody is told that it was made."""
    if found := at.uow.find(AgencyRequest, case=at.case, agency=agency, legal_basis=BROUGHT_IN):
        return found[0].id
    now, key = at.desk.clock.now(), new_id("req")
    request = AgencyRequest(
        id=key,
        case=at.case,
        agency=at.uow.get(Agency, agency).id,
        batch=BROUGHT_IN,
        issued_at=now,
        issued_by=at.by,
        day0=at.desk.today(),
        return_types=(),
        sealed_asked=at.desk.seal_text(at.case, ASKED, "Asked for outside Lockgate."),
        legal_basis=BROUGHT_IN,
        state=RequestState.ANSWERED,
        answered_at=now,
    )
    facts = {"actor": at.by, "agency": agency}
    at.desk.vault.log(LogEntry(key, "return-brought-in", at.case, facts))
    at.uow.add(request)
    tell_who_was_asked(at.case, at.uow)
    return key


def list_folder(case: str, uow: UnitOfWork, desk: Desk) -> list[FolderLine]:
    """What became of each file, by path. A failed attempt gives way to a later one."""
    uploads = uow.find(Upload, case=case, channel=Channel.FOLDER, order_by="started_at")
    paths = desk.open_texts(case, FILE_NAME, [one.sealed_name for one in uploads])
    documents = {one.id: one for one in uow.find(Document, case=case)}
    held = uow.find(DocumentProgress, case=case, stage=WorkStage.QUARANTINED)
    reasons = {one.id: one.reason for one in held}
    references = {key: one.reference for key, one in names_of(documents, uow).items()}
    twins = list_twins(list(documents.values()), uow)
    held_twins = {twin.document.id for twin in twins if not twin.part}

    def describe(upload: Upload) -> tuple[FileState, str]:
        document = documents.get(upload.document)
        if document is None:
            state = _STATES.get(upload.state, FileState.CHECKING)
            words = upload.reason and refusal_help(upload.reason)
            return FileState.REPEATED if upload.reason == REPEATED else state, words
        reference, twin = references[document.id], references.get(document.duplicate_of)
        if document.state is DocumentState.WITHDRAWN:
            return FileState.WITHDRAWN, reference
        if document.id in held_twins:
            return FileState.HELD, f"{reference}. It may be about the wrong child."
        if document.id in reasons:
            return FileState.HELD_BACK, f"{reference}. {refusal_help(reasons[document.id])}"
        return FileState.TAKEN, f"{reference}, the same file as {twin}" if twin else reference

    last = dict(zip(paths, uploads, strict=True))
    lines = [
        FolderLine(one.id, path, one.agency if one.request else "", *describe(one))
        for path, one in zip(paths, uploads, strict=True)
        if one is last[path] or one.document in documents
    ]
    return sorted(lines, key=lambda one: (list(FileState).index(one.state), one.path))
