"""Values that a label announces are taken out although nobody can read them; answers stay."""

import pytest

from services.redaction.domain.spans import Category
from tests.builders.detectors.case_register import EMPTY, at, covered, found

UNREAD = [
    ("DOB: ", "09/3PR99N"),
    ("D.0.B. ", "l4 / O3 /2O1?"),
    ("NHS No: ", "9S9 4?1 2ll8"),
    ("Postcode: ", "ZZ9g 4?T"),
    ("NH5 No. ", "9qq-2I4-3O?6"),
    ("Crime ref: ", "13Z4O?7l8"),
    ("Hospital No: ", "RGH 4?1 88l"),
    ("Telephone No. ", "O7?OO 9?O 3l8"),
    ("Passport number: ", "5?3l8B207"),
    ("Postcode: ", "SBI OTR"),
    ("GP tel: ", "(01706) 8l?2l4"),
    ("D.O.B:\n", "O9.O?.2O?7"),
]
SAID = [
    "DOB: not known",
    "DOB: 1 of 2",
    "DOB: N/K  NHS No: n/a",
    "DOB: ________ NHS No: .......... Name of child:",
    "NHS No: see above",
    "Phone: 3 missed calls",
    "Mobile: no credit",
    "Tel: (24hrs)",
    "Case number: to follow",
    "the phone rang 3 times",
]


@pytest.mark.parametrize(("label", "value"), UNREAD)
def test_what_a_label_announces_is_taken_out_unread(label: str, value: str) -> None:
    """All of a garbled value goes, and the next field stays."""
    text = f"{label}{value} Sex: F"
    assert covered(text, value, EMPTY)
    assert at(text, "Sex", EMPTY) is None


def test_what_stands_below_a_label_is_its_value() -> None:
    """The family table of a form has its labels on top; words below them stay."""
    text = "Name\tDOB\tNHS No\tSchool\nsee above\tO?/O8/2O!7\t\tnone yet\nsee above\tnot known\t9?9 2I4 3O?6\tnone yet\n"
    assert covered(text, "O?/O8/2O!7", EMPTY)
    assert covered(text, "9?9 2I4 3O?6", EMPTY)
    assert at(text, "none yet", EMPTY) is None
    assert at(text, "not known", EMPTY) is None


@pytest.mark.parametrize("text", SAID)
def test_words_after_a_label_stay(text: str) -> None:
    """An answer, a blank field and prose are no values."""
    assert found(text, EMPTY) == []


def test_an_unread_value_is_what_its_label_says() -> None:
    """The label gives the category, whatever the figures look like."""
    span = at("DOB: 09/3PR99N", "09/3PR99N", EMPTY)
    assert span is not None
    assert span.category is Category.DATE_OF_BIRTH
