"""Takes an accepted document to proposals: read in the sandbox, detect, carry decisions forward.

A document is a tree of files: itself, then what is attached or zipped inside, each sealed and read
on its own. A file that cannot be read is quarantined with its reason and never passed through; when
it is the document itself, the whole document is.

Reading is slow, so it is done outside any transaction, while other documents of the case are read
and decided. One transaction at the end stores the result, if the document still waits for it.
"""

import math
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from services.redaction.chronology.lines import has_rows_or_dated_notes
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.decisions import (
    carry_forward,
    taken_out_if_certain,
)
from services.redaction.domain.marks.workbench_records import PageViews
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    ItemPrint,
    Proposal,
    Review,
    ReviewState,
)
from services.redaction.domain.spans import Detect
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.copies.withdrawals import withdraw_editions
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.recipients.choices import CaseRecipients, announce_needed
from services.redaction.handlers.documents.register.stored_register import (
    CaseSecrets,
    open_register,
)
from services.redaction.handlers.documents.reviews import unreadable
from services.redaction.handlers.reading.detection.longer_names import follow_answers
from services.redaction.handlers.reading.detection.proposing import (
    Detected,
    detect_in_files,
    list_spots,
)
from services.redaction.handlers.reading.detection.verifier_readings import VerifierReadings
from services.redaction.handlers.reading.file_tree import (
    READER,
    ReadFile,
    ReadItem,
    TreeReader,
)
from services.redaction.handlers.reading.papers.answers import (
    carry_answers,
    choose_detection,
    prepare_marks,
)
from services.redaction.handlers.reading.register.registers import new_register
from services.redaction.handlers.reading.repeats.carrying_over import carry_over
from services.redaction.handlers.reading.repeats.repeated_pages import (
    Comparison,
    find_recognised_reading,
    list_printed_files,
)
from services.redaction.handlers.reading.safeguards import NONE_REQUIRED, Safeguards
from services.redaction.handlers.reading.twins import (
    hold_files_inside,
    hold_other_scans,
    must_be_unpacked,
    settle_twins,
)
from services.redaction.handlers.reading.versions.carried_selections import carry_selections
from services.redaction.handlers.reading.versions.ended_versions import supersede
from services.redaction.handlers.reading.versions.version_before import (
    carry_boxes,
    compare_with_last_reading,
    find_earlier_items,
    find_withheld_before,
    list_added_by_hand,
)
from services.redaction.handlers.rules.case_table.case_terms import store_words
from services.redaction.handlers.rules.case_table.following import end_outdated_keeps
from services.redaction.handlers.rules.names.namesakes import note_new_document
from services.redaction.handlers.rules.names.resolving import identify_proposals
from services.redaction.handlers.rules.names.search import search_new_files
from services.redaction.handlers.rules.reconciling import compare_copies, reconcile_change
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from services.redaction.handlers.rules.withholding.secret_search import search_files
from shared.contracts.envelope import Event
from shared.domain.errors import Invalid, Unavailable
from shared.domain.safeguards import Safeguard
from shared.ports.retry import commit_with_retry, is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import WRONG_CHILD, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_PROGRESS_STEP = 10


@dataclass(frozen=True, slots=True)
class _ReadDocument:
    """All that was worked out about a document outside the transaction that stores it."""

    review: Review
    secrets: CaseSecrets
    files: Sequence[ReadItem]
    texts: Mapping[str, str]
    """By id, the text of each file that has a reading."""
    proposals: Sequence[Proposal]
    prints: Mapping[str, ItemPrint]
    name_findings: Sequence[FileFindings]
    withheld: Sequence[Passage]
    selections: list[Selection]
    comparison: Comparison
    store_secret_places: Callable[[UnitOfWork], None]
    has_chronology_rows: bool
    publisher: str = ""


def on_document_accepted(
    event: Event,
    uow: UnitOfWork,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    read: ReadFile,
    detect: Detect,
    certain: float = math.inf,
    read_table: ReadFile | None = None,
    verifier: VerifierReadings | None = None,
    read_paper: ReadFile | None = None,
    ocr: bool = True,
    publisher: str = "",
    unpack: ReadFile | None = None,
    safeguards: Safeguards = NONE_REQUIRED,
) -> None:
    """Read a new document or version and propose what to take out.

    A proposal starts as it was decided in the version before, else as its value was decided for
    the whole case, else as on the same page of another document, else taken out if it matches the
    register with the confidence ``certain``.

    ``read_table`` reads the files that are named as tables, which nothing in their text need show.
    ``read_paper`` reads the partnership's own documents, with their diagrams and alt text.
    Only it lets a PDF be typeset again.
    ``ocr`` says whether they recognise text: a reading made without is not reused for one with it.
    With ``verifier``, scanned pages are read a second time, and what only that finds is proposed.
    ``publisher`` is the partnership's name, which is not proposed in its own papers.
    It also takes ``reading.requested``, by which an officer has the same original read again.
    A wrong child's document is only unpacked, by ``unpack``, which need recognise no text.
    Raises SafeguardMissing while the document needs one of the ``safeguards`` that is not there.
    """
    review = retry_transaction(partial(_begin, event, units), is_race=is_lost_race)
    with units() as lookup:
        is_only_unpacked = must_be_unpacked(review, lookup)
    if is_only_unpacked:
        items = _unpack(review, unpack or read, vault)
        commit_with_retry(partial(hold_files_inside, review, items, event, uow, vault), uow)
        return
    if not _is_waiting_for(event, review):
        return
    # Detection would say so too, but only after every scan had been recognised, at each attempt.
    safeguards.require(Safeguard.NAME_MODEL)

    with units() as lookup:
        is_read_as_paper = _is_read_as_paper(review, lookup)
    files = TreeReader(
        review,
        vault,
        read=read,
        read_paper=read_paper if is_read_as_paper else None,
        read_table=read_table or read,
        report=partial(_report_progress, review, units),
        recall=partial(find_recognised_reading, event.case, units=units, vault=vault),
        ocr=ocr,
    ).read_all()

    secrets = _open_or_start_register(event, units, vault)
    added_by_hand = list_added_by_hand(review, units, vault)
    find = choose_detection(detect, review, units, vault)
    detected = detect_in_files(files, secrets, find, added_by_hand, verifier, units, vault)
    document = _compare_with_case(review, detected, secrets, units, vault)
    document = replace(document, publisher=publisher)
    commit_with_retry(partial(_store, document, event, certain, uow, vault), uow)


# --- before reading -------------------------------------------------------------------------------
def _begin(event: Event, units: UnitOfWorkFactory) -> Review:
    """Record the version that the event announces, in its own transaction, and return it.

    Events may come twice or out of order. If the version is known or outdated, nothing changes.
    """
    body = event.body
    with units() as uow:
        found = uow.find(Review, id=body["document"])
        known = found[0] if found else None
        # A withdrawal that overtook this event has left a record without a version.
        was_withdrawn_first = known is not None and not known.version
        if known and not was_withdrawn_first and _is_ended_or_newer(known, body["version"]):
            return known

        is_replaced = uow.count(Review, case=event.case, replaces=body["document"])
        state, reason = ReviewState.WAITING, ""
        if known and was_withdrawn_first:
            state, reason = ReviewState.WITHDRAWN, known.reason
        elif is_replaced:
            state = ReviewState.SUPERSEDED

        review = Review(
            id=body["document"],
            case=event.case,
            agency=body["agency"],
            version=body["version"],
            object=body["object"],
            sha256=body["sha256"],
            file_type=body["file_type"],
            state=state,
            reason=reason,
            number=_choose_number(known, event.case, uow),
            register_version=0,
            replaces=body["replaces"],
            submitted_by="",
            submitted_at=None,
            received_at=event.occurred_at,
            revision=known.revision if known else 0,
        )
        if known:
            uow.save(review)
        else:
            uow.add(review)
        _replace_earlier(review, uow)
        uow.commit()
        return uow.get(Review, review.id)


def _is_ended_or_newer(known: Review, version: int) -> bool:
    is_ended = known.state in {ReviewState.WITHDRAWN, ReviewState.SUPERSEDED}
    return is_ended or known.version >= version


def _choose_number(known: Review | None, case: str, uow: UnitOfWork) -> int:
    """Return the document's number in its case, which all its versions keep."""
    if known is None:
        return uow.count(Review, case=case) + 1
    return known.number or uow.count(Review, case=case)


def _replace_earlier(review: Review, uow: UnitOfWork) -> None:
    """A newer version closes what was made of the one before, whatever becomes of it."""
    for old in uow.find(Review, id=review.replaces) if review.replaces else ():
        supersede(old, uow)
    withdraw_editions(review.id, "replaced", uow)
    compare_copies(review.case, [review.id], uow)


def _is_waiting_for(event: Event, review: Review) -> bool:
    """Return whether the document is to be read for this event."""
    if review.state is not ReviewState.WAITING:
        return False
    # If an officer asked to have it read again, only the event of that request does so.
    return not review.sent_version or review.version == event.body["version"]


def _is_still_waiting(current: Review, being_read: Review) -> bool:
    """Return False if the document was withdrawn, or got a new version, while it was being read."""
    return current.state is ReviewState.WAITING and current.version == being_read.version


def _is_read_as_paper(review: Review, uow: UnitOfWork) -> bool:
    """Return whether the document is read as the partnership's own writing."""
    if review.file_type == "pdf":
        # The partnership also hands in other people's records, which must keep their pages.
        return is_paper(review, uow)
    return review.agency == PARTNERSHIP


def _unpack(review: Review, read: ReadFile, vault: Vault) -> list[Item]:
    """Return a withdrawn document's files. No record of them is stored, so no page lists them."""
    reader = TreeReader(
        review,
        vault,
        read=read,
        read_table=read,
        report=lambda _done, _total: None,
        recall=lambda _digest: None,
        ocr=False,
    )
    try:
        with ignore_destroyed_key():
            return [file.item for file in reader.read_all()]
    except Invalid as error:
        # The event may be heard again after two people have deleted the file.
        if error.code != "object-missing":
            raise
    return []


# --- while reading --------------------------------------------------------------------------------
def _report_progress(review: Review, units: UnitOfWorkFactory, done: int, total: int) -> None:
    """Record how many pages are read, at the first, the last and every tenth."""
    if done % _PROGRESS_STEP and done not in {1, total}:
        return
    # A line that nobody gets to see is no reason to read all pages once more.
    with suppress(Unavailable), units() as uow:
        current = uow.get(Review, review.id)
        if not _is_still_waiting(current, review):
            return
        uow.save(replace(current, pages_done=done, pages_total=total))
        uow.emit(
            "document.progress",
            case=review.case,
            aggregate=review.id,
            body={"document": review.id, "stage": "reading", "done": done, "total": total},
        )
        uow.commit()


def _open_or_start_register(event: Event, units: UnitOfWorkFactory, vault: Vault) -> CaseSecrets:
    """Return the case's register. A document may arrive before anybody has made one."""
    find_or_add = partial(_find_or_add_register, event, units, vault)
    return open_register(retry_transaction(find_or_add, is_race=is_lost_race), vault, READER)


def _find_or_add_register(event: Event, units: UnitOfWorkFactory, vault: Vault) -> CaseRegister:
    with units() as uow:
        known = uow.find(CaseRegister, id=event.case)
        if known:
            return known[0]
        record = new_register(event.case, vault, event.occurred_at)
        uow.add(record)
        uow.commit()
        return record


def _compare_with_case(
    review: Review, detected: Detected, secrets: CaseSecrets, units: UnitOfWorkFactory, vault: Vault
) -> _ReadDocument:
    """Search the files for the case's names, withheld passages and pages that it has already."""
    with_findings = [
        (file.item, file.reading, file.findings)
        for file in detected.files
        if file.reading and file.findings is not None
    ]
    name_findings, name_proposals = search_new_files(
        with_findings, detected.proposals, secrets.salt, units, vault
    )
    texts = {file.item: file.reading.text for file in detected.files if file.reading}

    withheld = find_withheld_before(review, detected.files, units, vault)
    files = compare_with_last_reading(review, detected.files, units, vault)

    with units() as uow:
        case_passages = list_withheld(review.case, uow)
        other_files = list_printed_files(review.case, uow)

    printed_files = [
        ((file.item, detected.prints[file.item.id]), file.reading)
        for file in files
        if file.reading and file.item.state == "read"
    ]
    comparison = Comparison(review, printed_files, secrets.salt, vault)
    comparison.add_files(other_files)

    store_secret_places = search_files(
        review.case,
        due=dict.fromkeys(texts, case_passages),
        get_text=texts.__getitem__,
        units=units,
        vault=vault,
        new=[file.item for file in files],
    )
    return _ReadDocument(
        review=review,
        secrets=secrets,
        files=files,
        texts={item.id: text for item, text in texts.items()},
        proposals=[*detected.proposals, *name_proposals],
        prints=detected.prints,
        name_findings=name_findings,
        withheld=withheld,
        selections=carry_selections(review, detected.files, units, vault),
        comparison=comparison,
        store_secret_places=store_secret_places,
        has_chronology_rows=_has_chronology_rows(review, files),
    )


def _has_chronology_rows(review: Review, files: Sequence[ReadItem]) -> bool:
    if review.agency == PARTNERSHIP:
        return False
    return any(has_rows_or_dated_notes(file.reading) for file in files if file.reading)


# --- the transaction that stores it ---------------------------------------------------------------
def _store(
    document: _ReadDocument, event: Event, certain: float, uow: UnitOfWork, vault: Vault
) -> None:
    """Store a document that was read, and bring it and its case into line with each other."""
    review = document.review
    is_open = False
    current = uow.get(Review, review.id)
    if _is_still_waiting(current, review):
        earlier = find_earlier_items(review, uow)
        _store_files(document, earlier, uow)
        proposals = _start_proposals(document, earlier, certain, event.occurred_at, uow, vault)
        uow.add_all(proposals)
        is_open = _finish_waiting(current, document, earlier, len(proposals), uow)

    document.store_secret_places(uow)
    if is_open:
        _join_case(document, event.occurred_at, uow, vault)
    wrong = uow.find(Review, case=review.case, state=ReviewState.WITHDRAWN, reason=WRONG_CHILD)
    hold_other_scans(wrong, [current], uow, vault)
    settle_twins(review.case, [review.id], event.occurred_at, uow, vault)
    reconcile_change(review.case, [review.id], uow, vault, event.occurred_at)
    if document.has_chronology_rows:
        body = {"document": review.id, "request": event.body.get("request", "")}
        uow.emit("chronology.requested", case=review.case, aggregate=f"{review.id}.rows", body=body)


def _store_files(document: _ReadDocument, earlier: Sequence[Item], uow: UnitOfWork) -> None:
    """Store each file with its spots and print, and what is carried from the version before."""
    review = document.review
    for file in document.files:
        spots = list_spots(file)
        before = next((item for item in earlier if item.path == file.item.path), None)
        if before is None:
            for spot in spots:
                uow.add(spot)
            uow.add(file.item)
        else:
            uow.add(carry_boxes(file, spots, before, document.prints, uow))
        if file.reading:
            pages = len(Pagination(file.reading).pages)
            uow.add(PageViews(file.item.id, review.id, review.case, pages, ()))
    for record in (*document.prints.values(), *document.withheld, *document.selections):
        uow.add(record)


def _start_proposals(
    document: _ReadDocument,
    earlier: Sequence[Item],
    certain: float,
    now: datetime,
    uow: UnitOfWork,
    vault: Vault,
) -> list[Proposal]:
    """Return the proposals, decided as in the version before, or taken out if they are certain."""
    decided_before = []
    if earlier:
        decided_before = uow.find(Proposal, item=tuple(item.id for item in earlier))
    register = document.secrets.register
    proposals = identify_proposals(document.proposals, document.texts, register, uow, vault)
    proposals = prepare_marks(proposals, document.texts, document.publisher, uow)
    proposals = carry_forward(proposals, decided_before)
    proposals = follow_answers(proposals, document.texts, register, uow, vault)
    proposals = [taken_out_if_certain(proposal, certain, now) for proposal in proposals]
    return carry_answers(proposals, document.texts, earlier, uow, vault)


def _finish_waiting(
    current: Review,
    document: _ReadDocument,
    earlier: Sequence[Item],
    proposal_count: int,
    uow: UnitOfWork,
) -> bool:
    """Open the document for decisions and return True, or quarantine it and return False."""
    case, register_version = current.case, document.secrets.version
    reason = unreadable([file.item for file in document.files])
    state = ReviewState.QUARANTINED if reason else ReviewState.PROPOSED
    finished = replace(current, state=state, reason=reason, register_version=register_version)
    if not document.review.sent_version:
        finished = replace(finished, carried_from=earlier[-1].document if earlier else "")
    uow.save(finished)

    recipients = CaseRecipients(case, uow, document=current.id)
    announce_needed(finished, uow, needed=recipients.is_needed(finished))

    newest_version = uow.get(CaseRegister, case).version
    if newest_version != register_version:
        # The register changed while this was read, and its event may have gone by already.
        uow.emit("register.changed", case=case, aggregate=case, body={"version": newest_version})

    if state is ReviewState.QUARANTINED:
        body = {"document": current.id, "reason": reason}
        uow.emit("document.quarantined", case=case, aggregate=current.id, body=body)
        return False
    uow.emit(
        "document.proposed",
        case=case,
        aggregate=current.id,
        body={"document": current.id, "version": current.version, "proposals": proposal_count},
    )
    return True


def _join_case(document: _ReadDocument, now: datetime, uow: UnitOfWork, vault: Vault) -> None:
    """Give the case this document's names and words, and take the decisions on pages they share."""
    review, comparison = document.review, document.comparison
    uow.add_all(document.name_findings)
    for file in document.files:
        if file.reading and file.item.state == "read":
            store_words(file.item, file.reading.text, uow, vault)
    note_new_document(review, uow, vault)
    comparison.add_files(list_printed_files(review.case, uow))  # Those that were read meanwhile.
    uow.add_all(comparison.copies)
    carry_over(comparison.copies, comparison.words, uow)
    end_outdated_keeps(review, now, uow, vault)
