"""The words behind a finding, and their place in the source."""

import json

import pytest

from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Replacement
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.stops import Stop, locate_stops
from services.redaction.proof.report import Finding, Report
from services.redaction.proof.verify import verify_files
from shared.domain.copies.audience import Audience
from tests.builders.redaction.room import paragraphs, worded_pages

REGISTER = json.dumps(
    {
        "entries": [
            {
                "label": "Child A",
                "kind": "person",
                "role": "child",
                "names": ["Amelia Young"],
                "dob": "2019-05-04",
                "identifiers": [{"type": "nhs", "value": "999 000 0018"}],
            }
        ]
    }
)
WANTED = pipeline.Wanted(Audience.parse("REVIEWER"), load_register(REGISTER), [], "Note")


def verify_text(text: str, *, quote: bool = True) -> Report:
    """Return the report on a text file."""
    return verify_files(REGISTER, [("note.txt", text.encode())], ocr=False, quote=quote)


def list_quotes(text: str) -> set[str]:
    """Return all the words that are quoted of a text file."""
    return {words for finding in verify_text(text).findings for words in finding.words}


@pytest.mark.parametrize("words", ["AMELIA", "Arnelia", "4th May 2019", "999-000-0018"])
@pytest.mark.parametrize("before", [3, 399, 2000])
def test_words_are_quoted_as_the_file_has_them(words, before):
    """Not as the register has them, and wherever the excerpts of a long text are cut."""
    assert list_quotes(f"{'and ' * before}{words} was noted.") == {words}


def test_a_value_over_a_page_break_is_quoted_in_its_halves():
    """The footer between them is not."""
    assert "999 000\n0018" in list_quotes("NHS number 999 000\nConfidential\n\f0018 was checked")


def test_a_report_has_no_words_unless_they_are_asked_for_and_never_prints_them():
    """A traceback or a log line may show a report."""
    text = "Amelia, 999 000\nConfidential\n\f0018"
    assert not any(finding.words for finding in verify_text(text, quote=False).findings)
    assert "melia" not in repr(verify_text(text))


def find_value(words: str, place: str = "file/pdf-text-1", page: int = 1) -> Finding:
    """Return a finding of the child's name."""
    return Finding(0, place, "value", page, 0, "name", words=(words,))


def test_only_places_that_the_copy_shows_as_a_name_are_given():
    """One is under a label, and one is a plain word."""
    text = "Mrs Young rang. Young people were seen at the centre. Later on we saw Young there."
    written = [Replacement(4, 9, "[Mother]")]
    [stop] = locate_stops([find_value("Young")], paragraphs(text), WANTED, written)
    assert (stop.start, stop.end) == (text.rindex("Young"), text.rindex("Young") + 5)


def test_words_that_were_only_seen_on_a_page_are_given_beside_those_of_the_text():
    """A name in a logo on page 2 is not the one that is typed on page 1."""
    findings = [
        find_value("Amelia"),
        find_value("WesawAmelia", "file/pdf-text-2:run"),
        find_value("AMELIA", "file/ocr", page=2),
    ]
    stops = locate_stops(findings, worded_pages("We saw Amelia", "A logo"), WANTED, [])
    assert stops == [
        Stop("value", 0, "name", start=7, end=13),
        Stop("value", 0, "name", copy_page=2, words="AMELIA"),
    ]
