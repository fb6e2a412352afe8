"""What a sender hid starts as taken out, and only an officer's own choice shows it."""

from io import BytesIO

import pytest
from openpyxl import Workbook

from services.redaction.domain.detection.overlap import resolve
from services.redaction.domain.detection.sender_marks import find_sender_marks
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.records import ProposalState
from services.redaction.domain.spans import BY_SENDER, Category, Reason, Span
from tests.builders.redaction.withholding import FATHER, copy_for, opened, words_of
from tests.builders.redaction.workbench import Bench


@pytest.fixture
def site(make_database, clock):
    """A case with a sheet of which two rows are hidden."""
    book, out = Workbook(), BytesIO()
    for line in ("Entry", "the lodger is an informant", "ring 07700 900123", "seen at home"):
        book.active.append([line, "noted"])
    book.active.row_dimensions[2].hidden = book.active.row_dimensions[3].hidden = True
    book.save(out)
    return opened(make_database, clock, out.getvalue())


def read_copy(site):
    """The father's words."""
    site.through("doc-1", FATHER)
    return words_of(copy_for(site, "doc-1", FATHER))


def test_hidden_rows_are_out_before_anybody_decides(site):
    """One label stands for all of them."""
    [mark] = [one for one in site.proposals("doc-1") if one.detector == BY_SENDER]
    assert (mark.state, mark.decided_by) == (ProposalState.ACCEPTED, "")
    words = read_copy(site)
    assert words.count("[hidden by the sender]") == 1
    assert "seen at home" in words
    assert "lodger" not in words
    assert "telephone" not in words


def test_rows_that_the_officer_shows_still_lose_their_identifiers(site):
    """The marks inside are decided by themselves."""
    [mark] = [one for one in site.proposals("doc-1") if one.detector == BY_SENDER]
    Bench(site, "doc-1").do("decide", marks={mark.id: "accepted"}, state="rejected")
    words = read_copy(site)
    assert "the lodger is an informant" in words
    assert "ring [telephone number]" in words


def test_blacked_out_words_go_where_they_are_quoted_and_beat_a_longer_readable_mark():
    """A reviewer reads events, so the longer mark would have shown them."""
    text = "the lodger hit him twice\n> the lodger\n> hit him"
    blocks = (Block(BlockKind.PARAGRAPH, 0, len(text)),)
    marks = find_sender_marks(Reading("eml", text, blocks, blacked_out=((0, 18),)))
    event = Span(0, 24, Category.EVENT, "event", Reason.QUASI_ID, "events", 0.9)
    assert [(text[s.start : s.end], s.detector) for s in resolve([event, *marks], text)] == [
        ("the lodger hit him", BY_SENDER),
        ("twice", "events"),
        ("the lodger\n> hit him", BY_SENDER),
    ]


def test_the_notes_of_a_hidden_slide_are_hidden_with_it():
    """Those of the next slide are not."""
    lines = ["Hidden slide 1", "a", "Speaker notes 1", "b", "Slide 2", "c", "Speaker notes 2", "d"]
    text, blocks, at = "\n".join(lines), [], 0
    for line in lines:
        blocks.append(Block(BlockKind.PART if line[1:] else BlockKind.NOTE, at, at + len(line)))
        at += len(line) + 1
    marks = find_sender_marks(Reading("pptx", text, tuple(blocks)))
    assert [text[one.start : one.end] for one in marks] == ["a", "b"]
