"""A region that a machine offers takes no print beside it, and leaves no writing to be read."""

import io
import math

import pytest
from PIL import Image, ImageDraw, ImageFont, ImageOps
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.reading.model import Reading, SpotKind
from services.redaction.editions.pages.drawing.pixels import cover_spot
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.recognition.regions.print_beside import PrintBeside
from tests.builders.tick_boxes import scan_page

pytestmark = pytest.mark.slow

SIZE = (330, 140)
SENTENCE = "On that visit the bruising was not seen by a doctor."
BASE_LINE = 50  # points from the top


def start_page() -> tuple[Canvas, io.BytesIO]:
    """Return a small page in 11-point type, and the file that it is saved to."""
    out = io.BytesIO()
    page = Canvas(out, pagesize=SIZE)
    page.setFont("Helvetica", 11)
    return page, out


def list_signature_points(middle: float) -> list[tuple[float, float]]:
    """Return a scrawl of loops in points from the top left. Its first stroke rises high."""
    loops = [
        (110 + step / 2 + 5 * math.cos(step / 4), middle + 8 * math.sin(step / 4))
        for step in range(240)
    ]
    return [(122, middle - 26), (108, middle + 8), *loops]


def sign_letter(middle: float, *, is_pasted: bool) -> bytes:
    """Return a typed letter with a signature, as curves or as a picture with a clear ground."""
    page, out = start_page()
    page.drawString(20, SIZE[1] - BASE_LINE + 14, "The nursery said that the child had been late.")
    page.drawString(20, SIZE[1] - BASE_LINE, SENTENCE)
    points = list_signature_points(middle)
    if is_pasted:
        ink = Image.new("L", (4 * 150, 4 * 40), 255)
        placed = [(4 * (x - 95), 4 * (y - middle + 28)) for x, y in points]
        ImageDraw.Draw(ink).line(placed, 0, 4)
        picture = Image.new("RGBA", ink.size, "black")
        picture.putalpha(ImageOps.invert(ink))
        page.drawImage(ImageReader(picture), 95, SIZE[1] - middle - 12, 150, 40, mask="auto")
    else:
        path = page.beginPath()
        path.moveTo(points[0][0], SIZE[1] - points[0][1])
        for x, y in points[1:]:
            path.curveTo(*(x, SIZE[1] - y) * 3)
        page.drawPath(path)
    page.save()
    return out.getvalue()


def list_covered_words(reading: Reading) -> list[str]:
    """Return the words that could be misread once every region is covered."""
    covers = [cover_spot(spot) for spot in reading.spots]
    words = [word for word in reading.pages[0].words if any(box.cuts(word) for box in covers)]
    return [reading.text[word.start : word.end] for word in words]


def is_covered(point: tuple[float, float], reading: Reading) -> bool:
    """Return whether a region holds a point."""
    x, y = point
    return any(spot.x0 <= x <= spot.x1 and spot.y0 <= y <= spot.y1 for spot in reading.spots)


@pytest.mark.parametrize("kind", ["curves", "pasted", "scanned"])
def test_a_signature_that_reaches_into_the_last_line_takes_no_word_of_it(read, kind):
    """All of its loops are covered; the end of one stroke stays on the print."""
    letter = sign_letter(68, is_pasted=kind == "pasted")
    is_scanned = kind == "scanned"
    reading = read(scan_page(letter) if is_scanned else letter, ocr=True).reading
    assert not set(list_covered_words(reading)) & set(SENTENCE.split())
    assert all(is_covered(point, reading) for point in list_signature_points(68)[1:])


@pytest.mark.parametrize("is_pasted", [False, True])
def test_a_signature_along_a_line_stays_covered_with_it(read, is_pasted):
    """Its letters could be read between and over the printed ones."""
    reading = read(sign_letter(BASE_LINE - 4, is_pasted=is_pasted), ocr=True).reading
    assert all(is_covered(point, reading) for point in list_signature_points(BASE_LINE - 4)[1:])
    assert {"was", "not", "seen"} <= set(list_covered_words(reading))


def test_the_box_of_a_handwritten_word_leaves_out_the_print():
    """Else taking the word out would take "not" from the line above, and call it handwriting."""
    page, font = Image.new("L", (660, 280), 255), ImageFont.load_default(22)
    pen, words, x = ImageDraw.Draw(page), [], 200.0
    for text in ("was", "not", "seen"):
        pen.text((x, 2 * BASE_LINE), text, 0, font, anchor="ls")
        x0, y0, x1, y1 = pen.textbbox((x, 2 * BASE_LINE), text, font, anchor="ls")
        words.append(RawWord(text, x0 / 2, y0 / 2, x1 / 2, y1 / 2, 11, group=0, recognised=True))
        x = x1 + 7
    pen.line([(2 * x, 2 * y) for x, y in list_signature_points(68)], 0, 2)
    name = RawWord("Tothhe", 100, 41, 236, 78, 37, group=1, recognised=True, handwritten=True)
    cut = PrintBeside([*words, name], SIZE, lambda _dpi: page).cut_back_word(name)
    assert BASE_LINE <= cut.y0 < 60
    assert all(cut.x0 <= x <= cut.x1 and y <= cut.y1 for x, y in list_signature_points(68))


def test_words_inside_a_picture_stay_covered(read):
    """They are the picture's, though they are typed and stand on white."""
    page, out = start_page()
    picture = Image.new("L", (300, 160), 255)
    ImageDraw.Draw(picture).ellipse((110, 5, 190, 85), 60)
    page.drawImage(ImageReader(picture), 90, 20, 150, 80)
    page.drawString(110, 28, "Oak Lane School")
    page.drawString(20, 120, SENTENCE)
    page.save()
    reading = read(out.getvalue(), ocr=True).reading
    assert {"Oak", "Lane", "School"} <= set(list_covered_words(reading))


def draw_counts(*, is_sideways: bool) -> bytes:
    """Return a scan of three close rows, with a figure for each or a number on its side."""
    page = Image.new("L", (900, 380), 255)
    pen, font = ImageDraw.Draw(page), ImageFont.load_default(28)
    pen.text((40, 30), "The worker counted the visits in each month.", 0, font)
    for row, (month, figure) in enumerate([("First", "7"), ("Second", "2"), ("Third", "4")]):
        pen.text((120, 140 + 25 * row), f"{month} month", 0, font, stroke_width=1)
        if not is_sideways:
            pen.text((560, 140 + 25 * row), figure, 0, font, stroke_width=1)
    if is_sideways:
        number = Image.new("L", (90, 40), 255)
        ImageDraw.Draw(number).text((2, 2), "80608", 0, font)
        page.paste(number.rotate(90, expand=True), (550, 135))
    out = io.BytesIO()
    page.save(out, "PNG", dpi=(200, 200))
    return out.getvalue()


def test_a_close_column_of_figures_is_read_with_its_rows(read):
    """Text detection takes it for one line on its side."""
    reading = read(draw_counts(is_sideways=False), ocr=True).reading
    assert " ".join(reading.text.split()).endswith("First month 7 Second month 2 Third month 4")
    assert reading.spots == ()


def test_a_number_on_its_side_beside_rows_is_still_found(read):
    """Its figures look much the same when they are upright."""
    reading = read(draw_counts(is_sideways=True), ocr=True).reading
    assert "80608" in reading.text
    assert [spot.kind for spot in reading.spots] == [SpotKind.TEXT]


def test_figures_close_to_a_rule_are_two_cells_and_a_number_across_it_is_one(read):
    """Joined figures would be hidden as a reference, and a parted number would not be hidden."""
    page, out = start_page()
    page.setLineWidth(0.6)
    rows = [("Balance", "24371", "86"), ("Grants", "26000", "24"), ("Phone", "07700", "900417")]
    for row, (label, left, right) in enumerate(rows):
        y = 100 - 18 * row
        page.drawString(30, y + 5, label)
        page.drawRightString(178.5, y + 5, left)
        page.drawString(181.5, y + 5, right)
        for x, width in ((25, 85), (110, 70), (180, 60)):
            page.rect(x, y, width, 18)
    page.save()
    text = read(scan_page(out.getvalue()), ocr=True).reading.text
    assert "24371\t86" in text
    assert "26000\t24" in text
    assert "07700900417" in text
