"""When the register changes: every document of the case is searched once more.

What people decided stays; what is new is proposed, and the editions whose text would now be
another are withdrawn. So are those whose kept words now need a second reader's reason. The others
stay, and count as approved under the new register.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial

from services.redaction.domain.detection.found_names import BY_CASE, FileFindings
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import carry_forward, is_open_day, span_of
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.names.person_labels import owned
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import POLICY_VERSION
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register_changes.former_entries import unregister_unmatched
from services.redaction.domain.register_changes.standing_marks import keep_standing_marks
from services.redaction.domain.second_reading.records import Why
from services.redaction.domain.spans import BY_HAND, SPREAD, Detect
from services.redaction.handlers.documents.case_files import is_source
from services.redaction.handlers.documents.copies.withdrawals import SHOWS_LESS
from services.redaction.handlers.documents.register.searching import announce_searched
from services.redaction.handlers.documents.register.stored_register import (
    CaseSecrets,
    open_earlier,
    open_register,
)
from services.redaction.handlers.documents.reviews import (
    current_proposals,
    open_reading,
)
from services.redaction.handlers.documents.second_reading.decision_hashes import (
    hash_decisions,
    is_as_approved,
    is_requesters_copy,
    mark_for_requester,
)
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.documents.wrong_child import list_twin_items
from services.redaction.handlers.reading.detection.model_answers import keep_answers
from services.redaction.handlers.reading.detection.proposing import add_findings, propose
from services.redaction.handlers.reading.detection.verifier_readings import (
    VerifierReadings,
    add_new_spots,
    propose_missed,
)
from services.redaction.handlers.reading.file_tree import READER, ReadItem
from services.redaction.handlers.reading.papers.answers import choose_detection, prepare_marks
from services.redaction.handlers.rules.case_table.taken_words import open_index_key
from services.redaction.handlers.rules.names.resolving import identify_proposals
from services.redaction.handlers.rules.names.search import describe_findings, renew_findings
from services.redaction.handlers.rules.reconciling import catch_up_documents, reconcile_change
from services.redaction.ner.processes import FAILED as MODEL_FAILED
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Corrupt, Invalid, LockgateError, Unavailable
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_PASSING = "plug-in-failed"  # a model's own error: it may have been out of memory, or away
_URGENCY = {AudienceKind.FAMILY: 0, AudienceKind.PUBLIC: 0, AudienceKind.PANEL: 1}
_LEAST_URGENT = 2


@dataclass(frozen=True, slots=True)
class _Found:
    """A document searched again: its files as they are now, their texts by id, the proposals."""

    items: list[Item]
    texts: dict[str, str]
    proposals: list[Proposal]
    register: Register
    earlier: Register
    """The register for which it was searched before."""
    spots: list[Spot]
    findings: list[FileFindings]


def read_again(
    event: Event,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    detect: Detect,
    verifier: VerifierReadings | None = None,
    publisher: str = "",
) -> None:
    """Read every document of the case against the newest register again.

    Each is read first and then changed in a transaction of its own, so that nobody waits meanwhile;
    an attempt that is made again goes on with those that are left. A document that fails keeps no
    other waiting: its error is raised after all the others. Where a plug-in or the model failed,
    the file is held back, and the error is Unavailable ``plug-in-failed``.
    With ``verifier``, its own reading of scanned pages is searched too. ``publisher`` is the
    partnership's name, which is not proposed in its own papers.
    """
    with units() as early:
        record = early.get(CaseRegister, event.case)
        stale = [
            review
            for review in early.find(Review, case=event.case, state=UNDER_REVIEW)
            if review.register_version < record.version
        ]
        stale = _order_by_urgency(stale, event.case, early)
        items = {r.id: early.find(Item, document=r.id, version=r.version) for r in stale}
        twin_items = list_twin_items(event.case, early)
    # An upgrade only seeks what was missed. A new guess at whose name a mark is would close the
    # copies of everybody, and could take a published report down.
    only_adds = event.type == "case.upgraded" and event.body["version"] == record.version
    secrets = open_register(record, vault, READER)
    index_key = open_index_key(event.case, units, vault) if stale else b""
    stale = [one for one in stale if index_key or not any(map(is_source, items[one.id]))]

    open_version = cache(partial(open_earlier, record, vault=vault, actor=READER))

    def search(review: Review) -> None:
        # A twin of a wrong child's file is searched when the manager releases it.
        open_items = [item for item in items[review.id] if item.id not in twin_items]
        find = choose_detection(detect, review, units, vault)
        earlier = open_version(review.register_version)
        found = _search_again(open_items, secrets, earlier, vault, find, verifier, index_key)
        changed = [item for item in found.items if item not in items[review.id]]
        left = any(item.reason == _PASSING for item in found.items)
        version = review.register_version if left else record.version
        with units() as uow:
            if _has_other_twins(review, twin_items, uow):
                raise Unavailable("twins-changed", "A file was closed or released meanwhile.")
            as_decided = _list_as_decided(review, uow)
            marks = prepare_marks(found.proposals, found.texts, publisher, uow)
            found = replace(found, proposals=marks)
            _propose_again(review, changed, found, version, uow, vault, only_adds=only_adds)
            renew_findings(found.findings, uow, has_new_register=not only_adds)
            twins = uow.tally(PageCopy, ("source_document",), document=review.id)
            documents = {review.id}.union(*twins)
            # The whole case is caught up once, after the last document.
            reconcile = reconcile_change if review is stale[-1] else catch_up_documents
            reconcile(event.case, documents, uow, vault, event.occurred_at)
            _carry_editions(review.id, as_decided, uow)
            searched_for = uow.get(Review, review.id).register_version
            announce_searched(event.case, [review.id], searched_for, uow)
            uow.commit()
        if left:
            raise Unavailable(
                _PASSING,
                "One of Lockgate's checks for personal details failed. The files that it did not "
                "look at are held back.",
            )

    failures: list[LockgateError] = []
    for review in stale:
        try:
            search(review)
        except LockgateError as failure:
            failures.append(failure)
    if failures:
        # Damaged data must raise its alarm, even if an earlier document failed for a while.
        raise next((failure for failure in failures if isinstance(failure, Corrupt)), failures[0])


def _order_by_urgency(reviews: Sequence[Review], case: str, uow: UnitOfWork) -> list[Review]:
    """Put first the documents of which relatives or the public have copies, then the Panel's.

    An open copy may show the new name until its document is searched, and does most harm with
    those readers. The Panel's pack has a deadline, and waits for its annexes.
    """
    ranks: dict[str, int] = {}
    copies = uow.tally(Edition, ("document", "audience"), case=case, state=EditionState.PROVED)
    for document, audience in copies:
        rank = _URGENCY.get(Audience.parse(audience).kind, _LEAST_URGENT)
        ranks[document] = min(rank, ranks.get(document, _LEAST_URGENT))
    return sorted(reviews, key=lambda review: ranks.get(review.id, _LEAST_URGENT))


def _has_other_twins(review: Review, twins_before: set[str], uow: UnitOfWork) -> bool:
    """Return whether a file of the document was closed or released while it was being searched."""
    changed = twins_before ^ list_twin_items(review.case, uow)
    return bool(changed and uow.count(Item, id=sorted(changed), document=review.id))


def _search_again(
    items: Sequence[Item],
    secrets: CaseSecrets,
    earlier: Register,
    vault: Vault,
    detect: Detect,
    verifier: VerifierReadings | None,
    index_key: bytes,
) -> _Found:
    """The files as they are now, held back or not, and what is proposed in those that are not.

    A file held back here keeps its reading, so that the next attempt finds it.
    """
    looked_at: list[Item] = []
    texts: dict[str, str] = {}
    fresh: list[Proposal] = []
    spots: list[Spot] = []
    findings: list[FileFindings] = []
    for item in items:
        if not item.reading or item.state == "container":
            continue
        now = replace(item, state="read", reason="")
        try:
            reading = open_reading(item, vault, READER)
            with keep_answers(item, vault):
                entry = add_findings(ReadItem(item, reading), secrets, detect)
                own = propose(entry, secrets, detect)
                more, places = _search_verifiers(item, reading, own, secrets, detect, verifier)
            fresh += [*own, *more]
            spots += places
            texts[item.id] = reading.text
            assert entry.findings is not None
            findings.append(
                describe_findings(item, reading, entry.findings, secrets.salt, index_key)
            )
        except (Invalid, Corrupt) as refusal:
            now = replace(item, state="quarantined", reason=refusal.code)
        except Unavailable as failure:
            if failure.code != MODEL_FAILED:
                raise
            now = replace(item, state="quarantined", reason=_PASSING)
        looked_at.append(now)
    return _Found(looked_at, texts, fresh, secrets.register, earlier, spots, findings)


def _search_verifiers(
    item: Item,
    reading: Reading,
    fresh: Sequence[Proposal],
    secrets: CaseSecrets,
    detect: Detect,
    verifier: VerifierReadings | None,
) -> tuple[list[Proposal], list[Spot]]:
    """What only the verifier's reading has, and nobody has taken out or covered."""
    if verifier is None or not (readings := verifier.list_readings(item, reading, READER)):
        return [], []
    with verifier.units() as uow:
        known = uow.find(Proposal, item=item.id)
        boxes = uow.find(Region, item=item.id)
    marks = list(_merged(fresh, known, {item.id: reading.text}, secrets.register).values())
    return propose_missed(item, reading, readings, marks, secrets, detect, boxes)


def _propose_again(
    review: Review,
    changed: Sequence[Item],
    found: _Found,
    register_version: int,
    uow: UnitOfWork,
    vault: Vault,
    *,
    only_adds: bool = False,
) -> None:
    """Swap the proposals of a document, keeping what people decided to take out.

    What is still to be decided opens a submitted document again, and so does a file that is held
    back or comes back.
    """
    current = uow.get(Review, review.id)
    if current.version != review.version or current.state not in UNDER_REVIEW:
        return
    for item in changed:
        uow.save(item)
    known = current_proposals(review, uow)
    fresh = identify_proposals(found.proposals, found.texts, found.register, uow, vault)
    fresh = keep_standing_marks(fresh, known, found.texts, found.register, found.earlier)
    merge = _add_missed if only_adds else _merged
    merged = merge(fresh, known, found.texts, found.register)
    spotted = {one.item for one in add_new_spots(found.spots, uow)}
    new = _swap(known, merged, uow) or bool(changed or spotted)
    open_again = bool(changed or spotted) or any(
        mark.state is ProposalState.OPEN and not is_open_day(mark) for mark in merged.values()
    )
    reopened = current.state is ReviewState.SUBMITTED and open_again
    current = replace(
        current,
        state=ReviewState.PROPOSED if open_again else current.state,
        register_version=register_version,
        submitted_by="" if reopened else current.submitted_by,
        submitted_at=None if reopened else current.submitted_at,
    )
    uow.save(current)
    if reopened:
        note_reopening(current, Why.REGISTER, uow)
    if new and open_again:
        uow.emit(
            "document.proposed",
            case=review.case,
            aggregate=review.id,
            body={"document": review.id, "version": review.version, "proposals": len(merged)},
        )


def _swap(known: Sequence[Proposal], merged: Mapping[str, Proposal], uow: UnitOfWork) -> bool:
    """Store the merged proposals in place of those known.

    Answers whether any of them is new: unknown before, or kept by a person before and no longer.
    """
    stored = {p.id: p for p in known}
    for old in known:
        if old.id not in merged:
            uow.remove(Proposal, old.id)
    new = False
    for proposal in merged.values():
        before = stored.get(proposal.id)
        if before is None:
            uow.add(proposal)
        else:
            uow.save(replace(proposal, revision=before.revision))
        shown = before is None or before.state is ProposalState.REJECTED
        new = new or (shown and proposal.state is not ProposalState.REJECTED)
    return new


def _add_missed(
    fresh: Sequence[Proposal],
    known: Sequence[Proposal],
    texts: Mapping[str, str],
    register: Register,
) -> dict[str, Proposal]:
    """Return the known marks, and the fresh ones that have words which no known mark has."""
    marks = {mark.id: mark for mark in unregister_unmatched(known, fresh, texts, register)}
    for item, text in texts.items():
        marked = Covered((mark.start, mark.end) for mark in known if mark.item == item)
        for mark in (mark for mark in fresh if mark.item == item):
            unmarked = (at for at in range(mark.start, mark.end) if not marked.touches(at, at + 1))
            if any(text[at].isalnum() for at in unmarked):
                marks[mark.id] = mark
    return marks


def _merged(
    fresh: Sequence[Proposal],
    known: Sequence[Proposal],
    texts: Mapping[str, str],
    register: Register,
) -> dict[str, Proposal]:
    """Fresh proposals with the decisions so far, and whatever else was taken out.

    A name that was out before its bearer was registered is theirs now, and is not asked about.
    One that another file gave away stays as it is, unless it is proposed anew or registered.
    Words that have left the register stay out, under a label of the case's own.
    ``texts`` are those of the files that were searched, by id.
    """
    known = unregister_unmatched(known, fresh, texts, register)
    merged = {p.id: p for p in carry_forward(fresh, known)}
    merged |= {
        p.id: replace(merged[p.id], from_all=True) for p in known if p.from_all and p.id in merged
    }
    for item in {one.item for one in known}:
        matches = sorted(
            (p for p in merged.values() if p.item == item and p.entry and p.category in PEOPLE),
            key=lambda p: p.start,
        )
        out = [p for p in known if p.item == item and p.state is ProposalState.ACCEPTED]
        names = {at: p for p in out if p.category in PEOPLE for at in range(p.start, p.end)}
        for match in matches:
            before = names.get(match.start)
            if before and match.end <= before.end and match.state is ProposalState.OPEN:
                merged[match.id] = replace(
                    match,
                    state=before.state,
                    decided_by=before.decided_by,
                    decided_at=before.decided_at,
                )
        places = {(p.start, p.end) for p in matches if merged[p.id].state is ProposalState.ACCEPTED}
        left = [
            p
            for p in out
            if p.id not in merged and (p.detector == BY_HAND or (p.start, p.end) not in places)
        ]
        registered = Covered((p.start, p.end) for p in matches)
        merged |= {
            p.id: p
            for p in known
            if p.item == item
            and p.detector in {BY_CASE, *SPREAD}
            and p.state is not ProposalState.ACCEPTED
            and p.id not in merged
            and not registered.touches(p.start, p.end)
        }
        spans = owned(map(span_of, left), [span_of(p) for p in matches])
        for one, span in zip(left, spans, strict=True):
            owner = replace(one, label=span.label, entry=span.entry, detector=span.detector)
            merged[one.id] = one if span == span_of(one) else owner
    return merged


def _list_as_decided(review: Review, uow: UnitOfWork) -> dict[str, bool]:
    """Return the copies made by today's decisions, each with whether it is a requester's."""
    return {
        edition.id: is_requesters_copy(edition, uow)
        for edition in uow.find(Edition, document=review.id, state=EditionState.PROVED)
        if is_as_approved(edition, uow)
    }


def _carry_editions(document: str, as_decided: Mapping[str, bool], uow: UnitOfWork) -> None:
    """Let the editions that the change left as they are stand for the decisions as they are now.

    Approving the document again then builds them no second time. Their certificates and the log
    keep the hash and the register's version that they were approved and proved with.
    """
    review = uow.get(Review, document)
    for edition in uow.find(Edition, id=sorted(as_decided), state=EditionState.PROVED):
        if edition.reason == SHOWS_LESS:
            continue
        item = uow.get(Item, edition.item)
        decisions = hash_decisions(item, review, POLICY_VERSION, uow, edition.audience)
        if as_decided[edition.id]:
            decisions = mark_for_requester(decisions)
        uow.save(replace(edition, decisions=decisions, register_version=review.register_version))
