"""Says which files of a case are closed because they are about the wrong child."""

from __future__ import annotations

from services.redaction.domain.records import Item, Review, ReviewState
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD


def list_wrong_child_items(case: str, uow: UnitOfWork) -> set[str]:
    """Return the ids of the case's files that are closed as the wrong child's, in every version."""
    withdrawn = uow.find(Review, case=case, state=ReviewState.WITHDRAWN, reason=WRONG_CHILD)
    if not withdrawn:
        return set()
    documents = tuple(review.id for review in withdrawn)
    return {item_id for (item_id,) in uow.tally(Item, ("id",), document=documents)}
