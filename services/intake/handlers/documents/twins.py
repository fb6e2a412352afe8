"""Keeps which bytes are a wrong child's in a case, and closes or holds the documents with them.

Intake sees only uploads. Redaction hears each decision, applies it to the files inside them too,
and reports those with ``file.access-changed``.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.documents.accepted import (
    Document,
    DocumentState,
    TwinNote,
    WithdrawReason,
)
from services.intake.handlers.answering import list_senders
from services.intake.handlers.breaches import wrong_child
from services.intake.handlers.desk import Desk
from services.intake.handlers.requests.asking import settle_request
from services.intake.log_entries import log_made_again
from services.intake.notices import send_notice
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.wrong_child import FileAccess, WrongFile, judge_file, name_wrong_file
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest

DELETION_KIND = "file-deletion"
_WHOLE = "0"


@dataclass(frozen=True, slots=True)
class Twin:
    """A held or closed file: a whole document, or the file at ``path`` inside it."""

    document: Document
    path: str
    sha256: str
    access: FileAccess

    @property
    def part(self) -> str:
        """The file's number inside its document, such as "2.1". It is empty for the whole."""
        return self.path.partition(".")[2]


def mark_withdrawn(
    document: Document, reason: WithdrawReason, by: str, uow: UnitOfWork, desk: Desk
) -> None:
    """Withdraw one document, or give one that is withdrawn already this reason, and announce it."""
    facts = {
        "actor": by,
        "document": document.id,
        "agency": document.agency,
        "reason": reason.value,
    }
    log_made_again(
        f"withdrawn-{document.id}", "document-withdrawn", document.case, facts, desk.vault
    )
    uow.save(
        replace(
            document,
            state=DocumentState.WITHDRAWN,
            withdrawn_at=desk.clock.now(),
            withdrawn_by=by,
            withdraw_reason=reason.value,
        )
    )
    uow.emit(
        "document.withdrawn",
        case=document.case,
        aggregate=document.id,
        body={"document": document.id, "reason": reason.value, "person": by},
    )
    settle_request(document.request, uow=uow, desk=desk)


def decide_access(decided: WrongFile, by: str, uow: UnitOfWork, desk: Desk) -> list[Document]:
    """Hold, close or release an agency's files with these bytes. Return those withdrawn."""
    if uow.count(WrongFile, id=decided.id):
        uow.save(decided)
    else:
        uow.add(decided)
    body = {"sha256": decided.sha256, "agency": decided.agency, "access": str(decided.access)}
    uow.emit("wrong-file.decided", case=decided.case, aggregate=decided.id, body=body)
    return settle_twins(decided.case, decided.sha256, by, uow, desk)


def describe_closing(document: Document) -> WrongFile:
    """Return the decision that a document's bytes are the wrong child's."""
    key = name_wrong_file(document.case, document.sha256, document.agency)
    return WrongFile(key, document.case, document.sha256, document.agency, FileAccess.CLOSED)


def settle_twins(case: str, sha256: str, by: str, uow: UnitOfWork, desk: Desk) -> list[Document]:
    """Withdraw or hold each document that has these bytes, in whatever state it is.

    Return those that were withdrawn just now. A second call changes nothing.
    """
    wrong_files = uow.find(WrongFile, case=case, sha256=sha256)
    if not wrong_files:
        return []
    withdrawn = []
    for document in uow.find(Document, case=case, sha256=sha256, order_by="accepted_at"):
        if document.withdraw_reason == WithdrawReason.WRONG_CHILD:
            continue
        access = judge_file(sha256, document.agency, wrong_files)
        if access is FileAccess.CLOSED:
            mark_withdrawn(document, WithdrawReason.WRONG_CHILD, by, uow, desk)
            withdrawn.append(document)
        elif access is FileAccess.HELD:
            _ask_manager(case, sha256, document.agency, uow)
    return withdrawn


def _ask_manager(case: str, sha256: str, agency: str, uow: UnitOfWork) -> None:
    """Have the manager decide about an agency's twins. However many it has, they are told once."""
    key = name_wrong_file(case, sha256, agency)
    if not uow.count(WrongFile, id=key):
        uow.add(WrongFile(key, case, sha256, agency, FileAccess.HELD))
        send_notice("twin-held", case, key, uow, roles=[Role.MANAGER])


def on_document_held(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``document.held``: have the manager decide, also if she has released these bytes before."""
    held = replace(
        describe_closing(uow.get(Document, event.body["document"])), access=FileAccess.HELD
    )
    known = uow.find(WrongFile, id=held.id)
    if known and known[0].access is not FileAccess.OPEN:
        return
    # Redaction is told too, in case a release was on its way there and has lifted the hold.
    decide_access(held, event.body["person"], uow, desk)
    send_notice("twin-held", held.case, held.id, uow, roles=[Role.MANAGER])


def report_breach(document: Document, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Start the breach clock for a wrong child's file, and tell its agency's officers."""
    if uow.get(Case, document.case).state is CaseState.DESTROYED:
        return
    wrong_child(document, by=by, uow=uow, desk=desk)
    if officers := list_senders(document, uow, desk):
        send_notice("wrong-child-withdrawn", document.case, document.id, uow, people=officers)


def on_file_access_changed(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``file.access-changed``: note what redaction did with a file, and tell those concerned."""
    body = event.body
    document = uow.get(Document, body["document"])
    note = TwinNote(
        id=body["item"],
        case=event.case,
        document=document.id,
        path=body["path"],
        sha256=body["sha256"],
        access=FileAccess(body["access"]),
        sequence=event.sequence,
    )
    was_told = uow.count(
        TwinNote, document=document.id, sha256=note.sha256, access=FileAccess.CLOSED
    )
    keep_newest(note, uow)
    if document.withdraw_reason == WithdrawReason.WRONG_CHILD:
        return  # All of it is closed, and everybody was told so.
    if note.access is FileAccess.HELD:
        _ask_manager(event.case, note.sha256, document.agency, uow)
    elif note.access is FileAccess.CLOSED and not was_told:
        officers = list_senders(document, uow, desk)
        send_notice(
            "twin-closed", event.case, document.id, uow, roles=[Role.MANAGER], people=officers
        )


def list_twins(documents: Sequence[Document], uow: UnitOfWork) -> list[Twin]:
    """Return the held and closed files among documents of one case, but not what is in those."""
    wrong_files = uow.find(WrongFile, case=documents[0].case) if documents else []
    if not wrong_files:
        return []
    notes = uow.find(TwinNote, case=documents[0].case, order_by="path")
    twins = []
    for document in documents:
        hashes_by_place = [(_WHOLE, document.sha256)]
        if document.withdraw_reason != WithdrawReason.WRONG_CHILD:
            hashes_by_place += [
                (note.path, note.sha256) for note in notes if note.document == document.id
            ]
        found: list[Twin] = []
        for path, sha256 in hashes_by_place:
            # Judged here, so that a page is right before redaction has heard of a decision.
            access = judge_file(sha256, document.agency, wrong_files)
            is_listed = any(
                twin.sha256 == sha256 and f"{path}.".startswith(f"{twin.path}.") for twin in found
            )
            if access is not FileAccess.OPEN and not is_listed:
                found.append(Twin(document, path, sha256, access))
        twins += found
    return twins


def list_closed_documents(closing: WrongFile, uow: UnitOfWork) -> list[Document]:
    """Return the agency's documents with these bytes that were withdrawn as the wrong child's."""
    return uow.find(
        Document,
        case=closing.case,
        sha256=closing.sha256,
        agency=closing.agency,
        withdraw_reason=str(WithdrawReason.WRONG_CHILD),
        order_by="accepted_at",
    )
