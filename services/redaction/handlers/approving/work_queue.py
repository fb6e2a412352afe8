"""The documents of a case as the queue lists them: what each waits for, and who has it."""

from __future__ import annotations

from dataclasses import dataclass

from services.redaction.domain.records import Proposal, ProposalState, Review, ReviewState
from services.redaction.domain.second_reading import Holder, SendBack
from services.redaction.handlers.approving.second_reading import Copies, copies_of
from services.redaction.handlers.deciding.page_views import views_of
from services.redaction.handlers.reading.found_names import list_shared_late_names
from shared.ports.unit_of_work import UnitOfWork

_OVER = frozenset({ReviewState.WITHDRAWN, ReviewState.SUPERSEDED})


@dataclass(frozen=True, slots=True)
class Work:
    """One document. ``holder`` last opened it to do what it waits for now."""

    review: Review
    copies: Copies
    sent_back: bool
    holder: str
    shows_late_name: bool = False
    """Whether a copy shows a name that was found after the document was sent on."""

    @property
    def waits_for_officer(self) -> bool:
        """Whether decisions are to be made."""
        return self.review.state is ReviewState.PROPOSED

    @property
    def waits_for_approver(self) -> bool:
        """Whether somebody is without the copy that they should have, until a person approves."""
        return self.review.state is ReviewState.SUBMITTED and not self.copies.approved

    @property
    def finished(self) -> bool:
        """Whether nothing more will happen to it unless somebody opens it again."""
        done = self.copies.approved and not self.copies.being_made and not self.shows_late_name
        return self.review.state in _OVER or (self.review.state is ReviewState.SUBMITTED and done)


@dataclass(frozen=True, slots=True)
class Progress:
    """How far the officers are with a document."""

    pages: int
    seen: int
    marks: int
    decided: int


def work_on(review: Review, uow: UnitOfWork) -> Work:
    """Where one document stands."""
    if review.state not in {ReviewState.PROPOSED, ReviewState.SUBMITTED}:
        return Work(review, Copies(), sent_back=False, holder="")
    holders = uow.find(Holder, id=review.id, state=str(review.state))
    return Work(
        review,
        copies_of(review, uow),
        sent_back=bool(uow.count(SendBack, id=review.id, answered=False)),
        holder=holders[0].person if holders else "",
        shows_late_name=review.state is ReviewState.SUBMITTED
        and bool(list_shared_late_names(review, uow)),
    )


def progress_of(review: Review, uow: UnitOfWork) -> Progress:
    """Pages shown and proposals decided, over all readable files."""
    views = [one for _, one in views_of(review, uow)]
    states = uow.tally(Proposal, ("state",), item=[one.id for one in views])
    marks = sum(states.values())
    return Progress(
        pages=sum(one.pages for one in views),
        seen=sum(len(one.seen) for one in views),
        marks=marks,
        decided=marks - states.get((ProposalState.OPEN,), 0),
    )
