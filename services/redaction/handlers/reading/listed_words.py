"""The words that may be names and are not proposed. They need no decision."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from services.redaction.domain.decisions import Covered
from services.redaction.domain.found_names import FileFindings
from services.redaction.domain.records import Item, Proposal, ProposalState
from services.redaction.domain.spans import BY_HAND
from services.redaction.engine.secret_matching import widen_to_sentence
from shared.ports.unit_of_work import UnitOfWork

_AROUND = 60  # characters
Listed = tuple[int, int, bool]
"""A range, and whether a person has taken it out."""


def find_listed(item: Item, uow: UnitOfWork) -> list[Listed]:
    """The listed words of a file, but for those that have since been proposed."""
    places = [one for row in uow.find(FileFindings, id=item.id) for one in row.list_listed()]
    if not places:
        return []
    marks = uow.tally(Proposal, ("start", "end", "detector", "state"), item=item.id)
    asked = Covered(one[:2] for one in marks if one[2] != BY_HAND)
    taken = Covered(one[:2] for one in marks if one[3] is ProposalState.ACCEPTED)
    return [(*one, taken.touches(*one)) for one in places if not asked.touches(*one)]


def quote_listed(text: str, listed: Sequence[Listed]) -> Iterator[dict[str, Any]]:
    """Each with its words and the rest of its sentence."""
    for start, end, taken in listed:
        near = max(0, start - _AROUND), min(len(text), end + _AROUND)
        first, last = widen_to_sentence(text, start, end)
        if (first, last) == (start, end):  # a cell by itself, or text without full stops
            first, last = near
        yield {
            "start": start, "end": end, "before": text[first:start], "words": text[start:end],
            "after": text[end:last], "state": "Taken out" * taken, "taken_out": taken,
        }  # fmt: skip


def list_found_by_rules(items: Sequence[Item], uow: UnitOfWork) -> list[Item]:
    """The readable files among these that no model has read."""
    ids = tuple(one.id for one in items)
    by_model = uow.tally(FileFindings, ("id",), id=ids, by_model=True)
    return [one for one in items if one.state == "read" and (one.id,) not in by_model]
