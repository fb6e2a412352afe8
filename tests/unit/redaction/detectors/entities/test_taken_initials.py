"""Initials that were taken out, at their other places."""

import pytest

from services.redaction.domain.spans import BY_EVERYDAY, Category, Reason, Span
from services.redaction.engine.case_table.taken_words import Taken, find_in_text

pytestmark = pytest.mark.rules_alone


@pytest.mark.parametrize(("letters", "is_asked"), [("GP", True), ("QZ", False)])
def test_initials_that_are_an_abbreviation_too_are_asked_about(letters, is_asked):
    """Otherwise the family's doctor would get the label of Gwen Pritchard."""
    like = Span(0, 2, Category.STAFF, "Chair", Reason.STAFF, "found-in-case", 0.9)
    taken = Taken(1, letters, like, frozenset({letters}))

    [(_, place)] = find_in_text(f"She said that the {letters} had not replied.", [taken])

    assert (place.detector == BY_EVERYDAY) == is_asked


@pytest.mark.parametrize(
    ("text", "places"),
    [("Ask what to do next. Do not wait.", 0), ("Passed to DO today.", 1), ("then do said no", 1)],
)
def test_initials_are_sought_only_where_they_stand_as_initials(text, places):
    """The word that they spell raises no question."""
    like = Span(0, 2, Category.STAFF, "Social Worker", Reason.STAFF, "found-in-case", 0.9)

    assert len(list(find_in_text(text, [Taken(1, "DO", like, frozenset({"DO"}))]))) == places
