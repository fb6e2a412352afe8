"""Typed PDFs, read and parted in the real sandbox, and their copies as type."""

import io
import re
from dataclasses import dataclass, replace

import pikepdf
import pypdfium2
from PIL import Image
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import EditionKind, Reading
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.engine.copies import pipeline
from services.redaction.engine.proving.grounds import Grounds
from services.redaction.readers.host.client import read_document, render_pages
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX

SIZE = (420, 240)
PLAIN = "Nothing else happened on that day and nobody came to the house."
NAME = "Wilhelmina"
REVIEWER = Audience.parse("REVIEWER")


def type_pages(*drawings) -> bytes:
    """Return a PDF with a page for each drawing, which has two plain lines at its foot."""
    out = io.BytesIO()
    page = Canvas(out, pagesize=SIZE, invariant=1)
    for draw in drawings:
        page.setFont("Helvetica", 11)
        page.drawString(40, 34, PLAIN)
        page.drawString(40, 20, PLAIN)
        draw(page)
        page.showPage()
    page.save()
    return out.getvalue()


@dataclass
class Source:
    """A PDF with its reading and grounds."""

    content: bytes
    reading: Reading
    grounds: Grounds

    @classmethod
    def read(cls, content: bytes, *, ocr: bool = False) -> Source:
        """Read a PDF for a page edition. One with pictures needs text recognition."""
        reading = read_document(SANDBOX, BytesSource(content), ocr=ocr).reading
        reading = replace(reading, edition=EditionKind.PAGE)
        grounds = Grounds.draw(SANDBOX, BytesSource(content), reading, pipeline.DPI)
        return cls(content, reading, grounds)

    def want(self, name: str = NAME, label: str = "Child A", **more) -> pipeline.Wanted:
        """Return the reviewer's copy, in which one name is hidden."""
        register = Register("", (Entry(label, EntryKind.PERSON, names=(name,)),))
        spans = [
            Span(*found.span(), Category.PERSON, label, Reason.DIRECT_ID, "register", 1.0, label)
            for found in re.finditer(r"\s".join(map(re.escape, name.split(" "))), self.reading.text)
        ]
        return pipeline.Wanted(REVIEWER, register, spans, "Document 1", **more)

    def build(self, wanted=None, witness=None, cache=None) -> bytes:
        """Return a copy."""
        return pipeline.build(
            self.reading,
            wanted or self.want(),
            Labeller(),
            lambda: render_pages(SANDBOX, BytesSource(self.content), pipeline.DPI),
            witness,
            built=cache,
            grounds=self.grounds,
        )


def list_ways(copy: bytes) -> list[str]:
    """Return for each page whether it is set as type or painted."""
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        return ["type" if len(page.Resources.Font) > 1 else "painted" for page in pdf.pages]


def extract_ground(copy: bytes, number: int = 0) -> Image.Image:
    """Return the picture of a page, as anybody can take it out of the file."""
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        return pikepdf.PdfImage(pdf.pages[number].Resources.XObject.I).as_pil_image().convert("RGB")


def extract_strings(copy: bytes, number: int = 0) -> str:
    """Return a page's strings one after the other, without any space that a reader would guess."""
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        shown = pikepdf.parse_content_stream(pdf.pages[number], "Tj")
        return "".join(bytes(operands[0]).decode("utf-16-be") for operands, _ in shown)


def draw(pdf: bytes, scale: float = 2) -> Image.Image:
    """Return the first page as a viewer shows it."""
    return pypdfium2.PdfDocument(pdf)[0].render(scale=scale).to_pil().convert("RGB")


def locate(pdf: bytes, words: str) -> tuple[float, float, float, float]:
    """Return the box of some words on the first page, in points from the top left."""
    page = pypdfium2.PdfDocument(pdf)[0]
    text = page.get_textpage()
    start, count = text.search(words, match_case=True).get_next()
    left, bottom, _, top = text.get_charbox(start, loose=True)
    right = text.get_charbox(start + count - 1, loose=True)[2]
    return left, page.get_height() - top, right, page.get_height() - bottom
