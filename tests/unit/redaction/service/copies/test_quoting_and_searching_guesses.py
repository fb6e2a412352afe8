"""What a machine guessed of handwriting can be searched, and is quoted to nobody."""

import pytest

from services.redaction.chronology import tables
from services.redaction.chronology.accounting import account_for
from services.redaction.chronology.copies import copy_of
from services.redaction.chronology.lines import read_lines
from services.redaction.chronology.rows import Flag, Reason
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    EditionKind,
    Page,
    PageSource,
    Reading,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Span
from services.redaction.domain.spans import Reason as Why
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.building.searchable_guesses import keep_searchable_guesses
from shared.domain.copies.audience import Audience
from shared.ports.vault import Actor
from shared.sealed.edition_guesses import NOTES, read_guesses
from tests.builders.redaction.handwritten import (
    API,
    ITEM,
    NOTE,
    call,
    change,
    plan_edition,
    receive,
    write_by_hand,
)
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import MANAGER, Site, reading_site

ROWS = (
    ("Date", "Source", "Event"),
    ("01/02/2016", "Clinic notes", "Weighed and given 150 mg"),
    ("03/02/2016", "Diary", "Amelia fell downstairs"),
)
BELOW = "Rang again later"


@pytest.fixture
def site(make_database, clock) -> Site:
    """A case without documents."""
    return reading_site(make_database, clock)


def fill_in_form() -> Reading:
    """A scanned chronology with a doubtful figure, and its last row and a note in handwriting."""
    text, blocks = "", []
    for row in ROWS:
        start, cells = len(text), []
        for cell in row:
            cells.append((len(text), len(text) + len(cell)))
            text += f"{cell}\t"
        text = f"{text[:-1]}\n"
        blocks.append(Block(BlockKind.ROW, start, len(text) - 1, 0, tuple(cells), 0, not start))
    blocks.append(Block(BlockKind.PARAGRAPH, len(text), len(text) + len(BELOW)))
    text += BELOW
    page, figure = Page(1, 595, 842, 0, len(text), PageSource.OCR), text.index("150")
    return Reading(
        "pdf", text, tuple(blocks), (page,), EditionKind.PAGE,
        handwritten=((blocks[2].start, len(text)),), doubtful=((figure, figure + 3),),
    )  # fmt: skip


def list_searchable(site: Site, reading: Reading, audience: str) -> dict[int, str]:
    """What is sealed for one audience's search, checked by the real verifier."""
    item, key = site.items("doc-1")[0], f"edition-{audience[0]}.0"
    wanted = plan_edition(site, audience)
    keep_searchable_guesses(key, item, reading, wanted, pipeline.prove, site.units, site.vault)
    return read_guesses(CASE, key, site.vault, Actor("test", "test"))


def test_a_chronology_says_where_handwriting_is_and_takes_no_date_from_it():
    """The row stays a row, a note below it is listed, and a label stays in its place."""
    reading = fill_in_form()
    lines = read_lines(reading)
    found = tables.tables_in(lines)
    rows = account_for(lines, found, found, paged=True)
    typed, written = rows.rows
    assert lines[typed.lines[0]].cells[2] == "Weighed and given [unclear] mg"
    assert lines[written.lines[0]].cells == ["[handwriting]"] * 3
    assert (written.when.start, bool(written.flags & Flag.DATE)) == ("", True)
    assert [reason for _, reason in rows.listed] == [Reason.HANDWRITTEN]
    at = reading.text.index("Amelia")
    name = Span(at, at + 6, Category.PERSON, "Child A", Why.DIRECT_ID, "register", 1.0, "Child A")
    wanted = pipeline.Wanted(Audience.parse("REVIEWER"), Register(CASE, ()), [name], "")
    copy = copy_of(reading, lines, wanted, Labeller())
    assert [" ".join(line.cells).strip() for line in copy.lines[1:]] == [
        "01/02/2016 Clinic notes Weighed and given [unclear] mg",
        "[handwriting] [handwriting] [Child A] [handwriting]",
        "[handwriting]",
    ]


def test_no_month_is_worked_out_from_a_handwritten_date():
    """A typed one still gives its month."""
    reading = fill_in_form()
    places = [reading.text.index(row[0]) for row in ROWS[1:]]
    dates = [Span(at, at + 10, Category.DATE, "date", Why.QUASI_ID, "dates", 1.0) for at in places]
    wanted = pipeline.Wanted(Audience.parse("PANEL"), Register(CASE, ()), dates, "")
    written = pipeline.written(reading, wanted, Labeller())
    assert [one.text for one in written] == ["[date: February 2016]", "[date]"]


def test_the_partners_reader_and_the_preview_quote_no_guess(site):
    """Typed words on another page are quoted as ever."""
    site.hear("reading.chosen", names=True, number=1)
    receive(site, write_by_hand(NOTE, "Typed words"))
    page = site.browser(MANAGER).get("/documents/doc-1/read")
    assert "[handwriting]" in page
    assert "Typed words" in page
    assert "downstairs" not in page
    preview = call(site, OFFICER, "GET", f"{API}/preview?audience=REVIEWER")["text"]
    assert preview == "[Mother] [handwriting] [Child A] [handwriting]\nTyped words"


def test_only_words_that_a_recipient_sees_can_be_searched(site):
    """Not what is covered, moved, withheld from them or typed, nor even their own name."""
    reading = write_by_hand("Becky says Aunt Zoe hid bruises badly", "Typed words")
    receive(site, reading)
    change(site, "box", item=ITEM, page=1, x0=380, y0=55, x1=390, y1=60)
    change(
        site,
        "box",
        item=ITEM,
        page=1,
        x0=9,
        y0=400,
        x1=99,
        y1=420,
        mark=site.proposals("doc-1")[1].id,
    )
    at = reading.text.index("badly")
    change(
        site,
        "withhold",
        item=ITEM,
        start=at,
        end=at + 5,
        audiences=["FAMILY:Mother"],
        reason="harm",
    )
    assert list_searchable(site, reading, "REVIEWER") == {1: "says Aunt | bruises badly"}
    assert list_searchable(site, reading, "FAMILY:Mother") == {1: "says Aunt | bruises"}


def test_nothing_is_searchable_if_the_verifier_finds_a_registered_name(site):
    """Detection missed it, since it is in capitals."""
    reading = write_by_hand("AMELIA fell downstairs")
    receive(site, reading)
    assert not site.proposals("doc-1")
    assert list_searchable(site, reading, "REVIEWER") == {}


def test_the_wording_of_a_readers_notes_is_sealed_for_the_search(site):
    """Each once, and nothing that the sender wrote."""
    text = "[boxed: No] and [red], [red] or [blue]"
    notes = ((0, 8), (10, 11), (16, 21), (23, 28))
    reading = Reading("docx", text, (Block(BlockKind.PARAGRAPH, 0, len(text)),), notes=notes)
    receive(site, write_by_hand(NOTE, "Typed words"))
    assert list_searchable(site, reading, "REVIEWER") == {NOTES: "[boxed:\n[red]"}
