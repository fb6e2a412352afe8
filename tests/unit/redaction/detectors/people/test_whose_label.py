"""A label goes to its own person and to no word beside the name."""

import pytest

from tests.builders.detectors.labelled_copies import FAMILY, write_copies

pytestmark = pytest.mark.rules_alone


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize("title", ["Dr", "PC"])
def test_a_titled_surname_is_not_whoever_has_it_in_another_file(title, step):
    """Either file may come first."""
    texts = [f"Then {title} Rudkin rang.", "Then Joanne Rudkin rang."]
    first, second = write_copies(*texts[::step])
    assert first != second


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize("title", ["Dr", "Mrs"])
def test_a_titled_surname_is_whoever_has_the_title_too(title, step):
    """Either file may come first."""
    texts = [f"Then {title} Rudkin rang.", f"Then {title} Joanne Rudkin rang."]
    first, second = write_copies(*texts[::step])
    assert first == second


def test_a_title_before_a_registered_surname_is_not_surely_a_stranger_of_another_file():
    """Nothing says that Joanne is a doctor."""
    first, second = write_copies("Then Dr Haigh-Wood rang.", "Then Joanne Haigh-Wood rang.")
    assert first != second


@pytest.mark.parametrize(
    ("text", "copy"),
    [
        ("Tunde Amadi\tFather of Jayden\tnone", "[Person 1]\tFather of [Sibling 1]\tnone"),
        ("She is the Sister of Zorvath.", "She is the Sister of [Person 1]."),
        ("Printed by Janet Hill Page 2 of 3", "Printed by [Person 1] Page 2 of 3"),
        ("Seen by Mary Jane Page 2", "Seen by [Person 1] 2"),
        ("Witness: Me, the baby and a friend", "Witness: Me, the baby and a friend"),
    ],
)
def test_a_word_that_is_a_name_elsewhere_stays_where_it_is_none(text, copy):
    """Where it may be one, it goes."""
    assert write_copies(text) == [copy]


def test_a_school_that_is_called_after_a_registered_street_is_a_school():
    """Its label does not say that it is the home."""
    entries = [{**FAMILY[0], "addresses": ["Flat 2, Mill Bank, Netherby NB1 2AB"]}]
    copies = write_copies("She goes to Mill Bank Primary School.", entries=entries)
    assert copies == ["She goes to [School 1]."]


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("BRANNIGAN, Darren John b.04/02/1991 was seen.", "[Father] "),
        ("Darren John Brannigan (born 4 February 1991) was seen.", "[Father] "),
        ("Darren John Brannigan, DOB: 04.02.91, was seen.", "[Father],"),
        ("Darren John Brannigan b.04/02/1961 was seen.", "[Father or Person 1?]"),
        ("Darren John Brannigan, son b.04/02/1991, was seen.", "[Father or Person 1?]"),
    ],
)
def test_a_registered_birth_right_after_a_name_settles_its_middle_name(text, label):
    """Another day, or somebody else's birth, settles nothing."""
    [copy] = write_copies(text, entries=[{**FAMILY[3], "dob": "1991-02-04"}])
    assert copy.startswith(label)


def test_initials_go_at_the_end_of_a_sentence_and_the_start_of_a_cell():
    """Their owners are named in the same text."""
    text = "Dora Okoro took over. DO visited. The file went to DO. It was late."
    assert "DO" not in write_copies(text)[0]
    table = "Date\tEvent\tSeen?\tComment\n1 May\tRang Paula Nowak twice.\tNo\tPN had left.\n"
    assert "PN" not in write_copies(table)[0]
