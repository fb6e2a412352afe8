"""Pages with boxes, rings, highlights and fills on chosen words, drawn in the ways programs do."""

import io
import math
from collections.abc import Sequence

import pikepdf
import pypdfium2
from PIL import Image
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

Box = tuple[float, float, float, float]
MarkedLine = tuple[str, str, str, str]
"""The words before a mark, under it and after it, and how it is made."""

_FILLS = {
    "black": (0, 0, 0), "grey": (0.6, 0.6, 0.6), "white": (1, 1, 1), "red": (0.9, 0.1, 0.1),
    "yellow": (1, 1, 0), "green": (0.4, 1, 0.4), "pink": (1, 0.6, 0.8), "blue": (0.3, 1, 1),
    "silver": (0.75, 0.75, 0.75),
}  # fmt: skip


def make_marked_pdf(lines: Sequence[MarkedLine], size: float = 11, pitch: float = 30) -> bytes:
    """One page. The words of a mark that is called "empty ..." are not in the file."""
    out, notes = io.BytesIO(), []
    page = Canvas(out, pagesize=(595, 842), invariant=True)
    page.setFont("Helvetica", size)
    for at, (before, under, after, how) in enumerate(lines):
        y, gap = 690 - at * pitch, size * (1.4 if "ring" in how or "Circle" in how else 0.35)
        left = 60 + (page.stringWidth(before) + gap if before else 0)
        right = left + page.stringWidth(under)
        box = (left - 1, y - 0.3 * size, right + 1, y + 0.9 * size)
        if how in _FILLS:
            _draw(page, how, box)
        for x, text in (
            (60, before),
            (left, "" if "empty" in how else under),
            (right + gap, after),
        ):
            page.drawString(x, y, text)
        if how.startswith("/"):
            notes.append(_make_annotation(how, box))
        elif how and how not in _FILLS:
            _draw(page, how.split()[-1], box)
    page.save()
    with pikepdf.open(io.BytesIO(out.getvalue())) as pdf:
        pdf.pages[0].Annots = [pdf.make_indirect(note) for note in notes]
        pdf.save(out := io.BytesIO())
    return out.getvalue()


def scan_pdf(data: bytes, tilt: float = 0.0, kind: str = "JPEG") -> bytes:
    """The first page as a colour scanner gives it."""
    image = pypdfium2.PdfDocument(data)[0].render(scale=200 / 72).to_pil().convert("RGB")
    image = image.rotate(tilt, Image.Resampling.BICUBIC, fillcolor="white")
    image.point(lambda shade: 20 + shade * 0.89).save(out := io.BytesIO(), kind, dpi=(200, 200))
    return out.getvalue()


def _draw(page: Canvas, how: str, box: Box) -> None:
    x0, y0, x1, y1 = box
    wide, high, middle = x1 - x0, y1 - y0, (y0 + y1) / 2
    page.saveState()
    match how:
        case "ring":
            page.ellipse(x0 - 7, y0 - 4, x1 + 7, y1 + 4)
        case "pen-ring" | "scrawled-ring":
            path, wobble = page.beginPath(), 0.04 if how == "pen-ring" else 0.6
            for step in range(68 if how == "pen-ring" else 200):
                far = 1 - wobble * abs(math.sin(step / 7))
                x = x0 + wide / 2 + far * (wide / 2 + 7) * math.cos(step / 10)
                y = middle + far * (high / 2 + 3) * math.sin(step / 10 + 0.12)
                (path.lineTo if step else path.moveTo)(x, y)
            page.setStrokeColorRGB(0.1, 0.1, 0.6)
            page.drawPath(path)
        case "frame":
            page.rect(x0 - 1, y0, wide + 2, high)
        case "image":
            page.drawImage(ImageReader(Image.new("L", (8, 8))), x0, y0, wide, high)
        case "marker":
            page.setLineWidth(high)
            page.setLineCap(1)
            page.line(x0 + high / 2, middle - 0.7, x1 - high / 2, middle + 0.7)
        case "arrow":
            page.lines([(x, y, x1, middle) for x, y in ((x0, middle), (x1 - 9, y0), (x1 - 9, y1))])
        case _:
            page.setFillColorRGB(*_FILLS.get(how, (0, 0, 0)), 0.6 if how == "translucent" else 1)
            page.rect(x0, y0, wide, high, stroke=0, fill=1)
    page.restoreState()


def _make_annotation(how: str, box: Box) -> pikepdf.Dictionary:
    kind, _, colour = how.partition(" ")
    x0, y0, x1, y1 = box
    note = pikepdf.Dictionary(Subtype=pikepdf.Name(kind), Rect=box, C=_FILLS[colour or "red"], F=4)
    match kind:
        case "/Highlight" | "/Redact":
            note.QuadPoints = [x0, y1, x1, y1, x0, y0, x1, y0]
        case "/Square":
            note.IC = note.C
        case "/Circle":
            note.Rect = [x0 - 7, y0 - 4, x1 + 7, y1 + 4]
        case "/Ink":
            note.InkList = [[x0, (y0 + y1) / 2, x1, (y0 + y1) / 2]]
            note.BS = pikepdf.Dictionary(W=y1 - y0)
        case "/Text":
            note.Contents = "This visit never took place"
    return note
