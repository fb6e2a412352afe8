"""A cell's edge, a wide gap and the end of a short line end a guess, and leave no half of a name."""

import pytest

from services.redaction.detectors.cells.rows import get_pages, with_cells
from services.redaction.domain.detection.overlap import READ_BY_SOME
from services.redaction.domain.reading.model import Block, BlockKind, PageSource, Reading
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from tests.builders.detectors.case_register import CASE
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.printed_pages import print_page

FULL = "The health visitor called at the flat twice in March and then she spoke at length with"


LAYOUTS = {
    "typed page": lambda *fields: print_page("      ".join(fields)),
    "scan": lambda *fields: print_page("      ".join(fields), source=PageSource.OCR),
    "spaces": lambda *fields: "      ".join(fields),
    "tabs": lambda *fields: "\t".join(fields),
}
in_every_layout = pytest.mark.parametrize("lay_out", LAYOUTS.values(), ids=LAYOUTS)


def list_hidden(text):
    """The words of each proposal that nobody may read."""
    spans = detect(text, CASE)
    return [text[span.start : span.end] for span in spans if span.category not in READ_BY_SOME]


@in_every_layout
@pytest.mark.parametrize(
    ("fields", "hidden"),
    [
        (["Worker", "Gavin Tordoff", "Priority", "Urgent", "Concern"], ["Gavin Tordoff"]),
        (["Karen Mills", "Imtiaz Butt", "Apologies"], ["Karen Mills", "Imtiaz Butt"]),
        (["Ann Lee", "From: the office"], ["Ann Lee"]),
        (
            ["Keith Langley", "Oakfield Primary School"],
            ["Keith Langley", "Oakfield Primary School"],
        ),
        (["Amelia Okafor", "Amelia Okafor"], ["Amelia Okafor", "Amelia Okafor"]),
        (["Paid", "2437", "2486", "2600", "2400"], []),
        (["Totals", "07/49", "12/03/2024"], []),
        (["01/06/20", "21 22", "Shouting heard"], []),
        (["Checks", "0930", "1045", "1200"], []),
        (["Spent", "1200", "1350", "1400", "95"], []),
        (["Waited in for the repair", "185"], []),
    ],
)
def test_a_guess_ends_with_its_field(lay_out, fields, hidden):
    """It takes no word, name or figure of the next."""
    assert list_hidden(lay_out(*fields)) == hidden


def test_fields_of_everyday_words_are_nobody():
    """A forename that answers a field about something else is the everyday word."""
    page = print_page(
        "Patient    OKAFOR, Amelia (Miss)        Unit    Cedar        Bay     Four",
        "Concern    Bruising",
    )
    assert list_hidden(page) == ["OKAFOR, Amelia (Miss)"]


@in_every_layout
@pytest.mark.parametrize(
    "fields",
    [
        ["Denise", "Wood"],
        ["Olumide", "Sparrow"],
        ["Wood", "Denise"],
        ["Mrs", "Ford"],
        ["Dr.", "D.", "Ford"],
        ["Amelia", "Okafor"],
        ["07700", "900123"],
    ],
)
def test_both_halves_stay_hidden(lay_out, fields):
    """A surname in the next field goes, even if it is an everyday word."""
    hidden = " ".join(list_hidden(lay_out(*fields)))
    assert [word for word in fields if len(word) > len("Mrs") and word not in hidden] == []


def test_a_school_is_not_named_by_the_field_before_its_kind():
    """Its name goes, though it is made of everyday words."""
    page = print_page("Attends      Green Lane      Primary School")
    assert "Green Lane" in " ".join(list_hidden(page))


def test_figures_that_a_word_announces_are_one_reference():
    """Their gaps may be those of a form's boxes."""
    page = print_page("Case number:   2437     2486     2600     2400")
    assert "2437 2486 2600 2400" in list_hidden(page)


def test_a_telephone_number_in_short_groups_goes():
    """Each group may be a time or a count, and so may the figures after it."""
    page = print_page("Aunt      0113      496      0231      12")
    assert "0113 496 0231" in " ".join(list_hidden(page))


def test_the_post_under_a_signature_is_no_part_of_the_name():
    """It gives the name its label."""
    page = print_page("Yours sincerely", "Richard Normington", "Headteacher")
    found = [(page[span.start : span.end], span.label) for span in detect(page, CASE)]
    assert found == [("Richard Normington", "Headteacher")]


@pytest.mark.parametrize("letters", ["BA (Hons) NPQH", "MA PGCE", "OBE"])
def test_qualifications_are_no_part_of_a_name(letters):
    """With them the letterhead and the signature would name two people."""
    assert list_hidden(f"Headteacher: Mr R Normington {letters}") == ["Mr R Normington"]


def test_a_surname_that_reads_like_a_degree_goes():
    """Some write their surname in capitals."""
    assert list_hidden("Interpreter: Mr Amadou BA") == ["Mr Amadou BA"]


def test_a_field_after_a_full_line_is_no_surname():
    """The letter before the stop is no initial either."""
    page = print_page(f"{FULL} mum. No D&V.", "Examination: chest clear.")
    assert list_hidden(page) == []


def test_a_header_takes_no_word_of_the_title_below():
    """Both mentions are whole."""
    text = "Student Report - Amelia Okafor\nAmelia Okafor (Year 4)"
    assert list_hidden(text) == ["Amelia Okafor", "Amelia Okafor"]


@pytest.mark.parametrize(
    "lines",
    [
        [f"{FULL} Maria Garcia", "Lopez about it."],
        ["She spoke at", "length with Maria Garcia", "Lopez about it."],
        ["with    Maria    Garcia    Lopez    on", "the day that she came to see the flat."],
        ["She left.  Maria  Garcia  Lopez came in."],
    ],
    ids=["full line", "narrow column", "justified", "two spaces"],
)
def test_a_name_in_running_text_stays_one_name(lines):
    """Neither a full line nor a stretched space is a gap."""
    assert list_hidden(print_page(*lines)) == ["Maria Garcia Lopez"]


def test_a_name_and_its_initials_in_brackets_leave_both_brackets():
    """One mention would take only the first."""
    register = Register("", (Entry("Mother", EntryKind.PERSON, "parent", ("Dana Pryce",)),))
    text = "Present: Dana Pryce (DP), and others"

    assert [text[span.start : span.end] for span in detect(text, register)] == ["Dana Pryce", "DP"]


def test_words_in_capitals_that_point_at_a_street_name_none():
    """A street with a name of everyday words still goes."""
    text = "HE WAS SEEN ON THE NEXT ROAD. HE WAS STOPPED ON THE MILL ROAD."

    assert [text[span.start : span.end] for span in detect(text, Register(""))] == ["MILL ROAD"]


def test_a_post_where_a_form_is_signed_is_nobody():
    """Its place speaks for a name, so the judge is not asked."""
    assert list_hidden(print_page("Signed by Chairman            Date")) == []


@pytest.mark.parametrize(
    "rows",
    [
        ["Serum folate     3.1 ug/L      Borderline", "Serum ferritin     40 ug/L      Normal"],
        ["Vitamin D 40 nmol/L", "Borderline", "Sodium 140 mmol/L", "Normal"],
    ],
)
def test_a_unit_or_a_flag_is_no_initial_of_the_next_cell(rows):
    """The result stays."""
    assert list_hidden(print_page(*rows)) == []


def test_a_cross_is_no_initial_of_the_name_in_the_next_row():
    """Each row keeps its person and its cross."""
    text = print_page("Darren Pettifer      X", "Helen Ashworth      X", "Martina Pettifer      X")
    assert list_hidden(text) == ["Darren Pettifer", "Helen Ashworth", "Martina Pettifer"]


@in_every_layout
@pytest.mark.parametrize(
    "fields", [["J", "Trim"], ["J", "Sparrow"], ["J", "Thomas"], ["J", "Garcia Lopez"]]
)
def test_an_initial_in_its_own_cell_goes_with_its_surname(lay_out, fields):
    """That holds for a surname that is a word or a forename."""
    hidden = " ".join(list_hidden(lay_out(*fields)))
    assert " ".join(fields[-2:]) in " ".join(hidden.split())


def test_an_initial_after_a_rows_number_is_no_unit():
    """Its surname is a listed one."""
    assert "J Sparrow" in " ".join(list_hidden(print_page("12      J      Sparrow")))


def test_a_row_ends_with_its_last_cell_though_that_reaches_the_margin():
    """It is no full line of running text, so its cross is not the next person's initial."""
    page = print_page("Darren Pettifer".ljust(97) + "X", "Helen Ashworth".ljust(60) + "X")
    assert list_hidden(page) == ["Darren Pettifer", "Helen Ashworth"]


@pytest.mark.parametrize(
    ("below", "name"),
    [
        ("Item          Dose          Route", "BRANNIGAN, Jayden"),
        ("Thomas", "BRANNIGAN, Jayden Thomas"),
    ],
)
def test_a_registered_name_takes_a_middle_name_from_the_next_line_but_no_heading(below, name):
    """With the surname first, any word after the first name looks like a middle name."""
    register = Register(
        entries=(Entry("Sibling 1", EntryKind.PERSON, names=("Jayden Brannigan",)),)
    )
    text = print_page("Name: BRANNIGAN, Jayden", below)

    found = [(text[span.start : span.end], span.label) for span in detect(text, register)]

    assert found == [(name, "Sibling 1")]


@pytest.mark.parametrize("below", ["{}", "{}          Dose          Route", "{} 4"])
@pytest.mark.parametrize("surname", ["Ward", "Page", "Child", "Day", "Item", "May", "To"])
def test_a_registered_surname_on_the_next_line_goes_though_it_is_a_word(surname, below):
    """Two first names are a whole name to the matcher."""
    entry = Entry("Mother", EntryKind.PERSON, names=(f"Mary Anne {surname}",))
    text = print_page("Name: Mary Anne", below.format(surname))

    spans = detect(text, Register(entries=(entry,)))

    assert surname in " ".join(text[span.start : span.end] for span in spans if span.entry)


def test_a_heading_is_no_middle_name_where_the_reader_put_both_lines_in_one_cell():
    """A line just above a table is taken for a part of its first cell."""
    entry = Entry("Sibling 1", EntryKind.PERSON, names=("Jayden Brannigan",))
    page = get_pages(print_page("Name: BRANNIGAN, Jayden", "Item          Dose"))[0]
    written = "Name: BRANNIGAN, Jayden Item\tDose"
    row = Block(BlockKind.ROW, 0, len(written), cells=((0, 28), (29, 33)))
    text = with_cells(Reading("pdf", written, (row,), (page,)))

    spans = detect(text, Register(entries=(entry,)))

    # The model makes a guess of its own at a lone heading, which an officer can keep by itself.
    by_rules = [span for span in spans if span.detector != "ner-model"]
    assert [text[span.start : span.end] for span in by_rules] == ["BRANNIGAN, Jayden"]
