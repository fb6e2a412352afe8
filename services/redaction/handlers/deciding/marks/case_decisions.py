"""Decisions "everywhere" for programs that bring their own transaction. No route calls these.

What they store is taken over by ``rules.older_decisions`` before the case's rules are next used.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.records import Proposal, ProposalState
from shared.ports.unit_of_work import UnitOfWork


def applied(case: str, fresh: Sequence[Proposal], uow: UnitOfWork) -> list[Proposal]:
    """New proposals, those that are open taken out if ``remember`` was told so of their values."""
    known: dict[str, TermDecision | CaseDecision] = {}
    known |= {one.change: one for one in uow.find(TermDecision, case=case, take_out=True)}
    known |= {one.id: one for one in uow.find(CaseDecision, case=case, take_out=True)}
    return [
        _take_out(p, made.decided_by, made.decided_at)
        if p.state is ProposalState.OPEN and (made := known.get(f"{case}.{p.fingerprint}"))
        else p
        for p in fresh
    ]


def _take_out(proposal: Proposal, by: str, at: datetime | None) -> Proposal:
    return replace(proposal, state=ProposalState.ACCEPTED, decided_by=by, decided_at=at)
