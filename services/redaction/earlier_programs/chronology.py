"""Finds the pages of a chronology whose text is in none of its tables."""

from collections.abc import Sequence

from services.redaction.chronology.accounting import account_for
from services.redaction.chronology.lines import Line, read_lines
from services.redaction.chronology.strays import find_stray_pages
from services.redaction.chronology.tables import Table, tables_in
from services.redaction.domain.reading.model import Reading


def strays(reading: Reading, lines: Sequence[Line], taken: Sequence[Table]) -> list[int]:
    """Return ``find_stray_pages`` for a reading and its taken tables; none without pages."""
    if not reading.pages:
        return []
    whole = read_lines(reading)
    return find_stray_pages(account_for(whole, taken, tables_in(lines), paged=True), whole)
