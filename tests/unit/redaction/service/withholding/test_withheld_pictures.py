"""A withheld photograph in which OCR reads something, with the real readers and verifier."""

from io import BytesIO

import pypdfium2
import pytest
from PIL import Image, ImageDraw, ImageFont
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.records import EditionState
from tests.builders.files import picture
from tests.builders.redaction.withheld_files import (
    BEGINS,
    ENDS,
    list_shown,
    make_note,
    release,
    withhold_words,
)
from tests.builders.redaction.withholding import FATHER, copy_for, opened, text_of, words_of

pytestmark = pytest.mark.slow


def make_numbered_photo(number: str) -> bytes:
    """Return a photograph of a door with its number."""
    photo, out = Image.new("RGB", (900, 600), (210, 190, 170)), BytesIO()
    ImageDraw.Draw(photo).text((300, 250), number, fill="black", font=ImageFont.load_default(70))
    photo.save(out, "JPEG")
    return out.getvalue()


def test_a_passage_is_withheld_with_a_photograph_in_which_a_figure_was_read(make_database, clock):
    """Its copy is released though every PDF has that figure, and the photograph outside stays."""
    note = make_note(make_numbered_photo("7"), make_numbered_photo("2"))
    site = opened(make_database, clock, note, really_prove=True)
    assert text_of(site, site.items("doc-1")[2]) == "2"
    withhold_words(site, "doc-1", BEGINS, ENDS)
    release(site, "doc-1", FATHER)
    assert [edition.state for edition in site.editions("doc-1")] == [EditionState.PROVED] * 3
    assert list_shown(site, "doc-1", FATHER) == ["0", "0.1"]


def make_pdf_with_screenshots() -> bytes:
    """Return a typed page whose second picture lies between two sentences."""
    out = BytesIO()
    page = Canvas(out)
    plan = picture(["Front door and stairs"], width=900, height=300)
    message = picture(["I heard him shouting again", "through my wall"], width=900, height=300)
    page.drawString(72, 780, "The plan of the house was drawn at the visit.")
    page.drawImage(ImageReader(plan), 72, 650, 330, 110)
    page.drawString(72, 570, f"{BEGINS}.")
    page.drawImage(ImageReader(message), 72, 440, 330, 110)
    page.drawString(72, 410, ENDS)
    page.drawString(72, 370, "The visit ended at noon.")
    page.save()
    return out.getvalue()


def test_the_words_in_a_picture_of_a_pdf_are_withheld_with_the_passage_around_it(
    make_database, clock
):
    """The reading has them after the page's typed text, where the passage does not reach."""
    site = opened(make_database, clock, make_pdf_with_screenshots(), really_prove=True)
    assert "shouting" in text_of(site, site.items("doc-1")[0])
    withhold_words(site, "doc-1", BEGINS, ENDS)
    release(site, "doc-1", FATHER)
    copy = copy_for(site, "doc-1", FATHER)
    assert "shouting" not in words_of(copy)
    assert "Front door" in words_of(copy)
    drawn = pypdfium2.PdfDocument(copy)[0].render().to_pil().convert("L")
    # The covers' own labels are in the middle of the page, to the right of this.
    left_of_picture = drawn.crop((72, 292, 260, 402))
    _, lightest = left_of_picture.getextrema()
    assert lightest < 230, "the picture's white ground shows between the covers"
