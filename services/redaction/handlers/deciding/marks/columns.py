"""An officer takes out a whole column of a table, as if she had selected each of its cells."""

from services.redaction.domain.marks.decisions import by_hand, relabelled
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import BY_SENDER, Category
from services.redaction.engine.marks.table_columns import list_column_cells
from services.redaction.handlers.deciding.marks.proposals import add_accepted, set_state
from services.redaction.handlers.documents.labels import REMOVED
from services.redaction.handlers.reading.open_files import OpenFile
from shared.domain.errors import Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork

_MOST_CELLS = 10_000


def take_out_column(
    file: OpenFile, place: int, salt: bytes, *, person: str, uow: UnitOfWork, clock: Clock
) -> int:
    """Hide the column that holds an offset from everybody; return how many marks changed.

    Raises Invalid ``column-missing`` and ``column-long``.
    """
    cells = list_column_cells(file.reading, place)
    if not cells:
        raise Invalid("column-missing", "Select some words in a column that has values.")
    if len(cells) > _MOST_CELLS:
        raise Invalid(
            "column-long",
            f"This column has more than {_MOST_CELLS:,} values. Ask the agency to send the file "
            "without it.",
        )

    column, whole_cells = Covered(cells), set(cells)
    marks = uow.find(Proposal, item=file.item.id)
    marks = [mark for mark in marks if column.holds(mark.start, mark.end)]
    # A mark that fills its cell could win over a new one, and give a name's label or a month.
    filling = [
        mark for mark in marks if (mark.start, mark.end) in whole_cells and _has_own_label(mark)
    ]
    for mark in filling:
        uow.save(relabelled(mark, REMOVED, person, clock.now()))

    unmarked = sorted(whole_cells - {(mark.start, mark.end) for mark in filling})
    changed = len(filling)
    for mark in by_hand(file.item, file.reading.text, unmarked, Category.OTHER, REMOVED, salt):
        changed += add_accepted(mark, person, uow, clock)

    # What lies within a cell is hidden now, so nobody need be asked about it.
    settled = {mark.id for mark in filling}
    undecided = [m for m in marks if m.state is ProposalState.OPEN and m.id not in settled]
    return changed + set_state(undecided, ProposalState.ACCEPTED, person, uow, clock)


def _has_own_label(mark: Proposal) -> bool:
    """Return whether a copy may write a mark's own label. What a sender hid stays as it is."""
    return mark.state is not ProposalState.REJECTED and mark.detector != BY_SENDER
