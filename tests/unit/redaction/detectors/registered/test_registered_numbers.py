"""A registered number or code is proposed with any grouping, and with anything joined to it."""

from random import Random

import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Category
from tests.builders.detectors.case_register import EMPTY, category, found
from tests.builders.detectors.detecting import detect
from tests.builders.detectors.written_numbers import (
    BY_CHANCE,
    POSTCODES,
    SHORT,
    register_with,
    written_numbers,
)


def held(text: str, register: str) -> set[int]:
    """The offsets that are proposed as the child's."""
    spans = detect(text, load_register(register))
    return {at for one in spans if one.entry for at in range(one.start, one.end)}


@pytest.mark.parametrize("seed", range(3))
def test_every_letter_and_digit_of_the_value_is_proposed(seed: int):
    """Whatever the kind of value, its grouping and its ends."""
    for register, text, start, end in written_numbers(seed, 150):
        spans = detect(text, load_register(register))
        taken = {at for one in spans for at in range(one.start, one.end)}
        assert {at for at in range(start, end) if text[at].isalnum()} <= taken, text


@pytest.mark.parametrize(("value", "written"), SHORT)
def test_a_short_value_is_proposed_grouped_or_joined(value: str, written: str):
    """As the child's, and not merely by its shape."""
    assert held(f"It was {written} then.", register_with("identifiers", value))


@pytest.mark.parametrize("written", POSTCODES)
def test_a_postcode_is_proposed_in_any_groups(written: str):
    """Its second half above all, which no recipient reads."""
    text = f"It was {written} then."
    assert text.lower().index("q") in held(text, register_with("addresses", "HX3 7QP"))


@pytest.mark.parametrize(("key", "value", "text"), BY_CHANCE)
def test_a_piece_of_a_word_date_or_long_number_is_not_the_value(key: str, value: str, text: str):
    """Taking it out would tell the value, and spoil the date."""
    assert not held(text, register_with(key, value))


def test_a_raised_number_is_no_part_of_what_nobody_registered():
    """The name, postcode or date is found as without it, and the mark stays."""
    chance = Random(1)
    for value in ("Maureen Halliwell", "LS6 2RT", "14/09/2015", "01632 960771"):
        mark = "".join(chance.sample("¹²³⁴⁵⁶⁷⁸⁹", chance.randint(1, 2)))
        plain = found(f"We were given {value} by the aunt.", EMPTY)
        assert value in dict(plain)
        assert found(f"We were given {value}{mark} by the aunt.", EMPTY) == plain


def test_an_unregistered_nhs_number_with_thousands_separators_is_known_by_its_check_digit():
    """A sum of money stays."""
    assert found("Seen: 9,990,000,026 today", EMPTY) == [("9,990,000,026", "number")]
    assert not found("It cost £9,990,000,026 or 9,990,000,027 in all", EMPTY)


def test_the_date_that_begins_a_row_is_not_the_value_of_the_last_heading():
    """On the label's own line it may be a reference."""
    assert category("Date\tMosaic ref\n02/03/2026\tSeen", "02/03/2026") is Category.DATE
    assert category("Mosaic ref\n02/03/7716", "02/03/7716") is Category.CASE_NUMBER
