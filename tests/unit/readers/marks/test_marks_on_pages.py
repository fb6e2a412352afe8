"""Whatever a page shows besides its words is in the reading, and decoration is not."""

import io
import random

import pypdfium2
import pytest
from PIL import Image, ImageDraw, ImageFilter

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.page_edition import build_page_edition
from services.redaction.readers.host.client import render_pages
from shared.ports.source import BytesSource
from tests.builders import vector_pdfs
from tests.builders.marked_pages import MarkedLine, make_marked_pdf, scan_pdf
from tests.builders.typeset import typeset

pytestmark = pytest.mark.slow

WORDS = "father lodger school garden kitchen teacher bruise morning doctor window".split()
GONE = "<taken out>"
SCANNED = {
    **dict.fromkeys(("empty black", "empty marker", "empty grey"), GONE),
    **dict.fromkeys(("ring", "pen-ring"), "{} [ringed]"),
    **dict.fromkeys(("yellow", "green", "pink"), "{} [highlighted]"),
    "": "{}",
}
TYPED = {
    **SCANNED,
    **dict.fromkeys(("empty white", "empty image", "over black", "over white", "black"), GONE),
    **dict.fromkeys(("translucent", "/Redact", "/Highlight black", "/Square black"), GONE),
    "/Ink black": GONE,
    **dict.fromkeys(("frame", "/Circle"), "{} [ringed]"),
    **dict.fromkeys(("blue", "/Highlight yellow"), "{} [highlighted]"),
    "empty red": "[shaded red]",
    "empty arrow": "[drawing]",
    "/Stamp": "{} [drawing]",
    "/Text": "{} [comment]",
}
TABLE = "#table(columns: (90pt, 90pt, 90pt), {})[Day][Seen][][Monday][at home][][Friday][out][]"
DECORATION = {
    "shaded header": TABLE.format("fill: (_, y) => if y == 0 { green }"),
    "first column": TABLE.format("fill: (x, _) => if x == 0 { yellow }"),
    "stripes": TABLE.format("stroke: none, fill: (_, y) => if y == 1 { luma(190) }"),
    "white on black": "Status #box(fill: black, outset: 3pt, text(white)[closed]) today",
    "panel": "#block(fill: aqua, stroke: black, inset: 12pt, radius: 9pt, lorem(40))",
    "letterhead": "#place(top, dy: -40pt, rect(width: 100%, height: 20pt, fill: black))Dear all",
    "thick rule": "Report #line(length: 100%, stroke: 4pt) Summary",
    "gradient": "#block(width: 100%, inset: 9pt, fill: gradient.linear(aqua, yellow))[Plan]",
}


def show(reading: Reading) -> str:
    """The text on one line, without what starts as taken out."""
    text = reading.text
    for start, end in reversed(reading.blacked_out):
        text = text[:start] + GONE + text[end:]
    return " ".join(text.split())


def make_lines(chance: random.Random, kinds: dict[str, str]) -> list[MarkedLine]:
    """A line of random words for each kind of mark, in random order."""
    return [
        (" ".join(chance.sample(WORDS, chance.randint(2, 5))), *chance.sample(WORDS, 2), how)
        for how in chance.sample(list(kinds), len(kinds))
    ]


def find_lost(lines: list[MarkedLine], reading: Reading) -> list[MarkedLine]:
    """The lines that do not read as they should."""
    text = show(reading)
    return [one for one in lines if f"{one[0]} {TYPED[one[3]].format(one[1])} {one[2]}" not in text]


@pytest.mark.parametrize("seed", range(6))
def test_every_mark_on_a_typed_page_is_named_in_its_place(read, seed):
    """And the officer is told."""
    chance = random.Random(seed)
    lines = make_lines(chance, TYPED)
    reading = read(make_marked_pdf(lines, chance.uniform(9, 13), pitch=24.5)).reading
    assert not find_lost(lines, reading), show(reading)
    assert {"blacked-out", "marks-on-pages", "drawings"} <= set(reading.warnings)
    assert not reading.spots


@pytest.mark.parametrize(("seed", "kind"), [(0, "JPEG"), (1, "PDF")])
def test_every_mark_on_a_scan_is_named_in_its_place(read, seed, kind):
    """None is offered as handwriting, which would be covered."""
    chance = random.Random(seed)
    lines = make_lines(chance, SCANNED)
    page = make_marked_pdf(lines, chance.uniform(10, 13))
    reading = read(scan_pdf(page, chance.uniform(-2, 2), kind), ocr=True).reading
    assert not find_lost(lines, reading), show(reading)
    assert not reading.spots


def test_close_letters_on_a_soft_scan_are_no_highlight(read):
    """Their blur greys the paper between them; a word on a grey ground is still named."""
    chance, short = random.Random(9), "was case are a Mill name seen mum came some".split()
    lines = [(" ".join(chance.sample(short, 10)), "", "", "") for _ in range(20)]
    page = make_marked_pdf([*lines, ("the father", "teacher", "doctor", "silver")], 9, pitch=16.3)
    image = pypdfium2.PdfDocument(page)[0].render(scale=200 / 72).to_pil()
    image.filter(ImageFilter.GaussianBlur(0.6)).save(scan := io.BytesIO(), "PDF", resolution=200)
    text = show(read(scan.getvalue(), ocr=True).reading)
    assert "teacher [highlighted] doctor" in text
    assert text.count("highlighted") == 1, text


def test_an_answer_that_cannot_be_read_takes_the_others_with_it(read):
    """The one that was not chosen never stands alone: both go, or both stay as handwriting."""
    lines = [(" ".join(WORDS), "", "", "")] * 2
    lines += [("Was the child seen alone?   Always", "Never", "", "scrawled-ring")]
    reading = read(scan_pdf(make_marked_pdf(lines)), ocr=True).reading
    (other,) = (w for w in reading.pages[0].words if reading.text[w.start : w.end] == "Always")
    assert all(spot.x0 <= other.x0 and other.x1 < spot.x1 for spot in reading.spots)
    assert "[not read]" in reading.text if reading.spots else reading.handwritten


@pytest.mark.parametrize(
    ("markup", "told"),
    [
        ("Seen? Yes / #highlight[No]", "Seen? Yes / [highlighted: No]"),
        ("Seen? #highlight[Yes]/No", "Seen? Yes/No [highlighted: Yes]"),
        ("Risk Low #highlight[Medium] High", "Risk Low [highlighted: Medium] High"),
        ("he #highlight[was not] there", "he [highlighted: was not] there"),
        (
            "by #highlight[Amelia] Okafor today",
            "by Amelia Okafor [an earlier word is highlighted] today",
        ),
        ("999 #highlight[000] 0018", "999 000 0018 [an earlier word is highlighted]"),
        (
            "seen by #highlight[Amelia] \\ Okafor",
            "seen by Amelia Okafor [an earlier word is highlighted]",
        ),
        (
            TABLE.format("fill: (x, y) => if x == 2 { (none, red, green).at(y) }"),
            "Day Seen Monday at home [shaded red] Friday out [shaded green]",
        ),
        (
            "#table(columns: 2, inset: 9pt)[Day][Risk][One][#highlight[open]]\nThe end",
            "Day Risk One open [highlighted] The end",
        ),
    ],
)
def test_a_remark_names_the_answer_and_cuts_no_value(read, markup, told):
    """Detection must still find a name or a number whole."""
    assert show(read(typeset(markup)).reading) == told


def test_a_black_cell_stays_in_its_column(read):
    """Also where it touches a black header."""
    markup = (
        "#table(columns: (90pt,) * 3, fill: (x, y) => if y == 0 or (x, y) == (1, 1) { black }, "
        "..([Day], [Source], [Risk]).map(text.with(white)))[One][][open][Two][school][open]"
    )
    assert "One\t[blacked out by the sender]\topen" in read(typeset(markup)).reading.text


@pytest.mark.parametrize("markup", DECORATION.values(), ids=DECORATION)
def test_decoration_gets_no_remark(read, markup):
    """Nor is anything of it taken out or offered."""
    reading = read(typeset(f"#v(150pt)\n{markup}")).reading
    assert "[" not in reading.text
    assert not reading.blacked_out
    assert not reading.spots


def test_a_page_edition_keeps_remarks_and_says_where_a_comment_was(read, sandbox):
    """Also in a line that is set afresh."""
    data = make_marked_pdf([("Amelia seen? Yes", "No", "", "ring"), ("We", "went", "in", "/Text")])
    reading, out = read(data).reading, io.BytesIO()
    pages = render_pages(sandbox, BytesSource(data), 100)
    build_page_edition(reading, [Replacement(0, 6, "[Child A]")], pages, out, title="Document 1")
    text = pypdfium2.PdfDocument(out.getvalue())[0].get_textpage().get_text_range()
    assert (
        " ".join(text.split()) == "[Child A] seen? Yes No [ringed] We went [comment at the end] in"
    )


@pytest.mark.parametrize("make", [vector_pdfs.pattern_on_page, vector_pdfs.soft_mask])
def test_words_that_are_no_text_are_regions_to_cover(read, sandbox, make):
    """Without text recognition too: outside words and regions the page is blank."""
    data = make(dict.fromkeys(("pdf-pattern-page", "pdf-mask"), "Hilda Kelmarsh"))
    reading = read(data).reading
    (page,) = render_pages(sandbox, BytesSource(data), 72)
    image = Image.frombytes(page.mode, (page.width_px, page.height_px), page.pixels).convert("L")
    for one in (*reading.spots, *reading.pages[0].words):
        ImageDraw.Draw(image).rectangle((one.x0 - 2, one.y0 - 1, one.x1 + 2, one.y1 + 1), 255)
    assert image.getextrema() == (255, 255)
