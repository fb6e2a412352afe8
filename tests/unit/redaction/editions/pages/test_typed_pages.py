"""A typed page stays real type over its ground, or is painted where that would not be faithful."""

import io
from types import SimpleNamespace

import numpy as np
import pikepdf
import pytest
from PIL import ImageFilter
from reportlab.pdfbase import pdfmetrics
from reportlab.pdfbase.ttfonts import TTFont

from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.proving.grounds import Grounds
from shared.pdf.fonts import FONT_FILES
from shared.ports.source import BytesSource
from shared.reader.released import released_screen
from tests.build_once import SANDBOX
from tests.builders.editions.typed import (
    NAME,
    PLAIN,
    SIZE,
    Source,
    draw,
    extract_ground,
    extract_strings,
    list_ways,
    locate,
    type_pages,
)

pytestmark = pytest.mark.slow

YELLOW, BLUE = (255, 255, 0), (0, 0, 255)
NAMES = ["Jo", "Illi", "Mwmwm", "Siobhan Gallagher", "Gjpqy Featherstonehaugh"]


def measure(text: str) -> float:
    """Return the width of a text in the pages' font."""
    return pdfmetrics.stringWidth(text, "Helvetica", 11)


def write(page, y: float, before: str, marked: str, after: str, mark: str) -> None:
    """Write a line with an underline, a strike or a highlight on some of its words."""
    left, width = 40 + measure(before), measure(marked)
    if mark == "highlight":
        page.setFillColorRGB(1, 1, 0)
        page.rect(left, y - 3, width, 13, stroke=0, fill=1)
    else:
        page.setFillColorRGB(0, 0, 1)
        page.rect(left, y + (3 if mark == "strike" else -2), width, 0.8, stroke=0, fill=1)
    page.setFillGray(0)
    page.drawString(40, y, before + marked + after)


def is_blank(picture) -> bool:
    """Return whether a picture is all white."""
    return picture.convert("L").getextrema() == (255, 255)


def span_colour(picture, colour) -> tuple[float, float]:
    """Return from where to where a picture of ``draw`` has a colour, in points."""
    near = np.abs(np.asarray(picture, int) - colour).max(axis=2) < 90
    columns = np.flatnonzero(near.any(axis=0))
    return columns[0] / 2, columns[-1] / 2


def test_an_unredacted_rebuild_looks_like_its_source_and_its_ground_has_no_words():
    """Faces, sizes, colours, a raised ending, a bullet, Polish letters and a shaded cell."""
    pdfmetrics.registerFont(TTFont("Carlito", FONT_FILES / "faces/carlito-regular.ttf"))

    def letter(page):
        page.setFont("Times-Bold", 16)
        page.drawString(40, 205, "Record of the visit")
        page.setFont("Carlito", 12)
        page.setFillColorRGB(0.7, 0, 0)
        page.drawString(40, 180, "The family comes from Łódź, and paid £14.")
        page.setFillGray(0.85)
        page.rect(30, 120, 300, 24, stroke=1, fill=1)
        page.setFillGray(0)
        page.setFont("Courier", 10)
        page.drawString(40, 128, "Weight 10.4 kg")
        page.setFont("Helvetica", 11)
        page.drawString(40, 90, "Seen on the 20")
        page.setFont("Helvetica", 7)
        page.drawString(40 + measure("Seen on the 20"), 94, "th")

    source = Source.read(type_pages(letter))
    copy = source.build()
    assert list_ways(copy) == ["type"]
    assert extract_strings(copy).split() == source.reading.text.split()
    own, original = (
        np.asarray(draw(pdf).filter(ImageFilter.GaussianBlur(2)), int)
        for pdf in (copy, source.content)
    )
    # No two faces have the same strokes, so it is measured against the page without any word.
    bare = extract_ground(copy).resize(draw(copy).size).filter(ImageFilter.GaussianBlur(2))
    assert np.abs(own - original).sum() < np.abs(np.asarray(bare, int) - original).sum() / 4
    for word in ("Record", "Łódź", "£14", "10.4", "20", "kg"):
        assert locate(copy, word)[::2] == pytest.approx(locate(source.content, word)[::2], abs=0.6)
    ground = extract_ground(copy)
    cell = (55, 190, 695, 260)
    assert not is_blank(ground.crop(cell))
    ground.paste("white", cell)
    assert is_blank(ground)


def test_five_names_of_different_widths_in_one_place_give_the_same_copy():
    """Also underlined, highlighted, centred, set to the right, and in a cell."""
    copies = set()
    for name in NAMES:

        def about(page, name=name):
            page.drawCentredString(SIZE[0] / 2, 220, f"Report on {name}")
            page.drawRightString(SIZE[0] - 40, 200, f"Ref {name}")
            page.drawString(40, 180, f"On Monday {name} came with a bag.")
            write(page, 160, "Write to ", name, " about it.", "underline")
            write(page, 140, "Ask ", name, " again.", "highlight")
            page.grid([36, 200, 300], [90, 110])
            page.drawString(40, 96, name)
            page.drawString(204, 96, "Seen")

        source = Source.read(type_pages(about))
        copies.add(source.build(source.want(name)))
    [copy] = copies
    assert list_ways(copy) == ["type"]
    assert extract_strings(copy).count("[Child A]") == 6


@pytest.mark.parametrize(
    ("mark", "colour"), [("strike", BLUE), ("underline", BLUE), ("highlight", YELLOW)]
)
def test_a_mark_moves_with_its_words(mark, colour):
    """The label is shorter than the name, so the words after it move to the left."""
    before = f"{NAME} Featherstonehaugh was "
    pdf = type_pages(lambda page: write(page, 150, before, "not seen", " that week.", mark))
    source = Source.read(pdf)
    copy = source.build(source.want(f"{NAME} Featherstonehaugh"))
    left, right = locate(copy, "not seen")[::2]
    assert right < locate(pdf, "not seen")[0]
    assert span_colour(draw(copy), colour) == pytest.approx((left, right), abs=1.5)
    assert is_blank(extract_ground(copy))


def ring(page):
    """A ring round a word that would move."""
    page.drawString(40, 150, f"Was {NAME} seen? Yes No")
    left = 40 + measure(f"Was {NAME} seen? Yes ")
    page.ellipse(left - 3, 145, left + measure("No") + 3, 162)


def dashes(page):
    """A dashed line under the name is no solid bar, and ends where the name does."""
    page.drawString(40, 150, f"Signed for {NAME}")
    page.setDash(2, 2)
    page.line(40 + measure("Signed for "), 148, 40 + measure(f"Signed for {NAME}"), 148)


def half_struck(page):
    """A label cannot say which part of a name was struck out."""
    write(page, 150, "It was ", NAME[:5], f"{NAME[5:]} who came.", "strike")


def half_covered(page):
    """The source does not show all of a word."""
    page.drawString(40, 150, "The dose was 250mg")
    page.setFillGray(1)
    page.rect(40 + measure("The dose was 2"), 146, measure("50"), 14, stroke=0, fill=1)


def clipped(page):
    """A cell cuts a word off."""
    path = page.beginPath()
    path.rect(30, 140, 10 + measure("Bruising was unexpl"), 30)
    page.clipPath(path, stroke=0)
    page.drawString(40, 150, "Bruising was unexplained")


@pytest.mark.parametrize("drawing", [ring, dashes, half_struck, half_covered, clipped])
def test_a_page_that_type_would_falsify_is_painted_and_the_next_is_not(drawing):
    """The label is on both pages."""
    pdf = type_pages(drawing, lambda page: page.drawString(40, 150, f"{NAME} slept."))
    copy = Source.read(pdf).build()
    assert list_ways(copy) == ["painted", "type"]
    assert "[Child A] slept." in extract_strings(copy, 1)


@pytest.mark.parametrize(
    ("said", "drawn"), [("3", "eight"), ("5", "six"), ("1", "seven"), ("m", "u"), ("e", "o")]
)
def test_a_letter_that_the_font_draws_as_another_is_not_retyped(said, drawn):
    """The text says one dose, and the page shows another."""
    honest = type_pages(lambda page: page.drawString(40, 150, "She was given 135 mg."))
    with pikepdf.open(io.BytesIO(honest)) as pdf:
        font = pdf.pages[0].Resources.Font.F1
        font.Encoding = pikepdf.Dictionary(
            BaseEncoding=pikepdf.Name.WinAnsiEncoding,
            Differences=[ord(said), pikepdf.Name(f"/{drawn}")],
        )
        font.ToUnicode = pdf.make_stream(
            b"begincmap 1 begincodespacerange <00> <FF> endcodespacerange "
            b"1 beginbfrange <20> <7E> <0020> endbfrange endcmap"
        )
        pdf.save(lying := io.BytesIO())
    source = Source.read(lying.getvalue())
    assert "135 mg" in source.reading.text
    assert 1 not in source.grounds


def test_words_that_the_source_does_not_show_are_in_neither_type_nor_ground():
    """White, nearly white, under a box, under a caption, clipped away, and off the page."""

    def hiding(page):
        page.drawString(40, 130, "Underbox")
        page.drawString(40, 100, "Undercaption")
        page.drawString(-200, 150, "Offpage")
        page.rect(30, 125, 100, 18, stroke=0, fill=1)
        page.rect(30, 95, 120, 18, stroke=0, fill=1)
        page.setFillGray(1)
        page.drawString(40, 100, "REDACTED HERE")
        page.drawString(40, 200, "Whitewash")
        page.setFillGray(0.98)
        page.drawString(40, 180, "Palewash")
        page.setFillGray(0)
        path = page.beginPath()
        path.rect(0, 0, 10, 10)
        page.clipPath(path, stroke=0)
        page.drawString(200, 150, "Clipped")

    source = Source.read(type_pages(hiding))
    copy = source.build()
    assert list_ways(copy)[0] == "type"
    assert (
        extract_strings(copy).split()
        == f"[blacked out by the sender] {PLAIN} {PLAIN} REDACTED HERE".split()
    )
    ground = source.grounds.unpack(1)
    assert set(ground.pixels[: 160 * ground.width_px]) == {255}


def test_a_figure_that_was_corrected_with_a_white_box_is_not_set_under_the_new_one():
    """The old figure has no ink of its own, but the new one has some in its place."""

    def corrected(page):
        text = page.beginText(40, 150)
        text.textOut("Visits: ")
        text.setFont("Helvetica-Bold", 11)
        page.drawText(text)
        for number in range(6):  # more layers than the reader tells apart
            page.setFillGray(1)
            page.rect(78, 146, 14, 15, stroke=0, fill=1)
            page.setFillGray(0)
            page.drawString(80, 150, "358026"[number])

    source = Source.read(type_pages(corrected))
    copy = source.build()
    own, original = (
        np.asarray(draw(pdf, 4).crop((310, 310, 370, 380)).convert("L"), int)
        for pdf in (copy, source.content)
    )
    assert (255 - own).sum() == pytest.approx((255 - original).sum(), rel=0.2)


def test_a_label_without_room_is_a_letter_with_a_key_and_is_read_out_in_its_place():
    """The source's own "[a]" is not used, and the page grows by the key."""

    def narrow(page):
        page.grid([36, 62, 300], [140, 160, 180])
        for y in (146, 166):
            page.drawString(40, y, "Jo")
            page.drawString(66, y, "was late [a]")

    source = Source.read(type_pages(narrow))
    copy = source.build(source.want("Jo", "Social Worker 2"))
    assert list_ways(copy) == ["type"]
    assert extract_strings(copy).endswith("[b][b]Key: [b] = [Social Worker 2] ")
    assert locate(copy, "Key:")[1] > SIZE[1]
    [section] = released_screen(SANDBOX, BytesSource(copy), "pdf", 1).sections
    read = " ".join(cell for passage in section.passages for cell in passage.cells)
    assert read.count("[Social Worker 2] was late [a]") == 2
    assert "[b]" not in read
    assert section.picture


def test_a_box_hides_its_words_and_its_ground():
    """A box that only cuts a word has the page painted, so that the rest of the word stays."""

    def sketch(page):
        page.drawString(40, 150, "Secret words here")
        page.circle(200, 153, 4, fill=1)

    source = Source.read(type_pages(sketch))
    copy = source.build(source.want(regions=[Region(1, 35, 75, 220, 100)]))
    assert list_ways(copy) == ["type"]
    assert "[Removed]" in extract_strings(copy)
    assert "Secret" not in extract_strings(copy)
    assert len(extract_ground(copy).crop((90, 170, 445, 200)).getcolors()) == 1
    cut = source.build(source.want(regions=[Region(1, 35, 75, 55, 100)]))
    assert list_ways(cut) == ["painted"]


def test_pages_share_a_ground_and_a_copy_from_the_cache_or_a_dump_is_the_same():
    """The closing page is type too."""

    def headed(words):
        return lambda page: (page.line(30, 210, 390, 210), page.drawString(40, 150, words))

    source = Source.read(type_pages(headed(f"{NAME} came."), ring, headed("She left.")))
    wanted, kept = source.want(held_back=["2"]), {}
    cache = SimpleNamespace(fetch=lambda _: set(kept), get=kept.get, put=kept.__setitem__)
    copy = source.build(wanted, cache=cache)
    assert list_ways(copy) == ["type", "painted", "type", "type"]
    assert "file 2." in extract_strings(copy, 3)
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        first, _, third, _ = (page.Resources.XObject.I.objgen for page in pdf.pages)
    assert first == third
    assert source.build(wanted, cache=cache) == copy
    source.grounds = Grounds.load(BytesSource(b"".join(source.grounds.dump())))
    assert source.build(wanted) == copy


def test_a_painted_line_keeps_a_raised_figure_and_an_underlined_answer():
    """The ring has the page painted. Typed again, the lines would say 31, and choose nobody."""

    def answers(page):
        ring(page)
        write(page, 110, f"{NAME} lives with: mother / ", "father", " / other", "underline")
        page.drawString(40, 80, f"{NAME} missed 3")
        page.setFont("Helvetica", 7)
        page.drawString(40 + measure(f"{NAME} missed 3"), 84, "1")

    source = Source.read(type_pages(answers))
    copy = source.build()
    assert list_ways(copy) == ["painted"]
    assert NAME not in extract_strings(copy)
    left, _, right, _ = locate(source.content, "father")
    assert span_colour(draw(copy), BLUE) == pytest.approx((left, right), abs=1.5)
    x = 2 * (40 + measure(f"{NAME} missed 3"))
    beside_the_figure = draw(copy).crop((x + 1, 2 * 150, x + 12, 2 * 162))
    assert not is_blank(beside_the_figure.crop((0, 0, 11, 12)))
    assert is_blank(beside_the_figure.crop((0, 15, 11, 24)))


def test_a_longer_label_does_not_run_into_the_next_column():
    """That column has one line, which is not level with the first column's."""

    def columns(page):
        page.drawString(40, 150, "The officer then rang Jo at home")
        page.drawString(212, 143, "Nobody answered the door.")

    source = Source.read(type_pages(columns))
    copy = source.build(source.want("Jo", "Social Worker 2"))
    assert list_ways(copy) == ["type"]
    assert locate(copy, "home")[2] < 212


@pytest.mark.parametrize("ending", [". She came.", "'s bag was there.", ", who came."])
def test_no_line_begins_with_what_ended_a_name_that_ran_on(ending):
    """The label of a name on two lines stands with its full stop, comma or apostrophe."""

    def note(page):
        page.drawString(40, 180, "The nurse went to the house and spoke there with Siobhan")
        page.drawString(40, 166, f"Gallagher{ending}")

    source = Source.read(type_pages(note))
    copy = source.build(source.want("Siobhan Gallagher"))
    assert list_ways(copy) == ["type"]
    assert extract_strings(copy).count("[Child A]") == 1
    _, label_top, _, _ = locate(copy, "[Child A]")
    _, rest_top, _, _ = locate(copy, ending.split()[-1])
    assert label_top == pytest.approx(rest_top, abs=3)
