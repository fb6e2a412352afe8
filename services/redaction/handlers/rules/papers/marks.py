"""Gives each mark of an open paper the state that follows from today's case.

Nothing in the partnership's own papers starts as changed. A mark that needs a person is open, and
any other is kept. No decision for the whole case changes a paper that nobody has a copy of.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from itertools import batched

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import is_kept_by_rule, span_of
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.date_marks import is_ordinary_date, select_as_written
from services.redaction.domain.papers.days import name_key_day
from services.redaction.domain.papers.publications import Opening, Paper
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import EditionKind, Reading
from services.redaction.domain.recipients.policy import Treatment, may_stay, treatment
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_SENDER, Category
from services.redaction.editions.pages.closing_pages import list_beyond_pages
from services.redaction.editions.papers.outline import make_outline
from services.redaction.engine.papers.lines import DATES, HiddenName, PaperFile
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.authorship import addressee_of
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.recipients.choices import PROFESSIONALS, CaseRecipients
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import current_items, open_reading
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_rules import OF_WORK, CaseRules
from services.redaction.handlers.rules.papers.record_names import select_named_in_records
from services.redaction.handlers.rules.secret_questions import load_file_secrets
from shared.domain.calendar import local_date
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import IMPROVEMENTS, REPORT
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.web.titles import titles_of

_FINGERPRINTS_PER_QUERY = 500


def list_possible_readers(review: Review, uow: UnitOfWork) -> list[Audience]:
    """Return readers who, between them, are spared all that a paper's recipients may be."""
    if addressee := addressee_of(review.id, uow):
        return [Audience.parse(addressee)]
    kinds = [AudienceKind.PARTNER, AudienceKind.FAMILY]
    if titles_of([review.id], uow)[review.id].purpose in {"", REPORT, IMPROVEMENTS}:
        kinds.append(AudienceKind.PUBLIC)
    return [Audience(kind) for kind in kinds]


def _list_readers_of_dates(review: Review, uow: UnitOfWork) -> list[Audience]:
    """Return those who are to get a paper, and the public if it could be published."""
    recipients = CaseRecipients(review.case, uow, document=review.id)
    readers = set(recipients.list_chosen(review) or PROFESSIONALS)
    if recipients.is_offered(review.id, AudienceKind.PUBLIC):
        readers.add(AudienceKind.PUBLIC)
    return [Audience.parse(reader) for reader in sorted(readers)]


def load_paper_file(
    review: Review, item: Item, text: str, register: Register, uow: UnitOfWork, vault: Vault
) -> PaperFile:
    """Return a file of a paper, with what the case knows of its marks today."""
    marks = find_proposals(item, uow)
    secrets = load_file_secrets(item, text, register, join_transaction(uow), vault)
    readers = list_possible_readers(review, uow)
    hidden: list[tuple[int, int]] = []
    of_professionals: list[tuple[int, int]] = []
    for taken, places in secrets.words.items():
        if secrets.rules and any(secrets.rules.is_hidden(taken, reader) for reader in readers):
            hidden += places
            of_professionals += places if taken.like.category in OF_WORK else []
    rules = secrets.rules or CaseRules(review.case, join_transaction(uow), vault, register)
    return PaperFile(
        text=text,
        marks=marks,
        register=register,
        hidden=Covered(hidden),
        of_professionals=Covered(of_professionals),
        in_records=list_in_records(review, text, marks, uow, vault),
        hidden_names=list_hidden_names(rules, readers),
    )


def find_deadlines(
    review: Review, item: Item, text: str, register: Register, uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Return the ids of the marks in a file of a paper that may be deadlines."""
    file = load_paper_file(review, item, text, apply_to_file(register, item, uow), uow, vault)
    handed_in = local_date(review.received_at)
    return {mark.id for mark in file.marks if file.may_be_deadline(mark, handed_in)}


def list_hidden_names(rules: CaseRules, readers: Sequence[Audience]) -> set[HiddenName]:
    """Return the names that the whole case hides from one of these readers."""
    names = set()
    for taken in rules.words.binding:
        is_hidden = any(rules.is_hidden(taken, reader) for reader in readers)
        if taken.like.category in NAMED and is_hidden:
            names.add(HiddenName(taken.words, taken.like.category in OF_WORK))
    for entry in rules.register.entries:
        may_be_read = all(may_stay(entry, Category.PERSON, reader) for reader in readers)
        # The register's own search finds each part of a person's name.
        if entry.kind != "person" and not may_be_read:
            names.update(HiddenName(name, may_be_professionals=False) for name in entry.names)
    return names


def list_in_records(
    review: Review, text: str, marks: Sequence[Proposal], uow: UnitOfWork, vault: Vault
) -> set[str]:
    """Return the fingerprints of those marks whose words, or whose person, a record holds."""
    names = {mark: text[mark.start : mark.end] for mark in marks if mark.category in PEOPLE}
    named = select_named_in_records(set(names.values()), review.case, uow, vault)
    in_records = {mark.fingerprint for mark, name in names.items() if name in named}

    papers = {key for (key,) in uow.tally(Review, ("id",), case=review.case, agency=PARTNERSHIP)}
    fingerprints = sorted({mark.fingerprint for mark in marks if mark.category not in DATES})
    for batch in batched(fingerprints, _FINGERPRINTS_PER_QUERY, strict=False):
        found = uow.tally(
            Proposal, ("fingerprint", "document"), case=review.case, fingerprint=batch
        )
        in_records |= {fingerprint for fingerprint, document in found if document not in papers}
    return in_records


def find_printed(reading: Reading) -> Covered:
    """Return what a publication prints of a file: no comments, hidden text or running headers."""
    if reading.edition is not EditionKind.TEXT or reading.file_type not in {"docx", "pdf", "txt"}:
        return Covered(Covered(list_beyond_pages(reading)).list_gaps(0, len(reading.text)))
    blocks = make_outline(reading, Paper(Opening.LETTER, ""), ()).blocks
    return Covered((block.start, block.end) for block, _ in blocks)


def settle_papers(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Set the marks that no person decided, in the open papers among these. Return the changed."""
    changed = []
    for review in uow.find(Review, case=case, agency=PARTNERSHIP, state=ReviewState.PROPOSED):
        if review.id not in documents:
            continue
        register = open_register(uow.get(CaseRegister, case), vault, SEARCHER).register
        for item in current_items(review, uow):
            if item.state == "read":
                with pass_over(item):
                    changed += _settle_file(review, item, register, uow, vault)
    for mark in changed:
        uow.save(mark)
    return changed


def _settle_file(
    review: Review, item: Item, register: Register, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    if not is_paper_file(item, uow):
        # It may have been taken for a paper until intake said what it is.
        return [_reopen(mark) for mark in find_proposals(item, uow) if is_kept_by_rule(mark)]
    reading = open_reading(item, vault, SEARCHER)
    register = apply_to_file(register, item, uow)
    file = load_paper_file(review, item, reading.text, register, uow, vault)
    as_written = None
    if register.exact_dates_for:
        readers = _list_readers_of_dates(review, uow)
        as_written = select_as_written(reading.text, file.marks, readers, register)
    rules = _StartingStates(
        review=review,
        file=file,
        printed=find_printed(reading),
        readers=list_possible_readers(review, uow),
        was_approved=bool(uow.count(Edition, item=item.id)),
        has_copies=bool(uow.count(Edition, item=item.id, state=LIVE)),
        as_written=as_written,
    )
    settled = [(mark, rules.settle(mark)) for mark in rules.file.marks]
    return [
        new for old, new in settled if (new.state, new.decided_by) != (old.state, old.decided_by)
    ]


def _reopen(mark: Proposal) -> Proposal:
    return replace(mark, state=ProposalState.OPEN, decided_by="", decided_at=None)


@dataclass(frozen=True, slots=True)
class _StartingStates:
    """What the state of a mark follows from, in one file."""

    review: Review
    file: PaperFile
    printed: Covered
    readers: Sequence[Audience]
    was_approved: bool
    has_copies: bool
    as_written: Collection[str] | None
    """In a case with exact dates, the ids of the dates that change no recipient's copy."""

    def settle(self, mark: Proposal) -> Proposal:
        """Return a mark in the state that it should have."""
        is_decided = mark.decided_by not in {"", FOR_CASE}
        is_out = mark.state is ProposalState.ACCEPTED
        if is_decided:
            return _reopen(mark) if not is_out and self._is_key_day(mark) else mark
        # A date that nobody was asked about is asked about for a recipient who was added since.
        follows_recipients = self.as_written is not None and is_ordinary_date(mark)
        if mark.detector == BY_SENDER or (is_out and self.was_approved and not follows_recipients):
            return mark

        # Dated as the paper is, so that any later decision for the case overrules it.
        since = self.review.received_at
        if self.file.find_need(mark) is None:
            return replace(mark, state=ProposalState.REJECTED, decided_by="", decided_at=since)
        # An open mark would not close a copy that shows words which the case has come to hide.
        is_hidden = not follows_recipients and self.file.hidden.touches(mark.start, mark.end)
        if (self.has_copies and is_hidden) or not self._changes_a_copy(mark):
            return replace(
                mark, state=ProposalState.ACCEPTED, decided_by=FOR_CASE, decided_at=since
            )
        return mark if mark.state is ProposalState.OPEN else _reopen(mark)

    def _is_key_day(self, mark: Proposal) -> bool:
        words = self.file.text[mark.start : mark.end]
        return mark.category in DATES and bool(name_key_day(words, self.file.register))

    def _changes_a_copy(self, mark: Proposal) -> bool:
        """Return False for a relative's own name in her letter, or a name in a comment."""
        if not self.printed.touches(mark.start, mark.end):
            return False
        if self.as_written is not None and is_ordinary_date(mark):
            return mark.id not in self.as_written
        span, register = span_of(mark), self.file.register
        words = self.file.text[mark.start : mark.end]
        return any(
            treatment(span, reader, register, words) is not Treatment.KEEP
            for reader in self.readers
        )
