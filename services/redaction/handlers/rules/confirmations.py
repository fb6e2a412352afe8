"""Stores what a second reader said of a row, and what that makes of the officers' decisions."""

from __future__ import annotations

from dataclasses import replace

from services.redaction.domain.case_table import Decisions, Row, RowState
from services.redaction.domain.records import ProposalState
from services.redaction.domain.spans import BY_EVERYDAY
from services.redaction.domain.term_records import FOR_CASE, TermConfirmation, TermDecision
from services.redaction.domain.terms import Term, derive_id
from shared.ports.unit_of_work import UnitOfWork


def confirm_row(row: Row, said: TermConfirmation, uow: UnitOfWork) -> None:
    """Store ``said`` for each of a row's terms.

    The row binds from then on if it is out and they agree, or is kept and they disagree.
    """
    before, made = row.decisions, dict(row.decisions.made)
    is_out = row.state is RowState.TAKEN_OUT
    binds = said.agreed is is_out
    for term in row.terms:
        known = made.get(term.id)
        now = known or (_decide_as_on_pages(row, term, said) if binds else None)
        if now and binds:
            since = now.binds_since if before.find_binding(term.id) else said.said_at
            now = replace(now, binds_since=since, confirmed=now.change)
        elif now and is_out:
            now = replace(now, confirmed=None)
        if now and now != known:
            made[term.id] = now
            (uow.save if known else uow.add)(now)
    row = Row(row.key, row.terms, Decisions(made, before.said))
    for term in row.own_terms:
        read = {*before.list_read_sentences(term), *(said.sentences or ())} if said.agreed else ()
        (uow.save if term.id in before.said else uow.add)(
            replace(said, id=term.id, saw=row.describe(term), sentences=tuple(sorted(read)))
        )


def _decide_as_on_pages(row: Row, term: Term, said: TermConfirmation) -> TermDecision | None:
    """The decision that a term's marks amount to. Whether "hope" is a name is said of one place."""
    state = ProposalState.ACCEPTED if said.agreed else ProposalState.REJECTED
    officers = sorted(
        one.decided_by
        for one in term.marks
        if one.state is state and one.decided_by not in {"", FOR_CASE}
        if one.key.detector not in {"register", BY_EVERYDAY}
    )
    if not officers:
        return None
    change = derive_id(row.id, said.said_at.isoformat())
    return TermDecision(term.id, said.case, said.agreed, change, officers[0], said.said_at)
