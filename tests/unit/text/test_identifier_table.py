"""A row in the table of identifiers is all that a new kind needs."""

import json
import subprocess
import sys
from collections import Counter
from typing import get_args

import pytest

from services.redaction.detectors.registered.numbers import kind_of
from services.redaction.domain.spans import Category
from shared.text.identifier_fields import CategoryName
from shared.text.identifiers import KINDS

# The detectors read the table as they are imported, so the row is added in a process of its own.
WITH_A_NEW_ROW = """
import json, sys
from shared.text import identifiers
from shared.text.identifiers import Cue, Kind, Shape

identifiers.KINDS += (
    Kind(
        label="ferry pass",
        category="state-number",
        register_types=("ferry",),
        page_name="Ferry pass number",
        plug_in_entities=("FERRY_PASS",),
        shapes=(Shape(r"999/A/999", 0.2, check=lambda value: value[0] == value[-1], passed=0.9, unmistakable=True),),
        cues=(Cue(clear_words=("ferry pass",), value=r"\\d{4}", confidence=0.9),),
    ),
)

from services.intake.words import number_called
from services.redaction.detectors import plugged
from services.redaction.detectors.base import detect
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import Entry, EntryKind, Identifier, Register
from shared.domain.copies.audience import Audience

child = Entry("Child A", EntryKind.PERSON, names=("Tilly Marsh",), identifiers=(Identifier("ferry", "7319"),))
register = Register("case-1", (child,))


def write_copy(text):
    changes = replacements(text, detect(text, register), Audience.parse("PANEL"), register, Labeller())
    for change in reversed(changes):
        text = text[: change.start] + change.text + text[change.end :]
    return text


copies = [write_copy(text) for text in sys.argv[1:]]
print(json.dumps([copies, number_called("ferry"), plugged.KINDS["FERRY_PASS"].label]))
"""
COPIES = {
    "She showed 412/K/884 there.": "She showed [ferry pass] there.",  # its shape and check digit
    "She showed 412/K/885 there.": "She showed [reference] there.",  # a wrong check digit
    "Her ferry pass 5521 was lost.": "Her ferry pass [ferry pass] was lost.",  # the words before it
    "Her ferry pass: 5?2l": "Her ferry pass: [ferry pass]",  # illegible
    "She showed 7319 there.": "She showed [ferry pass] there.",  # in the register
}


@pytest.mark.slow
def test_one_row_reaches_the_copy_and_the_page() -> None:
    """A made-up kind is found in each way, labelled in a copy, and named on a request's page."""
    printed = subprocess.check_output([sys.executable, "-c", WITH_A_NEW_ROW, *COPIES])
    copies, page_name, plug_in_label = json.loads(printed)
    assert copies == list(COPIES.values())
    assert page_name == "Ferry pass number"
    assert plug_in_label == "ferry pass"


def test_no_row_takes_what_another_declares() -> None:
    """A label, a register's type and a plug-in's entity each mean one kind."""
    declared = Counter()
    for kind in KINDS:
        declared["label", kind.label] += 1
        declared.update(("type", word) for word in kind.register_types)
        declared.update(("entity", entity) for entity in kind.plug_in_entities)
    assert [name for name, count in declared.items() if count > 1] == []


def test_the_earlier_row_wins_a_type_that_names_two_kinds() -> None:
    """Reordering the table would change the labels of registered numbers."""
    assert kind_of("crime URN") == (Category.POLICE_NUMBER, "crime reference")
    assert kind_of("court case number") == (Category.COURT_NUMBER, "court number")


def test_every_category_that_a_row_may_name_exists() -> None:
    """The table is in shared code, so it names the redaction service's categories by value."""
    assert set(get_args(CategoryName)) <= {category.value for category in Category}
