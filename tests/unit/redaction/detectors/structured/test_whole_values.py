"""All of a telephone number or a class's name goes, and no letter of the word beside it."""

import pytest

from tests.builders.detectors.labelled_copies import write_copies

pytestmark = pytest.mark.rules_alone

MOTHER = {"label": "Mother", "kind": "person", "role": "parent", "names": ["Siobhan O'Rourke"]}
ENTRIES = [{**MOTHER, "phones": ["07700 900417", "01632 960118"]}]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        (
            "Day\tContact No\tScore\nMonday\t7700900417\t12",
            "Day\tContact No\tScore\nMonday\t[telephone number]\t12",
        ),
        ("She spoke to 7700900417.", "She spoke to [telephone number]."),
        ("Total 632 960118", "Total [telephone number]"),
        ("Work: 960552 ext 214.", "Work: [telephone number] ext [telephone number]."),
    ],
)
def test_a_telephone_number_begins_with_its_own_first_figure(text, copy):
    """The last letter of a word is no misread figure, and an extension follows a number."""
    assert write_copies(text, entries=ENTRIES) == [copy]


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        (
            "Day\tClass\tNote\nMonday\tBadgers\tBadgers had PE. He drew badgers.",
            "Day\tClass\tNote\nMonday\t[School Class 1]\t[School Class 1] had PE. He drew badgers.",
        ),
        ("He is in Y3 Hawks.", "He is in Y3 [School Class 1]."),
        ("In Year 3 Siobhan left.", "In Year 3 [Mother] left."),
    ],
)
def test_a_class_goes_wherever_its_name_is_written(text, copy):
    """The everyday word stays."""
    assert write_copies(text, entries=ENTRIES) == [copy]


def test_a_capital_that_only_opens_a_sentence_names_no_class():
    """The word may be evidence there."""
    [copy] = write_copies("Class: Cherry\nCherry stain on cuff.", entries=ENTRIES)

    assert copy.startswith("Class: [School Class 1]\nCherry stain")
