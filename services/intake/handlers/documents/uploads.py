"""Bytes in: resumable, streamed, sealed part by part before they touch a disk.

Each part is announced (committed), sealed through the vault, then counted (committed). A process
that dies in between leaves an announced part that the sweep discards; what was counted is never
lost, and the next call is told the offset to go on from.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from services.intake.domain.cases import Case, CaseState, check_key, hash_key
from services.intake.domain.documents.accepted import (
    PARTNERSHIP,
    Document,
    DocumentState,
    OwnDocument,
)
from services.intake.domain.documents.uploads import (
    ABANDONED_AFTER,
    PART_SIZE,
    PASSWORD_LATE,
    PASSWORD_PERIOD,
    Channel,
    PartState,
    Upload,
    UploadPart,
    UploadState,
    check_complete,
    check_name,
    check_offset,
    check_size,
    too_large,
    wrong_offset,
)
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.answering import check_guest_replaces, list_senders
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import SERVICE, Desk, service_actor
from services.intake.inspection.names import known_ending
from services.intake.log_entries import log_made_again
from services.intake.notices import send_notice
from shared.domain.access.policy import Role
from shared.domain.document_names import LASTING, LASTING_DOCUMENT, LASTING_UPLOAD
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import FOLDER_DOCUMENT, FOLDER_UPLOAD, new_id, scattered_id
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext

FILE_NAME = "file-name"
PART_KIND = "upload-part"


@dataclass(frozen=True, slots=True)
class NewUpload:
    """An upload as the agency announces it. ``size`` is None when a plain form does not say."""

    request: str
    name: str
    size: int | None
    idempotency_key: str
    replaces: str = ""
    sha256: str = ""
    channel: Channel | None = None


def start_upload(
    given: NewUpload, *, person: str, agency: str, uow: UnitOfWork, desk: Desk
) -> Upload:
    """Announce a file; the same key again answers the same upload.

    Raises Conflict ``idempotency-key-reused`` for the same key with anything else different,
    ``request-cancelled`` or ``case-destroyed``; Invalid ``file-name``, ``file-empty``,
    ``upload-too-large``, ``idempotency-key`` or ``replaces-unknown``.
    """
    name = check_name(given.name)
    check_size(given.size, desk.max_upload)
    check_key(given.idempotency_key)
    check_guest_replaces(person, given.replaces, uow)
    known = _known(given, agency, uow)
    if known:
        return _same(known, given, name, desk)
    request = _check_may_start(given, uow)
    uow.commit()  # a transaction that waited for the vault would lose every race
    upload = make_upload(given, request.case, request.agency, name, person, desk)
    _check_may_start(given, uow)
    try:
        uow.add(upload)
    except Conflict:  # somebody else began with the same key a moment ago
        uow.commit()
        return _same(_must_know(given, agency, uow), given, name, desk)
    return upload


def start_own_upload(
    case: str,
    given: NewUpload,
    purpose: str,
    *,
    audience: str = "",
    person: str,
    uow: UnitOfWork,
    desk: Desk,
) -> Upload:
    """Announce a file of the partnership's own, which answers no request; raises as above."""
    name = check_name(given.name)
    check_size(given.size, desk.max_upload)
    check_key(given.idempotency_key)
    given = replace(given, request="", idempotency_key=f"{case}.{given.idempotency_key}")
    known = _known(given, PARTNERSHIP, uow)
    if known:
        return _same(known, given, name, desk)
    open_case_record(case, uow)
    _check_replaces(given.replaces, case, PARTNERSHIP, uow)
    upload = make_upload(given, case, PARTNERSHIP, name, person, desk)
    if purpose in LASTING:
        upload = replace(upload, id=scattered_id(LASTING_UPLOAD), document=new_id(LASTING_DOCUMENT))
    uow.add(upload)
    uow.add(OwnDocument(upload.document, case, purpose, audience, upload.id))
    return upload


def _check_may_start(given: NewUpload, uow: UnitOfWork) -> AgencyRequest:
    request = uow.get(AgencyRequest, given.request)
    open_case_record(request.case, uow)
    if request.state is RequestState.CANCELLED:
        raise Conflict("request-cancelled", "This request was withdrawn.")
    _check_replaces(given.replaces, request.case, request.agency, uow)
    is_from_agency = given.channel is not Channel.EMAIL  # A manager adds what came by email.
    if given.replaces and is_from_agency and uow.get(Document, given.replaces).is_brought_in:
        raise Invalid("replaces-unknown", "Choose a document that you sent for this case.")
    return request


def make_upload(
    given: NewUpload, case: str, agency: str, name: str, person: str, desk: Desk
) -> Upload:
    """An upload with its ids and its sealed name, not yet stored."""
    now, is_brought_in = desk.clock.now(), given.channel is Channel.FOLDER
    return Upload(
        id=scattered_id(FOLDER_UPLOAD if is_brought_in else "upl"),
        case=case,
        request=given.request,
        agency=agency,
        person=person,
        idempotency_key=hash_key(given.idempotency_key),
        declared_size=given.size,
        sealed_name=desk.seal_text(case, FILE_NAME, name),
        document=new_id(FOLDER_DOCUMENT if is_brought_in else "doc"),
        object=new_id("obj"),
        started_at=now,
        touched_at=now,
        replaces=given.replaces,
        expected_sha256=given.sha256,
        ending=known_ending(name),
        channel=given.channel,
    )


def _known(given: NewUpload, agency: str, uow: UnitOfWork) -> Upload | None:
    key = given.idempotency_key  # an earlier release's is hashed soon after the upgrade
    found = uow.find(Upload, agency=agency, idempotency_key=(hash_key(key), key))
    return found[0] if found else None


def _must_know(given: NewUpload, agency: str, uow: UnitOfWork) -> Upload:
    found = _known(given, agency, uow)
    if found is None:
        raise Conflict("upload-exists", "Try again.")
    return found


def _same(known: Upload, given: NewUpload, name: str, desk: Desk) -> Upload:
    before = (known.request, known.declared_size, known.replaces, known.expected_sha256)
    now = (given.request, given.size, given.replaces, given.sha256)
    if before != now or desk.open_text(known.case, FILE_NAME, known.sealed_name) != name:
        raise Conflict(
            "idempotency-key-reused", "This idempotency key was used for another upload."
        )
    return known


def _check_replaces(replaces: str, case: str, agency: str, uow: UnitOfWork) -> None:
    if not replaces:
        return
    found = uow.find(Document, id=replaces, agency=agency, case=case)
    if not found or found[0].state is DocumentState.REPLACED:
        raise Invalid("replaces-unknown", "Choose a document that you sent for this case.")


def append(
    upload_id: str, offset: int, chunks: Iterable[bytes], *, uow: UnitOfWork, desk: Desk
) -> Upload:
    """Take bytes from ``offset`` on, sealing every 8 MiB as they come; commits as it goes.

    Raises Conflict ``upload-offset`` with the right offset, ``upload-not-open`` or
    ``upload-too-long`` (more than was declared); Invalid ``upload-too-large``. Whatever was
    counted before the error stays.
    """
    upload = None
    for piece in pieces(chunks, PART_SIZE):
        upload = _store(upload_id, offset, piece, uow, desk)
        offset = upload.received
    return upload or _open_at(upload_id, offset, uow)


def pieces(chunks: Iterable[bytes], size: int) -> Iterator[bytes]:
    """Cut a stream into pieces of exactly ``size`` bytes; only the last may be shorter."""
    held = bytearray()
    for chunk in chunks:
        view = memoryview(chunk)
        while view:
            taken = min(size - len(held), len(view))
            held += view[:taken]
            view = view[taken:]
            if len(held) == size:
                yield bytes(held)
                held.clear()
    if held:
        yield bytes(held)


def _open_at(upload_id: str, offset: int, uow: UnitOfWork) -> Upload:
    upload = uow.get(Upload, upload_id)
    check_offset(upload, offset)
    return upload


def _check_room(upload: Upload, size: int, most: int) -> None:
    total = upload.received + size
    if upload.declared_size is not None and total > upload.declared_size:
        raise Conflict(
            "upload-too-long",
            "The file is larger than it was when the upload started.",
            offset=upload.received,
        )
    if total > most:
        raise too_large(most)


def _store(upload_id: str, offset: int, piece: bytes, uow: UnitOfWork, desk: Desk) -> Upload:
    upload, part = commit_with_retry(
        lambda: _announce(upload_id, offset, len(piece), uow, desk), uow
    )
    facts = {"agency": upload.agency, "request": upload.request}
    actor = Actor(upload.person, "upload")
    desk.vault.seal(part.id, part_context(part), [piece], actor, facts)
    now, counted = commit_with_retry(lambda: _count(part, uow, desk), uow)
    if not counted:
        discard([part], desk)
        raise wrong_offset(now.received)
    return now


def _announce(
    upload_id: str, offset: int, size: int, uow: UnitOfWork, desk: Desk
) -> tuple[Upload, UploadPart]:
    upload = _open_at(upload_id, offset, uow)
    _check_room(upload, size, desk.max_upload)
    part = UploadPart(new_id("prt"), upload.id, upload.case, offset, size)
    uow.add(part)
    return upload, part


def _count(part: UploadPart, uow: UnitOfWork, desk: Desk) -> tuple[Upload, bool]:
    """The upload, and whether the part belongs to it: not where it went on or ended meanwhile."""
    fresh = uow.get(Upload, part.upload)
    if fresh.state is not UploadState.OPEN or fresh.received != part.offset:
        uow.remove(UploadPart, part.id)
        return fresh, False
    longer = replace(fresh, received=part.offset + part.size, touched_at=desk.clock.now())
    uow.save(replace(part, state=PartState.STORED))
    uow.save(longer)
    return replace(longer, revision=longer.revision + 1), True  # as it was saved


def part_context(part: UploadPart) -> ObjectContext:
    """What a part is bound to: its upload and its place in it."""
    return ObjectContext(part.case, part.upload, part.offset, PART_KIND)


def finish(upload_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> Upload:
    """Say that every byte was sent; the file is then checked. A second time changes nothing.

    Raises Conflict ``upload-incomplete`` with the offset reached, ``upload-not-open`` for an
    abandoned one; Invalid ``file-empty``.
    """
    upload = uow.get(Upload, upload_id)
    if upload.state is UploadState.ABANDONED:
        raise Conflict("upload-not-open", "This upload was cancelled.", state=upload.state)
    if upload.state is not UploadState.OPEN:
        return upload
    check_complete(upload)
    now = desk.clock.now()
    done = replace(
        upload, state=UploadState.RECEIVED, finished_at=now, finished_by=by, touched_at=now
    )
    uow.save(done)
    uow.emit("upload.received", case=upload.case, aggregate=upload.id, body={"upload": upload.id})
    return done


def cancel_upload(upload_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Give up an upload that is not a document yet; its parts are discarded.

    Raises Conflict ``upload-settled`` once it was accepted or refused.
    """
    upload = uow.get(Upload, upload_id)
    if upload.state is UploadState.ABANDONED:
        return
    if upload.state.is_final:
        raise Conflict("upload-settled", "This upload was already checked.", state=upload.state)
    _log(upload, "upload-cancelled", by, desk)
    uow.save(replace(upload, state=UploadState.ABANDONED, touched_at=desk.clock.now()))


def abandon_old(seen: Collection[str], *, uow: UnitOfWork, desk: Desk) -> frozenset[str]:
    """Give up uploads that have waited too long, and answer which ones seem to be such.

    These are open ones that nobody touched for a week, and locked ones past their last day. Only
    those that the last look has ``seen`` as such are given up: a clock that is ahead for a moment
    costs nobody a file.
    """
    limit = desk.clock.now() - ABANDONED_AFTER
    old = [one for one in uow.find(Upload, state=UploadState.OPEN) if one.touched_at < limit]
    for upload in old:
        if upload.id in seen:
            _log(upload, "upload-abandoned", "intake", desk)
            uow.save(replace(upload, state=UploadState.ABANDONED))
    for upload in uow.find(Upload, state=UploadState.LOCKED):
        if upload.password_due is None:
            start_password_period(upload, uow, desk)
        elif upload.password_due < desk.today():
            old.append(upload)
            if upload.id in seen:
                _give_up_locked(upload, uow, desk)
    return frozenset(one.id for one in old)


def start_password_period(locked: Upload, uow: UnitOfWork, desk: Desk) -> None:
    """Save a locked upload with its last day, and ask its sender for the password."""
    uow.save(replace(locked, password_due=desk.today() + PASSWORD_PERIOD))
    if locked.channel is not Channel.FOLDER:  # the folder's account asks
        send_notice("upload-locked", locked.case, locked.request, uow, people=(locked.person,))


def _give_up_locked(upload: Upload, uow: UnitOfWork, desk: Desk) -> None:
    """Everybody who answers the request is told: its sender may be a program, or the manager."""
    now, case = desk.clock.now(), upload.case
    uow.save(replace(upload, state=UploadState.REFUSED, reason=PASSWORD_LATE, touched_at=now))
    facts = log_facts(upload) | {"actor": SERVICE, "reason": PASSWORD_LATE}
    log_made_again(f"refused-{upload.id}", "document-refused", case, facts, desk.vault)
    is_cancelled = uow.count(AgencyRequest, id=upload.request, state=RequestState.CANCELLED)
    if is_cancelled or not uow.count(Case, id=case, state=CaseState.OPEN):
        return
    if upload.is_brought_in:  # No agency is asked to send it again.
        send_notice("folder-file-given-up", case, upload.id, uow, roles=[Role.MANAGER])
        return
    officers = list_senders(upload, uow, desk)
    send_notice("upload-given-up", case, upload.request, uow, people=officers)
    send_notice("return-file-given-up", case, upload.request, uow, roles=[Role.MANAGER])


def sweep_parts(*, uow: UnitOfWork, desk: Desk, limit: int = 100) -> int:
    """Discard the sealed parts of settled uploads, then forget them; answers how many."""
    kept = uow.find(UploadPart)
    ids = tuple({part.upload for part in kept})
    settled = {one.id for one in uow.find(Upload, id=ids) if one.state.is_final} if ids else set()
    parts = [part for part in kept if part.upload in settled][:limit]
    uow.commit()
    if parts:
        discard(parts, desk)
    for part in parts:
        uow.remove(UploadPart, part.id)
    return len(parts)


def discard(parts: Sequence[UploadPart], desk: Desk) -> None:
    """Discard parts, also those that were announced and never sealed."""
    desk.vault.discard([part.id for part in parts], service_actor("upload-settled"))


def log_facts(upload: Upload) -> dict[str, str | int]:
    """What the log says of an upload, whatever became of it."""
    finished = upload.finished_at
    return {
        **({"channel": upload.channel.value} if upload.channel else {}),
        "upload": upload.id,
        "request": upload.request,
        "agency": upload.agency,
        "person": upload.person,
        "size": upload.received,
        "finished_at": finished.isoformat() if finished else "",
        "finished_by": upload.finished_by,
    }


def _log(upload: Upload, kind: str, actor: str, desk: Desk) -> None:
    facts = log_facts(upload) | {"actor": actor}
    log_made_again(f"{kind}-{upload.id}", kind, upload.case, facts, desk.vault)
