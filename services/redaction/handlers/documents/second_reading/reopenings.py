"""Why a document that was sent on is open again, and which places its officer has visited since."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.records import Review, ReviewState
from services.redaction.domain.second_reading.records import NamedPlace, Reopening, Why
from shared.ports.unit_of_work import UnitOfWork


def note_reopening(
    review: Review, why: Why, uow: UnitOfWork, places: Iterable[NamedPlace] = ()
) -> None:
    """Keep a reason, and the places that it is about, until the document is sent on again."""
    lines = [f"{why}|{one.item}|{one.start}|{one.end}|{one.page}" for one in places]
    _extend(review, uow, reasons=lines or [f"{why}||0|0|0"])


def note_visits(review: Review, places: Sequence[str], uow: UnitOfWork) -> None:
    """Keep that an officer has looked at the places with these ids."""
    _extend(review, uow, visited=places)


def _extend(
    review: Review, uow: UnitOfWork, reasons: Sequence[str] = (), visited: Sequence[str] = ()
) -> None:
    known = _find_stored(review, uow)
    before = known or Reopening(review.id, review.case, (), ())
    now = replace(
        before,
        reasons=tuple(dict.fromkeys((*before.reasons, *reasons))),
        visited=tuple(dict.fromkeys((*before.visited, *visited))),
    )
    if not known:
        uow.add(now)
    elif now != known:
        uow.save(now)


def find_reopening(review: Review, uow: UnitOfWork) -> Reopening | None:
    """What was noted since the document was last sent on, if it is open again."""
    if review.state is ReviewState.SUBMITTED:
        return None
    return _find_stored(review, uow)


def list_undone_places(review: Review, uow: UnitOfWork) -> list[tuple[Why, NamedPlace]]:
    """Return the places that an Undo reached in a document that is still sent on."""
    if review.state is not ReviewState.SUBMITTED:
        return []
    return list_reasons(_find_stored(review, uow))


def _find_stored(review: Review, uow: UnitOfWork) -> Reopening | None:
    return next(iter(uow.find(Reopening, id=review.id)), None)


def list_reasons(reopening: Reopening | None) -> list[tuple[Why, NamedPlace]]:
    """Each reason with its place; one that is about no place has an empty ``item``."""
    lines = (line.split("|") for line in (reopening.reasons if reopening else ()))
    return [(Why(why), NamedPlace(item, *map(int, rest))) for why, item, *rest in lines]
