"""What every step asks about national reviews: which case is one, its links, the pool."""

import json
from dataclasses import replace
from datetime import date

from services.intake.domain.cases import Case
from services.intake.domain.national import LinkedCase, PoolReviewer
from services.intake.handlers.desk import Desk
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from shared.domain.typed_text import POOL_ENTRY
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


def pool(uow: UnitOfWork, today: date, desk: Desk | None = None) -> list[PoolReviewer]:
    """Who is in the pool of reviewers on this day, by name; ``desk`` unseals the names."""
    found = list_reviewers(uow, desk) if desk else uow.find(PoolReviewer)
    return [one for one in found if one.in_pool(today)]


def list_reviewers(uow: UnitOfWork, desk: Desk) -> list[PoolReviewer]:
    """Everybody who is, was or will be in the pool, unsealed and by name."""
    found = {one.id: one for one in uow.find(PoolReviewer)}
    sealed = {one.id: one.sealed for one in found.values() if one.sealed}
    opened = desk.open_texts(DIRECTORY, POOL_ENTRY.name, list(sealed.values()))
    for key, words in zip(sealed, opened, strict=True):
        found[key] = replace(found[key], **json.loads(words))
    return sorted(found.values(), key=lambda one: one.name)


def seal_reviewer(reviewer: PoolReviewer, desk: Desk) -> PoolReviewer:
    """An entry as it is stored. It belongs to no case, so the directory's key seals it."""
    words = json.dumps({"name": reviewer.name, "expertise": reviewer.expertise})
    sealed = desk.seal_text(DIRECTORY, POOL_ENTRY.name, words)
    return replace(reviewer, name="", expertise="", sealed=sealed)


def all_reviews(uow: UnitOfWork) -> list[tuple[Case, list[Case]]]:
    """Every national review with its cases, newest first."""
    ids = tuple(review for (review,) in uow.tally(LinkedCase, ("review",)))
    found = uow.find(Case, id=ids, order_by="reference", descending=True)
    return [(one, linked(one.id, uow)) for one in found]
