"""Says which files of a case are closed or held because they are about the wrong child."""

from collections.abc import Callable, Iterable

from services.redaction.domain.closed_items import ClosedItem
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.parts import Range, find_part_names
from services.redaction.domain.records import Item, Review, ReviewState
from shared.domain.wrong_child import TWIN_REASONS, FileAccess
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


def find_twin_names(
    email: Item, files: Iterable[Item], open_reading: Callable[[Item], Reading]
) -> list[Range]:
    """Return where a file names its closed or held attachments. ``files`` are of its version."""
    parts = {}
    for file in files:
        holder_path, _, number = file.path.rpartition(".")
        if holder_path == email.path:
            parts[int(number)] = file
    twins = [number for number, file in parts.items() if file.reason in TWIN_REASONS.values()]
    if not twins or email.state != "read":
        return []
    return find_part_names(open_reading(email), parts, twins)
