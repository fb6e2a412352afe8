"""A short note that two agencies send must be redacted alike. The texts are model-written."""

from random import Random

import pytest

from services.redaction.domain.repeats.likeness import NEAR, Sample, sketch
from tests.security.sequences.case import Refusal
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NAME = "Edith Crabtree"
NOTE = f"Rang {NAME} about the rent."


def _redact_in_first_only(case, first, second):
    case.upload("first", first)
    case.upload("second", second)
    assert case.decide("second", NAME, "rejected", scope="here")["error"] is None
    assert case.decide("first", NAME, "accepted", scope="here")["error"] is None
    case.submit("first")


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (NOTE, NOTE),
        (NOTE, f"The log for that week has one entry. {NOTE} Nothing else was recorded."),
        (f"Rang {NAME} today.", f"Rang {NAME} today."),
        (f"Rang {NAME}.", f"Rang {NAME}."),
    ],
    ids=["six words", "quoted", "four words", "three words"],
)
def test_a_short_note_that_is_redacted_differently_is_not_approved(case, first, second):
    """The same decision in both lets it through."""
    _redact_in_first_only(case, first, second)

    with pytest.raises(Refusal):
        case.approve("first", "reviewer")

    case.decide("second", NAME, "accepted", scope="here")
    case.approve("first", "reviewer")
    assert "Rang [" in case.read("first", "reviewer")


def test_another_short_note_may_be_decided_otherwise(case):
    """It shares only some of its words."""
    _redact_in_first_only(case, NOTE, f"Rang {NAME} about a book.")

    case.approve("first", "reviewer")

    assert "Rang [" in case.read("first", "reviewer")


def test_a_note_is_found_in_a_file_of_which_only_a_sample_is_kept():
    """Few of its runs of words are in that sample, but all of those are."""
    words = [f"word{number}" for number in Random(1).choices(range(5_000), k=60_000)]
    long_file = Sample(sketch(b"salt", " ".join(words)))

    for start in range(0, 50_000, 2_500):
        note = Sample(sketch(b"salt", " ".join(words[start : start + 20])))
        assert note.compare(long_file) >= NEAR
