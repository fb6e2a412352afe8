"""Bar codes and square codes that a typed page draws with a font."""

import io
from collections.abc import Callable

import pytest
import segno
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.reading.model import SpotKind

SAID = "The plan was not shared with the school."


def make_page(draw: Callable[[Canvas], None]) -> bytes:
    """A PDF of one sentence, with something below it."""
    page = Canvas(out := io.BytesIO(), pagesize=(595, 842))
    page.drawString(60, 700, SAID)
    draw(page)
    page.save()
    return out.getvalue()


def type_square_code(page: Canvas) -> None:
    """A black square for each dark cell."""
    page.setFont("ZapfDingbats", 2.9)
    for y, row in enumerate(segno.make_qr("9990000018").matrix):
        for x in (x for x, dark in enumerate(row) if dark):
            page.drawString(400 + 2 * x, 200 - 2 * y, "■")


def type_bar_code(page: Canvas) -> None:
    """Upright bars of three widths."""
    page.setFont("ZapfDingbats", 16)
    page.scale(0.5, 1)
    page.drawString(800, 200, "❙❚❘❙❚❙❘❚❚❙❘❙❚❘❚❙❙❚❘❙❚❚❘❙")


@pytest.mark.parametrize("draw", [type_square_code, type_bar_code])
def test_a_code_that_is_typed_in_blocks_is_a_region(read, draw):
    """Its signs are not in the text either, from which a copy would set them again."""
    reading = read(make_page(draw)).reading
    assert [spot.kind for spot in reading.spots] == [SpotKind.CODE]
    assert reading.text == SAID


def test_a_row_of_one_block_is_no_code(read):
    """Senders type such a row in place of what they leave out."""
    reading = read(make_page(lambda page: page.drawString(60, 680, "■" * 20))).reading
    assert not reading.spots
    assert "■" * 20 in reading.text
