"""A large picture is the page only if it is a sheet of writing, and a shadow on it is no bar."""

import io

import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFilter
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import SpotKind
from services.redaction.readers.marks import mark
from services.redaction.readers.recognition.regions.scanned_marks import find_scanned_marks
from tests.builders.drawn_pages import LINES, Sheet

PAGE, PIXELS = (420, 420), (760, 760)
MARGINS, WIDE_MARGINS, NO_MARGINS = 28, 54, 0  # which leave 0.75 and 0.55 of the page


def write_sheet(lines=LINES):
    """Return a scan of some lines on paper that is not quite white."""
    sheet = Image.new("RGB", PIXELS, (240, 240, 236))
    for number, line in enumerate(lines):
        ImageDraw.Draw(sheet).text((30, 30 + 36 * number), line, "black", font_size=20)
    return sheet


def photograph_room():
    """Return a light wall over dark furniture, with the camera's date on it."""
    wall = Image.linear_gradient("L").resize(PIXELS).point(lambda shade: 245 - shade // 2)
    room = Sheet()
    room.image = wall.convert("RGB")
    room.pen = ImageDraw.Draw(room.image)
    room.photograph((0, 300, 760, 760), face=True)
    room.pen.text((420, 30), "14/03/2022 10:42", "black", font_size=30)
    return room.image


def place(picture, margin, footer=""):
    """Return a PDF of one page with a picture in its middle."""
    out = io.BytesIO()
    page = canvas.Canvas(out, pagesize=PAGE)
    side = PAGE[0] - 2 * margin
    page.drawImage(ImageReader(picture), margin, margin, side, side)
    if footer:
        page.drawString(30, 10, footer)
    page.save()
    return out.getvalue()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lines", "margin", "footer"),
    [
        (LINES, MARGINS, ""),
        (LINES, WIDE_MARGINS, ""),
        (LINES, MARGINS, "Page 12 of the bundle"),
        (LINES[:1], MARGINS, ""),
    ],
)
def test_a_sheet_within_margins_is_read_and_not_offered(read, lines, margin, footer):
    """It may hold one line only, and the page may have typed words beside it."""
    reading = read(place(write_sheet(lines), margin, footer), ocr=True).reading
    assert "without breakfast" in reading.text
    assert reading.spots == ()


@pytest.mark.slow
@pytest.mark.parametrize("footer", ["", "Page 12 of the bundle"])
def test_a_sheet_within_margins_is_searched_for_stamps(read, footer):
    """The cover of the whole picture no longer takes them."""
    ink = Image.new("RGB", PIXELS, "white")
    ImageDraw.Draw(ink).text((200, 80), "THACKRAY", (205, 50, 50), font_size=44, stroke_width=1)
    ink = ink.rotate(10, Image.Resampling.BICUBIC, center=(320, 100), fillcolor="white")
    stamped = ImageChops.multiply(write_sheet(), ink)
    reading = read(place(stamped, MARGINS, footer), ocr=True).reading
    assert "THACKRAY" in [reading.text[stamp.start : stamp.end] for stamp in reading.stamps]


@pytest.mark.slow
def test_only_the_photograph_on_a_sheet_is_offered(read):
    """The writing above it stays."""
    sheet = write_sheet()
    sheet.paste(photograph_room().crop((230, 380, 530, 680)), (200, 360))
    spots = read(place(sheet, MARGINS), ocr=True).reading.spots
    [picture] = [spot for spot in spots if spot.kind is SpotKind.PICTURE]
    box = (picture.x0, picture.y0, picture.x1, picture.y1)
    assert box == pytest.approx((124, 200, 268, 344), abs=5)


@pytest.mark.slow
@pytest.mark.parametrize("margin", [MARGINS, NO_MARGINS])
def test_a_photograph_with_a_date_on_it_is_offered_whole(read, margin):
    """Its light wall is no paper."""
    spots = read(place(photograph_room(), margin), ocr=True).reading.spots
    boxes = [(spot.x0, spot.y0, spot.x1, spot.y1) for spot in spots]
    assert mark.is_within((margin, margin, PAGE[0] - margin, PAGE[1] - margin), boxes)


def list_black_outs(box, shade, blur):
    """Return the black-outs that are found on a page with a dark patch after its second line."""
    sheet = Sheet()
    for number, line in enumerate([LINES[0], "She then spoke to", *LINES[1:]]):
        sheet.type(60, 200 + 30 * number, line)
    patch = Image.new("RGB", sheet.image.size, "white")
    ImageDraw.Draw(patch).rectangle(box, (shade,) * 3)
    page = ImageChops.multiply(sheet.image, patch.filter(ImageFilter.GaussianBlur(blur)))
    marks, _ = find_scanned_marks(page, sheet.words, [])
    return [found for found in marks if found.name in {mark.COVER, mark.REDACTION}]


@pytest.mark.parametrize(("shade", "blur"), [(110, 3), (130, 4), (100, 5)])
def test_a_shadow_is_not_blacked_out_by_the_sender(shade, blur):
    """Its edges fade."""
    assert list_black_outs((168, 226, 300, 250), shade, blur) == []


@pytest.mark.parametrize(("shade", "blur"), [(0, 0), (30, 1), (130, 0.5)])
def test_a_bar_is_blacked_out_by_the_sender(shade, blur):
    """It may be grey, and as blurred as print that can still be read."""
    assert list_black_outs((162, 230, 300, 245), shade, blur)
