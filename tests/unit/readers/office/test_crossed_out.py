"""What an author crossed out in Word, Excel, a web page or an email is never simply asserted."""

import io
from email.message import EmailMessage

import openpyxl
import pytest
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font

from shared.office.crossed_out import note_struck, struck
from shared.office.notes import unsign_notes
from shared.office.text_styles import strip_styles
from tests.builders import files
from tests.builders.readings import part_of, rows

PLAIN = "He was not there"
MARKED = "He was [crossed out: not] there"
STYLES = (
    '<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">'
    '<w:style w:styleId="Gone"><w:rPr><w:strike/></w:rPr></w:style>'
    '<w:style w:styleId="Heir"><w:basedOn w:val="Gone"/></w:style>'
    '<w:style w:styleId="Ring"><w:basedOn w:val="Ring"/></w:style></w:styles>'
)


def run(text: str, properties: str = "") -> str:
    """One run of a Word paragraph."""
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def word_file(runs: str) -> bytes:
    """A Word document of one paragraph."""
    return files.docx(f"<w:p>{runs}</w:p>", {"styles.xml": ("styles", STYLES)})


@pytest.mark.parametrize(
    ("written", "told"),
    [
        ("He ~was~~ ~~not~ was there", "He [crossed out: was not] was there"),
        ("It was ~denied~.", "It was [crossed out: denied]."),
        ("is ~un~able to", "is able [before crossing out: unable] to"),
        (
            "on 07700 ~900417~ 900418",
            "on 07700 900418 [before crossing out: on 07700 900417 900418]",
        ),
        ("his aunt ~Carol~ Sue", "his aunt Sue [before crossing out: aunt Carol Sue]"),
        ("It closed. ~Nobody came.~", "It closed. [crossed out: Nobody came.]"),
        ("محمد ~عبد~ الله", "محمد الله [before crossing out: محمد عبد الله]"),
        ("saw Oka~for~ today", "[partly crossed out: saw Okafor] today"),
        ("born 14/03/~2019~", "[partly crossed out: born 14/03/2019]"),
        ("only~ ~a space", "only a space"),
    ],
)
def test_no_mark_stands_amid_a_word_a_name_or_a_number(written, told):
    """Detection meets each of them whole, both as it stands and as it was."""
    pieces = written.split("~")
    text = "".join(struck(piece) if index % 2 else piece for index, piece in enumerate(pieces))
    assert strip_styles(unsign_notes(note_struck(text))) == told


@pytest.mark.parametrize(
    ("properties", "told"),
    [
        ("<w:strike/>", MARKED),
        ('<w:strike w:val="0"/><w:dstrike/>', MARKED),
        ('<w:rStyle w:val="Heir"/>', MARKED),
        ('<w:rStyle w:val="Gone"/><w:strike w:val="false"/>', PLAIN),
        ('<w:rStyle w:val="Ring"/><w:u w:val="single"/>', PLAIN),
    ],
)
def test_docx_struck_runs_say_so(read, properties, told):
    """One line or two, directly or by a style; an underline is none."""
    reading = read(word_file(run("He was ") + run("not", properties) + run(" there"))).reading
    assert reading.text == told
    assert ("crossed-out-text" in reading.warnings) == (told == MARKED)


def test_docx_paragraph_in_a_struck_style_says_so(read):
    """Its runs need not say anything themselves."""
    reading = read(word_file('<w:pPr><w:pStyle w:val="Gone"/></w:pPr>' + run(PLAIN))).reading
    assert reading.text == f"[crossed out: {PLAIN}]"


@pytest.mark.parametrize(
    ("word", "told"),
    [
        ("<s>not</s>", MARKED),
        ("<del><b>n</b>ot</del>", MARKED),
        ("<strike>not</strike>", MARKED),
        ('<i style="text-decoration: underline line-through">not</i>', MARKED),
        ('<span class="big gone">not</span>', MARKED),
        ('<u class="big">not</u>', "He was not there"),
        ('<i style="text-decoration: underline">not</i>', PLAIN),
    ],
)
def test_html_struck_words_say_so(read, word, told):
    """By their tag, their own style or a class."""
    sheet = "<style>.big{color:red} h6, span.gone{text-decoration:line-through}</style>"
    reading = read(f"<!doctype html><html>{sheet}<p>He was {word} there</p>".encode()).reading
    assert reading.text == told
    assert ("crossed-out-text" in reading.warnings) == (told == MARKED)


def test_mail_whose_web_version_crosses_words_out_shows_that_version(read):
    """The plain text has the same words and cannot tell."""
    message = EmailMessage()
    message["From"], message["To"], message["Subject"] = "a@example.org", "b@example.org", "Visit"
    message.set_content(f"{PLAIN}. I crossed out a word.")
    message.add_alternative("<p>He was <s>not</s> there.<p>I crossed out a word.", subtype="html")
    assert part_of(read(message.as_bytes()).reading, MARKED) == "HTML version"


def test_xlsx_struck_cells_and_words_say_so(read):
    """A whole cell by its font, or a part of its text."""
    book, out = openpyxl.Workbook(), io.BytesIO()
    partly = CellRichText("He was ", TextBlock(InlineFont(strike=True), "not"), " there")
    book.active.append(["Closed", 12, partly, "Open"])
    book.active["A1"].font = book.active["B1"].font = Font(strike=True)
    book.active["D1"].font = Font(strike=False, underline="single")
    book.save(out)
    reading = read(out.getvalue()).reading
    assert rows(reading) == [["[crossed out: Closed]", "[crossed out: 12]", MARKED, "Open"]]
    assert "crossed-out-text" in reading.warnings
