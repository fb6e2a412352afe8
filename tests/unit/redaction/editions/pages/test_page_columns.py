"""What stands in a column of a PDF's page stays there, and no other gap tells a name's length."""

import io
import random
from dataclasses import dataclass, replace
from functools import cache

import pypdfium2
import pytest
from reportlab.pdfbase.pdfmetrics import stringWidth
from reportlab.pdfgen.canvas import Canvas

from services.redaction.editions.pages.lines.segments import Segmenter
from services.redaction.engine.copies import pipeline
from tests.builders.editions.typed import REVIEWER, Source, list_ways, locate, type_pages

pytestmark = pytest.mark.slow

NAMES = ["Jo", "Mwmwm", "Siobhan Gallagher"]
HEADINGS = ["Attended", "No", "Refused", "Not asked", "Late", "Score"]
VALUES = ["X", "X", "7", "Yes", "12.5", "by phone"]
LEFT, CENTRE, RIGHT = 0.0, 0.5, 1.0
PAGE = (720, 260)
TABLES = 60
PADDING = 5
ROUNDED = 4.0  # points by which a cell moves whose place no other line shares


@dataclass(frozen=True)
class Table:
    """A table whose first row has the headings. "{name}" stands for the hidden name."""

    rows: list[list[str]]
    edges: list[float]
    heading_share: float
    shares: list[float]
    font: str
    rules: str
    is_drawn_by_columns: bool

    def list_cells(self, name):
        """Yield the text, left edge, base line and column of each cell that holds something."""
        for number, row in enumerate(self.rows):
            for column, cell in enumerate(row):
                text = cell.format(name=name)
                share = self.shares[column] if number else self.heading_share
                left, right = self.edges[column] + PADDING, self.edges[column + 1] - PADDING
                room = right - left - stringWidth(text, self.font, 9)
                if text:
                    yield text, left + share * room, 220 - 20 * number, column

    def draw(self, page, name):
        """Draw the table on a page of its own."""
        page.setFont(self.font, 9)
        page.drawString(30, 30, "The chair thanked everybody for coming, and closed the meeting.")
        cells = list(self.list_cells(name))
        if self.is_drawn_by_columns:
            cells.sort(key=lambda cell: cell[3])
        for text, x, y, _ in cells:
            page.drawString(x, y, text)
        levels = [233 - 20 * number for number in range(len(self.rows) + 1)]
        if self.rules == "grid":
            page.grid(self.edges, levels)
        if self.rules == "level":
            for y in levels:
                page.line(self.edges[0], y, self.edges[-1], y)
        page.showPage()


def make_table(chance):
    """Return a sparse table with names in one column, or in its headings."""
    count = chance.randint(2, 5)
    named = chance.choice([0, 0, chance.randrange(count)])
    is_named_in_headings = chance.random() < 0.2
    rows = [chance.sample(HEADINGS, count)]
    for _ in range(chance.randint(1, 6)):
        row = [chance.choice(VALUES) if chance.random() < 0.5 else "" for _ in range(count)]
        row[named] = chance.choice(["{name}", "{name}", "Mr {name}", "The nurse"])
        rows.append(row)
    if is_named_in_headings:
        rows[0][named] = "{name}"
    edges = [25.0]
    for column in range(count):
        edges.append(edges[-1] + chance.uniform(*((135, 170) if column == named else (75, 120))))
    return Table(
        rows,
        edges,
        heading_share=chance.choice([LEFT, CENTRE, RIGHT]),
        shares=[chance.choice([LEFT, CENTRE, RIGHT]) for _ in range(count)],
        font=chance.choice(["Helvetica", "Times-Roman", "Courier"]),
        rules=chance.choice(["none", "none", "level", "grid"]),
        is_drawn_by_columns=chance.random() < 0.25,
    )


def make_tables():
    """Return the same tables in every run."""
    chance = random.Random(97)
    return [make_table(chance) for _ in range(TABLES)]


def read_tables(tables, name):
    """Return a PDF with a page for each table."""
    out = io.BytesIO()
    page = Canvas(out, pagesize=PAGE, invariant=1)
    for table in tables:
        table.draw(page, name)
    page.save()
    return Source.read(out.getvalue())


@cache
def copy_tables(name):
    """Return the copy of all tables in which a name is hidden."""
    source = read_tables(make_tables(), name)
    return source.build(source.want(name))


def list_letters(copy, number, base):
    """Return each letter on one line of a page, with its left and right edge."""
    page = pypdfium2.PdfDocument(copy)[number]
    text = page.get_textpage()
    if page.get_width() == PAGE[0]:
        base += page.get_height() - PAGE[1]  # A key to short labels makes a page longer.
    letters = []
    for index in range(text.count_chars()):
        left, bottom, right, top = text.get_charbox(index, loose=True)
        letter = text.get_text_range(index, 1)
        if letter.strip() and abs((bottom + top) / 2 - base - 3) < 8:
            letters.append((letter, left, right))
    return sorted(letters, key=lambda found: found[1])


def require_cells_in_columns(copy, tables, name):
    """Assert that each cell is between its column's edges, and in place if nothing in it is hidden."""
    for number, table in enumerate(tables):
        if all(sum(map(bool, row)) == 1 for row in table.rows[1:]):
            continue  # Nothing stands under the other headings, so nothing shows that they are any.
        for text, x, base, column in table.list_cells(name):
            left, right = table.edges[column : column + 2]
            letters = list_letters(copy, number, base)
            inside = [found for found in letters if left < (found[1] + found[2]) / 2 < right]
            said = "".join(letter for letter, _, _ in inside)
            if name in text:
                # A label may be longer than its name, and reach into the room beside its column.
                label = [found for found in letters if found[0] in "[]"]
                assert label, (number, text, table)
                assert label[0][1] < right - PADDING, (number, text, table)
                assert label[-1][2] > left + PADDING, (number, text, table)
            else:
                start = said.find(text.replace(" ", ""))
                assert start >= 0, (number, text, table)
                assert inside[start][1] == pytest.approx(x, abs=ROUNDED), (number, text, table)


@pytest.mark.parametrize("name", NAMES)
def test_every_cell_of_tables_of_many_shapes_stays_in_its_column(name):
    """With and without ruled lines, however headings and cells are aligned."""
    copy = copy_tables(name)
    assert set(list_ways(copy)) == {"type"}
    require_cells_in_columns(copy, make_tables(), name)


def test_a_painted_page_keeps_its_columns_too():
    """Without grounds, every page becomes a picture."""
    tables = make_tables()[:20]
    source = replace(read_tables(tables, "Mwmwm"), grounds=None)
    copy = source.build(source.want("Mwmwm"))
    assert set(list_ways(copy)) == {"painted"}
    require_cells_in_columns(copy, tables, "Mwmwm")


def shows_alignment(table, column):
    """Return whether a column's heading is neither a name nor as wide as one of the names.

    Words of one width are set left, centred and set right all at once.
    """
    heading, *cells = (row[column] for row in table.rows)
    named = [cell.format(name=name) for cell in cells if "{" in cell for name in NAMES]
    width = stringWidth(heading, table.font, 9)
    differences = [abs(stringWidth(cell, table.font, 9) - width) for cell in named]
    return "{" not in heading and all(difference > 5 for difference in differences)


def test_names_of_different_widths_give_the_same_cells():
    """A name that is aligned as its heading is, or begins at its cell's edge, leaves no trace."""
    compared = 0
    documents = [pypdfium2.PdfDocument(copy_tables(name)) for name in NAMES]
    for number, table in enumerate(make_tables()):
        [named] = {row.index(cell) for row in table.rows for cell in row if "{" in cell} or {0}
        shares = {table.shares[named], table.heading_share}
        if shares == {LEFT} or (len(shares) == 1 and shows_alignment(table, named)):
            pictures = {pdf[number].render(scale=3).to_pil().tobytes() for pdf in documents}
            assert len(pictures) == 1, (number, table)
            compared += 1
    assert compared >= TABLES // 10


def copy_for_each_name(*drawings):
    """Return the different copies of the same pages with names of different widths."""
    copies = set()
    for name in NAMES:
        pages = [lambda page, draw=draw, name=name: draw(page, name) for draw in drawings]
        source = Source.read(type_pages(*pages))
        copies.add(source.build(source.want(name)))
    return copies


def test_words_after_a_gap_that_is_no_column_close_up():
    """Typed spaces, the same line twice, a ragged list, a form's fields, a line set to the right."""
    gap = " " * 9

    def spaced(page, name):
        page.drawString(40, 200, f"{name}{gap}was seen")
        page.drawString(40, 186, "The health visitor came on the next day, and again")
        page.drawString(40, 172, f"{name}{gap}was seen")
        page.drawString(40, 120, f"Ward: 5{gap}{gap}{gap}{gap}{gap}{gap}Bed: 3")
        page.drawString(40, 106, f"Name: {name}{gap}Age: 4")

    def ragged(page, name):
        page.drawString(40, 200, f"Who{gap}Came")
        page.drawString(40, 186, f"{name} too{gap}X")
        page.drawRightString(380, 90, f"Page 1{gap}{name}")

    assert len(copy_for_each_name(spaced)) == 1
    assert len(copy_for_each_name(ragged)) == 1


def test_a_justified_line_is_no_row_of_a_table():
    """Its spaces are wide, and each tells how long the name is."""

    def justified(page, name):
        for y, line in ((200, "The health visitor then"), (186, f"saw {name} at home")):
            text = page.beginText(40, y)
            text.setWordSpace((260 - stringWidth(line, "Helvetica", 11)) / line.count(" "))
            text.textOut(line)
            text.setWordSpace(0)
            page.drawText(text)
        page.drawString(40, 172, "on Monday.")

    assert len(copy_for_each_name(justified)) == 1


def test_a_page_number_stays_at_the_right_margin():
    """No other line ends there."""

    def header(page, name):
        page.drawString(40, 220, f"Report on {name}")
        page.drawRightString(380, 220, "Page 4")

    [copy] = copy_for_each_name(header)
    assert locate(copy, "Page 4")[2] == pytest.approx(380, abs=0.6)


def test_a_last_row_on_the_next_page_keeps_its_column():
    """Its headings are on the page before."""

    def headings(page, _):
        page.drawString(40, 120, "Name")
        page.drawCentredString(200, 120, "Agreed")
        page.drawCentredString(300, 120, "Refused")

    def last_row(page, name):
        page.drawString(40, 220, name)
        page.drawCentredString(300, 220, "X")

    [copy] = copy_for_each_name(headings, last_row)
    [cross] = [found for found in list_letters(copy, 1, 220) if found[0] == "X"]
    assert (cross[1] + cross[2]) / 2 == pytest.approx(300, abs=0.6)


def test_a_cross_that_was_spaced_under_its_heading_does_not_tell_the_width_of_the_name():
    """The typist pressed the space bar until it stood there, so its exact place depends on it."""
    places = set()
    for name in NAMES:

        def spaced(page, name=name):
            page.drawString(40, 200, "Name")
            page.drawString(200, 200, "Agreed")
            page.drawString(280, 200, "Refused")
            line = name
            while 40 + stringWidth(line, "Helvetica", 11) < 286:
                line += " "
            page.drawString(40, 186, f"{line}X")

        source = Source.read(type_pages(spaced))
        places.add(locate(source.build(source.want(name)), "X")[0])
    [place] = places
    assert 280 < place < 310


def test_a_mark_keeps_its_column_beside_a_name_that_fills_its_own():
    """In typewriting, one space is all that parts them."""

    def typewritten(page):
        page.setFont("Courier", 10)
        page.drawString(40, 200, "Name                    Refused   Agreed")
        page.drawString(40, 186, "Gjpqy Featherstonehaugh X")
        page.drawString(40, 172, "The nurse                         X")

    source = Source.read(type_pages(typewritten))
    copy = source.build(source.want("Gjpqy Featherstonehaugh"))
    [cross] = [found for found in list_letters(copy, 0, 186) if found[0] == "X"]
    assert cross[1] == pytest.approx(locate(copy, "Refused")[0], abs=0.6)


@pytest.mark.parametrize("pitch", [14, 35])
def test_a_name_before_a_row_of_marks_is_not_read_as_letter_spaced(pitch):
    """Its words were joined into one, which no detector takes for a name."""

    def register(page):
        for y, name in ((186, "Wilhelmina Ash"), (172, "The other girl")):
            page.drawString(20, y, name)
            for day, mark in enumerate("XOXX LX XX"):
                page.drawCentredString(120 + pitch * day * 0.9, y, mark)

    text = Source.read(type_pages(register)).reading.text
    assert "Wilhelmina Ash" in text
    assert "The other girl" in text


def prove(source, name):
    """Build a copy, and return why the verifier stops it."""
    wanted = source.want(name)
    with pipeline.Witness() as witness:
        copy = source.build(wanted, witness)
        report = pipeline.prove("copy.pdf", copy, wanted.register, REVIEWER, (), witness)
    return {finding.reason for finding in report.findings}


def test_the_verifier_stops_none_of_the_tables():
    """Its check of columns is narrower than the builder's rules."""
    source = read_tables(make_tables(), "Siobhan Gallagher")
    source.grounds.read(source.reading)
    assert prove(source, "Siobhan Gallagher") == set()


def test_the_verifier_stops_a_builder_that_moves_a_cross(monkeypatch):
    """The reader finds no table here, since no two rows have the same cells."""

    def attendance(page):
        page.drawString(40, 200, "Name")
        for x, heading in ((170, "Attended"), (250, "Apologies"), (340, "Refused")):
            page.drawCentredString(x, 200, heading)
        for y, name, x in ((180, "The nurse", 170), (160, "Nora Ash", 340), (140, "A GP", 250)):
            page.drawString(40, y, name)
            page.drawCentredString(x, y, "X")

    source = Source.read(type_pages(attendance))
    source.grounds.read(source.reading)
    assert prove(source, "Nora Ash") == set()
    monkeypatch.setattr(Segmenter, "_find_columns", lambda _, line, *__: [None] * len(line))
    assert prove(source, "Nora Ash") == {"word-moved"}


def test_the_text_keeps_apart_what_stands_on_either_side_and_each_row():
    """A relative and a screen reader get the text, in which a worry ran on into a strength."""

    def sides(page):
        page.drawString(40, 214, "The house is clean.")
        page.drawString(220, 200, "He has the children overnight.")
        page.drawString(40, 186, "Meals are regular.")
        for y, name, x in ((130, "The health visitor", 340), (116, "The school nurse", 270)):
            page.drawString(40, y, name)
            page.drawString(x, y, "X")

    lines = Source.read(type_pages(sides)).reading.text.splitlines()
    assert "He has the children overnight." in lines
    assert "The health visitor X" in lines


def test_a_few_spaces_make_no_column_of_a_place_that_a_far_line_has_by_chance():
    """A title's middle, and a table below, lie where the words after the name happen to."""
    name, rest = "Siobhan Gallagher", "have read this plan"
    start = 40 + stringWidth(f"I, {name}      ", "Helvetica", 11)

    def declaration(page):
        page.drawCentredString(start + stringWidth(rest, "Helvetica", 11) / 2, 220, "The plan")
        page.drawString(40, 120, f"I, {name}      {rest}")
        page.drawString(40, 106, "Ward 5")
        page.drawString(300, 106, "Bed 3")

    source = Source.read(type_pages(declaration))
    copy = source.build(source.want(name))
    assert locate(copy, "have")[0] - locate(copy, "A]")[2] < 4


def test_the_nearest_line_says_how_a_name_is_aligned():
    """Two cells further up end where the name does, by chance."""
    name = "Siobhan Gallagher"
    end = 150 + stringWidth(name, "Helvetica", 11)

    def form(page):
        for y, heading in ((220, "Seen"), (206, "Not seen")):
            page.drawString(40, y, "Visit")
            page.drawRightString(end, y, heading)
        for y, field, answer in ((120, "Name of child", name), (106, "Father", "Not known")):
            page.drawString(40, y, field)
            page.drawString(150, y, answer)

    source = Source.read(type_pages(form))
    assert locate(source.build(source.want(name)), "[Child")[0] == pytest.approx(150, abs=0.6)
