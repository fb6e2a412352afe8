"""A label takes nothing that only stands beside a name, and a wrong guess does not spread."""

import json

import pytest

from services.redaction.detectors.ner.spreading import list_names
from services.redaction.domain.detection.overlap import DETAILS
from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Category, Reason, made_by
from tests.builders.detectors.detecting import detection

PEOPLE = {"Child A": "Tamsin Holdcroft", "Father": "John Neil Holdcroft"}
REGISTER = json.dumps(
    {"entries": [{"label": k, "kind": "person", "names": [v]} for k, v in PEOPLE.items()]}
)


def bracket(text: str) -> str:
    """The text with brackets around what a reviewer does not read."""
    for span in reversed(detection()(text, load_register(REGISTER))):
        if span.category not in DETAILS:
            text = f"{text[: span.start]}[{text[span.start : span.end]}]{text[span.end :]}"
    return text


def check(marked: str) -> None:
    """Detection takes exactly what is in brackets."""
    assert bracket(marked.replace("[", "").replace("]", "")) == marked


@pytest.mark.parametrize(
    "marked",
    [
        "She has hepatitis C. [Brenda Tattersall] was told.",
        "He lacks vitamin D. [John Holdcroft] will buy it.",
        "He lacks vitamin D. [Tattersall] said so.",
        "It rose to 39.1°C. [Brenda] gave her water.",
        "She got a B. [Tamsin] was glad.",
        "They spoke of Child B. [Brenda Tattersall] agreed.",
        "R V [HOLDCROFT]",
        "Represents [Tarnby Parish Council] on the panel",
        "emailed school nurse [brenda] about it",
        "'A' DOB [2012]\n'C' DOB [2019]",
        "[Dana Oakes] ([DO]) chaired. DO NOT RESUSCITATE. [DO] TO PHONE.",
        "The form says [JO PLATT] NÉE [HOLT].",
    ],
)
def test_what_stands_beside_a_name_stays(marked):
    """A letter, a verb or a post is evidence."""
    check(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "Seen by [K. Thomas] and [A. James Tattersall].",
        "She told him. [K. Thomas] rang.",
        "Her mother [B. Tattersall] rang.",
        "It was [Mr K. John Holdcroft] who came.",
        "[J. Neil Holdcroft] came.",
        "[R. V. Tattersall] came.",
    ],
)
def test_an_initial_goes_with_its_name(marked):
    """Also before a surname that is a first name too, and before a registered middle name."""
    check(marked)


def test_a_verb_in_small_letters_is_no_surname(has_model):
    """Without the name model it may still be a guess of its own."""
    marked = bracket("tamsin hid behind the door and oliver hid behind her")

    assert marked.startswith("[tamsin] ")
    assert "[oliver] " in marked
    assert marked.count(" hid ") == 2 or not has_model


def test_a_key_to_a_register_is_nobody(has_model):
    """The name model says that the word is no name, and a letter beside it changes nothing."""
    key = "Key to the register\nP \u2013 Present\nA \u2013 Absent"

    assert bracket(key) == key or not has_model


@pytest.mark.rules_alone
@pytest.mark.parametrize(
    ("word", "rule", "spreads"),
    [("DOB", "ner-model", False), ("Occupier", "learned", False), ("Occupier", "cued", True),
     ("Hope", "ner-model", True), ("Vorquell", "ner-model", True)],
)  # fmt: skip
def test_a_guess_at_an_everyday_word_does_not_spread(word, rule, spreads):
    """A cue, a list of names or an unknown word is reason enough to seek it elsewhere."""
    guess = made_by(rule)(0, len(word), Category.PERSON, "Person", Reason.THIRD_PARTY, rule, 0.85)

    assert (word.lower() in list_names(f"{word} 2013", [guess])) == spreads


@pytest.mark.parametrize(
    ("heading", "below", "is_hidden"),
    [("Term", "Spring", False), ("Sibling", "Spring", True), ("Collected", "Mum", True)],
)
def test_filling_a_cell_makes_no_name(has_model, heading, below, is_hidden):
    """A first name among everyday words is one of them, unless the column is of people."""
    text = f"Pupil\t{heading}\tPresent\nTamsin Holdcroft\tAutumn\t91\nTamsin Holdcroft\t{below}\t66"

    assert ("[Autumn]" in bracket(text)) == is_hidden or not has_model


@pytest.mark.parametrize(
    "marked",
    [
        "Cell 17 M. Bailed until noon.",
        "The detainee, sex M. Charged with theft. Cat B. Remanded in custody.",
        "I spoke to [Cat B]. She was worried.",
        "The caller, gender: F. Lives alone.",
        "It was taken by [M. Blessed] at noon.",
        "At 9.15 [M. Trim] attended.",
    ],
)
def test_a_letter_that_ends_a_sentence_makes_no_name_of_the_next_word(marked):
    """Where a person is expected, or acts, any word is still a surname."""
    check(marked)
