"""Which due dates of the partnership's actions the Panel may read exactly.

A day that is shown both exactly and as "Day 0 + 3" gives Day 0 away. So a due date stays only if
it is after the incident and is mentioned nowhere else.
"""

import re
from collections.abc import Collection, Iterable
from datetime import date

from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Span
from shared.text.date_lists import parse_date

_DUE = re.compile(r"by|by when|due|due by|(?:due |target )?date|deadline|timescale")
_NEAR = 7
"""Days. In a table in order of date, exact neighbours would date a counted day between them."""


def find_due_dates(reading: Reading, spans: Iterable[Span]) -> dict[Span, date]:
    """The detected dates that fill a cell in the date column of a table of actions and owners."""
    columns: dict[int, list[int]] = {}
    cells: set[tuple[int, int]] = set()
    for row in (one for one in reading.blocks if one.kind is BlockKind.ROW):
        if row.table in columns:
            cells.update(cell for at, cell in enumerate(row.cells) if at in columns[row.table])
            continue
        heads = [reading.text[start:end].casefold().strip(" ?:") for start, end in row.cells]
        of_actions = {"action", "actions"} & set(heads) and {"owner", "lead"} & set(heads)
        columns[row.table] = [
            at for at, one in enumerate(heads) if of_actions and _DUE.fullmatch(one)
        ]
    return {
        span: day
        for span in spans
        if span[:2] in cells and span.category is Category.DATE
        if not span.entry and span.detector not in {BY_HAND, BY_SENDER}
        if (day := parse_date(reading.text[span.start : span.end]).exact())
    }


def find_days(text: str, spans: Iterable[Span]) -> set[date]:
    """The whole dates among these spans."""
    dated = (one for one in spans if one.category in {Category.DATE, Category.DATE_OF_BIRTH})
    return {day for one in dated if (day := parse_date(text[one.start : one.end]).exact())}


def select_exact(due: dict[Span, date], after: date, mentioned: Collection[date]) -> set[Span]:
    """The due dates after a day, except those on or near one that must be hidden."""
    hidden = {day for day in due.values() if day <= after or day in mentioned}
    return {
        span for span, day in due.items() if all(abs((day - one).days) > _NEAR for one in hidden)
    }
