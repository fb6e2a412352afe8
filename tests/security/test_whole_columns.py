"""An officer takes a whole column out of a table with one change."""

import io
from collections import Counter

import openpyxl
import pikepdf
import pytest

from tests.builders.files import docx, paragraph, pdf_ruled_table
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.papers import CHILD_NAME

__all__ = ["case", "exchange"]

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

HEADINGS = ["Step", "Source", "Outcome"]
ROWS = [
    ["first", "the baker", "closed"],
    ["second", "03/02/2026", "open"],
    ["third", "Priya Raman upstairs", "late"],
    ["fourth", CHILD_NAME, "early"],
]
VALUES = [row[1] for row in ROWS]


def make_csv():
    """The table as lines."""
    return "".join(f"{','.join(row)}\n" for row in [HEADINGS, *ROWS]).encode()


def make_workbook():
    """The table with a hidden row, and a second sheet of the same width."""
    book = openpyxl.Workbook()
    for row in [HEADINGS, *ROWS]:
        book.active.append(row)
    book.active.row_dimensions[4].hidden = True
    book.create_sheet().append(["other", "sheet", "stays"])
    written = io.BytesIO()
    book.save(written)
    return written.getvalue()


def make_word():
    """The table in a Word file."""
    cells = [[f"<w:tc>{paragraph(cell)}</w:tc>" for cell in row] for row in [HEADINGS, *ROWS]]
    rows = "".join(f"<w:tr>{''.join(row)}</w:tr>" for row in cells)
    return docx(f"<w:tbl>{rows}</w:tbl>")


def make_pdf():
    """The table over two pages, each with the headings."""
    tables = [[HEADINGS, *ROWS[:2]], [HEADINGS, *ROWS[2:]]]
    pages = [
        pikepdf.open(io.BytesIO(pdf_ruled_table(rows, (60, 180, 380, 520)))) for rows in tables
    ]
    pages[0].pages.extend(pages[1].pages)
    written = io.BytesIO()
    pages[0].save(written)
    return written.getvalue()


def list_marks(case):
    """The words, the label and the state of each mark."""
    view = case.ask_about("table", "officer", "GET", "/workbench")
    states = {mark["id"]: (mark["label"], mark["state"]) for mark in view["marks"]}
    values = [value for group in view["groups"] for value in group["values"]]
    return sorted((value["text"], *states[mark]) for value in values for mark in value["marks"])


def take_out_column(case, words):
    """The result of taking out the column in which some words stand."""
    place = case.locate("table", words)
    return case.try_change("table", "column", item=place["item"], start=place["start"])


@pytest.mark.parametrize(
    ("kind", "make"),
    [("csv", make_csv), ("xlsx", make_workbook), ("docx", make_word), ("pdf", make_pdf)],
)
def test_every_value_of_a_column_is_taken_out_and_one_undo_puts_all_back(case, kind, make):
    """Its heading and the other columns stay, and nothing in it is left to decide."""
    case.upload("table", make(), kind=kind)
    before = list_marks(case)
    result = take_out_column(case, "baker")
    added = Counter(list_marks(case)) - Counter(before)
    assert {words for words, label, _ in added if label == "Removed"} == set(VALUES)
    assert {state for *_, state in list_marks(case)} == {"accepted"}
    [undo] = result["undo"]
    assert case.try_change("table", **undo)["error"] is None
    assert list_marks(case) == before


def test_a_copy_has_nothing_of_the_column(case):
    """Not even the date or the child's label, which its recipient reads anywhere else."""
    case.upload("table", make_word(), kind="docx")
    take_out_column(case, "Source")
    case.share("table")
    rows = "first [Removed] closed second [Removed] open third [Removed] late fourth [Removed]"
    assert f"Step Source Outcome {rows}" in case.read("table")


def test_words_outside_a_table_are_refused(case):
    """Nothing is taken out."""
    case.upload("table", "The baker rang.")
    assert take_out_column(case, "baker")["error"]["code"] == "column-missing"
    assert list_marks(case) == []
