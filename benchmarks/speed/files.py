"""Files to measure on, written by a process of their own: what makes them takes memory."""

import io
import zipfile
from collections.abc import Callable, Iterator
from datetime import date, timedelta
from email.message import EmailMessage
from itertools import chain
from pathlib import Path
from random import Random

import docx
import openpyxl
import pypdfium2
from reportlab.lib.pagesizes import A4
from reportlab.pdfgen.canvas import Canvas

from benchmarks.speed.material import SEED, lines, notes, register
from services.redaction.domain.register.entries import dump_register

_PAGE_LINES = 46


def pdf(pages: int, seed: int = SEED, opening: tuple[str, ...] = ()) -> bytes:
    """A born-digital PDF of A4 pages full of text, after the lines ``opening``."""
    return _typeset(pages, chain(opening, lines(seed)))


def _typeset(pages: int, source: Iterator[str]) -> bytes:
    out = io.BytesIO()
    canvas = Canvas(out, pagesize=A4)
    for _ in range(pages):
        canvas.setFont("Helvetica", 10)
        for row in range(_PAGE_LINES):
            printable = next(source).encode("cp1252", "ignore").decode("cp1252")
            canvas.drawString(50, 790 - row * 16, printable)
        canvas.showPage()
    canvas.save()
    return out.getvalue()


def letters(count: int, seed: int = SEED) -> bytes:
    """A ZIP of different two-page PDF letters, each about somebody in the register."""
    out, people = io.BytesIO(), [one for one in register(count + 8).entries if one.names]
    with zipfile.ZipFile(out, "w") as archive:
        for number in range(count):
            head = ("Private and confidential", "", f"About {people[number].names[0]}", "")
            archive.writestr(f"{number}.pdf", _typeset(2, chain(head, lines(seed + number))))
    return out.getvalue()


def workbook(rows: int, seed: int = SEED) -> bytes:
    """An XLSX log of contacts: six columns, with a date, two names and a line of notes."""
    rng, source = Random(f"workbook/{seed}"), lines(seed)
    names = [one.names[0] for one in register(16).entries if one.names]
    said = [line for line in (next(source) for _ in range(80)) if line]
    book = openpyxl.Workbook(write_only=True)
    sheet = book.create_sheet("Contacts")
    sheet.append(("Date", "Name", "Worker", "Contact", "Minutes", "Note"))
    for row in range(rows):
        day = date(2025, 1, 1) + timedelta(days=row * 365 // rows)
        kind = rng.choice(("Home visit", "Telephone", "Meeting", "Letter"))
        sheet.append((day, *rng.sample(names, 2), kind, rng.randint(5, 90), rng.choice(said)))
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def scan(pages: int, seed: int = SEED) -> bytes:
    """The same pages as grey pictures of 200 dots an inch, without any text."""
    document = pypdfium2.PdfDocument(pdf(pages, seed))
    images = [document[at].render(scale=200 / 72).to_pil().convert("L") for at in range(pages)]
    out = io.BytesIO()
    images[0].save(out, "PDF", resolution=200, save_all=True, append_images=images[1:])
    return out.getvalue()


def scans(count: int, seed: int = SEED) -> bytes:
    """A ZIP of different scans of two pages."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for number in range(count):
            archive.writestr(f"{number}.pdf", scan(2, seed + number))
    return out.getvalue()


def word_document(pages: int, seed: int = SEED) -> bytes:
    """A DOCX of about so many pages: headings, paragraphs, and a table on every fifth page."""
    document, source = docx.Document(), lines(seed)
    for page in range(pages):
        document.add_heading(f"Section {page + 1}", level=2)
        for _ in range(8):
            document.add_paragraph(" ".join(next(source) for _ in range(5)))
        if page % 5 == 0:
            table = document.add_table(rows=4, cols=3)
            for cell in (cell for row in table.rows for cell in row.cells):
                cell.text = next(source)
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def mail(attachments: int, seed: int = SEED) -> bytes:
    """An e-mail with text, Word and PDF attachments in turn."""
    message, source = EmailMessage(), lines(seed)
    message["From"], message["To"] = "a.worker@example.org", "b.teacher@example.net"
    message["Subject"], message["Date"] = "Records", "Mon, 02 Mar 2026 09:30:00 +0000"
    message.set_content("\n".join(next(source) for _ in range(40)))
    made: tuple[tuple[Callable[[int], bytes], str, str], ...] = (
        (lambda n: notes(3_000, n)[0].encode(), "text/plain", "txt"),
        (lambda n: word_document(2, n), "application/octet-stream", "docx"),
        (lambda n: pdf(2, n), "application/pdf", "pdf"),
    )
    for number in range(attachments):
        make, main, end = made[number % 3]
        kind, _, sub = main.partition("/")
        message.add_attachment(
            make(number), maintype=kind, subtype=sub, filename=f"record-{number}.{end}"
        )
    return bytes(message)


MAKERS: dict[str, Callable[[int], bytes]] = {
    "pdf": pdf, "scan": scan, "docx": word_document, "eml": mail, "letters": letters,
    "scans": scans, "xlsx": workbook,
    "json": lambda entries: dump_register(register(entries)).encode(),
}  # fmt: skip


def made(kind: str, size: int, file: str) -> dict[str, float]:
    """Write a file of a kind; says how many bytes it has."""
    return {"bytes": float(Path(file).write_bytes(MAKERS[kind](size)))}
