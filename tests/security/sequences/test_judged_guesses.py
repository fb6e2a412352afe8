"""Who reads a weak guess that the judge rejected. This judge rejects all but two words."""

from contextlib import closing

import pytest

from services.redaction.engine.detection.detectors import detection
from tests.builders.detectors.written_model import judge_by
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.notes import case
from tests.security.sequences.screens import PaperCheck, give

__all__ = ["case"]

GUESS = "The notes were copied from Zorvath last week."


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    """Services whose detection has the judge."""
    detect = detection(model=judge_by(quillane=0.2, vantrel=0.1))
    with closing(Exchange(tmp_path_factory.mktemp("exchange"), detect=detect)) as made:
        yield made


def list_words(case):
    """The words that could be names, in their order."""
    return case.ask("officer", "GET", f"/cases/{case.id}/table/words")["words"]


def test_professionals_read_it_and_a_relative_does_not(case):
    """The copies of one document."""
    case.upload("note", GUESS)
    case.share("note", "reviewer")
    give(case, "note", "The notes")

    assert GUESS in case.read("note", "reviewer")
    assert "copied from [Name] last week" in case.read("note", "father")


def test_it_is_listed_by_its_score_and_can_be_taken_out_for_everybody(case):
    """The likeliest comes first."""
    case.upload("note", f"{GUESS} Some came from Vantrel, and some from Quillane.")
    words = list_words(case)
    assert [word["words"] for word in words[:3]] == ["Quillane", "Vantrel", "Zorvath"]

    assert case.send_row("officer", "take-out-word", words=[words[2]["id"]])["status"] == 200
    case.share("note", "reviewer")

    assert "Zorvath" not in case.read("note", "reviewer")


@pytest.mark.parametrize("order", [("note", "visit"), ("visit", "note")])
def test_a_name_that_another_file_shows_is_hidden(case, order):
    """Whichever came first."""
    texts = {"note": GUESS, "visit": "Mrs Zorvath came to the door."}
    for name in order:
        case.upload(name, texts[name])
    case.share("note", "reviewer")

    assert "copied from [Person" in case.read("note", "reviewer")


def test_a_new_version_does_not_show_what_an_officer_took_out(case):
    """The first had a title, which the second lacks."""
    case.upload("note", "Zorvath said that the notes were copied.")
    case.decide("note", "Zorvath", "accepted")
    case.upload("note-2", GUESS, replaces="note")
    case.share("note-2", "reviewer")

    assert "copied from [Person" in case.read("note-2", "reviewer")


def test_a_paper_is_not_judged(case):
    """Each name in it is a line, for the Panel too."""
    case.upload("paper-report", GUESS)

    assert PaperCheck(case, "paper-report").lines == {"Zorvath": "Other names"}
