"""A made scan, the verifier's reading of it, and a builder that does what a test tells it."""

import hashlib
import io
import json
import zlib
from dataclasses import dataclass, field, replace

import numpy as np
from PIL import Image, ImageDraw, ImageFont

from services.redaction.editions.faces import find_plain_face
from services.redaction.editions.pages.drawing.chips import ChipKey, Chips
from services.redaction.editions.pdfs.writer import PagePdf, Placed
from services.redaction.proof import verify_files
from services.redaction.proof.pages.evidence import Changes, Evidence, SourcePage
from services.redaction.proof.recognition.morphology import Box
from services.redaction.proof.recognition.placed_words import PageReading, Word
from services.redaction.proof.report import Report
from shared.pdf.fonts import FONT_FILES

DPI = 150
SIZE = (900, 260)
ENTRY = {
    "label": "Child A",
    "kind": "person",
    "names": ["Amelia Okafor"],
    "phones": ["0113 496 0123"],
}
REGISTER = json.dumps({"entries": [ENTRY]})
FONT = ImageFont.truetype(FONT_FILES / "faces/tinos-regular.ttf", 28)
LINES = (
    "The meeting began with a summary of the events of that winter",
    "and the family told Okafor that they would move house soon.",
    "Nobody had rung 0113 496 0123 to ask for a chronology.",
    "A health visitor described what the home was like in spring.",
)


def scan(lines=LINES, paper: int | tuple[int, ...] = 232) -> tuple[Image.Image, list[Word]]:
    """Lines of print on grainy paper, and their words."""
    page, words = Image.new("L" if isinstance(paper, int) else "RGB", SIZE, paper), []
    pen, font = ImageDraw.Draw(page), FONT
    for line, text in enumerate(lines):
        at = (40.0, 30 + 50 * line)
        for word in text.split():
            pen.text(at, word, fill="#191919", font=font)
            words.append(Word(word, tuple(map(round, pen.textbbox(at, word, font=font))), line))
            at = (at[0] + font.getlength(f"{word} "), at[1])
    grain = np.random.default_rng(1).normal(0, 2, np.shape(page))
    return Image.fromarray((np.asarray(page) + grain).clip(0, 255).astype(np.uint8)), words


@dataclass
class Builder:
    """Changes a copy of a scan, and claims each change."""

    source: Image.Image
    words: list[Word]
    changes: Changes = field(default_factory=Changes)

    def __post_init__(self) -> None:
        self.page = self.source.copy()

    def find(self, *texts: str) -> Box:
        """The box round some words, two pixels wider."""
        x0, y0, x1, y1 = zip(*(one.box for one in self.words if one.text in texts), strict=True)
        return min(x0) - 2, min(y0) - 2, max(x1) + 2, max(y1) + 2

    def claim(self, **more) -> None:
        """Add to the claims."""
        added = {key: (*getattr(self.changes, key), one) for key, one in more.items()}
        self.changes = replace(self.changes, **added)

    def cover(self, box: Box, shade: int = 218, opacity: float = 1.0) -> None:
        """Paint a box."""
        under = self.page.crop(box)
        paint = Image.new("L", under.size, shade).convert(under.mode)
        self.page.paste(Image.blend(under, paint, opacity), box)
        self.claim(covers=box, shades=shade)

    def move(self, box: Box, across: int, down: int = 0) -> None:
        """Put some of the source elsewhere."""
        to = (box[0] + across, box[1] + down, box[2] + across, box[3] + down)
        self.page.paste(self.source.crop(box), to)
        self.claim(moves=(box, to))

    def write(self, text: str, left: int, top: int, said: str = "", size: float = 8.0) -> None:
        """Set a label as editions do, and claim that it says the same or something else."""
        key = ChipKey(text, label=True, size=size, face=find_plain_face())
        chip = Chips(DPI).draw([key])[key]
        chip.lay_on(self.page, left, top)
        self.claim(written=((left, top, left + chip.width, top + chip.height), said or f"[{text}]"))

    def prove(self, alter=lambda data: data, **page) -> Report:
        """The verifier's answer; ``page`` changes what it is told, ``alter`` the file."""
        out, packed = io.BytesIO(), zlib.compress(self.source.tobytes(), 1)
        file = PagePdf(out, title="Document 1")
        file.page(*(side * 72 / DPI for side in SIZE), self.page, [[Placed("The", 9, 9, 30, 20)]])
        file.finish()
        read = PageReading("tesseract", hashlib.sha256(packed).hexdigest(), SIZE, tuple(self.words))
        known = SourcePage(*SIZE, (), 0, len(packed), self.source.mode != "L", read.dump())
        evidence = Evidence({1: replace(known, **page)}, packed, {1: self.changes})
        return verify_files(REGISTER, [("1.pdf", alter(out.getvalue()))], evidence={0: evidence})
