"""A draft that comes back from Word says what an agency's file with the same paragraphs says."""

import io

import docx
import pytest
from docx.oxml import parse_xml

from services.intake.domain.rapid_review.rich_text import load_document, parse_plain, write_plain
from services.intake.review.handlers.papers.word_files import Passage, word_file
from services.intake.review.handlers.rapid_review import word_draft_program
from services.redaction.readers.host.client import read_document
from shared.ports.program import MemorySource
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders.marked_files import W, line, table
from tests.builders.word_texts import STYLES, TEXTS


def save(body: str) -> bytes:
    """A Word file with these blocks."""
    document, made = docx.Document(), io.BytesIO()
    document.styles.element.extend(map(parse_xml, STYLES))
    document.element.body[:0] = list(parse_xml(f"<w:body {W}>{body}</w:body>"))
    document.save(made)
    return made.getvalue()


def read_draft(data: bytes) -> str:
    """All that the import takes from a file, as plain text."""
    frames = []
    word_draft_program.main({}, MemorySource(data), frames.append)
    return write_plain([one for _, body in frames[0]["passages"] for one in load_document(body)])


@pytest.mark.parametrize("name", TEXTS)
def test_an_imported_paragraph_says_what_word_shows(name):
    """In running text and in a cell."""
    text = TEXTS[name]
    assert read_draft(save(text.saved)) == text.says
    assert read_draft(save(table([["Answer", text.saved]]))) == f"Answer\t{text.says}"


@pytest.mark.slow
def test_an_agencys_file_says_the_same():
    """There, what is hidden or blacked out is kept, and starts as taken out."""
    data = save("".join(one.saved for one in TEXTS.values()))
    reading = read_document(SANDBOX, BytesSource(data), ocr=False).reading
    [(start, end)] = reading.blacked_out
    text = f"{reading.text[:start]}\u2588\u2588\u2588{reading.text[end:]}"
    said = [one.says for one in TEXTS.values()]
    assert text.split("\n") == [*said, "Hidden text", "secret", "secret"]


def test_a_deleted_row_and_a_hidden_text_box_are_left_out():
    """A text box that shows is kept."""
    box = "<w:p><w:r><w:rPr>{}</w:rPr><w:pict><w:txbxContent>{}</w:txbxContent></w:pict></w:r></w:p>"  # fmt: skip
    body = table([["Kept", "row"], ["secret", "row"]])
    body = "<w:tr><w:trPr><w:del/></w:trPr>".join(body.rsplit("<w:tr>", 1))
    body += box.format("<w:vanish/>", line("secret")) + box.format("", line("Boxed"))
    said = "Kept\trow\n\n[picture or object left out]\n\n## Text box\n\nBoxed"
    assert read_draft(save(body)) == said


def test_bold_stays_bold_and_gets_no_note():
    """Also beside a note, so that an untouched draft comes back as it left."""
    text = "Seen? Yes / **No**\n\n**One** **two** and **50 \u00b5g**\n\nYes\t**No**"
    assert read_draft(word_file([Passage("", "", document=parse_plain(text))])) == text
    marked = line("Yes / *No*", "<w:b/><w:highlight w:val='yellow'/>")
    assert read_draft(save(marked)) == "Yes / [highlighted: **No**]"


def test_the_draft_is_a4_in_british_english():
    """Word checks its spelling by the language of the default style."""
    document = docx.Document(io.BytesIO(word_file([Passage("A", "b")])))
    [section] = document.sections
    assert (round(section.page_width.mm), round(section.page_height.mm)) == (210, 297)
    assert document.styles.element.xpath(".//w:lang/@w:val") == ["en-GB"]
