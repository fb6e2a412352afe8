"""A typeset copy shows its recipient's proved copies of its pictures, for as long as they have them."""

from dataclasses import replace
from io import BytesIO

import pypdfium2
import pytest
from docx import Document
from docx.shared import Cm
from openpyxl.drawing.image import Image as SheetImage
from PIL import Image

from services.redaction.domain.records import Edition, EditionState, Region
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.building import editions
from services.redaction.handlers.deciding.marks import proposals
from services.redaction.handlers.documents.copies import withdrawals
from services.redaction.web.desk import Desk
from shared.domain.errors import Corrupt
from shared.ports.source import BytesSource
from shared.reader.released import released_screen
from tests.builders import marked_files
from tests.builders.redaction.room import CASE, FOUND, OFFICER
from tests.builders.redaction.site import make_site
from tests.builders.redaction.withheld_files import (
    BEGINS,
    ENDS,
    check_pictures,
    find_main,
    make_note,
    release,
    withhold_words,
)
from tests.builders.redaction.withholding import FATHER, MOTHER, REGISTER, words_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]
COLOURS = {"red": (210, 60, 60), "green": (60, 190, 60)}


class _Killed(BaseException):
    """The worker dies."""


def make_photo(colour):
    """A photograph in one colour, with a camera's metadata."""
    out, about = BytesIO(), Image.Exif()
    about[0x013B] = "Photographer Quillfeather"
    Image.new("RGB", (400, 300), COLOURS[colour]).save(out, "JPEG", exif=about)
    return out.getvalue()


NOTE = make_note(make_photo("red"), make_photo("green"))


def list_pictures(pdf):
    """The colour in the middle of each picture, and its width on the page in points."""
    found = []
    with pypdfium2.PdfDocument(pdf) as document:
        for page in document:
            for one in page.get_objects(filter=[pypdfium2.raw.FPDF_PAGEOBJ_IMAGE]):
                dot = one.get_bitmap().to_pil().convert("RGB").resize((1, 1)).getpixel((0, 0))
                near = (
                    k
                    for k, v in COLOURS.items()
                    if all(abs(a - b) < 20 for a, b in zip(v, dot, strict=True))
                )
                left, _, right, _ = one.get_bounds()
                found.append((next(near, "covered"), round(right - left)))
    return found


def list_colours(site, audience, document="doc-1"):
    """What the audience's copy of the main file shows."""
    return [one for one, _ in list_pictures(site.opened(find_main(site, audience, document)))]


def cover(site, part):
    """Draw a box over all of a picture."""
    box = Region(
        proposals.new_region_id(), f"doc-1.v1.0.{part}", "doc-1", CASE, 1, 0.0, 0.0, 842.0, 631.0,
        "", OFFICER, site.clock.now(),
    )  # fmt: skip
    site.act(Desk.draw, box)


def approve(site, *audiences):
    """Take the document through both readers, and build nothing yet."""
    check_pictures(site, "doc-1")
    site.decide_all("doc-1")
    site.submit("doc-1")
    site.answer("doc-1", *audiences)
    return site.approve("doc-1", *audiences)


def build(site, edition):
    """Let one worker hear of one approval."""
    site.hear("edition.approved", **next(
        one for one in site.sent("edition.approved") if one["edition"] == edition
    ))  # fmt: skip


def list_proved(site):
    """The paths of the proved copies, in the order in which storage hears of them."""
    paths = {e.id: e.item.split(".", 2)[2] for e in site.editions("doc-1", EditionState.PROVED)}
    return [paths[one["edition"]] for one in site.sent("edition.proved") if one["edition"] in paths]


@pytest.fixture
def site(make_database, clock):
    """A case with two parents, and a Word file with a red and a green photograph."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    site.accept("doc-1", NOTE)
    return site


def test_pictures_stand_in_their_places_with_the_officers_covers(make_database, clock):
    """At their size, proved by the real verifier, without metadata, and named on screen."""
    site = make_site(make_database, clock, really_prove=True)
    site.open_case(REGISTER)
    site.accept("doc-1", NOTE)
    cover(site, 2)
    release(site, "doc-1", MOTHER)

    copy = site.opened(find_main(site, MOTHER))
    assert list_pictures(copy) == [("red", 283), ("covered", 283)]
    assert b"Quillfeather" not in copy
    assert list_proved(site) == ["0", "0.1", "0.2"]
    [section] = released_screen(site.sandbox, BytesSource(copy), "pdf", 1).sections
    said = [one.cells[0] for one in section.passages]
    assert said[said.index("The plan of the house.") + 1] == "[picture, part 1]"
    assert section.picture


def test_a_picture_stands_in_its_cell_and_a_line_break_stays_one(site):
    """It is no wider than its column."""
    word, out = Document(), BytesIO()
    word.add_paragraph("First line\nSecond line")
    cells = word.add_table(1, 3).rows[0].cells
    cells[0].text = cells[2].text = "The kitchen as it was found on the day of the visit."
    cells[1].paragraphs[0].add_run().add_picture(BytesIO(make_photo("red")), width=Cm(16))
    word.save(out)
    site.accept("doc-2", out.getvalue())
    release(site, "doc-2", MOTHER)

    copy = site.opened(find_main(site, MOTHER, "doc-2"))
    [(colour, width)] = list_pictures(copy)
    assert (colour, 80 < width < 240) == ("red", True)
    [section] = released_screen(site.sandbox, BytesSource(copy), "pdf", 1).sections
    assert section.passages[-2].cells == ("First line\nSecond line",)
    assert section.passages[-1].cells[1] == "[picture, part 1]"


def test_a_picture_of_an_email_stands_in_its_place(site):
    """As wide as the message shows it."""
    html = "Before.<img src='cid:a' width='400'>After."
    site.accept("doc-2", marked_files.mail("Before. After.", html, a=make_photo("green")))
    release(site, "doc-2", MOTHER)
    assert list_pictures(site.opened(find_main(site, MOTHER, "doc-2"))) == [("green", 300)]


def test_a_sheets_picture_stands_in_a_pdf_and_follows_a_workbook(site):
    """A reviewer gets the workbook."""
    photo = SheetImage(BytesIO(make_photo("red")))
    rows = [["Before."], [], ["After."]]
    site.accept(
        "doc-2", marked_files.sheet(rows, change=lambda sheet: sheet.add_image(photo, "A2"))
    )
    release(site, "doc-2", MOTHER, "REVIEWER")
    assert list_colours(site, MOTHER, "doc-2") == ["red"]
    assert find_main(site, "REVIEWER", "doc-2").pictures is None
    assert len(site.editions("doc-2", EditionState.PROVED)) == 4


def test_a_large_picture_in_a_header_is_made_small(site):
    """It is shown once."""
    word, out = Document(), BytesIO()
    word.add_paragraph("The visit ended at noon.")
    run = word.sections[0].header.paragraphs[0].add_run()
    run.add_picture(BytesIO(make_photo("red")), width=Cm(15))
    word.save(out)
    site.accept("doc-2", out.getvalue())
    release(site, "doc-2", MOTHER)
    assert list_pictures(site.opened(find_main(site, MOTHER, "doc-2"))) == [("red", 149)]


def test_a_withheld_picture_stands_only_in_the_copies_of_others(site):
    """Whether it lies in a passage, or is withheld in another document."""
    site.accept("doc-2", make_note(make_photo("green"), make_photo("green")))
    withhold_words(site, "doc-1", BEGINS, ENDS)
    release(site, "doc-1", FATHER, MOTHER)
    release(site, "doc-2", FATHER)
    assert list_colours(site, FATHER) == ["red"]
    assert list_colours(site, MOTHER) == ["red", "green"]
    assert list_colours(site, FATHER, "doc-2") == []


def test_a_later_cover_withdraws_the_copy_that_shows_the_picture(site):
    """Once, and the next approval makes it again, still as the document's first file."""
    release(site, "doc-1", MOTHER)
    first = find_main(site, MOTHER)
    site.do(approvals.send_back, "doc-1")
    cover(site, 1)
    cover(site, 2)
    site.submit("doc-1")
    assert find_main(site, MOTHER) is None
    assert [one["edition"] for one in site.sent("edition.withdrawn")].count(first.id) == 1

    site.answer("doc-1", MOTHER)
    site.approve("doc-1", MOTHER)
    site.work()
    assert list_colours(site, MOTHER) == ["covered", "covered"]
    assert list_proved(site) == ["0", "0.1", "0.2"]


def test_a_blocked_picture_leaves_its_note_until_it_is_approved_again(site):
    """Nothing waits for it."""
    site.prove.finds = [FOUND]
    release(site, "doc-1", MOTHER)
    assert list_colours(site, MOTHER) == ["green"]
    assert "[picture, part 1]" in words_of(site.opened(find_main(site, MOTHER)))

    site.through("doc-1", MOTHER)
    assert list_colours(site, MOTHER) == ["red", "green"]
    assert list_proved(site) == ["0", "0.1", "0.2"]


def test_a_picture_that_cannot_be_proved_holds_up_no_other_file(site):
    """Its own event raises the error."""
    main, red, _ = approve(site, MOTHER)

    def fail():
        raise Corrupt("verifier-failed", "The verifier could not give an answer.")

    site.prove.meanwhile = fail
    build(site, main)
    assert list_colours(site, MOTHER) == ["green"]
    site.prove.meanwhile = fail
    with pytest.raises(Corrupt):
        build(site, red)


def test_the_files_keep_their_order_whichever_is_heard_of_first(site):
    """Citations count a document's files in that order. No second worker does the same work."""
    main, *pictures = approve(site, MOTHER)
    for edition in pictures:
        build(site, edition)
    assert site.prove.seen == []
    build(site, main)
    assert list_proved(site) == ["0", "0.1", "0.2"]
    assert list_colours(site, MOTHER) == ["red", "green"]
    assert len(site.sent("document.proved")) == 1


@pytest.mark.parametrize("end", ["withdrawn", "blocked"])
def test_pictures_are_built_although_their_files_copy_is_not(site, end):
    """Their own events have come and gone by then."""
    main, *pictures = approve(site, MOTHER)
    for edition in pictures:
        build(site, edition)
    with site.units() as uow:
        site.handled |= {
            one["id"] for one in site._outbox() if one["body"].get("edition") in pictures
        }
        edition = uow.get(Edition, main)
        if end == "withdrawn":
            withdrawals.withdraw_edition(edition, "replaced", uow)
        else:
            uow.save(replace(edition, decisions="earlier"))
        uow.commit()
    site.work()
    assert list_proved(site) == ["0.1", "0.2"]


def test_a_picture_that_is_covered_during_the_build_stops_the_copy(site, monkeypatch):
    """A blocked file has opened the document again, so the main file's approval still stands."""
    main, *_ = approve(site, MOTHER)
    certify = editions._certify

    def cover_meanwhile(job, *more):
        if job.edition.id == main:
            with site.units() as uow:
                uow.add(
                    Region(
                        "box",
                        "doc-1.v1.0.1",
                        "doc-1",
                        CASE,
                        1,
                        0,
                        0,
                        9,
                        9,
                        "",
                        OFFICER,
                        site.clock.now(),
                    )
                )
                uow.commit()
        return certify(job, *more)

    monkeypatch.setattr(editions, "_certify", cover_meanwhile)
    site.work()
    assert list_proved(site) == ["0.2"]


def test_a_dead_workers_copy_is_not_released_with_a_picture_that_has_gone(
    make_database, clock, monkeypatch
):
    """The bytes that it sealed are proved against the pictures of the second attempt."""
    site = make_site(make_database, clock, really_prove=True)
    site.open_case(REGISTER)
    site.accept("doc-1", marked_files.docx_showing(make_photo("red")))
    main, _ = approve(site, MOTHER)

    def die(*_):
        raise _Killed

    with monkeypatch.context() as patch:
        patch.setattr(editions, "_store", die)
        with pytest.raises(_Killed):
            build(site, main)
    with site.units() as uow:
        uow.add(
            Region(
                "box", "doc-1.v1.0.1", "doc-1", CASE, 1, 0, 0, 9, 9, "", OFFICER, site.clock.now()
            )
        )
        uow.commit()
    site.work()
    assert list_proved(site) == []
    assert {one.places for one in site.editions("doc-1")} == {
        (),
        ("a picture that was not proved",),
    }
