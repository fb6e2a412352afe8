"""From received bytes to an accepted document with a receipt, or to a refusal with a reason.

Order: scanner, then inspection in the sandbox, then sealing as one original, which puts the
acceptance on the log, then one transaction that makes the document, its receipt and the event.
Everything before that transaction is repeatable under ids fixed when the upload began. What is
refused never becomes an original, nor does what is too large for the scanner; where it gives no
clear answer the file waits and is asked about again. Nothing unread is ever passed on.
A password-protected file waits for its password; its unlocked copy then passes the same checks.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from hashlib import sha256
from types import MappingProxyType

from services.intake.domain.documents.accepted import (
    Document,
    DocumentProgress,
    DocumentState,
    OwnDocument,
    Receipt,
    WorkStage,
)
from services.intake.domain.documents.uploads import (
    LEFT_LOCKED,
    LOCKED_INSIDE,
    LOCKED_WHOLE,
    REPEATED,
    PartState,
    Upload,
    UploadPart,
    UploadState,
)
from services.intake.handlers.desk import SERVICE, Desk, service_actor
from services.intake.handlers.documents.moves import is_moved_away, prepare_move, record_move
from services.intake.handlers.documents.naming import name_document
from services.intake.handlers.documents.receipts import ReceiptFacts, make_receipt
from services.intake.handlers.documents.twins import settle_twins
from services.intake.handlers.documents.uploads import (
    FILE_NAME,
    log_facts,
    part_context,
    start_password_period,
)
from services.intake.handlers.requests.agency_forms import form_context, is_form
from services.intake.handlers.requests.asked_agencies import announce_asked_agencies
from services.intake.handlers.requests.asking import settle_request
from services.intake.inspection.names import known_ending
from services.intake.log_entries import log_made_again
from shared.domain.errors import Corrupt, Invalid
from shared.domain.file_types.refusals import REFUSALS
from shared.domain.ids import new_id
from shared.domain.wrong_child import FileAccess, WrongFile
from shared.ports.retry import commit_with_retry
from shared.ports.scanner import ScanReport, ScanResult
from shared.ports.source import BytesSource, Source
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import WRONG_CHILD, Actor, LogReceipt, ObjectContext, SealedObject
from shared.unlocking.client import Copies, fingerprint_file, locate_copy

RETRY_AFTER = timedelta(minutes=1)
RETRY_AT_MOST = timedelta(hours=1)


@dataclass(frozen=True, slots=True)
class Inspection:
    """What the sandbox found: the type by structure, notes, or why the file is refused."""

    file_type: str
    findings: tuple[str, ...] = ()
    refusal: str = ""
    protected: bool = False


NOT_SCANNED = "antivirus-not-configured"
"""Noted on every document taken in while no antivirus engine is part of the installation."""

PARTLY_SCANNED = "antivirus-incomplete"
"""Noted where the engine is set up to call a file clean of which it left parts out."""

_ENCRYPTED = "file-encrypted"
_FLAT_TYPES = frozenset({"txt", "csv", "png", "jpeg", "tiff"})
_SMALL = 1 << 20
"""A file of a type that holds no other files reaches no limit of an engine up to this size."""

_REFUSED = MappingProxyType(
    {ScanResult.INFECTED: "file-infected", ScanResult.TOO_LARGE: "file-too-large"}
)
"""Answers of the scanner that asking again does not change, and why the file is refused then."""

Scan = Callable[[Source], ScanReport]
Inspect = Callable[[Source, str], Inspection]
"""Looks at a file whose name has this ending: one that the checks know, or none."""
Unlock = Callable[[Source, Sequence[str], Mapping[str, Source]], Copies]
"""Tries passwords on every protected file in a file, given the copies already made."""


def refuse_unlocking(*_: object) -> Copies:
    """The Unlock of a caller that has no sandbox: raises Invalid ``file-encrypted``."""
    raise Invalid(_ENCRYPTED, REFUSALS[_ENCRYPTED])


@dataclass(frozen=True, slots=True)
class Checkers:
    """The two checks every file goes through, and whether the scanner says what it left out."""

    scan: Scan
    inspect: Inspect
    reports_skips: Callable[[], bool | None] | None = None
    unlock: Unlock = refuse_unlocking


class PartsSource:
    """The parts of an upload as one Source: random access, one part at a time in memory."""

    def __init__(self, parts: Sequence[Source]) -> None:
        self._parts = tuple(parts)
        self._starts = tuple(sum(part.size for part in parts[:n]) for n in range(len(parts)))

    @property
    def size(self) -> int:
        """Total number of bytes."""
        return sum(part.size for part in self._parts)

    def read_at(self, offset: int, length: int) -> bytes:
        """The bytes of ``[offset, offset+length)`` cut at the end."""
        end, found = min(offset + length, self.size), bytearray()
        for start, part in zip(self._starts, self._parts, strict=True):
            low, high = max(offset, start), min(end, start + part.size)
            if low < high:
                found += part.read_at(low - start, high - low)
        return bytes(found)

    def chunks(self) -> Iterator[bytes]:
        """All bytes in order."""
        for part in self._parts:
            yield from part.chunks()


def check_upload(
    upload_id: str,
    *,
    units: UnitOfWorkFactory,
    uow: UnitOfWork,
    desk: Desk,
    checkers: Checkers,
    on_moved: Callable[[str, UnitOfWork, Desk], None] | None = None,
) -> None:
    """Check one received upload and settle it in ``uow``; a settled one is left alone.

    ``units`` is for reading first, so that ``uow`` holds no lock while the file is read. An
    acceptance is committed here. Raises Unavailable when a check could not be made (the event comes
    again), Corrupt when sealed parts do not add up. ``on_moved`` is called with the case, in the
    transaction that moves a brought-in file to another agency.
    """
    upload, parts, context = _read(upload_id, units)
    if upload.state not in {UploadState.RECEIVED, UploadState.WAITING}:
        return
    source, known = open_upload(upload, parts, desk)
    if upload.is_brought_in and not upload.replaces:
        # This is committed first, because the original is sealed under its version's number.
        sha256_of_file = _digest(source)
        with units() as moving:
            commit_with_retry(lambda: prepare_move(upload, sha256_of_file, moving, desk), moving)
        upload, parts, context = _read(upload_id, units)
    if reason := _find_known_bytes(upload, source, units):
        refuse(upload_id, reason, uow=uow, desk=desk)
        return
    found, copies = _examine_with_copies(upload, source, known, desk, checkers)
    if found is None:
        _wait(upload_id, uow, desk)
    elif found.refusal in {LOCKED_WHOLE, LOCKED_INSIDE}:
        _ask_password(upload, found.refusal, uow, desk)
    elif found.refusal:
        refuse(upload_id, found.refusal, uow=uow, desk=desk)
    else:
        for fingerprint in sorted(known.keys() & copies.keys()):
            chunks = known[fingerprint].chunks()
            desk.vault.seal(*locate_copy(context, fingerprint), chunks, service_actor("unlock"))
        sealed = desk.vault.seal(
            upload.object,
            context,
            source.chunks(),
            Actor(upload.person, "accept"),
            log_facts(upload) | {"type": found.file_type},
        )

        def accept() -> None:
            _accept(upload, sealed, found, uow=uow, desk=desk)
            if on_moved and _is_move(upload):
                on_moved(upload.case, uow, desk)

        # A race that is lost here must not have the whole file scanned and inspected again.
        commit_with_retry(accept, uow)


def _examine_with_copies(
    upload: Upload, source: Source, known: Mapping[str, Source], desk: Desk, checkers: Checkers
) -> tuple[Inspection | None, Copies]:
    """Return the inspection of an upload, and the unlocked copies of its protected files."""
    found = _examine(upload, source, desk, checkers)
    if not (found and found.protected):
        return found, {}
    try:
        copies = checkers.unlock(source, (), known)
    except Invalid as refusal:
        return Inspection("", refusal=refusal.code), {}
    return _examine_copies(upload, fingerprint_file(source), found, copies, desk, checkers), copies


def _is_move(upload: Upload) -> bool:
    """Return whether a brought-in file replaces itself under another agency."""
    return upload.is_brought_in and bool(upload.replaces)


def _find_known_bytes(upload: Upload, source: Source, units: UnitOfWorkFactory) -> str:
    """Return why the case does not take these bytes from this agency again, or nothing."""
    if _is_move(upload):
        return ""  # Refused, it would stay misfiled. If its bytes are closed, accepting closes it.
    if upload.is_brought_in and _is_repeated(upload, _digest(source), units):
        return REPEATED
    return WRONG_CHILD if _is_closed(upload, source, units) else ""


def _is_repeated(upload: Upload, digest: str, units: UnitOfWorkFactory) -> bool:
    """Also of a file that was taken back. That two agencies held the same file is evidence."""
    with units() as uow:
        identical = uow.find(Document, case=upload.case, sha256=digest, agency=upload.agency)
        return any(not is_moved_away(document, uow) for document in identical)


def _is_closed(upload: Upload, source: Source, units: UnitOfWorkFactory) -> bool:
    """Return whether these bytes are closed as the wrong child's for the agency that sends them."""
    with units() as uow:
        closed = uow.find(
            WrongFile, case=upload.case, agency=upload.agency, access=FileAccess.CLOSED
        )
    return bool(closed) and _digest(source) in {wrong_file.sha256 for wrong_file in closed}


def _read(
    upload_id: str, units: UnitOfWorkFactory
) -> tuple[Upload, list[UploadPart], ObjectContext]:
    with units() as reading:
        upload = reading.get(Upload, upload_id)
        stored = reading.find(UploadPart, upload=upload_id, order_by="offset")
        if is_form(upload, reading):
            return upload, stored, form_context(upload)
        version = _version(upload, reading)
    return upload, stored, ObjectContext(upload.case, upload.document, version, "original")


def _version(upload: Upload, uow: UnitOfWork) -> int:
    return uow.get(Document, upload.replaces).version + 1 if upload.replaces else 1


def open_upload(
    upload: Upload, parts: Sequence[UploadPart], desk: Desk
) -> tuple[Source, dict[str, Source]]:
    """The file as it was sent, and the unlocked copies made so far by their fingerprints."""
    actor = service_actor("check")
    copies = {
        part.id.rpartition(".")[2]: desk.vault.open(part.id, part_context(part), actor)
        for part in parts
        if part.state is PartState.UNLOCKED
    }
    return _joined(upload, [one for one in parts if one.state is PartState.STORED], desk), copies


def _joined(upload: Upload, parts: Sequence[UploadPart], desk: Desk) -> Source:
    reached = 0
    for part in parts:
        if part.offset != reached:
            raise Corrupt(
                "upload-parts", "The upload is damaged. Send the file again.", upload=upload.id
            )
        reached += part.size
    sources = _opened(parts, desk)
    if sum(one.size for one in sources) != upload.received or reached != upload.received:
        raise Corrupt(
            "upload-parts", "The upload is incomplete. Send the file again.", upload=upload.id
        )
    return sources[0] if len(sources) == 1 else PartsSource(sources)


def _opened(parts: Sequence[UploadPart], desk: Desk) -> list[Source]:
    """The parts; a single one is read by every check and then sealed, and fits in memory."""
    actor = service_actor("check")
    if len(parts) == 1:
        return [BytesSource(desk.vault.read(parts[0].id, part_context(parts[0]), actor))]
    return [desk.vault.open(one.id, part_context(one), actor) for one in parts]


def _examine(upload: Upload, source: Source, desk: Desk, checkers: Checkers) -> Inspection | None:
    """The inspection (with a refusal, perhaps), or None when it is not known to be clean."""
    if upload.expected_sha256 and _digest(source) != upload.expected_sha256:
        return Inspection("", refusal="file-changed")
    return _scan_and_inspect(source, _ending(upload, desk), checkers)


def _examine_copies(
    upload: Upload, own: str, found: Inspection, copies: Copies, desk: Desk, checkers: Checkers
) -> Inspection | None:
    """The inspection of an upload with protected files, once each unlocked copy is checked too.

    ``own`` is the fingerprint of the upload, and ``found`` its inspection as it was sent.
    """
    file_type, findings = found.file_type, list(found.findings)
    if not all(copies.values()):
        whole = own in copies and not copies[own]
        # A program cannot be asked: where the rest of its file can be read, that is accepted.
        has_password_page = bool(upload.request) or upload.is_brought_in
        asked = found.refusal or (upload.channel and has_password_page)
        if whole or (asked and upload.reason != LEFT_LOCKED):
            reason = LOCKED_WHOLE if whole else LOCKED_INSIDE
            return Inspection("", refusal=reason if has_password_page else _ENCRYPTED)
        findings.append(LEFT_LOCKED)
    for fingerprint, copy in copies.items():
        if copy is None:
            continue
        is_own = fingerprint == own
        seen = _scan_and_inspect(copy, _ending(upload, desk) if is_own else "", checkers)
        # Macros refuse a file whose name hides them, which is not asked of a file inside another.
        harmless = {""} if is_own else {"", "active-content"}
        if seen is None or not (seen.protected or seen.refusal in harmless):
            return seen
        file_type = seen.file_type if is_own else file_type
        findings += [one for one in seen.findings if is_own or one == PARTLY_SCANNED]
    return Inspection(file_type, tuple(one for one in dict.fromkeys(findings) if one != _ENCRYPTED))


def _scan_and_inspect(source: Source, ending: str, checkers: Checkers) -> Inspection | None:
    result = checkers.scan(source).result
    if result in _REFUSED:
        return Inspection("", refusal=_REFUSED[result])
    if not result.may_proceed:
        return None
    found = checkers.inspect(source, ending)
    if result is ScanResult.NOT_CONFIGURED:
        return replace(found, findings=(*found.findings, NOT_SCANNED))
    return _with_skips_noted(found, source.size, checkers)


def _with_skips_noted(found: Inspection, size: int, checkers: Checkers) -> Inspection | None:
    """The inspection of a file that was called clean; None while that cannot be judged."""
    nothing_to_skip = found.file_type in _FLAT_TYPES and size <= _SMALL
    if found.refusal or nothing_to_skip or checkers.reports_skips is None:
        return found
    reports = checkers.reports_skips()
    if reports is None:
        return None
    return found if reports else replace(found, findings=(*found.findings, PARTLY_SCANNED))


def _ending(upload: Upload, desk: Desk) -> str:
    if upload.ending is None:  # begun before it was kept
        return known_ending(desk.open_text(upload.case, FILE_NAME, upload.sealed_name))
    return upload.ending


def _digest(source: Source) -> str:
    digest = sha256()
    for chunk in source.chunks():
        digest.update(chunk)
    return digest.hexdigest()


def _wait(upload_id: str, uow: UnitOfWork, desk: Desk) -> None:
    upload = uow.get(Upload, upload_id)
    if upload.state.is_final:
        return
    uow.save(
        replace(
            upload,
            state=UploadState.WAITING,
            reason="not-scanned",
            touched_at=desk.clock.now(),
        )
    )


def _ask_password(upload: Upload, reason: str, uow: UnitOfWork, desk: Desk) -> None:
    fresh = uow.get(Upload, upload.id)
    if (fresh.state, fresh.touched_at) != (upload.state, upload.touched_at):
        return  # cancelled meanwhile, or another check came first
    locked = replace(fresh, state=UploadState.LOCKED, reason=reason, touched_at=desk.clock.now())
    start_password_period(locked, uow, desk)


def refuse(upload_id: str, reason: str, *, uow: UnitOfWork, desk: Desk) -> None:
    """Settle an upload as refused, for a stable reason code, and tell the agency."""
    upload = uow.get(Upload, upload_id)
    if upload.state.is_final:
        return
    facts = log_facts(upload) | {"actor": SERVICE, "reason": reason}
    log_made_again(f"refused-{upload.id}", "document-refused", upload.case, facts, desk.vault)
    uow.save(replace(upload, state=UploadState.REFUSED, reason=reason, touched_at=desk.clock.now()))
    uow.emit(
        "document.refused",
        case=upload.case,
        aggregate=upload.id,
        body={
            "upload": upload.id,
            "reason": reason,
            "agency": upload.agency,
            "person": upload.person,
        },
    )


def _accept(
    upload: Upload, sealed: SealedObject, found: Inspection, *, uow: UnitOfWork, desk: Desk
) -> None:
    fresh = uow.get(Upload, upload.id)
    if fresh.state.is_final:
        return
    now = desk.clock.now()
    uow.save(replace(fresh, state=UploadState.ACCEPTED, reason="", touched_at=now))
    if is_form(upload, uow):
        return
    replaced = uow.get(Document, upload.replaces) if upload.replaces else None
    twins = uow.find(
        Document, case=upload.case, sha256=sealed.sha256, order_by="accepted_at", limit=1
    )
    document = Document(
        id=upload.document,
        case=upload.case,
        agency=upload.agency,
        request=upload.request,
        upload=upload.id,
        person=upload.person,
        version=_version(upload, uow),
        object=sealed.object,
        sha256=sealed.sha256,
        size=sealed.size,
        file_type=found.file_type,
        accepted_at=now,
        sealed_name=upload.sealed_name,
        receipt=new_id("rcp"),
        log_index=sealed.log.index,
        findings=found.findings,
        replaces=upload.replaces,
        duplicate_of=twins[0].id if twins else "",
        channel=upload.channel,
    )
    uow.add(document)
    uow.add(_receipt_of(document, fresh, sealed.log, desk))
    uow.add(DocumentProgress(document.id, document.case, WorkStage.WAITING, now))
    if replaced and replaced.state is DocumentState.ACCEPTED:
        uow.save(replace(replaced, state=DocumentState.REPLACED))
        body = {"document": replaced.id}
        uow.emit("document.replaced", case=replaced.case, aggregate=replaced.id, body=body)
    if replaced and _is_move(upload):
        record_move(replaced, upload, uow, desk)
    name_document(document, uow, desk.vault)
    if uow.count(OwnDocument, id=document.id):
        announce_asked_agencies(document.case, uow, desk.vault)
    _announce(document, uow)
    settle_request(document.request, uow=uow, desk=desk)
    # It may be another agency's twin, or have been closed while it was being checked.
    settle_twins(document.case, document.sha256, SERVICE, uow, desk)


def _receipt_of(document: Document, upload: Upload, logged: LogReceipt, desk: Desk) -> Receipt:
    facts = ReceiptFacts(
        id=document.receipt,
        case=document.case,
        agency=document.agency,
        about=document.id,
        fields={
            "document": document.id,
            "file_type": document.file_type,
            "request": document.request,
            "received_at": (upload.finished_at or upload.touched_at).isoformat(),
            "sha256": document.sha256,
            "size": document.size,
            "upload": document.upload,
        },
    )
    return make_receipt("document-accepted", facts, logged, desk)


def _announce(document: Document, uow: UnitOfWork) -> None:
    uow.emit(
        "document.accepted",
        case=document.case,
        aggregate=document.id,
        body={
            "document": document.id,
            "version": document.version,
            "object": document.object,
            "sha256": document.sha256,
            "file_type": document.file_type,
            "agency": document.agency,
            "request": document.request,
            "person": document.person,
            "replaces": document.replaces,
        },
    )


def ask_again(*, uow: UnitOfWork, desk: Desk) -> int:
    """Send uploads that wait for the scanner to be checked again; answers how many.

    The longer one has waited, the longer the pause, from a minute to an hour. One that was last
    asked about in the future, by a clock that was ahead, is asked about now.
    """
    now, again = desk.clock.now(), 0
    for upload in uow.find(Upload, state=UploadState.WAITING):
        waited = upload.touched_at - (upload.finished_at or upload.started_at)
        pause = min(max(RETRY_AFTER, waited), RETRY_AT_MOST)
        if upload.touched_at <= now < upload.touched_at + pause:
            continue
        uow.save(replace(upload, state=UploadState.RECEIVED, touched_at=now))
        uow.emit(
            "upload.received", case=upload.case, aggregate=upload.id, body={"upload": upload.id}
        )
        again += 1
    return again
