"""Tells what a rule did to a mark of the partnership's own papers from what a person did."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime

from services.redaction.domain._paper_days import gives_day
from services.redaction.domain.decisions import BY_RULES, Covered
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category


def is_unchosen(mark: Proposal) -> bool:
    """Whether a date or an age has the state that a rule gave it."""
    by_rule = not mark.decided_by and mark.detector not in {BY_HAND, BY_SENDER}
    return mark.category in BY_RULES and by_rule and mark.state is not ProposalState.OPEN


def is_kept_by_rule(mark: Proposal) -> bool:
    """Whether it is a paper's month, age or ordinary word, about which nobody is asked."""
    return mark.state is ProposalState.REJECTED and not mark.decided_by and bool(mark.decided_at)


def start_paper_dates(
    marks: Sequence[Proposal],
    text: str,
    incident: date | None,  # noqa: ARG001 - programs give it
    at: datetime,
    asked: Covered,
) -> list[Proposal]:
    """Return a paper's marks with its days open, and its other dates and its ages kept.

    Those in ``asked`` are open in any case. The service itself judges every mark against the case.
    """

    def start(mark: Proposal) -> Proposal:
        is_day = mark.category == Category.DATE and gives_day(text[mark.start : mark.end])
        if is_day or asked.touches(mark.start, mark.end):
            return replace(mark, state=ProposalState.OPEN, decided_at=None)
        return replace(mark, state=ProposalState.REJECTED, decided_at=at)

    return [start(mark) if is_unchosen(mark) else mark for mark in marks]
