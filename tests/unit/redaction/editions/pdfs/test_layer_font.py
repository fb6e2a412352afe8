"""The font of the invisible text is embedded, has no ink, and is the same in every copy."""

import io
import json

import pikepdf
import pypdfium2
import pytest
from PIL import Image

from services.redaction.editions.pdfs.writer import PagePdf, Placed
from services.redaction.proof.verify import verify_files

TEXTS = ("She was seen at home", "Zo\u00eb \u0416\u0443\u043a \u4e2d\u6587")


def _write(text):
    """Return a copy of one white page, with this text in its invisible layer."""
    file = PagePdf(out := io.BytesIO(), title="Document 1")
    file.page(200, 100, Image.new("L", (200, 100), 255), [[Placed(text, 10, 40, 190, 60)]])
    file.finish()
    return out.getvalue()


def _read_font(copy):
    """Return the font program of a copy's invisible text, and the glyph of each code."""
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        font = pdf.pages[0].Resources.Font.F.DescendantFonts[0]
        return font.FontDescriptor.FontFile2.read_bytes(), font.CIDToGIDMap.read_bytes()


def test_the_font_is_embedded_and_does_not_vary_with_the_text():
    """ISO 32000-1, 9.7.5.2 allows its encoding only for an embedded font."""
    english, other = (_read_font(_write(text)) for text in TEXTS)
    assert english == other


@pytest.mark.parametrize("text", TEXTS)
def test_the_text_can_be_read_but_has_no_ink_even_if_a_viewer_draws_it(text):
    """A viewer that could not load the font would draw the letters of another."""
    with pikepdf.open(io.BytesIO(_write(text))) as pdf:
        content = pdf.pages[0].Contents
        content.write(content.read_bytes().replace(b"3 Tr", b"0 Tr"))
        pdf.save(drawn := io.BytesIO())
    with pypdfium2.PdfDocument(drawn.getvalue()) as copy:
        assert copy[0].get_textpage().get_text_range().strip() == text
        assert copy[0].render(scale=2).to_pil().convert("L").getextrema() == (255, 255)


def test_the_verifier_finds_no_surname_among_the_fonts_tables():
    """Every TrueType font has a table that is called "head"."""
    entry = {"label": "Father", "kind": "person", "names": ["Max Head"]}
    register = json.dumps({"entries": [entry]})
    copies = [("clean.pdf", _write(TEXTS[0])), ("named.pdf", _write("Mr Head came"))]
    report = verify_files(register, copies, edition=True, ocr=False)
    assert {finding.file for finding in report.findings} == {1}
