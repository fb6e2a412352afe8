"""Chronologies printed to PDF: over several pages, with empty cells and rows that a page cuts."""

import io
import random

import pytest
from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import PageBreak, Paragraph, SimpleDocTemplate, Table

from tests.builders.chronology_command import run, written
from tests.builders.typeset import typeset

__all__ = ["run"]
pytestmark = pytest.mark.slow

HEAD = ["Ref", "Date", "Time", "End Date", "Source of Information", "Event", "Comments"]
WORDS = "the nurse called and found that nobody was in so a card was left".split()
GRID = [("GRID", (0, 0), (-1, -1), 0.5, "black")]


def events(count):
    """Rows of very different lengths, with most cells empty."""
    chance = random.Random(count)
    return [
        [str(day), f"{day} March 2015", chance.choice(["", "14:10"]), "",
         chance.choice(["", "Health visiting record"]),
         " ".join(["Then", *chance.choices(WORDS, k=chance.choice([2, 9, 70])), "again."]),
         chance.choice(["", "", "Not followed up"])]
        for day in range(1, count + 1)
    ]  # fmt: skip


def built(*story):
    """By reportlab: texts, and tables as their rows and their style."""
    out, style = io.BytesIO(), ParagraphStyle("cell", fontSize=9, leading=11)

    def made(part):
        if isinstance(part, tuple):
            cells = [[Paragraph(one, style) for one in row] for row in part[0]]
            return Table(cells, style=[*part[1], ("VALIGN", (0, 0), (-1, -1), "TOP")])
        return Paragraph(part, style) if part else PageBreak()

    SimpleDocTemplate(out, invariant=True).build(list(map(made, story)))
    return out.getvalue()


def test_with_borders_or_without_every_cell_is_read(run, tmp_path):
    """With headings on each page or only the first, and drawn in every way."""
    rows = events(20)
    head, body = (", ".join(f"[{it}]" for row in one for it in row) for one in ([HEAD], rows))
    files = {
        f"{stroke}{repeat}={number}{repeat}.pdf": typeset(
            f"#set text(9pt, hyphenate: false)\n#table(columns: (1fr, 2fr, 2fr, 2fr, 3fr, 4fr, 3fr),"
            f" stroke: {stroke}, table.header(repeat: {repeat}, {head}), {body})"
        )
        for number, stroke in enumerate(("black", "none", "(y: black)"))
        for repeat in ("true", "false")
    }
    files["grid=grid.pdf"] = built(([HEAD, *rows], GRID))
    boxes = [("BOX", (x, y), (x, y), 1, "black") for x in range(7) for y in range(21)]
    files["boxes=boxes.pdf"] = built(([HEAD, *rows], boxes))
    result = run(files)
    found = written(result, tmp_path)
    for name in files:
        own = [row for row in found if row["agency"] == name.partition("=")[0]]
        assert [
            (row["date"], row["time"], *(" ".join(row[it].split()) for it in ("source", "event")))
            for row in own
        ] == [(f"2015-03-{row[0]:0>2}", row[2], row[4], row[5]) for row in rows], name
    assert "in no row" not in result.stderr


def test_a_merged_date_is_that_of_its_rows_and_an_empty_one_is_a_guess(run, tmp_path):
    """A row without a date at the top of a page is not the rest of the row before."""
    first = [HEAD[1:2] + HEAD[4:6], ["1/3/2015", "Log", "One."], ["", "Log", "Two."]]
    second = [first[0], ["", "Diary", "Three."], ["2/3/2015", "Log", "Four."]]
    data = built((first, [*GRID, ("SPAN", (0, 1), (0, 2))]), "", (second, GRID))
    rows = written(run({"a.pdf": data}), tmp_path)
    assert [(row["date"], row["uncertain"], row["event"]) for row in rows] == [
        ("2015-03-01", "no", "One."), ("2015-03-01", "no", "Two."),
        ("2015-03-01", "yes", "Three."), ("2015-03-02", "no", "Four."),
    ]  # fmt: skip


def test_an_event_outside_the_table_is_reported(run):
    """By its page; a date above the table is none."""
    table = ([HEAD, *events(2)], GRID)
    data = built("1 May 2016", table, "", "9 March 2015 The nurse called again.", "", table)
    assert "are in no row: 1, on page 2." in run({"a.pdf": data}).stderr
