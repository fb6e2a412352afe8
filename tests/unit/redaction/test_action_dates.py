"""Only the due dates of actions stay exact, and only where that cannot date Day 0."""

import re
from datetime import date

import pytest

from services.redaction.domain.papers.action_dates import find_due_dates, select_exact
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.spans import BY_HAND, Category, Reason, Span

HEAD = "Action\tOwner\tBy when\n"
ROW = "Visit\tNurse\t"


def list_exact(text: str, **changed) -> list[str]:
    """The dates of a table that stay, after an incident on 1 March; 1 June is in a return."""
    cells = [one.span() for one in re.finditer(r"[^\t\n]+", text)]
    rows = [tuple(cells[at : at + 3]) for at in range(0, len(cells), 3)]
    blocks = tuple(Block(BlockKind.ROW, row[0][0], row[-1][1], 0, row, 0) for row in rows)
    spans = [
        Span(*one.span(), Category.DATE, "date", Reason.QUASI_ID, "dates", 1)._replace(**changed)
        for one in re.finditer(r"[\d/]+", text)
    ]
    due = find_due_dates(Reading("docx", text, blocks), spans)
    return [
        text[one.start : one.end] for one in select_exact(due, date(2026, 3, 1), {date(2026, 6, 1)})
    ]


@pytest.mark.parametrize(
    ("text", "exact"),
    [
        (f"{HEAD}5/5/2026\tNurse\t2/3/2026", ["2/3/2026"]),
        (f"{HEAD}{ROW}1/3/2026\n{ROW}1/1/2020", []),
        (f"{HEAD}{ROW}1/6/2026\n{ROW}2/6/2026\n{ROW}1/7/2026", ["1/7/2026"]),
        (f"{HEAD}{ROW}her birthday, 2/4/2026", []),
        (f"Event\tAgency\tDate\n{ROW}2/3/2026", []),
    ],
)
def test_which_dates_of_a_table_stay_exact(text, exact) -> None:
    """Not Day 0 or before, a day counted elsewhere or its neighbour, nor a chronology's."""
    assert list_exact(text) == exact


def test_a_birth_date_and_what_an_officer_took_out_never_stay() -> None:
    """Even in the column of due dates."""
    for changed in ({"category": Category.DATE_OF_BIRTH}, {"detector": BY_HAND}, {"entry": "A"}):
        assert list_exact(f"{HEAD}{ROW}2/3/2026", **changed) == []
