"""Word files go through the real reader and layout; their web pages have exactly the PDFs' words."""

import re

import pypdfium2
import pytest
from docx import Document

from tests.builders import word_report
from tests.builders.editions.papers import build, read, save
from tests.builders.intake.web_pages import WebPublishing

pytestmark = pytest.mark.slow
_REPEATED = re.compile(r"^When Agency What happened|Review report, page \d+ of \d+$")
"""The header of a table that goes on from the page before, and the page's footer."""
_LEADER = re.compile(r"(?: ?\.){3,} ?\d+")
_BLOCKS = "//p | //li | //td | //th | //br | //h1 | //h2 | //h3 | //h4 | //sup"
ADDRESS = "https://www.example.org/" + "government/publications/working-together_2023.v2/" * 3
SCRIPTS = ("Her aunt said مرحبا بكم and left.", "She wrote " + "你好世界" * 14 + " twice.")


@pytest.fixture
def at(tmp_path):
    """A commissioned review."""
    made = WebPublishing(tmp_path)
    yield made
    made.close()


def split_words(text):
    """Words, numbers and marks with one space between them, so that a lost space shows."""
    return " ".join(re.findall(r"[^\W\d]+|\d+|[^\w\s]", text))


def read_pdf(pdf):
    """What pdfium, which has no part in making the words of the page, finds but page numbers."""
    texts = (page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(pdf))
    return split_words(" ".join(_LEADER.sub("", _REPEATED.sub("", one.strip())) for one in texts))


def read_element(element):
    """Its words."""
    return split_words(element.text_content())


def test_the_30_page_reports_page_has_the_pdfs_words_in_their_order(at):
    """Notes move to the end, and the words in a drawing are in its picture and its alt text."""
    pdf = build(read(word_report.build_report(pictures=False)))
    at.published(data=pdf)
    (paper,) = at.read_page().find_class("lockgate-paper")
    for added in paper.xpath(".//*[@data-added]"):
        added.drop_tree()
    for bullet in paper.xpath(".//ul/li"):
        bullet.text = "• "
    for block in paper.xpath(_BLOCKS):
        block.text, block.tail = f" {block.text or ''}", f" {block.tail or ''}"
    (drawing,) = paper.xpath(".//img")
    drawing.tail = drawing.get("alt").rpartition(". ")[2].replace(";", "")
    expected, notes = read_pdf(pdf), paper.xpath(".//li[starts-with(@id, 'note-')]")
    for note in notes:
        assert expected.count(f" {read_element(note)}") == 1
        expected = expected.replace(f" {read_element(note)}", "")
        note.drop_tree()

    assert read_element(paper).split() == expected.split()
    assert (len(notes), drawing.tail) == (4, "Father Mother Child A")
    assert len(pypdfium2.PdfDocument(pdf)) >= 28
    assert "Tilly" not in expected
    assert [read_element(one) for one in paper.xpath(".//caption | .//em")][::2] == [
        "three",
        "Table 1 : The main events",
    ]


def test_what_the_pdf_cuts_at_a_line_or_a_page_is_whole_again(at):
    """An address, other scripts, and a table whose header is printed on each page."""
    word = Document()
    word.add_heading("What we learned", 0)
    lines = [
        f"See {ADDRESS} for more.",
        *SCRIPTS,
        "A well-known office’s fine café, 5 ½ miles off.",
    ]
    for line in (*lines, "Two\nlines"):
        word.add_paragraph(line)
    rows = [["When", "Who", "What"], *([f"Day {n}", "School", "A visit. " * 15] for n in range(30))]
    table = word.add_table(len(rows), 3, "Table Grid")
    for row, texts in zip(table.rows, rows, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.paragraphs[0].add_run(text.strip()).bold = texts is rows[0]
    at.published(data=build(read(save(word))))
    (body,) = at.read_page().find_class("lockgate-paper__body")

    said = [re.sub("[\u200b\u200e\u200f]", "", one.text_content()) for one in body.xpath("./p")]
    assert said == [*lines, "Twolines"]
    assert body.xpath("./p/a/@href") == [ADDRESS]
    assert [one.tail for one in body.xpath(".//br")] == ["lines"]
    shown = [[cell.text_content().strip() for cell in row] for row in body.xpath(".//tr")]
    assert shown == [[text.strip() for text in row] for row in rows]
    assert len(body.xpath(".//thead//th")) == 3
