"""Chronologies without borders keep their rows and columns, however they are drawn."""

import io
from collections.abc import Sequence

import pytest
from reportlab.pdfgen import canvas

from tests.builders.readings import rows
from tests.builders.typeset import typeset

EVENT = "Referral made by the school about bruising to the left arm, which she said came of a fall."
TABLE = [
    ["Date", "Agency", "Event"],
    ["3 March 2021", "Adult Social Care", f"{EVENT} {EVENT}"],
    ["4 March 2021", "Police", "No further action."],
    ["1 April 2021", "School", EVENT],
]


def chronology(options: str, before: str = "") -> bytes:
    """The table without borders, drawn cell by cell."""
    cells = ", ".join(f"[{cell}]" for row in TABLE for cell in row)
    return typeset(f"{before}\n#table(stroke: none, {options}, {cells})")


def line_by_line(groups: Sequence[Sequence[Sequence[str]]]) -> bytes:
    """Lines drawn across three columns, with some room after each group."""
    out, top = io.BytesIO(), 780
    page = canvas.Canvas(out, invariant=1)
    for group in groups:
        for line in group:
            for left, text in zip((50, 150, 270), line, strict=True):
                page.drawString(left, top, text)
            top -= 14
        top -= 8
    page.save()
    return out.getvalue()


@pytest.mark.parametrize(
    "align", ["horizon", "bottom", "(_, row) => if row == 0 {center} else {left}"]
)
def test_cells_need_not_begin_at_the_top_left(read, align):
    """Browsers set short cells in the middle of their row, and centre the headings."""
    data = chronology(f"columns: (90pt, 130pt, 200pt), align: {align}")
    assert rows(read(data).reading) == TABLE


def test_wide_spaces_of_a_justified_cell_part_no_columns(read):
    """Two words pushed to the edges of a narrow cell are still one cell."""
    data = chronology("columns: (90pt, 82pt, 1fr)", "#set par(justify: true)")
    assert rows(read(data).reading) == TABLE


def test_a_first_cell_that_wraps_begins_no_new_row(read):
    """Else the end of one entry would stand beside the agency of the next."""
    wrapped = [["12 March 2021", "Health", "Mother was not in and"], ["to 14 March", "", "a card"]]
    groups = [[TABLE[0]], [*wrapped, ["2021", "", ""]], [["", "GP", "Seen."]], [TABLE[2]]]
    assert rows(read(line_by_line(groups)).reading) == [
        TABLE[0],
        ["12 March 2021 to 14 March 2021", "Health", "Mother was not in and a card"],
        ["", "GP", "Seen."],
        TABLE[2],
    ]


def test_rows_in_groups_stay_rows(read):
    """Room between the months of a chronology does not make each month one entry."""
    may = [["1 May", "GP", "seen with a cough"], ["2 May", "School", "absent all day"]]
    june = [["1 June", "GP", "not brought to clinic"], ["9 June", "Police", "called out"]]
    assert rows(read(line_by_line([[TABLE[0]], may, june])).reading) == [TABLE[0], *may, *june]


def test_cells_that_cut_their_text_off_stay_apart(read):
    """No gap and no line parts them, and a name would be glued to the word before it."""
    table = [["12 March 2021", "Okafor", "Seen"], ["14 March 2021", "Whitlow", "Away"]]
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    for top, row in zip((780, 764), table, strict=True):
        for left, width, text in zip((50, 125, 225), (75, 100, 100), row, strict=True):
            page.saveState()
            cell = page.beginPath()
            cell.rect(left, top - 4, width, 16)
            page.clipPath(cell, stroke=0)
            page.drawString(left, top, text)
            page.restoreState()
    page.save()
    assert rows(read(out.getvalue()).reading) == table
