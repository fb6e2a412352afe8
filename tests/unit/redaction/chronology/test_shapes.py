"""Chronologies as agencies lay them out, through the command. The rows are model-written."""

import io
import random
from datetime import date, datetime, time

import pytest
from docx import Document
from openpyxl import Workbook

from tests.builders.chronologies import K1, SAVED
from tests.builders.chronology_command import EXPECTED, run, written

__all__ = ["run"]
pytestmark = pytest.mark.slow

HEAD = ["Date", "Source", "Event"]
ONE, TWO, THREE = "one visit was made", "two calls were made", "three letters were sent"
A, B, C = ["01/02/2016", "Diary", ONE], ["02/02/2016", "File", TWO], ["03/03/2017", "Log", THREE]
PLAIN = ["2016-02-01 Diary one", "2016-02-02 File two", "2017-03-03 Log three"]
FAMILY = [["Name", "DOB", "Relationship"], ["Becky Okafor", "01/02/1990", "Mother of the child"]]
VERSIONS = [["Version", "Date", "Description"], ["1", "05/05/2017", "First draft was written"]]
CHANGES = [["Date", "Summary of changes", "Author"], ["05/05/2017", "First draft was written", "X"]]
ACTIONS = [["Action", "By when", "Owner"], ["Train all of the staff", "09/09/2017", "Manager"]]
SIGNED = [["Completed by", "The manager"], ["Date completed", "06/06/2017"]]
NUMBERED = [["No.", *HEAD], ["1", *A], ["2", *B], ["3", *C]]
SHAPES = {
    "no headings": ([[A, B, C]], PLAIN),
    "no headings under a preamble": (
        ["Chronology", [["Name of child", "Amelia Okafor"], ["DOB", "03/04/2012"]], [A, B, C]], PLAIN
    ),
    "one row": ([[HEAD, A]], PLAIN[:1]),
    "descending": ([[HEAD, C, B, ["01/02/2016", "Log", THREE], A]],
                   [PLAIN[0], "2016-02-01 Log three", *PLAIN[1:]]),
    "a table for each year": (["2016", [HEAD, A, B], "2017", [HEAD, C]], PLAIN),
    "the second without headings": ([[HEAD, A], "Part two", [B, C]], PLAIN),
    "years as bands": (
        [[HEAD, ["2016", "", ""], ["1 Feb", *A[1:]], B, ["2017", "", ""], ["3rd March", *C[1:]]]],
        PLAIN,
    ),
    "months and days as bands": (
        [[HEAD, ["February 2016", "", ""], ["1st", *A[1:]], ["Tue 2", *B[1:]],
          ["Friday 3 March 2017", "", ""], ["", *C[1:]]]], PLAIN,
    ),
    "two rows of headings": (
        [[["Start", "", "End", "", "Source", "Event"], ["Date", "Time", "Date", "Time", "", ""],
          [A[0], "09:00", "04/02/2016", "10:00", *A[1:]]]],
        ["2016-02-01 2016-02-04 09:00 Diary one"],
    ),
    "a heading over two columns": (
        [[["Date", "Source", "Contact", "", "Comment"], ["", "", "With child", "With family", ""],
          [*A, "", ""], [*B[:2], "", TWO, ""], [*C, "", "None"]]], PLAIN,
    ),
    "headings under groups": ([[["When", "What", ""], HEAD, A, B, C]], PLAIN),
    "management review": (
        [[["Date", "Time", "Source of Information", "Contact with child", "Contact with family",
           "Communication within agency", "Communication external", "Response or outcome",
           "Comment"],
          [A[0], "", A[1], ONE, "", "", "", "None", "This was far too late in the day " * 9],
          [B[0], "n/a", B[1], "", TWO, "", "", "", ""], [C[0], "-", C[1], "", "", "", THREE, "", ""]]],
        PLAIN,
    ),
    "rated": (
        [[["RAG", "Age", "Date", "Source", "Details"], ["Red", "3", *A], ["Green", "3", *B],
          ["Amber", "4", *C]]], PLAIN,
    ),
    "day of the week": (
        [[["Day", *HEAD], ["Mon", *A], ["Tue", *B], ["Fri", *C]]], PLAIN
    ),
    "unused rows": (
        [[*NUMBERED, ["4", "", "", ""], ["", "", "", ""],
          ["5", "Click or tap to enter a date.", "Choose an item.", ""]]], PLAIN,
    ),
    "instructions and examples": (
        [[["Date (e.g. 22/05/2016)", "Source", "Event"], ["Please use one row for each", "", ""],
          ["dd/mm/yy", "Which record", "What was done"], ["e.g. 01/01/2015", "Notes", "A visit"],
          ["02/01/2015", "Notes", "Example: a call was made"], A, B, C]], PLAIN,
    ),
    "among other tables": (
        [VERSIONS, CHANGES, FAMILY, NUMBERED, ACTIONS, FAMILY, SIGNED], PLAIN
    ),
    "signed at once": ([NUMBERED, SIGNED], PLAIN),
    "renamed after a family": (
        [FAMILY, [["Pryd", "Ble", "Beth"], A, B, C], FAMILY], PLAIN
    ),
    "renamed under a form": (
        [[["Agency", "Police", "Date completed", ""]], [["Pryd", "Ble", "Beth"], A, B, C]], PLAIN
    ),
    "rows that look like headings": (
        [[HEAD, A, ["", "Review", "Date of review set"], B, ["unknown", "Contact", "Outcome"]]],
        [PLAIN[0], "2016-02-01 Review Date", PLAIN[1], "Contact Outcome"],
    ),
    "slips and line breaks": (
        [[HEAD, ["1 February\n2016\n2.30-3.30pm", "Diary", "one visit\n\nand more"],
          ["2 Febuary 2016", *B[1:]], ["03/03/217", *C[1:]]]],
        ["2016-02-01 14:30 Diary one", "File two", "Log three"],
    ),
    "attendance with comments": (
        [[["Date", "AM", "PM", "Notes"], ["01/02/2016", "/", "N", "Was ill at home"]]],
        ["2016-02-01 Was"],
    ),
    "midnight for no time": (
        [[["Date", "Time", *HEAD[1:]], [A[0], "00:00", *A[1:]], [B[0], "00:00", *B[1:]],
          ["2017-03-03 00:00:00", "", *C[1:]]]], PLAIN,
    ),
}  # fmt: skip
NONE = {
    "contacts": [["Name", "Role", "Telephone"], ["Becky Okafor", "Mother", "01632 960001"]],
    "form": [["Date of referral", "01/02/2016"], ["Reason", "The child was not brought to us"]],
    "attendance": [["Date", "AM", "PM", "Notes"], ["01/02/2016", "/", "N", ""]],
    "money": [["Date", "Description", "Debit", "Balance"], ["01/02/2016", "Taxi fare", "9", "91"]],
    "actions": ACTIONS,
    "changes": CHANGES,
}


def told(rows, agency):
    """Of each row its dates, time, source and first word."""
    fields = ("date", "end_date", "time", "source")
    return [
        " ".join(filter(None, [*(row[one] for one in fields), *_words(row)[:1]]))
        for row in rows
        if row["agency"] == agency
    ]


def _words(row):
    return (row["event"] or row["notes"].split(": ", 1)[-1]).split()


def saved(document):
    """A workbook or a Word document as bytes."""
    document.save(out := io.BytesIO())
    return out.getvalue()


@pytest.mark.parametrize("kind", SAVED)
def test_every_row_of_every_shape_once_and_in_order(run, tmp_path, kind):
    """And no line of another table, of headings or of instructions."""
    files = {f"{at}={at}.{kind}": parts for at, (parts, _) in enumerate(SHAPES.values())}
    rows = written(run(files), tmp_path)
    found = {name: told(rows, str(at)) for at, name in enumerate(SHAPES)}
    assert found == {name: expected for name, (_, expected) in SHAPES.items()}


def test_renamed_columns_in_any_order_keep_their_notes(run, tmp_path):
    """The source is known by the signs of its notes, and the start by being fuller than the end."""
    table, files = [["Rhif", "Pryd", "Awr", "Tan", "Awr olaf", "Ble", "Beth", "Barn"]], {}
    table += K1[2][1:]
    for seed in range(8):
        order = random.Random(seed).sample(range(8), 8)
        files[f"{seed}={seed}.csv"] = [[[row[at] for at in order] for row in table]]
    rows = written(run(files), tmp_path)
    for seed in range(8):
        own = [row for row in rows if row["agency"] == str(seed)]
        found = [(it["event"].split()[0], it["date"], it["end_date"], it["time"]) for it in own]
        assert found == [one[:4] for one in EXPECTED["K1"][1]], seed
        assert sum("Author's note" in row["notes"] for row in own) == 2


def test_a_merged_chronology_keeps_its_agencies(run, tmp_path):
    """With a source or without."""
    files = {
        "a.csv": [[["Agency", *HEAD], ["Police", *A]]],
        "b.csv": [[["Date", "Agency", "Event"], [B[0], "Housing", TWO]]],
    }
    assert [row["agency"] for row in written(run(files), tmp_path)] == ["Police", "Housing"]


def test_a_sheets_own_dates_hidden_rows_and_merged_cells(run, tmp_path):
    """Whatever their formats, on two sheets."""
    book = Workbook()
    sheet, other = book.active, book.create_sheet()
    for one in (sheet, other):
        one.append(["Date", "Time", "Source", "Event"])
    for day, code, clock in [
        (date(2016, 2, 1), "d-mmm-yy", time(9, 5)), (None, "General", 0.590277778),
        (date(2016, 3, 2), "m/d/yy", 930), (date(2016, 4, 1), "mmm-yy", None),
        (datetime.fromisoformat("2016-05-06 14:10"), "m/d/yy h:mm AM/PM", None),
        (date(2016, 6, 7), "yyyy-mm-dd hh:mm:ss", None), (None, "General", None),
    ]:  # fmt: skip
        sheet.append([day, clock, "Log", ONE])
        sheet.cell(sheet.max_row, 1).number_format = code
    sheet.merge_cells("A2:A3")
    sheet.row_dimensions[4].hidden = sheet.row_dimensions[8].hidden = True
    other.append([date(2017, 1, 1), None, "Log", ONE])
    found = told(written(run({"a=a.xlsx": saved(book)}), tmp_path), "a")
    assert [one.removesuffix("Log one").strip() for one in found] == [
        "2016-02-01 09:05", "2016-02-01 14:10", "2016-04", "2016-05-06 14:10",
        "2016-06-07", "2017-01-01",
        "[Withheld] [hidden by the sender] [hidden", "[hidden by the sender] [hidden",
    ]  # fmt: skip


def test_words_merged_cells_numbered_rows_and_inner_tables(run, tmp_path):
    """The whole of it stands in a table that only frames it."""
    document = Document()
    frame = document.add_table(2, 2)
    frame.cell(0, 0).text = "Section 3"
    rows = [["No.", *HEAD], ["", *A], ["", "", *B[1:]], ["", *C], ["", "", "Log", "four more"]]
    table = frame.cell(1, 1).add_table(len(rows) + 1, 4)
    for at, row in enumerate(rows):
        for cell, text in zip(table.rows[at].cells, row, strict=True):
            cell.text = text
        table.cell(at + 1, 0).paragraphs[0].style = "List Number"
    table.cell(1, 1).merge(table.cell(2, 1))
    inner = table.cell(3, 3).add_table(1, 2)
    inner.cell(0, 0).text, inner.cell(0, 1).text = "09/09/2009", "to Becky Okafor"
    table.cell(3, 3).add_paragraph("by post")
    rows = written(run({"a=a.docx": saved(document)}), tmp_path)
    assert told(rows, "a") == [PLAIN[0], "2016-02-01 File two", PLAIN[2], "2017-03-03 Log four"]
    assert rows[2]["event"].split() == f"{THREE} 09/09/2009 to [Mother] by post".split()


def test_a_csv_file_as_windows_saves_it(run, tmp_path):
    """Semicolons, its own encoding, a line break in a cell, and a preamble of short lines."""
    text = (
        "Chronology, final\r\nName;Amelia Okafor\r\n\r\nDate;Source;Event\r\n"
        '01/02/2016;\u00ac Author;"one \u00a35; then\r\nhome"\r\n02/02/2016;File;two, of them\r\n'
    )
    rows = written(run({"a.csv": text.encode("cp1252")}), tmp_path)
    assert [row["event"] for row in rows] == ["one \u00a35; then\nhome", "two, of them"]
    assert rows[0]["notes"].split("; ")[0] == "Author's note"
    assert "Under" not in rows[0]["notes"]


def test_dates_that_may_have_the_month_first_are_uncertain(run, tmp_path):
    """Where others of the table can be read in no other way."""
    table = [HEAD, A, ["02/14/2016", *B[1:]], ["03/15/2016", *C[1:]]]
    rows = written(run({"a.csv": [table]}), tmp_path)
    assert (rows[0]["date"], rows[0]["uncertain"]) == ("2016-01-02", "yes")


@pytest.mark.parametrize("name", NONE)
def test_other_tables_with_dates_are_refused(run, name):
    """Contacts, forms, attendance, money, actions and the history of a document."""
    assert "no chronology was found" in run({"a.csv": [NONE[name]]}).stderr
