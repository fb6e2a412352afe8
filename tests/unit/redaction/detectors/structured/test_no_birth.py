"""A judgment's date and an injury's age stay, and whatever may tell of a birth does not."""

import pytest

from services.redaction.domain.spans import Category
from tests.builders.detectors.case_register import category

DAY = "12 May 2025"


@pytest.mark.parametrize(
    "lead",
    [
        "In the judgment that she delivered on",
        "I have read the ruling which the judge delivered on",
        "The judgment she delivered on",
        "Her judgment, delivered on",
        "The judgment, which was delivered on",
        "The judgment of District Judge Tordoff was delivered on",
        "She delivered her judgment on",
    ],
)
def test_a_thing_that_is_delivered_has_an_ordinary_date(lead):
    """The sentence names it before the verb or after it."""
    assert category(f"{lead} {DAY}.", DAY) is Category.DATE


@pytest.mark.parametrize(
    "lead",
    [
        "There is evidence that she delivered on",
        "He found in his judgment that she delivered on",
        "After the verdict she delivered on",
        "The judgment says that she delivered on",
        "The judgment on Amy, who was delivered on",
        "The judgment that she delivered a baby on",
    ],
)
def test_a_birth_beside_a_judgment_is_still_hidden(lead):
    """The judgment is not what was delivered."""
    assert category(f"{lead} {DAY}.", DAY) is Category.DATE_OF_BIRTH


@pytest.mark.parametrize(
    "text",
    [
        "A healing fracture, 10 days old, was seen.",
        "A bruise on her left arm (about 10 days old) was seen.",
        "The survey shows fractures of the left 6th and 7th ribs, thought to be 6 to 10 days old.",
        "The baby had bruises, thought to be 10 days old.",
        "The X-ray showed a 10 day old rib fracture.",
    ],
)
def test_an_injurys_age_stays(text):
    """It is evidence, and dates no birth."""
    assert category(text, "10 day") is None


@pytest.mark.parametrize(
    "text",
    [
        "A baby with a fracture, 10 days old, was admitted.",
        "A baby with bruises, thought to be 10 days old, was found.",
        "A bruise on the baby, 10 days old, was seen.",
        "Bruising, 10 days old, not mobile.",
        "She had a fracture, 10 days old.",
        "A fracture, aged 10 days.",
        "A fracture was seen when she was 10 days old.",
        "A 10 day old with a fracture was admitted.",
    ],
)
def test_a_babys_age_beside_an_injury_is_still_an_age(text):
    """In doubt the age is a person's."""
    assert category(text, "10 day") is Category.AGE
