"""A full name in a record, when a later record has a longer one. The texts are model-written."""

import pytest

from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import give

__all__ = ["case", "exchange"]

EARLIER = "The nurse spoke to Daniel Mensah at the door."
LATER = "The lodger, Daniel Mensah Okoro, was at home."


def _register_uncle(case, name):
    case.register(label="Uncle", role="relative", names=[name])
    case.settle()


def _list_doubts(case, name):
    marks = case.ask_about(name, "officer", "GET")["proposals"]
    return [mark["label"] for mark in marks if mark["state"] == "open"]


@pytest.mark.parametrize("uncle", ["Daniel Mensah Boateng", "Daniel Kofi Mensah"])
def test_a_longer_name_is_a_question_at_once(case, uncle):
    """The name may be the lodger's, so the uncle no longer reads it as his own."""
    _register_uncle(case, uncle)
    case.upload("note", EARLIER)
    case.submit("note")
    case._admit("uncle")
    case.settle()
    give(case, "note", "nurse", whom="uncle")
    assert "Daniel Mensah" in case.read("note", "uncle")

    case.upload("later", LATER)

    assert _list_doubts(case, "note") == ["Person 1 or Uncle?"]
    assert case.read("note", "uncle") == ""


def test_two_longer_names_of_strangers_are_a_question(case):
    """One alone is taken for the same man."""
    case.upload("note", EARLIER)
    case.share("note", "reviewer")
    case.upload("later", LATER)
    assert _list_doubts(case, "note") == []

    case.upload("third", "A cousin, Daniel Mensah Boateng, came to stay.")

    assert len(_list_doubts(case, "note")) == 1


def test_a_name_as_it_is_registered_stays_that_persons(case):
    """It is not the beginning of a stranger's."""
    _register_uncle(case, "Daniel Mensah")
    case.upload("note", EARLIER)
    case.share("note", "reviewer")

    case.upload("later", LATER)

    assert _list_doubts(case, "note") == []
