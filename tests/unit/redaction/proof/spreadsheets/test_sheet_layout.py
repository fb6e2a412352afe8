"""A workbook's own markup spells nobody's values, and hides none."""

import io
import json
import zipfile
from datetime import date, timedelta

import pytest

from services.redaction.editions.spreadsheets.workbook_writer import Sheet, write_workbook
from services.redaction.proof.registered.days import days
from services.redaction.proof.verify import verify_files
from services.redaction.proof.views.looking import look

CHILD = {"label": "Child A", "kind": "person", "names": ["Amelia Okafor"], "dob": "2014-02-02"}
REGISTER = json.dumps({"entries": [CHILD | {"identifiers": [{"type": "x", "value": "482913"}]}]})
ROWS = [("What", "Twelve signs"), ("seen", "Twelve signs")]


def findings(data, register=REGISTER, name="a.xlsx"):
    """What the verifier finds in an edition."""
    return verify_files(register, [(name, data)], edition=True, ocr=False).findings


def changed(old, new):
    """A rebuilt workbook with one change to its markup."""
    made = io.BytesIO()
    book = zipfile.ZipFile(io.BytesIO(write_workbook([Sheet("Sheet 1", ROWS, 1)])))
    assert old in book.read("xl/worksheets/sheet1.xml")
    with book, zipfile.ZipFile(made, "w") as packed:
        for entry in book.infolist():
            packed.writestr(entry, book.read(entry).replace(old, new, 1))
    return made.getvalue()


def test_no_view_of_a_workbook_without_dates_has_a_day():
    """For every width of column, many sheets and any heading row."""
    rows = [tuple("x" * width for width in range(4, 62))] * 2
    sheets = [Sheet(f"Sheet {n}", rows, n - 1) for n in range(1, 15)]
    views = [one for one in look("a.xlsx", write_workbook(sheets)) if "zip-part" in one.place]
    found = {day for view in views for day in days(view.text)}
    assert views
    assert not {(y, m, d) for y, m, d in found if 1 <= m <= 12 and 1 <= d <= 31 and y < 2030}


def test_a_row_number_is_no_serial_of_a_day():
    """A long sheet has a row for each."""
    born = date(1899, 12, 30) + timedelta(days=20_000)
    register = json.dumps({"entries": [CHILD | {"dob": born.isoformat()}]})
    assert not findings(write_workbook([Sheet("Sheet 1", [("a,b",)] * 20_001)]), register)
    assert findings(write_workbook([Sheet("Sheet 1", [("20000",)])]), register)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (b"seen", b"02/02/2014"),
        (b"seen", b"Amelia"),
        (b'<row r="2">', b'<row r="482913">'),
        (b'<row r="2">', b'<row r="2" note="02/02/2014">'),
        (b'<c r="A2"', b'<c r="A482913"'),
        (b'r="A2" s="1"', b'r="A2" s="02022014"'),
        (b'width="14"', b'width="2014"'),
        (b'min="1" max="1" width="8"', b'min="2" max="2" width="14"'),
        (b"</sheetData>", b'</sheetData><x day="2" month="2" year="14"/>'),
    ],
)
def test_a_value_in_the_markup_is_still_found(old, new):
    """Only numbers that follow from their place are passed over."""
    assert not findings(changed(old, old))
    assert {one.reason for one in findings(changed(old, new))} == {"value"}


def test_a_table_may_begin_as_a_bitmap_does():
    """It is read as the text it is."""
    assert not findings(b"BMI,Seen\r\n17,yes\r\n", name="a.csv")
    assert findings(b"BMI,Seen\r\n17,Amelia\r\n", name="a.csv")
