"""What a page shows is what is read: answers, signs, bullets, and light words on a dark ground."""

import io

import pikepdf
import pytest
from PIL import Image, ImageDraw, ImageFont
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import BlockKind, PageSource
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.host.client import render_pages
from services.redaction.readers.pdfs.words.signs import signs_in_pdf
from services.redaction.readers.recognition.background import on_white
from services.redaction.readers.recognition.regions.unread_regions import find_spots
from shared.office.symbol_fonts import settled
from shared.ports.source import BytesSource
from tests.builders import files
from tests.builders.readings import texts
from tests.builders.typeset import typeset

pytestmark = pytest.mark.slow


def form(answer, drawing, *, asks=True, boxes=0):
    """A form with one answer whose stored drawing is the one given, or none."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.drawString(60, 720, "Answer")
    page.acroForm.textfield(name="one", x=170, y=714, width=252, height=20, fillColor=None)
    page.save()
    with pikepdf.open(out) as pdf:
        field = pdf.pages[0].Annots[0]
        field.V, pdf.Root.AcroForm.NeedAppearances = answer, asks
        if boxes:
            field.Ff, field.MaxLen = 1 << 24, boxes
        if drawing is None:
            del field["/AP"]
        else:
            field.AP.N.write(drawing)
        pdf.save(changed := io.BytesIO())
    return changed.getvalue()


def on_page(reading):
    """The text of the first page, without what stands beside it."""
    return " ".join(reading.text[: reading.pages[0].end].split())


@pytest.mark.parametrize("asks", [True, False])
@pytest.mark.parametrize("drawing", [b"/Tx BMC EMC", b"BT () Tj ET", None])
def test_an_answer_without_a_drawing_is_read_and_drawn(read, sandbox, drawing, asks):
    """Else a filled form goes out blank."""
    data = form("bruise on the left cheek", drawing, asks=asks)
    assert on_page(read(data).reading) == "Answer bruise on the left cheek"
    filled, empty = (
        next(iter(render_pages(sandbox, BytesSource(one), dpi=72))).pixels
        for one in (data, form("", drawing, asks=asks))
    )
    assert filled != empty


def test_a_long_answer_without_a_drawing_follows_the_page(read):
    """The drawing that is made for it is cut off too."""
    answer = "She said that the bruise on her left cheek came from a fall, and was not seen."
    reading = read(form(answer, None)).reading
    assert on_page(reading) == "Answer [answer 1]"
    assert f"[answer 1] {answer}" in reading.text


def test_an_answer_that_cannot_be_drawn_holds_the_page(read):
    """Half a name would be found by nobody."""
    reading = read(form("\u738b\u82b3 was seen", b"")).reading
    assert reading.pages[0].source is PageSource.NONE
    assert "answers-not-shown" in reading.warnings


@pytest.mark.parametrize("answer", ["9990000026", "LS6 2RT", "0417", "L" * 14, "HALLIWELL"])
def test_a_comb_field_is_read_as_it_was_typed(read, answer):
    """One character to a box, and an empty box for a space."""
    assert on_page(read(form(answer, None, boxes=14)).reading) == f"Answer {answer}"


def test_a_tick_without_a_drawing_is_shown(read):
    """Else "yes" goes out as an empty box."""
    with pikepdf.open(io.BytesIO(form("", None))) as pdf:
        field = pdf.pages[0].Annots[0]
        field.FT, field.V, field.Rect = pikepdf.Name.Btn, pikepdf.Name.Yes, [170, 716, 184, 730]
        pdf.save(ticked := io.BytesIO())
    assert on_page(read(ticked.getvalue()).reading) in {"Answer X", "Answer \u2612"}


def test_signs_of_symbol_and_powers_of_ten_keep_their_meaning(read):
    """A thousand times the dose, otherwise."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    text = page.beginText(60, 720)
    pieces = ("50 ", "\u00b5", "g, ", "\u2265", " 39", "\u00b0", "C, 40 ", "\u00d7", " 10")
    for at, piece in enumerate(pieces):
        text.setFont("Symbol" if at % 2 else "Helvetica", 12)
        text.textOut(piece)
    text.setFont("Helvetica", 7)
    text.setRise(4.5)
    text.textOut("9")
    page.drawText(text)
    page.save()
    shown = read(out.getvalue()).reading.text.replace("\u03bc", "\u00b5")
    assert shown == "50 \u00b5g, \u2265 39\u00b0C, 40 \u00d7 10^9"


@pytest.mark.parametrize(
    ("power", "size", "after", "said"),
    [("5", 10, "", "10^5"), ("9", 7, "/L", "10^9/L"), ("-5", 7, " g", "10^-5 g")],
)
def test_a_power_of_ten_is_read_whatever_its_size_sign_and_unit(read, power, size, after, said):
    """A line that is typed again has only what was read."""
    page = canvas.Canvas(out := io.BytesIO(), invariant=1)
    text = page.beginText(60, 720)
    for piece, points, rise in (("Count 4 x 10", 12, 0), (power, size, 4.5), (after, 12, 0)):
        text.setFont("Helvetica", points)
        text.setRise(rise)
        text.textOut(piece)
    page.drawText(text)
    page.save()
    assert read(out.getvalue()).reading.text == f"Count 4 x {said}"


def test_the_font_that_stands_in_for_symbol_and_wingdings_shows_the_signs_of_both():
    """LibreOffice stores the code that was typed, as a letter or as a private character."""
    signs = signs_in_pdf("CAAAAA+OpenSymbol")
    shown = settled("m \uf06d \uf0b3 \uf0b0 \uf0af \uf0fc \uf0a7 \u00d7".translate(signs))
    assert shown == "\u00b5 \u00b5 \u2265 \u00b0 \u2193 \u2713 \u25aa \u00d7"


def test_a_name_in_the_font_that_stands_in_for_symbol_stays_a_name(read):
    """Half in Greek it could be read, and would not be found."""
    data = files.pdf_meaning(["Jim"], {ord(one): ord(one) for one in "Jim"}, "OpenSymbol")
    assert read(data).reading.text == "Jim"


def test_any_square_begins_an_item_of_a_list(read):
    """Three findings are not one paragraph."""
    items = ["Visits to children at home.", "Records of the decisions.", "Plans for leaving care."]
    data = typeset(" \\\n".join(f"\u25fc {item}" for item in items))
    assert texts(read(data).reading, BlockKind.LIST_ITEM) == items


def test_a_chat_in_dark_mode_is_words_and_no_picture(read):
    """Covered as a picture, all that it says would be lost."""
    screen = Image.new("RGB", (750, 800), (11, 20, 26))
    pen, font = ImageDraw.Draw(screen), ImageFont.load_default(34)
    said = ["Is she with you tonight", "No she is with her father", "Please tell the school"]
    for at, line in enumerate(said):
        left, top = (250, 30)[at % 2], 80 + 130 * at
        colour = ((0, 92, 75), (32, 44, 51))[at % 2]
        pen.rounded_rectangle((left, top, left + 460, top + 80), 16, colour)
        pen.text((left + 20, top + 20), line, (233, 237, 239), font)
    screen.save(out := io.BytesIO(), "PNG")
    reading = read(out.getvalue(), ocr=True).reading
    assert on_page(reading).endswith(" ".join(said)[2:])
    assert reading.spots == ()


def test_white_letters_on_a_middle_shade_are_read_as_black_on_white():
    """The gaps between them would be taken for the lines of a table."""
    screen = Image.new("L", (500, 400), 255)
    pen = ImageDraw.Draw(screen)
    pen.rounded_rectangle((20, 100, 480, 180), 30, 130)
    pen.text((40, 120), "Please tell the school", 255, ImageFont.load_default(34))
    plain = on_white(screen, 72)
    assert plain.crop((40, 120, 400, 160)).getextrema() == (0, 255)
    assert plain.crop((20, 100, 480, 118)).getextrema() == (255, 255)


def test_a_panel_is_no_picture_but_what_was_not_read_on_it_is_offered():
    """White strokes on blue are ink as much as black ones on white."""
    page = Image.new("RGB", (595, 842), "white")
    pen = ImageDraw.Draw(page)
    pen.rectangle((0, 140, 595, 700), (0, 94, 184))
    pen.text((50, 300), "Report", "white", ImageFont.load_default(20))
    words = [RawWord("Report", 50, 300, 115, 325, 25)]
    assert find_spots(page, words) == []
    pen.line([(300 + 8 * at, 500 + 20 * (at % 2)) for at in range(12)], "white", 2)
    ((box, _),) = find_spots(page, words)
    assert box == pytest.approx((296, 496, 392, 524), abs=4)


@pytest.mark.parametrize("font", ["Helvetica-Bold", "Times-BoldItalic", "Times-Roman"])
def test_a_heading_in_a_standard_bold_font_stands_out(read, font):
    """Such a font says that it is bold by its name alone."""
    page = canvas.Canvas(out := io.BytesIO(), invariant=1)
    for down in range(3):
        page.drawString(60, 700 - 14 * down, "The family was seen at home and all was well.")
    page.setFont(font, 12)
    page.drawString(60, 730, "Background")
    page.save()
    headings = texts(read(out.getvalue()).reading, BlockKind.HEADING)
    assert headings == (["Background"] if "Bold" in font else [])
