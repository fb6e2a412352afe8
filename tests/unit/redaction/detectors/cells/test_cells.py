"""Tables reach detection as cells: headings speak for their own column and are nobody."""

import pytest

from services.redaction.domain.reading.model import BlockKind
from tests.builders.detectors.case_register import CASE, EMPTY
from tests.builders.detectors.detecting import detection
from tests.builders.detectors.tables import shown

BORN = "[date of birth: March 2016]"


@pytest.mark.parametrize(
    "heading",
    ["Date of birth", "DOB", "D.O.B.", "DoB", "PersonBirthDate", "birth_date", "Child's date\nof birth",
     "Born", "DOB (dd/mm/yyyy)", "DATEOFBIRTH", "D0B"],
)  # fmt: skip
def test_a_heading_of_birth_speaks_for_its_whole_column_and_no_other(heading):
    """It stands last, where it used to reach the first date of the next row."""
    rows = [["02/03/2026", "Seen at\nhome", "09/03/2016"]] * 20
    got = shown(["Date", "Notes", heading], *rows)
    assert got[1:] == [["02/03/2026", "Seen at\nhome", BORN]] * 20


@pytest.mark.parametrize("heading", ["Birth weight", "Place of birth", "Date of contact"])
def test_other_headings_leave_a_date_what_it_is(heading):
    """A word of birth is not enough."""
    rows = [["1", "none", "09/03/2016"], ["2", "none", "10/03/2016"]]
    assert shown(["Row", "Notes", heading], *rows)[1:] == rows


def test_headings_hold_below_a_title_for_hidden_rows_and_on_the_next_page():
    """Each of these is another table to a reader."""
    got = shown(
        ["Printed", "01/10/2026"], ["Name", "DOB", "05/10", "Notes"], ["", "09/03/2016", "N", "late"],
        (BlockKind.PARAGRAPH, "Page 2"), ["", "09/03/2016", "N", "late"],
        (BlockKind.PART, "Hidden rows"), ["", "09/03/2016"],
    )  # fmt: skip
    assert [row[1] for row in got[2::2]] == [BORN] * 3


def test_a_later_heading_takes_the_column_over():
    """Two tables on one sheet."""
    got = shown(
        ["Name", "DOB", "Notes"], ["", "09/03/2016", "late"],
        ["Agency", "Date seen", "Outcome"], ["Police", "02/03/2026", "none"],
    )  # fmt: skip
    assert (got[1][1], got[3][1]) == (BORN, "02/03/2026")


def test_the_first_cell_speaks_for_its_row_up_to_the_next_label():
    """Children stand side by side on many forms."""
    row = ["Date of birth", "09/03/2016", "", "10/03/2016", "Date seen", "02/03/2026"]
    assert shown(row) == [["Date of birth", BORN, "", BORN, "Date seen", "02/03/2026"]]


def test_numbers_surnames_and_addresses_are_known_by_their_heading():
    """None of the values says what it is by itself."""
    got = shown(
        ["No.", "Surname", "Mosaic ID", "Home address", "Referral"],
        ["1001", "Ward", "48213", "The Brambles, top lane", "02/03/2026"],
        ["1002", "Unknown", "", "Not known", "03/03/2026"],
    )
    assert got[1] == ["1001", "[Person 1]", "[case number]", "[address]", "02/03/2026"]
    assert got[2] == ["1002", "Unknown", "", "Not known", "03/03/2026"]


@pytest.mark.parametrize(
    "headings",
    [["PupilRef", "AttendanceMark", "session_date", "minutes_late"],
     ["Date", "Pupil", "Mark", "Comment"], ["Name", "Address", "Postcode", "Ward"]],
)  # fmt: skip
def test_headings_and_default_sheet_names_stay(headings):
    """Programs' names for fields among them."""
    got = shown((BlockKind.PART, "Sheet 1"), (BlockKind.HEADING, "Sheet"), headings, ["1", "N"])
    assert got[:3] == [["Sheet 1"], ["Sheet"], headings]


@pytest.mark.parametrize(
    ("rows", "name"),
    [
        ([["Date", "Kieran Bellwood", "Notes"], ["02/03/2026", "late", ""]], "Bellwood"),
        ([["Date", "KieranBellwood", "Notes"], ["02/03/2026", "late", ""]], "Bellwood"),
        ([["Kieran Bellwood", "Male", "09/03/2016"], ["", "Male", "10/03/2016"]], "Kieran"),
        ([["Name", "Mark"], ["Age", "7"]], "Mark"),
        ([["Name", "Mark", "Gender", "Male"], ["School", "none", "Class", "4"]], "Mark"),
        ([["Surname", "Young"], ["Gender", "Male"]], "Young"),
        ([(BlockKind.PART, "Sheet 1"), (BlockKind.HEADING, "Kieran"), ["Date", "Notes"]], "Kieran"),
    ],
)
def test_a_name_in_a_first_row_or_of_a_sheet_goes(rows, name):
    """A first row may be people, data, or a line of a form."""
    assert name not in str(shown(*rows))


def test_no_heading_excuses_what_the_register_holds():
    """The father is called Mark."""
    got = shown(["Date", "Pupil", "Mark", "Comment"], ["02/03/2026", "", "N", ""], register=CASE)
    assert "Mark" not in got[0]


def test_a_label_stays_in_its_cell_and_row():
    """No cell is left empty, and no word of the next row is swallowed."""
    assert shown(["To", "Bellwood, Kieran J."], ["Subject", "School"])[1] == ["Subject", "School"]
    assert shown(["Amelia", "Okafor", "seen"], register=CASE) == [["[Child A]"] * 2 + ["seen"]]
    phones = shown(["07700 900111", "07700 900112"], ["07700 900113", "07700 900114"])
    assert phones == [["[telephone number]"] * 2] * 2


@pytest.mark.parametrize(
    ("label", "value", "instead"),
    [
        ("Carer surname", "HALLIWELL", "[Person 1]"),
        ("Surname", "LI", "[Person 1]"),
        ("Signed by", "JO HALLIWELL", "[Person 1]"),
        ("Carer NHS number", "9990000026", "[NHS number]"),
        ("Daytime", "01632 960771", "[telephone number]"),
        ("Carer postcode", "LS6 2RT", "[postcode]"),
        ("Carer date of birth", "14091958", "[date of birth]"),
        ("DOB", ["14", "09", "58"], "[date of birth: September 1958]"),
    ],
)
def test_a_value_in_boxes_is_one_value(label, value, instead):
    """The label beside it stays."""
    got = shown(["Surname", *"THRELFALL"], [label, *(box.strip() for box in value), "", ""])
    assert [cell for cell in got[1] if cell] == [label, instead.replace("Person 1", "Person 2")]


@pytest.mark.parametrize(
    "rows",
    [
        [["Week", "Mon", "Tue", "Wed", "Thu", "Fri"], ["First", *"NLIOU"]],
        [["Question", *"12345678"], ["Mood", *"55220134"]],
        [["Case", "Dose", "Unit"], ["2026", "250", "mg"], ["2025", "1000", "mg"]],
        [["Seen", *"YNYYN"], ["Score", *"0123456789"]],
        [["Year", "2019", "2020", "2021", "2022"], ["Visits", "121", "140", "1234", "17"]],
    ],
)
def test_marks_scores_and_counts_are_no_value(rows):
    """They have a heading each, or count up."""
    assert shown(*rows) == rows


def test_computed_numbers_and_errors_stay():
    """Their many figures are no card number or reference."""
    rows = [
        ["Autumn", "86.4285714285714%", "13.3928571428571", "7.77777777777778", "#DIV/0!"],
        ["Spring", "59.3220339", "16.7829176", "-0.666666667", "1.23456789012E-05"],
    ]
    assert shown(["Term", "Attendance", "BMI", "Change", "Rate"], *rows)[1:] == rows


@pytest.mark.parametrize(
    "text",
    ["Ref 12.3456789", "under 2026.004512", "1.07700900123", "at 53.645792\t-1.785035 now",
     "Latitude: 53.645792", "07700.900123"],
)  # fmt: skip
def test_a_number_with_a_point_that_may_identify_still_goes(text):
    """A label, a year, a list's item, a place on the map."""
    got = shown((BlockKind.PARAGRAPH, text))[0][0]
    assert sum(map(str.isdigit, got)) <= 1, got


def test_a_computed_age_does_not_give_the_birthday_away():
    """Whole years stay for the reviewer and are a band for the public."""
    rows = [["Row", "Age", "Notes"], ["1", "8.87063655", ""], ["2", "7", ""]]
    assert [row[1] for row in shown(*rows)] == ["Age", "[age 8.8]", "7"]
    assert {row[1] for row in shown(*rows, audience="PUBLIC")[1:]} == {"[age 5 to 9]"}


def test_a_birth_written_month_first_goes_without_a_wrong_month():
    """Child A was born on 4 May."""
    got = shown(["Date", "DOB"], ["4/13/2026", "5/4/2019"], ["", "3/9/2016"], register=CASE)
    assert [row[1] for row in got[1:]] == ["[date of birth]"] * 2


@pytest.mark.parametrize("gap", ["\t", " | "])
def test_a_table_typed_as_lines_is_read_alike(gap):
    """So the detect command and the benchmark, which have only text, mean the same."""
    text = "Date,Notes,DOB\n02/03/2026,seen,09/03/2016\n03/03/2026,rang,10/03/2016".replace(
        ",", gap
    )
    found = [span.label for span in detection()(text, EMPTY)]
    assert found == ["date", "date of birth"] * 2


def test_a_raised_note_number_is_no_part_of_a_value():
    """Nor is a court number's case."""
    text = "They live at LS6 2RT⁴. FamilyMan number: Ls26C50417"
    assert shown((BlockKind.PARAGRAPH, text)) == [
        ["They live at [LS6]⁴. FamilyMan number: [court number]"]
    ]


def test_a_table_of_one_column_has_its_heading():
    """So has a column that a sheet hid."""
    assert shown(["", "DOB"], ["", "09/03/2016"], ["", "10/03/2016"])[1:] == [["", BORN]] * 2


def test_the_day_of_a_birth_in_a_column_of_its_own_goes():
    """So does its month, which a relative must not read. A year by itself stays."""
    got = shown(["Birth day", "Birth month", "Birth year"], ["9", "3", "2016"])
    assert got[1] == ["[date of birth]", "[date of birth]", "2016"]


@pytest.mark.parametrize("heading", ["PARENT_1_NAME", "Name", "Mother", "Seen by"])
@pytest.mark.parametrize("name", ["Jane Doe", "Harry Potter", "John Lewis"])
def test_a_name_that_everybody_knows_is_somebody_in_a_column_of_people(heading, name):
    """A parent may be called like a saying, a book or a shop."""
    got = shown(["Row", heading, "Notes"], ["1", name, "late"], ["2", "", "early"])
    assert got[1] == ["1", "[Person 1]", "late"]


def test_a_databases_fields_are_nobody():
    """Not with a remark, an abbreviation or a word that is a name too; a surname is no field."""
    fields = ["OpenDate", "TrustSchoolFlag (code)", "PreviousLA (name)", "RSCRegion", "CloseDate"]
    got = shown([*fields, "Status", "Reason", "McAllister", "AmyKing"], ["1"] * 9)
    assert got[0][:5] == fields
    assert all(cell.startswith("[") for cell in got[0][7:])


def test_headings_down_the_side_are_nobody():
    """Their answers are read as before."""
    rows = [["Capital", "Jakarta"], ["Currency", "none"], ["Population", "12"]]
    got = shown(*rows)
    assert [row[0] for row in got] == [row[0] for row in rows]
    assert got[0][1] != "Jakarta"


def test_the_captions_of_a_pivot_table_are_nobody():
    """The program wrote them; whom it lists below them goes."""
    got = shown(["Rijlabels", "Kolomlabels"], ["Tendai Moyo", "2"], ["Eindtotaal", "2"])
    assert got == [["Rijlabels", "Kolomlabels"], ["[Person 1]", "2"], ["Eindtotaal", "2"]]


def test_a_series_of_ordinals_is_no_reference():
    """So a chart's series keep their names."""
    rows = [["", "1st Column", "2nd Column"], ["1", "1", "10"]]
    assert shown((BlockKind.HEADING, "Chart"), *rows)[1:] == rows
