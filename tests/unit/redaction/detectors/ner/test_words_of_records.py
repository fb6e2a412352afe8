"""The words of a record that the model takes for names."""

import pytest

from services.redaction.detectors.base import detect
from services.redaction.detectors.ner.scores import Score, Scores
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.register.entries import Register
from tests.builders.detectors.written_model import BODY, find

pytestmark = pytest.mark.rules_alone


def list_hidden(text, scores=()):
    """Return the words that the reviewer loses, where the model gives only these scores."""
    found = detect(text, Register(()), model=lambda *_: Scores(scores, lambda _word: False))
    return [text[span.start : span.end] for span in found if span.category in PEOPLE]


@pytest.mark.parametrize(("notes", "hidden"), [(0, ["Case"]), (2, [])])
def test_a_word_that_opens_a_note_is_nobody_if_it_is_nobody_in_most_places(notes, hidden):
    """By itself it may be a surname."""
    text = "Case transferred to the new team." + " Case note made." * notes
    assert list_hidden(text, [Score(0, 4, 0.7, 0, 0, 0)]) == hidden


def test_letters_without_a_vowel_are_no_part_of_the_name_after_them():
    """They are a post."""
    found, _ = find("Her nurse was CCNS Janet Rudkin until then.", ccns=(0.2, 0, 0.3, 0))
    assert list(found) == ["Janet Rudkin"]


def test_a_known_abbreviation_is_no_first_name_unless_it_acts():
    """The model sees a body in it, and no person."""
    assert not find("He came at night. ED letter was filed with the rest.", ed=BODY)[0]
    assert "ED" in find("He came at night. ED said that he was well.", ed=BODY)[0]


def test_a_short_heading_among_the_fields_of_a_database_is_nobody():
    """The surname under it goes."""
    text = (
        "CHILD_ID\tLNAME\tDATE_OF_BIRTH\tLEGAL_STATUS\n"
        "482913\tRUDKIN\t04/02/2016\tS20\n482977\tAMADI\t09/11/2018\tS20\n"
    )
    assert list_hidden(text) == ["RUDKIN", "AMADI"]
