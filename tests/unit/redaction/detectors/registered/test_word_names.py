"""Registered names that are words too: found where a person is meant, left where a word is."""

import json

import pytest

from services.redaction.domain.register.entries import Entry, EntryKind, Register, load_register
from tests.builders.detectors.case_register import covered
from tests.builders.detectors.detecting import detect

HOUSEHOLD = load_register(
    json.dumps(
        {
            "case": "K-2",
            "entries": [
                {"label": f"Person {n}", "kind": "person", "role": "relative", "names": [name]}
                for n, name in enumerate(
                    (
                        "May Okonkwo", "Will Fox", "Hope Banks", "Mark Price", "Rebecca van der Laan",
                        "Benjamin Shah", "Amara Nwosu", "Jenny Ellis", "Seán Mac an Ghoill",
                        "Lai Wah Rose Tang", "Christian Omar Said Malik", "Tara Dale", "Kim White", "Lee Day", "Guy Hall", "Noah Birch", "Uncle Sunday", "Flint", "Miles Reed", "Max Pike",
                    )
                )
            ],
        }
    )
)  # fmt: skip
MEANT = [
    ("We talked.\nMay and Amara came in together.", "May"),
    ("Amara and May were late.", "May"),
    ("Weighed in 2024. May was content.", "May"),
    ("Is there a telephone number for May? Thanks", "May"),
    ("A statement was taken from May; the rest left.", "May"),
    ("09:14 | May not at nursery", "May"),
    ("> Will and Amara stayed", "Will"),
    ("- Hope is on the waiting list.", "Hope"),
    ("- Mark was on the ward.", "Mark"),
    ("stayed with mum, will and the dog", "will"),
    ("supper for the Foxes. All ate.", "Foxes"),
    ("nan's friend (A Banks) rang", "A Banks"),
    ("11:02  A Okonkwo shouted", "A Okonkwo"),
    ("08:30 | Ben ran off", "Ben"),
    ("saw Rebecca van dcr Laan there", "Rebecca van dcr Laan"),
    ("09:14 | Jeny was sick", "Jeny"),
    ("A-N was in the hall", "A-N"),
    ("bs said no", "bs"),
]
MEANT += [
    ("told Seán Mac an Ghoill on the day", "Seán Mac an Ghoill"),
    ("file Mac an Ghoill_Seán kept", "Mac an Ghoill_Seán"),
    ("told lai wah tang", "lai wah tang"),
    ("saved as laiwah-tang.pdf", "laiwah-tang"),
    ("told christian said malik", "christian said malik"),
    ("07:30 | Christian wrote it down", "Christian"),
    ("02:25  A Dale left early", "A Dale"),
    ("then Kim White and Asha rang", "Kim White"),
    ("09:10 benji drew a picture of guy with no mouth", "guy"),
    ("21:30 asha: amara and guy at it again", "guy"),
    ("told him that Sunday, mum's husband, was in", "Sunday"),
    ("Noah was at the door.", "Noah"),
    ("He said Flint pushed him.", "Flint"),
    ("Dale and Niles both seen alone.", "Niles"),
    ("Kitty m. Max 2011, div. 2016", "Max"),
    ("Seen: Max 2, asleep", "Max"),
]
WORDS = [
    ("It may not be safe.", "may"),
    ("Seen in May and again in June.", "May"),
    ("April and May were wet.", "May"),
    ("May he stay the night?", "May"),
    ("May not be reliable.", "May"),
    ("Hope is fading.", "Hope"),
    ("Hope that this helps.", "Hope"),
    ("Mark on the left arm.", "Mark"),
    ("Will and intent were shown.", "Will"),
    ("the price was high", "price"),
    ("over hill and dale", "dale"),
    ("Mother said it was so.", "said"),
    ("- Day 3 of the plan", "Day"),
    ("Mixed White and Asian pupils", "White"),
    ("Ethnicity: White British.", "White"),
    ("two foxes by the bins", "foxes"),
    ("some guy off the telly", "guy"),
    ("22:10 asha: max 2 weeks then i go court", "max"),
    ("She feels unsafe on a Sunday.", "Sunday"),
    ("They read Noah's Ark at nursery.", "Noah"),
    ("The uncle of her friend rang.", "uncle"),
    ("Mark-up of the draft is due.", "Mark"),
    ("Banks of flowers were in bloom.", "Banks"),
]


@pytest.mark.parametrize(("text", "value"), MEANT)
def test_a_name_that_is_a_word_is_found(text: str, value: str) -> None:
    """Where the sentence speaks of a person, the registered name is covered whole."""
    assert covered(text, value, HOUSEHOLD)


@pytest.mark.parametrize(("text", "value"), WORDS)
def test_a_word_that_is_a_name_is_left(text: str, value: str) -> None:
    """Where the sentence uses the word, it stays readable though somebody bears it as a name."""
    assert not covered(text, value, HOUSEHOLD)


@pytest.mark.parametrize(
    ("name", "word", "mention"),
    [
        ("Sheila Weston", "Mum rang. She went quiet.", "Sheil"),
        ("Terence Cox", "Tel 0113 496 0123, Tel: 0113 496 0124, Tel no. withheld", "Tel"),
        ("Bruce Allen", "Fallen through two centiles.", "Alllen"),
    ],
)
def test_a_word_is_not_taken_for_a_pet_name_or_a_slip(name: str, word: str, mention: str):
    """The wrong label would say who did it, or what somebody is called."""
    register = Register("", (Entry("Relative 1", EntryKind.PERSON, "relative", (name,)),))
    assert [span for span in detect(word, register) if span.entry] == []
    assert [span.entry for span in detect(f"Then {mention} said no.", register)] == ["Relative 1"]
