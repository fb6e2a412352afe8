"""A PDF's cells, and the paragraphs in them, are known before its words are put together."""

import io

import pytest
from reportlab.pdfgen import canvas

from services.redaction.detectors.base import detect
from services.redaction.detectors.cells.rows import with_cells
from tests.builders.detectors.case_register import CASE
from tests.builders.readings import rows
from tests.builders.typeset import typeset

pytestmark = pytest.mark.slow

DAYS = ["Week", *("Mon", "Tue", "Wed", "Thu", "Fri") * 2]
WEEKS = [["Autumn", *"IIIIOOOONN"], ["Spring", *"/\\OOOOL\\/O"], ["Summer", *"OOOOOOOOOO"]]


def draw_grid(table, *, ruled=True, turn=0):
    """A table of narrow columns, with the headings of those perhaps on their side."""
    page = canvas.Canvas(out := io.BytesIO(), invariant=1)
    page.setFontSize(9)
    lefts = [40, *range(130, 131 + 28 * (len(table[0]) - 1), 28)]
    floors = [780, *range(710, 709 - 18 * (len(table) - 1), -18)]
    for row, floor in zip(table, floors[1:], strict=True):
        page.drawString(44, floor + 5, row[0])
        for cell, left in zip(row[1:], lefts[1:], strict=False):
            if turn and row is table[0]:
                page.saveState()
                page.translate(left + 14, floor + 35)
                page.rotate(turn)
                for down, line in enumerate(cell.split("|")):
                    page.drawCentredString(0, 2 - 10 * down, line)
                page.restoreState()
            else:
                page.drawCentredString(left + 14, floor + 5, cell)
    if ruled:
        page.grid(lefts, floors)
    page.save()
    return out.getvalue()


def list_proposed(reading):
    """The words of each proposal."""
    return [reading.text[span.start : span.end] for span in detect(with_cells(reading), CASE)]


@pytest.mark.parametrize("ruled", [True, False])
def test_each_mark_of_a_register_keeps_its_cell(read, ruled):
    """Drawn lines tell the cells, and so do headings; a week of absence is nobody's name."""
    reading = read(draw_grid([DAYS, *WEEKS], ruled=ruled)).reading
    assert rows(reading) == [DAYS, *WEEKS]
    assert not [said for said in list_proposed(reading) if "O" in said]


def test_a_ruled_register_needs_no_headings(read):
    """They may be on the page before."""
    assert rows(read(draw_grid(WEEKS)).reading) == WEEKS


@pytest.mark.parametrize("ruled", [True, False])
@pytest.mark.parametrize("count", [1, 2])
def test_a_name_written_one_letter_to_a_box_is_still_proposed(read, ruled, count):
    """Registered or not."""
    form = [["Surname", *"THRELFALL"], ["Other name", *"OKAFOR", "", "", ""]][:count]
    proposed = [
        "".join(said.split()) for said in list_proposed(read(draw_grid(form, ruled=ruled)).reading)
    ]
    assert {"".join(row[1:]) for row in form} <= set(proposed)


@pytest.mark.parametrize("turn", [90, 270])
@pytest.mark.parametrize("columns", [5, 14])
def test_headings_on_their_side_stay_over_their_columns(read, turn, columns):
    """Also those of two lines, and where they have most of the page's letters."""
    dates = [f"{day:02}/03/2025" for day in range(1, columns)]
    marks = [[who, *("PASAP" * 3)[:columns]] for who in ("School", "Police")]
    reading = read(draw_grid([["Agency", *dates, "Review|in June"], *marks], turn=turn)).reading
    assert rows(reading) == [["Agency", *dates, "Review in June"], *marks]
    assert reading.pages[0].turned == 0


def test_a_watermark_over_a_table_is_in_no_cell(read):
    """It is no part of the entry that it happens to lie on."""
    mark = '#set page(foreground: rotate(-45deg, text(30pt, fill: gray, "DRAFT")))'
    table = "#table(columns: (60pt, 1fr), rows: (20pt, 600pt), [Item], [Notes], [1], [Seen])"
    assert rows(read(typeset(f"{mark}\n{table}")).reading) == [["Item", "Notes"], ["1", "Seen"]]


@pytest.mark.parametrize("stroke", ["0.5pt", "none"])
@pytest.mark.parametrize(("between", "width"), [("\n\n", 68), (" \\ ", 150)])
def test_paragraphs_in_a_cell_stay_apart_and_wrapped_lines_flow(read, stroke, between, width):
    """Told by the room between them or behind them; no name swallows the next line."""
    table = [
        ["Item", "Notes", "Who will do it, and by when" if width > 100 else "Who"],
        ["1", "Present: Helen Garside\nApologies: Omar Latif\nQuorum was reached.", "All"],
        ["2", "Ring the school.", "Helen Garside\nOmar Latif\nJune Pickles"],
        ["3", "Helen Garside will chair it. It was agreed by June Pickles and the others.", "All"],
    ]
    cells = ", ".join(f"[{cell}]".replace("\n", between) for row in table for cell in row)
    head = f"columns: (40pt, 240pt, {width + 10}pt), stroke: {stroke}"
    reading = read(
        typeset(f"#set par(spacing: 0.95em, leading: 0.5em)\n#table({head}, {cells})")
    ).reading
    if stroke != "none" or between != "\n\n":  # without lines, such room also parts rows
        assert rows(reading) == table
    assert set(list_proposed(reading)) == {"Helen Garside", "Omar Latif", "June Pickles"}


@pytest.mark.parametrize("align", ["left", "center", "right"])
@pytest.mark.parametrize("leading", ["0.5em", "1.6em"])
def test_no_break_is_made_where_a_line_was_only_full(read, align, leading):
    """At any width, however the cell is aligned and its lines are spaced."""
    said = "Helen Garside met Omar Latif and June Pickles at Moor End on Monday in the hall"
    cell = f"#set par(leading: {leading}); {said}"
    pages = (
        f"#table(columns: (50pt, {width}pt), align: {align}, [Item of note], [Notes], [1], [{cell}])"
        for width in range(90, 260, 13)
    )
    found = rows(read(typeset("#pagebreak()".join(pages))).reading)
    assert {row[1] for row in found[1::2]} == {said}


def type_lines(lines):
    """A page of typewriting, whose spaces are as wide as its letters."""
    page = canvas.Canvas(out := io.BytesIO(), invariant=1)
    page.setFont("Courier", 11)
    for number, line in enumerate(lines):
        page.drawString(60, 760 - 14 * number, line)
    page.save()
    return out.getvalue()


def test_one_typewritten_space_parts_no_cells(read):
    """A list whose words line up is no table, and each of its lines is one name."""
    names = ["Dr. A. Ellingham", "Dr. D. Ford", "Dr. P. Wood"]
    reading = read(type_lines(names)).reading
    assert rows(reading) == []
    assert list_proposed(reading) == names


def test_typewritten_columns_are_cells(read):
    """Two spaces are enough where they line up."""
    table = [["Dr. A. Hall", "Present"], ["Dr. D. Ford", "Absent"], ["Dr. P. Wood", "Present"]]
    assert rows(read(type_lines(["  ".join(row) for row in table])).reading) == table
