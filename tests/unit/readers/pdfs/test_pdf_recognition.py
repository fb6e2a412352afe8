"""A page of text pays for recognition of a sample and of its pictures, not of the whole page."""

import io
import string

import pikepdf
import pypdfium2
import pytest
from PIL import Image, ImageDraw
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen import canvas

from services.redaction.readers.pdfs.pdf_file import draw_grey, drawn_on
from services.redaction.readers.pdfs.scans.drawn_regions import recognise_around
from services.redaction.readers.pdfs.words import font_sample
from services.redaction.readers.pdfs.words.extraction import ViewMatrix, read_words
from tests.builders import files
from tests.builders.drawn_pages import LINES

pytestmark = [
    pytest.mark.slow,
]


def confirmed(data):
    """Whether the sample confirms the first page."""
    page = pypdfium2.PdfDocument(data)[0]
    text = read_words(page, ViewMatrix(page))
    long = [word for word in text.words if len(font_sample.letters_of(word)) > 3]
    dpi = font_sample.DPI
    return font_sample.confirms(long, text.font_of, draw_grey(page, dpi), dpi)


def test_a_sample_confirms_an_honest_page():
    """So the whole page need not be read."""
    assert confirmed(files.pdf_text([LINES]))


@pytest.mark.parametrize("letters", [string.ascii_lowercase, "ae", "rn"])
def test_a_sample_does_not_confirm_exchanged_letters(letters):
    """Two common letters are enough to leave the page in doubt."""
    meanings = dict(zip(map(ord, letters), map(ord, letters[1:] + letters[0]), strict=True))
    assert not confirmed(files.pdf_meaning(LINES, meanings))


def test_an_honest_font_does_not_vouch_for_another():
    """The same letters in a second font are other glyphs, and are looked at too."""
    document = pikepdf.open(io.BytesIO(files.pdf_text([LINES * 8])))
    other = pikepdf.open(io.BytesIO(files.pdf_lying_font(LINES)))
    page = document.pages[0]
    page.Resources.Font.F9 = document.copy_foreign(other.pages[0].Resources.Font.F1)
    page.contents_add(document.make_stream(f"BT /F9 11 Tf 60 60 Td ({LINES[0]}) Tj ET".encode()))
    out = io.BytesIO()
    document.save(out)
    assert not confirmed(out.getvalue())


@pytest.mark.parametrize(("ground", "ink"), [(255, 0), (255, 160), (200, 50), (20, 255)])
def test_pictures_above_and_below_are_read_in_place_without_the_text_between(ground, ink):
    """Their words stand where the pictures do, whatever their shades, and no written word is recognised."""
    out = io.BytesIO()
    sheet = canvas.Canvas(out)
    for at, line in enumerate(LINES):
        sheet.drawString(60, 500 - 16 * at, line)
    for name, height in (("Darren", 650), ("Whitlock", 100)):
        picture = Image.new("L", (400, 100), ground)
        ImageDraw.Draw(picture).text((20, 20), name, ink, font_size=56)
        sheet.drawImage(ImageReader(picture), 300, height, 100, 25)
    sheet.save()
    page = pypdfium2.PdfDocument(out.getvalue())[0]
    view = ViewMatrix(page)
    boxes = drawn_on(page, view).images
    found = recognise_around(boxes, [], read_words(page, view).words, draw_grey(page, 300), 300)
    assert [word.text for word in found] == ["Darren", "Whitlock"]
    for word, (x0, y0, x1, y1) in zip(found, boxes, strict=True):
        assert x0 < word.x0 < word.x1 < x1
        assert y0 < word.y0 < word.y1 < y1
