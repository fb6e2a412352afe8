"""Loads the live copies that are due to be compared, and notes that one has been found in order."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents
from services.redaction.domain.copies.closing import (
    MAY_HAVE_LEFT,
    LiveCopy,
    Question,
    Registers,
    list_new_questions,
    shows_less_than_allowed,
)
from services.redaction.domain.copies.pausing import Pause, list_pausing_questions
from services.redaction.domain.recipients.relative_names import reads_name_only
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import Why
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    SHOWS_LESS,
    announce_submitted,
)
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.recipients.requesters import is_requester
from services.redaction.handlers.documents.register.stored_register import open_stored
from services.redaction.handlers.documents.second_reading.decision_hashes import is_as_approved
from services.redaction.handlers.documents.second_reading.reopenings import (
    find_reopening,
    list_reasons,
)
from services.redaction.handlers.rules.copies.records import open_case
from services.redaction.handlers.rules.copies.stamps import (
    has_same_labels,
    stamp_case,
    stamp_documents,
)
from services.redaction.handlers.rules.copies.today import CopyToday, DocumentToday, OpenedCase
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.copies.closing_reasons import ClosingReason
from shared.observe.changes import expecting_no_change
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_MOST_READINGS = 4
"""How often a case is looked at ahead of a change. Each time only what has changed is read."""


@dataclass(frozen=True, slots=True)
class DueCopy:
    """A live edition, beside today's rules."""

    edition: Edition
    copy: LiveCopy
    record: ApprovedCopy | None
    """Its record as it is to be stored if it stays open. None if it cannot be compared in full."""
    had_open_questions: bool
    stored: ApprovedCopy | None = None
    """Its record as it was found."""


ReadAhead = Mapping[str, DueCopy]
"""Copies that were loaded beside a register or labels before those were saved, by edition."""


def list_due_copies(
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    vault: Vault | None,
    *,
    held_to_register: Collection[str] = (),
    ahead: ReadAhead | None = None,
) -> list[DueCopy]:
    """Return the live copies that must be compared with today's rules.

    They are those of these documents whose state has changed since the last comparison, and every
    copy of the case if a label has. A new register alone makes only the copies of the documents
    ``held_to_register`` due, so that no other change pays for it.

    A document is not opened if all its due copies were read ``ahead``, and nothing changed since.
    """
    if not uow.count(Edition, case=case, state=LIVE):
        return []
    case_record = uow.get(CaseRegister, case)
    documents = {*documents, *held_to_register}
    if vault:
        documents |= _list_behind_labels(case_record, uow)
    live = uow.tally(Edition, ("id", "document"), document=sorted(documents), state=LIVE)
    if not live:
        return []

    stamps = stamp_documents(case, {document for _, document in live}, uow)
    # An answer changes no stamp, so a copy with an open question is always compared.
    up_to_date = _find_up_to_date(case_record, stamps, set(held_to_register), uow)
    settled = {edition for edition, open_questions in up_to_date.items() if not open_questions}
    due_ids = [edition for edition, _ in live if edition not in settled]
    editions = uow.find(Edition, id=due_ids, order_by="approved_at")
    return _Loader(case_record, uow, vault).load_all(editions, stamps, ahead or {})


def list_pausing_places(
    document: str, audience: Audience, uow: UnitOfWork, vault: Vault
) -> dict[str, list[tuple[int, int]]]:
    """Return, by file, the places of the words for which somebody's copies are paused."""
    editions = uow.find(Edition, document=document, audience=str(audience), state=LIVE)
    paused = uow.tally(ApprovedCopy, ("id",), document=document, pause=Pause.QUESTION.value)
    editions = [edition for edition in editions if (edition.id,) in paused]
    if not editions:
        return {}
    review = uow.get(Review, document)
    loader = _Loader(uow.get(CaseRegister, review.case), uow, vault)
    places = defaultdict[str, list[tuple[int, int]]](list)
    for due in loader.load(review, editions, stamp=""):
        for question in list_pausing_questions(due.copy):
            places[due.edition.item] += question.keys
    return places


def read_until_settled(
    read_once: Callable[[ReadAhead, UnitOfWork], ReadAhead], units: UnitOfWorkFactory
) -> ReadAhead:
    """Read copies without the write lock, and look again until none has changed meanwhile."""
    known: ReadAhead = {}
    for _ in range(_MOST_READINGS):
        with expecting_no_change("redaction"), units() as reader:
            read = read_once(known, reader)
        if all(copy is known.get(edition) for edition, copy in read.items()):
            return read
        known = read
    return known


def read_copies_ahead(
    case_record: CaseRegister,
    case: OpenedCase,
    known: ReadAhead,
    uow: UnitOfWork,
    documents: Collection[str] | None = None,
) -> ReadAhead:
    """Return a case's live copies beside a register or labels that are not saved yet.

    ``case_record`` and ``case`` are as they will be then. What is ``known`` is not read again,
    unless it has changed. With ``documents``, only their copies are read. Nothing is written.
    """
    editions = uow.find(Edition, case=case_record.id, state=LIVE, order_by="approved_at")
    if documents is not None:
        editions = [edition for edition in editions if edition.document in documents]
    stamps = stamp_documents(case_record.id, {edition.document for edition in editions}, uow)
    copies = _Loader(case_record, uow, case.vault, case).load_all(editions, stamps, known)
    return {due.edition.id: due for due in copies}


def carry_stamps(
    ahead: ReadAhead, before: Mapping[str, str], after: Mapping[str, str]
) -> ReadAhead:
    """Return the copies with the stamps ``after`` a write that changed nothing in any copy.

    One that was out of date ``before`` that write keeps its stamp, and so is read again.
    """
    carried = dict(ahead)
    for edition, due in ahead.items():
        document = due.edition.document
        if due.record and document in after and due.record.document_stamp == before[document]:
            record = replace(due.record, document_stamp=after[document])
            carried[edition] = replace(due, record=record)
    return carried


def _list_behind_labels(case_record: CaseRegister, uow: UnitOfWork) -> set[str]:
    """Return the documents with a copy that was compared with older labels."""
    stamps = uow.tally(ApprovedCopy, ("case_stamp",), case=case_record.id)
    older = [stamp for (stamp,) in stamps if not has_same_labels(stamp, case_record)]
    if not older:
        return set()
    behind = uow.tally(ApprovedCopy, ("document",), case=case_record.id, case_stamp=older)
    return {document for (document,) in behind}


def _find_up_to_date(
    case_record: CaseRegister,
    stamps: dict[str, str],
    held_to_register: Collection[str],
    uow: UnitOfWork,
) -> dict[str, tuple[str, ...]]:
    """Return the ids of the editions for which nothing has changed, with their open questions."""
    columns = ("id", "document", "case_stamp", "document_stamp", "open_questions")
    compared = uow.tally(ApprovedCopy, columns, document=sorted(stamps))
    # A case has many copies but few stamps, and this runs after every change.
    case_stamps = {case_stamp for _, _, case_stamp, _, _ in compared}
    with_same_labels = {stamp for stamp in case_stamps if has_same_labels(stamp, case_record)}
    newest = stamp_case(case_record)

    up_to_date = {}
    for edition, document, case_stamp, document_stamp, open_questions in compared:
        if document_stamp != stamps[document] or case_stamp not in with_same_labels:
            continue
        if document in held_to_register and case_stamp != newest:
            continue
        up_to_date[edition] = open_questions
    return up_to_date


def list_changed_documents(case: str, among: Collection[str] | None, uow: UnitOfWork) -> set[str]:
    """Return the documents with a live copy for which something changed since it was compared.

    That may be only the register.
    """
    if among is None:
        live = uow.tally(Edition, ("id", "document"), case=case, state=LIVE)
    else:
        live = uow.tally(Edition, ("id", "document"), document=sorted(among), state=LIVE)
    if not live:
        return set()
    documents = {document for _, document in live}
    stamps = stamp_documents(case, documents, uow)
    up_to_date = _find_up_to_date(uow.get(CaseRegister, case), stamps, documents, uow)
    return {document for edition, document in live if edition not in up_to_date}


class _Loader:
    """Opens a case's register once for all its copies, and only if one is due."""

    def __init__(
        self,
        case_record: CaseRegister,
        uow: UnitOfWork,
        vault: Vault | None,
        unsaved_case: OpenedCase | None = None,
    ) -> None:
        self._case_record = case_record
        self._uow = uow
        self._vault = vault
        self._unsaved_case = unsaved_case
        self._earlier_registers: dict[int, Register] = {}

    @cached_property
    def _case(self) -> OpenedCase | None:
        return self._unsaved_case or open_case(self._case_record, self._vault)

    def load_all(
        self, editions: Sequence[Edition], stamps: Mapping[str, str], ahead: ReadAhead
    ) -> list[DueCopy]:
        """Return these editions, document by document. What was read ahead is used if it holds."""
        by_document = defaultdict(list)
        for edition in editions:
            by_document[edition.document].append(edition)
        read_ids = [edition.id for edition in editions if edition.id in ahead]
        stored = {record.id: record for record in self._uow.find(ApprovedCopy, id=read_ids)}

        due: list[DueCopy] = []
        for document, own_editions in by_document.items():
            stamp = stamps[document]
            is_unchanged = all(
                self._still_holds(ahead.get(edition.id), edition, stored.get(edition.id), stamp)
                for edition in own_editions
            )
            if is_unchanged:
                due += [ahead[edition.id] for edition in own_editions]
            else:
                due += self.load(self._uow.get(Review, document), own_editions, stamp)
        return due

    def _still_holds(
        self, read: DueCopy | None, edition: Edition, stored: ApprovedCopy | None, stamp: str
    ) -> bool:
        """Return whether a copy that was read ahead is what loading it now would give."""
        if read is None or read.record is None:
            return False  # It was approved since.
        if read.edition != edition or read.stored != stored:
            return False  # It was built since, or compared for another change.
        return (
            # The name of a register's object has its version, and a hash of its content.
            read.record.register_object == self._case_record.object
            and read.record.case_stamp == stamp_case(self._case_record)
            and read.record.document_stamp == stamp
        )

    def load(self, review: Review, editions: Sequence[Edition], stamp: str) -> Iterator[DueCopy]:
        """Yield these editions of one document."""
        document = DocumentToday(review, self._case, self._uow)
        records = {edition.id: self._uow.get(ApprovedCopy, edition.id) for edition in editions}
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
                if renewed:
                    renewed = replace(renewed, pause=self._find_pause(record, review, copy, today))
                yield DueCopy(edition, copy, renewed, bool(record.open_questions), record)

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

    def _find_pause(
        self, record: ApprovedCopy, review: Review, copy: LiveCopy, today: CopyToday
    ) -> str | None:
        if today.has_unasked:
            return Pause.UNASKED
        if not today.has_text:
            # Nothing can be asked or searched, so only a question that was open already holds.
            return Pause.QUESTION if record.pause == Pause.QUESTION else None
        if self._awaits_rereading(review) and record.pause:
            return record.pause
        return Pause.QUESTION if list_pausing_questions(copy) else None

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
    was_paused = bool(due.stored and due.stored.pause)
    if bool(record.pause) != was_paused:
        announce_pause(due.edition, uow, is_paused=not was_paused)
    has_open_questions = bool(record.open_questions)
    if due.edition.state is EditionState.PROVED and has_open_questions != due.had_open_questions:
        announce_questioned(due.edition, uow, is_open=has_open_questions)
    if due.copy.is_register_new and shows_less_than_allowed(due.copy):
        _note_shows_less(due, uow)


def announce_pause(edition: Edition, uow: UnitOfWork, *, is_paused: bool) -> None:
    """Tell storage and intake that a copy is paused, or is so no longer. It may be unbuilt yet."""
    body = {
        "edition": edition.id,
        "document": edition.document,
        "audience": edition.audience,
        "paused": is_paused,
    }
    uow.emit("edition.paused", case=edition.case, aggregate=edition.document, body=body)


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
