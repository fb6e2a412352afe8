"""A family is entered as one table, or imported as rows."""

import io
import re
from html import unescape

import openpyxl
import pytest

from services.redaction.domain.register.entries import Entry, EntryKind, Identifier, Register
from services.redaction.domain.register_changes.rows import Row, read_rows, row_of, with_rows
from services.redaction.engine.register.importing import register_in
from shared.domain.errors import Invalid
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import APPROVER, OFFICER, Site, reading_site

pytestmark = pytest.mark.slow

REGISTER = f"/cases/{CASE}/register"
TABLE, IMPORT = f"{REGISTER}/table", f"{REGISTER}/import"
AUNT = {
    "label": "Aunt", "role": "relative", "names": "Zoë Lindqvist; Zo", "dob": "4 May 1990",
    "addresses": "9 Quarry Rise, Halifax HX1 5ZZ", "nhs": "999 000 0026",
}  # fmt: skip


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its people and one case."""
    return reading_site(make_database, clock)


def boxes(page: str) -> dict[str, str]:
    """What a browser would send of the table."""
    typed = re.findall(r'<input[^>]* name="([a-z-]+-\d+)" value="([^"]*)"', page)
    chosen = re.findall(
        r'name="(role-\d+)"(?:(?!</select>).)*?value="([^"]*)" selected', page, re.DOTALL
    )
    return {name: unescape(value) for name, value in typed + chosen}


def row(number: int, cells: dict[str, str]) -> dict[str, str]:
    """Cells as the fields of one row."""
    return {f"{column}-{number}": value for column, value in cells.items()}


def test_a_family_is_entered_on_one_page(site: Site):
    """Two new people and a corrected one are one new version; empty rows are nobody."""
    officer = site.browser(OFFICER)
    sent = boxes(officer.get(TABLE)) | row(8, AUNT) | row(9, {"label": "Baby", "role": "sibling"})
    shown = officer.post(TABLE, TABLE, **sent | {"dob-1": "2019-05-05"})
    for words in ("Version 2", "Zoë Lindqvist; Zo", "4 May 1990", "999 000 0026", "5 May 2019"):
        assert words in shown
    assert "Baby" in shown
    assert "Nothing was changed" in officer.post(TABLE, TABLE, **boxes(officer.get(TABLE)))


def test_every_bad_row_is_named_and_all_that_was_typed_stays(site: Site):
    """Nothing is saved until all rows are right."""
    officer = site.browser(OFFICER)
    sent = row(1, AUNT) | row(2, AUNT | {"label": "Lindqvist", "dob": "31/02/1990"})
    sent |= row(3, AUNT | {"label": "mother", "role": "", "nhs": "12"})
    page = officer.post(TABLE, TABLE, 422, **sent)
    named = re.findall(r'<a href="#([a-z]+-\d)">Row \d, ', page)
    assert named == ["label-2", "dob-2", "label-3", "role-3", "nhs-3"]
    no_phones = {f"phones-{number}": "" for number in (1, 2, 3)}
    assert boxes(page) == {name: value for name, value in sent.items() if value} | no_phones
    assert "Aunt" not in officer.get(REGISTER)


def test_more_rows_keep_what_was_typed_and_save_nothing(site: Site):
    """It needs no script."""
    officer = site.browser(OFFICER)
    page = officer.post(TABLE, TABLE, 200, more="yes", **row(1, AUNT))
    assert boxes(page).items() >= (row(1, AUNT) | {"label-5": ""}).items()
    assert "Aunt" not in officer.get(REGISTER)


def test_only_those_who_edit_the_register_have_the_table(site: Site):
    """The second reader sees the register and cannot change it."""
    site.browser(APPROVER).get(TABLE, 404)


def test_a_row_changes_only_the_cells_that_were_changed():
    """Other details stay, and so does a name that a colleague added meanwhile."""
    upn = Identifier("upn", "R999999926001")
    seen = Entry("Child A", EntryKind.PERSON, "index child", ("Tilly",), identifiers=(upn,))
    now = Entry(
        "Child A", EntryKind.PERSON, "index child", ("Tilly", "Tills"), phones=("07700 900417",),
        identifiers=(upn,),
    )  # fmt: skip
    shown = row_of(seen).shown
    after, wrong = with_rows(Register(entries=(now,)), [Row({**shown, "nhs": "9990000026"}, shown)])
    assert not wrong
    [entry] = after.entries
    assert (entry.role, entry.names, entry.phones) == (now.role, now.names, now.phones)
    assert entry.identifiers == (Identifier("nhs", "9990000026"), upn)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "cp1252", "utf-16"])
def test_a_csv_file_adds_people(site: Site, encoding: str):
    """With headings in any order, as a spreadsheet saves it; who was there stays."""
    text = 'Name,Label,Role,Address,\r\nZoë Lindqvist,Aunt,Other relative,"9 Quarry Rise, Halifax",\r\n'
    file = (io.BytesIO(text.encode(encoding)), "family.csv")
    shown = site.browser(OFFICER).post(IMPORT, IMPORT, version=1, file=file)
    for words in ("Zoë Lindqvist", "9 Quarry Rise, Halifax", "Child A"):
        assert words in shown


def test_pasted_rows_with_a_fault_are_put_into_the_table(site: Site):
    """There they are corrected and saved."""
    officer = site.browser(OFFICER)
    pasted = "\tfather\tNils Lindqvist\n" + "\t".join(AUNT.values())
    page = officer.post(IMPORT, IMPORT, 422, version=1, register=pasted)
    assert '<a href="#label-1">Row 1, Label: Enter a label' in page
    shown = officer.post(TABLE, TABLE, **boxes(page) | {"label-1": "Father C"})
    assert "Nils Lindqvist" in shown
    assert "Zoë Lindqvist" in shown


def test_rows_that_cannot_be_read_stay_in_the_box(site: Site):
    """The row is named."""
    pasted = "Aunt,relative,Zo\nUncle,relative,Nils,,9 Quarry Rise,Halifax,HX1 5ZZ"
    page = site.browser(OFFICER).post(IMPORT, IMPORT, 422, version=1, register=pasted)
    assert "too many cells in row 2" in page
    assert pasted in page


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Label,Secret\nAunt,x", "column 2"),
        ("Label,Name,Names\nAunt,Secret,Secret", "column 3"),
        ('Aunt,relative,"Secret', "quotation marks"),
        ("Label,Role", "between 1 and 200"),
        ("Aunt,relative,Secret\n" * 201, "between 1 and 200"),
    ],
    ids=["unknown", "twice", "quotes", "nobody", "too many"],
)
def test_no_cell_is_dropped_in_silence(text: str, words: str):
    """The refusal names the place and repeats no value."""
    with pytest.raises(Invalid) as refused:
        read_rows(text)
    assert words in refused.value.message
    assert "Secret" not in refused.value.message


def test_a_workbook_adds_people(site: Site):
    """It is read in the sandbox; a file that holds no table is refused at its field."""
    book, made = openpyxl.Workbook(), io.BytesIO()
    for cells in (AUNT, AUNT.values()):
        book.active.append(list(cells))
    book.save(made)
    officer = site.browser(OFFICER)
    broken = (io.BytesIO(made.getvalue()[:200]), "family.xlsx")
    assert 'href="#file"' in officer.post(IMPORT, IMPORT, 422, version=1, file=broken)
    file = (io.BytesIO(made.getvalue()), "family.xlsx")
    assert "Zoë Lindqvist" in officer.post(IMPORT, IMPORT, version=1, file=file)


def test_a_birth_far_ahead_is_refused(site: Site):
    """In the table and in the form for one entry."""
    officer, entry = site.browser(OFFICER), f"{REGISTER}/entry"
    page = officer.post(TABLE, TABLE, 422, **row(1, AUNT | {"dob": "4 May 2091"}))
    assert "Row 1, Date of birth: Enter a date of birth in the past" in page
    day = {"dob-day": "4", "dob-month": "5", "dob-year": "2091"}
    page = officer.post(entry, entry, 422, version=1, label="Aunt", kind="person", **day)
    assert "Enter a date of birth in the past" in page


def test_columns_of_telephone_numbers_are_imported(site: Site):
    """Several such columns are one list, which the table then shows."""
    officer = site.browser(OFFICER)
    pasted = "Label,Role,Mobile,Home tel. no.\nAunt,relative,7700900123.0,0113 496 0000 (evenings)"
    officer.post(IMPORT, IMPORT, version=1, register=pasted)
    assert "07700900123; 0113 496 0000" in boxes(officer.get(TABLE)).values()


@pytest.mark.parametrize("typed", ["4.47701E+11", "Halifax 9", "900"])
def test_a_cell_that_holds_no_whole_telephone_number_is_refused(typed: str):
    """A spreadsheet rounds a long number, and the real one would then stay readable."""
    _, wrong = with_rows(Register(), read_rows(f"Label,Role,Telephone\nAunt,relative,{typed}"))
    assert list(wrong) == [(1, "phones")]


def test_a_telephone_cell_without_a_figure_is_passed_over():
    """The person's other numbers are kept."""
    rows = read_rows("Label,Role,Tel No,Mobile\nAunt,relative,0113 496 0000,n/a")
    register, wrong = with_rows(Register(), rows)
    assert not wrong
    assert register.entries[0].phones == ("0113 496 0000",)


def test_an_error_names_the_telephone_column_as_its_file_does():
    """A sheet may have several, and none that is headed Telephone."""
    pasted = "Label,Role,Tel No,Mobile\nAunt,relative,0113 496 0000,900"
    with pytest.raises(Invalid, match="Row 2, Mobile: Enter a telephone number"):
        register_in(pasted.encode(), pytest.fail)
