"""What the pages say of a secret is true of the copies. Model-written texts."""

import io

import docx
import pytest

from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing

__all__ = ["case", "exchange"]

CALL = "lives next door and hears shouting through the wall."
MENTION = "brought a cake to the fair."
KETTLE = "The kettle was mended."
CLOSED = "These copies are closed until the second reader approves them again: H-01"


def _give_father(case, name, words):
    case.submit(name)
    Choosing(case, name).show(words).submit()
    Checking(case, name).confirm_all()
    assert case.read(name)


@pytest.mark.parametrize("is_heading_shown", [True, False])
def test_a_copy_of_a_few_chosen_passages_has_its_heading_as_title(case, is_heading_shown):
    """A heading that the officer left out is in no title."""
    word = docx.Document()
    word.add_heading("Repairs log", 1)
    word.add_paragraph(KETTLE)
    word.add_paragraph("The rooms were warm and there was food in the kitchen. " * 3)
    word.save(out := io.BytesIO())
    case.upload("record", out.getvalue(), kind="docx")
    case.submit("record")
    officer = Choosing(case, "record").show("kettle")
    if not is_heading_shown:
        officer.go_to("Repairs log").press("leave-out")
    officer.submit()

    title = "Repairs log" if is_heading_shown else "Document from the health service"
    assert f"Title of the copy: H-01 {title}" in Checking(case, "record").text


@pytest.fixture(params=["Carys Pugh", "Mrs Doreen Ackroyd"])
def caller(request):
    """Somebody on the register, and somebody whom only the search of other files finds."""
    return request.param


@pytest.fixture
def shared_letter(case, caller):
    """The father has a letter that mentions the caller of a note."""
    case.upload("letter", f"{caller} {MENTION}")
    _give_father(case, "letter", "cake")
    case.upload("note", f"{caller} {CALL}")
    return case


def test_the_choosing_screen_names_a_copy_that_closes_for_a_new_question(shared_letter):
    """The copy does not have the secret, and is not said to have had it."""
    officer = Choosing(shared_letter, "note").press("secret:informant")

    assert not shared_letter.read("letter")
    assert CLOSED in officer.text
    assert "included it" not in officer.text


def test_the_workbench_names_a_copy_that_closes_for_a_new_question(shared_letter, caller):
    """It says so in the same words as the choosing screen."""
    place = shared_letter.locate("note", f"{caller} {CALL}")
    result = shared_letter.try_change(
        "note", "withhold", **place, audiences=["FAMILY"], reason="informant"
    )

    assert not shared_letter.read("letter")
    assert CLOSED in result["reach"]["said"]


def test_a_mention_is_not_said_to_be_withheld(shared_letter, caller):
    """The quoted words are the letter's own."""
    shared_letter.mark_secret("note")

    said = Checking(shared_letter, "letter").text
    assert f"\u201c{caller} {MENTION}\u201d: This mentions somebody" in said
    assert "The informant's passage is withheld from Every relative in H-02" in said


def test_she_is_told_which_words_of_a_row_become_the_secret(case):
    """Its date and its author do not."""
    row = f"04/03/2024,Kelly Marsden,{KETTLE}"
    case.upload("log", f"Date,Recorded by,Event\n{row}", kind="csv")
    officer = Choosing(case, "log").go_to("kettle")
    assert f"No relative will get \u201c{KETTLE}\u201d" in officer.text

    assert "The rest of it is no secret" in officer.press("secret:police").text
    [passage] = case.list_withheld("log")
    assert passage["end"] - passage["start"] == len(KETTLE)
