"""Pictures of printed words, for the verifier to read."""

import io
import os

import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFont
from reportlab.pdfgen import canvas

from services.redaction.proof.pages.evidence import Seen
from services.redaction.proof.recognition import ocr

_LINE = "The panel heard that the plan was not shared with the school in good time"
_SIZE = (900, 760)


def engine() -> str:
    """The engine's path, or the test is skipped."""
    path = ocr.available()
    if path is None:
        assert "CI" not in os.environ, "the OCR engine must be present here"
        pytest.skip("no OCR engine on this machine")
    return path


def typed(*pages: str, draw=None) -> bytes:
    """A born-digital PDF of pages of one line, with something drawn on the first."""
    made = io.BytesIO()
    drawing = canvas.Canvas(made, pagesize=(400, 200), invariant=1)
    for number, text in enumerate(pages):
        drawing.setFont("Helvetica", 14)
        drawing.drawString(30, 120, text)
        if draw is not None and number == 0:
            draw(drawing)
        drawing.showPage()
    drawing.save()
    return made.getvalue()


def printed(lines: int, apart: int = 34) -> tuple[Image.Image, list[Seen]]:
    """A page of level print, and its words."""
    page, words = Image.new("L", _SIZE, 255), []
    pen, font = ImageDraw.Draw(page), ImageFont.load_default(22)
    for line in range(lines):
        at = (90.0, 40 + apart * line)
        for word in _LINE.split():
            pen.text(at, word, fill=0, font=font)
            words.append(Seen(word, *pen.textbbox(at, word, font=font), line))
            at = (at[0] + font.getlength(f"{word} "), at[1])
    return page, words


def stamped(page: Image.Image, text: str, at, size: int, degrees: int, shade=0) -> Image.Image:
    """The page with turned writing around a point; print stays on top of it."""
    ink = Image.new("L", _SIZE)
    ImageDraw.Draw(ink).text(at, text, 255 - shade, ImageFont.load_default(size), anchor="mm")
    turned = ink.rotate(degrees, Image.Resampling.BICUBIC, center=at)
    return ImageChops.darker(page, ImageChops.invert(turned))
