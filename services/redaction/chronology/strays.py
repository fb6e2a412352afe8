"""Text of a PDF that may belong to its chronology and is in no row, so that no loss is silent."""

from collections.abc import Sequence

from services.redaction.chronology.lines import Line
from services.redaction.chronology.listing import DOUBTED, find_untaken
from services.redaction.chronology.rows import Rows


def find_stray_pages(rows: Rows, lines: Sequence[Line]) -> list[int]:
    """The page of each listed line below the first row that may be an event, or part of one."""
    first = min((lines[row.lines[0]].block for row in rows.rows), default=float("inf"))
    doubted = (at for at, reason in find_untaken(rows, lines).items() if reason in DOUBTED)
    return [lines[at].page for at in doubted if lines[at].block > first]
