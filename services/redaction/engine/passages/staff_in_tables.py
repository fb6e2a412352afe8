"""Finds the names that a record's layout shows to be its own staff's. This module does no I/O.

It only spares an officer a highlight on every row. No label changes, and nothing is shown for it.
"""

import re
from collections.abc import Iterator, Sequence

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, Reading
from services.redaction.domain.register.roles import is_professional
from services.redaction.domain.spans import Category, Span

Range = tuple[int, int]

_RECORDED_BY = re.compile(r"(?i)\s*recorded by\b")
_LONGEST_POST = 5  # words
_STAFF = "Staff"


def mark_staff(reading: Reading, spans: Sequence[Span]) -> list[Span]:
    """Return the spans, with whoever is unregistered and staff anywhere in the file as staff."""
    strangers = [span for span in spans if span.category in PEOPLE and not span.entry]
    by_place = {(span.start, span.end): span for span in strangers}
    staff = {span.label for span in strangers if is_professional(span.label)}
    for place in _list_staff_cells(reading, Covered(by_place)):
        if place in by_place:
            staff.add(by_place[place].label)
    return [
        span._replace(category=Category.STAFF, label=_STAFF)
        if (span.start, span.end) in by_place and span.label in staff
        else span
        for span in spans
    ]


def _list_staff_cells(reading: Reading, names: Covered) -> Iterator[Range]:
    """Yield the cells under or after "Recorded by", and the first of a row that gives a post."""
    text = reading.text
    first_rows: dict[int, Block] = {}
    for row in (block for block in reading.blocks if block.cells):
        headings = first_rows.setdefault(row.table, row).cells
        for column, cell in enumerate(row.cells):
            field_names = [*headings[column : column + 1], *row.cells[:column][-1:]]
            if any(_RECORDED_BY.fullmatch(text, *field) for field in field_names):
                yield cell
        # A list of who was present: "Gary Timms | GT | Housing officer".
        last = row.cells[-1]
        words = text[slice(*last)]
        if (
            len(words.split()) <= _LONGEST_POST
            and is_professional(words)
            and not names.touches(*last)
        ):
            yield row.cells[0]
