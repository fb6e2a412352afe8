"""A typeset edition says where each page of its original began, and keeps bold lines."""

import io
from dataclasses import replace

from pypdf import PdfReader

from services.redaction.domain.reading.model import BlockKind, Page, PageSource, Reading
from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Replacement
from services.redaction.editions.typeset.text_edition import build_text_edition
from services.redaction.engine.copies.pipeline import prove
from services.redaction.proof.recognition import ocr
from services.redaction.proof.views.looking import look
from shared.domain.copies.audience import Audience
from tests.builders.detectors.written_numbers import register_with
from tests.builders.editions.making import ReadingBuilder, replace_all


def paged(*texts: str) -> Reading:
    """A reading with a page for each text; an empty one is a blank page."""
    builder = ReadingBuilder()
    for text in filter(None, texts):
        builder.add(BlockKind.PARAGRAPH, text)
    reading, pages, end = builder.done(), [], 0
    for number, text in enumerate(texts, 1):
        start = reading.text.index(text, end)
        end = start + len(text)
        pages.append(Page(number, 595, 842, start, end, PageSource.TEXT))
    return replace(reading, pages=tuple(pages))


def said(reading: Reading, replacements=()) -> str:
    """The words of the edition between its notice and its footer."""
    edition = build_text_edition(reading, replacements, title="Document")
    text = " ".join(PdfReader(io.BytesIO(edition)).pages[0].extract_text().split())
    notice = "this review. " if replacements else "from the original. "
    return text.partition(notice)[2].removesuffix(" Page 1 of 1")


def test_each_page_with_words_is_marked_by_its_own_number():
    """A blank page has no mark, and neither has a single one."""
    expected = "Page 1 of the original First Page 3 of the original Third"
    assert said(paged("First", "", "Third")) == expected
    assert said(paged("Only")) == "Only"


def test_a_page_of_which_nothing_is_shown_has_no_mark():
    """The next one that shows something has."""
    reading = paged("Open secret", "secret", "secret Open")
    gone = [Replacement(5, len(reading.text) - 5, "[withheld]")]
    expected = "Page 1 of the original Open [withheld] Page 3 of the original Open"
    assert said(reading, gone) == expected


def test_pages_of_a_file_without_pages_are_marked_between_rows_and_after_paragraphs():
    """Nothing is cut in two for a mark."""
    builder = ReadingBuilder().row("May", "Seen").row("June", "Missed")
    reading = builder.add(BlockKind.PARAGRAPH, "Long").done()
    reading = replace(reading, page_starts=(reading.text.index("June"), len(reading.text)))
    assert said(reading) == (
        "Page 1 of the original May Seen Page 2 of the original June Missed Long "
        "Page 3 of the original begins in the text above"
    )


def test_a_mark_hides_no_value_from_the_verifier_and_makes_none():
    """A number left across two pages is found; a page's number is no day of birth."""
    held = [{"type": "nhs", "value": "999 000 0018"}]
    register = load_register(register_with("names", "Zuzu", dob="2018-06-02", identifiers=held))

    def findings(reading: Reading) -> list:
        edition = build_text_edition(reading, [], title="Document")
        report = prove("a.pdf", edition, register, Audience.parse("REVIEWER"))
        return list(report.findings)

    assert findings(paged("The number is 999 000", "0018 on the form."))
    assert not findings(paged("It rained in", "June 2018 all month."))


def test_a_bold_line_of_a_cell_is_set_in_bold_around_its_label():
    """And the line after it is not."""
    reading = ReadingBuilder().row("Plan", "Agreed with Zuzu today\nVisits").done()
    line = (reading.text.index("Agreed"), reading.text.index("\nVisits"))
    labels = replace_all(reading.text, {"Zuzu": "[Child A]"})
    edition = build_text_edition(replace(reading, bold=(line,)), labels, title="Document")
    bold: list[str] = []

    def note(text, _matrix, _place, font, _size):
        bold.extend(text.split() if font and "Bold" in font["/BaseFont"] else ())

    PdfReader(io.BytesIO(edition)).pages[0].extract_text(visitor_text=note)
    assert bold == ["Document", "Agreed", "with", "[Child", "A]", "today"]


def test_marks_do_not_have_every_page_read_by_eye():
    """Reading takes a second a page."""
    edition = build_text_edition(paged("First", "Second"), [], title="Document")
    list(look("edition.pdf", edition))
    assert ocr.how_to_read(edition, "pdf") == ocr.BY_SPECIMEN
