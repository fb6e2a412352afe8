"""Says which files of a case are closed or held because they are about the wrong child."""

from services.redaction.domain.closed_items import ClosedItem
from services.redaction.domain.records import Item, Review, ReviewState
from shared.domain.wrong_child import FileAccess
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import WRONG_CHILD


def list_wrong_child_items(case: str, uow: UnitOfWork) -> set[str]:
    """Return the ids of the case's files that are closed as the wrong child's, in every version.

    They are all files of a document that was withdrawn for that reason, and its closed twins
    inside other documents. A twin that is only held is not among them, because it may come back.
    """
    closed = uow.tally(ClosedItem, ("id",), case=case, access=FileAccess.CLOSED)
    withdrawn = uow.find(Review, case=case, state=ReviewState.WITHDRAWN, reason=WRONG_CHILD)
    if withdrawn:
        closed |= uow.tally(Item, ("id",), document=[review.id for review in withdrawn])
    return {item_id for (item_id,) in closed}


def list_twin_items(case: str, uow: UnitOfWork) -> set[str]:
    """Return the ids of the case's files that are closed or held as twins of a wrong child's."""
    return {item_id for (item_id,) in uow.tally(ClosedItem, ("id",), case=case)}
