"""A heading is nobody, and "In" or "No" is somebody only where its own sentence shows a name."""

import pytest

from services.redaction.domain.reading.model import Reading
from services.redaction.engine.names.case_names import find_case_mentions
from tests.builders.detectors.case_register import EMPTY, covered, found
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.model_guesses import drop_known_guesses

NAMES = {"in", "on", "no", "to", "an", "so", "he", "do"}


def list_case_mentions(text: str, names: set[str]) -> list[str]:
    """Return the words of a file that are proposed because another file has these names."""
    mentions = find_case_mentions(Reading("txt", text, (), ()), names)
    return [text[mention.start : mention.end] for mention in mentions]


@pytest.mark.parametrize(
    "heading",
    [
        "A. In-Patient Stay",
        "B. No-Access Visits",
        "C. On-Call Doctor",
        "D. Follow-Up",
        "E. Out-Of-Hours Contact",
        "A. Background\nHe is well.\n\nB. Self-Harm",
        "A. Long-Term Plan\nHe stays at home.\n\nB. Visits",
    ],
)
def test_a_lettered_heading_is_nobody(heading):
    """Its letter is no initial, and its hyphen makes no double surname."""
    assert found(f"Summary of contacts\n\n{heading}\nTwo visits were tried.", EMPTY) == []


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("A. Price-Mills\nTwo visits were tried.", "A. Price-Mills"),
        ("J. To-Nguyen\nTwo visits were tried.", "J. To-Nguyen"),
        ("R. Green-Trim\nTwo visits were tried.", "R. Green-Trim"),
        ("R. Green-Trim visited twice.", "R. Green-Trim"),
        ("Two visits were tried.\nR. Green-Trim\nSocial Worker", "R. Green-Trim"),
        ("Yours sincerely,\nR. Green-Trim", "R. Green-Trim"),
        ("R. Trim-Gable, health visitor", "R. Trim-Gable"),
        ("It was seen by R. Trim-Gable.", "R. Trim-Gable"),
    ],
)
def test_a_double_surname_of_everyday_words_still_goes(text, name):
    """Its parts are surnames, or it acts, signs, has a post or stands inside a sentence."""
    assert covered(text, name, EMPTY)


@pytest.mark.parametrize(
    "text",
    [
        "In the event that the bruising returns, ring the ward.",
        "The nurse made a report in respect of the baby.",
        "On arrival he was asleep. On Monday he went home.",
        "To be reviewed. Mum to ring. Dr to see him.",
        "An agreed plan is in place. No reported injuries.",
        "Bruising seen?\tNo\nTo\nIn",
        "He is on a Child In Need plan. He said No to that.",
        "IN THE EVENT OF NO ANSWER GO TO THE DOOR",
        "in the event of no answer, mum to go on to the ward",
    ],
)
def test_a_name_in_another_file_makes_no_function_word_a_person(text):
    """That holds too for the names that a case has stored already."""
    assert list_case_mentions(text, NAMES) == []


@pytest.mark.parametrize("name", ["An", "No", "To", "In"])
@pytest.mark.parametrize(
    "sentence",
    [
        "The nurse spoke with {} yesterday.",
        "{} said that it hurt.",
        "{}'s coat was wet.",
        "{} was upset.",
        "The nurse saw Mrs {} at home.",
        "The nurse saw Nguyen Van {} at home.",
    ],
)
def test_somebody_who_is_called_so_goes_where_the_sentence_shows_a_name(name, sentence):
    """In the file that names them, and in the others of the case."""
    text = sentence.format(name)
    assert list_case_mentions(text, NAMES) == [name]
    introduction = f"Mr {name} came to the school. "
    hidden = " ".join(words for words, _ in found(introduction + text, EMPTY))
    assert hidden.replace("'s", "").split().count(name) == 2


def test_a_function_word_stays_in_the_file_that_names_somebody_so():
    """Only the doctor goes."""
    text = "Dr In examined him. In the event of a fever, ring the ward."
    spans = drop_known_guesses(text, detect(text, EMPTY))
    assert [text[span.start : span.end] for span in spans] == ["Dr In"]


@pytest.mark.parametrize("name", ["Will", "Said", "Can"])
def test_a_verb_that_is_a_common_first_name_is_sought_like_any_other(name):
    """Alone in a cell, it is far likelier the name."""
    assert list_case_mentions(f"Seen\t{name}", {name.lower()}) == [name]
