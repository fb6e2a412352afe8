"""Submitting a document, sending it back, and approving it for a named audience.

Approval is per audience: nothing is built for a recipient before a second person has said so for
that recipient. An approval is bound to the decisions as they stood, by their hash.
"""

import hashlib
from collections.abc import Callable, Sequence
from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.marks.decisions import (
    require_other_person,
    require_submittable,
)
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    PageCheck,
    Review,
    ReviewState,
)
from services.redaction.domain.second_reading.records import (
    Approval,
    NamedPlace,
    Reopening,
    SendBack,
    Why,
)
from services.redaction.domain.second_reading.residual import RiskKind
from services.redaction.handlers.approving.approved_selections import (
    approve_selections,
    require_no_inner_record,
)
from services.redaction.handlers.approving.board.told_work import tell_intake, tell_officers
from services.redaction.handlers.approving.board.waiting_work import announce_sent_back
from services.redaction.handlers.approving.board.work_queue import Stage, work_on
from services.redaction.handlers.approving.copies.picture_editions import withdraw_for_new_pictures
from services.redaction.handlers.approving.needless_marks import take_out_needless_marks
from services.redaction.handlers.approving.questions.clearance import Clearance, require_clear
from services.redaction.handlers.approving.second_reading import copies_of
from services.redaction.handlers.deciding.withholding.lifting import end_stopped_passages
from services.redaction.handlers.documents.copies.proved_documents import announce_if_proved
from services.redaction.handlers.documents.copies.withdrawals import (
    announce_approved,
    announce_submitted,
    withdraw_edition,
)
from services.redaction.handlers.documents.papers.authorship import require_approvable
from services.redaction.handlers.documents.recipients.choices import note_approved
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
    current_spots,
    document_authors,
    unreadable,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import item_decisions
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.rules.copies.records import (
    record_approved_copies,
)
from services.redaction.handlers.rules.reconciling import ask_worker, compare_copies
from services.redaction.handlers.rules.repeats.checked_pages import (
    forget_skipped,
    require_still_checked,
)
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry, Vault

NOTE = "redaction-sent-back-note"
MAX_NOTE = 2000
MOST_PLACES = 200


def submit(
    document: str, *, person: str, uow: UnitOfWork, clock: Clock, vault: Vault | None = None
) -> None:
    """Hand a decided document to the second reader. Marks that need no decision are taken out.

    Raises Conflict when something is still to be decided or the main file is held back.
    """
    review = uow.get(Review, document)
    take_out_needless_marks(review, clock.now(), uow, vault)
    require_submittable(
        review,
        current_items(review, uow),
        current_proposals(review, uow),
        uow.find(PageCheck, document=document),
        current_spots(review, uow),
    )
    _require_main_file(review, uow)
    forget_skipped(review, uow)
    submitted = replace(
        review, state=ReviewState.SUBMITTED, submitted_by=person, submitted_at=clock.now()
    )
    uow.save(submitted)
    compare_copies(review.case, [document], uow)
    for approval in uow.find(Approval, id=document, stands=True):
        uow.save(replace(approval, stands=False))
    for asked in uow.find(SendBack, id=document, answered=False):
        uow.save(replace(asked, answered=True))
    uow.remove(Reopening, document)
    work = work_on(submitted, uow)
    if work.stage is not Stage.PASSAGES:  # There only an officer can go on.
        announce_submitted(submitted, uow)
    _tell_stage(review, "submitted", uow)
    if work.to_choose or not work.waits_for_approver:
        tell_intake(work, uow)
    if work.to_choose:
        tell_officers([work], uow)


def _require_main_file(review: Review, uow: UnitOfWork) -> None:
    """Raise Conflict where attachments alone would pass for the whole document."""
    if unreadable(current_items(review, uow)):
        raise Conflict(
            "main-file-held-back",
            "The main file of this document is held back, so none of it can be shared. Save the "
            "register to have it read again. If that does not help, ask the agency to send the "
            "document again.",
        )


def send_back(document: str, *, uow: UnitOfWork) -> None:
    """Open a submitted document for decisions again.

    What was approved and is not built yet is not built any more; editions already made stay
    until more is taken out.
    """
    review = uow.get(Review, document)
    if review.state is not ReviewState.SUBMITTED:
        raise Conflict("review-not-submitted", "This document is not waiting for approval.")
    uow.save(replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None))
    for edition in uow.find(Edition, document=document, state=EditionState.APPROVED):
        uow.save(replace(edition, state=EditionState.WITHDRAWN, reason="sent-back"))
        uow.remove(ApprovedCopy, edition.id)
    compare_copies(review.case, [document], uow)
    ask_worker(review.case, [document], uow)
    announce_sent_back(review, uow)
    _tell_stage(review, "sent-back", uow)


def send_back_with_note(
    document: str,
    note: str,
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
    places: Sequence[NamedPlace] = (),
) -> None:
    """Send a document back with what is to be changed; the log says who did, never the note.

    The officer is led to each of ``places``. Raises Invalid ``note-too-long`` or ``place-missing``,
    and as ``send_back`` does.
    """
    if len(note) > MAX_NOTE:
        raise Invalid("note-too-long", f"Shorten the note to {MAX_NOTE:,} characters or fewer")
    review = uow.get(Review, document)
    _require_places(review, places, uow)
    send_back(document, uow=uow)
    if note or places:  # Otherwise it is merely opened again, as an officer may do herself.
        note_reopening(review, Why.SECOND_READER, uow, places)
    sealed = vault.seal_value(review.case, NOTE, note.encode()) if note else b""
    sent = SendBack(document, review.case, sealed, person, clock.now())
    if known := uow.find(SendBack, id=document):
        uow.save(replace(sent, revision=known[0].revision))
    else:
        uow.add(sent)
    entry = f"{document}.sent-back.{review.revision}.{_short(person)}"
    facts: dict[str, str | int] = {"document": document, "by": person}
    vault.log(LogEntry(entry, "review-sent-back", review.case, facts))


def _require_places(review: Review, places: Sequence[NamedPlace], uow: UnitOfWork) -> None:
    files = {one.id for one in current_items(review, uow) if one.state == "read"}
    if len(places) > MOST_PLACES or not all(
        one.item in files and 0 <= one.start <= one.end and one.page >= 0 for one in places
    ):
        raise Invalid("place-missing", f"Choose up to {MOST_PLACES} places of this document.")


def sent_back_note(
    review: Review, uow: UnitOfWork, vault: Vault, *, answered: bool = False
) -> str | None:
    """What was asked for, while the document is back with the officer or once it is ``answered``.

    None if it was not sent back; empty if without a note.
    """
    for sent in uow.find(SendBack, id=review.id, answered=answered):
        return (sent.sealed_note and vault.open_value(sent.case, NOTE, sent.sealed_note)).decode()
    return None


def approve(
    document: str,
    audiences: Sequence[Audience],
    *,
    clearance: Clearance,
    policy_version: str,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
    require_read: Callable[[UnitOfWork], None] = lambda _uow: None,
) -> list[str]:
    """Approve the decisions for each audience and return the editions that will be built.

    Raises Refused ``own-work`` for whoever decided or submitted any of it, Conflict when the
    document is not submitted, when its main file is held back, when a residual risk of an audience
    has no answer, until an officer has sent on a relative's passages, while a near copy of the
    document shows what is taken out here, and for a letter to another relative. Approving the same
    decisions twice changes nothing, except that an edition that was stopped is tried again.
    Editions by earlier decisions are withdrawn at once: they may show what was taken out since.
    ``require_read`` is the last check, before anything is logged.
    """
    review = uow.get(Review, document)
    if review.state is not ReviewState.SUBMITTED:
        raise Conflict("review-not-submitted", "This document is not waiting for approval.")
    require_other_person(document_authors(review, uow), person)
    require_approvable(review, audiences, person, uow)
    _require_main_file(review, uow)
    register = uow.get(CaseRegister, review.case)
    if register.version != review.register_version:
        raise Conflict(
            "register-newer",
            "The register has changed, and Lockgate has not searched this document for it yet. "
            "Try again in a few minutes.",
        )
    require_still_checked(review, uow)
    approve_selections(review, audiences, clearance.selections, person, uow)
    require_no_inner_record(clearance.given_inner_records)
    answers = require_clear(clearance, audiences, uow)
    require_read(uow)
    was_sent_on_anew = bool(uow.count(Approval, id=document, stands=False))
    _remember(review, audiences, uow, clock)
    uow.remove(Reopening, document)  # The second reader has now seen what any Undo changed.
    _agree_to_lifting(review, clearance, audiences, person, uow)
    approved: list[Edition] = []
    for item in current_items(review, uow):
        if item.state != "read":
            continue
        for audience in audiences:
            decisions = item_decisions(item, review, policy_version, uow, str(audience))
            edition = _edition(review, item, audience, decisions, person, clock)
            approved.append(replace(edition, answers=answers[str(audience)]))
    withdraw_for_new_pictures(approved, uow)
    made = [key for edition in approved for key in _order(edition, uow, vault)]
    asked = {audience: clearance.risks_for(audience) for audience in map(str, audiences)}
    record_approved_copies(review, uow.find(Edition, id=made), asked, uow, vault)
    # The answers may have settled questions about copies that are out already.
    compare_copies(review.case, [document], uow, vault)
    if made:
        _tell_stage(review, "approved", uow)
    elif was_sent_on_anew:
        # Its copies stand as they are, so no worker will tell intake that it is ready again.
        for audience in audiences:
            announce_if_proved(review, str(audience), uow)
    work = work_on(uow.get(Review, document), uow)
    if work.waits_for_approver or work.to_choose or not made:
        tell_intake(work, uow)
    return made


def _agree_to_lifting(
    review: Review,
    clearance: Clearance,
    audiences: Sequence[Audience],
    person: str,
    uow: UnitOfWork,
) -> None:
    """End the passages that an officer stopped withholding, and that these copies will show."""
    shown = {
        secret
        for one in clearance.risks
        if one.risk.kind is RiskKind.SECRET_SHOWN and {*map(str, audiences)} & {*one.audiences}
        for secret in one.risk.about
    }
    end_stopped_passages(review.case, shown, person, uow)


def _remember(review: Review, audiences: Sequence[Audience], uow: UnitOfWork, clock: Clock) -> None:
    """Keep for whom it is approved: these, and whoever has a copy by the same decisions."""
    copies = copies_of(review, uow)
    note_approved(review, map(str, audiences), uow)
    whom = tuple(sorted({*map(str, audiences), *copies.released, *copies.being_made}))
    approval = Approval(
        review.id,
        review.case,
        whom,
        review.agency != PARTNERSHIP,
        stands=True,
        approved_at=clock.now(),
    )
    if known := uow.find(Approval, id=review.id):
        uow.save(replace(approval, revision=known[0].revision))
    else:
        uow.add(approval)


def _tell_stage(review: Review, stage: str, uow: UnitOfWork) -> None:
    """Let the front desk say on its pages what people did with a document."""
    body = {"document": review.id, "stage": stage, "done": 0, "total": 0}
    uow.emit("document.progress", case=review.case, aggregate=review.id, body=body)


def _edition(
    review: Review, item: Item, audience: Audience, decisions: str, person: str, clock: Clock
) -> Edition:
    return Edition(
        id=new_id("edition"),
        case=review.case,
        document=review.id,
        version=review.version,
        item=item.id,
        audience=str(audience),
        state=EditionState.APPROVED,
        reason="",
        approver=person,
        approved_at=clock.now(),
        decisions=decisions,
        register_version=review.register_version,
    )


def _order(edition: Edition, uow: UnitOfWork, vault: Vault) -> list[str]:
    edition, wanted = _kept(edition, uow)
    retire_earlier(edition, uow)
    if not wanted:
        return []
    announce_approved(edition, uow)
    facts: dict[str, str | int] = {
        "edition": edition.id,
        "document": edition.document,
        "audience": edition.audience,
        "approver": edition.approver,
        "decisions": edition.decisions,
    }
    if edition.answers:
        facts["answers"] = edition.answers
    by = _short(edition.approver + edition.answers)
    entry = f"{edition.id}.approved.{edition.revision}.{by}"
    vault.log(LogEntry(entry, "edition-approved", edition.case, facts))
    return [edition.id]


def _kept(edition: Edition, uow: UnitOfWork) -> tuple[Edition, bool]:
    """The edition as it stands now, and whether it still has to be built.

    A stopped edition is tried again under its id, since nobody else has heard of it. One that was
    withdrawn gets a new id: others know the old one as withdrawn, for good.
    """
    known = uow.find(
        Edition,
        item=edition.item,
        audience=edition.audience,
        version=edition.version,
        decisions=edition.decisions,
    )
    if not known:
        uow.add(edition)
        return edition, True
    if known[0].state in {EditionState.APPROVED, EditionState.PROVED}:
        return known[0], False
    if known[0].state is EditionState.WITHDRAWN:
        uow.remove(Edition, known[0].id)
        uow.add(edition)
        return edition, True
    again = replace(edition, id=known[0].id, revision=known[0].revision)
    uow.save(again)
    return replace(again, revision=again.revision + 1), True


def retire_earlier(edition: Edition, uow: UnitOfWork) -> None:
    """Withdraw what was made of the same file for the same audience by earlier decisions."""
    for old in uow.find(
        Edition, item=edition.item, audience=edition.audience, state=EditionState.PROVED
    ):
        if old.id != edition.id:
            withdraw_edition(old, "replaced", uow)


def _short(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]
