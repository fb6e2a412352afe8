"""Text recognition reads a row of dots as letters, which must not be taken for part of a name."""

import io
import json

import pytest
from PIL import Image, ImageDraw, ImageFont
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from services.redaction.proof.recognition import ocr
from services.redaction.proof.verify import verify_files

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(ocr.available() is None, reason="no OCR engine on this machine"),
]

# Text recognition makes "teens" and "eens" of these dots.
REGISTER = json.dumps({"entries": [{"kind": "person", "names": ["Steens", "Okafor"]}]})


def make_contents(pictured: str) -> bytes:
    """Return a page of contents, with a picture of some letters just before one row of dots."""
    picture = Image.new("L", (150, 52), 255)
    ImageDraw.Draw(picture).text((4, 2), pictured, font=ImageFont.load_default(44))
    page = Canvas(out := io.BytesIO(), pagesize=(595, 200), invariant=1)
    page.drawImage(ImageReader(picture), 163, 97, 37, 13)
    page.setFont("Times-Roman", 11.5)
    for row, heading in enumerate(("Why it was held", "How it was done", "The child", "Next")):
        page.drawString(70, 140 - 20 * row, heading)
        page.drawString(200, 140 - 20 * row, ". " * 53 + str(row + 2))
    page.save()
    return out.getvalue()


@pytest.mark.parametrize(("pictured", "entries"), [("", set()), ("kafor", {"fragment"})])
def test_a_row_of_dots_is_no_fragment_and_hides_none(pictured, entries):
    """What is left of a name is still found right beside the dots."""
    report = verify_files(REGISTER, [("1.pdf", make_contents(pictured))], quote=True)
    assert {finding.reason for finding in report.findings} == entries
    assert {word for finding in report.findings for word in finding.words} <= {pictured}
