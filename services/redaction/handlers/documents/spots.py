"""Decides a region without words, together with its box and its page's check."""

from dataclasses import replace
from datetime import datetime

from services.redaction.domain.marks.regions import cover_id, cover_of
from services.redaction.domain.records import PageCheck, Region, Spot, SpotState
from shared.ports.unit_of_work import UnitOfWork


def set_spot(
    spot: Spot, state: SpotState, person: str, at: datetime | None, uow: UnitOfWork
) -> None:
    """Decide a spot, with its box. A page that was confirmed with the box must be again."""
    by, when = ("", None) if state is SpotState.OPEN else (person, at)
    uow.save(decided := replace(spot, state=state, decided_by=by, decided_at=when))
    uow.remove(Region, cover_id(spot.id))
    if state is SpotState.COVERED:
        uow.add(cover_of(decided))
    elif spot.state is SpotState.COVERED:
        uow.remove(PageCheck, check_id(spot.item, spot.page))


def check_id(item: str, page: int) -> str:
    """The id of a person's look at a page."""
    return f"{item}.p{page}"
