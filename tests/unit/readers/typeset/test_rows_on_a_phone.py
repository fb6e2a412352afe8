"""A cell is given a heading only where the copy says that it is its column's. Model-written."""

import io

import docx
import lxml.html
import openpyxl
import pytest
from jinja2 import ChoiceLoader, Environment, FileSystemLoader, PackageLoader, PrefixLoader

from services.redaction.editions.typeset.text_edition import build_text_edition
from shared.ports.source import BytesSource
from shared.reader.released import released_page, released_pages
from shared.web.pages.assets import FOLDER
from tests.builders.editions.making import replace_all

pytestmark = pytest.mark.slow

HEADINGS = ["Day", "Seen", "Event"]
ROW = ["Monday", "Yes", "A visit"]
HEADED = list(zip(HEADINGS, ROW, strict=True))


@pytest.fixture
def copy(read):
    """Return a function that builds the typeset copy of a file, with some words replaced."""

    def build(content, labels=None):
        reading = read(content).reading
        written = replace_all(reading.text, labels or {})
        return BytesSource(build_text_edition(reading, written, title="Copy"))

    return build


def show(page):
    """Return a page's text as the reader has it."""
    frontend = PrefixLoader({"govuk_frontend_jinja": PackageLoader("govuk_frontend_jinja")})
    loader = ChoiceLoader([FileSystemLoader(FOLDER.parent / "templates"), frontend])
    macros = Environment(loader=loader, autoescape=True).get_template("lockgate/reader.html").module
    return lxml.html.fromstring(f"<div>{macros.text_of(page.section, 1, 3, page)}</div>")


def list_blocks(page):
    """Return each row of a page as its filled cells, each with its heading or None."""
    return [
        [(cell.get("data-heading"), cell.text_content()) for cell in row if cell.text_content()]
        for row in show(page).xpath("//tbody/tr")
    ]


def make_workbook(*sheets):
    """Return a workbook with these rows on each sheet."""
    book, out = openpyxl.Workbook(write_only=True), io.BytesIO()
    for rows in sheets:
        sheet = book.create_sheet()
        for row in rows:
            sheet.append(row)
    book.save(out)
    return out.getvalue()


def add_word_table(document, rows, *, is_headed=True):
    """Add a table, whose first row Word repeats on every page if it ``is_headed``."""
    table = document.add_table(len(rows), len(rows[0]))
    for row, texts in zip(table.rows, rows, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    if is_headed:
        table.rows[0]._tr.get_or_add_trPr().append(docx.oxml.OxmlElement("w:tblHeader"))
    return table


def save(document):
    """Return a Word document's bytes."""
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def test_a_later_page_has_the_headings_but_not_among_its_words(copy, sandbox):
    """So no quotation, search or stored place has them."""
    source = copy(make_workbook([HEADINGS, *[ROW] * 130]))
    page = released_page(sandbox, source, "pdf", 3)
    assert all(block == HEADED for block in list_blocks(page))
    assert show(page).xpath("//th[@scope='col']/@aria-label") == HEADINGS
    assert "Seen" not in page.text + show(page).text_content()


def test_a_table_never_takes_the_headings_of_the_one_before(copy, sandbox):
    """Both are as long, and run over pages."""
    document = docx.Document()
    add_word_table(document, [HEADINGS, *[ROW] * 60])
    document.add_paragraph("Another list")
    add_word_table(document, [["Red", "Green", "Blue"]] * 60, is_headed=False)
    pages = released_pages(sandbox, copy(save(document)), "pdf", 1)
    blocks = {tuple(block) for page in pages for block in list_blocks(page)}
    assert blocks == {tuple(HEADED), ((None, "Red"), (None, "Green"), (None, "Blue"))}


@pytest.mark.parametrize(
    ("first", "labels"),
    [
        (HEADINGS, {"Day\tSeen\tEvent": "[Withheld]"}),
        (HEADINGS, {"Seen": "[Withheld]"}),
        (["03/02/2026", "No", "A call"], {}),
        (["Tilly", "No", "A call"], {"Tilly": "[Child A]"}),
        (["Agency:", "Health", "North"], {}),
    ],
    ids=["withheld", "partly-withheld", "dated", "named", "form"],
)
def test_a_first_row_that_may_be_no_heading_labels_nothing(copy, sandbox, first, labels):
    """The cells are shown in their order."""
    page = released_page(sandbox, copy(make_workbook([first, ROW]), labels), "pdf", 1)
    assert list_blocks(page)[-1] == [(None, cell) for cell in ROW]


def test_the_answers_of_a_form_do_not_stand_under_its_first_answer(copy, sandbox):
    """Its first row looks like any table's headings."""
    form = make_workbook([["Agency", "Health"], ["Outcome", "Closed"]])
    page = released_page(sandbox, copy(form), "pdf", 1)
    assert list_blocks(page) == [[(None, "Outcome"), (None, "Closed")]]


def test_a_merged_cell_stands_under_all_its_headings_and_in_all_its_rows(copy, sandbox):
    """It is still only once among the page's words."""
    document = docx.Document()
    rows = [HEADINGS, ROW, ["", "No", "A call"], ["Friday", "Away all week", ""]]
    table = add_word_table(document, rows)
    table.cell(1, 0).merge(table.cell(2, 0))
    table.cell(3, 1).merge(table.cell(3, 2))
    page = released_page(sandbox, copy(save(document)), "pdf", 1)
    first, second, third = list_blocks(page)
    assert first == HEADED
    assert second == [("Seen", "No"), ("Event", "A call")]
    assert third == [("Day", "Friday"), ("Seen, Event", "Away all week")]

    shown = show(page)
    [repeated] = shown.xpath("//tbody/tr[2]/*[1]")
    assert (repeated.get("data-heading"), repeated.get("data-above")) == ("Day", "Monday")
    assert [cell.get("colspan") for cell in shown.xpath("//tbody/tr[3]/*")] == [None, "2"]
    assert page.text.count("Monday") == 1


def test_a_cell_that_ends_inside_a_heading_has_none(copy, sandbox):
    """Its columns are not those of the headings."""
    document = docx.Document()
    table = add_word_table(document, [["Day", "Seen", "", "Event"], ["Friday", "", "No", "A call"]])
    table.cell(0, 1).merge(table.cell(0, 2))
    table.cell(1, 0).merge(table.cell(1, 1))
    page = released_page(sandbox, copy(save(document)), "pdf", 1)
    assert list_blocks(page) == [[(None, "Friday"), (None, "No"), (None, "A call")]]


@pytest.mark.parametrize(("tag", "headings"), [("th", HEADINGS), ("td", [None] * 3)])
def test_an_emails_table_has_headings_if_it_says_so(copy, sandbox, tag, headings):
    """Its first row is otherwise one like the rest."""
    first = "".join(f"<{tag}>{heading}</{tag}>" for heading in HEADINGS)
    second = "".join(f"<td>{cell}</td>" for cell in ROW)
    head = "From: a@example.org\r\nSubject: Visits\r\nContent-Type: text/html\r\n\r\n"
    mail = f"{head}<table><tr>{first}</tr><tr>{second}</tr></table>".encode()
    page = released_page(sandbox, copy(mail), "pdf", 1)
    assert list_blocks(page)[-1] == list(zip(headings, ROW, strict=True))


def test_no_page_has_only_the_name_of_a_sheet(copy, sandbox):
    """A wide table gets paper of its own, and the few words above it go with it."""
    wide = [[f"Observation{letter}" for letter in "abcdefghi"]] * 3
    pages = list(released_pages(sandbox, copy(make_workbook(wide, wide)), "pdf", 1))
    assert [len(list_blocks(page)) for page in pages] == [2, 2]


def test_a_cross_stays_under_a_heading_that_is_not_marked_as_one(copy, sandbox):
    """In a block without headings, nothing would say which column the cross was in."""
    document = docx.Document()
    table = document.add_table(rows=0, cols=3)
    for cells in (["Name", "Present", "Absent"], ["The nurse", "", "X"]):
        for cell, text in zip(table.add_row().cells, cells, strict=True):
            cell.text = text
    page = released_page(sandbox, copy(save(document)), "pdf", 1)
    [shown] = show(page).xpath("//table")
    assert "lockgate-blocks" not in shown.classes
