"""Tables as case systems export them: dates as numbers, stray NULs, and Excel's XML format."""

import io
import random

import pytest
from openpyxl import Workbook
from openpyxl.styles import Font, PatternFill
from openpyxl.utils.datetime import CALENDAR_MAC_1904

from services.intake.inspection.client import inspect
from services.redaction.engine.register.importing import register_in
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import identify
from shared.domain.file_types.refusals import REFUSALS
from shared.ports.source import BytesSource

AS_DATES = "[numbers read as dates]"


def column(heading: str, *values: object) -> bytes:
    """Return a CSV file whose second column has this heading and these values."""
    return "".join([f"Who,{heading}\n", *(f"Pupil,{value}\n" for value in values)]).encode()


def saved(book: Workbook) -> bytes:
    """Return a workbook's file."""
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


@pytest.mark.parametrize(
    "heading",
    ["Seen on", "Date", "Date of referral", "REVIEW_DATE", "StartDate", "D.O.B.", "Date/time"],
)
def test_serial_numbers_under_a_heading_of_dates_are_dates(read, heading):
    """The heading says that they were read so, and other answers in the column stay."""
    reading = read(column(heading, 45902, "n/a", "03/09/2025", 45905.375), hint="csv").reading
    values = [line.partition("\t")[2] for line in reading.text.split("\n")]
    assert values == [
        f"{heading} {AS_DATES}",
        "02/09/2025",
        "n/a",
        "03/09/2025",
        "05/09/2025 09:00",
    ]
    assert [reading.text[start:end] for start, end in reading.notes] == [AS_DATES]


@pytest.mark.parametrize(
    ("heading", "values"),
    [
        ("Amount", [45902]),
        ("Paid to date", [45902]),
        ("Balance at end date", [45902]),
        ("Amount spent on", [45902]),
        ("Date ref", [45902]),
        ("Update", [45902]),
        ("Date", [45902, 312]),
        ("Date", [45902, 250917]),
        ("Date", [40925, 31025]),  # 4 September and 3 October, without their zeros
        ("Date", [32025, 42025]),  # March and April
        ("Date", [19876]),
    ],
)
def test_other_numbers_stay_numbers(read, heading, values):
    """Both the heading and every number of the column must speak for dates."""
    data = column(heading, *values)
    assert read(data, hint="csv").reading.text == data.decode().replace(",", "\t").strip()


@pytest.mark.parametrize("heading", ["ContactDate", "Start", "Admitted"])
def test_a_total_does_not_keep_a_column_of_dates_as_numbers(read, heading):
    """A typed date among them says what they are, where the heading does not."""
    text = read(column(heading, 45363, "13/03/2024", 45366, "tbc", 0, 4), hint="csv").reading.text
    values = [line.partition("\t")[2] for line in text.split("\n")]
    assert values[1:] == ["12/03/2024", "13/03/2024", "15/03/2024", "tbc", "0", "4"]


@pytest.mark.parametrize(
    ("heading", "values"),
    [
        ("Answer", ["13/03/2024", 32000]),
        ("Answer", ["13/03/2024", 45366, 12, 300]),
        ("Case no / date", ["13/03/2024", 45366]),
        ("Claimed", [45363, 45364]),
    ],
)
def test_numbers_that_only_stand_near_a_date_stay_numbers(read, heading, values):
    """They are years from it, or among other numbers, or their heading asks for something else."""
    assert AS_DATES not in read(column(heading, *values), hint="csv").reading.text


def test_an_event_heads_dates_in_a_table_that_holds_its_dates_as_numbers(read):
    """Sums of money under such a heading are round, or far apart."""
    data = (
        b"Name,DOB,Admitted,Claimed,Awarded,Mileage\n"
        b"Amy,42803,45363,41253,45000,43121\nJo,33441,45364,38007,45250,43188\n"
    )
    assert "Amy\t09/03/2017\t12/03/2024\t41253\t45000\t43121" in read(data).reading.text


def test_a_databases_word_for_no_value_does_not_end_the_column(read):
    """It heads no other table."""
    assert read(column("Date", "NULL", 45902), hint="csv").reading.text.endswith("02/09/2025")


def test_a_heading_of_dates_does_not_reach_into_the_table_below(read):
    """A sheet often holds a second table."""
    text = read(column("Date", 45902, "Arrears", 45000), hint="csv").reading.text
    assert text.endswith("02/09/2025\nPupil\tArrears\nPupil\t45000")


def test_a_workbooks_serial_numbers_keep_their_marks(read):
    """A date that the sender blacked out stays so, and a workbook that counts from 1904 is left."""
    book = Workbook()
    for row in (["Who", "Date of birth"], ["Nan", 19876], ["Pupil", 42803]):
        book.active.append(row)
    book.active["B3"].fill = PatternFill("solid", fgColor="000000")
    book.active["B3"].font = Font(color="000000")
    reading = read(saved(book)).reading
    assert "Nan\t01/06/1954" in reading.text
    assert [reading.text[start:end] for start, end in reading.blacked_out] == ["09/03/2017"]
    book.epoch = CALENDAR_MAC_1904
    assert "Nan\t19876" in read(saved(book)).reading.text


TABLE = "Name,Seen by,Notes\nAmy Bran\0nigan,\0,Late\nJo Bell,Nurse,Well\n\0"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_stray_nuls_leave_a_table_readable_and_its_names_whole(read, sandbox, encoding):
    """It is taken at upload too."""
    data = TABLE.encode(encoding)
    assert inspect(sandbox, BytesSource(data), "csv").findings == ()
    assert (
        read(data).reading.text
        == "Name\tSeen by\tNotes\nAmy Brannigan\t\tLate\nJo Bell\tNurse\tWell"
    )


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize("padding", [4, 500])
def test_padding_at_the_end_of_a_table_is_dropped(read, sandbox, encoding, padding):
    """Some programs fill the last block of a file with NULs."""
    data = "Name,Note\r\nAmy,seen\r\nJo,away\r\n".encode(encoding) + bytes(padding)
    assert inspect(sandbox, BytesSource(data), "csv").findings == ()
    assert read(data).reading.text == "Name\tNote\nAmy\tseen\nJo\taway"


@pytest.mark.parametrize("encoding", ["mac-roman", "cp850", "utf-16-le", "utf-16-be"])
def test_a_table_in_another_encoding_is_refused_with_advice(read, sandbox, encoding):
    """The sender is told at upload, though the only letter that shows it is far down."""
    data = ("Name,Role\n" + "Amy,child\n" * 20_000 + "François Müller,father\n").encode(encoding)
    (code,) = inspect(sandbox, BytesSource(data), "csv").findings
    assert "UTF-8" in REFUSALS[code]
    with pytest.raises(Invalid, match="UTF-8"):
        read(data)
    with pytest.raises(Invalid, match="UTF-8"):
        register_in(data, lambda: sandbox)


def test_a_stray_nul_leaves_a_text_readable(read):
    """A short note has too few letters to outweigh one control character."""
    assert read("Zoë was\0 seen at home.".encode("cp1252")).reading.text == "Zoë was seen at home."


def test_a_nul_in_a_registered_name_is_no_part_of_it(sandbox):
    """The name would otherwise match nothing in any document."""
    data = b"Label,Role,Name\nChild A,child,Amy Bran\0nigan\n"
    assert register_in(data, lambda: sandbox).entries[0].names == ("Amy Brannigan",)


def test_binary_files_are_still_no_text():
    """Nor is a text of which a stretch was wiped, or wide text in another script without a mark."""
    chance = random.Random(1)
    samples = [b"x\0" + chance.randbytes(size) for size in (40, 200, 5000) for _ in range(50)]
    note = b"Seen at home and well. " * 9
    samples += [note + bytes(8) + note, note + bytes(5000), "আমি বাড়িতে ছিলাম".encode("utf-16-le")]
    for data in samples:
        assert identify(len(data), BytesSource(data).read_at, "csv") == "unknown"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize(
    "root",
    [
        '<?mso-application progid="Excel.Sheet"?>\n<Workbook xmlns="{}:spreadsheet"/>',
        "<!-- report --><ss:Workbook\n xmlns:ss='{}:spreadsheet'/>",
        '<w:wordDocument xmlns:w="http://schemas.microsoft.com/office/word/2003/wordml"/>',
    ],
)
def test_offices_xml_formats_are_refused_with_advice(read, sandbox, root, encoding):
    """Read as text, their markup and their hidden rows would be released."""
    markup = root.format("urn:schemas-microsoft-com:office")
    data = f'<?xml version="1.0"?>\n{markup}'.encode(encoding)
    for ending in ("xls", "xml", "csv"):
        assert inspect(sandbox, BytesSource(data), ending).findings == ("file-office-xml",)
    with pytest.raises(Invalid, match="xlsx"):
        read(data)
    with pytest.raises(Invalid, match="xlsx"):
        register_in(data, lambda: sandbox)


def test_other_xml_is_still_read(read):
    """Only the root element says what a file is."""
    data = b'<?xml version="1.0"?><Workbook><Note>Reading book lost</Note></Workbook>'
    assert "Reading book lost" in read(data).reading.text
