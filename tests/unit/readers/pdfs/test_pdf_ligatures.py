"""Joined letters are read as the page shows them, whatever the file stores for them."""

import pypdfium2
import pytest

from services.redaction.domain.reading.model import PageSource
from services.redaction.readers.pdfs.words.extraction import ViewMatrix, read_words
from tests.builders import files
from tests.builders.drawn_pages import LINES
from tests.builders.ligatures import PRINTED, make_ligature_pdf

pytestmark = pytest.mark.slow

NOTE = (
    "Martina Pettifer attended the setting after half term. Her mother, Kirstie Loftus, said that "
    "Mattie fell at the time. Scott left 8 Nettleton Croft at 8, and Peter had a meeting."
)
SIGNS = {"ti": "8", "tti": "P", "tt": "=", "ft": ">"}


def test_known_ligatures_need_no_recognition_in_a_font_of_any_name(read):
    """Printer drivers call every font "CIDFont+F1"; nothing garbled is set aside either."""
    reading = read(make_ligature_pdf(NOTE, PRINTED)).reading
    assert (reading.text, reading.warnings) == (NOTE, ())


def test_letters_that_only_look_like_known_ligatures_stay(read):
    """A name with a macron, and the sign of a sum."""
    data = files.pdf_meaning(["@tani SAT@ and # of all"], {0x40: 0x14C, 0x23: 0x1A9})
    assert read(data).reading.text == "\u014ctani SAT\u014c and \u01a9 of all"


@pytest.mark.parametrize(
    "stored",
    [
        SIGNS,
        {"ti": "a", "tti": "e", "tt": "c", "ft": "h"},
        {"ti": ",", "tti": "(", "tt": "-", "ft": "."},
        {"ti": "\u012b", "tti": "\u0138", "tt": "\u012e", "ft": "\u0147"},
    ],
)
def test_any_character_stored_for_a_ligature_yields_to_the_pixels(read, stored):
    """Where the same character is drawn as itself, it stays."""
    reading = read(make_ligature_pdf(NOTE, stored), ocr=True).reading
    assert (reading.text, reading.warnings) == (NOTE, ())


def test_a_ligature_is_read_on_a_later_page_and_in_a_single_word(read):
    """The font's first page is honest, and the second too short for a sample."""
    data = make_ligature_pdf(f"{' '.join(LINES)} #pagebreak() Seen: Martina", SIGNS)
    assert read(data, ocr=True).reading.text.endswith("Seen: Martina")


def test_ligatures_that_nobody_can_read_leave_the_page_unread(read):
    """Without recognition a garbled name would be released."""
    reading = read(make_ligature_pdf(NOTE, SIGNS)).reading
    assert "letters-without-meaning" in reading.warnings
    assert reading.pages[0].source is PageSource.NONE


def test_odd_words_that_are_true_stay(read):
    """They are looked at, and found to be what they say."""
    said = "The iPad and the eBook went to SystmOne, PowerPoint, OneDrive and mum&dad for b4 tea."
    reading = read(make_ligature_pdf(said, {}), ocr=True).reading
    assert (reading.text, reading.warnings) == (said, ())


def test_an_honest_letter_has_no_glyph_to_look_at():
    """So it costs no more recognition than its font's sample."""
    said = f"{NOTE} Zoë McDonald's follow-up (e.g. 9am, 12th) and/or `jo88@x.org`: don't ask GPs!"
    for data in (make_ligature_pdf(said, {}), files.pdf_text([[said[-90:]]])):
        page = pypdfium2.PdfDocument(data)[0]
        assert read_words(page, ViewMatrix(page)).suspects == []


def test_a_font_that_lies_about_two_letters_is_not_believed(read):
    """Most of its words are true, and no name with either letter would be found."""
    data = files.pdf_meaning(LINES, {ord("l"): ord("k"), ord("k"): ord("l")})
    reading = read(data, ocr=True).reading
    assert "text-disagrees-with-pixels" in reading.warnings
    assert "Amelia Okafor" in reading.text
