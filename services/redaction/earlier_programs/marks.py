"""Earlier ways to decide marks, and to start those of a paper's dates."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime

from services.redaction.domain.marks.decisions import reaches
from services.redaction.domain.papers.date_marks import is_unchosen
from services.redaction.domain.papers.days import gives_day
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import (
    Proposal,
    ProposalState,
)
from services.redaction.domain.spans import Category
from services.redaction.earlier_programs.case_decisions import remember
from services.redaction.handlers.deciding.marks.proposals import (
    decide_marks,
    find_labelled,
    find_named,
    in_open_reviews,
    open_review,
    select_reached,
)
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork


def decide(
    document: str,
    proposals: Sequence[str],
    state: ProposalState,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Accept, reject or reopen the named proposals of one document; return how many changed."""
    marks = find_named(open_review(document, uow), proposals, uow)
    return decide_marks(marks, None, state, person, uow, clock)[0]


def decide_label(
    document: str,
    label: str,
    state: ProposalState,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Decide everything that carries a label ("Child A") in all open documents of the case."""
    marks = find_labelled(open_review(document, uow).case, label, uow)
    return decide_marks(select_reached(marks, state, document), None, state, person, uow, clock)[0]


def decide_value(
    document: str,
    proposal: str,
    state: ProposalState,
    *,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
) -> int:
    """Decide every mention of the same value in the case's open documents, and its later ones."""
    review = open_review(document, uow)
    [example] = find_named(review, [proposal], uow)
    case, values = review.case, (example.fingerprint,)
    same = in_open_reviews(uow.find(Proposal, case=case, fingerprint=values), case, uow)
    marks = [one for one in same if one.id == proposal or reaches(state, one)]
    changed, lost = decide_marks(
        select_reached(marks, state, document), None, state, person, uow, clock
    )
    if proposal not in lost:
        remember(case, values, state, person=person, at=clock.now(), uow=uow)
    return changed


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
