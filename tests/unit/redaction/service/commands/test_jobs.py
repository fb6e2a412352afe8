"""Work side by side: the output does not depend on the number of jobs."""

import io
import json
import sys
import threading
from dataclasses import replace
from pathlib import Path

import pypdfium2
import pytest

from services.commands.demo.stories.cast import REGISTER
from services.redaction.commands import redact
from services.redaction.commands.progress_bar import ProgressBar
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import load_register
from services.redaction.readers.host.client import read_document
from services.redaction.readers.pdfs.pdf_file import drawn_on
from services.redaction.readers.pdfs.scans import scanned_pages
from services.redaction.readers.pdfs.words.extraction import ViewMatrix
from services.redaction.readers.recognition.ocr import recognise
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders.files import pdf_scanned, pdf_text, picture
from tests.platform_kit import START

pytestmark = pytest.mark.slow

NAMES = ("Mr Oliver Pratt", "Mrs Nadia Quill", "Mr Owen Rudge")


def test_files_keep_their_labels_and_their_order_when_the_first_is_slowest(tmp_path: Path):
    """The first file is not searched until the second has been, and still gets Person 1."""
    files = [tmp_path / f"{number}.csv" for number in range(4)]
    for path, name in zip(files, NAMES, strict=False):
        path.write_text(f"Number,Note\n1,{name} called.\n2,Then {NAMES[0]} called again.\n")
    register = load_register(json.dumps(REGISTER))
    alone = redact.Run(
        SANDBOX, register, Audience.parse("REVIEWER"), tmp_path / "1", ocr=False, now=START
    )
    second_searched, told = threading.Event(), []

    def find(text, known):
        if NAMES[1] in text:
            second_searched.set()
        assert second_searched.wait(120)
        return alone.find(text, known)

    several = replace(alone, out=tmp_path / "2", jobs=2, find=find, labeller=Labeller())
    assert redact.redact(several, files, told.append) == redact.redact(alone, files, lambda _: None)
    assert [line.split(":")[0] for line in told] == [f"{number} of 4" for number in range(1, 5)]
    outputs = [
        [one.read_text() for one in sorted(run.out.glob("*.csv"))] for run in (alone, several)
    ]
    assert outputs[0] == outputs[1]
    assert ["[Person 2] called." in text for text in outputs[1]] == [False, True, False]


def scan_of(kind: str) -> bytes:
    """Three scanned pages, each with a name."""
    lines, out = (
        [[f"{name} called at the house and was told to wait."] for name in NAMES],
        io.BytesIO(),
    )
    if kind == "tiff":
        first, *rest = (picture(one) for one in lines)
        first.save(out, "TIFF", save_all=True, append_images=rest)
        return out.getvalue()
    whole = pypdfium2.PdfDocument.new()
    for one in lines:
        whole.import_pages(pypdfium2.PdfDocument(pdf_scanned(one)))
    whole.save(out)
    return out.getvalue()


@pytest.mark.parametrize("kind", ["pdf", "tiff"])
def test_pages_of_a_scan_read_the_same_side_by_side(kind):
    """Each word on its own page and in its place, and progress in order."""
    source, done = BytesSource(scan_of(kind)), []
    several = read_document(
        SANDBOX, source, ocr=True, jobs=3, on_progress=lambda *n: done.append(n)
    )
    assert several.reading == read_document(SANDBOX, source, ocr=True).reading
    pages = [several.reading.text[one.start : one.end] for one in several.reading.pages]
    assert [name in page for name, page in zip(NAMES, pages, strict=True)] == [True] * 3
    assert done == [(1, 3), (2, 3), (3, 3)]


def test_a_fax_that_lies_on_its_side_reads_the_same_side_by_side():
    """Loading a frame uses up its orientation, which says which way its dots are oblong."""
    pages = [picture([f"{name} called at the house and was told to wait."]) for name in NAMES[:2]]
    first, last = (
        one.resize((one.width, one.height // 2)).rotate(90, expand=True) for one in pages
    )
    out = io.BytesIO()
    first.save(out, "TIFF", save_all=True, append_images=[last], dpi=(100, 200), tiffinfo={274: 6})
    source = BytesSource(out.getvalue())
    alone, several = (read_document(SANDBOX, source, ocr=True, jobs=jobs) for jobs in (1, 2))
    assert several.reading == alone.reading


@pytest.mark.parametrize(
    ("dpi", "size", "read_at", "again"),
    [(150, 11, 200, False), (200, 4, 200, False), (400, 4, 200, True), (400, 11, 200, False)],
)
def test_a_scan_is_enlarged_only_where_that_helps(dpi, size, read_at, again):
    """A coarse one always; a fine one is read finely only for very small print."""
    typed = pypdfium2.PdfDocument(
        pdf_text([[f"{name} called today." for name in NAMES]], size=size)
    )
    out = io.BytesIO()
    typed[0].render(scale=dpi / 72).to_pil().convert("L").save(out, "PDF", resolution=dpi)
    document = pypdfium2.PdfDocument(out.getvalue())
    image, used = scanned_pages.draw_ahead(document, 0)
    page = document[0]
    drawn = drawn_on(page, ViewMatrix(page))
    assert (used, scanned_pages.needs_enlarging(page, drawn, recognise(image, used))) == (
        read_at,
        again,
    )


@pytest.mark.parametrize("terminal", [True, False])
def test_the_progress_bar_is_for_terminals(terminal, capsys, monkeypatch):
    """Elsewhere only the lines are printed."""
    monkeypatch.setattr(sys.stderr, "isatty", lambda: terminal)
    with ProgressBar(2) as bar:
        bar.advance_file(2, 0.5)
        bar.print_line("1 of 2: released")
    printed = capsys.readouterr().err
    assert ("25%" in printed, printed == "1 of 2: released\n") == (terminal, not terminal)
