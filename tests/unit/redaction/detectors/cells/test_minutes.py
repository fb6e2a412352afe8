"""What the cells of minutes hold once they are read apart: marks of attendance, and names."""

import pytest

from tests.builders.detectors.case_register import covered, found

GRID = (
    "Agency\t04/03/2025\t15/04/2025\t27/05/2025\t08/07/2025\t19/08/2025\n"
    "Social worker\tP\tP\tA\tP\tP\nHealth visitor\tP\tA\tA\tA\tS\n"
    "School\tP\tP\tP\tP\tP\nPolice\tS\tS\tA\tP\tS"
)


def test_marks_under_headings_of_their_own_are_nobody():
    """A run of them is no name, and one of them no initial."""
    assert {label for _, label in found(GRID)} == {"date"}


def test_a_registered_name_in_such_cells_is_still_found():
    """Headings excuse nothing that the register holds."""
    assert covered(f"{GRID}\nSeen\tG\tR\tA\tC\tE\nAnd\tO\tK\tA\tF\tO\tR", "O\tK\tA\tF\tO\tR")


def test_a_name_in_boxes_under_other_headings_is_still_found():
    """Its own label says what it is."""
    form = "Title\tMr\tMrs\tMiss\tMs\tOther\nSurname\tP\tA\tT\tE\tL"
    assert covered(form, "P\tA\tT\tE\tL")


@pytest.mark.parametrize("name", ["June Pickles", "April Smith", "May Baker"])
def test_a_month_before_a_surname_that_is_a_word_is_a_name(name):
    """As before any other surname."""
    assert (name, "Person") in found(f"Omar Latif agreed. {name} left early.")


def test_a_month_that_is_a_time_stays_before_such_a_word():
    """After a day or a preposition."""
    assert not covered("In June Baker left early.", "June Baker")
