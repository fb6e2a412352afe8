"""What every step asks about national reviews: which case is one, its links, the pool."""

from __future__ import annotations

from datetime import date

from services.intake.review.domain.cases import Case
from services.intake.review.domain.national import LinkedCase, PoolReviewer
from shared.ports.unit_of_work import UnitOfWork


def is_national(case: str, uow: UnitOfWork) -> bool:
    """Whether the case is a national review."""
    return uow.count(LinkedCase, review=case) > 0


def linked(case: str, uow: UnitOfWork) -> list[Case]:
    """The cases that a national review is about, in order; none for any other case."""
    return [uow.get(Case, one.case) for one in uow.find(LinkedCase, review=case, order_by="number")]


def reviews_of(case: str, uow: UnitOfWork) -> list[Case]:
    """The national reviews that link this case, oldest first."""
    found = [uow.get(Case, one.review) for one in uow.find(LinkedCase, case=case)]
    return sorted(found, key=lambda one: one.reference)


def pool(uow: UnitOfWork, today: date) -> list[PoolReviewer]:
    """Who is in the pool of reviewers on this day, by name."""
    return [one for one in uow.find(PoolReviewer, order_by="name") if one.in_pool(today)]


def all_reviews(uow: UnitOfWork) -> list[tuple[Case, list[Case]]]:
    """Every national review with its cases, newest first."""
    ids = tuple(review for (review,) in uow.tally(LinkedCase, ("review",)))
    found = uow.find(Case, id=ids, order_by="reference", descending=True)
    return [(one, linked(one.id, uow)) for one in found]
