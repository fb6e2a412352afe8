"""A font that draws a name on one line of a full page, where the file stores other letters."""

import json

import pypdfium2
import pytest
from click.testing import CliRunner

from services.cli import cli
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.reading.file_tree import READER
from services.redaction.proof.recognition import ocr
from tests.builders.editions.printed import engine
from tests.builders.files import pdf_meaning
from tests.builders.redaction.site import make_site

pytestmark = [pytest.mark.slow, pytest.mark.outside]

LINES = ["the review found good practice in how the agencies spoke together"] * 30
LINES[17] = "and the family told AMELIA that they would move house soon"
OTHER_LETTERS = str.maketrans("AMELI", "targe")
"""The file stores an everyday word, which no detector takes for a name."""


def test_the_officer_is_shown_the_name(make_database, clock):
    """Every line of the page is read when it arrives."""
    engine()
    site = make_site(make_database, clock)
    site.open_case()
    site.accept("doc-1", pdf_meaning(LINES, OTHER_LETTERS))
    text = open_reading(site.items("doc-1")[0], site.vault, READER).text
    assert "AMELIA" not in text
    assert [text[mark.start : mark.end] for mark in site.proposals("doc-1")] == ["target"]


def test_the_command_releases_no_copy_that_shows_the_name(tmp_path, monkeypatch):
    """The copy is read by eye."""
    tesseract = engine()
    monkeypatch.chdir(tmp_path)
    child = {"label": "Child A", "kind": "person", "names": ["Amelia Okafor"]}
    (tmp_path / "people.json").write_text(json.dumps({"entries": [child]}))
    (tmp_path / "note.pdf").write_bytes(pdf_meaning(LINES, OTHER_LETTERS))
    words = "redact --register people.json --audience REVIEWER --out out note.pdf"
    done = CliRunner().invoke(cli, words.split())
    assert done.exit_code == 0, done.output
    (copy,) = (tmp_path / "out").glob("*.pdf")
    page = ocr.drawn(pypdfium2.PdfDocument(copy)[0])
    reads = next(ocr.read_all([page], tesseract, ocr.DPI, whole=True))
    seen = " ".join(read.text for read in reads)
    assert "would move house" in seen
    assert "AMELIA" not in seen
