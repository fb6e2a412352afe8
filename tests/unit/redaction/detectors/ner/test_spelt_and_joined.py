"""A name or postcode goes when it is spelt out or joined to other words."""

import pytest

from services.redaction.domain.names.name_forms import name_form
from services.redaction.domain.spans import Category
from services.redaction.engine.names.case_names import find_case_mentions, list_open_words
from tests.builders.detectors.case_register import CASE, EMPTY, at, category, covered, found
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.tables import reading_of


@pytest.mark.parametrize(
    "spelt",
    [
        "M, I, double L, I, E",
        "M-I-double-L-I-E",
        "m, i, l, l, i, e",
        "M, I, L,\nL, I, E",
        "Mike India Lima Lima India Echo",
        "M for mother, I for India, double L, I as in ink, E",
    ],
)
def test_a_registered_name_that_is_spelt_out_has_its_label(spelt):
    """Commas, "double" and the phonetic alphabet change nothing."""
    assert found(f"Caller: that is {spelt}. I think so.") == [(spelt, "Child A")]


def test_the_last_letter_takes_no_word_of_the_next_line():
    """It is no initial, unless a name follows it."""
    spelt = "M, I, double L, I, E"
    assert found(f"It is {spelt}.\nCall me later.") == [(spelt, "Child A")]
    assert covered(f"It is {spelt}.\nOkafor is the rest.", "Okafor")


def test_a_name_that_is_spelt_after_it_was_said_is_no_stranger():
    """The two mentions are not read as one longer name."""
    assert at("Caller: Millie. M, I, double L, I, E.", "M, I, double L, I, E").label == "Child A"


@pytest.mark.parametrize(
    ("text", "spelt"),
    [
        ("Caller: Denise Kowalczyk. K-O-W-A-L-C-Z-Y-K. I'm next door.", "K-O-W-A-L-C-Z-Y-K"),
        ("My surname is T, O, R, D, O, double F.", "T, O, R, D, O, double F"),
        ("Her son is called B-E-N.", "B-E-N"),
        ("His name is Tango Oscar Romeo Delta Oscar Foxtrot.", "Tango Oscar Romeo Delta Oscar"),
    ],
)
def test_a_strangers_name_that_is_spelt_out_goes(text, spelt):
    """The joined word is read in its sentence."""
    assert covered(text, spelt, EMPTY)


@pytest.mark.parametrize(
    "spoken",
    [
        "W F one three, nine Z Z",
        "W F thirteen, nine double Z",
        "Whiskey Foxtrot 13 9 Zulu Zulu",
        "L S one oh, four A B",
    ],
)
def test_a_spoken_postcode_goes_whole(spoken):
    """Its figures may be words."""
    text = f"The postcode's {spoken}, by the park."
    assert category(text, spoken) is Category.POSTCODE
    assert covered(text, spoken, EMPTY)


@pytest.mark.parametrize(
    "text",
    [
        "Tick one of a, b, c, d.",
        "The answers were Y, N, Y, Y, N.",
        "Her grades were B, A, C, D, A.",
        "Count with me. One, two, three, four.",
        "He said that he needed H-E-L-P.",
        "C O N F I D E N T I A L",
        "See paragraphs i, v, x.",
    ],
)
def test_lists_of_letters_and_plain_words_stay(text):
    """They spell no name."""
    assert found(text) == []


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("MaureenOkafor_viability_v2.docx", "Maureen"),
        ("Notes_OkaforMaureen_v2.docx", "Maureen"),
        ("AmeliaWood_notes.docx", "Wood"),
        ("AmeliaKowalczyk_notes.docx", "Kowalczyk"),
        ("amelia_kowalczyk_notes.docx", "kowalczyk"),
        ("GraceOkaforKeithTordoff_contact.docx", "KeithTordoff"),
    ],
)
def test_every_part_of_a_joined_name_goes(written, name):
    """One known part shows that its neighbours are names."""
    text = f"Seen: {written}"
    assert all(covered(text, piece) for piece in (name[:4], name[-4:]))
    assert not covered(text, "docx")


@pytest.mark.parametrize(
    "rest", ["_viability_assessment", "_CPplan", "_Statement", "_CAMHS_v2", "_Case_Notes", "_May"]
)
def test_plain_words_beside_a_joined_name_stay(rest):
    """The registered person keeps her label. What the model guesses by itself is not asked here."""
    text = f"Seen: AmeliaOkafor{rest}.docx"
    spans = [span for span in detect(text, CASE) if span.detector != "ner-model"]
    assert [(text[s.start : s.end], s.label) for s in spans] == [("AmeliaOkafor", "Child A")]


@pytest.mark.rules_alone
def test_a_name_of_another_file_is_found_spelt_out_and_joined():
    """The index of the file's open words has it too, and "McDonald" holds no Donald."""
    reading = reading_of(["T O R D O F F", "notes_ColinTordoff_v2.pdf", "McDonald"])
    mentions = find_case_mentions(reading, {"tordoff", "donald"})
    written = [reading.text[span.start : span.end] for span in mentions]
    assert written == ["T O R D O F F", "Colin", "Tordoff"]
    assert "tordoff" in list_open_words("T O R D O F F", ())
    assert "tordoff" in list_open_words("ColinTordoff", ())


@pytest.mark.rules_alone
def test_a_spelt_or_joined_name_is_read_as_the_name():
    """So its person keeps one label. Initials and "MacDonald" are read as they stand."""
    assert name_form("T-O-R-D-O-double-F") == name_form("Tordoff")
    assert name_form("ColinTordoff") == name_form("Colin Tordoff")
    assert name_form("MacDonald").words == ("macdonald",)
    assert name_form("J. A. R").words == ("j", "a", "r")
