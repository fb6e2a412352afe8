"""What an approver must see before a document goes out, and what they answered.

Three lists, made from the documents as they stand. *Residual risks*: what remains visible in the
edition of an audience, and the pages that only a person can read; each wants an answer, which
holds for the copies of its passage too. *Clashes*: a value taken out here that can be read in
a near copy of the same text elsewhere in the case, or the other way round; they block approval.
*Two ways*: the same value taken out of one document and kept in another, without a near copy.

Making the lists opens readings, so it is done before the transaction that approves; an approval
says which state of the review it was made from and is refused when that has changed.
"""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import chain
from typing import Any

from services.redaction.domain.decisions import require_other_person
from services.redaction.domain.labels import Labeller
from services.redaction.domain.likeness import Compared, Seen, Visible, visible_elsewhere
from services.redaction.domain.passages import Passage
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    RiskAnswer,
)
from services.redaction.domain.register import Register
from services.redaction.domain.residual import (
    Answer,
    Risk,
    RiskKind,
    answer_of,
    asked,
    require_answered,
)
from services.redaction.domain.spans import Replacement
from services.redaction.handlers.approving.edition_plans import FilePlans, freeze_plan
from services.redaction.handlers.approving.near_copies import (
    CaseFile,
    find_near_copies,
    make_compared,
)
from services.redaction.handlers.approving.page_questions import (
    ask_about_pages,
    list_pages_to_confirm,
)
from services.redaction.handlers.approving.passage_answers import (
    CaseAnswers,
    keep_answers,
    name_answer,
)
from services.redaction.handlers.approving.second_views import list_unseen
from services.redaction.handlers.approving.subject_access import load_requesters_copy
from services.redaction.handlers.documents.by_document import derive_from_documents, find_proposals
from services.redaction.handlers.documents.case_files import list_files_with_reviews
from services.redaction.handlers.documents.labels import reserving
from services.redaction.handlers.documents.own_papers import is_paper
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.requesters import list_requesters
from services.redaction.handlers.documents.reviews import (
    current_items,
    document_authors,
    name_documents,
    open_reading,
)
from services.redaction.handlers.documents.stored_register import open_register
from services.redaction.handlers.documents.withheld_passages import passages_of, withheld_from
from services.redaction.handlers.rules.case_rules import list_kept_marks
from services.redaction.handlers.rules.file_questions import (
    FileState,
    Keys,
    Recipient,
    list_passage_keys,
    list_questions,
    write_copies,
)
from services.redaction.handlers.rules.found_names import list_late_names
from services.redaction.handlers.rules.reconciling import catch_up
from services.redaction.handlers.rules.secret_origins import list_withheld
from services.redaction.handlers.rules.secret_questions import FileSecrets, load_file_secrets
from services.redaction.handlers.rules.word_rules import load_word_rules
from shared.contracts.envelope import canonical
from shared.domain.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, Vault

NOTE = "redaction-risk-note"
MAX_NOTE = 500
_CONFIRM = "Look at this page as the recipient will get it, then answer page-confirmed."


@dataclass(frozen=True, slots=True)
class Place:
    """Where something stands: the document and its number, the file, the page (0 without pages)."""

    document: str
    number: int
    item: str
    page: int


@dataclass(frozen=True, slots=True)
class Clash:
    """A value that is taken out at ``hidden`` and can be read at ``open``, in a near copy."""

    category: str
    label: str
    hidden: Place
    open: Place
    seen: Seen
    words: str = ""


@dataclass(frozen=True, slots=True)
class TwoWays:
    """A value that was taken out at one place and kept at the other."""

    category: str
    label: str
    taken: Place
    kept: Place
    words: str = ""


@dataclass(frozen=True, slots=True)
class AskedRisk:
    """A residual risk with the audiences it concerns and the answers so far, by audience.

    ``keys`` has, by audience, the key of the passage at each place. ``new`` are those of them that
    nobody has answered. ``same_as`` is an earlier open risk whose answer will hold for this one.
    """

    risk: Risk
    audiences: tuple[str, ...]
    answers: Mapping[str, RiskAnswer]
    keys: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    new: frozenset[str] = frozenset()
    same_as: str = ""

    @property
    def new_places(self) -> tuple[tuple[int, int], ...]:
        """The places whose passage is still to be answered for somebody."""
        return tuple(
            place
            for at, place in enumerate(self.risk.places)
            if any(keys[at] in self.new for keys in self.keys.values())
        )

    @property
    def open_for(self) -> tuple[str, ...]:
        """The audiences for which nobody has answered it."""
        return tuple(one for one in self.audiences if one not in self.answers)


@dataclass(frozen=True, slots=True)
class Clearance:
    """Everything to be seen before approval, as of one state of the review."""

    document: str
    revision: int
    audiences: tuple[str, ...]
    risks: tuple[AskedRisk, ...]
    clashes: tuple[Clash, ...]
    two_ways: tuple[TwoWays, ...]
    requesters: frozenset[Audience] = frozenset()
    unseen: tuple[tuple[str, int], ...] = ()
    """The files and pages that a second reader is yet to be shown, if they were looked for."""

    def risks_for(self, audience: str) -> list[str]:
        """The ids of the risks that one audience's edition carries."""
        return [one.risk.id for one in self.risks if audience in one.audiences]


@dataclass(slots=True)
class _Shelf:
    """Readings of the case, each opened once and only when it is needed."""

    vault: Vault
    actor: Actor
    opened: dict[str, Reading]
    register: Register | None = None
    """The case's, once it has been opened."""

    def reading(self, item: Item) -> Reading:
        """The reading of an item; the first opening is logged."""
        if item.id not in self.opened:
            self.opened[item.id] = open_reading(item, self.vault, self.actor)
        return self.opened[item.id]


def look(
    document: str,
    audiences: Sequence[Audience],
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
    register: Register | None = None,
    with_pages: bool = False,
) -> Clearance:
    """The lists for a document and the audiences it may go to; ``with_pages``, its new pages."""
    with units() as uow:
        case = uow.get(Review, document).case
    catch_up(case, units, vault, document=document)
    with units() as uow:
        review = uow.get(Review, document)
        files = _files(review, uow)
        mine = [_decided_in(one, uow) for one in files if one.review.id == document]
        near = [
            (one, _decided_in(other, uow))
            for one, other in find_near_copies(review, mine, files, uow)
        ]
        opposite = _opposite(mine, files, uow)
        record = uow.get(CaseRegister, review.case)
        passages = passages_of(review, uow)
        items = {one.id: one for one in current_items(review, uow)}
        requesters = frozenset(list_requesters(case, uow))
        late = list_late_names(review, uow, partial(name_documents, case, uow))
        has_secrets = bool(list_withheld(case, uow) or load_word_rules(case, uow, vault).binding)
        agreed, _ = list_kept_marks(review, uow, vault)
        pages = {file.item: list_pages_to_confirm(file.item, uow) for file in mine if audiences}
        confirming = (document,) if any(pages.values()) else ()
        answers = uow.find(RiskAnswer, document=confirming, version=review.version)
    shelf = _Shelf(vault, actor, {})
    risks: list[AskedRisk] = []
    kept = any(one.state is ProposalState.REJECTED for file in mine for one in file.proposals)
    if any(has_secrets or kept or late or asked(one) for one in audiences):
        opened = open_register(record, vault, actor)
        shelf.register = opened.register
        known, salt = register or opened.register, opened.salt
        risks = _risks(mine, audiences, known, salt, shelf, passages, items, units, late, agreed)
    risks[:0] = _ask_about_pages(pages, audiences, answers, shelf, units)
    readings = {file.item: shelf.reading(file.item) for file in mine if with_pages}
    with units() as uow:
        answered = _add_answers(review, risks, uow)
        unseen = list_unseen(review, readings, uow) if readings else ()
    clashes = [clash for pair in near for clash in _clashes(*pair, shelf)]
    return Clearance(
        document,
        review.revision,
        tuple(map(str, audiences)),
        answered,
        tuple(clashes),
        _two_ways(mine, opposite, shelf),
        requesters,
        unseen,
    )


def _files(review: Review, uow: UnitOfWork) -> list[CaseFile]:
    """Every file of the case that is open or waits for approval, in the order of documents."""
    return [CaseFile(one, item, ()) for one, item in list_files_with_reviews(review.case, uow)]


def _decided_in(file: CaseFile, uow: UnitOfWork) -> CaseFile:
    """The file with its proposals."""
    return replace(file, proposals=find_proposals(file.item, uow))


# --- residual risks -------------------------------------------------------------------------------
def _risks(
    files: Sequence[CaseFile],
    audiences: Sequence[Audience],
    register: Register,
    salt: bytes,
    shelf: _Shelf,
    passages: Sequence[Passage],
    items: Mapping[str, Item],
    units: UnitOfWorkFactory,
    late: Sequence[Risk],
    agreed: Collection[str],
) -> list[AskedRisk]:
    def text_of(item: str) -> str:
        return shelf.reading(items[item]).text

    found: dict[str, tuple[Risk, dict[str, tuple[str, ...]]]] = {}
    for file in files:
        item, reading = file.item.id, shelf.reading(file.item)
        secrets = load_file_secrets(
            file.item,
            reading.text,
            register,
            units,
            shelf.vault,
            has_earlier_sentences=reading.has_earlier_sentences,
        )
        recipients = tuple(
            _describe_recipient(
                one, withheld_from(one, item, passages, register, text_of), secrets, shelf, units
            )
            for one in audiences
        )
        with units() as uow:
            is_record = file.item.path != "0" or not is_paper(file.review, uow)
        own_late = tuple(one for one in late if one.item == item)
        state = FileState(item, file.proposals, register, frozenset(agreed), own_late, is_record)
        questions = compute_once(list_questions, reading, state, recipients)
        theirs = [one for one in zip(recipients, questions, strict=True) if one[1]]
        every = _list_keys(file, theirs, salt, shelf, units) if theirs else ()
        for (recipient, risks), its_keys in zip(theirs, every, strict=True):
            whom = str(recipient.audience)
            for risk, keys in zip(risks, its_keys, strict=True):
                found.setdefault(risk.id, (risk, {}))[1][whom] = keys
    order = {file.item.id: at for at, file in enumerate(files)}
    kinds = list(RiskKind)
    return sorted(
        (AskedRisk(risk, tuple(keys), {}, keys) for risk, keys in found.values()),
        key=lambda one: (order[one.risk.item], kinds.index(one.risk.kind), one.risk.places),
    )


def _describe_recipient(
    audience: Audience,
    withheld: Sequence[Replacement],
    secrets: FileSecrets,
    shelf: _Shelf,
    units: UnitOfWorkFactory,
) -> Recipient:
    item, reading = secrets.item, shelf.reading(secrets.item)
    about_secrets = {one.id: one for one in secrets.list_risks(audience, withheld)}
    recipient = Recipient(audience, tuple(withheld), tuple(about_secrets.values()))
    hers = load_requesters_copy(item, reading, audience, secrets.register, units, shelf.vault)
    if hers is None:
        return recipient
    sentences = hers.list_risks(item.id, reading.text, [(one.start, one.end) for one in withheld])
    own = frozenset((one.start, one.end) for one in hers.shown)
    return replace(recipient, is_requester=True, own=own, sentences=tuple(sentences))


def _list_keys(
    file: CaseFile,
    questions: Sequence[tuple[Recipient, tuple[Risk, ...]]],
    salt: bytes,
    shelf: _Shelf,
    units: UnitOfWorkFactory,
) -> tuple[Keys, ...]:
    """The keys of each recipient's questions, which follow from what their copy will read."""
    reading = shelf.reading(file.item)
    planned = FilePlans(file.item, reading, units, shelf.vault, shelf.actor, shelf.register)
    plans = tuple(freeze_plan(planned.plan(one.audience, open_too=True)) for one, _ in questions)

    def write(labeller: Labeller) -> tuple[tuple[Replacement, ...], ...]:
        before = tuple(sorted(labeller.assigned.items()))
        copies, labels = compute_once(write_copies, reading, plans, before)
        labeller.assigned = dict(labels)
        return copies

    copies = reserving(file.item.case, write, units=units, vault=shelf.vault)
    asked = tuple(
        (one.reader, risks, made) for (one, risks), made in zip(questions, copies, strict=True)
    )
    return compute_once(list_passage_keys, reading, file.proposals, salt, asked)


def _ask_about_pages(
    pages: Mapping[Item, dict[int, RiskKind]],
    audiences: Sequence[Audience],
    answers: Sequence[RiskAnswer],
    shelf: _Shelf,
    units: UnitOfWorkFactory,
) -> list[AskedRisk]:
    """They have no keys: no machine can tell that a copy of such a page shows the same."""
    return [
        AskedRisk(risk, whom, {})
        for item, its in pages.items()
        if its
        for risk, whom in ask_about_pages(
            item, shelf.reading(item), its, audiences, answers, units, shelf.vault, shelf.actor
        )
    ]


def _add_answers(
    review: Review, risks: Sequence[AskedRisk], uow: UnitOfWork
) -> tuple[AskedRisk, ...]:
    """The risks with the answers that hold for them now, and with what is new in each."""
    if not risks:
        return ()
    every = {key for one in risks for keys in one.keys.values() for key in keys}
    known, answered = CaseAnswers(review, every, uow), []
    askers: dict[str, str] = {}
    for one in risks:
        answers, new = {}, set[str]()
        for whom in one.audiences:
            keys = one.keys.get(whom, ())
            if answer := known.find_answer(one.risk, whom, keys):
                answers[whom] = answer
            else:
                new |= known.list_unanswered(one.risk, whom, keys)
        same_as = askers[min(new)] if new and new <= askers.keys() else ""
        askers.update(dict.fromkeys(new - askers.keys(), one.risk.id))
        answered.append(replace(one, answers=answers, new=frozenset(new), same_as=same_as))
    return tuple(answered)


@dataclass(frozen=True, slots=True)
class Answered:
    """One answer as given: the risk, the reason's code, and what was written beside it.

    With ``audiences`` it is for those only, and the others keep the answers that they have.
    """

    risk: str
    reason: str
    note: str = ""
    audiences: Sequence[str] = ()


def answer_risks(
    clearance: Clearance,
    given: Sequence[Answered],
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
) -> int:
    """Record an approver's answers for every audience a risk concerns; return how many changed.

    An answer that holds already, given here or carried, stays that of whoever gave it.
    Raises Refused ``own-work``, Conflict ``review-changed`` when the document is not as it was
    looked at, Invalid ``risk-missing``, ``risk-answer`` or ``risk-note``.
    """
    review = as_looked_at(clearance, uow)
    require_other_person(document_authors(review, uow), person)
    known = {one.risk.id: one for one in clearance.risks}
    kept = []
    for one in given:
        if one.risk not in known:
            raise Invalid("risk-missing", "There is no such question about this document.")
        if len(one.note) > MAX_NOTE:
            raise Invalid("risk-note", f"A note may have up to {MAX_NOTE} characters.")
        note = one.note.strip()
        sealed = vault.seal_value(review.case, NOTE, note.encode()) if note else b""
        risk, reason = known[one.risk], answer_of(one.reason)
        if bool(risk.risk.page) != (reason is Answer.CONFIRMED):
            raise Invalid("risk-answer", _CONFIRM if risk.risk.page else "Choose another reason.")
        if risk.risk.page:
            _log_confirmation(review, risk.risk, person, vault)
        elif risk.risk.kind is RiskKind.WITHHELD_ELSEWHERE:
            reason = Answer.WITHHELD  # a second reader alone cannot show it
        elif reason is Answer.WITHHELD:
            raise Invalid("risk-answer", "This is not withheld. Withhold it, or choose a reason.")
        whom = [to for to in risk.audiences if to in (one.audiences or risk.audiences)]
        for audience in whom[:1] if risk.risk.page else whom:
            before, keys = risk.answers.get(audience), risk.keys.get(audience, ())
            if before and (before.answer, open_note(before, vault)) == (reason, note):
                continue
            given_for = risk.risk.shown_as or audience
            answer = RiskAnswer(
                id=name_answer(review, given_for, one.risk),
                document=review.id,
                case=review.case,
                version=review.version,
                audience=given_for,
                risk=one.risk,
                kind=str(risk.risk.kind),
                answer=str(reason),
                sealed_note=sealed,
                answered_by=person,
                answered_at=clock.now(),
                passages=keys or None,
            )
            kept.append((answer, keys if before else risk.new.intersection(keys)))
    keep_answers(kept, uow)
    return len(kept)


def _log_confirmation(review: Review, risk: Risk, person: str, vault: Vault) -> None:
    facts: dict[str, str | int] = {
        "actor": person, "document": review.id, "item": risk.item, "page": risk.page,
        "risk": risk.id,
    }  # fmt: skip
    vault.log(LogEntry(f"page.{risk.id}.{_short(person)}", "page-confirmed", review.case, facts))


def as_looked_at(clearance: Clearance, uow: UnitOfWork) -> Review:
    """The review, if it is submitted and still as it was looked at; else Conflict."""
    review = uow.get(Review, clearance.document)
    if review.state is not ReviewState.SUBMITTED:
        raise Conflict("review-not-submitted", "This document is not waiting for approval.")
    if review.revision != clearance.revision:
        raise Conflict("review-changed", "The document has changed meanwhile. Look at it again.")
    return review


def require_clear(
    clearance: Clearance, audiences: Sequence[Audience], uow: UnitOfWork
) -> dict[str, str]:
    """The hash of the answers for each audience, when nothing is in the way of approval.

    Carried answers are stored as the document's own, so that whatever checks its copies finds them.
    Raises Conflict ``review-changed`` for an audience that was not looked at, ``near-copy-differs``
    while a near copy shows what is taken out here, ``risks-unanswered`` and ``pages-unseen``.
    """
    review = as_looked_at(clearance, uow)
    newly_asking = list_requesters(review.case, uow).intersection(audiences) - clearance.requesters
    if newly_asking or not set(map(str, audiences)) <= set(clearance.audiences):
        raise Conflict("review-changed", "Look at the document for each recipient first.")
    if clearance.clashes:
        raise Conflict(
            "near-copy-differs",
            "What is taken out of one copy of a text can be read in another. Decide both alike.",
            places=len(clearance.clashes),
        )
    risks, hashes = _add_answers(review, clearance.risks, uow), {}
    for audience in map(str, audiences):
        answers = [one.answers[audience] for one in risks if audience in one.answers]
        require_answered(clearance.risks_for(audience), [one.risk for one in answers])
        hashes[audience] = answers_hash(answers)
        keep_answers([(one, ()) for one in answers if one.carried_from], uow)
    if left := len(clearance.unseen):
        raise Conflict(
            "pages-unseen",
            "Look at every page before you approve. "
            f"{left} {'page has' if left == 1 else 'pages have'} not been shown to you yet.",
            pages=left,
        )
    return hashes


def answers_hash(answers: Iterable[RiskAnswer]) -> str:
    """One hash over what was answered, notes left out; empty when nothing was asked."""
    body = sorted([one.risk, one.kind, one.answer, one.answered_by] for one in answers)
    return hashlib.sha256(canonical({"answers": body})).hexdigest() if body else ""


def open_note(answer: RiskAnswer, vault: Vault) -> str:
    """What the approver wrote beside a reason."""
    if not answer.sealed_note:
        return ""
    return vault.open_value(answer.case, NOTE, answer.sealed_note).decode()


# --- near copies ----------------------------------------------------------------------------------
def _clashes(one: CaseFile, two: CaseFile, shelf: _Shelf) -> list[Clash]:
    return [
        Clash(
            category=seen.proposal.category,
            label=seen.proposal.label,
            hidden=_place(taken, seen.proposal.start, shelf),
            open=_place(other, seen.start, shelf),
            seen=seen.seen,
            words=_words(taken, seen.proposal, shelf),
        )
        for taken, other in ((one, two), (two, one))
        for seen in compute_once(
            _find_visible,
            shelf.reading(taken.item),
            make_compared(taken, shelf.reading(taken.item)),
            make_compared(other, shelf.reading(other.item)),
        )
    ]


def _find_visible(_reading: Reading, taken: Compared, other: Compared) -> list[Visible]:
    return visible_elsewhere(taken, other)


def _words(file: CaseFile, proposal: Proposal, shelf: _Shelf) -> str:
    return shelf.reading(file.item).text[proposal.start : proposal.end]


def _place(file: CaseFile, start: int, shelf: _Shelf) -> Place:
    pages = shelf.reading(file.item).pages
    page = next((one.number for one in pages if one.start <= start < one.end), 0)
    return Place(file.review.id, file.review.number, file.item.id, page)


_OPPOSITE = {
    ProposalState.ACCEPTED: ProposalState.REJECTED,
    ProposalState.REJECTED: ProposalState.ACCEPTED,
}


def _opposite(
    mine: Sequence[CaseFile], files: Sequence[CaseFile], uow: UnitOfWork
) -> dict[tuple[str, ProposalState], CaseFile]:
    """Where in other documents values of this one are decided the other way, by value and way."""
    own = {file.item.id for file in mine}
    others = {file.item.id: file for file in files if file.item.id not in own}
    found: dict[tuple[str, ProposalState], CaseFile] = {}
    decided = _load_decided(mine[0].review.case, uow) if mine else {}
    marks = {(one.fingerprint, one.state) for file in mine for one in file.proposals}
    for key in ((value, _OPPOSITE[state]) for value, state in marks if state in _OPPOSITE):
        if there := next((others[item] for item in decided.get(key, ()) if item in others), None):
            found[key] = there
    return found


def _load_decided(case: str, uow: UnitOfWork) -> Mapping[tuple[str, ProposalState], list[str]]:
    """By value and way, the files of a case in which it is decided so, in order of id."""

    def load(documents: Sequence[str]) -> dict[str, list[tuple[Any, ...]]]:
        rows, columns = defaultdict(list), ("document", "item", "fingerprint", "state")
        for row in uow.tally(Proposal, columns, document=documents, state=tuple(_OPPOSITE)):
            rows[row[0]].append(row[1:])
        return rows

    def join(
        rows: Mapping[str, list[tuple[Any, ...]]],
    ) -> dict[tuple[str, ProposalState], list[str]]:
        files: dict[tuple[str, ProposalState], list[str]] = {}
        for item, value, state in chain.from_iterable(rows.values()):
            files.setdefault((value, state), []).append(item)
        return {key: sorted(items) for key, items in files.items()}

    return derive_from_documents(case, uow, "decided", load, join)


def _two_ways(
    mine: Sequence[CaseFile], elsewhere: Mapping[tuple[str, ProposalState], CaseFile], shelf: _Shelf
) -> tuple[TwoWays, ...]:
    """Values decided one way in this document and the other way in another, one line each."""
    found: dict[tuple[str, ProposalState], TwoWays] = {}
    for file in mine:
        for proposal in file.proposals:
            key = (proposal.fingerprint, proposal.state)
            if proposal.state not in _OPPOSITE or key in found:
                continue
            there = elsewhere.get((proposal.fingerprint, _OPPOSITE[proposal.state]))
            if there is None:
                continue
            taken = proposal.state is ProposalState.ACCEPTED
            places = (_document(file), _document(there))
            found[key] = TwoWays(
                proposal.category,
                proposal.label,
                *(places if taken else places[::-1]),
                words=_words(file, proposal, shelf),
            )
    return tuple(found.values())


def _document(file: CaseFile) -> Place:
    return Place(file.review.id, file.review.number, file.item.id, 0)


def _short(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]
