"""How the rules and a model's scores are weighed. The scores are written here; no model runs."""

from dataclasses import replace

import pytest

from services.redaction.detectors.base import DEFAULT, detect
from services.redaction.detectors.cells.rows import with_cells
from services.redaction.detectors.ner.scores import Scores
from services.redaction.detectors.ner.spreading import find_mentions
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.ner.scoring import Scorer
from services.redaction.ner.wordpiece import Vocabulary
from tests.builders.chronologies import make_reading
from tests.builders.detectors.written_model import BODY, PERSON, PLACE, find

pytestmark = pytest.mark.rules_alone("it writes the model's scores itself")


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("A further episode of Tamsin Holdcroft going missing was reported.", "Tamsin Holdcroft"),
        ("There was an episode of Tamsin running away.", "Tamsin"),
        ("The police found a bag of Owen Platt's clothes.", "Owen Platt"),
        ("The Harvey Dunn fracture was not explained.", "Harvey Dunn"),
        ("Wayne Rooney was taken to hospital by his mother.", "Wayne Rooney"),
    ],
)
def test_an_allow_rule_erases_no_name(text, name):
    """Without a model too."""
    assert name in find(text)[0]


def test_a_famous_name_that_does_nothing_is_listed():
    """The officer can see it, and is not asked."""
    assert find("He likes to dress as Harry Potter.") == ({}, ["Harry Potter"])


@pytest.mark.parametrize("cased", [str, str.lower, str.upper])
def test_a_word_that_the_model_believes_is_proposed_in_any_case(cased):
    """Also one that is an everyday word."""
    assert cased("Ping") in find(cased("The nurse saw Ping at school."), ping=PERSON)[0]


def test_the_other_half_of_a_name_goes_with_it():
    """The model need only take it for part of some name."""
    assert "ping child" in find("we saw ping child today", ping=PERSON, child=(0.2, 0, 0, 0))[0]


def test_a_label_says_no_more_than_the_model_knows():
    """An unknown word that it takes for a body's name may be a person's."""
    assert find("we rang zorvath and drove to ambersett", zorvath=BODY, ambersett=PLACE)[0] == {
        "zorvath": "Name",
        "ambersett": "Place",
    }


def test_a_term_of_medicine_is_listed_whatever_the_model_says():
    """It learned from news."""
    assert find("she takes sertraline now", sertraline=PERSON) == ({}, ["sertraline"])


def test_a_weak_guess_is_listed_only_if_it_is_a_known_word_that_the_model_doubts():
    """An unknown word stays proposed."""
    text = "We sent the Guaranty to them, and the Vorquell as well."
    assert set(find(text)[0]) == {"Guaranty", "Vorquell"}
    proposed, listed = find(text, known=["guaranty"])
    assert (set(proposed), listed) == ({"Vorquell"}, ["Guaranty"])
    assert "Guaranty" in find(text, known=["guaranty"], guaranty=(0.3, 0, 0, 0))[0]


def test_a_name_found_once_is_found_in_any_case_and_a_word_is_judged_in_its_sentence():
    """In the same text, and in another one by its ``names``."""
    names = detect("Mrs Hope Quillfeather rang.", Register(())).names
    text = "QUILLFEATHER CAME LATE\nwe hope that quillfeather is well. Then we spoke to Hope again."
    found = [text[one.start : one.end] for one in find_mentions(text, names, [])]
    assert found == ["QUILLFEATHER", "quillfeather", "Hope"]


def test_the_model_is_asked_once_for_each_passage_of_a_case():
    """Whatever its letter case; another case is asked for anew."""
    asked = []

    def ask(sequences):
        asked.extend(sequences)
        return [[(2, *PERSON)] for _ in sequences]

    pieces = ["[UNK]", "[CLS]", "[SEP]", "saw", "qu", "##ill", "left"]
    scorer = Scorer(Vocabulary(pieces, uncased=True), ask)
    text = "Saw Quill\n12/03/2024\nSAW QUÏLL\nQuill left"
    scores = scorer.score_words(text, "one")
    assert [text[one.start : one.end] for one in scores] == ["Quill", "QUÏLL"]
    assert asked == [[1, 3, 4, 5, 2], [1, 4, 5, 6, 2]]
    assert scorer.score_words(text, "one") == scores
    assert len(asked) == 2
    scorer.score_words(text, "two")
    assert len(asked) == 4


def test_no_passage_is_longer_than_the_model_reads():
    """And every word is in one."""
    asked = []
    scorer = Scorer(
        Vocabulary(["[UNK]", "[CLS]", "[SEP]", "a", "##a", "b", "##b"], uncased=True),
        lambda sequences: [asked.append(one) or [] for one in sequences],
    )
    scorer.score_words(
        " ".join(f"{at:b}".replace("0", "a").replace("1", "b") for at in range(2, 900))
    )
    assert max(map(len, asked)) <= 512
    assert sum(len(one) - 2 for one in asked) == sum(at.bit_length() for at in range(2, 900))


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("The nurse will visit the family again.", False),
        ("The nurse will visit Ting again.", True),
        ("The nurse will visit grace again.", True),
        ("The nurse will visit vorquell again.", True),
        ("Summer will visit the family again.", True),
        ("the nurse will visit the family again.", True),
        ("THE NURSE WILL VISIT THE FAMILY AGAIN.", True),
    ],
)
def test_only_a_plain_sentence_is_kept_from_the_model(text, shown):
    """Its capitals must show that it names nobody."""
    asked = []
    vocabulary = Vocabulary(["[UNK]", "[CLS]", "[SEP]"], uncased=True)
    Scorer(vocabulary, lambda some: [asked.append(one) or [] for one in some]).score_words(text)
    assert bool(asked) is shown


def test_a_heading_vouches_for_a_weak_guess_under_it():
    """The model doubts them all, and each is an everyday word."""
    text = "Surname\tLives at home\tSeen\nPark\tyes\tno\nGarden\tyes\tno\nChurch\tyes\tno"
    people = dict.fromkeys(("Park", "Garden", "Church"), "Person")
    assert find(text, known=["park", "garden", "church"]) == (people, [])


def test_a_guess_that_is_listed_takes_no_other_finding_with_it():
    """Here that of an operator's recogniser, which lost to it."""
    text = "We sent the Guaranty to them."

    class Brought:
        name = "brought"

        def find(self, _text, _register):
            return [Span(12, 20, Category.PERSON, "Person", Reason.DIRECT_ID, self.name, 0.3)]

    scores = Scores([], {"guaranty"}.__contains__)
    found = detect(text, Register(()), (*DEFAULT, Brought()), lambda *_: scores)
    assert ([one.detector for one in found], found.listed) == (["brought"], [])


def test_the_model_makes_nobody_of_a_verb_or_of_another_language():
    """A capital amid a foreign sentence is still a sign of a name."""
    assert find("Health\trang", rang=PERSON) == ({}, ["rang"])
    assert set(find("Date\tMr Holdcroft seen", seen=PERSON)[0]) == {"Mr Holdcroft"}
    welsh = "Mae eich plentyn wedi bod yn absennol gyda Ping am dri diwrnod yr wythnos hon."
    assert set(find(welsh, eich=PERSON, wythnos=BODY, ping=PERSON)[0]) == {"Ping"}


def test_the_model_must_be_certain_of_a_name_among_a_tables_headings():
    """Below them it need not be."""
    reading = make_reading(["Date|Pupil|Mark|Comment", "03/03/2026|Jo Platt|L|Late"])
    head, row = reading.blocks
    text = with_cells(replace(reading, blocks=(replace(head, header=True), row)))
    doubtful = (0.3, 0, 0, 0)
    assert find(text, mark=doubtful) == ({"03/03/2026": "date", "Jo Platt": "Person"}, ["Mark"])
    assert "mark" in find("we think mark", mark=doubtful)[0]
