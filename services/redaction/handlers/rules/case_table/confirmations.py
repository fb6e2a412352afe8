"""Stores what a second reader said of a row, and what that makes of the officers' decisions."""

from dataclasses import replace

from services.redaction.domain.case_table.rows import Decisions, Row, RowState
from services.redaction.domain.case_table.terms import Term, derive_id
from services.redaction.domain.marks.term_records import FOR_CASE, TermConfirmation, TermDecision
from services.redaction.domain.records import ProposalState
from services.redaction.domain.spans import BY_EVERYDAY
from shared.ports.unit_of_work import UnitOfWork


def confirm_row(row: Row, said: TermConfirmation, uow: UnitOfWork) -> None:
    """Store the second reader's answer, ``said``, for each of a row's terms.

    From then on the row holds for the whole case if it is taken out and the reader agrees, or if
    it is kept and the reader disagrees.
    """
    before = row.decisions
    decisions = dict(before.made)
    for term in row.terms:
        stored = decisions.get(term.id)
        decision = _apply_answer(row, term, stored, said)
        if decision is None or decision == stored:
            continue
        decisions[term.id] = decision
        if stored:
            uow.save(decision)
        else:
            uow.add(decision)

    # An answer holds while the row is as the reader saw it. That includes the decisions above.
    confirmed_row = Row(row.key, row.terms, Decisions(decisions, before.said))
    for term in confirmed_row.own_terms:
        sentences: set[str] = set()
        if said.agreed:
            sentences.update(before.list_read_sentences(term))
            sentences.update(said.sentences or ())
        answer = replace(
            said, id=term.id, saw=confirmed_row.describe(term), sentences=tuple(sorted(sentences))
        )
        if term.id in before.said:
            uow.save(answer)
        else:
            uow.add(answer)


def _apply_answer(
    row: Row, term: Term, stored: TermDecision | None, said: TermConfirmation
) -> TermDecision | None:
    """Return the decision on a term as it is after the answer, if the term then has one."""
    is_taken_out = row.state is RowState.TAKEN_OUT
    reader_wants_it_hidden = said.agreed is is_taken_out
    if not reader_wants_it_hidden:
        if stored and is_taken_out:
            return replace(stored, confirmed=None)
        return stored

    decision = stored or _decide_as_on_pages(row, term, said)
    if decision is None:
        return None
    already_binds = row.decisions.find_binding(term.id) is not None
    binds_since = decision.binds_since if already_binds else said.said_at
    return replace(decision, binds_since=binds_since, confirmed=decision.change)


def _decide_as_on_pages(row: Row, term: Term, said: TermConfirmation) -> TermDecision | None:
    """Return the decision that officers made on a term mark by mark, if they made one."""
    state = ProposalState.ACCEPTED if said.agreed else ProposalState.REJECTED
    officers = []
    for marks in term.marks:
        # The register hides its own matches, and whether "hope" is a name is said of one place.
        if marks.key.detector in {"register", BY_EVERYDAY}:
            continue
        if marks.state is state and marks.decided_by not in {"", FOR_CASE}:
            officers.append(marks.decided_by)
    if not officers:
        return None
    return TermDecision(
        id=term.id,
        case=said.case,
        take_out=said.agreed,
        change=derive_id(row.id, said.said_at.isoformat()),
        decided_by=min(officers),
        decided_at=said.said_at,
    )
