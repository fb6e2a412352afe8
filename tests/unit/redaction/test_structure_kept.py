"""Words keep their neighbours, from a file that the test makes to its proved copy."""

from dataclasses import replace

import pypdfium2
import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.passages.record_passages import split_passages
from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Replacement
from services.redaction.editions.typeset.tabbed_lines import with_columns
from services.redaction.engine.copies import pipeline
from services.redaction.engine.passages.hints import Hint
from services.redaction.handlers.rules.passages.hints import find_hints
from services.redaction.readers.host.client import read_document
from services.redaction.readers.office.slides.pages import has_all_words
from shared.domain.copies.audience import Audience
from shared.ports.program import MemorySource
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders import files, formats, word_report
from tests.builders.marked_files import EMU, W, floating, line, mail, outline, run, slide, table
from tests.servers import program

pytestmark = pytest.mark.slow

REGISTER = load_register(
    '{"entries": [{"label": "Mother", "kind": "person", "names": ["Ada Quill"]}]}'
)
WANTED = pipeline.Wanted(Audience.parse("REVIEWER"), REGISTER, (), "Document 1")
PAGE = "<w:sectPr><w:pgSz w:w='11906'/><w:pgMar w:left='1134' w:right='1134'/></w:sectPr>"
RULED = "<w:tblBorders><w:left w:val='single'/><w:top w:val='single'/></w:tblBorders>"
CHUNK = "<w:altChunk r:id='rId1'/>"


def read(data):
    """What the sandbox reads."""
    return read_document(SANDBOX, BytesSource(data), ocr=False).reading


def list_rows(reading):
    """The cells of every row."""
    rows = (one for one in with_columns(reading, []).blocks if one.cells)
    return [[reading.text[start:end] for start, end in one.cells] for one in rows]


def release(reading, wanted=WANTED):
    """The page of a copy, and the verifier's report."""
    with pipeline.Witness() as witness:
        made = pipeline.build(reading, wanted, Labeller(), lambda: iter(()), witness)
        report = pipeline.prove("a.pdf", made, REGISTER, wanted.audience, (), witness)
    return pypdfium2.PdfDocument(made)[0].get_textpage(), report


@pytest.mark.parametrize(
    ("left", "fill", "placed", "covered"),
    [
        (340, "FFFFFF", "", False),
        (60, "FFFFFF", "", True),
        (340, "000000", "", True),
        (340, "FFFFFF", "<w:pPr><w:jc w:val='right'/></w:pPr>", True),
        (340, "FFFFFF", "<w:r><w:tab/></w:r>", True),
    ],
)
def test_only_words_that_a_shape_may_cover_start_as_taken_out(left, fill, placed, covered):
    """A black one is believed wherever it stands."""
    box = floating("rect", fill).replace(">0<", f">{left * EMU}<", 1)
    reading = read(files.docx(f"<w:p>{placed}{run('Consent was refused.')}{box}</w:p>{PAGE}"))
    assert bool(reading.blacked_out) == covered


def test_a_mails_table_stays_a_table():
    """Its plain text cannot say where the cross stands."""
    html = "<table><tr><td>Check<td>Done<td>Not done<tr><td>Seen alone<td><td>X</table>"
    reading = read(mail("Check\nDone\nNot done\nSeen alone\nX", html))
    assert list_rows(reading)[-1] == ["Seen alone", "", "X"]


@pytest.mark.parametrize(("kind", "tag"), [("header", "hdr"), ("footer", "ftr")])
def test_a_header_or_footer_stands_with_its_sections(kind, tag):
    """The second section inherits that of the first."""
    own = f"<w:sectPr><w:{kind}Reference w:type='default' r:id='rId{{}}'/></w:sectPr>".format
    body = line("Well.", more=f"<w:pPr>{own(1)}</w:pPr>")
    body += line("Fed.", more="<w:pPr><w:sectPr/></w:pPr>") + line("Bruised.") + own(2)
    parts = {f"{who}.xml": (kind, f"<w:{tag} {W}>{line(who)}</w:{tag}>") for who in ("Ann", "Ben")}
    one, two = f"[{kind} of sections 1 to 2] Ann", f"[{kind} of section 3] Ben"
    order = "{}\nWell.\nFed.\n{}\nBruised." if kind == "header" else "Well.\nFed.\n{}\nBruised.\n{}"
    assert read(files.docx(body, parts)).text == order.format(one, two)


@pytest.mark.parametrize("body", [line("3 March") + CHUNK, table([["3 March", CHUNK]])])
@pytest.mark.parametrize(
    ("note", "said"),
    [
        ("<html><title>Note</title><p>Nobody came.</p></html>", "Nobody came."),
        ("<p>Seen.</p><p style='display:none'>Secret.</p>", "[embedded file, part 1]"),
    ],
)
def test_an_exported_note_stands_by_its_date(body, note, said):
    """One that cannot be read there names its part."""
    reading = read(files.docx(body + line("End."), {"note.htm": ("aFChunk", note)}))
    assert " ".join(reading.text.split()) == f"3 March {said} End."


def test_what_an_exported_note_blacks_out_starts_as_taken_out():
    """As in a web page."""
    note = "<p>Told by <span style='color:black;background:black'>the aunt</span>.</p>"
    reading = read(files.docx(CHUNK, {"note.htm": ("aFChunk", note)}))
    assert [reading.text[start:end] for start, end in reading.blacked_out] == ["the aunt"]


def test_an_embedded_file_names_its_part():
    """In the place of its icon."""
    icon = "<w:p><w:r><w:object><OLEObject xmlns='urn:o' r:id='rId1'/></w:object></w:r></w:p>"
    data = files.docx(table([["Plan", icon]]), {"a.docx": ("package", files.docx(line("Safe.")))})
    assert list_rows(read(data)) == [["Plan", "[embedded file, part 1]"]]


def test_an_empty_answer_is_said_and_a_spare_row_is_not():
    """Else the next question reads as the answer."""
    body = table([["Any risks?"], [""], ["Who saw her?"], ["A nurse"], [""]], RULED)
    assert read(files.docx(body)).text == "Any risks?\n[left empty]\nWho saw her?\nA nurse"


def test_boxes_side_by_side_on_a_slide_keep_their_columns():
    """What runs across both stands apart."""
    boxes = {
        "Lessons": (0, 0, 600, 30), "Good": (0, 50, 280, 30), "Bad": (320, 48, 280, 30),
        "School": (0, 90, 280, 90), "Father": (320, 95, 280, 60),
    }  # fmt: skip
    reading = read(slide(*((outline("rect", "", box), text, "") for text, box in boxes.items())))
    assert list_rows(reading) == [["Good", "Bad"], ["School", "Father"]]


@pytest.mark.parametrize("rule", ["", "----- ----- ---------\n"])
def test_a_fixed_width_log_keeps_its_columns(rule):
    """With a rule under its headings, or gaps between them."""
    reading = read(f"TIME  UNIT  ENTRY\n{rule}21:04 NORTH SHOUTING\n            NEXT DOOR".encode())
    page, report = release(reading)
    entry, *under = (
        page.get_charbox(page.search(words, match_case=True).get_next()[0], loose=True)[0]
        for words in ("ENTRY", "SHOUTING", "NEXT")
    )
    assert report.clean
    assert under == pytest.approx([entry, entry], abs=0.1)


@pytest.fixture(scope="module")
def genogram():
    """Two parents and their child."""
    shapes = word_report._draw_shapes(word_report.Family("infant", "wife", "husband"))
    return read(files.docx(f"{line('The family')}<w:p {word_report._NAMES}>{shapes}</w:p>"))


def test_a_genogram_is_drawn(genogram):
    """The child stands between the parents, and below them."""
    page, report = release(genogram)
    father, child, mother = (
        page.get_charbox(page.search(one).get_next()[0]) for one in ("husband", "infant", "wife")
    )
    assert report.clean
    assert father[0] + 50 < child[0] < mother[0] - 50
    assert child[1] < father[1] - 50


@pytest.mark.parametrize("words", ["husband", "[diagram 1]"])
def test_a_genogram_of_which_anything_is_withheld_is_left_out(genogram, words):
    """Its other boxes would read as a list."""
    at = genogram.text.index(words)
    gone = Replacement(at, at + len(words), "[Withheld]")
    page, report = release(genogram, replace(WANTED, withheld=[gone]))
    assert report.clean
    assert "[Diagram not shown]" in page.get_text_range()
    assert not {"husband", "infant", "wife"} & set(page.get_text_range().split())


def test_a_genogram_is_a_stop_for_a_relative(genogram):
    """Whatever its boxes say."""
    hints = find_hints(genogram, [], Audience.parse("FAMILY:Mother"), REGISTER)
    stopped = [
        genogram.text[slice(*passage.text_ranges[0])]
        for passage, own_hints in zip(split_passages(genogram), hints, strict=True)
        if Hint.PICTURE in own_hints
    ]
    assert any(words.startswith("[diagram 1]") for words in stopped)


def test_the_verifier_stops_a_copy_that_lost_one_word(monkeypatch):
    """Though it stands elsewhere too. A word that a line's end breaks is not lost."""
    reading, real = read(b"No bruises. No food. " + b"abcdefg" * 40), pipeline.build_text_edition
    report = release(reading)[1]
    assert report.clean
    assert "all-words" in report.checks
    lost = [Replacement(0, 2, "")]
    monkeypatch.setattr(pipeline, "build_text_edition", lambda r, _, **more: real(r, lost, **more))
    assert "words-missing" in str(release(reading)[1].findings)


def test_slides_with_drawings_keep_their_pages_if_no_word_is_lost():
    """Not if the sender hid anything, which other fonts might uncover."""
    program("soffice")
    words, hidden = (
        formats.shape(formats.run("No referral")),
        formats.shape(formats.run("Aunt"), top=3, hidden=True),
    )
    arrow = formats.shape("", top=2).replace('"rect"', '"rightArrow"')
    parts = []
    result = read_document(
        SANDBOX,
        BytesSource(formats.pptx(words + arrow)),
        ocr=False,
        on_attachment=lambda _, pieces: parts.append(b"".join(pieces)),
    )
    assert "slide-pages" in result.reading.warnings
    assert "No referral" in read(parts[0]).text
    assert not has_all_words(MemorySource(formats.pptx(words + words)), parts[0])
    assert "slide-pages-left-out" in read(formats.pptx(words + arrow + hidden)).warnings
    assert not read(formats.pptx(words)).warnings
