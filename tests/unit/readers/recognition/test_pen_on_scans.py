"""What a pen adds to a printed page: its ticks stay, and its signatures go without the print."""

import io
import math
import re

import pytest
from PIL import Image, ImageDraw, ImageFont

from services.redaction.domain.reading.model import Reading
from services.redaction.editions.pages.drawing.pixels import cover_spot
from shared.pdf.fonts import FONT_FILES
from tests.builders.handwriting import FONT as HAND

pytestmark = pytest.mark.slow

DPI = 200
SIZE = (1000, 400)
BLUE, BLACK = (20, 30, 140), (0, 0, 0)
PRINT = ImageFont.truetype(FONT_FILES / "faces/arimo-regular.ttf", 31)
SENTENCE = "I did not see the father at any time during this visit."


def print_lines(lines: dict[int, str], left: int = 50) -> Image.Image:
    """Return a page with a line of print at each of some heights."""
    page = Image.new("RGB", SIZE, "white")
    for top, line in lines.items():
        ImageDraw.Draw(page).text((left, top), line, "black", PRINT)
    return page


def scan(page: Image.Image) -> bytes:
    """Return a page as a scanner's JPEG."""
    file = io.BytesIO()
    page.save(file, "JPEG", quality=75, dpi=(DPI, DPI))
    return file.getvalue()


def measure_uncovered(ink: Image.Image, reading: Reading) -> float:
    """Return the share of some ink that lies in no region."""
    left = ink.copy()
    for spot in reading.spots:
        left.paste(0, [round(edge * DPI / 72) for edge in (spot.x0, spot.y0, spot.x1, spot.y1)])
    return left.histogram()[255] / ink.histogram()[255]


@pytest.mark.parametrize("colour", [BLUE, BLACK])
def test_ticks_and_crosses_that_overshoot_their_boxes_are_answers(read, colour):
    """Together they are as long as a word, and as high as a picture."""
    page = print_lines({60: "Child seen alone", 130: "Consent given", 200: "Police told"}, 120)
    pen = ImageDraw.Draw(page)
    for top in (60, 130, 200):
        pen.rectangle((50, top, 90, top + 40), outline="black", width=3)
    pen.line([(52, 78), (68, 102), (108, 40)], colour, 6)
    pen.line([(45, 125), (97, 176)], colour, 6)
    pen.line([(95, 124), (46, 177)], colour, 6)
    reading = read(scan(page), ocr=True).reading
    assert reading.spots == ()
    assert re.findall(r"[☒☐] \w+", reading.text) == ["☒ Child", "☒ Consent", "☐ Police"]


@pytest.mark.parametrize("colour", [BLUE, BLACK])
def test_a_signature_that_touches_a_sentence_takes_no_word_of_it(read, colour):
    """It is no stamp, whatever its colour. The ends of its strokes stay on the print."""
    page = print_lines({30: "The kitchen was cold.", 130: "Yours sincerely", 240: SENTENCE})
    points = [
        (
            70 + 420 * along + 28 * math.sin(55 * along),
            210 + 42 * math.sin(47 * along + 1) * math.cos(7 * along),
        )
        for along in (step / 500 for step in range(500))
    ]
    ink = Image.new("L", SIZE)
    ImageDraw.Draw(ink).line(points, 255, 4)
    page.paste(colour, mask=ink)
    reading = read(scan(page), ocr=True).reading
    covers = [cover_spot(spot) for spot in reading.spots]
    cut = [word for word in reading.pages[0].words if any(box.cuts(word) for box in covers)]
    assert not {reading.text[word.start : word.end] for word in cut} & set(SENTENCE.split())
    assert reading.stamps == ()
    above_the_sentence = ink.crop((0, 0, SIZE[0], 236))
    assert measure_uncovered(above_the_sentence, reading) == 0


@pytest.mark.parametrize("middle", [110, 135])
def test_a_name_that_is_written_across_print_in_the_same_ink_is_offered(read, middle):
    """Recognition reads the print there, and nothing asks for a signature."""
    page = print_lines(
        {
            40: "A card was left each time, and a letter was sent.",
            78: "The nursery said that the child had been late.",
            116: "On that visit the bruising was not seen by a doctor.",
        }
    )
    ink = Image.new("L", SIZE)
    hand = ImageFont.truetype(HAND, 64)
    ImageDraw.Draw(ink).text((450, middle), "Yvonne Jagger", 255, hand, anchor="mm")
    ink = ink.rotate(-7, Image.Resampling.BICUBIC, center=(450, middle))
    page.paste(BLACK, mask=ink)
    assert measure_uncovered(ink, read(scan(page), ocr=True).reading) < 0.02
