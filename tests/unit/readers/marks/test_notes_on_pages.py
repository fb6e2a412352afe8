"""A reader of pages records the words that it wrote itself, and no word of the sender's."""

import io
from dataclasses import replace

import pypdfium2
import pytest

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.page_edition import build_page_edition
from services.redaction.readers.host.client import render_pages
from shared.ports.source import BytesSource
from tests.builders.marked_pages import make_marked_pdf
from tests.builders.typeset import typeset

pytestmark = pytest.mark.slow

LINES = (
    "Amelia seen? Yes / #highlight[No]",
    "Told? #highlight[Yes]/No",
    "He #strike[was not] was there.",
    "Form says [highlighted] and [crossed out: this].",
)


def list_written(reading: Reading) -> list[str]:
    """The text of each recorded note."""
    assert reading.notes is not None
    return [reading.text[start:end] for start, end in reading.notes]


def copy_first_page(sandbox, data: bytes, reading: Reading) -> str:
    """The text layer of a page edition in which the first word is replaced."""
    out, pages = io.BytesIO(), render_pages(sandbox, BytesSource(data), 100)
    build_page_edition(reading, [Replacement(0, 6, "[Child A]")], pages, out, title="Document 1")
    text = pypdfium2.PdfDocument(out.getvalue())[0].get_textpage().get_text_range()
    return " ".join(text.split())


def test_notes_are_recorded_and_no_word_lies_across_their_edge(read, sandbox):
    """The copy still says them as the reading does, in a line that is set afresh and in others."""
    data = typeset("\n\n".join(LINES))
    reading = read(data).reading
    assert list_written(reading) == [
        "[highlighted: ", "]", "[highlighted: Yes]", "[crossed out: ", "]",
    ]  # fmt: skip
    for word in reading.pages[0].words:
        letters = range(word.start, word.end)
        assert len({overlaps(reading.notes, at, at + 1) for at in letters}) == 1
    said = " ".join(reading.text.split()).replace("Amelia", "[Child A]")
    assert copy_first_page(sandbox, data, reading) == said


def test_marks_that_stand_by_themselves_are_notes_but_a_black_box_is_not(read):
    """That one is a span, which starts as taken out."""
    marks = ("ring", "empty red", "empty arrow", "/Text", "empty black")
    reading = read(make_marked_pdf([("We saw", "teacher", "then", how) for how in marks])).reading
    assert list_written(reading) == ["[ringed]", "[shaded red]", "[drawing]", "[comment]"]


def test_a_printed_comment_in_brackets_stays_as_it_is(read, sandbox):
    """Only a stored reading, which cannot tell, takes it for the place of a comment."""
    data = make_marked_pdf([("Amelia wrote [comment] here", "", "", "")])
    reading = read(data).reading
    assert reading.notes == ()
    assert copy_first_page(sandbox, data, reading) == "[Child A] wrote [comment] here"
    assert "at the end" in copy_first_page(sandbox, data, replace(reading, notes=None))
