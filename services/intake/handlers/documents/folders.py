"""Files that the partnership already holds, brought in as a folder, and the account of them."""

import re
from dataclasses import dataclass, replace
from enum import StrEnum

from services.intake.domain.cases import check_key, hash_key
from services.intake.domain.documents.accepted import (
    OWN_RECORDS,
    PARTNERSHIP,
    Document,
    DocumentProgress,
    DocumentState,
    WorkStage,
)
from services.intake.domain.documents.uploads import (
    LEFT_OUT,
    MAX_NAME,
    PASSWORD_LATE,
    REPEATED,
    Channel,
    Upload,
    UploadState,
)
from services.intake.domain.requests.asking import BROUGHT_IN, AgencyRequest, RequestState
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.checking import refuse
from services.intake.handlers.documents.moves import cancel_request_if_empty, is_moved_away
from services.intake.handlers.documents.naming import names_of
from services.intake.handlers.documents.twins import list_twins
from services.intake.handlers.documents.uploads import (
    FILE_NAME,
    NewUpload,
    cancel_upload,
    make_upload,
)
from services.intake.handlers.requests.asking import ASKED
from services.intake.handlers.requests.chronologies import tell_who_was_asked
from services.intake.people.records import Agency
from services.intake.words import refusal_help
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

_SYSTEM_FILE = re.compile(r"(?i)(?:\A|/)(?:thumbs\.db|desktop\.ini|\.ds_store|(?:\._|~\$)[^/]*)\Z")


class FileState(StrEnum):
    """What became of a file, in the order of the account."""

    LOCKED = "Waiting for a password"
    UNFINISHED = "Upload not finished"
    REFUSED = "Not accepted"
    HELD_BACK = "Kept, but cannot be read"
    HELD = "Held until you close or release it"
    CHECKING = "Being checked"
    REPEATED = "Repeated"
    WITHDRAWN = "Withdrawn"
    TAKEN = "Accepted"


_STATES = {
    UploadState.OPEN: FileState.UNFINISHED,
    UploadState.ABANDONED: FileState.UNFINISHED,
    UploadState.LOCKED: FileState.LOCKED,
    UploadState.REFUSED: FileState.REFUSED,
}


@dataclass(frozen=True, slots=True)
class FolderLine:
    """One file or folder of the account. ``path`` may name somebody.

    ``document`` is empty unless the file was accepted.
    """

    upload: str
    path: str
    agency: str
    state: FileState
    words: str
    agency_name: str = ""
    document: str = ""


def start_folder_upload(
    path: str, size: int, agency: str, fingerprint: str, at: Recording
) -> Upload:
    """Announce a file of a folder, or find it again; what cannot be taken is refused at once.

    A ``path`` that ends in a slash is an empty folder. Without an ``agency`` a file is left out.
    The ``agency`` may be ``OWN_RECORDS``. A file that is known under another agency is asked for
    again, and its check moves it.
    Raises Invalid ``agency-missing`` or ``idempotency-key``, Conflict ``case-destroyed``.
    """
    uow, desk = at.uow, at.desk
    check_key(fingerprint)
    open_case_record(at.case, uow)
    name = "".join(one if one.isprintable() else " " for one in path)[-MAX_NAME:]
    file_key = f"{at.case}/{name}/{size}/{fingerprint}"
    attempts = _list_attempts(at.case, file_key, uow)
    refusal = _find_refusal(path, size, agency, desk.max_upload)
    if attempts and not _is_wanted_again(attempts[-1], agency, refusal, uow):
        return attempts[-1]

    has_request = not refusal and agency != OWN_RECORDS
    request = _find_request(agency, at) if has_request else ""
    uow.commit()  # a transaction that waited for the vault would lose every race
    given = NewUpload(request, name, size, f"{file_key}/{len(attempts)}", channel=Channel.FOLDER)
    upload = make_upload(given, at.case, PARTNERSHIP if refusal else agency, name, at.by, desk)
    if has_request:  # Another file's move may have emptied and cancelled it meanwhile.
        upload = replace(upload, request=_find_request(agency, at))
    uow.add(upload)
    if refusal:
        refuse(upload.id, refusal, uow=uow, desk=desk)
    if attempts and not uow.get(Upload, attempts[-1].id).state.is_final:
        # It was on its way to the wrong agency.
        cancel_upload(attempts[-1].id, by=at.by, uow=uow, desk=desk)
        cancel_request_if_empty(attempts[-1].request, at.by, uow, desk)
    return uow.get(Upload, upload.id)


def _list_attempts(case: str, file_key: str, uow: UnitOfWork) -> list[Upload]:
    """Return the uploads that were begun for one file of a folder, oldest first."""
    attempts: list[Upload] = []
    while found := uow.find(
        Upload, case=case, idempotency_key=hash_key(f"{file_key}/{len(attempts)}")
    ):
        attempts.append(found[0])
    return attempts


def _is_wanted_again(last: Upload, agency: str, refusal: str, uow: UnitOfWork) -> bool:
    """Return whether a file needs a new upload, given the last one that was begun for it."""
    if refusal:
        # Leaving a folder out takes nothing away that was brought in before.
        return last.reason == LEFT_OUT and refusal != LEFT_OUT
    if last.agency != agency or last.state is UploadState.ABANDONED:
        return True
    if last.reason == REPEATED:  # What it repeated may have been misfiled.
        documents = uow.find(Document, case=last.case, agency=agency, size=last.received)
    else:
        documents = uow.find(Document, id=last.document)
    has_moved = any(is_moved_away(document, uow) for document in documents)
    return has_moved or last.reason == PASSWORD_LATE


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
    found = at.uow.find(
        AgencyRequest,
        case=at.case,
        agency=agency,
        legal_basis=BROUGHT_IN,
        state=RequestState.ANSWERED,
    )
    if found:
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
    """What became of each file, by path. A failed attempt gives way to a later one.

    A file that was moved is listed once, under its present agency.
    """
    uploads = uow.find(Upload, case=case, channel=Channel.FOLDER, order_by="started_at")
    paths = desk.open_texts(case, FILE_NAME, [one.sealed_name for one in uploads])
    documents = {one.id: one for one in uow.find(Document, case=case)}
    held = uow.find(DocumentProgress, case=case, stage=WorkStage.QUARANTINED)
    reasons = {one.id: one.reason for one in held}
    references = {key: one.reference for key, one in names_of(documents, uow).items()}
    twins = list_twins(list(documents.values()), uow)
    held_twins = {twin.document.id for twin in twins if not twin.part}

    agency_names = desk.staff.agency_names({upload.agency for upload in uploads}, uow)
    moved_away = {upload.replaces for upload in uploads if upload.document in documents}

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
        if document.replaces:
            before = documents[document.replaces]
            origin = agency_names[before.agency]
            if references[before.id] != reference:
                origin += f", where it was {references[before.id]}"
            return FileState.TAKEN, f"{reference}. Moved from {origin}"
        return FileState.TAKEN, f"{reference}, the same file as {twin}" if twin else reference

    last = dict(zip(paths, uploads, strict=True))
    lines = []
    for path, upload in zip(paths, uploads, strict=True):
        is_accepted = upload.document in documents
        if upload.document in moved_away or not (is_accepted or upload is last[path]):
            continue
        state, words = describe(upload)
        has_agency = upload.agency != PARTNERSHIP  # not if it was refused when it was announced
        line = FolderLine(
            upload=upload.id,
            path=path,
            agency=upload.agency if has_agency else "",
            state=state,
            words=words,
            agency_name=agency_names[upload.agency] if has_agency else "",
            document=upload.document if is_accepted else "",
        )
        lines.append(line)
    return sorted(lines, key=lambda line: (list(FileState).index(line.state), line.path))
