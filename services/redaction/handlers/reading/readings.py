"""From an accepted document to proposals: read in the sandbox, detect, carry decisions forward.

A document is a tree of files: itself, then what is attached or zipped inside, each sealed and read
on its own. A file that cannot be read is quarantined with its reason and never passed through; when
it is the document itself, the whole document is.
"""

from __future__ import annotations

import hashlib
import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Protocol

from services.redaction.chronology.lines import row_blocks
from services.redaction.detectors.scoring.language import language_warnings
from services.redaction.domain.action_dates import find_due_dates
from services.redaction.domain.authorship import PARTNERSHIP
from services.redaction.domain.carried_decisions import list_pages_with_lost_words
from services.redaction.domain.decisions import (
    Covered,
    carry_forward,
    fingerprint,
    places_of,
    proposed,
    span_of,
    taken_out_if_certain,
)
from services.redaction.domain.likeness import page_marks, sketch
from services.redaction.domain.pagination import Pagination
from services.redaction.domain.paper_dates import start_paper_dates
from services.redaction.domain.passages import Passage
from services.redaction.domain.reading import PageSource, Reading
from services.redaction.domain.reading_json import to_bytes
from services.redaction.domain.recognised import list_handwritten_pages
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    ItemPrint,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.regions import carried_regions, list_pages_lying_alike, same_pages
from services.redaction.domain.register import Register
from services.redaction.domain.sender_marks import find_sender_marks
from services.redaction.domain.spans import BY_HAND, Category, Detect, Findings, Reason, Span
from services.redaction.domain.workbench_records import PageViews
from services.redaction.engine.past_notes import detect_past_notes
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.own_papers import is_paper
from services.redaction.handlers.documents.reviews import open_reading, reading_context, unreadable
from services.redaction.handlers.documents.stored_register import CaseSecrets, open_register
from services.redaction.handlers.documents.withdrawals import withdraw_editions
from services.redaction.handlers.reading.ambiguous_names import add_candidates
from services.redaction.handlers.reading.carried_passages import carried_passages
from services.redaction.handlers.reading.carrying_over import carry_over
from services.redaction.handlers.reading.copies import (
    Comparison,
    can_lend,
    find_recognised_reading,
    list_likest_files,
    list_printed_files,
)
from services.redaction.handlers.reading.ended_versions import supersede
from services.redaction.handlers.reading.model_answers import keep_answers
from services.redaction.handlers.reading.registers import new_register
from services.redaction.handlers.reading.unlocked_copies import adopt_unlocked_copy
from services.redaction.handlers.reading.verifier_readings import VerifierReadings, propose_missed
from services.redaction.handlers.rules.case_terms import store_words
from services.redaction.handlers.rules.following import end_outdated_keeps
from services.redaction.handlers.rules.name_search import search_new_files
from services.redaction.handlers.rules.namesakes import identify_proposals
from services.redaction.handlers.rules.reconciling import reconcile_case
from services.redaction.handlers.rules.secret_origins import list_withheld
from services.redaction.handlers.rules.secret_search import search_files
from services.redaction.metrics import measured
from services.redaction.readers.base.assemble import MAX_BLOCKS, MAX_TEXT
from services.redaction.readers.base.completeness import warnings_of
from services.redaction.readers.host.client import Attachment, OnAttachment, Progress, ReadResult
from shared.contracts.envelope import Event
from shared.domain.document_names import RAPID_REVIEW
from shared.domain.errors import Invalid, Unavailable
from shared.ports.retry import commit_with_retry, is_lost_race, retry_transaction
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.version import __version__
from shared.web.titles import DocumentTitle, titles_of

MAX_DEPTH = 4
MAX_ITEMS = 200
TABLE_ENDINGS = (".csv", ".tsv")
READER = Actor("redaction", "read")
READERS = 5
"""Raised when the readers hand out other files than before, or recognise pages otherwise.

What an attempt has sealed stands for the next one. One of a version before, cut off by an upgrade,
must not lend its files to what reads otherwise.
"""
_PROGRESS_STEP = 10


class ReadFile(Protocol):
    """Reads one file in the sandbox."""

    def __call__(
        self,
        source: Source,
        *,
        on_progress: Progress | None = None,
        on_attachment: OnAttachment | None = None,
    ) -> ReadResult:
        """The reading; raises Invalid with the reason a file cannot be read."""
        ...


@dataclass(frozen=True, slots=True)
class ReadItem:
    """An item with its reading; None when the file is quarantined."""

    item: Item
    reading: Reading | None
    digest: str | None = None
    same_pages: frozenset[int] | None = None
    """Of a file that was read again: the pages that lie as they did, so that boxes still fit."""
    missed: Sequence[Spot] = ()
    """Where only the verifier read a value, and the reader has no words."""
    findings: Findings | None = None
    """What the detectors answered, once they have been asked."""
    pictures: Sequence[str | None] = ()
    """``Spot.picture`` for each of the reading's spots, or for none."""


@dataclass(slots=True)
class _Room:
    """What the files of one document may hold together: as much as one file by itself.

    Their readings are in memory at the same time until the document is settled.
    """

    text: int
    blocks: int

    def takes(self, reading: Reading) -> bool:
        """Whether a file fits beside those before it; if so, its room is taken."""
        text, blocks = self.text - len(reading.text), self.blocks - len(reading.blocks)
        if min(text, blocks) < 0:
            return False
        self.text, self.blocks = text, blocks
        return True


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
) -> None:
    """Read a new document or version and propose what to take out.

    A proposal starts as it was decided in the version before, else as its value was decided for
    the whole case, else as on the same page of another document, else taken out if it matches the
    register with the confidence ``certain``. Names are exchanged with the rest of the case. Other
    documents of the case are read meanwhile.
    ``read_table`` reads the files that are named as tables, which nothing in their text need show.
    ``read_paper`` reads the partnership's own documents, with their diagrams and alt text.
    ``ocr`` says whether they recognise text: a reading made without stands for none made with it.
    With ``verifier``, scanned pages are read a second time, and what only that finds is proposed.
    It also takes ``reading.requested``, by which an officer has the same original read again.
    """
    review = retry_transaction(partial(_begin, event, units), is_race=is_lost_race)
    if review.state is not ReviewState.WAITING or (
        review.sent_version and review.version != event.body["version"]
    ):
        return
    recall = partial(find_recognised_reading, event.case, units=units, vault=vault)
    read_file = read_paper if read_paper and review.agency == PARTNERSHIP else read
    report = _progress_reporter(review, units)
    found = list(_read_tree(review, vault, read_file, report, read_table or read, recall, ocr=ocr))
    register = retry_transaction(partial(_register, event, units, vault), is_race=is_lost_race)
    secrets = open_register(register, vault, READER)
    added = _added_by_hand(review, units, vault)
    found, fresh, prints = _proposals(found, secrets, detect, added, verifier, units, vault)
    detected = [
        (e.item, e.reading, e.findings) for e in found if e.reading and e.findings is not None
    ]
    findings, named = search_new_files(detected, fresh, secrets.salt, units, vault)
    fresh += named
    texts = [(entry.item, entry.reading.text) for entry in found if entry.reading]
    withheld = _withheld_before(review, found, units, vault)
    found = _compare_with_last_reading(review, found, units, vault)
    with units() as early:
        known = list_withheld(event.case, early)
        others = list_printed_files(event.case, early)
        purpose = titles_of([review.id], early)[review.id].purpose
        is_own = is_paper(review, early)
    readable = [
        ((one.item, prints[one.item.id]), one.reading)
        for one in found
        if one.reading and one.item.state == "read"
    ]
    comparison = Comparison(review, readable, secrets.salt, vault)
    comparison.add_files(others)
    due = {item: known for item, _ in texts}
    store_secrets = search_files(
        event.case, due, dict(texts).__getitem__, units, vault, [one.item for one in found]
    )

    def start(decided: Sequence[Proposal]) -> list[Proposal]:
        by_id = {item.id: text for item, text in texts}
        carried = carry_forward(
            identify_proposals(fresh, by_id, secrets.register, uow, vault), decided
        )
        marks = [taken_out_if_certain(p, certain, event.occurred_at) for p in carried]
        return _start_paper(marks, found, review, purpose, secrets.register) if is_own else marks

    has_rows = review.agency != PARTNERSHIP and any(
        row_blocks(one.reading) for one in found if one.reading
    )

    def store() -> None:
        settled = _settle(review, found, start, withheld, prints, secrets.version, uow)
        store_secrets(uow)
        if settled:
            uow.add_all(findings)
            comparison.add_files(list_printed_files(event.case, uow))  # those read meanwhile
            uow.add_all(comparison.copies)
            carry_over(comparison.copies, comparison.words, uow)
            for (item, _), reading in readable:
                store_words(item, reading.text, uow, vault)
            end_outdated_keeps(review, event.occurred_at, uow, vault)
        reconcile_case(event.case, [review.id], uow, vault, event.occurred_at)
        if has_rows:
            body = {"document": review.id, "request": event.body.get("request", "")}
            rows = f"{review.id}.rows"
            uow.emit("chronology.requested", case=review.case, aggregate=rows, body=body)

    commit_with_retry(store, uow)


def _begin(event: Event, units: UnitOfWorkFactory) -> Review:
    """The review as it should be read now, made or renewed in its own transaction."""
    body = event.body
    with units() as uow:
        known = uow.find(Review, id=body["document"])
        unread = bool(known) and not known[0].version  # withdrawn before it was heard of
        if known and not unread and (known[0].version >= body["version"] or _closed(known[0])):
            return known[0]
        replaced = uow.count(Review, case=event.case, replaces=body["document"])
        review = Review(
            id=body["document"],
            case=event.case,
            agency=body["agency"],
            version=body["version"],
            object=body["object"],
            sha256=body["sha256"],
            file_type=body["file_type"],
            state=_first_state(unread=unread, replaced=bool(replaced)),
            reason=known[0].reason if unread else "",
            number=_number(known, event.case, uow),
            register_version=0,
            replaces=body["replaces"],
            submitted_by="",
            submitted_at=None,
            received_at=event.occurred_at,
            revision=known[0].revision if known else 0,
        )
        if known:
            uow.save(review)
        else:
            uow.add(review)
        _replace_earlier(review, uow)
        uow.commit()
        return uow.get(Review, review.id)


def _number(known: list[Review], case: str, uow: UnitOfWork) -> int:
    if known and known[0].number:
        return known[0].number
    return uow.count(Review, case=case) + (0 if known else 1)


def _first_state(*, unread: bool, replaced: bool) -> ReviewState:
    if unread:
        return ReviewState.WITHDRAWN
    return ReviewState.SUPERSEDED if replaced else ReviewState.WAITING


def _closed(review: Review) -> bool:
    return review.state in {ReviewState.WITHDRAWN, ReviewState.SUPERSEDED}


def _progress_reporter(review: Review, units: UnitOfWorkFactory) -> Progress:
    def report(done: int, total: int) -> None:
        if done % _PROGRESS_STEP and done not in {1, total}:
            return
        # A line that nobody gets to see is no reason to read all pages once more.
        with suppress(Unavailable), units() as uow:
            current = uow.get(Review, review.id)
            if current.state is not ReviewState.WAITING or current.version != review.version:
                return
            uow.save(replace(current, pages_done=done, pages_total=total))
            uow.emit(
                "document.progress",
                case=review.case,
                aggregate=review.id,
                body={"document": review.id, "stage": "reading", "done": done, "total": total},
            )
            uow.commit()

    return report


def _read_tree(
    review: Review,
    vault: Vault,
    read: ReadFile,
    report: Progress,
    read_table: ReadFile,
    recall: Callable[[str], Reading | None],
    *,
    ocr: bool,
) -> Iterator[ReadItem]:
    """Read the document and everything inside it, parts sealed as they come.

    ``recall`` gives the reading of a file with the same digest, where one can stand for it.
    Files beyond the bounds are listed as quarantined, each of them, and not opened; so is one that
    holds more than there is room for beside the others.
    """
    sent = review.sent_version or review.version
    original = ObjectContext(review.case, review.id, sent, "original")
    waiting = [(review.object, original, "0")]
    tables = {"0"} if review.file_type == "csv" else set()
    room = _Room(MAX_TEXT, MAX_BLOCKS)
    own: dict[str, Reading] = {}  # by digest, those of this document that can stand for another
    taken = 0
    while waiting:
        object_id, context, path = waiting.pop(0)
        taken += 1
        if taken > MAX_ITEMS or path.count(".") > MAX_DEPTH:
            yield ReadItem(_quarantined(review, object_id, context, path, "too-many-files"), None)
            continue
        parts: list[tuple[str, ObjectContext, str]] = []

        def keep(attachment: Attachment, pieces: Iterator[bytes], path: str = path) -> None:
            inner = f"{path}.{attachment.index + 1}"
            place = ObjectContext(review.case, f"{review.id}.{inner}", review.version, "part")
            part = f"{_item_id(review, inner)}.part{READERS}"
            if attachment.untrusted_name.casefold().endswith(TABLE_ENDINGS):
                tables.add(inner)
            sealed = vault.seal(part, place, pieces, READER)
            parts.append((sealed.object, place, inner))  # noqa: B023 - used before the next round

        source = vault.open(object_id, context, READER)
        sha256 = vault.describe(object_id).sha256
        digest = _make_digest(review.case, sha256, table=path in tables, ocr=ocr)
        try:
            reading = own.get(digest) or (None if review.sent_version else recall(digest))
            if reading is None:
                with measured("read") as read_pages_of:
                    reader = read_table if path in tables else read
                    reading = reader(source, on_progress=report, on_attachment=keep).reading
                    read_pages_of(reading)
        except Invalid as refusal:
            if refusal.code == "file-encrypted" and (
                copy := adopt_unlocked_copy(original, object_id, context, vault, READER)
            ):
                waiting.insert(0, (*copy, path))
                taken -= 1
            else:
                yield ReadItem(_quarantined(review, object_id, context, path, refusal.code), None)
            continue
        if room.takes(reading):
            own |= {digest: reading} if can_lend(reading) else {}
            yield replace(_kept(review, object_id, context, path, reading, vault), digest=digest)
        else:
            yield ReadItem(_quarantined(review, object_id, context, path, "file-too-large"), None)
        waiting += parts


def _make_digest(case: str, sha256: str, *, table: bool, ocr: bool) -> str:
    """Equal where one release reads the same bytes of one case in the same way."""
    said = f"{case} {sha256} {table} {__version__} {READERS}" + " without OCR" * (not ocr)
    return hashlib.sha256(said.encode()).hexdigest()


def _item_id(review: Review, path: str) -> str:
    """The id of a file of a document's version."""
    return f"{review.id}.v{review.version}.{path}"


def _kept(
    review: Review,
    object_id: str,
    context: ObjectContext,
    path: str,
    reading: Reading,
    vault: Vault,
) -> ReadItem:
    item = Item(
        id=_item_id(review, path),
        document=review.id,
        case=review.case,
        version=review.version,
        path=path,
        object=object_id,
        kind=context.kind,
        reading=f"{_item_id(review, path)}.reading{READERS}",
        file_type=reading.file_type,
        edition=str(reading.edition),
        pages=len(reading.pages),
        warnings=(*warnings_of(reading), *language_warnings(reading.text)),
        unread_pages=tuple(p.number for p in reading.pages if p.source is PageSource.NONE),
        state="read" if reading.text or reading.pages else "container",
        reason="",
        handwritten_pages=list_handwritten_pages(reading),
        sent_version=review.sent_version,
    )
    vault.seal(item.reading, reading_context(item), [to_bytes(reading)], READER)
    # What stands sealed decides, should an earlier attempt have died after sealing.
    return ReadItem(item, open_reading(item, vault, READER))


def _quarantined(
    review: Review, object_id: str, context: ObjectContext, path: str, reason: str
) -> Item:
    return Item(
        id=_item_id(review, path),
        document=review.id,
        case=review.case,
        version=review.version,
        path=path,
        object=object_id,
        kind=context.kind,
        reading="",
        file_type="",
        edition="",
        pages=0,
        warnings=(),
        unread_pages=(),
        state="quarantined",
        reason=reason,
        sent_version=review.sent_version,
    )


def _register(event: Event, units: UnitOfWorkFactory, vault: Vault) -> CaseRegister:
    with units() as uow:
        known = uow.find(CaseRegister, id=event.case)
        if known:
            return known[0]
        record = new_register(event.case, vault, event.occurred_at)
        uow.add(record)
        uow.commit()
        return record


def _proposals(
    found: Sequence[ReadItem],
    secrets: CaseSecrets,
    detect: Detect,
    added: Sequence[ByHand],
    verifier: VerifierReadings | None,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> tuple[list[ReadItem], list[Proposal], dict[str, ItemPrint]]:
    """Every file's proposals and print; one that a detector cannot finish is held back."""
    prints: dict[str, ItemPrint] = {}
    looked_at: list[ReadItem] = []
    fresh: list[Proposal] = []
    for read in found:
        try:
            item, reading = read.item, read.reading
            make_print = cache(partial(item_print, read, secrets.salt))
            with keep_answers(item, vault, partial(list_likest_files, make_print, units)):
                entry = add_findings(read, secrets, detect)
                own, spots = propose(entry, secrets, detect, added), list[Spot]()
                if verifier and reading:
                    same = [one.item for one in looked_at if one.digest == entry.digest]
                    readings = verifier.list_readings(item, reading, READER, entry.digest, same)
                    more, spots = propose_missed(item, reading, readings, own, secrets, detect)
                    own += more
            fresh += own
            prints |= {item.id: make_print()} if reading else {}
            hashes = reading.spot_hashes if reading else ()
            pictures = [fingerprint(secrets.salt, f"\0{one}") if one else None for one in hashes]
            looked_at.append(replace(entry, missed=spots, pictures=pictures))
        except Invalid as refusal:
            held = replace(
                read.item, state="quarantined", reason=refusal.code, reading="", unread_pages=()
            )
            looked_at.append(ReadItem(held, None))
    return looked_at, fresh, prints


def add_findings(entry: ReadItem, secrets: CaseSecrets, detect: Detect) -> ReadItem:
    """The file with what the detectors answer; they are asked once."""
    if entry.reading is None or entry.findings is not None:
        return entry
    found = detect_past_notes(detect, entry.reading, secrets.register)
    return replace(entry, findings=Findings.of(found))


def propose(
    entry: ReadItem, secrets: CaseSecrets, detect: Detect, added: Sequence[ByHand] = ()
) -> list[Proposal]:
    """Proposals for one file: what detectors find, and what people took out before."""
    if entry.reading is None:
        return []
    text = entry.reading.text
    spans = [
        *(add_findings(entry, secrets, detect).findings or ()),
        *find_sender_marks(entry.reading),
    ]
    taken = {(span.start, span.end, span.category) for span in spans}
    spans += [
        span
        for one in added
        for span in one.spans(text)
        if (span.start, span.end, span.category) not in taken
    ]
    unique = {p.id: p for p in reversed(proposed(entry.item, text, spans, secrets.salt))}
    return add_candidates(reversed(unique.values()), text, secrets.register)


@dataclass(frozen=True, slots=True)
class ByHand:
    """Words that a person took out of an earlier version, and under what label."""

    words: str
    category: Category
    label: str
    reason: Reason

    def spans(self, text: str) -> list[Span]:
        """Where they stand in another text."""
        return [
            Span(start, end, self.category, self.label, self.reason, BY_HAND, 1.0, self.label)
            for start, end in places_of(text, self.words)
        ]


def _added_by_hand(review: Review, units: UnitOfWorkFactory, vault: Vault) -> list[ByHand]:
    """What people added to the version before, as words: no detector would propose it again."""
    with units() as uow:
        items = _earlier_items(review, uow)
        kept = {
            item.id: uow.find(
                Proposal, item=item.id, detector=BY_HAND, state=ProposalState.ACCEPTED
            )
            for item in items
        }
    found: dict[ByHand, None] = {}
    for item in items:
        if kept[item.id]:
            text = open_text(item, vault, READER)
            for one in kept[item.id]:
                found[_by_hand(one, text)] = None
    return list(found)


def _start_paper(
    marks: Sequence[Proposal],
    found: Sequence[ReadItem],
    review: Review,
    purpose: str,
    register: Register,
) -> list[Proposal]:
    """A rapid review's due dates are always asked: one that an annex counts would tell Day 0."""
    started = []
    for item, reading in ((one.item, one.reading) for one in found if one.reading):
        own = [one for one in marks if one.item == item.id]
        due = find_due_dates(reading, map(span_of, own)) if purpose == RAPID_REVIEW else {}
        asked = Covered(one[:2] for one in due)
        started += start_paper_dates(
            own, reading.text, register.incident, review.received_at, asked
        )
    return started


def _withheld_before(
    review: Review, found: Sequence[ReadItem], units: UnitOfWorkFactory, vault: Vault
) -> list[Passage]:
    """What was withheld in the version before, as it stands in this one."""
    with units() as uow:
        earlier = _earlier_items(review, uow)
    now = [(one.item, one.reading.text if one.reading else "") for one in found]
    return carried_passages(
        earlier, now, units=units, text_of=lambda item: open_reading(item, vault, READER).text
    )


def _compare_with_last_reading(
    review: Review, found: list[ReadItem], units: UnitOfWorkFactory, vault: Vault
) -> list[ReadItem]:
    """The files of a document that was read again, each with what its last reading can give it."""
    if not review.sent_version:
        return found
    with units() as uow:
        earlier = {one.path: one for one in _earlier_items(review, uow) if one.reading}
        ids = tuple(one.id for one in earlier.values())
        added = uow.find(Proposal, item=ids, detector=BY_HAND, state=ProposalState.ACCEPTED)
    compared = []
    for entry in found:
        item, before = entry.item, earlier.get(entry.item.path)
        if before is None or entry.reading is None or not entry.reading.pages:
            compared.append(entry)
            continue
        old = open_reading(before, vault, READER)
        places = [(one.start, one.end) for one in added if one.item == before.id]
        lost = list_pages_with_lost_words(old, places, entry.reading)
        again = (f"take-out-your-words-again-on-page-{page}" for page in lost)
        warned = replace(item, warnings=(*item.warnings, *again))
        compared.append(
            replace(entry, item=warned, same_pages=list_pages_lying_alike(old, entry.reading))
        )
    return compared


def _by_hand(proposal: Proposal, text: str) -> ByHand:
    return ByHand(
        text[proposal.start : proposal.end],
        Category(proposal.category),
        proposal.label,
        Reason(proposal.reason),
    )


def _earlier_items(review: Review, uow: UnitOfWork) -> list[Item]:
    """The files of the nearest earlier version that was read, however far back that is."""
    found = [
        one
        for one in uow.find(Item, document=review.id, order_by="path")
        if one.version < review.version
    ]
    before, passed = review.replaces, {review.id}
    while not found and before and before not in passed:
        passed.add(before)
        found = uow.find(Item, document=before, order_by="path")
        before = next((one.replaces for one in uow.find(Review, id=before)), "")
    if not found and review.replaces:
        found = _find_by_reference(review, uow)
    failed = {
        _rank_version(one)
        for one in found
        if one.sent_version and one.path == "0" and not one.reading
    }
    found = [one for one in found if _rank_version(one) not in failed]  # those have no decisions
    newest = max(map(_rank_version, found), default=None)
    return [one for one in found if _rank_version(one) == newest]


def _rank_version(file: Item | Review) -> tuple[int, int]:
    """By what its agency sent, then by how often that was read again."""
    return file.sent_version or file.version, file.version


def _find_by_reference(review: Review, uow: UnitOfWork) -> list[Item]:
    """The files of earlier versions, by the reference that all versions of a document share.

    A version that still waits in the queue has not said yet which one it replaces.
    """
    reference = titles_of([review.id], uow)[review.id].reference
    named = uow.find(DocumentTitle, case=review.case, reference=reference) if reference else []
    items = (
        uow.find(Item, document=tuple(one.id for one in named), order_by="path") if named else []
    )
    return [one for one in items if _rank_version(one) < _rank_version(review)]


def _settle(
    review: Review,
    found: list[ReadItem],
    start: Callable[[Sequence[Proposal]], list[Proposal]],
    withheld: Sequence[Passage],
    prints: Mapping[str, ItemPrint],
    register_version: int,
    uow: UnitOfWork,
) -> bool:
    """Keep items and proposals and say what the document waits for, in one transaction.

    ``start`` gives the proposals from those of the version before. True if it is open now.
    """
    current = uow.get(Review, review.id)
    if current.state is not ReviewState.WAITING or current.version != review.version:
        return False  # withdrawn or renewed while it was being read
    earlier = _earlier_items(review, uow)
    for entry in found:
        before = next((old for old in earlier if old.path == entry.item.path), None)
        uow.add(_with_regions(entry, before, prints, uow))
        if entry.reading:
            pages = len(Pagination(entry.reading).pages)
            uow.add(PageViews(entry.item.id, review.id, review.case, pages, ()))
    _add_all([*prints.values(), *withheld], uow)
    ids = tuple(item.id for item in earlier)
    fresh = start(uow.find(Proposal, item=ids) if ids else [])
    uow.add_all(fresh)
    reason = unreadable([entry.item for entry in found])
    state = ReviewState.QUARANTINED if reason else ReviewState.PROPOSED
    read = replace(current, state=state, reason=reason, register_version=register_version)
    if not review.sent_version:
        read = replace(read, carried_from=earlier[-1].document if earlier else "")
    uow.save(read)
    if uow.get(CaseRegister, review.case).version != register_version:
        # The register changed while this was read, and its event may have gone by already.
        newest = {"version": uow.get(CaseRegister, review.case).version}
        uow.emit("register.changed", case=review.case, aggregate=review.case, body=newest)
    if state is ReviewState.QUARANTINED:
        body = {"document": review.id, "reason": reason}
        uow.emit("document.quarantined", case=review.case, aggregate=review.id, body=body)
        return False
    uow.emit(
        "document.proposed",
        case=review.case,
        aggregate=review.id,
        body={"document": review.id, "version": review.version, "proposals": len(fresh)},
    )
    return True


def item_print(entry: ReadItem, salt: bytes) -> ItemPrint:
    """What an item is recognised by later, without its text."""
    item, reading = entry.item, entry.reading
    assert reading is not None
    return ItemPrint(
        id=item.id,
        document=item.document,
        case=item.case,
        shingles=sketch(salt, reading.text),
        pages=page_marks(salt, reading),
        digest=entry.digest,
    )


def _with_regions(
    entry: ReadItem, before: Item | None, prints: Mapping[str, ItemPrint], uow: UnitOfWork
) -> Item:
    """The item, its spots kept, with the boxes that people drew on the version before.

    They are carried where the page's words and their places are the same; a box on any other page
    must be drawn again, and the item says on which.
    """
    spots = [*_spots(entry), *entry.missed]
    if before is None:
        _add_all(spots, uow)
        return entry.item
    old, new = uow.find(ItemPrint, id=before.id), prints.get(entry.item.id)
    same = same_pages(old[0].pages, new.pages) if old and new else frozenset()
    same = same if entry.same_pages is None else entry.same_pages
    known = uow.find(Spot, item=before.id)
    drawn = uow.find(Region, item=before.id, order_by="id")
    carried = carried_regions(entry.item, spots, known, drawn, same)
    _add_all([*carried.spots, *carried.regions], uow)
    again = tuple(f"draw-the-box-again-on-page-{page}" for page in carried.lost)
    return replace(entry.item, warnings=(*entry.item.warnings, *again))


def _add_all(records: Sequence[object], uow: UnitOfWork) -> None:
    for record in records:
        uow.add(record)


def _spots(entry: ReadItem) -> list[Spot]:
    """The regions without words that the reader points out."""
    item, reading = entry.item, entry.reading
    return [
        Spot(
            id=f"{item.id}.s{number}",
            item=item.id,
            document=item.document,
            case=item.case,
            page=found.page,
            x0=found.x0,
            y0=found.y0,
            x1=found.x1,
            y1=found.y1,
            kind=str(found.kind),
            state=SpotState.OPEN,
            decided_by="",
            decided_at=None,
            picture=entry.pictures[number - 1] if entry.pictures else None,
        )
        for number, found in enumerate(reading.spots if reading else (), start=1)
    ]


def _replace_earlier(review: Review, uow: UnitOfWork) -> None:
    """A newer version closes what was made of the one before, whatever becomes of it."""
    for old in uow.find(Review, id=review.replaces) if review.replaces else ():
        supersede(old, uow)
    withdraw_editions(review.id, "replaced", uow)
    reconcile_case(review.case, [review.id], uow, announce=False)
