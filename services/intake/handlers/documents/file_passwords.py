"""Takes the password of a protected upload.

The password lives only as long as the call: the sandbox unlocks what it fits, and the unlocked
copies are sealed as parts of the upload, for the checks that follow. A process that dies on the
way leaves the upload as it was, to be given the password again.
"""

from collections.abc import Sequence
from dataclasses import replace

from services.intake.domain.documents.uploads import (
    LATE_HELP,
    LEFT_LOCKED,
    LOCKED_INSIDE,
    PASSWORD_LATE,
    PartState,
    Upload,
    UploadPart,
    UploadState,
    check_complete,
)
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.checking import Unlock, open_upload
from services.intake.handlers.documents.uploads import discard, finish, part_context
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.retry import commit_with_retry
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor

MAX_PASSWORD = 1024


def unlock_upload(
    upload_id: str,
    passwords: Sequence[str],
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    unlock: Unlock,
) -> Upload:
    """Unlock a locked upload, or an open one that has every byte, and send it to be checked.

    Commits as it goes, and leaves any other upload alone. Raises Invalid ``file-password-wrong``,
    ``file-password-another`` (what was unlocked stays so), ``password-late`` if it was given up
    meanwhile, or a refusal of the sandbox.
    """
    upload = uow.get(Upload, upload_id)
    if upload.state not in {UploadState.LOCKED, UploadState.OPEN}:
        return upload
    check_complete(upload)
    parts = uow.find(UploadPart, upload=upload_id, order_by="offset")
    uow.commit()
    source, known = open_upload(upload, parts, desk)
    copies = unlock(source, passwords, known)
    fresh = {key: copy for key, copy in copies.items() if copy and key not in known}
    for fingerprint, copy in fresh.items():
        part = UploadPart(f"{new_id('prt')}.{fingerprint}", upload.id, upload.case, 0, copy.size)
        _store_copy(part, copy, by, uow, desk)
    if all(copies.values()):
        return commit_with_retry(lambda: _send_to_checks(upload_id, "", by, uow, desk), uow)
    if fresh:
        commit_with_retry(lambda: _note_locked_inside(upload_id, uow), uow)
        raise Invalid(
            "file-password-another",
            "That password opened part of it. A file inside has a different one: enter that next.",
        )
    raise Invalid(
        "file-password-wrong",
        "That password does not open the file. Check it, with its capital letters, and try again.",
    )


def leave_locked(upload_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Have an upload checked although files inside it stay locked; redaction holds those back.

    Raises Conflict ``upload-locked`` if none of it can be read.
    """
    upload = uow.get(Upload, upload_id)
    if upload.state is not UploadState.LOCKED:
        return
    if upload.reason != LOCKED_INSIDE:
        raise Conflict("upload-locked", "Nothing in this file can be read without its password.")
    _send_to_checks(upload_id, LEFT_LOCKED, by, uow, desk)


def _store_copy(part: UploadPart, copy: Source, by: str, uow: UnitOfWork, desk: Desk) -> None:
    def mark_unlocked() -> bool:
        wanted = not uow.get(Upload, part.upload).state.is_final
        if wanted:
            uow.save(replace(part, state=PartState.UNLOCKED))
        return wanted

    commit_with_retry(lambda: uow.add(part), uow)
    desk.vault.seal(part.id, part_context(part), copy.chunks(), Actor(by, "unlock"))
    if not commit_with_retry(mark_unlocked, uow):  # the sweep may have come before the sealing
        discard([part], desk)


def _note_locked_inside(upload_id: str, uow: UnitOfWork) -> None:
    upload = uow.get(Upload, upload_id)
    if upload.state is UploadState.LOCKED:
        uow.save(replace(upload, reason=LOCKED_INSIDE))


def _send_to_checks(upload_id: str, reason: str, by: str, uow: UnitOfWork, desk: Desk) -> Upload:
    upload = uow.get(Upload, upload_id)
    if upload.reason == PASSWORD_LATE:
        raise Invalid(PASSWORD_LATE, LATE_HELP)
    if upload.state is not UploadState.LOCKED:
        return finish(upload_id, by=by, uow=uow, desk=desk)
    upload = replace(upload, state=UploadState.RECEIVED, reason=reason, touched_at=desk.clock.now())
    uow.save(upload)
    uow.emit("upload.received", case=upload.case, aggregate=upload.id, body={"upload": upload.id})
    return upload
