"""The rows, headings and columns of a text, which a detection works out once and hands on."""

from collections.abc import Sequence
from dataclasses import dataclass

from services.redaction.detectors.cells.columns import Columns, Row
from services.redaction.detectors.cells.kinds import Column, list_columns
from services.redaction.detectors.cells.rows import rows_of
from services.redaction.domain.reading.model import Block


@dataclass(frozen=True, slots=True)
class Tables:
    """All the tables of one text. Several steps read them, so none may change them.

    Attributes:
        blocks: Every row, in order.
        rows: The same rows, each under the headings that hold for it.
        columns: The filled cells under each heading.
        reader: What read the headings, and can say what any other cell announces.
    """

    blocks: Sequence[Block]
    rows: Sequence[Row]
    columns: Sequence[Column]
    reader: Columns


def read_tables(text: str) -> Tables:
    """Work out the tables of a text. A step that is not handed them calls this itself."""
    blocks = rows_of(text)
    reader = Columns(text)
    rows = list(reader.read(blocks))
    return Tables(blocks, rows, list_columns(text, rows), reader)
