"""A running header or footer that is left out of a relative's copy has no mark. Model-written."""

import io

import docx
import pypdfium2
import pytest
from docx.enum.section import WD_SECTION
from reportlab.pdfgen.canvas import Canvas

from tests.builders.typeset import typeset
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing

__all__ = ["case", "exchange"]

FIRST = "He came to the meeting on time."
RENT = "The rent is paid up to date."
LAST = "The plan is to visit on Sunday night."
FILLER = "Nothing else was said about it at the meeting. " * 5  # A paragraph has several lines.
PARTIAL = "This copy has only some passages of the original."


def make_pdf():
    """Two pages, each with a header and a numbered footer."""
    margins = "header: [kept in confidence], footer: context [restricted, Page #here().page()]"
    body = f"{FIRST} {FILLER}\n\n{RENT} {FILLER}\n#pagebreak()\n{LAST} {FILLER}"
    return typeset(f"#set page({margins})\n#set par(spacing: 3em)\n{body}")


def make_word_file(*, has_sections=False):
    """The same in Word. Where its sections differ, their footers stand inside the text."""
    document = docx.Document()
    document.sections[0].header.paragraphs[0].text = "kept in confidence"
    document.sections[0].footer.paragraphs[0].text = "restricted"
    document.add_paragraph(FIRST)
    if has_sections:
        footer = document.add_section(WD_SECTION.CONTINUOUS).footer
        footer.is_linked_to_previous = False
        footer.paragraphs[0].text = "restricted, second part"
    document.add_paragraph(RENT)
    document.add_paragraph(LAST)
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def give_only(case, content, kind, *passages):
    """Return the father's copy of these passages, and what the second reader was shown of it."""
    case.upload("note", content, kind=kind)
    if spots := [spot["id"] for spot in case.ask_about("note", "officer", "GET")["spots"]]:
        case.ask_about("note", "officer", "POST", "/spots", json={"spots": spots, "state": "left"})
    case.submit("note")
    Choosing(case, "note").show(*passages).submit()
    reader = Checking(case, "note")
    checked = reader.copy
    reader.confirm_all()
    return case.read("note"), checked


FILES = pytest.mark.parametrize(
    ("make", "kind"),
    [
        (make_pdf, "pdf"),
        (make_word_file, "docx"),
        (lambda: make_word_file(has_sections=True), "docx"),
    ],
    ids=["pdf", "word", "sections"],
)


@FILES
def test_a_copy_that_lacks_only_its_margins_has_no_mark_and_says_that_it_is_partial(
    case, make, kind
):
    """The second reader is shown the same."""
    copy, checked = give_only(case, make(), kind, "on time", "rent", "Sunday")
    assert all(words in copy for words in (FIRST, RENT, LAST, PARTIAL))
    assert "restricted" not in copy
    assert "confidence" not in copy
    assert "Withheld" not in copy
    assert "on time" in checked
    assert "Withheld" not in checked


@FILES
def test_a_gap_beside_a_footer_keeps_its_mark(case, make, kind):
    """It has one, where the passage stood."""
    copy, _ = give_only(case, make(), kind, "on time", "Sunday")
    assert copy.count("[Withheld]") == 1
    assert copy.index(FIRST) < copy.index("[Withheld]") < copy.index(LAST)


def test_a_last_line_that_only_reads_like_a_footer_keeps_its_mark(case):
    """It stands in the body, on both pages."""
    pages = [f"{words} {FILLER}\n\nPage 3 of the notes is missing" for words in (FIRST, LAST)]
    content = typeset("#set par(spacing: 3em)\n" + "\n#pagebreak()\n".join(pages))
    copy, _ = give_only(case, content, "pdf", "on time", "Sunday")
    assert copy.count("[Withheld]") == 2


def test_a_logo_on_every_page_gets_no_mark_either(case):
    """The copy says that it is partial, although it lacks no word."""
    pixels = "bytes(range(4800).map(n => calc.rem(n * 7, 200)))"
    logo = f'image({pixels}, format: (encoding: "rgb8", width: 40, height: 40), width: 36pt)'
    content = typeset(f"#set page(header: {logo})\n{FIRST} {FILLER}\n#pagebreak()\n{LAST} {FILLER}")
    copy, _ = give_only(case, content, "pdf", "on time", "Sunday")
    assert "Withheld" not in copy
    assert PARTIAL in copy


def make_sparse_pdf():
    """Its margins are drawn before its body, and its header is its last page's longest line."""
    out = io.BytesIO()
    canvas = Canvas(out)
    for number, lines in enumerate([[FIRST, RENT], [LAST]], 1):
        canvas.drawString(70, 805, "kept in confidence and not to be copied or passed on")
        canvas.drawString(70, 35, f"restricted - page {number}")
        for index, line in enumerate(lines):
            canvas.drawString(70, 740 - 14 * index, line)
        canvas.showPage()
    canvas.save()
    return out.getvalue()


def test_the_margins_of_a_nearly_empty_page_get_no_mark(case):
    """Its header and its footer are read as one paragraph."""
    copy, _ = give_only(case, make_sparse_pdf(), "pdf", "on time", "rent", "Sunday")
    assert LAST in copy
    assert "restricted" not in copy
    assert "Withheld" not in copy


def test_the_blank_paper_above_a_footer_stays_blank(case):
    """A grey box there would look as if it hid most of the page."""
    give_only(case, make_sparse_pdf(), "pdf", "on time", "rent", "Sunday")
    [release] = case.ask_storage("father", "GET", "/releases").json
    [item] = release["items"]
    copy = case.ask_storage("father", "GET", f"/releases/{release['id']}/files/{item['id']}")
    with pypdfium2.PdfDocument(copy.data) as pdf:
        page = pdf[0].render().to_pil().convert("L")
    assert page.getpixel((page.width // 2, page.height // 2)) == 255
