"""Signs, a form's lines and pictures behind words leave a page real type, and tell no length."""

from dataclasses import replace

import numpy as np
import pytest
from PIL import Image
from reportlab.lib.colors import lightsteelblue, white
from reportlab.lib.utils import ImageReader
from reportlab.pdfbase import pdfmetrics
from reportlab.pdfbase.ttfonts import TTFont

from services.redaction.domain.copies.comparison import under_boxes
from services.redaction.domain.reading import serialising
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import WITHHELD
from services.redaction.editions.pages.drawing.pixels import Region, cover_spot
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.pdfs.words.word_visibility import split_by_sight
from services.redaction.readers.recognition.ocr import GreyImage
from shared.pdf.fonts import FONT_FILES
from tests.builders.editions.typed import (
    NAME,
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

NAMES = ["Ida", "Mwmwm", "Siobhan Gallagher"]
MARKING = "NOT TO BE DISCLOSED"


def measure(text: str) -> float:
    """Return the width of a text in the pages' font."""
    return pdfmetrics.stringWidth(text, "Helvetica", 11)


def count_ink(picture: Image.Image, box: tuple[float, float, float, float]) -> int:
    """Return how many pixels are dark in a box of a page's picture, given in points."""
    scale = picture.width / SIZE[0]
    cut = picture.convert("L").crop(tuple(round(scale * edge) for edge in box))
    return int((np.asarray(cut) < 200).sum())


def copy_with_each_name(drawing) -> set[bytes]:
    """Return the distinct copies of a page that is drawn with each of the names."""
    copies = set()
    for name in NAMES:
        source = Source.read(type_pages(lambda page, name=name: drawing(page, name)))
        copies.add(source.build(source.want(name)))
    return copies


def on_drawn_line(page, name):
    """The line begins between the caption and the name."""
    page.drawString(40, 150, "Carer:")
    page.line(74, 148, 300, 148)
    page.drawString(79, 150, name)


def from_start_of_drawn_line(page, name):
    """The line begins with the name, and touches its feet."""
    page.drawString(40, 150, "Carer:")
    page.line(74, 150, 300, 150)
    page.drawString(74, 150, name)


def on_two_drawn_lines(page, name):
    """A second question follows the first line."""
    on_drawn_line(page, name)
    page.drawString(304, 150, "Age:")
    page.line(330, 148, 380, 148)
    page.drawString(334, 150, "34")


def centred_on_drawn_line(page, name):
    """Where the name begins tells its length."""
    page.drawString(40, 150, "Carer:")
    page.line(74, 148, 260, 148)
    page.drawCentredString(167, 150, name)


def over_underscores(page, name):
    """The form was printed first, and filled in afterwards."""
    page.drawString(40, 150, f"Carer: {'_' * 30} Age: ______")
    page.drawString(79, 151, name)


def over_glued_underscores(page, name):
    """The caption and its line are one word."""
    page.drawString(40, 150, f"Carer:{'_' * 30}")
    page.drawString(79, 152, name)


def between_underscores(page, name):
    """The typist took out as many underscores as the name needed."""
    page.drawString(40, 150, f"Carer: ____{name}{'_' * (26 - len(name))} Age: 34")


def before_dots(page, name):
    """A leader fills the line up to a number."""
    page.drawString(40, 150, f"Carer: {name} {'.' * (70 - 2 * len(name))} 34")


def with_underlined_spaces(page, name):
    """The line is as long as the name and twelve spaces."""
    page.drawString(40, 150, "Carer:")
    page.drawString(74, 150, name + " " * 12)
    page.rect(74, 148, measure(name + " " * 12), 0.6, stroke=0, fill=1)


def with_underline_in_pieces(page, name):
    """Each underlined space after the name has a line of its own."""
    page.drawString(40, 150, f"Carer: {name}      came")
    start = 40 + measure("Carer: ")
    for piece in (name, *" " * 5):
        page.line(start, 148, start + measure(piece), 148)
        start += measure(piece)


def after_bullet(page, name):
    """The bullet is in the string of its line."""
    page.drawString(40, 150, f"\u2022 Carer: {name} came")


@pytest.mark.parametrize(
    "drawing",
    [
        on_drawn_line,
        from_start_of_drawn_line,
        on_two_drawn_lines,
        centred_on_drawn_line,
        over_underscores,
        over_glued_underscores,
        between_underscores,
        before_dots,
        with_underlined_spaces,
        with_underline_in_pieces,
        after_bullet,
    ],
)
def test_names_of_different_widths_on_a_form_give_the_same_typed_page(drawing):
    """The copies are equal byte for byte."""
    [copy] = copy_with_each_name(drawing)
    assert list_ways(copy) == ["type"]
    assert "Carer:" in extract_strings(copy)
    assert "[Child A]" in extract_strings(copy)


@pytest.mark.parametrize(
    ("drawing", "line_end"), [(on_two_drawn_lines, 300), (over_underscores, 257)]
)
def test_a_forms_line_and_its_captions_stay_and_the_label_stands_on_it(drawing, line_end):
    """The next question does not slide onto the line."""
    source = Source.read(type_pages(lambda page: drawing(page, NAME)))
    copy = source.build()
    assert list_ways(copy) == ["type"]
    for caption in ("Carer:", "Age:"):
        assert locate(copy, caption)[0] == pytest.approx(locate(source.content, caption)[0], abs=1)
    assert 74 <= locate(copy, "[Child A]")[0] <= 80
    assert count_ink(draw(copy), (line_end - 20, 90, line_end, 94)) >= 30


def line_ends_with_name(page):
    """It begins well before the name, so it is no underline."""
    page.drawString(40, 150, "Carer:")
    page.line(74, 148, 84 + measure(NAME), 148)
    page.drawString(84, 150, NAME)


def line_follows_name(page):
    """The name has pushed the start of the line along."""
    page.drawString(40, 150, f"{NAME} signed on")
    start = 43 + measure(f"{NAME} signed on")
    page.line(start, 148, 380, 148)
    page.drawString(start + 4, 150, "Monday")


def centred_bullet(page):
    """The longer the name, the further left its bullet."""
    page.drawCentredString(SIZE[0] / 2, 150, f"* Report on {NAME}")


@pytest.mark.parametrize("drawing", [line_ends_with_name, line_follows_name, centred_bullet])
def test_nothing_whose_place_tells_a_names_width_stays_in_a_ground(drawing):
    """Such a page is painted."""
    assert list_ways(Source.read(type_pages(drawing)).build()) == ["painted"]


@pytest.mark.parametrize("sign", ["\u2022", "*", "-", "\u25aa", "\u2610"])
def test_a_sign_in_the_string_of_its_line_is_shown_and_the_words_are_type(sign):
    """The fonts of copies have neither of the last two."""
    pdfmetrics.registerFont(TTFont("Signs", next(FONT_FILES.glob("*/dejavu*sans-regular.ttf"))))

    def plan(page):
        page.setFont("Signs", 11)
        page.drawString(40, 150, f"{sign} See the family doctor")

    source = Source.read(type_pages(plan))
    copy = source.build()
    assert list_ways(copy) == ["type"]
    start = locate(source.content, "See")[0]
    assert count_ink(draw(copy), (39, 78, start - 1, 94))
    assert not count_ink(extract_ground(copy), (start - 1, 70, 300, 100))


def pale_small_commas(page):
    """Their tails hardly tint a pixel."""
    page.setFont("Times-Roman", 6)
    page.setFillGray(0.75)
    for row in range(8):
        page.drawString(40 + 0.13 * row, 200 - 9.17 * row, "seen, heard, fed, washed; and home.")


def underscores_on_a_rule(page):
    """They add no ink to it."""
    page.drawString(40, 150, "seen on________ at ________")
    page.rect(30, 147, 300, 2.6, stroke=0, fill=1)


def white_signs(page):
    """Word's forms keep places with such signs."""
    page.drawString(40, 150, "seen")
    page.setFillGray(1)
    page.drawString(100, 150, "____ - ,")


def code_of_one_point(page):
    """Word leaves such codes before headings."""
    text = page.beginText(40, 150)
    text.setFont("Helvetica", 1)
    text.textOut("10B")
    text.setFont("Helvetica", 11)
    text.textOut("seen")
    page.drawText(text)


@pytest.mark.parametrize(
    "drawing", [pale_small_commas, underscores_on_a_rule, white_signs, code_of_one_point]
)
def test_signs_that_leave_little_or_no_ink_do_not_make_a_picture_of_the_page(drawing):
    """The word beside them is set, and is not in the ground."""
    source = Source.read(type_pages(drawing))
    copy = source.build()
    assert list_ways(copy)[0] == "type"
    assert source.reading.text.index("seen") in source.grounds.load_words(1)
    assert ("_" in extract_strings(copy)) == (drawing is underscores_on_a_rule)


def test_a_word_whose_own_text_object_is_unknown_is_not_taken_for_hidden():
    """A line that begins with a space of its own names only that among its objects."""
    space, letters = 1, 2

    def draw_without(left_out):
        row = [255] * 40 if letters in left_out else [0, 255] * 20
        return GreyImage(width=40, height=12, pixels=bytes(row * 12))

    word = RawWord("seen", 0, 0, 40, 12, 12, items=frozenset([space]))
    assert split_by_sight([word], 72, draw_without, [space, letters]) == ([word], [])


def test_a_covered_decimal_point_is_not_set():
    """The copy shows the gap that its source shows."""

    def dose(page):
        page.drawString(40, 150, "Given 2.5 mg")
        page.setFillGray(1)
        page.rect(40 + measure("Given 2"), 146, measure("."), 14, stroke=0, fill=1)

    copy = Source.read(type_pages(dose)).build()
    left = 40 + measure("Given 2")
    assert not count_ink(draw(copy), (left + 0.6, 86, left + measure(".") - 0.6, 92))


def test_a_comment_beside_the_words_leaves_the_page_type():
    """Its label stands after its icon."""

    def commented(page):
        page.drawString(40, 150, "She was seen at home.")
        page.textAnnotation("Which home?", Rect=(200, 180, 220, 200))

    copy = Source.read(type_pages(commented)).build()
    assert list_ways(copy)[0] == "type"
    assert 220 <= locate(copy, "[comment at the end]")[0] <= 230


def draw_pattern(page):
    """Draw a chequered picture across the top of the page."""
    squares = (np.indices((30, 340)) // 5).sum(axis=0) % 2
    picture = Image.fromarray((120 + 135 * squares).astype(np.uint8))
    page.drawImage(ImageReader(picture), 40, 140, 340, 30)


def test_words_under_a_pattern_are_left_out_and_the_page_stays_type():
    """The pattern has ink where they stand, but it is not theirs."""

    def footer(page):
        page.drawString(60, 150, "Folio 1 of 3")
        draw_pattern(page)

    copy = Source.read(type_pages(footer), ocr=True).build()
    assert list_ways(copy)[0] == "type"
    assert "Folio" not in extract_strings(copy)


def read_banner(words: str = MARKING) -> tuple[Source, Region]:
    """Return a page with words typed on a picture, and the cover that is offered for that."""

    def banner(page):
        page.drawString(40, 200, "Statement of a witness")
        draw_pattern(page)
        page.drawString(150, 151, words)

    source = Source.read(type_pages(banner), ocr=True)
    [spot] = source.reading.spots
    return source, cover_spot(spot)


def test_typed_words_stay_on_the_cover_of_their_picture():
    """The picture goes, its label stands clear of them, and the second reader is shown them."""
    source, cover = read_banner()
    source.reading = serialising.from_bytes(serialising.to_bytes(source.reading))
    copy = source.build(source.want(regions=[cover]))
    assert list_ways(copy) == ["type"]
    assert MARKING in extract_strings(copy)
    assert len(extract_ground(copy).crop((110, 160, 760, 195)).getcolors()) == 1
    label, words = locate(copy, "[Picture]"), locate(copy, MARKING)
    assert label[2] < words[0] or words[2] < label[0]
    hidden = under_boxes(source.reading, [], [cover])
    assert not any("NOT" in source.reading.text[place.start : place.end] for place in hidden)


def test_names_of_different_widths_on_a_picture_give_the_same_typed_page():
    """The plate behind the words and the picture's label follow what is set."""
    copies = set()
    for name in NAMES:
        source, cover = read_banner(f"About {name} only")
        copies.add(source.build(source.want(name, regions=[cover])))
    [copy] = copies
    assert "About [Child A] only" in extract_strings(copy)


@pytest.mark.parametrize(
    "case", ["drawn", "drawn over it", "not chosen", "withheld", "read before"]
)
def test_typed_words_go_with_a_picture_that_a_person_has_taken_out(case):
    """An officer who covered a picture in an earlier release saw its words go, too."""
    source, cover = read_banner()
    boxes, withheld = [cover], []
    if case == "drawn":
        boxes = [replace(cover, label="")]
    elif case == "drawn over it":
        boxes.append(Region(1, 140, 72, 300, 98))
    elif case == "not chosen":
        boxes.append(replace(cover, label=WITHHELD.strip("[]")))
    elif case == "withheld":
        start = source.reading.text.index("[picture]")
        withheld = [Replacement(start, start + len("[picture]"), WITHHELD)]
    else:
        source.reading = replace(source.reading, backdrops=())
    copy = source.build(source.want(regions=boxes, withheld=withheld))
    assert "DISCLOSED" not in extract_strings(copy)


def test_typed_words_stay_on_the_cover_of_a_box_that_a_pattern_fills():
    """A browser prints a striped heading so, without any picture in the file."""

    def heading(page):
        page.drawString(40, 200, "Statement of a witness")
        page.saveState()
        box = page.beginPath()
        box.rect(40, 140, 340, 30)
        page.clipPath(box, stroke=0)
        page.setFillGray(1)
        page.rect(40, 140, 340, 30, stroke=0, fill=1)
        page.linearGradient(40, 140, 380, 240, [lightsteelblue, white] * 40)
        page.restoreState()
        page.drawString(50, 151, f"Meeting about {NAME} - urgent")

    source = Source.read(type_pages(heading), ocr=True)
    [spot] = source.reading.spots
    copy = source.build(source.want(regions=[cover_spot(spot)]))
    assert "Meeting about [Child A]" in extract_strings(copy)
