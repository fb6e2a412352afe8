"""Each line that recognition found is surely read, covered, passed by a person, or unchecked."""

from dataclasses import replace

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import Spot, SpotKind
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.copies.line_states import count_lines
from services.redaction.engine.copies.pipeline import Wanted
from services.redaction.proof.certificate import Lines
from shared.domain.copies.audience import Audience
from tests.builders.redaction.room import paragraphs, worded_pages

SPOTS = (Spot(1, 50, 100, 400, 120, SpotKind.UNREAD), Spot(1, 50, 200, 90, 240, SpotKind.CODE))
READING = replace(
    worded_pages("typed words", "written by hand", spots=SPOTS),
    handwritten=((12, 27),),
    engine="pp-ocr",
)
OVER_THE_LINE = Region(1, 49, 99, 401, 121)
WANTED = Wanted(Audience.parse("REVIEWER"), Register("case-1", ()), (), "Document 1")


@pytest.mark.parametrize(
    ("decided", "covered", "passed", "unchecked", "handwriting"),
    [
        ({}, 0, 0, 2, "unchecked"),
        ({"regions": [OVER_THE_LINE]}, 1, 0, 1, "unchecked"),
        ({"regions": [replace(OVER_THE_LINE, x1=300)]}, 0, 0, 2, "unchecked"),
        ({"passed": [OVER_THE_LINE], "reviewed": [2]}, 0, 2, 0, "checked"),
        ({"reviewed": [1]}, 0, 1, 1, "unchecked"),
        ({"regions": [OVER_THE_LINE, Region(2, 0, 0, 500, 90)]}, 2, 0, 0, "none"),
        ({"withheld": [Replacement(12, 27, "[Withheld]")]}, 1, 0, 1, "none"),
    ],
)
def test_lines_follow_from_the_decisions(decided, covered, passed, unchecked, handwriting):
    """One typed line, one that was not read and one in handwriting; a code is no line."""
    found = count_lines(READING, replace(WANTED, **decided), Labeller())
    assert found == Lines("pp-ocr", 1, covered, passed, unchecked, handwriting)


def test_only_recognised_pages_have_lines_and_an_engine():
    """A reading that names no engine is tesseract's."""
    assert count_lines(paragraphs("typed"), WANTED, Labeller()) == Lines()
    assert count_lines(worded_pages("old scan"), WANTED, Labeller()) == Lines("tesseract", 1)
