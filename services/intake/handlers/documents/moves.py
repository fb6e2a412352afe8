"""Moves a brought-in file to the right agency, when its folder is given again for that agency.

The file comes in as a new version of the misfiled document. Every service therefore treats it as a
correction: redaction keeps the decisions, the old copies close, and the new ones name the right
agency. Until the one transaction that accepts the new version, the old one is untouched.
"""

from dataclasses import replace

from services.intake.domain.documents.accepted import Document, DocumentState, WithdrawReason
from services.intake.domain.documents.uploads import Channel, Upload, UploadState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.twins import decide_access, describe_closing
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.handlers.requests.chronologies import tell_who_was_asked
from services.intake.log_entries import log_made_again
from shared.ports.unit_of_work import UnitOfWork

_UNFINISHED = tuple(state for state in UploadState if not state.is_final)


def prepare_move(upload: Upload, sha256: str, uow: UnitOfWork, desk: Desk) -> None:
    """Make an upload replace the document that has its path and bytes under another agency.

    If that document is the wrong child's, the bytes are closed for this agency too. A release of a
    held file is not handed on: it said that the other agency had a good reason to hold the file.
    """
    misfiled = _find_misfiled(upload, sha256, uow, desk)
    if misfiled is None:
        return
    if misfiled.withdraw_reason == WithdrawReason.WRONG_CHILD:
        closing = describe_closing(replace(misfiled, agency=upload.agency))
        decide_access(closing, upload.person, uow, desk)
        record_move(misfiled, upload, uow, desk)
    elif misfiled.state is DocumentState.ACCEPTED:
        uow.save(replace(uow.get(Upload, upload.id), replaces=misfiled.id))


def _find_misfiled(upload: Upload, sha256: str, uow: UnitOfWork, desk: Desk) -> Document | None:
    """Return the newest document with this path and these bytes, if it is another agency's."""
    identical = uow.find(
        Document,
        case=upload.case,
        channel=Channel.FOLDER,
        sha256=sha256,
        order_by=("accepted_at", "version"),
    )
    if all(document.agency == upload.agency for document in identical):
        return None
    sealed_paths = [upload.sealed_name, *(document.sealed_name for document in identical)]
    wanted_path, *paths = desk.open_texts(upload.case, FILE_NAME, sealed_paths)
    at_path = [
        document for document, path in zip(identical, paths, strict=True) if path == wanted_path
    ]
    if at_path and at_path[-1].agency != upload.agency:
        return at_path[-1]
    return None


def record_move(misfiled: Document, upload: Upload, uow: UnitOfWork, desk: Desk) -> None:
    """Log that a document has gone to its upload's agency, and end a request that is left empty."""
    facts = {
        "actor": upload.person,
        "document": misfiled.id,
        "from_agency": misfiled.agency,
        "agency": upload.agency,
        "upload": upload.id,
    }
    log_made_again(f"moved-{upload.id}", "document-moved", upload.case, facts, desk.vault)
    cancel_request_if_empty(misfiled.request, upload.person, uow, desk)


def cancel_request_if_empty(request_id: str, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Cancel the request that held an agency's brought-in files, once it holds none.

    The agency then does not count as having answered, and a draft that it was to check closes.
    """
    if not request_id:  # The partnership's own records have none.
        return
    request = uow.get(AgencyRequest, request_id)
    in_force = uow.count(Document, request=request_id, state=DocumentState.ACCEPTED)
    on_their_way = uow.count(Upload, request=request_id, state=_UNFINISHED)
    if in_force or on_their_way or request.state is RequestState.CANCELLED:
        return
    facts = {"actor": by, "request": request_id}
    log_made_again(f"cancel-{request_id}", "request-cancelled", request.case, facts, desk.vault)
    uow.save(replace(request, state=RequestState.CANCELLED))
    tell_who_was_asked(request.case, uow)


def is_moved_away(document: Document, uow: UnitOfWork) -> bool:
    """Return whether the next version of a document belongs to another agency."""
    if document.state is DocumentState.ACCEPTED:
        return False
    successors = uow.find(Document, case=document.case, replaces=document.id)
    return any(successor.agency != document.agency for successor in successors)


def find_present_agency(document: Document, uow: UnitOfWork) -> str:
    """Return the agency of a document's newest version, which differs if it was moved."""
    newest = document
    while successors := uow.find(Document, case=newest.case, replaces=newest.id):
        newest = successors[-1]
    return newest.agency
