"""What a second reader must see before a document goes out, and what they answered.

``look`` makes three lists from the documents as they are now:

- *Residual risks* are questions about what stays visible in a recipient's copy, and about pages
  that only a person can read. Each needs an answer, which also holds for copies of its passage.
- *Clashes* are values that are taken out here and can be read in a near copy of the same text, or
  the other way round. They block approval.
- *Two ways* are values that are taken out of one document and kept in another.

Making the lists opens readings, so it is done before the transaction that approves.
``answer_risks`` and ``require_clear`` refuse lists that were made from an older state.
"""

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.marks.decisions import is_unasked, require_other_person, span_of
from services.redaction.domain.marks.unasked import changes_a_copy
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    RiskAnswer,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.copy_confirmations import is_read_as_copy
from services.redaction.domain.second_reading.residual import (
    DOUBTS,
    Answer,
    Risk,
    RiskKind,
    answer_of,
    asked,
    require_answered,
)
from services.redaction.domain.withholding.withheld import is_everything
from services.redaction.handlers.approving.approved_selections import load_selections
from services.redaction.handlers.approving.needless_marks import (
    list_needless_marks,
    load_record_recipients,
)
from services.redaction.handlers.approving.questions.asked_risks import (
    AskedRisk,
    WordQuestions,
    add_answers,
)
from services.redaction.handlers.approving.questions.disagreements import (
    Clash,
    Decision,
    TwoWays,
    find_opposite_decisions,
    list_clashes,
    list_two_ways,
)
from services.redaction.handlers.approving.questions.near_copies import CaseFile, find_near_copies
from services.redaction.handlers.approving.questions.opened_readings import OpenedReadings
from services.redaction.handlers.approving.questions.page_questions import (
    ask_about_pages,
    list_pages_to_confirm,
)
from services.redaction.handlers.approving.questions.passage_answers import (
    keep_answers,
    name_answer,
)
from services.redaction.handlers.approving.questions.second_views import list_unseen
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import list_files_with_reviews
from services.redaction.handlers.documents.recipients.record_dates import apply_to_records
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import (
    current_items,
    document_authors,
    name_documents,
)
from services.redaction.handlers.documents.selections import DocumentOmissions, open_to_compare
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.rules.case_rules import KeptMarks, load_kept_marks
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.catching_up import catch_up_to_send
from services.redaction.handlers.rules.found_names import list_late_names
from services.redaction.handlers.rules.reconciling import compare_copies
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.contracts.envelope import canonical
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, Vault

NOTE = "redaction-risk-note"
MAX_NOTE = 500
_CONFIRM = "Look at this page as the recipient will get it, then answer page-confirmed."


@dataclass(frozen=True, slots=True)
class Clearance:
    """Everything to be seen before approval, as of one state of the document."""

    document: str
    revision: int
    audiences: tuple[str, ...]
    risks: tuple[AskedRisk, ...]
    clashes: tuple[Clash, ...]
    two_ways: tuple[TwoWays, ...]
    requesters: frozenset[Audience] = frozenset()
    unseen: tuple[tuple[str, int], ...] = ()
    """The files and pages that a second reader is yet to be shown, if they were looked for."""
    selections: Mapping[Audience, Selection] = field(default_factory=dict)
    """For a record, the selection of each relative among the audiences."""
    unasked: tuple[Proposal, ...] = ()
    """The marks that one of the audiences loses, and about which no officer was asked."""
    given_inner_records: tuple[Audience, ...] = ()
    """For a paper, the relatives from whom a record that is inside it is not withheld."""

    def risks_for(self, audience: str) -> list[str]:
        """Return the ids of the risks in one audience's copy."""
        return [question.risk.id for question in self.risks if audience in question.audiences]


@dataclass(frozen=True, slots=True)
class _DocumentState:
    """All that the database says about a document, read in one transaction."""

    review: Review
    files: Sequence[CaseFile]
    """Its readable files, with their marks."""
    omissions: DocumentOmissions
    selections: Mapping[Audience, Selection]
    near_copies: Sequence[tuple[CaseFile, CaseFile]]
    needless: set[str]
    """The ids of the open marks of the near copies that need no decision."""
    opposed: Mapping[Decision, CaseFile]
    register_record: CaseRegister
    requesters: frozenset[Audience]
    late_names: Sequence[Risk]
    case_has_secrets: bool
    agreed_keeps: KeptMarks
    pages_to_confirm: Mapping[Item, dict[int, RiskKind]]
    page_answers: Sequence[RiskAnswer]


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
    """Return the three lists for a document and the audiences that it may go to.

    ``with_pages`` also lists the pages that no second reader has been shown.
    """
    with units() as uow:
        case = uow.get(Review, document).case
    catch_up_to_send(case, document, units, vault)
    readings = OpenedReadings(vault, actor)
    with units() as uow:
        state = _load_state(document, audiences, readings, uow, vault)

    word_risks = _ask_about_words(state, audiences, register, readings, units)
    page_risks = _ask_about_pages(state, audiences, readings, units)

    readings_to_show = {}
    # For relatives and the public she reads their copies, and need not see the rest of the source.
    needs_source = not all(is_read_as_copy(audience, is_paper=False) for audience in audiences)
    if with_pages and (not audiences or needs_source):
        readings_to_show = {file.item: readings.open(file.item) for file in state.files}
    unseen: tuple[tuple[str, int], ...] = ()
    with units() as uow:
        risks = add_answers(state.review, [*page_risks, *word_risks], uow)
        if readings_to_show:
            unseen = list_unseen(state.review, readings_to_show, uow)

    return Clearance(
        document=document,
        revision=state.review.revision,
        audiences=tuple(map(str, audiences)),
        risks=risks,
        clashes=list_clashes(state.near_copies, readings, state.needless),
        two_ways=list_two_ways(state.files, state.opposed, readings),
        requesters=state.requesters,
        unseen=unseen,
        selections=state.selections,
        unasked=_list_unasked(state, audiences, readings),
        given_inner_records=_list_given_inner_records(state, audiences, readings),
    )


def _list_given_inner_records(
    state: _DocumentState, audiences: Sequence[Audience], readings: OpenedReadings
) -> tuple[Audience, ...]:
    """Return the relatives who would get anything of a record that is inside a paper."""
    omissions = state.omissions
    relatives = [audience for audience in audiences if audience.kind is AudienceKind.FAMILY]
    records = [file.item for file in state.files if omissions.is_record(file.item)]
    if not (omissions.is_paper and relatives and records):
        return ()
    register = open_register(state.register_record, readings.vault, readings.actor).register

    def is_withheld(item: Item, relative: Audience) -> bool:
        for_request = relative in state.requesters
        withheld = omissions.list_withheld(item, relative, register, for_request=for_request)
        return is_everything(withheld)

    return tuple(
        relative
        for relative in relatives
        if not all(is_withheld(item, relative) for item in records)
    )


def _list_unasked(
    state: _DocumentState, audiences: Sequence[Audience], readings: OpenedReadings
) -> tuple[Proposal, ...]:
    """Return the marks of a record that needed no decision until these audiences were chosen."""
    marks: list[Proposal] = []
    for file in state.files:
        if not state.omissions.is_record(file.item):
            continue
        unasked = [mark for mark in file.proposals if is_unasked(mark, mark.state, mark.decided_by)]
        unasked.sort(key=lambda mark: mark.start)
        # Words that are hidden from everybody were decided for the whole case since.
        marks += [mark for mark in unasked if not mark.from_all]
    if not marks or not audiences:
        return ()
    stored = open_register(state.register_record, readings.vault, readings.actor)
    register = apply_to_records(stored.register, state.register_record)
    return tuple(mark for mark in marks if changes_a_copy(span_of(mark), audiences, register))


def _load_state(
    document: str,
    audiences: Sequence[Audience],
    readings: OpenedReadings,
    uow: UnitOfWork,
    vault: Vault,
) -> _DocumentState:
    review = uow.get(Review, document)
    case = review.case
    # Marks are loaded only for the document's own files and their near copies.
    case_files = [CaseFile(owner, item, ()) for owner, item in list_files_with_reviews(case, uow)]
    own_files = [_add_marks(file, uow) for file in case_files if file.review.id == document]
    near_copies = [
        (own_file, _add_marks(near_copy, uow))
        for own_file, near_copy in find_near_copies(review, own_files, case_files, uow)
    ]
    needless = set()
    for other in {near_copy.review for _, near_copy in near_copies}:
        if other.state is ReviewState.PROPOSED:
            chosen = load_record_recipients(other, uow)
            needless |= {mark.id for mark in list_needless_marks(chosen, uow, vault)}

    pages_to_confirm = {}
    if audiences:
        pages_to_confirm = {file.item: list_pages_to_confirm(file.item, uow) for file in own_files}
    page_answers = []
    if any(pages_to_confirm.values()):
        page_answers = uow.find(RiskAnswer, document=document, version=review.version)

    items = {item.id: item for item in current_items(review, uow)}
    return _DocumentState(
        review=review,
        files=own_files,
        omissions=DocumentOmissions.load(
            review,
            items,
            passages_of(review, uow),
            readings.open,
            partial(open_to_compare, vault),
            uow,
        ),
        selections=load_selections(review, audiences, uow),
        near_copies=near_copies,
        needless=needless,
        opposed=find_opposite_decisions(own_files, case_files, uow),
        register_record=uow.get(CaseRegister, case),
        requesters=frozenset(list_requesters(case, uow)),
        late_names=list_late_names(review, uow, partial(name_documents, case, uow)),
        case_has_secrets=_has_secrets(case, uow, vault),
        agreed_keeps=load_kept_marks(review, uow, vault),
        pages_to_confirm=pages_to_confirm,
        page_answers=page_answers,
    )


def _add_marks(file: CaseFile, uow: UnitOfWork) -> CaseFile:
    return replace(file, proposals=find_proposals(file.item, uow))


def _has_secrets(case: str, uow: UnitOfWork, vault: Vault) -> bool:
    """Return whether a passage is withheld in the case, or words are taken out in all of it."""
    return bool(list_withheld(case, uow) or load_word_rules(case, uow, vault).binding)


def _may_have_word_risks(state: _DocumentState, audiences: Sequence[Audience]) -> bool:
    """Return whether there can be any question about words. If not, no reading is opened for it."""
    if not audiences:
        return False
    if state.case_has_secrets or state.late_names:
        return True
    for file in state.files:
        if any(mark.state is ProposalState.REJECTED for mark in file.proposals):
            return True
    return any(asked(audience) for audience in audiences)


def _ask_about_words(
    state: _DocumentState,
    audiences: Sequence[Audience],
    register: Register | None,
    readings: OpenedReadings,
    units: UnitOfWorkFactory,
) -> list[AskedRisk]:
    if not _may_have_word_risks(state, audiences):
        return []
    stored = open_register(state.register_record, readings.vault, readings.actor)
    questions = WordQuestions(
        audiences=audiences,
        register=register or stored.register,
        stored=stored,
        review=state.review,
        omissions=state.omissions,
        late_names=state.late_names,
        agreed_keeps=state.agreed_keeps,
        readings=readings,
        units=units,
    )
    return questions.list_risks(state.files)


def _ask_about_pages(
    state: _DocumentState,
    audiences: Sequence[Audience],
    readings: OpenedReadings,
    units: UnitOfWorkFactory,
) -> list[AskedRisk]:
    """Return the questions about pages with handwriting or unread lines.

    They have no keys, because no machine can tell that a copy of such a page shows the same.
    """
    risks = []
    for item, pages in state.pages_to_confirm.items():
        if not pages:
            continue
        questions = ask_about_pages(
            item,
            readings.open(item),
            pages,
            audiences,
            state.page_answers,
            units,
            readings.vault,
            readings.actor,
        )
        for risk, concerned in questions:
            risks.append(AskedRisk(risk, concerned, answers={}))
    return risks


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
    questions = {question.risk.id: question for question in clearance.risks}
    changed: list[tuple[RiskAnswer, Iterable[str]]] = []
    for answered in given:
        if answered.risk not in questions:
            raise Invalid("risk-missing", "There is no such question about this document.")
        question = questions[answered.risk]
        risk = question.risk
        note, sealed_note = _seal_note(answered.note, review.case, vault)
        reason = answer_of(answered.reason)
        if not (reason is Answer.CONFIRMED and _is_doubt_in_chosen(question, clearance)):
            reason = _check_reason(risk, reason)
        if risk.page:
            _log_confirmation(review, risk, person, vault)

        for audience in _list_answered_audiences(question, answered):
            earlier = question.answers.get(audience)
            if earlier and earlier.answer == reason and open_note(earlier, vault) == note:
                continue
            keys = question.keys.get(audience, ())
            given_for = risk.shown_as or audience
            answer = RiskAnswer(
                id=name_answer(review, given_for, risk.id),
                document=review.id,
                case=review.case,
                version=review.version,
                audience=given_for,
                risk=risk.id,
                kind=str(risk.kind),
                answer=str(reason),
                sealed_note=sealed_note,
                answered_by=person,
                answered_at=clock.now(),
                passages=keys or None,
            )
            if earlier:
                changed.append((answer, keys))
            else:
                # A first answer carries only to those passages that nobody has answered elsewhere.
                changed.append((answer, question.new.intersection(keys)))
    keep_answers(changed, uow)
    if questioned := list_questioned(review.case, uow):
        # An answer about a sentence that was taken back holds in other documents too.
        compare_copies(review.case, questioned, uow, vault)
    return len(changed)


def _is_doubt_in_chosen(question: AskedRisk, clearance: Clearance) -> bool:
    """Return whether a question is a guess about passages that an officer chose for its readers."""
    chosen_for = {str(whom) for whom, chosen in clearance.selections.items() if chosen.officers}
    return question.risk.kind in DOUBTS and chosen_for.issuperset(question.audiences)


def list_questioned(case: str, uow: UnitOfWork) -> set[str]:
    """Return the documents for which a question arose about a copy that is out already."""
    copies = uow.tally(ApprovedCopy, ("document", "open_questions"), case=case)
    return {document for document, open_questions in copies if open_questions}


def _seal_note(typed: str, case: str, vault: Vault) -> tuple[str, bytes]:
    """Return a note without spaces around it, and sealed. Both are empty if nothing was typed."""
    if len(typed) > MAX_NOTE:
        raise Invalid("risk-note", f"A note may have up to {MAX_NOTE} characters.")
    note = typed.strip()
    if not note:
        return "", b""
    return note, vault.seal_value(case, NOTE, note.encode())


def _check_reason(risk: Risk, reason: Answer) -> Answer:
    """Return the reason to store. Raises Invalid ``risk-answer`` if it does not fit the risk."""
    if risk.kind is RiskKind.MUST_CHANGE:
        raise Invalid("risk-answer", "This date must be reworded. Send the document back.")
    if risk.kind is RiskKind.DATES_UNASKED:
        raise Invalid(
            "risk-answer",
            "The officer has not checked this document's dates for this recipient. Choose them as "
            "a recipient, then send the document back.",
        )
    if risk.page:
        if reason is not Answer.CONFIRMED:
            raise Invalid("risk-answer", _CONFIRM)
        return reason
    if reason is Answer.CONFIRMED:
        raise Invalid("risk-answer", "Choose another reason.")
    if risk.kind is RiskKind.WITHHELD_ELSEWHERE:
        # A second reader alone cannot show what is withheld, whatever reason they give.
        return Answer.WITHHELD
    if reason is Answer.WITHHELD:
        raise Invalid("risk-answer", "This is not withheld. Withhold it, or choose a reason.")
    return reason


def _list_answered_audiences(question: AskedRisk, answered: Answered) -> list[str]:
    """Return the audiences for which an answer is stored."""
    chosen = answered.audiences or question.audiences
    audiences = [audience for audience in question.audiences if audience in chosen]
    if question.risk.page:
        # One confirmation of a page holds for everybody whom its question concerns.
        return audiences[:1]
    return audiences


def _log_confirmation(review: Review, risk: Risk, person: str, vault: Vault) -> None:
    facts: dict[str, str | int] = {
        "actor": person,
        "document": review.id,
        "item": risk.item,
        "page": risk.page,
        "risk": risk.id,
    }
    person_hash = hashlib.sha256(person.encode()).hexdigest()[:16]
    vault.log(LogEntry(f"page.{risk.id}.{person_hash}", "page-confirmed", review.case, facts))


def as_looked_at(clearance: Clearance, uow: UnitOfWork) -> Review:
    """Return the document. Raises Conflict unless it is submitted and as it was looked at."""
    review = uow.get(Review, clearance.document)
    if review.state is not ReviewState.SUBMITTED:
        raise Conflict("review-not-submitted", "This document is not waiting for approval.")
    if review.revision != clearance.revision:
        raise Conflict(
            "review-changed", "The document has changed since you opened it. Look at it again."
        )
    return review


def require_clear(
    clearance: Clearance, audiences: Sequence[Audience], uow: UnitOfWork
) -> dict[str, str]:
    """Return the hash of the answers for each audience, if nothing is in the way of approval.

    Carried answers are stored as the document's own, so that whatever checks its copies finds them.
    Raises Conflict ``review-changed`` for an audience that was not looked at, ``near-copy-differs``
    while a near copy shows what is taken out here, ``risks-unanswered`` and ``pages-unseen``.
    """
    review = as_looked_at(clearance, uow)
    _require_looked_at_for(audiences, clearance, review.case, uow)
    _require_no_clashes(clearance)

    risks = add_answers(review, clearance.risks, uow)
    hashes = {}
    for audience in map(str, audiences):
        answers = [question.answers[audience] for question in risks if audience in question.answers]
        require_answered(clearance.risks_for(audience), [answer.risk for answer in answers])
        hashes[audience] = answers_hash(answers)
        keep_answers([(answer, ()) for answer in answers if answer.carried_from], uow)

    _require_pages_seen(clearance)
    return hashes


def _require_looked_at_for(
    audiences: Sequence[Audience], clearance: Clearance, case: str, uow: UnitOfWork
) -> None:
    # A relative who has made a subject access request since then is asked other questions.
    new_requesters = list_requesters(case, uow).intersection(audiences) - clearance.requesters
    not_looked_at = set(map(str, audiences)) - set(clearance.audiences)
    if new_requesters or not_looked_at:
        raise Conflict("review-changed", "Look at the document for each recipient first.")


def _require_no_clashes(clearance: Clearance) -> None:
    if clearance.clashes:
        raise Conflict(
            "near-copy-differs",
            "Words that are redacted in one copy of a text can be read in another. Make the same "
            "decision in both.",
            places=len(clearance.clashes),
        )


def _require_pages_seen(clearance: Clearance) -> None:
    count = len(clearance.unseen)
    if not count:
        return
    pages_have = "page has" if count == 1 else "pages have"
    raise Conflict(
        "pages-unseen",
        f"Look at every page before you approve. {count} {pages_have} not been shown to you yet.",
        pages=count,
    )


def answers_hash(answers: Iterable[RiskAnswer]) -> str:
    """Return one hash of what was answered, without the notes. It is empty if nothing was asked."""
    rows = sorted(
        [answer.risk, answer.kind, answer.answer, answer.answered_by] for answer in answers
    )
    if not rows:
        return ""
    return hashlib.sha256(canonical({"answers": rows})).hexdigest()


def open_note(answer: RiskAnswer, vault: Vault) -> str:
    """Return what the approver wrote beside a reason."""
    if not answer.sealed_note:
        return ""
    return vault.open_value(answer.case, NOTE, answer.sealed_note).decode()
