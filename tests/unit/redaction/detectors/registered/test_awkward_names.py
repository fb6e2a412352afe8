"""Names that are short, or a title, a particle or a saying as well: the register finds them."""

from datetime import date

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category
from tests.builders.detectors.detecting import detect

FIRST = ["Di", "Col", "Hon", "Bo", "Om", "Al", "Sam", "Ian", "Iolo", "Bo-Hai", "Sa'id", "Zoë"]
LAST = [
    "Le", "Lê", "Do", "Oh", "Ho", "Ba", "Ito", "Senior", "de la Cruz", "L'Estrange", "bin Salim",
]  # fmt: skip
FORMS = [
    "{first} {last}", "{first} Ngozi {last}", "{last}, {first}", "{LAST}, {first} Ngozi",
    "{LAST}  {first}", "{FIRST} {LAST}", "{first}\t{last}", "{first}\n{last}", "Mrs {last}",
    "{F}. {last}",
]  # fmt: skip
AROUND = ["Seen with {} at home.", "09:15\t{}\tCustody\n", "Patient: {}, 4 years", "({})"]
CONFUSED = {"O": "0", "o": "0", "l": "1", "S": "5", "I": "l", "B": "8"}
FAMILY = Register(
    "K",
    tuple(
        Entry(label, EntryKind.PERSON, role, (name,))
        for label, role, name in (
            ("Child A", "child", "Amelia Okafor"), ("Sibling 1", "sibling", "Tom Okafor"),
            ("Father", "parent", "Daniel Okafor"), ("Mother", "parent", "Sarah Jones"),
        )
    ),
)  # fmt: skip


def readable(name: str, around: str, form: str, *, address: str = "") -> str:
    """What the register's own matching leaves of a form."""
    homes = (address,) if address else ()
    register = Register("K", (Entry("A", EntryKind.PERSON, "child", (name,), addresses=homes),))
    spans = detect(around.format(form), register, (REGISTERED,))
    hidden = {at for span in spans for at in range(span.start, span.end)}
    placed = enumerate(form, around.index("{}"))
    return "".join(char for at, char in placed if char.isalnum() and at not in hidden)


@settings(max_examples=300, deadline=None)
@given(*map(st.sampled_from, (FIRST, LAST, FORMS, AROUND)), st.data())
def test_every_form_is_covered_with_any_one_letter_misread(
    first: str, last: str, shape: str, around: str, data: st.DataObject
) -> None:
    """However short a part of a name is, what stands beside it tells what a scan made of it."""
    form = shape.format(first=first, last=last, FIRST=first.upper(), LAST=last.upper(), F=first[0])
    able = [at for at, char in enumerate(form) if char in CONFUSED and form[at + 1 :][:1] != "."]
    if (at := data.draw(st.sampled_from([None, *able]))) is not None:
        form = form[:at] + CONFUSED[form[at]] + form[at + 1 :]
    assert readable(f"{first} Ngozi {last}", around, form) == ""


@pytest.mark.parametrize(
    ("name", "around", "form"),
    [
        ("Ali Li", "I weighed {} twice.", "Ali"),
        ("Sam Child", "She says that {} has moved.", "5am Child"),
        ("Mai Van Do", "It was {} who rang.", "Ms Do"),
        ("Rabbi Hasan", "I weighed {} twice.", "Rabbi"),
        ("Captain Solano", "13:35 {}: will do", "Captain"),
        ("Di Nurse", "I weighed {} twice.", "Di"),
        ("John Senior", "Then {} rang.", "Mr Senior"),
        ("Sai Lê", "The {} were rehoused.", "Lês"),
        ("Rex Jones", "The {} were rehoused.", "Joneses"),
        ("Rex Simpson", "We visited the {} at home.", "Simpsons"),
        ("Wade Al Ellis", "Pupil: {}", "ELLIS, Wade Al"),
        ("Sa'id Noor", "Tell {} to come.", "5a'id"),
        ("Mark Hill", "She said that {} is at home.", "Mark"),
        ("Chase Oni", "He drew a picture of {} with a stick.", "Chase"),
        ("Guy Lee", "{} was not at the appointment.", "Guy"),
        ("Will Mbeki", "Ebony and {} share one room.", "Will"),
        ("Sunday Wu", "He disputes this. {} is not named.", "Sunday"),
        ("Cooper Li", "Once {} is shown.", "Coopper"),
        ("Temi Ó Briain", "Filed as {} too.", "Temi Ó Brain"),
        ("Sagal García López", "Filed as {} too.", "Sagaal García López"),
        ("Ava García López", "10:06\t{}\tPhone", "A García López"),
        ("Egle Lloyd Owen", "From {} today", "eglelloydowen"),
        ("Holly Ibe", "03:45 {}: u there", "Holly I"),
        ("Ian Thackray", "When the nurse came, {} hid.", "lan"),
        ("Ana de la Cruz y Gomez", "Pupil: {}", "DE LA CRUZ Y GOMEZ, Ana"),
        ("Omar bin Khalid al Saud", "Pupil: {}", "BIN KHALID AL SAUD, Omar"),
        ("Aoife Nic Giolla Phadraig", "09:46\t{}\tClinic", "NIC GIOLLA PHADRAIG"),
    ],
)
def test_a_name_that_reads_as_something_else_is_covered(name: str, around: str, form: str) -> None:
    """No list of titles, sayings or words takes a registered name out of the register's hands."""
    assert readable(name, around, form) == ""


@pytest.mark.parametrize(
    ("address", "form"),
    [("1 Haigh Moor View", "l Haigh Moor View"), ("9 St Barnabas Road", "9 5t\nBarnabas Road")],
)
def test_a_misread_address_is_covered(address: str, form: str) -> None:
    """The number goes with the street, whatever word stands before it and wherever a line ends."""
    assert readable("Ava Noor", "The flat is {}, upstairs", form, address=address) == ""


@pytest.mark.parametrize(
    "form",
    ["the\n1st of October", "October\nthe 1st", "October the lst", "October l, 2015", "l\nOctober"],
)
def test_a_birthday_is_covered_misread_and_over_the_end_of_a_line(form: str) -> None:
    """A day of one figure that was read as a letter has no figure left to be found by."""
    entry = Entry("A", EntryKind.PERSON, "child", ("Ava Noor",), dob=date(2015, 10, 1))
    text = f"It falls on {form}."
    assert [text[s.start : s.end] for s in detect(text, Register("K", (entry,)))] == [form]


@pytest.mark.parametrize(
    ("name", "around", "form"),
    [
        ("Sam Oh", "He woke at {} again.", "5am"),
        ("Al Noor", "They took the {} north.", "A1"),
        ("Kim Do", "What did they {} next?", "do"),
        ("DI Noor", "A {} was told.", "DI"),
        ("Li Noor", "I know we'{} come.", "ll"),
    ],
)
def test_what_only_looks_like_a_short_name_stays(name: str, around: str, form: str) -> None:
    """By itself a time, a road, a verb or a rank is nobody."""
    assert readable(name, around, form) == form


@pytest.mark.parametrize(
    "names",
    [
        ("Amelia Okafor", "Tom Okafor", "Sarah Jones"),
        ("Norma Roper", "Jo Hill", "Mia Brown"),
        ("Norma Roper", "Yu Stout", "Jo Child"),
    ],
)
def test_each_of_a_list_of_people_keeps_their_own_label(names: tuple[str, ...]) -> None:
    """One's surname and the next one's first name are not a third person, surname first."""
    entries = (Entry(f"Adult {n}", EntryKind.PERSON, names=(one,)) for n, one in enumerate(names))
    text = f"Seen with {', '.join(names)}."
    found = detect(text, Register("K", tuple(entries)))
    assert [(text[span.start : span.end], span.label) for span in found] == [
        (name, f"Adult {n}") for n, name in enumerate(names)
    ]


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("Amelia & Tom were seen.", ["Child A", "Sibling 1"]),
        ("According to Mr Okafor, Tom was late.", ["Father", "Sibling 1"]),
        ("When I saw Sarah Jones, Tom was there.", ["Mother", "Sibling 1"]),
        (
            "Amelia\tOkafor\nTom\tOkafor\nSarah\tJones",
            ["Child A", "Child A", "Sibling 1", "Sibling 1", "Mother", "Mother"],
        ),
        ("Okafor\tTom\tM\nJones\tSarah\tF", ["Sibling 1", "Sibling 1", "Mother", "Mother"]),
        ("Okafor, Amelia; Okafor, Tom", ["Child A", "Sibling 1"]),
        ("She gave Tom Amelia's bottle.", ["Sibling 1", "Child A"]),
        ("She told Amelia Tom was ill.", ["Child A", "Sibling 1"]),
    ],
)
def test_what_one_did_is_not_said_of_the_one_beside_them(text: str, meant: list[str]) -> None:
    """Two people side by side stay two."""
    assert [span.label for span in detect(text, FAMILY)] == meant


@pytest.mark.parametrize(
    "around",
    [
        "Hit {} at six.", "Fed {} at six.", "Mum {} rang.", "As {} was asleep we left.",
        "So {} went home.", "Also {} has a bruise.", "Given {} was ill, we left.", "See {} alone.",
        "In May {} left.", "In June {} rang.", "On Sunday {} was ill.", "At Christmas {} was cold.",
        "I am {}.", "P.S. {} drew it.", "NB {} came late.", "T/C {} at six.", "Sister {} (3) hid.",
        "Told {} to wait.", "Q re {}.", "{}\tLate\tSchool", "{}\tPolice\tCustody",
    ],
)  # fmt: skip
@pytest.mark.parametrize(("name", "label"), [("Amelia", "Child A"), ("Sarah Jones", "Mother")])
def test_the_word_beside_a_name_stays_and_the_name_keeps_its_label(
    around: str, name: str, label: str
) -> None:
    """Neither "[Child A] at six" nor "[Person] was asleep" says what the record said."""
    text = around.format(name)
    found = [span for span in detect(text, FAMILY) if span.category is Category.PERSON]
    assert [(text[span.start : span.end], span.label) for span in found] == [(name, label)]


@pytest.mark.parametrize(
    ("around", "name"),
    [
        ("The teacher scores 5. {} declined.", "Ms Jones"), ("At 11.15 a.m. {} rang.", "Ms Jones"),
        ("She doesn't. {} does.", "Ms Jones"), ("He came with us. {} waited.", "S Jones"),
        ("Not to be left w {} again.", "Ms Jones"), ("Mother {} rang.", "Ms S Jones"),
        ("rang {} again", "ms jones"), ("mum {} not in", "sarah"), ("mum {} was out", "sarah"),
        ("AT SIX {} FELL DOWN THE STAIRS", "SARAH"), ("{} NEVER CAME BACK", "MRS JONES"),
    ],
)  # fmt: skip
def test_no_part_of_the_sentence_is_taken_for_an_initial_or_a_surname(
    around: str, name: str
) -> None:
    """A score, an hour or a "not" is what the record is read for."""
    text = around.format(name)
    found = [span for span in detect(text, FAMILY) if span.category is Category.PERSON]
    assert [(text[span.start : span.end], span.label) for span in found] == [(name, "Mother")]


@pytest.mark.parametrize(
    ("around", "name"),
    [
        ("She confided in {} too.", "April Jones"), ("{} rang.", "Given Okafor"),
        ("Then {} rang.", "Ace Okafor"), ("We met {} there.", "So Tadhg"),
        ("{} rang.", "January Okafor"), ("Seen by {} today.", "April Amelia Stone"),
    ],
)  # fmt: skip
def test_a_first_name_that_is_a_word_goes_with_its_surname(around: str, name: str) -> None:
    """A relative whom nobody registered is not left half named."""
    text = around.format(name)
    assert [text[span.start : span.end] for span in detect(text, FAMILY)] == [name]


@pytest.mark.parametrize(
    ("around", "name"),
    [("Told {} (SENCO) at once.", "Karen"), ("Attended {} with burns.", "Basildon Hospital")],
)
def test_a_note_keeps_the_verb_it_begins_with(around: str, name: str) -> None:
    """Who was told, and who went where, is what a review asks."""
    text = around.format(name)
    assert [text[span.start : span.end] for span in detect(text, FAMILY)][:1] == [name]


def test_a_rare_word_in_the_cell_after_a_first_name_is_a_surname() -> None:
    """A common word is left there only after somebody whom the register knows."""
    text = "3\tKaren\tBarefoot\tNurse"
    assert "Barefoot" in [text[span.start : span.end] for span in detect(text, FAMILY)]
