"""What other rooms report, kept for the board. Events may come late, twice or out of order."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from services.intake.domain.cases import NOTHING_DUE, Case, CaseState
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import Decision
from services.intake.domain.documents.accepted import (
    DeliveryNote,
    Document,
    DocumentProgress,
    DocumentState,
    EditionFile,
    EditionNote,
    EditionState,
    NeedNote,
    ReleaseNote,
    WorkStage,
)
from services.intake.handlers.answering import list_senders
from services.intake.handlers.desk import Desk
from services.intake.notices import send_notice
from services.intake.people.guest import Guest
from services.intake.people.handlers.account_changes.changes import tell
from services.intake.people.handlers.guests import erase_guest
from services.intake.people.records import Person
from services.intake.review.handlers.decision.decisions import (
    decision_blocked,
    decision_cleared,
    on_document_proved,
)
from services.intake.review.handlers.decision.marks import on_text_checked
from services.intake.review.handlers.decision.signing import dissent_blocked, dissent_cleared
from services.intake.review.handlers.panel.pack_sent import keep_report, settle_receipt
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.copies.closing_reasons import IN_WORDS
from shared.domain.errors import Unavailable
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest

SIGNATURE_PREFIX = "sig-"
_HANDED_ON = {
    "submitted": WorkStage.SUBMITTED,
    "sent-back": WorkStage.PROPOSED,
    "approved": WorkStage.APPROVED,
}
_WANTED = {"wanted": True, "not-wanted": False}
# or will be, by a report that is late
_PEOPLE_DONE = (WorkStage.PROPOSED, WorkStage.APPROVED, WorkStage.PROVED)


def document_progress(event: Event, uow: UnitOfWork) -> None:
    """``document.progress``: being read, handed on by a person, or wanted by a recipient."""
    body = event.body
    if body["stage"] in _HANDED_ON:
        _tell(event, uow, stage=_HANDED_ON[body["stage"]], reason="")
    elif body["stage"] not in _WANTED:
        _tell(event, uow, stage=WorkStage.READING, done=body["done"], total=body["total"])
        return
    elif _get_progress(event, uow).stage is WorkStage.PROPOSED:
        # A closed copy made it look open, but this is said only of a document that is sent on.
        _tell(event, uow, stage=WorkStage.SUBMITTED)
    known = _get_progress(event, uow)
    if (known.wanted_told_at or event.occurred_at) <= event.occurred_at:
        wanted = _WANTED.get(body["stage"])
        told = replace(known, wanted=wanted, to_choose=bool(body["total"]))
        uow.save(replace(told, wanted_told_at=event.occurred_at))


def document_needed(event: Event, uow: UnitOfWork) -> None:
    """``document.needed``: somebody is to get a redacted copy of it, or nobody is."""
    body = event.body
    keep_newest(NeedNote(body["document"], event.case, body["needed"], event.sequence), uow)


def document_quarantined(event: Event, uow: UnitOfWork) -> None:
    """``document.quarantined``: redaction cannot go on without a person."""
    _tell(event, uow, stage=WorkStage.QUARANTINED, reason=event.body["reason"])


def document_proposed(event: Event, uow: UnitOfWork) -> None:
    """``document.proposed``: ready for a redaction officer."""
    _tell(event, uow, stage=WorkStage.PROPOSED, proposals=event.body["proposals"], reason="")


def document_proved(event: Event, uow: UnitOfWork) -> None:
    """``document.proved``: every edition of it for one audience is proved."""
    _tell(event, uow, stage=WorkStage.PROVED, reason="")
    on_document_proved(event, uow)


def _tell(event: Event, uow: UnitOfWork, **changes: Any) -> None:
    known = _get_progress(event, uow)
    if known.told_at <= event.occurred_at:
        uow.save(replace(known, told_at=event.occurred_at, **changes))


def _get_progress(event: Event, uow: UnitOfWork) -> DocumentProgress:
    key = event.body["document"]
    known = uow.find(DocumentProgress, id=key)
    if not known:
        uow.get(Document, key)  # an event about a document that was never accepted is refused
        raise Unavailable("document-not-yet", "The document is still being accepted.")
    return known[0]


def edition_proved(event: Event, uow: UnitOfWork) -> None:
    """``edition.proved``: an edition for one audience may be released."""
    _edition(event, EditionState.PROVED, "", uow)
    body = event.body
    if not uow.count(EditionFile, id=body["edition"]):
        rests = (body[name] for name in ("version", "object", "sha256", "file_type"))
        uow.add(EditionFile(body["edition"], event.case, *rests))


def edition_blocked(event: Event, uow: UnitOfWork) -> None:
    """``edition.blocked``: the verifier found something, or the edition could not be built."""
    _edition(event, EditionState.BLOCKED, event.body["reason"], uow)
    _tell(event, uow, stage=WorkStage.BLOCKED, reason=event.body["reason"])


def edition_withdrawn(event: Event, uow: UnitOfWork) -> None:
    """``edition.withdrawn``: it counts no longer.

    Where the rules changed, the document needs people again before anybody gets it anew.
    """
    reason, stage = event.body["reason"], uow.find(DocumentProgress, id=event.body["document"])
    _edition(event, EditionState.WITHDRAWN, reason, uow)
    if reason in IN_WORDS and stage and stage[0].stage in _PEOPLE_DONE:
        _tell(event, uow, stage=WorkStage.PROPOSED, reason="")


def _edition(event: Event, state: EditionState, reason: str, uow: UnitOfWork) -> None:
    body = event.body
    note = EditionNote(
        id=body["edition"],
        case=event.case,
        document=body["document"],
        audience=body["audience"],
        state=state,
        told_at=event.occurred_at,
        reason=reason,
    )
    known = uow.find(EditionNote, id=note.id)
    if not known:
        uow.add(note)
    elif known[0].told_at <= note.told_at:
        uow.save(note)


def release_opened(event: Event, uow: UnitOfWork) -> None:
    """``release.opened``: somebody may read editions of the case until a time.

    A recall that came after it counts, also when that was heard of first.
    """
    body = event.body
    known = uow.find(ReleaseNote, id=body["release"])
    recalled_at = known[0].recalled_at if known else None
    recalled = recalled_at is not None and recalled_at > event.occurred_at
    opened = ReleaseNote(
        id=body["release"],
        case=event.case,
        person=body["person"],
        audience=body["audience"],
        items=body["items"],
        opened_at=event.occurred_at,
        expires_at=datetime.fromisoformat(body["expires_at"]),
        recalled_at=recalled_at if recalled else None,
        reason=known[0].reason if recalled else "",
    )
    if known:
        uow.save(opened)
    else:
        uow.add(opened)


def release_expiry_changed(event: Event, uow: UnitOfWork) -> None:
    """``release.expiry-changed``: an open release has another end.

    If the release was opened again since, the end that came with that opening counts.
    """
    expires_at = datetime.fromisoformat(event.body["expires_at"])
    for note in uow.find(ReleaseNote, id=event.body["release"]):
        if note.opened_at <= event.occurred_at:
            uow.save(replace(note, expires_at=expires_at))


def release_recalled(event: Event, uow: UnitOfWork) -> None:
    """``release.recalled``: nobody may read it any more, until it is opened again."""
    body = event.body
    known = uow.find(ReleaseNote, id=body["release"])
    if known:
        if known[0].opened_at <= event.occurred_at:
            uow.save(replace(known[0], recalled_at=event.occurred_at, reason=body["reason"]))
        return
    at = event.occurred_at
    uow.add(
        ReleaseNote(
            id=body["release"],
            case=event.case,
            person=body["person"],
            audience=body["audience"],
            items=0,
            opened_at=at,
            expires_at=at,
            recalled_at=at,
            reason=body["reason"],
        )
    )


def case_destroyed(event: Event, uow: UnitOfWork) -> None:
    """``case.destroyed``: its clocks and reminders stop, nothing is taken in, its guests go."""
    for case in uow.find(Case, id=event.case, state=CaseState.OPEN):
        uow.save(replace(case, state=CaseState.DESTROYED, urgent_on=NOTHING_DUE))
        for guest in uow.find(Guest, case=case.id):
            erase_guest(guest, event.occurred_at, uow)


def delivery_failed(event: Event, uow: UnitOfWork) -> None:
    """``delivery.failed``: something did not go out and a person must look."""
    _note_delivery(event, event.body["reason"], event.body["attempts"], uow)


def delivery_settled(event: Event, uow: UnitOfWork) -> None:
    """``delivery.settled``: nobody has to look any more. The note stays, for what comes late."""
    _note_delivery(event, "", 0, uow)


def _note_delivery(event: Event, reason: str, attempts: int, uow: UnitOfWork) -> None:
    note = DeliveryNote(event.body["delivery"], event.case, reason, attempts, event.occurred_at)
    known = uow.find(DeliveryNote, id=note.id)
    if not known:
        uow.add(note)
    elif known[0].failed_at <= note.failed_at:
        uow.save(note)


def on_decision_cleared(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``decision.cleared``: the text, or a dissent's reasons, holds no identifier."""
    on_text_checked(event, uow)
    body = event.body
    if body["decision"].startswith(SIGNATURE_PREFIX):
        dissent_cleared(body["decision"], uow=uow, desk=desk)
        return
    decision_cleared(body["decision"], body["version"], body["content_hash"], uow=uow, desk=desk)


def on_decision_blocked(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``decision.blocked``: identifiers were found; it must be put in other words."""
    body = event.body
    if body["decision"].startswith(SIGNATURE_PREFIX):
        dissent_blocked(body["decision"], body["places"], uow=uow, desk=desk)
        return
    decision_blocked(body["decision"], body["version"], body["places"], uow=uow, desk=desk)


def on_panel_receipt(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``panel.receipt-recorded``: the Panel holds the pack; its receipt stops the review clock.

    The time is the Panel's, the evidence the receipt's id. The same pack again changes nothing.
    """
    body = event.body
    uow.get(Decision, body["decision"])  # A receipt for an unknown decision is refused.
    fact = ClockFact(
        id=f"fact-{body['pack']}",
        case=event.case,
        kind=FactKind.PANEL_RECEIVED,
        happened_at=datetime.fromisoformat(body["received_at"]),
        recorded_at=desk.clock.now(),
        recorded_by="notification",
        evidence=body["receipt"],
    )
    keep_report(fact, uow, desk)
    settle_receipt(body["decision"], body["pack"], uow)


def tell_of_quarantine(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``document.quarantined``: keep it for the board, and tell the agency that sent the file."""
    document_quarantined(event, uow)
    for document in uow.find(Document, id=event.body["document"], state=DocumentState.ACCEPTED):
        if officers := list_senders(document, uow, desk):
            send_notice("file-unreadable", event.case, document.id, uow, people=officers)


def tell_managers(event: Event, uow: UnitOfWork) -> None:
    """Send the case's managers the notice that is named like the event."""
    send_notice(event.type.replace(".", "-"), event.case, event.case, uow, roles=[Role.MANAGER])


def tell_of_export(event: Event, uow: UnitOfWork) -> None:
    """``export.agreed``: every manager hears of it, without the case's reference."""
    managers = [one.id for one in uow.find(Person, active=True) if Role.MANAGER in one.roles]
    tell("export-agreed", event.body["person"], managers, uow)


def tell_of_failed_conversion(event: Event, uow: UnitOfWork) -> None:
    """``conversion.failed``: administrators must mend it, and the case's managers work round it."""
    tell_administrators(event, uow)
    send_notice("case-paused", event.case, event.case, uow, roles=[Role.MANAGER])


def tell_administrators(event: Event, uow: UnitOfWork) -> None:
    """Send every administrator the email that is named like the event."""
    people = uow.find(Person, active=True)
    administrators = [person.id for person in people if Role.ADMINISTRATOR in person.roles]
    tell(event.type.replace(".", "-"), event.aggregate, administrators, uow)
