"""Ids: one form, in the order of their making or in none."""

import re

import pytest

from shared.domain.ids import new_id, scattered_id


@pytest.mark.parametrize("make", [new_id, scattered_id])
def test_ids_have_one_form_and_differ(make):
    """A prefix and 26 digits of Crockford's base 32."""
    made = {make("upl") for _ in range(200)}
    assert len(made) == 200
    assert all(re.fullmatch(r"upl-[0-7][0-9a-hjkmnp-tv-z]{25}", one) for one in made)


def test_scattered_ids_of_one_moment_are_no_neighbours():
    """They begin in every way, so that an index keeps them on different pages."""
    assert len({scattered_id("upl")[:7] for _ in range(200)}) > 150
