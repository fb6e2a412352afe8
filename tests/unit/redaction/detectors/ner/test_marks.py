"""A mark or an answer in a cell of its own is nobody, but a real initial still goes."""

import pytest

from services.redaction.detectors.base import detect
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category, Reason, Span
from tests.builders.detectors.printed_pages import print_page

NAMES = ("Li Wu", "Ali Zia", "Tia Pym", "Christopher Featherstonehaugh")
REGISTER = Register(entries=tuple(Entry(name, EntryKind.PERSON, names=(name,)) for name in NAMES))
LAYOUTS = {
    "page": lambda rows: print_page(*map(pad, rows)),
    "spaces": lambda rows: "\n".join(map(pad, rows)),
    "tabs": lambda rows: "\n".join(map("\t".join, rows)),
}
in_every_layout = pytest.mark.parametrize("lay_out", LAYOUTS.values(), ids=LAYOUTS)


def pad(row):
    """A row in columns of a fixed width."""
    return "".join(cell.ljust(33) for cell in row).rstrip()


def list_words(text, *detectors):
    """The words that are proposed, by these detectors or else by the usual ones."""
    spans = detect(text, REGISTER, detectors) if detectors else detect(text, REGISTER)
    return " ".join(text[span.start : span.end] for span in spans).split()


class Guesser:
    """Takes the last place of each of these words for a person, as the learned detector may."""

    name = "learned"

    def __init__(self, *guesses):
        self.guesses = guesses

    def find(self, text, _register):
        """Yield a firm guess for each."""
        for guess in self.guesses:
            if (start := text.rfind(guess)) >= 0:
                end = start + len(guess)
                yield Span(
                    start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, self.name, 0.8
                )


@in_every_layout
@pytest.mark.parametrize("mark", ["X", "G", "Yes", "No"])
def test_each_row_keeps_its_person_and_its_mark(lay_out, mark):
    """The mark joins neither the name before it nor the name of the next row."""
    names = ["Ali Zia", "Tia Pym", "Christopher Featherstonehaugh", "Maureen Okonkwoh", "Kayleigh"]
    rows = [[name, *[""] * (number % 2), mark] for number, name in enumerate(names)]
    text = lay_out([["Name", "Attended", "Apologies"], *rows])
    assert mark not in list_words(text)
    assert {"Zia", "Pym", "Featherstonehaugh", "Okonkwoh"} <= {*list_words(text)}


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            "Nurse      06:00 12:00 18:00\nLi Wu      G           G\nLi Wu            R",
            "Li Wu " * 2,
        ),
        ("Attendance  w/c 11/03\nM T W T F\nLi Wu         /     / /", "Li Wu"),
        ("Name             Came Left\nMaureen Okonkwoh Y    N\n", "Maureen Okonkwoh"),
        ("Name             Came Left\nLi Wu            N    Y", "Li Wu"),
        ("Witness: ____Ali Zia________ Seen alone: ___No___\nI, Ali Zia", "Ali Zia " * 2),
    ],
)
def test_the_codes_of_a_chart_and_the_answers_of_a_form_stay(text, names):
    """Only the names go."""
    assert [word for word in list_words(text) if word[0].isalpha()] == names.split()


@in_every_layout
@pytest.mark.parametrize(
    ("rows", "guesses"),
    [
        ([["Room", "Surname", "Came"], ["4", "No", "late"]], ["No"]),
        ([["Initial:", "Q"]], ["Q"]),
        ([["Mr", "No"]], ["No"]),
        ([["Q", "Z", "Smith"]], ["Q", "Z", "Smith"]),
        ([["Okonkwoh", "Q"]], ["Okonkwoh", "Q"]),
        ([["Lodger", "K", "A", "Z"]], ["K", "A", "Z"]),
        ([["Rang the school", "Q Z"]], ["Q Z"]),
        ([["With love"], ["Q"]], ["Q"]),
    ],
)
def test_initials_and_short_names_still_go(lay_out, rows, guesses):
    """A heading, a field, a title or the rest of the name speaks for them."""
    assert {*" ".join(guesses).split()} <= {*list_words(lay_out(rows), Guesser(*guesses))}


@in_every_layout
def test_a_mark_that_is_the_next_persons_first_letter_is_no_initial(lay_out):
    """A whole name needs none."""
    assert list_words(lay_out([["Ali Zia", "T"], ["Tia Pym", "A"]])) == ["Ali", "Zia", "Tia", "Pym"]


@pytest.mark.parametrize("lines", [["Rang      T      Pym"], ["Rang      T", "Pym"]])
def test_a_registered_initial_goes_across_any_gap(lines):
    """It is the half of her name that is not written out."""
    assert list_words(print_page(*lines))[-2:] == ["T", "Pym"]


@pytest.mark.parametrize("layout", ["page", "spaces"])
def test_a_letter_under_a_heading_of_initials_goes(layout):
    """Without ruled cells, its heading is the word that stands above it."""
    text = LAYOUTS[layout]([["Room", "Initial", "Came"], ["4", "Q", "late"]])
    assert list_words(text, Guesser("Q")) == ["Q"]


@in_every_layout
def test_first_names_with_their_marks_are_not_one_long_name(lay_out):
    """Each row keeps its own person."""
    text = lay_out([["Pupil", "Came"], ["Tia", "X"], ["Ali", "X"], ["Tia", "N"]])
    found = [(text[span.start : span.end], span.label) for span in detect(text, REGISTER)]
    assert found == [("Tia", "Tia Pym"), ("Ali", "Ali Zia"), ("Tia", "Tia Pym")]
