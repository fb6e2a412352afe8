"""A checklist whose boxes are drawn in each of the ways that forms draw them."""

import io
from collections.abc import Callable

import pypdfium2
from PIL import Image, ImageDraw
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

SIDE, ROW = 12, 16.5  # points
QUESTIONS = [
    ("Child seen", True),
    ("Child spoken to alone", True),
    ("Home visited", True),
    ("Bedroom seen", False),
    ("Medical help sought", False),
]
"""Each question, and whether its answer is yes."""
STROKES = {
    "cross": [[(0.0, 0.0), (1.0, 1.0)], [(0.0, 1.0), (1.0, 0.0)]],
    "tick": [[(0.2, 0.5), (0.4, 0.2), (0.85, 0.85)]],
    "empty": [],
}
"""The lines of each mark, in parts of a box from its lower left corner."""

DrawBox = Callable[[Canvas, float, float, str], None]


def draw_paths(page: Canvas, x: float, y: float, mark: str) -> None:
    """Draw a box and its mark as lines."""
    page.rect(x, y, SIDE, SIDE)
    for stroke in STROKES[mark]:
        path = page.beginPath()
        path.moveTo(x + SIDE * stroke[0][0], y + SIDE * stroke[0][1])
        for across, up in stroke[1:]:
            path.lineTo(x + SIDE * across, y + SIDE * up)
        page.drawPath(path)


def draw_picture(page: Canvas, x: float, y: float, mark: str) -> None:
    """Draw a box and its mark as one small picture."""
    page.drawImage(_paint(mark, is_framed=True), x, y, SIDE, SIDE)


def draw_picture_in_frame(page: Canvas, x: float, y: float, mark: str) -> None:
    """Draw a box as lines, and its mark as a small picture."""
    if STROKES[mark]:
        page.drawImage(_paint(mark, is_framed=False), x + 1, y + 1, SIDE - 2, SIDE - 2)
    page.rect(x, y, SIDE, SIDE)


def draw_glyph_in_frame(page: Canvas, x: float, y: float, mark: str) -> None:
    """Draw a box as lines, and its mark as a sign of ZapfDingbats."""
    page.rect(x, y, SIDE, SIDE)
    page.setFont("ZapfDingbats", 10)
    page.drawString(x + 2, y + 2, {"cross": "\u2717", "tick": "\u2713", "empty": ""}[mark])
    page.setFont("Helvetica", 10)


def _paint(mark: str, *, is_framed: bool) -> ImageReader:
    picture = Image.new("L", (48, 48), 255)
    pen = ImageDraw.Draw(picture)
    if is_framed:
        pen.rectangle((0, 0, 47, 47), outline=0, width=3)
    for stroke in STROKES[mark]:
        pen.line([(47 * across, 47 * (1 - up)) for across, up in stroke], 0, 4)
    return ImageReader(picture)


def make_checklist(draw_box: DrawBox, mark: str, *, is_ruled: bool = True) -> bytes:
    """Return a typed page with two close columns of boxes, each in a cell that barely holds it."""
    out = io.BytesIO()
    page = Canvas(out, pagesize=(300, 200))
    page.setLineWidth(0.7)
    page.setFont("Helvetica", 10)
    page.drawString(30, 150, "Question")
    page.drawString(182, 150, "Yes")
    page.drawString(205, 150, "No")
    for row, (question, is_yes) in enumerate(QUESTIONS):
        y = 128 - row * ROW
        page.drawString(30, y + 4, question)
        for left, is_chosen in ((180, is_yes), (201, not is_yes)):
            draw_box(page, left + 4, y + 3, mark if is_chosen else "empty")
        for left, width in ((25, 155), (180, 21), (201, 21)) if is_ruled else ():
            page.rect(left, y, width, ROW)
    page.save()
    return out.getvalue()


def scan_page(pdf: bytes) -> bytes:
    """Return the first page as a grey PNG of 200 dots to the inch."""
    document, out = pypdfium2.PdfDocument(pdf), io.BytesIO()
    document[0].render(200 / 72, grayscale=True).to_pil().save(out, "PNG", dpi=(200, 200))
    document.close()
    return out.getvalue()
