"""Copies of the partnership's own papers."""

import re
from functools import cache
from io import BytesIO

import pikepdf
import pypdfium2

from services.redaction.domain.papers.publications import Opening, Paper, Publisher
from services.redaction.domain.spans import Replacement
from services.redaction.editions.papers.paper_edition import Pictures, build_paper
from services.redaction.readers.host.client import read_document
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders import word_report

NAME = "Wharfe Safeguarding Children Partnership"
PAPER = Paper(Opening.COVER, "Review report", Publisher(NAME), "Written by us", "May 2027")
LABELS = {"Tilly(?: Doyle)?": "[Child A]", "Carys Doyle": "[Mother]", "Marek Novak": "[Father]"}
REPORT = word_report.build_report(paragraphs=1, pictures=False)


@cache
def read(file=REPORT, hint="paper"):
    """What the sandbox reads."""
    return read_document(SANDBOX, BytesSource(file), ocr=False, hint=hint).reading


def build(reading, *withheld, paper=PAPER):
    """The paper with the family's labels, and without the passages between these words."""
    text = reading.text
    gone = [
        Replacement(
            text.index(first), text.index(last, text.index(first)) + len(last), "[Withheld]"
        )
        for first, last in withheld
    ]
    labels = [
        Replacement(*found.span(), label)
        for name, label in LABELS.items()
        for found in re.finditer(name, text)
        if not any(one.start <= found.start() < one.end for one in gone)
    ]
    written = sorted([*gone, *labels])
    return build_paper(reading, written, paper, names=set(LABELS.values()), pictures=Pictures())


def list_pages(pdf):
    """The words of each page, on one line."""
    pages = pypdfium2.PdfDocument(pdf)
    return [" ".join(page.get_textpage().get_text_range().split()) for page in pages]


def list_tags(pdf):
    """Each tag with its alt text."""
    with pikepdf.open(BytesIO(pdf)) as file:
        things = (one for one in file.objects if isinstance(one, pikepdf.Dictionary))
        tags = (one for one in things if one.get("/Type") == "/StructElem")
        return [(str(one.S)[1:], str(one.get("/Alt", ""))) for one in tags]


def save(word):
    """The bytes of a Word file."""
    word.save(made := BytesIO())
    return made.getvalue()
