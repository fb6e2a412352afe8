"""``lockgate chronology``, with the real readers, detectors and verifier."""

import json
from datetime import date

import pypdfium2
import pytest
from openpyxl import load_workbook

from services.redaction.chronology.export import COLUMNS, template
from services.redaction.domain.register.entries import load_register
from services.redaction.editions.spreadsheets.workbook_writer import Sheet, write_workbook
from services.redaction.engine.copies import pipeline
from shared.domain.copies.audience import Audience
from tests.builders.chronologies import K1, K2, K4, REGISTER, SAVED
from tests.builders.chronology_command import EXPECTED, run, written
from tests.builders.notification.mailbox import pages

__all__ = ["run"]

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("shape", EXPECTED)
def test_every_row_once_and_in_order_from_every_kind_of_file(run, tmp_path, shape):
    """Among preambles, instructions and other tables, in Word, a sheet, CSV and PDF."""
    parts, expected = EXPECTED[shape]
    rows = written(run({f"{kind}=a.{kind}": parts for kind in SAVED}), tmp_path)
    assert tuple(rows[0]) == COLUMNS
    for kind in SAVED:
        own = [row for row in rows if row["agency"] == kind]
        found = [(row["event"].split()[0], *(row[one] for one in COLUMNS[:4])) for row in own]
        assert found == expected, kind
    assert len(rows) == len(SAVED) * len(expected)


def test_flags_notes_and_the_remaining_columns(run, tmp_path):
    """What needs mending is in the row and is said, by the number of the row."""
    result = run({"Health=a.docx": K1})
    rows = {row["event"].split()[0]: row for row in written(result, tmp_path)}
    assert rows["third"]["notes"] == "Comments: Door not opened"
    assert (rows["third"]["source"], rows["third"]["reference"]) == (
        "Case notes",
        "Document 1, row 3",
    )
    assert rows["fifth"]["event"] == "fifth talk with [Mother]"
    assert rows["fifth"]["notes"] == "No source is given"
    assert (
        rows["sixth"]["notes"] == "The date is missing or could not be read; Start Date: 31/02/2016"
    )
    assert rows["seventh"]["notes"] == "Author's note; Until 17:30"
    assert "could not be read: row 6. No source is given: row 5." in result.stderr


@pytest.mark.parametrize(
    ("audience", "dates"),
    [("PANEL", ["[Day 0 - 19]", "[Day 0 - 11]"]), ("PUBLIC", ["[date: spring]"] * 2)],
)
def test_rows_are_merged_by_true_dates_and_written_by_the_policy(run, tmp_path, audience, dates):
    """Also a date that no detector would know, and one that could not be read."""
    rows = written(run({"a.csv": K1}, audience), tmp_path)
    assert [row["date"] for row in rows[3:5]] == dates
    assert [row["event"].split()[0] for row in rows[3:5]] == ["fifth", "second"]
    assert not any(day in str(rows) for day in ("22.05", "05-22", "31/02", "Amelia"))


def test_the_names_of_files_and_agencies_give_nobody_away(run, tmp_path):
    """A file without an agency is numbered, and an agency's name is redacted."""
    rows = written(run({"Amelia.csv": K2, "Carer of Amelia Okafor=b.csv": K4}), tmp_path)
    assert {row["agency"] for row in rows} == {"Agency 1", "Carer of [Child A]"}


@pytest.mark.parametrize("kind", ["csv", "xlsx", "pdf"])
def test_a_cell_that_begins_with_an_equals_sign_stays_text(run, tmp_path, kind):
    """In each kind of export."""
    table = [[["Date", "Source", "Event"], ["1/2/2016", "=A1", "=SUM(1,2) was typed"]]]
    assert run({"a.csv": table}, out=f"out.{kind}").exit_code == 0
    made = tmp_path / f"out.{kind}"
    if kind == "pdf":
        assert "=SUM(1,2) was typed" in " ".join(pages(made.read_bytes()))
    elif kind == "csv":
        assert "'=A1,\"'=SUM(1,2) was typed\"" in made.read_text()
    else:
        cell = load_workbook(made).worksheets[0]["G2"]
        assert (cell.data_type, cell.value) == ("s", "'=SUM(1,2) was typed")


@pytest.mark.parametrize("parts", [K4[:2], ["A letter of 1 May 2016."], template()])
def test_a_file_without_a_chronology_is_refused_by_name(run, tmp_path, parts):
    """A table of birth dates is none, and the file that was there stays as it was."""
    (tmp_path / "out.csv").write_text("before")
    name = "other.xlsx" if isinstance(parts, bytes) else "other.docx"
    result = run({"a.csv": K2, name: parts})
    assert result.exit_code == 2
    assert f"{name}: no chronology was found" in result.stderr
    assert (tmp_path / "out.csv").read_text() == "before"


def test_a_wrong_ending_or_an_input_as_output_is_refused(run):
    """Before anything is read."""
    assert ".csv, .xlsx or .pdf" in run({"a.csv": K2}, out="out.txt").stderr
    assert "one of those to merge" in run({"a.csv": K2}, out="a.csv").stderr


def test_a_table_over_several_pages_of_a_pdf_is_one(run, tmp_path):
    """Each row cites its page."""
    rows = [[f"{day % 28 + 1}/1/2015", "Diary", f"visit number {day} made"] for day in range(70)]
    found = written(run({"a.pdf": [[["Date", "Source", "Event"], *rows]]}), tmp_path)
    assert sorted(row["event"] for row in found) == sorted(row[2] for row in rows)
    assert "Document 1, page 4, row 70" in {row["reference"] for row in found}


def test_each_kind_of_output_lists_what_is_no_event(run, tmp_path):
    """Redacted, with place and reason; the workbook has dates and a filter, the PDF is wide."""
    parts = [*K4, "We told Becky Okafor on 12 June 2016."]
    words, place = "We told [Mother] on 12 June 2016.", "Document 1, paragraph 4"
    result = run({"a.docx": parts})
    *events, last = written(result, tmp_path)
    assert (last["event"], last["reference"]) == ("", place)
    assert last["notes"].endswith(f"may be an event: {words}")
    for said in (events[2]["notes"], result.stderr):
        assert "table 1, lines 1 to 2 (not in a table that was taken" in said
    for kind in ("xlsx", "pdf"):
        assert run({"a.docx": parts}, out=f"out.{kind}").exit_code == 0
    sheet, listed, _ = load_workbook(tmp_path / "out.xlsx").worksheets
    assert (sheet["A2"].value.date(), sheet.auto_filter.ref) == (date(2016, 6, 8), "A1:I4")
    assert list(listed.values)[-1][::2] == (place, words)
    printed = (tmp_path / "out.pdf").read_bytes()
    assert words in " ".join(" ".join(pages(printed)).split())
    assert all(one.get_width() > one.get_height() for one in pypdfium2.PdfDocument(printed))


@pytest.mark.parametrize(("day", "clean"), [("2012-04-03", False), ("2012-04-04", True)])
def test_the_verifier_reads_a_workbooks_real_dates(day, clean):
    """The child's date of birth stops it, and the day after does not."""
    made = write_workbook([Sheet("Chronology", [["date"], [day]], 1, dates=(0,), filtered=True)])
    register, audience = load_register(json.dumps(REGISTER)), Audience.parse("REVIEWER")
    assert pipeline.prove("a.xlsx", made, register, audience, ()).clean is clean


def test_no_chronology_is_made_for_a_relative(run, tmp_path):
    """It would have every event, and nobody would have chosen one."""
    result = run({"a.csv": K1}, "FAMILY:Mother")
    assert result.exit_code == 2
    assert "Choose passages" in result.stderr
    assert not (tmp_path / "out.csv").exists()
