"""The publication layout, from Word files that the real reader reads."""

import re
import zipfile
from dataclasses import replace
from io import BytesIO

import pytest
from docx import Document
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.papers.publications import Opening, Paper, Publisher
from services.redaction.domain.reading.model import BlockKind
from services.redaction.domain.reading.serialising import from_bytes, to_bytes
from services.redaction.editions.apply import Piece
from services.redaction.editions.papers.labels import write_labels
from services.redaction.editions.papers.paper_edition import list_left_out
from services.redaction.proof.registered.search import View
from services.redaction.proof.withholding.case_secrets import SecretRuns, Secrets
from shared.ports.source import BytesSource
from shared.reader.released import released_screen
from tests.build_once import SANDBOX
from tests.builders import word_report
from tests.builders.editions.papers import (
    NAME,
    PAPER,
    REPORT,
    build,
    list_pages,
    list_tags,
    read,
    save,
)

pytestmark = pytest.mark.slow


def change_report(change):
    """The report with its main part changed."""
    made = BytesIO()
    with zipfile.ZipFile(BytesIO(REPORT)) as old, zipfile.ZipFile(made, "w") as new:
        for name in old.namelist():
            part = old.read(name).decode()
            new.writestr(name, change(part) if name == "word/document.xml" else part)
    return made.getvalue()


def test_the_authors_cover_and_contents_are_not_doubled_and_the_pages_are_true():
    """Each entry of the contents names the page on which its heading is."""
    cover, contents, *_ = pages = list_pages(build(read()))
    lines = "Child A Author: Independent reviewer Final report, November 2026"
    assert cover == f"{NAME} {word_report.TITLE} {lines}"
    assert " ".join(pages).count("Contents") == 1
    for number, chapter in enumerate(word_report.CHAPTERS, 1):
        page = int(re.search(rf"{number} {chapter}[ .]+(\d+)", contents)[1])
        assert f"{number} {chapter}" in pages[page - 1]
        assert pages[page - 1].endswith(f"Review report, page {page} of {len(pages)}")


def test_every_word_of_the_source_is_shown_or_accounted_for():
    """Paragraphs keep their author's numbers, and a footnote is on the page that refers to it."""
    reading, pages = read(), list_pages(build(read()))
    whole = " ".join(pages)
    for absent in ("[", "original", "Main text", word_report.RUNNING_HEAD, word_report.COMMENT):
        assert absent not in whole
    assert list_left_out(reading, [], PAPER) == [
        "the author's list of contents, for which a new one is made",
        "the running header and footer",
        "comments",
    ]
    for block in reading.blocks:
        words = reading.text[block.start : block.end]
        if block.kind is BlockKind.LIST_ITEM:
            assert " ".join(re.split("Tilly|Carys", words)[0].split()[:4]) in whole
    (page,) = [one for one in pages if "not to blame." in one]
    assert word_report.FOOTNOTES[0] in page
    all_of_it = " ".join(list_pages(build(reading, paper=replace(PAPER, whole=True))))
    assert word_report.COMMENT in all_of_it
    assert word_report.RUNNING_HEAD in all_of_it


def test_it_is_tagged_and_holds_no_link():
    """A drawn genogram is a figure, whose alt text has labels; the same input gives the same file."""
    pdf = build(read())
    tags = list_tags(pdf)
    wanted = {"Title", "TOC", "TOCI", "H1", "H2", "L", "Lbl", "TH", "Reference", "Note"}
    assert wanted <= {tag for tag, _ in tags}
    assert [alt for tag, alt in tags if tag == "Figure"] == [
        "The household: Child A and both parents. Father; Mother; Child A"
    ]
    assert b"/Annot" not in pdf
    assert pdf == build(read())


def test_the_reader_of_bundles_shows_chapters_numbers_notes_and_the_diagram():
    """A footnote follows its paragraph, and only the page with a figure is shown as a picture."""
    sections = released_screen(SANDBOX, BytesSource(build(read())), "pdf", 1).sections
    said = [(one.kind, *one.cells) for section in sections for one in section.passages]
    assert ("paragraph", word_report.TITLE) in said
    at = said.index(("heading", "1 Introduction"))
    assert said[at + 1][1].startswith("1.1 This review is about Child A,")
    assert said[at + 1][1].endswith("not to blame.\N{SUPERSCRIPT ONE}")
    assert said[at + 2] == ("note", f"1 {word_report.FOOTNOTES[0]}")
    assert ("list-item", "(b) How did they share what they knew?") in said
    (pictured,) = [one for one in sections if one.picture]
    assert any("The household" in one.cells[0] for one in pictured.passages)


@pytest.mark.parametrize(
    ("passage", "absent"),
    [
        (("Official: draft", "Local child"), "Local child"),
        (("Appendix: glossary\t", "seriously harmed"), "seriously"),
        (("The household: ", "both parents"), "both parents"),
        (("The genogram shows", "[2]"), word_report.FOOTNOTES[1]),
        (("A genogram is", "in it."), "A genogram is"),
        (("3 March 2025", "neighbour."), "Officers"),
    ],
)
def test_a_withheld_passage_leaves_its_mark_wherever_it_begins(passage, absent):
    """In a header, the contents, alt text, a note or a table; its footnotes go with it."""
    pdf = build(read(), passage)
    text = " ".join(list_pages(pdf))
    assert "[Withheld]" in text
    assert absent not in text + str(list_tags(pdf))


def test_a_diagram_with_anything_withheld_is_not_drawn():
    """Its shapes would tell who is missing."""
    pdf = build(read(), ("Marek Novak", "Marek Novak"))
    assert "[Diagram not shown] [Withheld] Mother Child A" in " ".join(list_pages(pdf))
    assert "Figure" not in dict(list_tags(pdf))


def test_only_a_paper_has_its_alt_text_read():
    """An agency's record has its diagrams too, and a stored reading keeps the shapes."""
    record = read(hint="")
    assert len(record.formatting.diagrams) == 1
    assert "both parents" not in record.text
    assert from_bytes(to_bytes(read())) == read()
    father, _, _, descent, _ = read().formatting.diagrams[0]
    assert read().text[father.start : father.end] == "Marek Novak"
    assert (descent.kind, descent.points) == ("line", (180, 25, 180, 100))


def test_floating_shapes_are_one_diagram_and_an_unknown_shape_makes_none():
    """A shape that is deleted with tracked changes is not drawn."""

    def float_shapes(part):
        group = re.search("<w:r><mc:AlternateContent>.*</mc:AlternateContent></w:r>", part)[0]
        runs = []
        for shape in re.findall("<wps:wsp>.*?</wps:wsp>", group):
            x, y = re.search(r'<a:off x="(\d+)" y="(\d+)"', shape).groups()
            runs.append(
                '<w:r><w:drawing><wp:anchor><wp:positionH relativeFrom="column">'
                f"<wp:posOffset>{x}</wp:posOffset></wp:positionH>"
                f'<wp:positionV relativeFrom="paragraph"><wp:posOffset>{y}</wp:posOffset>'
                f"</wp:positionV><a:graphic><a:graphicData>{shape}</a:graphicData></a:graphic>"
                "</wp:anchor></w:drawing></w:r>"
            )
        return part.replace(group, f"{''.join(runs)}<w:del>{runs[0]}</w:del>")

    (floating,) = read(change_report(float_shapes)).formatting.diagrams
    assert [one.points for one in floating] == [one.points for one in read().formatting.diagrams[0]]
    unknown = read(change_report(lambda part: part.replace('prst="ellipse"', 'prst="heart"')))
    assert "[drawn line, position not shown]" in " ".join(list_pages(build(unknown)))
    assert "brackets mark their places" in list_left_out(unknown, [], PAPER)[-1]


def test_a_paper_without_a_cover_gets_one_and_typed_contents_find_their_headings():
    """Its author used no styles."""
    word, headings = Document(), ("Summary", "Findings", "Next steps")
    for line in ("Contents", *(f"{one} ........ {at}" for at, one in enumerate(headings, 7))):
        word.add_paragraph(line)
    for heading in headings:
        word.add_paragraph(heading)
        word.add_paragraph("As is said on page 8, Tilly was heard.")
    reading = read(save(word))
    cover, text = list_pages(build(reading))
    assert re.sub(r"[ .]+(?=\d )|[ .]+(?=2$)", " ", cover) == (
        f"{NAME} Review report Written by us May 2027 Contents Summary 2 Findings 2 Next steps 2"
    )
    assert text.startswith("Summary As is said on page 8, Child A was heard. Findings")
    assert "page numbers" in list_left_out(reading, [], PAPER)[-1]


def test_a_letter_has_one_letterhead_and_no_cover_contents_or_page_number():
    """The partnership's name with which its text begins is the letterhead."""
    word = Document()
    for heading in (NAME, "Why we are writing", "What we decided", "Who you can talk to"):
        word.add_heading(heading)
        word.add_paragraph("About Tilly.")
    letter = Paper(Opening.LETTER, "A letter for you", Publisher(NAME), date="May 2027")
    (page,) = list_pages(build(read(save(word)), paper=letter))
    assert page.startswith(f"{NAME} A letter for you May 2027 About Child A. Why we are writing")
    assert page.endswith("Who you can talk to About Child A.")


@pytest.mark.parametrize(
    ("written", "read_as"),
    [
        ("[Child A]'s bag", "Child A's bag"),
        ("[Child A]\u2019 bag", "Child A\u2019s bag"),
        ("She said 'I saw [Child A]' and left", "She said 'I saw Child A' and left"),
        ("The social worker [Social Worker 2] rang",) * 2,
        ("On [date: spring], and in [date: May 2026]",) * 2,
        ("seen on [Day 0 - 14]",) * 2,
        ("She was [age 5 to 9], he aged [age 1 to 4]",) * 2,
        ("at [address] on [date]: [Withheld]", "at [address] on [date]: [Withheld]"),
    ],
)
def test_only_a_name_reads_as_words(written, read_as):
    """A bare apostrophe would tell that the name ends in s."""
    parts = filter(None, re.split(r"(\[.*?\])", written))
    pieces = [Piece(one, label=one.startswith("[")) for one in parts]
    labelled = write_labels(pieces, {"[Child A]", "[Social Worker 2]"})
    assert "".join(one.text for one in labelled) == read_as


def test_the_verifier_finds_a_secret_across_labels_without_brackets():
    """It passes over them as it does over those in brackets."""
    secrets = Secrets(
        passages=["she saw Tilly hide food from Carys at night"], names=["Tilly Carys"]
    )
    view = View("file/pdf-text-1", "she saw Child\nA hide food from Mother at night")
    assert not SecretRuns(secrets).occur_in(view)
    assert SecretRuns(replace(secrets, labels=["Child A", "Mother"])).occur_in(view)


def test_a_pdf_of_prose_loses_its_running_lines():
    """They would stand in the middle of the new pages."""
    made = BytesIO()
    pdf = Canvas(made)
    for number, finding in enumerate(("Tilly was hungry", "Nobody asked", "Plans closed"), 1):
        pdf.drawString(72, 800, "Official draft")
        for line in range(2):
            pdf.drawString(72, 700 - 60 * line, f"{finding} in the {('spring', 'autumn')[line]}.")
        pdf.drawString(72, 40, f"Sheet {number}")
        pdf.showPage()
    pdf.save()
    reading = read(made.getvalue())
    text = " ".join(list_pages(build(reading)))
    assert "Child A was hungry in the spring." in text
    assert "Plans closed in the autumn." in text
    assert "Official draft" not in text
    assert "Sheet" not in text
    assert list_left_out(reading, [], PAPER) == ["the running header and footer"]
