"""Typed pages, and their copies as pixels."""

import io

import pypdfium2
from PIL import Image
from reportlab.pdfbase.pdfmetrics import stringWidth
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import PageSource
from services.redaction.editions.pages.drawing import chips as room
from services.redaction.editions.pages.page_edition import build_page_edition
from tests.builders.editions.making import read_pdf, render, replace_all

NAMES = [
    "Amelia Okafor", "Jo Li", "Wilhelmina Featherstonehaugh", "Ann Gray", "Max Mo", "Ivy Iyer",
    "Christopher Montgomery-Smythe", "Ed Fox", "Siobhan Gallagher", "Gjpqy Jyqg", "Ella Hill",
    "Bartholomew Cholmondeley", "Al Ng", "William Wordsworth", "Illi Lilli", "Mwmwm Wmwmw",
    "Tim Tam", "Alexandra Papadopoulou", "Kim", "Zoe Quartermaine",
]  # fmt: skip
A4 = (595.0, 842.0)


def counted(monkeypatch) -> list[int]:
    """How many pictures each run of the typesetter was asked for, as it goes on."""
    asked: list[int] = []
    real = room.typeset_picture

    def typeset(template, content, dpi):
        made, boxes = real(template, content, dpi)
        asked.append(len(boxes))
        return made, boxes

    monkeypatch.setattr(room, "typeset_picture", typeset)
    return asked


def centred(text: str) -> float:
    """Where a centred line starts."""
    return 297.5 - stringWidth(text, "Helvetica", 11) / 2


def right(text: str) -> float:
    """Where a line set to the right starts."""
    return 545 - stringWidth(text, "Helvetica", 11)


def justified(y: float, words: list[str]) -> list[tuple[float, float, str]]:
    """Words spread from 50 to 545 points, as a justified paragraph has them."""
    free = 495 - sum(stringWidth(w, "Helvetica", 11) for w in words)
    placed, x = [], 50.0
    for word in words:
        placed.append((x, y, word))
        x += stringWidth(word, "Helvetica", 11) + free / (len(words) - 1)
    return placed


def page_about(name: str) -> list[tuple[float, float, str]]:
    """A page that mentions a name in every kind of line."""
    plain = "Nothing else happened on that day and nobody came to the house."
    return [
        (centred(f"Report on {name}"), 60, f"Report on {name}"),
        (right(f"Ref {name}"), 80, f"Ref {name}"),
        (50, 100, f"On Monday {name} came to school with a bag and"),
        (50, 114, f"{name}, aged 5, was quiet. Staff saw {name}'s shoes."),
        (50, 128, plain),
        *justified(142, ["Later", *name.split(), "went", "home", "with", "an", "aunt"]),
        (50, 156, plain),
        (50, 180, "Name:"), (180, 180, name), (400, 180, "Seen: yes"),
        (50, 194, "Date:"), (180, 194, "4 May"), (400, 194, "Seen: no"),
    ]  # fmt: skip


def edition(pdf: bytes, labels, *, dpi=100, source=PageSource.TEXT, **options) -> bytes:
    """The page edition of a PDF with values replaced."""
    reading, out = read_pdf(pdf, source), io.BytesIO()
    replacements = replace_all(reading.text, labels)
    build_page_edition(reading, replacements, render(pdf, dpi), out, title="Document 3", **options)
    return out.getvalue()


def pixels(pdf: bytes, dpi: float = 100) -> Image.Image:
    """The first page of a PDF in grey."""
    return pypdfium2.PdfDocument(pdf)[0].render(scale=dpi / 72).to_pil().convert("L")


def table_pdf(name: str, *, underlined: bool = False) -> bytes:
    """A ruled table with a name in two of its cells, and a line about the name below it."""
    made = io.BytesIO()
    drawing = canvas.Canvas(made, pagesize=A4, invariant=1)
    columns = [50, 110, 150, 330, 400]
    rows = [("Date", "By", "Event", "Where"), ("1 May", "SW", "Quiet at school", "Home")] * 3
    rows += [("2 May", "SW", f"{name} was seen at school", name)] * 3
    drawing.setFont("Helvetica", 9)
    for at, row in enumerate(rows):
        for x, text in zip(columns, row, strict=False):
            drawing.drawString(x + 3, 842 - (112 + 16 * at), text)
    for at in range(len(rows) + 1):
        drawing.line(50, 742 - 16 * at, 400, 742 - 16 * at)
    for x in columns:
        drawing.line(x, 742, x, 742 - 16 * len(rows))
    drawing.drawString(50, 400, f"Mother of {name}")
    if underlined:
        drawing.line(50, 398, 50 + stringWidth(f"Mother of {name}", "Helvetica", 9), 398)
    drawing.showPage()
    drawing.save()
    return made.getvalue()


def draw_page(draw, font="Helvetica"):
    """A page 200 points high with an untouched line at its foot, and whatever is drawn."""
    out = io.BytesIO()
    page = canvas.Canvas(out, pagesize=(595, 200), invariant=1)
    page.setFont(font, 11)
    page.drawString(50, 20, "Nothing else happened on that day and nobody came to the house.")
    draw(page)
    page.save()
    return out.getvalue()
