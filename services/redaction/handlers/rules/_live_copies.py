"""Loads the live copies that are due to be compared, and notes that one has been found in order."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.redaction.domain._approved_copies import ApprovedCopy, CopyContents
from services.redaction.domain._copy_comparison import (
    MAY_HAVE_LEFT,
    LiveCopy,
    Question,
    Registers,
    list_new_questions,
    shows_less_than_allowed,
)
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Review,
    ReviewState,
)
from services.redaction.domain.register import Register
from services.redaction.domain.relative_names import reads_name_only
from services.redaction.domain.second_reading import Why
from services.redaction.handlers.documents._record_dates import apply_to_file
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.decision_hashes import is_as_approved
from services.redaction.handlers.documents.reopenings import find_reopening, list_reasons
from services.redaction.handlers.documents.requesters import is_requester
from services.redaction.handlers.documents.stored_register import open_stored
from services.redaction.handlers.documents.withdrawals import LIVE, SHOWS_LESS, announce_submitted
from services.redaction.handlers.rules._copies_today import CopyToday, DocumentToday, OpenedCase
from services.redaction.handlers.rules._copy_records import describe_older_copy, open_case
from services.redaction.handlers.rules._copy_stamps import stamp_case, stamp_documents
from shared.domain._closing_reasons import ClosingReason
from shared.domain.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.version import __version__


@dataclass(frozen=True, slots=True)
class DueCopy:
    """A live edition, beside today's rules."""

    edition: Edition
    copy: LiveCopy
    record: ApprovedCopy | None
    """Its record as it is to be stored if it stays open. None if it cannot be compared in full."""
    had_open_questions: bool


def list_due_copies(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault | None
) -> list[DueCopy]:
    """Return the live copies that must be compared with today's rules.

    They are those of these documents whose state has changed since the last comparison, and every
    copy of the case if its register or a label has.
    """
    if not uow.count(Edition, case=case, state=LIVE):
        return []
    case_record = uow.get(CaseRegister, case)
    if vault:
        documents = {*documents, *_list_behind_case(case_record, uow)}
    live = uow.tally(Edition, ("id", "document"), document=sorted(documents), state=LIVE)
    if not live:
        return []

    stamps = stamp_documents(case, {document for _, document in live}, uow)
    # An answer changes no stamp, so a copy with an open question is always compared.
    up_to_date = _find_up_to_date(case_record, stamps, uow)
    settled = {edition for edition, open_questions in up_to_date.items() if not open_questions}
    due_ids = [edition for edition, _ in live if edition not in settled]
    by_document = defaultdict(list)
    for edition in uow.find(Edition, id=due_ids, order_by="approved_at"):
        by_document[edition.document].append(edition)

    loader = _Loader(case_record, uow, vault)
    due: list[DueCopy] = []
    for document, editions in by_document.items():
        due += loader.load(uow.get(Review, document), editions, stamps[document])
    return due


def _list_behind_case(case_record: CaseRegister, uow: UnitOfWork) -> set[str]:
    """Return the documents with a copy that was compared with an older register or older labels."""
    stamps = uow.tally(ApprovedCopy, ("case_stamp",), case=case_record.id, release=__version__)
    older = [stamp for (stamp,) in stamps if stamp != stamp_case(case_record)]
    if not older:
        return set()
    behind = uow.tally(ApprovedCopy, ("document",), case=case_record.id, case_stamp=older)
    return {document for (document,) in behind}


def _find_up_to_date(
    case_record: CaseRegister, stamps: dict[str, str], uow: UnitOfWork
) -> dict[str, tuple[str, ...]]:
    """Return the ids of the editions for which nothing has changed, with their open questions."""
    columns = ("id", "document", "document_stamp", "open_questions")
    compared = uow.tally(
        ApprovedCopy, columns, document=sorted(stamps), case_stamp=stamp_case(case_record)
    )
    return {
        edition: open_questions
        for edition, document, stamp, open_questions in compared
        if stamp == stamps[document]
    }


def list_changed_documents(case: str, among: Collection[str] | None, uow: UnitOfWork) -> set[str]:
    """Return the documents with a live copy for which something changed since it was compared."""
    if among is None:
        live = uow.tally(Edition, ("id", "document"), case=case, state=LIVE)
    else:
        live = uow.tally(Edition, ("id", "document"), document=sorted(among), state=LIVE)
    if not live:
        return set()
    stamps = stamp_documents(case, {document for _, document in live}, uow)
    up_to_date = _find_up_to_date(uow.get(CaseRegister, case), stamps, uow)
    return {document for edition, document in live if edition not in up_to_date}


class _Loader:
    """Opens a case's register once for all its copies, and only if one is due."""

    def __init__(self, case_record: CaseRegister, uow: UnitOfWork, vault: Vault | None) -> None:
        self._case_record = case_record
        self._uow = uow
        self._vault = vault
        self._earlier_registers: dict[int, Register] = {}

    @cached_property
    def _case(self) -> OpenedCase | None:
        return open_case(self._case_record, self._vault)

    def load(self, review: Review, editions: Sequence[Edition], stamp: str) -> Iterator[DueCopy]:
        """Yield these editions of one document."""
        document = DocumentToday(review, self._case, self._uow)
        records = {edition.id: self._load_record(edition) for edition in editions}
        reasons = list_reasons(find_reopening(review, self._uow))
        needs_page_check = any(why is Why.REPEATED_PAGE for why, _ in reasons)

        by_item = defaultdict(list)
        for edition in editions:
            by_item[edition.item].append(edition)
        for item_id, own_editions in by_item.items():
            readers = {
                Audience.parse(edition.audience): records[edition.id].for_requester
                for edition in own_editions
            }
            item = self._uow.get(Item, item_id)
            copies = document.describe(item, readers)
            for edition in own_editions:
                audience = Audience.parse(edition.audience)
                record = records[edition.id]
                today = copies[audience]
                copy = LiveCopy(
                    audience=audience,
                    approved=CopyContents.from_bytes(record.contents),
                    today=today.contents,
                    questions=self._list_reliable_questions(review, today),
                    unchosen=today.unchosen,
                    undecided=today.undecided,
                    registers=self._open_registers(record, item),
                    is_register_new=record.read_with != self._case_record.version,
                    is_read_again=edition.version != review.version,
                    needs_page_check=needs_page_check,
                    lifted=document.list_lifted(audience),
                    failed_check=ClosingReason(record.failed_check)
                    if record.failed_check
                    else None,
                    cannot_be_built=self._cannot_be_built(edition, review),
                    twins=document.list_twins(),
                    is_given_answer=self._is_given_answer(edition, record),
                )
                renewed = self._renew(record, review, copy, today, stamp)
                yield DueCopy(edition, copy, renewed, bool(record.open_questions))

    def _load_record(self, edition: Edition) -> ApprovedCopy:
        for record in self._uow.find(ApprovedCopy, id=edition.id):
            return record
        # An earlier release approved it, and a caller without the vault could not record it.
        return describe_older_copy(edition, self._case_record, self._case, self._uow)

    def _awaits_rereading(self, review: Review) -> bool:
        """Return whether its marks are those of an older register, so that questions would mislead.

        A worker reads the document again at once, and compares its copies then.
        """
        return review.register_version != self._case_record.version

    def _list_reliable_questions(self, review: Review, today: CopyToday) -> list[Question]:
        if not self._awaits_rereading(review):
            return today.questions
        # What was taken back is found by its words, so it need not wait for new marks.
        return [question for question in today.questions if question.is_taken_back]

    def _is_given_answer(self, edition: Edition, record: ApprovedCopy) -> bool:
        return record.for_requester and not is_requester(edition.case, edition.audience, self._uow)

    def _cannot_be_built(self, edition: Edition, review: Review) -> bool:
        if edition.state is not EditionState.APPROVED or review.state is not ReviewState.SUBMITTED:
            return False
        return not is_as_approved(edition, self._uow)

    def _open_registers(self, record: ApprovedCopy, item: Item) -> Registers | None:
        """Return the two registers as they apply to the copy's file."""
        case = self._case
        if case is None:
            return None
        version = record.register_version
        now = apply_to_file(case.register, item, self._uow)
        if version == case.register_version:
            return Registers(now, now)
        if version not in self._earlier_registers:
            earlier = replace(self._case_record, version=version, object=record.register_object)
            self._earlier_registers[version] = open_stored(earlier, case.vault, SEARCHER).register
        return Registers(apply_to_file(self._earlier_registers[version], item, self._uow), now)

    def _renew(
        self, record: ApprovedCopy, review: Review, copy: LiveCopy, today: CopyToday, stamp: str
    ) -> ApprovedCopy | None:
        if self._case is None:
            return None  # It stays due, for the next caller who has the vault.
        open_questions = record.open_questions
        if today.has_text and not self._awaits_rereading(review):
            new_questions = list_new_questions(copy)
            unanswered = [question.id for question in new_questions if not question.is_answered]
            open_questions = tuple(sorted(unanswered))
        case_record = self._case_record
        return replace(
            record,
            register_version=case_record.version,
            register_object=case_record.object,
            # A document whose source is destroyed is never read again.
            read_with=review.register_version if today.has_text else case_record.version,
            case_stamp=stamp_case(case_record),
            document_stamp=stamp,
            open_questions=open_questions,
        )


def leave_open(due: DueCopy, uow: UnitOfWork) -> None:
    """Note that a copy was compared and stays open, and tell those who have something to do."""
    record = due.record
    if record is None or not uow.count(ApprovedCopy, id=record.id):
        return  # It went with a picture in it, or the vault was not there.
    uow.save(record)
    has_open_questions = bool(record.open_questions)
    if due.edition.state is EditionState.PROVED and has_open_questions != due.had_open_questions:
        announce_questioned(due.edition, uow, is_open=has_open_questions)
    if due.copy.is_register_new and shows_less_than_allowed(due.copy):
        _note_shows_less(due, uow)


def announce_questioned(edition: Edition, uow: UnitOfWork, *, is_open: bool) -> None:
    """Tell intake that a copy which may have left Lockgate has an open question, or none now.

    A relative's copy stays open with a question only if it answered a subject access request.
    """
    if Audience.parse(edition.audience).kind not in {*MAY_HAVE_LEFT, AudienceKind.FAMILY}:
        return
    body = {
        "edition": edition.id,
        "document": edition.document,
        "audience": edition.audience,
        "open": is_open,
    }
    uow.emit("edition.questioned", case=edition.case, aggregate=edition.document, body=body)


def _note_shows_less(due: DueCopy, uow: UnitOfWork) -> None:
    """Have the next approval make a new copy, since the register lets its recipient read more."""
    edition = due.edition
    if edition.state is not EditionState.PROVED or edition.reason == SHOWS_LESS:
        return
    uow.save(replace(edition, reason=SHOWS_LESS))
    assert due.copy.registers is not None
    # A relative who is to read somebody's name should not have to ask for it.
    entries = due.copy.registers.now.entries
    if any(reads_name_only(entry, due.copy.audience) for entry in entries):
        review = uow.get(Review, edition.document)
        if review.state is ReviewState.SUBMITTED:
            announce_submitted(review, uow)
