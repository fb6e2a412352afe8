"""On a scan, a portrait and a signature are offered, and the words beside them are not."""

import io
import math

import numpy as np
import pytest
from PIL import Image, ImageDraw, ImageFont

from services.redaction.readers.host.client import read_document
from shared.pdf.fonts import FONT_FILES
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX

pytestmark = pytest.mark.slow

LINES = (
    "Contact rota for the autumn term",
    "Supervised visit at the family centre",
    "Telephone call before her bedtime",
    "Swimming with the support worker",
    "Tea with the family and back before seven",
)


def read_sheet(*, photographed, portrait=0, signed=False, has_note=False):
    """The reading of a sheet of 500 by 360 points, with two shaded rows."""
    page = Image.new("RGB", (1500, 1080), "#181818" if photographed else "white")
    page.paste("white", (120, 100, 1380, 980))
    pen, font = ImageDraw.Draw(page), ImageFont.truetype(FONT_FILES / "faces/arimo-regular.ttf", 36)
    for at, words in enumerate(LINES):
        pen.rectangle((180, 160 + at * 110, 1000, 270 + at * 110), "#9dc3e6" if at % 2 else None, 0)
        pen.text((200, 190 + at * 110), words, 0, font)
    if portrait:
        shades = np.random.default_rng(1).integers(10, 220, (7, 7), np.uint8)
        page.paste(Image.fromarray(shades).resize((3 * portrait,) * 2), (1100, 300))
    if has_note:
        page.paste("yellow", (20, 400, 90, 470))
    if signed:
        pen.line(
            [(500 + t + 20 * math.cos(t / 5), 840 + 28 * math.sin(t / 5.5)) for t in range(300)],
            0,
            4,
        )
    light = np.linspace(0.75, 0.35, 1500)[:, None] if photographed else 1
    out = io.BytesIO()
    Image.fromarray((np.asarray(page) * light).astype(np.uint8)).save(out, "PNG", dpi=(216, 216))
    return read_document(SANDBOX, BytesSource(out.getvalue()), ocr=True).reading


def is_offered(reading, x, y):
    """Whether a region holds a pixel of the sheet."""
    [page] = reading.pages
    if page.sheet:
        x, y = (x - 120) * page.width / 1260, (y - 100) * page.height / 880
    else:
        x, y = x * page.width / 1500, y * page.width / 1500
    return any(one.x0 <= x <= one.x1 and one.y0 <= y <= one.y1 for one in reading.spots)


@pytest.mark.parametrize("has_note", [False, True])
def test_a_dim_photograph_of_a_table_is_neither_a_picture_nor_blacked_out(has_note):
    """Its shaded rows are as dark as ink is elsewhere. With a note beside it, it is not cut out."""
    reading = read_sheet(photographed=True, has_note=has_note)
    assert (reading.pages[0].sheet is None) == has_note
    assert all(one in reading.text for one in LINES)
    assert not reading.blacked_out
    assert "[" not in reading.text
    sheet = ((x, y) for x in range(180, 1300, 20) for y in range(160, 900, 20))
    assert not any(is_offered(reading, *at) for at in sheet)


@pytest.mark.parametrize("photographed", [False, True])
@pytest.mark.parametrize("side", [20, 60])
def test_a_portrait_and_a_signature_are_offered(photographed, side):
    """The portrait may be as small as a box to tick."""
    reading = read_sheet(photographed=photographed, portrait=side, signed=True)
    assert is_offered(reading, 1100 + 1.5 * side, 300 + 1.5 * side)
    assert is_offered(reading, 650, 840)
    assert not is_offered(reading, 400, 320)
