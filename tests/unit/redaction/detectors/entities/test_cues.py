"""A sentence is read alike whichever kinship term, title or speech verb stands in it."""

import pytest

from services.redaction.detectors.entities.names.lettered import lone_letters
from services.redaction.detectors.word_lists import cues
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.detecting import detect

PLAIN_KIN = {"aunt", "uncle", "grandmother", "grandfather", "grandparent"}  # these stay
SENTENCES = [
    (cues.KIN, "The {}, 34, was at home.", "34"),
    (cues.KIN, "She said my {} ronke wont mind.", "ronke"),
    (cues.FAR_KIN - PLAIN_KIN, "She stayed with her maternal {} that week.", "maternal"),
    (cues.PLAIN_TITLES, "We wrote to {title} and Mrs Okonedo.", "{title}"),
]


def proposed(text, part):
    """Whether one proposal covers the first ``part`` of the text."""
    start = text.index(part)
    return any(one.start <= start and start + len(part) <= one.end for one in detect(text, EMPTY))


@pytest.mark.parametrize(("terms", "sentence", "part"), SENTENCES, ids=[s[1] for s in SENTENCES])
def test_every_term_of_a_list_shows_the_same(terms, sentence, part):
    """No term of a list is unknown to a rule that takes the list."""
    missed = [
        term
        for term in sorted(terms)
        if not proposed(sentence.format(term, title=term.title()), part.format(title=term.title()))
    ]
    assert terms
    assert missed == []


@pytest.mark.parametrize("term", ["mum", "mam", "nan", "auntie", "niece"])
def test_an_age_is_proposed_after_everyday_kinship_terms(term):
    """The terms that families use count as much as "mother"."""
    assert proposed(f"The {term}, 34, was at home.", "34")


def test_a_figure_after_another_noun_is_no_age():
    """It is the kinship term that makes the figure an age."""
    assert not proposed("The total, 34, was too low.", "34")


@pytest.mark.parametrize(
    ("terms", "sentence"),
    [(cues.KIN, "Their {}, K., left."), (cues.SPEAKS, "K {} so."), (cues.SPEAKS_TO, "We {} K.")],
)
def test_a_letter_is_a_person_beside_every_term(terms, sentence):
    """A lone capital is read as somebody after any kinship term and beside any speech verb."""
    assert {term for term in terms if list(lone_letters(sentence.format(term)))} == terms
