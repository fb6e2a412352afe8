"""Text that is not level, and text in forms, as browsers print them: whole and in its place."""

import io

import pikepdf
import pytest
from PIL import Image
from reportlab.pdfgen import canvas

from services.redaction.readers.host.client import render_pages
from shared.ports.source import BytesSource
from tests.builders import files

pytestmark = pytest.mark.slow

LEVEL = "The assessment was not completed within the timescale."
SAID = "Amy Okafor rang 07700 900417"


def slanted(degrees: int) -> bytes:
    """A level line, and one at an angle of which every letter is drawn by itself."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.drawString(50, 780, LEVEL)
    page.translate(300, 400)
    page.rotate(degrees)
    for at, letter in enumerate(SAID):
        page.drawString(page.stringWidth(SAID[:at]), 0, letter.strip())
    page.save()
    return out.getvalue()


@pytest.mark.parametrize("degrees", [45, 90, 180, 270])
def test_letters_at_an_angle_are_words_in_their_order(read, degrees):
    """A name in a column heading on its side is a name, not a heap of letters."""
    assert read(slanted(degrees)).reading.text.split("\n") == [LEVEL, SAID]


def test_letters_along_a_bow_are_words(read):
    """On a stamp or a certificate each letter has an angle of its own."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.translate(300, 400)
    page.rotate(80)
    for letter in SAID:
        page.drawString(0, 0, letter.strip())
        page.translate(page.stringWidth(letter), 0)
        page.rotate(-2)
    page.save()
    assert read(out.getvalue()).reading.text == SAID


@pytest.mark.parametrize("degrees", [90, 180, 270])
def test_a_page_of_text_on_its_side_or_head_is_set_upright(read, sandbox, degrees):
    """It reads as the upright page does, and its words lie where its turned picture has them."""
    upright = files.pdf_text([[LEVEL, LEVEL, SAID]])
    out = io.BytesIO()
    with pikepdf.open(io.BytesIO(upright)) as document:
        document.pages[0].Rotate = degrees
        document.save(out)
    expected, reading = read(upright).reading, read(out.getvalue()).reading
    assert reading.text == expected.text
    (page,) = reading.pages
    assert page.words == expected.pages[0].words
    (drawn,) = render_pages(sandbox, BytesSource(out.getvalue()), 72)
    shown, word = drawn.upright(page), page.words[1]
    picture = Image.frombytes(shown.mode, (shown.width_px, shown.height_px), shown.pixels)
    assert picture.convert("L").crop((word.x0, word.y0, word.x1, word.y1)).getextrema()[0] < 100


def test_joined_letters_in_a_form_stay_in_their_word(read):
    """A browser prints pale text into a form of its own scale, and says what each "ffi" is."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.beginForm("pale")
    page.drawString(10, 10, "Mrs Gri")
    page.addLiteral("/Span <</ActualText (ffi)>> BDC")
    page.drawString(10 + page.stringWidth("Mrs Gri"), 10, "ffi")
    page.addLiteral("EMC")
    page.drawString(10 + page.stringWidth("Mrs Griffi"), 10, "ths rang")
    page.endForm()
    page.translate(200, 600)
    page.scale(1.5, 1.5)
    page.doForm("pale")
    page.save()
    reading = read(out.getvalue()).reading
    assert reading.text == "Mrs Griffiths rang"
    name = reading.pages[0].words[1]
    assert 245 < name.x0 < name.x1 < 320
    assert name.y1 - name.y0 < 25


def watermark(text: str, *, spacing: float = 0.0, again: float = 0.0) -> bytes:
    """Letters drawn one by one at 45 degrees and scaled down, as a browser prints them."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.translate(150, 300)
    page.rotate(45)
    page.scale(0.5, 0.5)
    page.setFont("Helvetica", 48)
    for at, letter in enumerate(text):
        for shift in sorted({0.0, again}):
            page.drawString(page.stringWidth(text[:at]) + at * spacing + shift, 0, letter.strip())
    page.save()
    return out.getvalue()


@pytest.mark.parametrize("how", [{}, {"spacing": 10}, {"again": 0.5}], ids=str)
def test_a_watermark_keeps_each_letter_once_and_its_words_whole(read, how):
    """Narrow double letters are two, a letter printed twice is one, and spacing parts no word."""
    assert read(watermark("Jill Whittall", **how)).reading.text.split("\n")[0] == "Jill Whittall"


@pytest.mark.parametrize(("alpha", "seen"), [(0.1, True), (0.07, True), (0.01, False)])
def test_a_pale_watermark_is_a_word_of_the_page(read, alpha, seen):
    """Taken for hidden text it would get no mask, and stay on the picture of the page."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.drawString(50, 780, LEVEL)
    page.translate(300, 400)
    page.rotate(45)
    page.setFillAlpha(alpha)
    page.setFont("Helvetica", 24)
    page.drawString(0, 0, "Okafor")
    page.save()
    reading = read(out.getvalue()).reading
    assert ("Okafor" in [reading.text[w.start : w.end] for w in reading.pages[0].words]) == seen
