"""The files of the case: the same from a seed, in lots of 200 pages.

Of each lot 20 pages are scanned and 50 repeat others. The text is about one family. A quarter of
its lines are the stock's case notes; the rest are the stock's prose with the words of each sentence
shuffled, because twenty sentences would make every file a near copy of every other.
"""

import io
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from email.message import EmailMessage
from functools import partial
from itertools import cycle, islice
from random import Random
from textwrap import wrap

import docx
import numpy as np
import openpyxl
import pypdfium2
from PIL import Image, ImageDraw, ImageFilter
from reportlab.lib.pagesizes import A4
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from benchmarks.speed.material import SEED, prose
from benchmarks.uk_cases.generate import Teller, cases
from benchmarks.uk_cases.people import cast, register
from benchmarks.uk_cases.stock import more_stock, more_stocks, open_stock
from services.redaction.domain.register.entries import Register

LOT_PAGES = 200
SCAN_DPI = 200
AGENCIES = ("police", "hospital", "school", "housing", "gp", "social-care", "probation", "nursery")
_FAX_BLACK, _FAX_NOISE, _FAX_SPECKS = 165, 18, 0.0002  # two levels, and a share of the dots
_PARAGRAPHS = 8  # on a page
_LINE = 92
_NOTE_STOCKS = 4
_PAGE_LINES = 46
_SHEET_ROWS = 30  # on a page
_MAIL_PARAGRAPHS = 9  # fill one page of the workbench

Page = Sequence[str]
"""The paragraphs of a page."""


@dataclass(frozen=True, slots=True)
class Paper:
    """One upload. ``repeated`` of its ``pages`` stand in an earlier one.

    ``pdf`` is what the floor is measured on: the file itself, or the same text as a typed PDF.
    """

    name: str
    content: bytes
    pages: int
    pdf: bytes
    repeated: int = 0
    scanned: bool = False


class Family:
    """The people of the case, its register, and text about them."""

    def __init__(self, seed: int = SEED) -> None:
        self._stock, self._rng = open_stock(), Random(f"case/{seed}")
        self._people = cast(self._stock, self._rng)
        self._places = {
            kind: self._rng.choice(self._stock["places"][f"own_{kind}s"])
            for kind in ("school", "surgery")
        }
        self.register = register(self._people, self._places, self._rng)
        self._entries = [
            one for kind in self._stock["documents"].values() for one in kind["entries"]
        ]
        said = " ".join(prose(40_000, seed)).replace("\n\n", " ").split(". ")
        self._sentences = [one.split()[1:] for one in said if one[1:].islower()]

    def write_note(self) -> str:
        """One entry of a case file."""
        day = date(2025, 1, 1) + timedelta(days=self._rng.randrange(360))
        teller = Teller(self._stock, self._rng, self._people, self._places, [], day)
        text = "".join(piece.text for piece in teller.pieces(self._rng.choice(self._entries)))
        return " ".join(text.encode("cp1252", "ignore").decode("cp1252").split())

    def write_paragraph(self) -> str:
        """A note and three sentences."""
        chosen = self._rng.choices(self._sentences, k=3)
        shuffled = (" ".join(self._rng.sample(words, len(words))) for words in chosen)
        return " ".join([self.write_note(), *(f"The {words}." for words in shuffled)])

    def write_pages(self, count: int) -> list[Page]:
        """So many pages of paragraphs."""
        return [[self.write_paragraph() for _ in range(_PARAGRAPHS)] for _ in range(count)]


def make_lot(
    family: Family, number: int, *, scans: bool = True, faxes: bool = False
) -> Iterator[Paper]:
    """The files of one lot, each copy after its original; without ``scans`` those stay typed.

    With ``faxes``, every fourth scanned page is a fax, and typed PDFs have letterheads and rules.
    """
    faxed = cycle((False, False, False, faxes))
    scan = partial(_scan, faxed=faxed) if scans else lambda typed, _rng: typed
    typed = [_type(family.write_pages(size), headed=faxes) for size in (36, 20, 8, 4, 4, 2)]
    yield from typed
    texts = [family.write_pages(size) for size in (20, 10, 4, 2)]
    words = [_write_word(pages) for pages in texts]
    yield from words
    for size in (12, 6):
        yield _write_sheet(family, size)
    on_paper = [_type(family.write_pages(size)) for size in (10, 2, 2)]
    yield from (scan(one, Random(f"{number}/{at}")) for at, one in enumerate(on_paper))
    for _ in range(2):
        yield from _write_chain(family)
    yield _forward(family, typed[2])
    yield _forward(family, words[2])
    yield _repeat(typed[3])
    yield _repeat(typed[5])
    yield _repeat(_type(texts[0], flow=True))
    yield _repeat(scan(typed[4], Random(f"{number}/again")))
    yield _repeat(scan(on_paper[1], Random(f"{number}/once more")))


def make_text_lot(family: Family, number: int) -> Iterator[Paper]:
    """The words of each file of a lot as a text file, which costs least to read."""
    for paper in make_lot(family, number, scans=False):
        pages = [
            page.get_textpage().get_text_bounded() for page in pypdfium2.PdfDocument(paper.pdf)
        ]
        yield replace(paper, name="notes.txt", content="\n\n".join(pages).encode())


def make_notes() -> tuple[Register, list[Paper]]:
    """A register, and a Word file of every kind in some model-written stocks, about one family."""
    stocks = {name: more_stock(name) for name in more_stocks()[:_NOTE_STOCKS]}
    joint = open_stock() | {"documents": {}, "careful_scans": 0}
    for name, stock in stocks.items():
        joint["documents"] |= {f"{name} {kind}": one for kind, one in stock["documents"].items()}
        for part in ("notations", "values", "places", "forms"):
            joint[part] = stock[part] | joint[part]
    (case,) = cases(joint, 1, SEED)
    return case.register, [_write_word([one.text.splitlines()]) for one in case.documents]


def make_scan(family: Family, pages: int) -> Paper:
    """A clean scan of full pages that repeat nothing."""
    return _scan(_type(family.write_pages(pages)), Random(pages), cycle([False]))


def _repeat(paper: Paper) -> Paper:
    return Paper(paper.name, paper.content, paper.pages, paper.pdf, paper.pages, paper.scanned)


def _type(pages: Sequence[Page], *, flow: bool = False, headed: bool = False) -> Paper:
    """A typed PDF; with ``flow`` its pages end where they are full, as a printer's do."""
    lines = [[line for one in page for line in (*wrap(one, _LINE), "")] for page in pages]
    if flow:
        every = [line for page in lines for line in page]
        size = -(-len(every) // len(pages))
        lines = [every[at : at + size] for at in range(0, len(every), size)]
    out = io.BytesIO()
    canvas = Canvas(out, pagesize=A4, invariant=True)
    for page in lines:
        canvas.setFont("Helvetica", 10)
        step = min(16.0, 16.0 * _PAGE_LINES / len(page))
        for row, line in enumerate(page):
            canvas.drawString(50, 790 - row * step, line)
        if headed:
            canvas.drawImage(_draw_logo(), 450, 806, 100, 30)
            gaps = [793 - row * step for row, line in enumerate(page) if not line]
            canvas.grid([44, 556], gaps[-4:])
        canvas.showPage()
    canvas.save()
    return Paper("report.pdf", out.getvalue(), len(lines), out.getvalue())


def _draw_logo() -> ImageReader:
    logo = Image.new("RGB", (400, 120), (0, 94, 184))
    ImageDraw.Draw(logo).text((30, 30), "caring for you", "white", font_size=52)
    return ImageReader(logo)


def _write_word(pages: Sequence[Page]) -> Paper:
    document = docx.Document()
    for number, page in enumerate(pages):
        first, *_ = [document.add_paragraph(one) for one in page]
        first.paragraph_format.page_break_before = number > 0
    out = io.BytesIO()
    document.save(out)
    return Paper("minutes.docx", out.getvalue(), len(pages), _type(pages).pdf)


def _write_sheet(family: Family, pages: int) -> Paper:
    notes = [[family.write_paragraph()[:150] for _ in range(_SHEET_ROWS)] for _ in range(pages)]
    book = openpyxl.Workbook(write_only=True)
    sheet = book.create_sheet("Contacts")
    sheet.append(("Number", "Note"))
    for number, note in enumerate((one for page in notes for one in page), start=1):
        sheet.append((number, note.rpartition(" ")[0]))
    out = io.BytesIO()
    book.save(out)
    return Paper("contacts.xlsx", out.getvalue(), pages, _type(notes).pdf)


def _scan(typed: Paper, rng: Random, faxed: Iterator[bool]) -> Paper:
    """Grey pictures of the pages, each a little askew and soft, without any text."""
    images = [
        page.render(scale=SCAN_DPI / 72, grayscale=True)
        .to_pil()
        .convert("L")
        .rotate(rng.uniform(-0.3, 0.3), Image.Resampling.BICUBIC, fillcolor=255)
        .filter(ImageFilter.GaussianBlur(0.4))
        for page in pypdfium2.PdfDocument(typed.content)
    ]
    images = [_fax(one, rng) if next(faxed) else one for one in images]
    out = io.BytesIO()
    images[0].save(out, "PDF", resolution=SCAN_DPI, save_all=True, append_images=images[1:])
    return Paper("scan.pdf", out.getvalue(), typed.pages, out.getvalue(), scanned=True)


def _fax(page: Image.Image, rng: Random) -> Image.Image:
    """The page in a fax's standard mode: half as many rows, black and white, with specks."""
    rows = np.asarray(page.resize((page.width, page.height // 2), Image.Resampling.BOX), float)
    noise = np.random.default_rng(rng.getrandbits(32))
    white = rows + noise.normal(0, _FAX_NOISE, rows.shape) > _FAX_BLACK
    white &= noise.random(rows.shape) > _FAX_SPECKS
    return Image.fromarray(white).resize(page.size, Image.Resampling.NEAREST)


def _begin_mail(subject: str, body: str) -> EmailMessage:
    message = EmailMessage()
    message["From"], message["To"] = "a.worker@example.org", "b.teacher@example.net"
    message["Subject"], message["Date"] = subject, "Mon, 02 Mar 2026 09:30:00 +0000"
    message.set_content(body)
    return message


def _write_chain(family: Family) -> Iterator[Paper]:
    """Three mails of a page each; a reply quotes all that came before it."""
    pages: list[Page] = []
    body = ""
    for earlier in range(3):
        pages.insert(0, list(islice(iter(family.write_paragraph, ""), _MAIL_PARAGRAPHS)))
        quoted = "".join(f"> {line}\n" for line in body.splitlines())
        body = "\n\n".join([*pages[0], quoted])
        content = bytes(_begin_mail("Records", body))
        yield Paper("message.eml", content, len(pages), _type(pages).pdf, earlier)


def _forward(family: Family, paper: Paper) -> Paper:
    """A page of mail with a file attached."""
    cover = family.write_pages(1)
    message = _begin_mail("FW: Records", "\n\n".join(cover[0]))
    message.add_attachment(
        paper.content, maintype="application", subtype="octet-stream", filename=paper.name
    )
    message.set_boundary("forwarded")
    both = pypdfium2.PdfDocument(_type(cover).pdf)
    both.import_pages(pypdfium2.PdfDocument(paper.pdf))
    out = io.BytesIO()
    both.save(out)
    return Paper("forwarded.eml", bytes(message), paper.pages + 1, out.getvalue(), paper.pages)
