"""Fixtures of the redaction service's tests."""

import pytest

from tests.builders.redaction.room import Room, make_room


@pytest.fixture
def room(make_database, clock) -> Room:
    """Redaction on SQLite with one case and its register."""
    made = make_room(make_database, clock)
    made.open_case()
    return made
