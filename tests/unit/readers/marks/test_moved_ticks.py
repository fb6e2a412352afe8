"""Moving one tick makes two files different: for the officer, and in a recipient's contents."""

import io
from dataclasses import replace

import pytest
from PIL import Image

from services.redaction.domain.repeats.repeated_pages import PagedWords, match_pages, match_within
from services.redaction.editions.pdfs.writer import PagePdf, Placed
from services.redaction.editions.spreadsheets.table_edition import build_csv, build_xlsx
from services.redaction.editions.typeset.text_edition import build_text_edition
from services.storage.domain.reader_records import SearchIndex
from services.storage.handlers.search_index import Indexer
from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.checklists import FORMATS, make_pair
from tests.builders.storage.room import Room, sqlite_url

pytestmark = pytest.mark.slow

TITLE = "Redacted document"
YELLOW = "<w:highlight w:val='yellow'/>"
TYPESET = [kind for kind in FORMATS if "pdf" not in kind]  # a PDF with a table keeps its pages


@pytest.fixture
def room(tmp_path):
    """Storage with a case and its reviewer."""
    storage = Room(sqlite_url(tmp_path / "database"))
    storage.vault.create_case("case-1")
    storage.hear("case.opened", reference="CSPR-2026-001")
    storage.grant("mem-1", "per-reviewer")
    yield storage
    storage.close()


def index_copies(room, sandbox, copies: list[bytes], file_type: str = "pdf") -> list[SearchIndex]:
    """Release these copies as "ed-0" and so on, and index them."""
    for at, data in enumerate(copies):
        body = room.edition(f"ed-{at}", document=f"doc-{at}", data=data)
        room.hear("edition.proved", **body | {"file_type": file_type})
    with room.units() as uow:
        waiting = uow.find(SearchIndex)
    Indexer(room.units, room.vault, sandbox).work(waiting, 60)
    with room.units() as uow:
        return uow.find(SearchIndex, order_by="id")


def find_repeats(room, sandbox, copies: list[bytes], file_type: str = "pdf") -> dict[str, str]:
    """What a recipient's contents says of these copies."""
    indexes = index_copies(room, sandbox, copies, file_type)
    return Indexer(room.units, room.vault, sandbox).find_repeats(indexes)


@pytest.mark.parametrize("kind", FORMATS)
@pytest.mark.parametrize("seed", range(3))
def test_a_page_with_a_tick_moved_differs_in_that_tick(read, kind, seed):
    """Against itself, it differs in nothing."""
    one, two = (PagedWords(read(FORMATS[kind](rows)).reading) for rows in make_pair(seed))
    pages = range(1, len(one.pages) + 1)
    assert [match.differences for match in match_pages(one, pages, one)] == [()] * len(pages)
    [differing] = [match for match in match_pages(two, pages, one) if match.differences]
    marked = [two.reading.text[start:end] for start, end in differing.differences]
    assert (differing.same, marked) == (False, ["X"])


def test_a_checklist_that_a_file_holds_twice_is_the_same_only_with_the_same_ticks(read):
    """The third page repeats the second, and not the first."""
    first, moved = map(made.table, make_pair(0))
    turn = "<w:p><w:r><w:br w:type='page'/></w:r></w:p>"
    file = PagedWords(read(files.docx(turn.join((first, moved, moved)))).reading)
    found = [(one.other_pages, one.same, len(one.differences)) for one in match_within(file)]
    assert found == [((1,), False, 1), ((2,), True, 0)]


@pytest.mark.parametrize(("seed", "kind"), list(enumerate(TYPESET)))
def test_a_typeset_copy_with_a_tick_moved_is_no_repeat(room, read, sandbox, seed, kind):
    """A second copy of the first is one."""
    readings = (read(FORMATS[kind](rows)).reading for rows in make_pair(seed))
    one, two = (build_text_edition(reading, [], title=TITLE) for reading in readings)
    assert find_repeats(room, sandbox, [one, two, one]) == {"ed-2": "ed-0"}


@pytest.mark.parametrize("file_type", ["xlsx", "csv"])
def test_a_sheet_with_a_tick_moved_is_no_repeat(room, read, sandbox, file_type):
    """In either kind of copy."""
    readings = [read(made.sheet(rows)).reading for rows in make_pair(1)]
    one, two = (
        build_xlsx(reading, [], title=TITLE) if file_type == "xlsx" else build_csv(reading, [])
        for reading in readings
    )
    assert find_repeats(room, sandbox, [one, two, one], file_type) == {"ed-2": "ed-0"}


def draw_page(tick: int) -> bytes:
    """A copy of a scanned form, on which a tick is ink and no word."""
    out, picture = io.BytesIO(), Image.new("L", (60, 85), 255)
    picture.paste(0, (tick, 9, tick + 3, 12))
    pdf = PagePdf(out, title=TITLE)
    lines = [[Placed(f"Question {at} ", 50, 12 * at, 110, 12 * at + 10)] for at in range(60)]
    pdf.page(595, 842, picture, lines)
    pdf.finish()
    return out.getvalue()


def test_a_copy_of_pages_with_a_drawn_tick_moved_is_no_repeat(room, sandbox):
    """Its pixels count."""
    assert find_repeats(room, sandbox, list(map(draw_page, (30, 40, 30)))) == {"ed-2": "ed-0"}


def test_a_stored_digest_of_words_alone_makes_only_identical_copies_repeats(room, sandbox):
    """Release 0.3.0 sealed the same digest for all three."""
    old = room.vault.seal_value("case-1", "search-index-digest", bytes(32))
    indexes = index_copies(room, sandbox, list(map(draw_page, (30, 40, 30))))
    stored = [replace(one, sealed_digest=old) for one in indexes]
    assert Indexer(room.units, room.vault, sandbox).find_repeats(stored) == {"ed-2": "ed-0"}


def test_another_sentence_highlighted_makes_a_file_different(room, read, sandbox):
    """The copy shows such a mark without a word about it."""
    said = [f"The family was seen at home on visit number {at} of this term." for at in range(12)]
    one, two = (
        read(
            files.docx(
                "".join(
                    made.line(text.replace("seen at home", "*seen at home*", at == marked), YELLOW)
                    for at, text in enumerate(said)
                )
            )
        ).reading
        for marked in (3, 4)
    )
    assert one.text == two.text
    [match] = match_pages(PagedWords(two), [1], PagedWords(one))
    assert [two.text[start:end] for start, end in match.differences] == ["seen", "at", "home"] * 2
    copies = [build_text_edition(reading, [], title=TITLE) for reading in (one, two, one)]
    assert find_repeats(room, sandbox, copies) == {"ed-2": "ed-0"}


@pytest.mark.parametrize("is_in_cell", [True, False])
def test_forms_whose_ticks_lost_their_places_are_not_called_the_same(
    room, read, sandbox, is_in_cell
):
    """Their copies have the same words, but the sources do not say the same."""
    prose = made.line("The family was seen at home on a visit in this term. " * 10)

    def make_copy(tabs: str) -> bytes:
        heading, answer = made.tabbed("Mother\tFather"), made.tabbed(f"Seen{tabs}X")
        form = heading + made.line("At the first visit") + answer
        if is_in_cell:
            form = made.table([["Who", heading], ["First visit", answer]])
        return build_text_edition(read(files.docx(prose + form)).reading, [], title=TITLE)

    assert find_repeats(room, sandbox, [make_copy("\t"), make_copy("\t\t")]) == {}
