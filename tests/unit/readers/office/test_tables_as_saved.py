"""Tables as people save them, and cells as Excel shows them."""

import io
import zipfile
from decimal import Decimal

import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import MAX_TEXT
from services.redaction.readers.base.tables import MAX_CELLS, MAX_ROWS
from services.redaction.readers.office.cell_formats.number_formats import shown_number, shown_text
from shared.domain.errors import Invalid
from shared.domain.file_types.delimited import delimiter_of, records
from shared.domain.file_types.text_encodings import decode_text
from tests.builders import files

TABLE = [
    ["Date", "Agency", "Notes"],
    ["02/03/2026", "Health", "seen"],
    ["03/03/2026", "GP", "rang"],
]
SHEET = "xl/worksheets/sheet1.xml"


def cells(reading):
    """The texts of each row."""
    return [[reading.text[a:b] for a, b in one.cells] for one in reading.blocks if one.cells]


def saved(book):
    """The workbook as a file."""
    made = io.BytesIO()
    book.save(made)
    return made.getvalue()


def with_part(data, name, change):
    """The package with one part changed."""
    with zipfile.ZipFile(io.BytesIO(data)) as old:
        parts = {one: old.read(one) for one in old.namelist()}
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w") as new:
        for one, content in (parts | {name: change(parts.get(name, b""))}).items():
            new.writestr(one, content)
    return made.getvalue()


def with_rows(rows):
    """A workbook with these rows, given as XML, and a footer."""
    book = openpyxl.Workbook()
    book.active.oddFooter.center.text = "Printed for the review"
    data = f"<sheetData>{''.join(rows)}</sheetData>".encode()
    return with_part(
        saved(book),
        SHEET,
        lambda old: old.replace(b"<sheetData></sheetData>", data).replace(b"<sheetData/>", data),
    )


@pytest.mark.parametrize(
    ("text", "rows"),
    [
        *(("\n".join(map(one.join, TABLE)), TABLE) for one in ",;\t|~^"),
        ("\r".join(map(",".join, TABLE)), TABLE),
        ("sep=#\r\n" + "\r\n".join(map("#".join, TABLE)), TABLE),
        ("a,b,c\n1,2\n3,4,5\n", [["a", "b", "c"], ["1", "2"], ["3", "4", "5"]]),
        ('When,What\n1,"Call, no answer"\n', [["When", "What"], ["1", "Call, no answer"]]),
        ("When,What\n1,x\n2,Call, again\n", [["When", "What"], ["1", "x"], ["2", "Call", "again"]]),
        ("Day;Kg\n1;18,5\n2;17,2\n", [["Day", "Kg"], ["1", "18,5"], ["2", "17,2"]]),
        ('A\tB\n"Go\t1\nx\t2\n', [["A", "B"], ['"Go', "1"], ["x", "2"]]),
        ('A,B\r"one\rtwo","a ""b"""\r', [["A", "B"], ["one\ntwo", 'a "b"']]),
    ],
)
def test_a_table_goes_in_and_a_table_comes_out(read, text, rows):
    """Without a file name to say so, whatever the separator, line ends and width."""
    reading = read(text.encode()).reading
    assert (reading.file_type, cells(reading)) == ("csv", rows)


@pytest.mark.parametrize(
    "text",
    [
        "Dear Sam,\nThank you, as ever.\nYours,\nJo\n",
        "He paid 1,000 on Monday\nand 2,000 on Tuesday\nand 3,000 later\n",
        "\tThe first paragraph.\nIt goes on.\n\tThe second.\nAnd more.\n",
        "02/03/2026, 14:05 - Jo: hello\n02/03/2026, 14:06 - Sam: hi\n02/03/2026, 14:07 - Jo: bye\n",
        "She came; he left.\nIt rained; they stayed.\n",
        "Notes\nSeen at home,mother present\nNo concerns.\nVisit again.\n",
    ],
)
def test_prose_is_no_table(text):
    """Sentences have commas too."""
    assert delimiter_of(text) == ""


@given(st.lists(st.lists(st.text('a ,"\n', max_size=4), min_size=2, max_size=3), max_size=4))
def test_quoted_cells_come_back(rows):
    """Whatever a cell holds."""
    quoted = [['"' + cell.replace('"', '""') + '"' for cell in row] for row in rows]
    assert list(records("\r\n".join(map(",".join, quoted)), ",")) == rows


@pytest.mark.parametrize("kind", ["csv", "csv from Excel", "xlsx"])
def test_a_title_is_not_the_heading_row(read, kind):
    """It stands above the table as text."""
    book = openpyxl.Workbook()
    rows = [["Chronology"] + [""] * (2 if kind == "csv from Excel" else 0), [], *TABLE]
    for row in rows:
        book.active.append(row)
    data = saved(book) if kind == "xlsx" else "\n".join(map(",".join, rows)).encode()
    reading = read(data).reading
    said = [(one.kind, one.header, reading.text[one.start : one.end]) for one in reading.blocks]
    assert said[-4:-2] == [
        (BlockKind.PARAGRAPH, False, "Chronology"),
        (BlockKind.ROW, True, "Date\tAgency\tNotes"),
    ]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize(
    "text", ["Siobhán O'Neill,£20", "Renée,Zoë,Siân", "José Müller", "Chloé had 5 µg and £3"]
)
def test_a_table_reads_the_same_in_each_encoding(text, encoding):
    """Each is one that Excel saves."""
    assert decode_text(text.encode(encoding)) == text


@pytest.mark.parametrize(
    "text",
    ["Okafor† and Okafor³", "Sa\u2019id", "•Amy", "“no”", "Zoë", "€5 at 37°C", "Amy—Jo", "Émile"],
)
def test_signs_of_windows_are_not_taken_for_letters(text):
    """A letter in the place of a sign would join itself to a name."""
    assert decode_text(text.encode("cp1252")) == text


@pytest.mark.parametrize(
    ("code", "value", "shown"),
    [
        ("[h]:mm", "1.5", "36:00"),
        ("[h]:mm:ss", "1.09375", "26:15:00"),
        ("[mm]:ss", "0.0625", "90:00"),
        ("mm:ss", "0.001099537037", "01:35"),
        ("mm:ss.0", "0.001105324", "01:35.5"),
        ('h" hrs "m" min"', "0.0625", "1 hrs 30 min"),
        ("hh:mm:ss", "0.587361111111", "14:05:48"),
        ("h:mm AM/PM", "0.75", "6:00 PM"),
        ("hh:mm", "46056.75", "18:00"),
        ("mmm\\-yy", "46054", "Feb-26"),
        ("dddd", "46056", "Tuesday"),
        ("m/d/yy", "43589", "04/05/2019"),
        ("d-mmm", "43589", "04/05/2019"),
        ('yyyy-mm-dd"T"hh:mm:ss', "43589.5", "04/05/2019 12:00:00"),
        ('"Born"dd/mm/yy;@', "43589", "Born 04/05/2019"),
        ('0 "micrograms"', "250", "250 micrograms"),
        ("0.0\\ \\k\\g", "18.25", "18.3 kg"),
        ('General" days"', "3", "3 days"),
        ('"Yes";;"No"', "0", "No"),
        ('"Yes";;"No"', "1", "Yes"),
        ('[=1]"Seen";[=2]"Missed";General', "2", "Missed"),
        ('[=1]"Seen";[=2]"Missed";General', "-3", "-3"),
        ("0%", "0.6666666666666666", "67%"),
        ("0.0%", "-0.8642857", "-86.4%"),
        ('0"%"', "67", "67%"),
        ("[$£-809]#,##0.00", "1234567.5", "£1,234,567.50"),
        ("#,##0;(#,##0)", "-1200", "(1,200)"),
        ("0.0;[Red]0.0", "-2", "-2.0"),
        ('0.0,"k"', "12500", "12.5k"),
        ("# ?/?", "2.5", "2 1/2"),
        ("# ?/12", "3.25", "3 3/12"),
        ("0.00E+00", "0.00012345", "1.23E-04"),
        ("0.0#", "3", "3.0"),
        ("000", "7", "007"),
        ("General", "13.39285714285714", "13.39285714"),
        ("General", "1E-12", "0.000000000001"),
        ("General", "100", "100"),
        ("General", "0", "0"),
        ("#,##0.00", "9990000026", "9990000026"),
        ("0.00E+00", "9990000026", "9990000026"),
        ("00000000000", "7700900417", "07700900417"),
        (";;;", "42", "42"),
        ("0;-0;;@", "0", ""),
        ("@", "42", "42"),
    ],
)
def test_numbers_read_as_excel_shows_them(code, value, shown):
    """But for whole dates and long bare numbers, which are written as detectors know them."""
    assert shown_number(Decimal(value), code) == shown


@given(
    st.text('0#?.,%/@;"\\[]<=1 ymdhsE+-_*', max_size=12),
    st.floats(allow_nan=False, allow_infinity=False) | st.integers(-99, 99_999),
)
def test_no_format_stops_a_workbook(code, value):
    """A format that makes no sense still shows something of a number that is not nought."""
    assert shown_number(Decimal(value), code) or not value
    assert "x" in shown_text("x", code)


def test_ticks_in_symbol_fonts_are_ticks_and_names_stay_names(read):
    """The font is the cell's, unless a piece of its text has another."""
    book = openpyxl.Workbook()
    mixed = CellRichText("ü", TextBlock(InlineFont(rFont="Calibri"), " for Jürgen"))
    dose = CellRichText("50 ", TextBlock(InlineFont(rFont="Symbol"), "m"), "g")
    book.active.append(["ü", "û", mixed, "Amelia Okafor", dose, "ü"])
    for cell in book.active[1][:4]:
        cell.font = Font(name="Wingdings")
    assert cells(read(saved(book)).reading) == [
        ["✓", "✗", "✓ for Jürgen", "Amelia Okafor", "50 µg", "ü"]
    ]


def test_boxes_to_tick_stand_in_their_cells(read):
    """Also in a row that has nothing else."""
    book = openpyxl.Workbook()
    book.active.append(["Seen alone"])
    shape = (
        "<v:shape id='s'><v:textbox><div><font>{}<br></font></div></v:textbox>"
        "<x:ClientData ObjectType='Checkbox'><x:Anchor>1, 2, {row}, 0, 2, 9, {row}, 19</x:Anchor>"
        "{}</x:ClientData></v:shape>"
    )
    drawing = shape.format("Yes", "<x:Checked>1</x:Checked>", row=0) + shape.format("No", "", row=1)
    link = (
        '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">'
        '<Relationship Id="r1" Type="x/vmlDrawing" Target="../drawings/a.vml"/></Relationships>'
    )
    data = files.with_member(saved(book), "xl/drawings/a.vml", f"<xml>{drawing}</xml>".encode())
    data = files.with_member(data, "xl/worksheets/_rels/sheet1.xml.rels", link.encode())
    assert cells(read(data).reading) == [["Seen alone", "☒ Yes"], ["", "☐ No"]]


def test_a_long_sheet_loses_no_row_between_its_batches(read):
    """Nor what stands after the rows."""
    rows = [[f"{n} {'x' * 300}", str(n)] for n in range(9_000)]
    row = '<row><c t="inlineStr"><is><t>{}</t></is></c><c><v>{}</v></c></row>'
    reading = read(with_rows(row.format(*one) for one in rows)).reading
    assert cells(reading) == rows
    assert reading.text.count("Printed for the review") == 1


@pytest.mark.parametrize(
    "make",
    [
        lambda: b"a,b\n" * (MAX_ROWS + 1),
        lambda: (b"a," * 999 + b"a\n") * (MAX_CELLS // 1000 + 1),
        lambda: b"a,b\n" + (b"a," + b"b" * 10_000 + b"\n") * (MAX_TEXT // 10_000),
        lambda: with_rows(["<row><c><v>1</v></c><c><v>2</v></c><c><v>3</v></c></row>"] * 200_001),
    ],
    ids=["rows", "cells", "characters", "workbook"],
)
def test_a_table_past_the_limits_is_refused_with_them(read, make):
    """The sentence has the figures that are applied."""
    with pytest.raises(Invalid) as refused:
        read(make(), hint="csv")
    assert refused.value.code == "table-too-large"
    limits = f"{MAX_ROWS:,} rows, {MAX_CELLS // 10**6} million cells or {MAX_TEXT // 10**6} million"
    assert limits in refused.value.message
