"""Keeps the outcomes of a file's marks in memory while nothing that they depend on changes.

Working them out plans a copy for every recipient. Redacting an open mark, which is most decisions,
changes no copy's plan, because what is undecided counts as taken out.
"""

from collections.abc import Hashable
from functools import partial

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    Spot,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER
from services.redaction.handlers.approving.copies.outcomes import (
    Outcomes,
    find_outcomes,
    list_possible_recipients,
)
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.web.desk import Desk
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor
from shared.web.access.guard import identity

_OF_A_MARK = ("id", "start", "end", "category", "label", "entry", "detector", "from_all")


def find_known_outcomes(desk: Desk, item: Item, register: Register) -> Outcomes | None:
    """Return the outcomes of one file by today's decisions, if they are worked out already."""
    with desk.units() as uow:
        if is_paper_file(item, uow):
            return None
        return desk.outcomes.find(_list_inputs(item, register, uow))


def recall_outcomes(desk: Desk, item: Item, reading: Reading, register: Register) -> Outcomes:
    """Return the outcomes of one file, by today's decisions."""
    actor = Actor(identity().actor, "review")
    find = partial(find_outcomes, item, reading, register, desk.units, desk.vault, actor)
    with desk.units() as uow:
        # A paper's wordings depend on the whole case, so its outcomes are never kept.
        inputs = None if is_paper_file(item, uow) else _list_inputs(item, register, uow)
    if inputs is None:
        return find()
    is_fresh = False

    def find_afresh() -> Outcomes:
        nonlocal is_fresh
        is_fresh = True
        return find()

    outcomes: Outcomes = desk.outcomes.get(inputs, find_afresh)
    if is_fresh:
        with desk.units() as uow:
            # A colleague may have decided something while they were worked out.
            if _list_inputs(item, register, uow) != inputs:
                desk.outcomes.forget(inputs)
    return outcomes


def _list_inputs(item: Item, register: Register, uow: UnitOfWork) -> Hashable:
    review, record = uow.get(Review, item.document), uow.get(CaseRegister, item.case)
    recipients = tuple(
        (audience, is_for_requester(item, str(audience), uow))
        for audience in list_possible_recipients(review, register, uow)
    )
    return (
        item.id,
        item.reading,
        repr((record, register, passages_of(review, uow))),
        repr(uow.find(Region, document=review.id, order_by="id")),
        recipients,
        frozenset(uow.tally(Spot, ("id",), item=item.id)),
        frozenset(uow.tally(Proposal, _OF_A_MARK, item=item.id)),
        frozenset(uow.tally(Proposal, ("id",), item=item.id, state=ProposalState.REJECTED)),
        # A note that hangs on such words goes only once they are redacted.
        frozenset(
            uow.tally(Proposal, ("id", "state"), item=item.id, detector=(BY_HAND, BY_SENDER))
        ),
    )
