"""Values that are hidden in one copy of a text and readable in another, for the officer to mend.

They would keep the second reader from approving either document. A mark that waits in an open
document is none, since its officer is still to be asked.
"""

import hashlib
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

from services.redaction.domain.records import Item, Proposal, ProposalState, Review, ReviewState
from services.redaction.domain.repeats.likeness import Seen, Visible, visible_elsewhere
from services.redaction.domain.second_reading.records import NamedPlace, Why
from services.redaction.domain.spans import BY_HAND, BY_SENDER
from services.redaction.handlers.approving.approvals import send_back
from services.redaction.handlers.approving.questions.near_copies import (
    CaseFile,
    find_near_copies,
    make_compared,
)
from services.redaction.handlers.documents.case_files import list_files_with_reviews
from services.redaction.handlers.documents.second_reading.reopenings import note_reopening
from services.redaction.handlers.reading.open_files import OpenFile
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

Json = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Difference:
    """One value that is taken out of the file ``hidden`` and stands at ``places`` in the other."""

    id: str
    hidden: CaseFile
    readable: CaseFile
    places: tuple[Visible, ...]

    @property
    def marks(self) -> list[Proposal]:
        """The marks that hide it at the same places; failing those, one that hides it."""
        twins = {mark.id: mark for one in self.places for mark in one.twins}
        return list(twins.values()) or [self.places[0].proposal]

    def may_keep(self, document: str) -> bool:
        """Whether it was kept in this document, so that its officer may keep it in both."""
        kept = all(one.seen is Seen.KEPT for one in self.places)
        by_sender = any(one.detector == BY_SENDER for one in self.marks)
        return kept and not by_sender and self.readable.review.id == document


def list_near_copies(document: str, uow: UnitOfWork) -> list[tuple[CaseFile, CaseFile]]:
    """Each file of a document with each of its near copies, and what is decided in both."""
    review = uow.get(Review, document)
    files = [CaseFile(one, item, ()) for one, item in list_files_with_reviews(review.case, uow)]
    mine = [one for one in files if one.review.id == document]

    @cache
    def load_marks(item: str) -> tuple[Proposal, ...]:
        return tuple(uow.find(Proposal, item=item, order_by="start"))

    return [
        (
            replace(one, proposals=load_marks(one.item.id)),
            replace(other, proposals=load_marks(other.item.id)),
        )
        for one, other in find_near_copies(review, mine, files, uow)
    ]


def find_differences(
    pairs: Sequence[tuple[CaseFile, CaseFile]], open_file: Callable[[Item], OpenFile]
) -> Iterator[Difference]:
    """What differs within these pairs, either way round. No other file is opened."""
    for pair in pairs:
        one, other = ((file, make_compared(file, open_file(file.item).reading)) for file in pair)
        for (hidden, taken), (readable, shown) in ((one, other), (other, one)):
            by_value: dict[str, list[Visible]] = defaultdict(list)
            for place in visible_elsewhere(taken, shown, every=True):
                if place.seen is not Seen.UNDECIDED or _is_sent_on(readable):
                    by_value[place.proposal.fingerprint].append(place)
            for value, places in by_value.items():
                key = hashlib.sha256(f"{hidden.item.id} {readable.item.id} {value}".encode())
                yield Difference(key.hexdigest()[:32], hidden, readable, tuple(places))


def _is_sent_on(file: CaseFile) -> bool:
    return file.review.state is ReviewState.SUBMITTED


def prepare_deciding_alike(
    difference: Difference, state: ProposalState, document: str, units: UnitOfWorkFactory
) -> tuple[str, list[Json]]:
    """The document to change and the changes that end a difference; one sent on is opened again.

    Raises Invalid ``difference-not-kept`` for a Keep of what was not kept in ``document``.
    """
    if state is ProposalState.ACCEPTED:
        file, changes = difference.readable, _plan_taking_out(difference)
        places = [(one.start, one.end) for one in difference.places]
    elif difference.may_keep(document):
        file, changes = difference.hidden, [_decide(difference.marks, state)]
        places = [(one.start, one.end) for one in difference.marks]
    else:
        raise Invalid("difference-not-kept", "Keep these words in this document first.")
    with units() as uow:
        review = uow.get(Review, file.review.id)
        if review.state is ReviewState.SUBMITTED and review.id != document:
            send_back(review.id, uow=uow)
            named = [NamedPlace(file.item.id, *one) for one in places]
            note_reopening(review, Why.NEAR_COPY, uow, named)
            uow.commit()
    return review.id, changes


def _plan_taking_out(difference: Difference) -> list[Json]:
    """Marks that hold a place are decided; other words are selected, as what they are there."""
    model, file = difference.places[0].proposal, difference.readable
    label = model.label if model.detector == BY_HAND else model.entry
    marks, changes = [], []
    for place in difference.places:
        holding = [
            one
            for one in file.proposals
            if one.start <= place.start and place.end <= one.end and one.detector != BY_SENDER
        ]
        marks += holding
        if not holding:
            where = {"item": file.item.id, "start": place.start, "end": place.end}
            changes.append({"op": "select", **where, "category": model.category, "label": label})
    return [_decide(marks, ProposalState.ACCEPTED), *changes] if marks else changes


def _decide(marks: Sequence[Proposal], state: ProposalState) -> Json:
    seen = {one.id: str(one.state) for one in marks}
    return {"op": "decide", "marks": seen, "state": str(state), "scope": "here"}
