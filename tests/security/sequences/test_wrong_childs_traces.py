"""What else in a case tells of a wrong child's file. The texts are model-written."""

import hashlib

import pytest

from tests.builders import files
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import give

__all__ = ["case", "exchange"]

WRONG = b"Another pupil had chickenpox."
NAME = "kpatel exclusion.txt"


def _decide(case, content, access, agency="agency-1"):
    sha256 = hashlib.sha256(content).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency=agency, access=access)
    case.settle()


def _send_email(case, name=NAME, body="The timetable is attached."):
    attachments = {"rota.txt": b"Swimming is on the rota.", name: WRONG}
    case.upload("email", files.eml(body, attachments=attachments), kind="eml")
    case.submit("email")


# --- the name of an attachment --------------------------------------------------------------------
@pytest.mark.parametrize("agency", ["agency-1", "agency-2"], ids=["closed", "held"])
def test_an_attachments_name_goes_with_it(case, agency):
    """The copy that shows it closes. The next one lacks it, also where the message repeats it."""
    _send_email(case, body=f"The timetable is in {NAME} as you asked.")
    case.approve("email", "reviewer")
    assert "exclusion" in case.read("email", "reviewer")

    _decide(case, WRONG, "closed", agency)

    assert "exclusion" not in case.read("email", "reviewer")
    assert "Swimming" in case.read("email", "reviewer")
    case.approve("email", "reviewer")
    copy = case.read("email", "reviewer")
    assert "exclusion" not in copy
    assert "The timetable is in [Withheld] as you asked" in copy
    assert "rota.txt" in copy


def test_only_a_copy_that_shows_the_name_closes(case):
    """It was chosen for the mother, and not for the father."""
    _send_email(case)
    give(case, "email", "timetable")
    give(case, "email", "timetable", "exclusion", whom="mother")

    _decide(case, WRONG, "closed")

    assert "timetable" in case.read("email")
    assert case.read("email", "mother") == ""


def test_a_name_that_is_redacted_already_closes_no_copy(case):
    """The ending of a file's name says nothing about a child."""
    _send_email(case, name="Edith Crabtree.txt")
    case.approve("email", "reviewer")

    _decide(case, WRONG, "closed")

    assert "timetable" in case.read("email", "reviewer")


def test_the_name_comes_back_with_a_file_that_is_released(case):
    """One approval makes both copies again."""
    _send_email(case)
    case.approve("email", "reviewer")
    _decide(case, WRONG, "closed", "agency-2")

    _decide(case, WRONG, "open")
    case.approve("email", "reviewer")

    assert NAME in case.read("email", "reviewer")
