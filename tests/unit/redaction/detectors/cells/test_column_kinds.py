"""A column or field has one kind, from its heading and its values together."""

import pytest

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.domain.reading.model import BlockKind
from tests.builders.detectors.tables import reading_of, shown
from tests.builders.detectors.written_model import PERSON, find


def show_column(heading, values):
    """The values of a return's middle column, as the reviewer reads them."""
    rows = [["03/02/2026", value, "seen"] for value in values]
    return [row[1] for row in shown(["Date", heading, "Notes"], *rows)[1:]]


@pytest.mark.parametrize(
    ("heading", "values"),
    [
        ("PUPIL", ["70412", "70455"]),
        ("Child", ["7041", "7045"]),
        ("Client", ["C-204", "C-318"]),
        ("Mother", ["5531902"]),
        ("YP", ["55319", "61207"]),
        ("Record key", ["55319", "61207"]),
        ("Sequence", ["553190", "612074"]),
        ("Child", ["553190.0", "612,074"]),
    ],
)
def test_a_column_of_identifiers_goes(heading, values):
    """The heading asks for somebody, or the values can be nothing else."""
    assert show_column(heading, values) == ["[number]"] * len(values)


@pytest.mark.parametrize(
    ("heading", "values"),
    [
        ("Child", ["1", "2"]),
        ("From", ["0900", "1430"]),
        ("Staff cost", ["125431", "98213"]),
        ("Platelets", ["312000", "287000"]),
        ("Birth weight", ["3396", "2871"]),
        ("Opened", ["20260203", "20260217"]),
    ],
)
def test_a_column_of_quantities_is_no_column_of_identifiers(heading, values):
    """Counts, times, sums, results and days."""
    assert "[number]" not in show_column(heading, values)


def test_names_and_numbers_go_from_one_column():
    """Whichever most of its values are."""
    got = show_column("Child", ["553190", "612074", "704120", "Tendai Moyo"])
    assert got == ["[number]"] * 3 + ["[Person 1]"]


@pytest.mark.parametrize(
    ("heading", "values"),
    [
        ("Child ethnicity", ["MWAS", "AOTH", "BAFR", "APKN"]),
        ("ETH", ["MWBC", "BCRB", "AOTH"]),
        ("Type of need", ["SPLD", "SEMH", "MSI"]),
        ("PLACEMENT_CODE", ["PR1", "PR4", "PR0"]),
        ("Error code", ["422", "400", "422"]),
        ("Unit", ["pmol/L", "kPa", "mIU/L", "fL"]),
        ("Desk", ["NW-KLO-07", "NW-KLO-11"]),
    ],
)
def test_a_column_of_codes_stays(heading, values):
    """The heading sorts things into classes, or the values are no words."""
    assert show_column(heading, values) == values


@pytest.mark.parametrize("name", ["SHAH", "OKONKWO", "Tendai", "Priya Raman", "7041277"])
def test_a_name_or_a_number_in_a_column_of_codes_goes(name):
    """Somebody typed it into the wrong cell."""
    codes = ["MWAS", "AOTH", "BAFR", "APKN"]
    *others, last = show_column("Ethnic code", [*codes, name])
    assert others == codes
    assert last.startswith("[")


@pytest.mark.parametrize("name", ["KHAN", "WONG", "KAUR"])
def test_a_short_surname_among_codes_goes(name):
    """It is written just as they are."""
    assert show_column("Ethnicity", ["MWAS", "AOTH", "BAFR", name])[-1].startswith("[")


def test_a_code_that_is_somebodys_name_in_the_file_goes():
    """No list has her name."""
    rows = [["Date", "Outcome"], ["03/02/2026", "NFA"], ["04/02/2026", "OYIN"]]
    assert "OYIN" not in str(shown((BlockKind.PARAGRAPH, "Mrs Oyin Adeyemi rang."), *rows))


@pytest.mark.parametrize("heading", ["Staff code", "Pupil code"])
def test_a_code_for_a_person_is_an_identifier(heading):
    """However short it is."""
    assert all(cell.startswith("[") for cell in show_column(heading, ["KP12", "TR07"]))


def test_a_field_has_a_kind_as_a_column_has(has_model):
    """Its label stands beside it or in its cell. Only the model tells "MWAS" from a surname."""
    rows = [["Child", "553190"], ["Ethnicity", "MWAS"], ["Language: TGLF", "seen"]]
    number, like_a_name, no_word = shown(*rows)
    assert (number, no_word) == (["Child", "[case number]"], rows[2])
    assert (like_a_name == rows[1]) == has_model


def test_initials_are_told_from_codes_by_their_heading():
    """Both are a few capitals."""
    rows = [["03/02/2026", "seen", letters] for letters in ("KC", "DJM", "HP")]
    assert all(row[2].startswith("[") for row in shown(["Date", "Note", "Outcome lead"], *rows)[1:])


@pytest.mark.parametrize(
    "field",
    [["DOB: not known", ""], ["Date of birth: 09/03/1986", ""], ["D.O.B. refused", ""],
     ["Date of birth: ask again Sex: M", ""], ["DOB", "Unknown"]],
)  # fmt: skip
def test_a_field_that_holds_its_answer_heads_nothing(field):
    """The days of a call stand under the caller's details."""
    rows = [["Logged", "03/02/2026", "09:14"], ["Closed", "04/02/2026", "11:02"]]
    assert shown(["Informant", *field], *rows)[1:] == rows


@pytest.mark.parametrize("heading", ["DOB:", "DOB: dd/mm/yyyy", "Child 1: DOB", "DOB: if under 18"])
def test_a_heading_with_a_colon_still_heads_its_column(heading):
    """What follows the colon is no answer."""
    assert show_column(heading, ["09/03/2016"]) == ["[date of birth: March 2016]"]


@pytest.mark.parametrize(
    ("label", "pieces"),
    [("URN", ["21", "KT", "40917", "26"]), ("Custody record no", ["KT", "4091", "26"]),
     ("Crime ref:", ["21", "/", "409172", "/", "26"]), ("Our ref", ["KT", "409172"])],
)  # fmt: skip
def test_a_reference_that_is_typed_into_several_cells_goes_whole(label, pieces):
    """The fields on either side of it stay."""
    [row] = shown(["Rank", "none", label, *pieces, "Sex", "F"])
    assert [cell[:1] for cell in row[3:-2] if cell] == ["["]
    assert row[:3] + row[-2:] == ["Rank", "none", label, "Sex", "F"]


@pytest.mark.parametrize(
    ("place", "is_address"),
    [("Neonatal Unit", False), ("Ward 12", False), ("Emergency Department", False),
     ("Rose Cottage", True), ("Unit 4 Mill Lane", True)],
)  # fmt: skip
def test_a_part_of_a_hospital_is_no_address(place, is_address):
    """A laboratory's report gives the ward as its location."""
    [[line]] = shown((BlockKind.PARAGRAPH, f"Location: {place}"))
    assert ("[address]" in line) == is_address


@pytest.mark.parametrize("heading", ["Also known as", "AKA", "Alias"])
def test_a_field_for_another_name_holds_a_person(heading):
    """An everyday word is a name there."""
    _, row = shown(["Name", heading, "Date of birth"], ["Jo Standish", "Tiny", "03/02/2016"])

    assert row[1].startswith("[Person")


def test_the_only_unknown_word_among_known_codes_stays_a_name():
    """No list has every short name."""
    rows = [["03/02/2026", code] for code in ("NFA", "CIN", "OLU", "NFA", "EHA")]
    proposed, _ = find(with_cells(reading_of(["Date", "Outcome"], *rows)), olu=PERSON)

    assert proposed["OLU"] in {"Name", "Person"}


def test_initials_in_a_table_make_nobody_a_professional():
    """Staff sign with theirs, but a stepfather has some too."""
    rows = [["Chidi Eze", "CE", "Friend"], ["Luis Ferreira", "LF", "Stepfather"]]
    copy = shown(["Name", "Initials", "Role"], *rows, (BlockKind.PARAGRAPH, "LF shouted."))

    assert copy[2][:2] == ["[Person 2]"] * 2


def test_the_public_reads_no_code_that_could_be_a_name():
    """Only a guess says that it is none."""
    rows = [["03/02/2026", code] for code in ("WBRI", "ABAN", "WIRI")]

    assert shown(["Date", "Ethnicity"], *rows, audience="PUBLIC")[2][1].startswith("[")


def test_a_first_name_that_is_a_word_goes_in_a_column_of_names():
    """The values tell, where the heading does not."""
    values = ["Marek Horvath", "Faith", "Thandiwe Moyo", "Nan"]

    assert show_column("Sleeping", values) == ["[Person 1]", "[Person 2]", "[Person 3]", "Nan"]


def test_a_short_number_goes_with_the_rest_of_its_column():
    """An older pupil has one."""
    assert show_column("Adm No", ["20417", "20488", "731"]) == ["[number]"] * 3


@pytest.mark.parametrize(("answer", "copy"), [("Tops", "[Person 1]"), ("None", "None")])
def test_the_one_word_beside_also_known_as_is_a_name(answer, copy):
    """Unless it says that there is none."""
    assert shown(["Gender", "Female"], ["Also known as", answer])[1][1] == copy
