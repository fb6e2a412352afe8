"""Lines and drawn sheets for the reader of scans."""

import io
import math
import random

from PIL import Image, ImageDraw, ImageFont
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import SpotKind
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.recognition.regions.unread_regions import find_spots

LINES = [
    "Amelia Okafor came to school late again on Monday without breakfast.",
    "Her teacher spoke with the health visitor, who knew the family well.",
    "Nobody answered the door when they called together before lunch.",
    "A neighbour thought that mother had taken extra shifts every night.",
    "The manager asked for another visit and quickly wrote to the surgery.",
]
A4 = (595, 842)
FONT = ImageFont.load_default(size=12)


class Sheet:
    """A page under construction, one pixel to the point, and the words that were read on it."""

    def __init__(self, paper: str = "white") -> None:
        self.image = Image.new("RGB", A4, paper)
        self.pen = ImageDraw.Draw(self.image)
        self.words: list[RawWord] = []

    def type(self, x: float, y: float, text: str, *, sure: float = 95.0) -> None:
        """Print words that are read."""
        for word in text.split():
            x0, y0, x1, y1 = self.pen.textbbox((x, y), word, font=FONT)
            self.pen.text((x, y), word, fill="black", font=FONT)
            self.words.append(RawWord(word, x0, y0, x1, y1, 12, sure=sure))
            x = x1 + 4

    def scrawl(self, x: float, y: float, width: float = 120, *, height: float = 14) -> None:
        """Write by hand: one line that swings up and down."""
        chance = random.Random(7)
        places = [
            (x + at, y + math.sin(at / 3) * height * chance.uniform(0.3, 1))
            for at in range(0, int(width), 2)
        ]
        self.pen.line(places, fill="navy", width=2)

    def photograph(self, box: tuple[int, int, int, int], *, face: bool = False) -> None:
        """Many shades of green, perhaps with a head in them."""
        chance = random.Random(3)
        for x in range(box[0], box[2], 3):
            for y in range(box[1], box[3], 3):
                shade = 80 + (x + y) % 90 + chance.randrange(20)
                self.pen.rectangle((x, y, x + 2, y + 2), fill=(40, shade, 60))
        if face:
            middle = (box[0] + box[2]) / 2, (box[1] + box[3]) / 2
            oval = (middle[0] - 25, middle[1] - 35, middle[0] + 25, middle[1] + 35)
            self.pen.ellipse(oval, fill=(224, 172, 135))

    def kinds(self, images=()) -> list[SpotKind]:
        """What is offered."""
        return [kind for _, kind in find_spots(self.image, self.words, images)]


def draw_framed(face: str, text: str = "A note of the visit.", left: int = 100) -> bytes:
    """A typed page with a photograph in which one pixel has the colour ``face``."""
    out, sheet = io.BytesIO(), Sheet()
    sheet.photograph((0, 0, 120, 120))
    sheet.pen.point((60, 60), fill=face)
    page = canvas.Canvas(out, pagesize=A4)
    page.drawString(60, 700, text)
    page.drawImage(ImageReader(sheet.image.crop((0, 0, 120, 120))), left, 300, 120, 120)
    page.save()
    return out.getvalue()
