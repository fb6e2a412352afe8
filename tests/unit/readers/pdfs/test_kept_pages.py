"""Only a paper of plain prose is typeset again, and design is shown without being put into words."""

import io
import re

import pikepdf
import pypdfium2
import pytest
from PIL import Image, ImageDraw
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.reading.model import EditionKind
from services.redaction.domain.repeats.repeated_pages import PagedWords, match_pages
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.page_edition import build_page_edition
from services.redaction.readers.host.client import render_pages
from shared.ports.source import BytesSource
from shared.reader.released import released_pages
from tests.builders import files
from tests.builders.handwriting import write_by_hand
from tests.builders.marked_pages import make_marked_pdf
from tests.builders.typeset import typeset

pytestmark = pytest.mark.slow

PROSE = {
    "headings and lists": "= Visit\n#lorem(40)\n- one\n- two\n+ first\n+ second",
    "justified": "#set par(justify: true)\n#lorem(200)",
    "numbered paragraphs": "1.1 #h(20pt) She came.\n\n1.2 #h(20pt) She left.\n\n1.3 #h(20pt) End.",
    "running lines": "#set page(header: [Report #h(1fr) May], footer: [Draft #h(1fr) 1])\n#lorem(90)",
    "rule": "Report #line(length: 100%) Summary",
    "link": 'See #underline(text(blue, "www.example.org/help")) for more.',
    "white ground": "#block(fill: white, inset: 9pt, lorem(30))",
}
LAID_OUT = {
    "table": "#table(columns: 2)[Day][Seen][Monday][no]",
    "table without lines": "#grid(columns: (99pt, 99pt), gutter: 9pt)[Day][Seen][Monday][no]",
    "columns": "#columns(2)[#lorem(50) #colbreak() #lorem(50)]",
    "letterhead": "#place(top, dy: -40pt, rect(width: 100%, height: 20pt, fill: navy))Dear all",
    "frame": "#block(stroke: black, inset: 12pt, lorem(40))",
    "highlight": "He #highlight[was not] there.",
    "colour": "Was he seen? #text(green)[He was not.]",
    "underline": "He was #underline[not] there.",
    "slanted words": "#place(dy: 200pt, rotate(-45deg, text(60pt, silver)[DRAFT]))#lorem(40)",
    "on a later page": "#lorem(40) #pagebreak() #table(columns: 2)[Day][Seen][Monday][no]",
}
LETTER = (
    "polygon(fill: {}, (0pt, 0pt), (60pt, 0pt), (60pt, 14pt), (16pt, 14pt), (16pt, 40pt), "
    "(50pt, 40pt), (50pt, 54pt), (16pt, 54pt), (16pt, 110pt), (0pt, 110pt))"
)
FORM = (
    "#table(columns: (90pt, 90pt), fill: (x, y) => if {} {{ {} }})[Day][Hours][Mon][][Tue][][Wed][]"
)


@pytest.mark.parametrize("name", [*PROSE, *LAID_OUT])
def test_a_paper_is_typeset_again_only_if_it_is_plain_prose(read, name):
    """Anything else keeps its pages."""
    reading = read(typeset((PROSE | LAID_OUT)[name]), hint="paper").reading
    assert reading.edition is (EditionKind.TEXT if name in PROSE else EditionKind.PAGE)


@pytest.mark.parametrize(
    "markup",
    [
        PROSE["justified"],
        "Are you at home?\n#align(right)[No.]\nIs she with you?\n#align(right)[Yes.]",
    ],
    ids=["prose", "messages"],
)
def test_a_record_keeps_its_pages(read, markup):
    """Only the side on which a message stands says who sent it."""
    assert read(typeset(markup)).reading.edition is EditionKind.PAGE


@pytest.mark.parametrize("colour", ["luma(205)", "rgb(255, 190, 190)"])
def test_a_watermark_gets_no_note_and_hides_no_mark(read, colour):
    """The officer is told of it once."""
    letters = "".join(
        f"#place(dx: {x}pt, dy: 9pt, {LETTER.format(colour)})" for x in (40, 150, 260)
    )
    bar = f"#place(dx: 370pt, dy: 9pt, rect(width: 16pt, height: 110pt, fill: {colour}))"
    reading = read(
        typeset(f"{letters}{bar}#lorem(40) was #highlight[late] again. #lorem(120)")
    ).reading
    assert [reading.text[start:end] for start, end in reading.notes] == ["[highlighted]"]
    assert "watermark" in reading.warnings
    assert not reading.spots


@pytest.mark.parametrize(
    ("where", "colour", "notes"),
    [
        ("x == 1 and y > 0", "rgb(120, 170, 230)", 0),
        ("x == 1 and y > 0", "yellow", 0),
        ("x == 1 and y > 0", "red", 3),
        ("x == 1 and y > 1", "rgb(120, 170, 230)", 2),
    ],
)
def test_a_fill_of_every_box_in_a_column_is_design_unless_it_is_a_status(
    read, where, colour, notes
):
    """A fill of only some of them picks those."""
    reading = read(typeset("#v(150pt)" + FORM.format(where, colour))).reading
    assert len(reading.notes) == notes, reading.text


def test_an_empty_panel_and_a_button_get_no_note(read):
    """Neither picks anything."""
    panel = "#v(150pt) Notes #rect(width: 200pt, height: 90pt, fill: rgb(120, 170, 230)) End"
    assert read(typeset(panel)).reading.notes == ()
    with pikepdf.open(io.BytesIO(make_marked_pdf([("", "Next page", "", "yellow")]))) as pdf:
        link = pikepdf.Dictionary(Subtype=pikepdf.Name.Link, Rect=[58, 685, 114, 702])
        pdf.pages[0].Annots = [pdf.make_indirect(link)]
        pdf.save(out := io.BytesIO())
    assert read(out.getvalue()).reading.text == "Next page"


@pytest.mark.parametrize(
    ("markup", "told"),
    [
        ("Seen? Yes / #underline[No]", "Seen? Yes / [underlined: No]"),
        ("Seen? #underline[Yes]/No", "Seen? Yes/No [underlined: Yes]"),
        ("Seen? #underline[Yes / No]", "Seen? Yes / No"),
        ("There was #underline[no] answer", "There was no answer"),
    ],
)
def test_an_underline_is_named_where_it_picks_an_answer(read, markup, told):
    """A line that is set afresh would lose it."""
    assert read(typeset(markup)).reading.text == told


def test_writing_in_a_low_picture_is_a_region(read):
    """Without recognition nothing has read it, and the page shows it."""
    strip = Image.new("L", (90, 11), 255)
    ImageDraw.Draw(strip).text((1, -1), "Hilda Kelmarsh", 0)
    page = Canvas(out := io.BytesIO())
    page.drawString(60, 600, "The visit was made by")
    page.drawImage(ImageReader(strip), 60, 500, 70, 7.5)
    page.save()
    (spot,) = read(out.getvalue()).reading.spots
    assert spot.x0 < 62
    assert spot.x1 > 110


def test_a_copy_of_pages_has_its_headings_lists_and_tables_tagged(read, sandbox):
    """So the reviewer's screen and a screen reader have each cell in its column."""
    table = "#table(columns: (90pt,) * 3)[*Day*][*Who*][*What*][Mon][][rang][Tue][Amelia][came]"
    data = typeset(f"= Visits\nShe was seen twice at home.\n- by day\n- by night\n\n{table}")
    reading, out = read(data).reading, io.BytesIO()
    name = Replacement(at := reading.text.index("Amelia"), at + 6, "[Child A]")
    pages = render_pages(sandbox, BytesSource(data), 100)
    build_page_edition(reading, [name], pages, out, title="Document 1")
    (page,) = released_pages(sandbox, BytesSource(out.getvalue()), "pdf", 1)
    assert [(one.kind, *one.cells) for one in page.section.passages] == [
        ("heading", "Visits"),
        ("paragraph", "She was seen twice at home."),
        ("list-item", "by day"),
        ("list-item", "by night"),
        ("head-row", "Day", "Who", "What"),
        ("row", "Mon", "", "rang"),
        ("row", "Tue", "[Child A]", "came"),
    ]


def test_a_logo_keeps_the_pages_and_is_a_region(read):
    """It holds no page up."""
    reading = read(files.pdf_with_logo(["She was seen at home."], side=40)).reading
    assert (reading.edition, len(reading.spots)) == (EditionKind.PAGE, 1)
    assert "pages-not-read" not in reading.warnings


def find_in_copy(sandbox, read, data: bytes, names: list[str]) -> dict[str, tuple]:
    """The boxes of the words of a copy in which each name is "[P0]", "[P1]" and so on."""
    reading, out = read(data).reading, io.BytesIO()
    places = [(reading.text.index(name), len(name)) for name in names]
    made = [Replacement(at, at + size, f"[P{n}]") for n, (at, size) in enumerate(places)]
    pages = render_pages(sandbox, BytesSource(data), 150)
    build_page_edition(reading, made, pages, out, title="Document 1")
    page = pypdfium2.PdfDocument(out.getvalue())[0].get_textpage()
    text = page.get_text_range()
    return {
        word[0]: (
            page.get_charbox(word.start(), loose=True)[0],
            page.get_charbox(word.end() - 1, loose=True)[2],
        )
        for word in re.finditer(r"\S+", text)
    }


def test_labels_keep_their_columns_whatever_letter_a_value_begins_with(read, sandbox):
    """A word's box begins at its ink, which is up to a point from where the word does."""
    page = Canvas(out := io.BytesIO())
    page.drawString(60, 760, "Before the court")
    for y, row in ((700, ("The child", "Date")), (680, ("Lilly Anderson", "April"))):
        page.drawString(150, y, row[0])
        page.drawString(350, y, row[1])
    page.save()
    boxes = find_in_copy(sandbox, read, out.getvalue(), ["Lilly Anderson", "April"])
    assert boxes["[P0]"][0] == pytest.approx(150, abs=3)
    assert boxes["[P1]"][0] == pytest.approx(350, abs=3)


@pytest.mark.parametrize("day", ["6 May 2016", "16 September 2016"])
def test_a_value_that_is_set_to_the_right_stays_there(read, sandbox, day):
    """It ends where the line below it does, however long it was."""
    page = Canvas(out := io.BytesIO())
    for y, left, right in ((700, "Board", day), (686, "Agenda", "at noon")):
        page.drawString(60, y, left)
        page.drawRightString(480, y, right)
    page.drawString(60, 600, "Welcome " * 9 + "to it")
    page.save()
    boxes = find_in_copy(sandbox, read, out.getvalue(), [day])
    assert boxes["[P0]"][1] == pytest.approx(480, abs=3)


def test_an_even_picture_behind_typed_words_is_their_ground(read):
    """Covering it as a picture would take the words with it."""
    page = Canvas(out := io.BytesIO())
    ramp = Image.linear_gradient("L").rotate(90).point(lambda shade: 190 + shade // 8)
    page.drawImage(ImageReader(ramp), 55, 594, 300, 22)
    page.drawString(60, 600, "Summary of the visit")
    page.save()
    reading = read(out.getvalue()).reading
    assert (reading.text, reading.spots) == ("Summary of the visit", ())


def test_a_heading_on_its_side_keeps_its_label_in_its_cell(read, sandbox):
    """Without it nobody could tell whose marks the column holds."""
    turned = "#rotate(-90deg, reflow: true)[{}]".format
    data = typeset(
        f"#table(columns: (90pt, 22pt, 22pt), rows: (110pt, auto), align: bottom)"
        f"[Day][{turned('Amelia Okafor came')}][{turned('Nobody came')}][Monday][P][A]"
    )
    reading, out = read(data).reading, io.BytesIO()
    name = Replacement(at := reading.text.index("Amelia"), at + 13, "[Child A]")
    pages, changes = render_pages(sandbox, BytesSource(data), 150), []
    build_page_edition(reading, [name], pages, out, title="Document 1", on_page=changes.append)
    (page,) = released_pages(sandbox, BytesSource(out.getvalue()), "pdf", 1)
    assert page.text == "Day\t[Child A] came\tNobody came\nMonday\tP\tA"
    assert [text for _, text in changes[0].written] == ["[Child A]", "came"]
    for (left, top, right, bottom), _ in changes[0].written:
        assert 160 < left * 72 / 150 < right * 72 / 150 < 184
        assert 70 < top * 72 / 150 < bottom * 72 / 150 < 181


VISITS = "The chair said that Martina Pettifer had been seen at home and that all was well. " * 9
WATERMARKS = {
    "typed": "#place(dx: 40pt, dy: 30pt, rotate(-30deg, text(80pt, silver)[DRAFT]))",
    "typed and dark": "#place(dx: 40pt, dy: 30pt, rotate(-30deg, text(80pt, red)[DRAFT]))",
    "outlines": "".join(f"#place(dx: {x}pt, {LETTER.format('luma(205)')})" for x in (40, 260)),
}


@pytest.mark.parametrize("kind", WATERMARKS)
def test_a_name_over_a_watermark_is_covered_whole(read, sandbox, kind):
    """Over a pale one its line is set again, with its label, and no word looks highlighted."""
    data = typeset(WATERMARKS[kind] + VISITS)
    reading, out, changes = read(data).reading, io.BytesIO(), []
    names = [
        Replacement(*one.span(), "[A]") for one in re.finditer("Martina|Pettifer", reading.text)
    ]
    pages = render_pages(sandbox, BytesSource(data), 144)
    build_page_edition(reading, names, pages, out, title="x", on_page=changes.append)
    covered = pypdfium2.PdfDocument(data)[0].render(scale=2).to_pil().getchannel("R")
    for box in changes[0].covers:
        covered.paste(255, box)
    for word in reading.pages[0].words:
        if reading.text[word.start : word.end] in {"Martina", "Pettifer"}:
            x0, y0, x1, y1 = (round(2 * edge) for edge in word[2:6])
            assert covered.crop((x0, y0, x1, y1)).getextrema()[0] > 150
    made = pypdfium2.PdfDocument(out.getvalue())[0].render(scale=2).to_pil().convert("L")
    assert all(made.crop(box).getextrema()[0] < 150 for box, _ in changes[0].written)
    if "dark" not in kind:
        assert [text for _, text in changes[0].written].count("[A]") == len(names)
        assert set(changes[0].shades) == {255}


def test_a_page_of_tables_is_the_same_as_one_with_the_same_cells(read):
    """But not under a watermark, which may name somebody."""
    table = "#table(columns: 2, ..range(8).map(n => ([Visit #n], lorem(9 + n))).flatten())"
    one, two, marked = (
        PagedWords(read(typeset(before + table)).reading)
        for before in ("", "#v(9pt)", WATERMARKS["outlines"])
    )
    assert [match.same for match in match_pages(two, [1], one)] == [True]
    assert [match.same for match in match_pages(marked, [1], one)] == [False]


@pytest.mark.parametrize(("height", "is_logo"), [(770, True), (400, False)])
def test_the_lettering_of_a_logo_is_no_handwriting(read, height, is_logo):
    """Two people would have to confirm every page of a letter. It is a region all the same."""
    page = Canvas(out := io.BytesIO())
    lettering = write_by_hand(["growing up together here"]).crop((90, 100, 700, 200))
    page.drawImage(ImageReader(lettering), 280, height, 293, 48)
    page.drawString(60, 600, "She was seen at home.")
    page.save()
    reading = read(out.getvalue(), ocr=True).reading
    assert "together" in reading.text
    assert reading.spots
    assert bool(reading.handwritten) is not is_logo
