"""Closes, holds and releases the files of a case that have the bytes of a wrong child's file.

``settle_twins`` compares each file with intake's decisions, so it can be repeated at any time. It
runs when a decision is heard, and in the transaction that stores a newly read document.

A twin is held back as an unreadable file is, which keeps it out of every list, table and copy. Its
marks and answers stay stored. Storage is told, and then refuses to open it for any person. Its name
is left out of the copies of the email that has it attached.

Another scan of a wrong child's file has other bytes. It is only ever held, for the manager. So is
a document of which an officer thinks that it is about the wrong child.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import NamedTuple

from services.redaction.domain.closed_items import ClosedItem, WrongFileFact
from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.parts import is_telling_name
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Edition,
    Item,
    Review,
    ReviewState,
)
from services.redaction.domain.second_reading.records import Why
from services.redaction.handlers.documents.case_files import pass_over
from services.redaction.handlers.documents.copies.proved_documents import announce_if_proved
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    announce_submitted,
    withdraw_edition,
)
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
    unreadable,
)
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.documents.selections import open_to_compare
from services.redaction.handlers.documents.wrong_child import find_twin_names
from services.redaction.handlers.reading.repeats.repeated_pages import select_same_texts
from services.redaction.handlers.reading.unlocked_copies import UNLOCKED
from services.redaction.handlers.reading.versions import ended_versions
from services.redaction.handlers.rules.reconciling import (
    ask_worker,
    compare_copies,
    reconcile_change,
)
from shared.contracts.envelope import Event
from shared.domain.errors import Conflict
from shared.domain.file_types.filetypes import PICTURES
from shared.domain.ids import new_id
from shared.domain.wrong_child import (
    NO_AGENCY,
    TWIN_REASONS,
    FileAccess,
    judge_file,
    name_wrong_file,
    rank_access,
)
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD, LogEntry, Vault
from shared.sealed.sealed_text import ignore_destroyed_key


class _Verdict(NamedTuple):
    """Whether a file may be opened and, if not, the hash of the wrong child's file that says so."""

    access: FileAccess
    sha256: str = ""


_OPEN = _Verdict(FileAccess.OPEN)
_HOLD_NO_FILES = frozenset({"txt", "csv", *PICTURES})
_EMAILS = frozenset({"eml", "msg"})


def on_wrong_file_decided(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """``wrong-file.decided``: keep the decision, and apply it to every file of the case."""
    body = event.body
    _keep_decision(event.case, body["sha256"], body["agency"], FileAccess(body["access"]), uow)
    _settle_case(event.case, event.occurred_at, uow, vault)


def can_hold(review: Review) -> bool:
    """Return whether an officer can hold a document. The manager decides by asking its agency."""
    return review.agency != PARTNERSHIP and bool(review.version)


def hold_document(
    document: str, *, person: str, now: datetime, uow: UnitOfWork, vault: Vault
) -> None:
    """Hold a document with all that is in it, also one that the manager has released before.

    Its copies close in this transaction. Raises Conflict ``review-not-open``.
    """
    review = uow.get(Review, document)
    if not can_hold(review):
        raise Conflict("review-not-open", "Only an agency's document can be held.")
    facts = {"actor": person, "document": document}
    vault.log(LogEntry(new_id("log"), "document-held", review.case, facts))
    body = {"document": document, "person": person}
    uow.emit("document.held", case=review.case, aggregate=document, body=body)
    _keep_decision(review.case, review.sha256, review.agency, FileAccess.HELD, uow)
    _settle_case(review.case, now, uow, vault)


def _keep_decision(
    case: str, sha256: str, agency: str, access: FileAccess, uow: UnitOfWork
) -> None:
    fact = WrongFileFact(name_wrong_file(case, sha256, agency), case, sha256, agency, access)
    known = uow.find(WrongFileFact, id=fact.id)
    if not known:
        uow.add(fact)
    elif known[0].access is not FileAccess.CLOSED:  # A release that is heard late opens nothing.
        uow.save(fact)


def on_document_withdrawn(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """``document.withdrawn``. The files inside a wrong child's are held wherever else they are.

    Its agency has not said which of them is the wrong child's, and may send the others again. So
    none is closed for good, and the manager decides. If it was never read, a worker unpacks it.
    """
    ended_versions.on_document_withdrawn(event, uow)
    if event.body["reason"] != WRONG_CHILD:
        return
    review = uow.get(Review, event.body["document"])
    if must_be_unpacked(review, uow):
        # Its own reading may have been passed over already, after a correction or a withdrawal.
        body = {"document": review.id, "version": review.version}
        uow.emit("reading.requested", case=event.case, aggregate=review.id, body=body)
    else:
        hold_files_inside(review, current_items(review, uow), event, uow, vault)
        if hold_other_scans([review], uow.find(Review, case=event.case), uow, vault):
            _settle_case(event.case, event.occurred_at, uow, vault)


def must_be_unpacked(review: Review, uow: UnitOfWork) -> bool:
    """Return whether a document is a wrong child's, and may have files that nobody has listed.

    One without a version has not been heard of yet. It is unpacked when its acceptance arrives.
    """
    is_wrong_childs = review.state is ReviewState.WITHDRAWN and review.reason == WRONG_CHILD
    if not (is_wrong_childs and review.version) or review.file_type in _HOLD_NO_FILES:
        return False
    return not current_items(review, uow)


def hold_files_inside(
    review: Review, items: Sequence[Item], event: Event, uow: UnitOfWork, vault: Vault
) -> None:
    """Hold every twin of the files inside a wrong child's document, whose files are ``items``."""
    hashes: set[str] = set()
    with ignore_destroyed_key():
        for item in _list_files_inside(items):
            hashes.update(_list_hashes(item, review, vault))
    for sha256 in sorted(hashes):
        _hold(event.case, sha256, uow)
    if hashes:
        _settle_case(event.case, event.occurred_at, uow, vault)


def hold_other_scans(
    wrong: Sequence[Review], reviews: Sequence[Review], uow: UnitOfWork, vault: Vault
) -> bool:
    """Hold the files of these documents that have the text of a file of the ``wrong`` ones.

    Return whether there are any. The caller must settle them.
    """
    if not wrong:
        return False
    by_id = {review.id: review for review in reviews if review.reason != WRONG_CHILD}
    models = _list_records([review.id for review in wrong], uow)
    # An agency sends the right file with the same covering words, so only attachments count then.
    holders = {item.id.rpartition(".")[0] for item in _list_files_inside(models)}
    models = [item for item in models if item.id not in holders or item.file_type not in _EMAILS]
    scans = []
    with ignore_destroyed_key():
        scans = select_same_texts(_list_records(list(by_id), uow), models, uow, vault)
        for scan in scans:
            as_sent, *_unlocked = _list_hashes(scan, by_id[scan.document], vault)
            # The wrong child's own bytes are left to intake's decision, which may be heard later.
            if all(as_sent != review.sha256 for review in wrong):
                _hold(scan.case, as_sent, uow)
    return bool(scans)


def _list_records(documents: Sequence[str], uow: UnitOfWork) -> list[Item]:
    """Return the files of every version, closed or not. No paper is taken down on a guess."""
    items = uow.find(Item, document=documents)
    return [item for item in items if item.reading and not is_paper_file(item, uow)]


def _hold(case: str, sha256: str, uow: UnitOfWork) -> None:
    """Hold these bytes for every agency about whose file nobody has decided."""
    key = name_wrong_file(case, sha256, NO_AGENCY)
    if not uow.count(WrongFileFact, id=key):
        uow.add(WrongFileFact(key, case, sha256, NO_AGENCY, FileAccess.HELD))


def _list_files_inside(items: Sequence[Item]) -> list[Item]:
    """Return a document's attachments and members, without the pictures that stand in a text.

    Such a picture is most often a logo, which would be held in every letter of its agency.
    """
    with_pictures = {item.path for item in items if "pictures-apart" in item.warnings}
    inside = []
    for item in items:
        holder = item.path.rpartition(".")[0]
        stands_in_text = item.file_type in PICTURES and holder in with_pictures
        if holder and item.object and not stands_in_text:
            inside.append(item)
    return inside


def _settle_case(case: str, now: datetime, uow: UnitOfWork, vault: Vault) -> None:
    documents = [document for (document,) in uow.tally(Review, ("id",), case=case)]
    changed = settle_twins(case, sorted(documents), now, uow, vault)
    if changed:
        compare_copies(case, changed, uow)
        ask_worker(case, changed, uow)


def settle_twins(
    case: str, documents: Sequence[str], now: datetime, uow: UnitOfWork, vault: Vault
) -> list[str]:
    """Bring every version of these documents into line. Return those in which a file changed.

    The caller must reconcile them.
    """
    facts = uow.find(WrongFileFact, case=case)
    if not facts:
        return []
    changed = []
    for document in documents:
        review = uow.get(Review, document)
        if review.state is ReviewState.WITHDRAWN and review.reason == WRONG_CHILD:
            continue  # All of it is closed for good, and it may have been deleted.
        if _settle_document(review, facts, now, uow, vault):
            changed.append(document)
    return changed


def _settle_document(
    review: Review, facts: Sequence[WrongFileFact], now: datetime, uow: UnitOfWork, vault: Vault
) -> bool:
    items = uow.find(Item, document=review.id)
    verdicts = _judge_items(items, review, facts, vault)
    closed_before = {closed.id: closed for closed in uow.find(ClosedItem, document=review.id)}

    has_changed = False
    released = []
    for item in items:
        verdict, before = verdicts[item.id], closed_before.get(item.id)
        if verdict == (_Verdict(before.access, before.sha256) if before else _OPEN):
            continue
        has_changed = True
        if before and verdict == _OPEN:
            _release_item(item, before, uow)
            if item.version == review.version:
                released.append(before)
        else:
            _close_item(item, review, verdict, before, uow)
            _close_copies_with_name(item, review, TWIN_REASONS[verdict.access], uow, vault)
    if not has_changed:
        return False

    # Saving it also refuses an approval that was prepared before this change.
    uow.save(_follow_files(review, uow))
    if released:
        _resume_work(uow.get(Review, review.id), released, now, uow, vault)
    else:
        _announce_remaining_copies(uow.get(Review, review.id), uow)
    return True


def _judge_items(
    items: Sequence[Item], review: Review, facts: Sequence[WrongFileFact], vault: Vault
) -> dict[str, _Verdict]:
    """Return each file's verdict by id. A file inside a twin is as closed as that twin is."""
    by_place: dict[tuple[int, str], _Verdict] = {}
    released = {
        fact.sha256
        for fact in facts
        if fact.agency == review.agency and fact.access is FileAccess.OPEN
    }
    agencies_facts = [fact for fact in facts if fact.agency != NO_AGENCY]
    released_places: set[tuple[int, str]] = set()
    for item in sorted(items, key=lambda item: item.path.count(".")):
        holder = (item.version, item.path.rpartition(".")[0])
        hashes = _list_hashes(item, review, vault)
        # Releasing an email or ZIP releases the files in it, unless an agency has closed one.
        is_in_released = holder in released_places
        if is_in_released or released.intersection(hashes):
            released_places.add((item.version, item.path))
        candidates = [by_place.get(holder, _OPEN)]
        for sha256 in hashes:
            access = judge_file(sha256, review.agency, agencies_facts if is_in_released else facts)
            if access is not FileAccess.OPEN:
                candidates.append(_Verdict(access, sha256))
        strictest = max(candidates, key=lambda verdict: rank_access(verdict.access))
        by_place[item.version, item.path] = strictest
    return {item.id: by_place[item.version, item.path] for item in items}


def _list_hashes(item: Item, review: Review, vault: Vault) -> list[str]:
    """Return the hash of a file as it was sent and, if it had a password, as it was unlocked."""
    as_sent = item.object.removesuffix(UNLOCKED)
    hashes = [review.sha256 if as_sent == review.object else vault.describe(as_sent).sha256]
    if item.object != as_sent:
        hashes.append(vault.describe(item.object).sha256)
    return hashes


def _close_item(
    item: Item, review: Review, verdict: _Verdict, before: ClosedItem | None, uow: UnitOfWork
) -> None:
    if before:
        uow.save(replace(before, access=verdict.access, sha256=verdict.sha256))
    else:
        closed = ClosedItem(
            id=item.id,
            case=item.case,
            document=item.document,
            path=item.path,
            sha256=verdict.sha256,
            access=verdict.access,
            was_submitted=review.submitted_at is not None,
            register_version=review.register_version,
        )
        uow.add(closed)

    reason = TWIN_REASONS[verdict.access]
    # A container or an unreadable file has nothing to show, and keeps its state for its release.
    if item.state == "read" or item.reason in TWIN_REASONS.values():
        uow.save(replace(item, state="quarantined", reason=reason))
    for edition in uow.find(Edition, item=item.id, state=LIVE):
        withdraw_edition(edition, reason, uow)
    _announce_access(item, verdict, uow)


def _close_copies_with_name(
    twin: Item, review: Review, reason: str, uow: UnitOfWork, vault: Vault
) -> None:
    """Withdraw the copies of the email around a twin in which its name can be read."""
    files = uow.find(Item, document=twin.document, version=twin.version)
    holder_path = twin.path.rpartition(".")[0]
    email = next((file for file in files if file.path == holder_path), None)
    editions = uow.find(Edition, item=email.id, state=LIVE) if email else []
    if email is None or not editions:
        return

    # If the email cannot be opened, nobody can say that a copy lacks the name.
    showing = editions
    with pass_over(email), ignore_destroyed_key():
        text = open_to_compare(vault, email).text
        names = find_twin_names(email, files, partial(open_to_compare, vault))
        showing = [edition for edition in editions if _shows_name(edition, text, names, uow)]
    for edition in showing:
        withdraw_edition(edition, reason, uow)
    if showing and review.state is ReviewState.SUBMITTED:
        announce_submitted(review, uow)


def _shows_name(
    edition: Edition, text: str, names: Sequence[tuple[int, int]], uow: UnitOfWork
) -> bool:
    # A copy has no record until its case is converted, and then counts as hiding nothing.
    replaced = []
    for record in uow.find(ApprovedCopy, id=edition.id):
        replaced += CopyContents.from_bytes(record.contents).replaced
    hidden = Covered((place.start, place.end) for place in replaced)
    return any(is_telling_name(text, name, hidden) for name in names)


def _release_item(item: Item, before: ClosedItem, uow: UnitOfWork) -> None:
    uow.remove(ClosedItem, item.id)
    if item.reason in TWIN_REASONS.values():
        uow.save(replace(item, state="read", reason=""))
    _announce_access(item, _Verdict(FileAccess.OPEN, before.sha256), uow)


def _announce_access(item: Item, verdict: _Verdict, uow: UnitOfWork) -> None:
    body = {
        "item": item.id,
        "document": item.document,
        "version": item.version,
        "path": item.path,
        "sha256": verdict.sha256,
        "access": str(verdict.access),
    }
    uow.emit("file.access-changed", case=item.case, aggregate=item.document, body=body)


def _follow_files(review: Review, uow: UnitOfWork) -> Review:
    """Return the document held back if only twins could be shared of it, else as it was before."""
    is_held_back = (
        review.state is ReviewState.QUARANTINED and review.reason in TWIN_REASONS.values()
    )
    if review.state not in UNDER_REVIEW and not is_held_back:
        return review
    items = current_items(review, uow)
    twin_reasons = [item.reason for item in items if item.reason in TWIN_REASONS.values()]
    if twin_reasons and unreadable(items):
        return replace(review, state=ReviewState.QUARANTINED, reason=twin_reasons[0])
    if not is_held_back:
        return review
    state = ReviewState.SUBMITTED if review.submitted_at else ReviewState.PROPOSED
    return replace(review, state=state, reason="")


def _announce_remaining_copies(review: Review, uow: UnitOfWork) -> None:
    """Say which copies make up the document now. A pack would wait for the withdrawn one."""
    if review.state is not ReviewState.SUBMITTED:
        return
    for (audience,) in sorted(uow.tally(Edition, ("audience",), document=review.id, state=LIVE)):
        announce_if_proved(review, audience, uow)


def _resume_work(
    review: Review, released: Sequence[ClosedItem], now: datetime, uow: UnitOfWork, vault: Vault
) -> None:
    """Make up for what happened in the case while these files were held."""
    if review.state not in UNDER_REVIEW:
        return
    case = review.case
    oldest_version = min(closed.register_version for closed in released)
    review = replace(review, register_version=oldest_version)
    were_submitted = all(closed.was_submitted for closed in released)
    if review.state is ReviewState.SUBMITTED and not were_submitted:
        # The document was sent on without this file, which no officer has finished.
        review = replace(review, state=ReviewState.PROPOSED, submitted_by="", submitted_at=None)
        note_reopening(review, Why.RELEASED, uow)
    uow.save(review)

    newest_version = uow.get(CaseRegister, case).version
    if oldest_version != newest_version:
        # Nobody can approve it until a worker has searched it for the newer register's values.
        uow.emit("register.changed", case=case, aggregate=case, body={"version": newest_version})
    # The pages that it repeats may have been changed or withdrawn, as the wrong child's file was.
    repeated = uow.tally(PageCopy, ("source_document",), document=review.id)
    reconcile_change(case, {review.id}.union(*repeated), uow, vault, now)

    request = {"document": review.id, "request": ""}
    uow.emit("chronology.requested", case=case, aggregate=f"{review.id}.rows", body=request)
    if review.state is ReviewState.PROPOSED:
        proposals = len(current_proposals(review, uow))
        body = {"document": review.id, "version": review.version, "proposals": proposals}
        uow.emit("document.proposed", case=case, aggregate=review.id, body=body)
