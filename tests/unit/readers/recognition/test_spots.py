"""Regions offered to a person: drawn fixtures for each kind, and what must not be offered."""

import io

import pytest
from PIL import Image, ImageChops, ImageDraw
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import PageSource, SpotKind
from services.redaction.readers.base.assemble import SPOTS_APART, Assembly
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.recognition.regions.unread_regions import (
    drawn_by_pen,
    find_spots,
    is_unread,
)
from tests.builders import files
from tests.builders.drawn_pages import A4, FONT, Sheet, draw_framed

pytestmark = pytest.mark.slow


def letter() -> Sheet:
    """A typed page with a ruled table and nothing else."""
    sheet = Sheet()
    for row in range(20):
        sheet.type(60, 150 + 20 * row, "Amelia was seen at home by the health visitor today")
    for row in range(5):
        sheet.pen.line((60, 600 + 20 * row, 500, 600 + 20 * row), fill="black")
    for column in range(5):
        sheet.pen.line((60 + 110 * column, 600, 60 + 110 * column, 680), fill="black")
    return sheet


@pytest.mark.parametrize("paper", ["white", "#e8e4d8"])
def test_a_typed_page_offers_nothing(paper):
    """Words, rules, tables and specks are no regions, on any paper."""
    sheet = letter()
    plain = Sheet(paper)
    plain.image.paste(sheet.image, mask=sheet.image.convert("L").point(lambda v: 255 - v))
    plain.words = sheet.words
    for at in range(30):
        plain.pen.point((20 + 19 * at, 30 + 25 * at), fill="black")
    assert plain.kinds() == []


def test_writing_by_hand_in_the_margin_is_offered():
    """Strokes in which detection found no line are not guessed at, and the box holds the ink."""
    sheet = letter()
    sheet.scrawl(60, 110)
    ((box, kind),) = find_spots(sheet.image, sheet.words)
    assert kind is SpotKind.PICTURE
    assert box[0] <= 60
    assert box[2] >= 175
    assert box[1] <= 110 <= box[3]


def test_words_recognition_doubts_do_not_cover_the_writing():
    """A guess at a scrawl is not a word; the scrawl is offered."""
    sheet = letter()
    sheet.scrawl(60, 110)
    sheet.words.append(RawWord("Wwvw", 55, 90, 190, 130, 12, sure=11.0))
    assert sheet.kinds() == [SpotKind.PICTURE]


@pytest.mark.parametrize("asks", ["Signed:", "Signature", "Yours sincerely"])
def test_a_scrawl_by_the_word_that_asks_for_it_is_a_signature(asks):
    """Beside or below "Signed", "Signature" or a farewell."""
    sheet = letter()
    sheet.type(60, 560, asks)
    sheet.scrawl(150, 570, height=10)
    sheet.type(60, 700, "The end of the letter")
    assert sheet.kinds() == [SpotKind.SIGNATURE]


def test_a_wide_scrawl_low_on_the_page_is_offered():
    """It may be a signature, though no word asks for one."""
    sheet = letter()
    sheet.scrawl(60, 760)
    assert sheet.kinds() == [SpotKind.PICTURE]


def test_unread_writing_that_runs_down_the_page_is_offered():
    """A name on its side is as narrow as an upright one is low."""
    sheet, slip = letter(), Sheet()
    slip.type(2, 2, "Amelia Moss")
    sheet.image.paste(slip.image.crop((0, 0, 70, 18)).rotate(90, expand=True), (499, 600))
    assert sheet.kinds() == [SpotKind.PICTURE]


def test_words_that_lie_turned_on_an_upright_page_are_read_and_offered(read):
    """Detection gets the names, and a person the places; what is upright stays as it was read."""
    reading = read(files.picture_with_slips({1: "Tilly Doyle", 2: "Kofi Mensah"}), ocr=True).reading
    assert reading.text.count("The weather had cleared") == 3
    assert [spot.kind for spot in reading.spots] == [SpotKind.TEXT] * 2
    turned = [word for word in reading.pages[0].words if word.y0 > 170]
    assert {reading.text[w.start : w.end] for w in turned} == {"Tilly", "Doyle", "Kofi", "Mensah"}
    for w in turned:
        assert any(s.x0 < w.x0 < w.x1 < s.x1 and s.y0 < w.y0 < w.y1 < s.y1 for s in reading.spots)


def test_a_photograph_is_a_picture_and_a_head_in_it_a_face():
    """Many shades make a picture; a patch of skin in it is offered as well, inside it."""
    sheet = letter()
    sheet.photograph((200, 690, 400, 830), face=True)
    picture, face = find_spots(sheet.image, sheet.words)
    assert [picture[1], face[1]] == [SpotKind.PICTURE, SpotKind.FACE]
    assert picture[0][0] <= face[0][0] < face[0][2] <= picture[0][2]
    assert 250 < face[0][0] < 300
    assert letter().kinds() == []


def test_a_photograph_without_a_head_has_no_face():
    """Leaves are not skin."""
    sheet = Sheet()
    sheet.photograph((100, 300, 400, 600))
    assert sheet.kinds() == [SpotKind.PICTURE]


def test_a_small_picture_at_the_head_of_the_page_is_a_logo():
    """Where the file says that it is a picture; of a scan's ink nothing is guessed."""
    sheet = letter()
    sheet.photograph((450, 30, 550, 90))
    assert sheet.kinds() == [SpotKind.PICTURE]
    known = (450.0, 30.0, 550.0, 90.0)
    assert sheet.kinds([known]) == [SpotKind.LOGO]


@pytest.mark.parametrize("shade", ["black", "#2a2a2a", "#555555"])
def test_a_stroke_of_a_felt_pen_is_offered(shade):
    """What somebody covered by hand may shine through: a person is shown where."""
    sheet = letter()
    sheet.pen.rectangle((100, 100, 220, 118), fill=shade)
    sheet.pen.text((105, 102), "Amelia Okafor", fill="black", font=FONT)
    ((box, kind),) = find_spots(sheet.image, sheet.words)
    assert kind in {SpotKind.PICTURE, SpotKind.LOGO}
    assert box[0] <= 104
    assert box[2] >= 216


def test_known_pictures_are_offered_once_and_the_page_itself_never():
    """A picture object is one region; one that fills the page is the scan."""
    sheet = letter()
    sheet.scrawl(100, 730, height=20)
    assert sheet.kinds([(0.0, 0.0, 595.0, 842.0), (80.0, 690.0, 300.0, 790.0)]) == [
        SpotKind.PICTURE
    ]


def test_curves_a_file_draws_are_offered():
    """A signature drawn by a tablet has no pixels of its own."""
    assert drawn_by_pen([(60, 700, 200, 740)], [], A4) == [
        ((60, 700, 200, 740), SpotKind.SIGNATURE)
    ]


def test_a_page_of_regions_without_words_is_unread():
    """Only a page whose regions stand in for words: not an empty one, nor one with words."""
    sheet = Sheet()
    sheet.photograph((100, 100, 400, 400))
    found = find_spots(sheet.image, [])
    assert is_unread(sheet.image, found, [])
    assert not is_unread(sheet.image, found, [RawWord("a", 0, 0, 1, 1, 1)])
    assert not is_unread(Sheet().image, [], [])


def test_a_box_of_one_shade_is_offered_but_has_nothing_to_read():
    """A drawn cover is shown to a person; it is not a page that nobody has read."""
    sheet = Sheet()
    sheet.pen.rectangle((30, 300, 530, 360), fill="black")
    found = find_spots(sheet.image, [])
    assert [kind for _, kind in found] == [SpotKind.PICTURE]
    assert not is_unread(sheet.image, found, [])


def pdf(*, sign: bool = False, photo: bool = False) -> bytes:
    """A text page with a curve drawn by hand, or with a photograph."""
    out = io.BytesIO()
    page = canvas.Canvas(out, pagesize=A4)
    page.drawString(60, 700, "Amelia Okafor was seen at home. Signed:")
    if sign:
        path = page.beginPath()
        path.moveTo(300, 690)
        for at in range(30):
            path.curveTo(300 + 4 * at, 720, 302 + 4 * at, 670, 304 + 4 * at, 690)
        page.drawPath(path)
    if photo:
        sheet = Sheet()
        sheet.photograph((0, 0, 300, 300), face=True)
        page.drawImage(ImageReader(sheet.image.crop((0, 0, 300, 300))), 100, 200, 300, 300)
    page.save()
    return out.getvalue()


def test_a_signature_drawn_in_a_pdf_is_offered(read):
    """A tablet's curves beside "Signed:" come out as a region of the page."""
    (spot,) = read(pdf(sign=True)).reading.spots
    assert spot.kind is SpotKind.SIGNATURE
    assert spot.page == 1
    assert 298 < spot.x0 < 302


def test_a_photograph_in_a_pdf_is_offered_with_its_face(read):
    """A picture object of a text page, and the head in it."""
    kinds = [spot.kind for spot in read(pdf(photo=True), ocr=True).reading.spots]
    assert kinds == [SpotKind.PICTURE, SpotKind.FACE]


def test_pictures_have_the_same_hash_only_if_every_pixel_is_the_same(read):
    """Whatever else the page says, and wherever the picture stands on the same grid of pixels."""
    pages = [draw_framed("red"), draw_framed("red", "Another letter.", 220), draw_framed("blue")]
    one, moved, other = (read(data, ocr=True).reading.spot_hashes for data in pages)
    assert one[0] == moved[0] != other[0]


def test_writing_on_a_scan_is_offered_and_print_is_not(read):
    """The printed lines of a scan are words; the scrawl under them is a region."""
    image = files.picture(["Amelia Okafor was seen at home.", "Signed:"], height=1754)
    plain = files.picture(["Amelia Okafor was seen at home.", "Signed:"], height=1754)
    sheet = Sheet()
    sheet.scrawl(0, 30, 200, height=20)
    mark = sheet.image.crop((0, 0, 200, 60)).resize((400, 120))
    image.paste(mark, (330, 120))
    found = {}
    for name, one in (("marked", image), ("plain", plain)):
        out = io.BytesIO()
        one.save(out, "PNG", dpi=(150, 150))
        found[name] = [spot.kind for spot in read(out.getvalue(), ocr=True).reading.spots]
    assert SpotKind.SIGNATURE in found["marked"]
    assert found["plain"] == []


def test_a_photograph_without_words_counts_as_read_by_nobody(read):
    """Recognition that finds no word in a picture has not read it; a person must look."""
    sheet = Sheet()
    sheet.photograph((0, 0, 595, 842), face=True)
    out = io.BytesIO()
    sheet.image.save(out, "JPEG")
    reading = read(out.getvalue(), ocr=True).reading
    assert reading.pages[0].source is PageSource.NONE
    assert "pages-not-read" in reading.warnings
    assert SpotKind.FACE in {spot.kind for spot in reading.spots}


# ---------------------------------------------------------------- paper as it comes


def a_text(paper: str = "white") -> Sheet:
    """A sheet with enough sure words to know what its paper looks like."""
    sheet = Sheet(paper)
    for y in (*range(100, 200, 20), 600):
        sheet.type(80, y, "The weather had cleared when the visitor came round and knocked twice")
    return sheet


def boxes(sheet: Sheet) -> list[tuple[float, float, float, float]]:
    """What is offered on a sheet."""
    return [box for box, _ in find_spots(sheet.image, sheet.words)]


def covered(sheet: Sheet, *points: tuple[float, float]) -> list[bool]:
    """Whether each point lies in something that is offered."""
    found = boxes(sheet)
    return [any(b[0] <= x <= b[2] and b[1] <= y <= b[3] for b in found) for x, y in points]


def test_a_dark_edge_is_offered_without_the_text_within():
    """All of the edge is, and a note in the margin or between the lines beside it."""
    sheet = a_text()
    sheet.pen.rectangle((0, 0, 594, 841), outline="black", width=14)
    sheet.scrawl(90, 50)
    sheet.scrawl(90, 400)
    assert all(covered(sheet, (5, 400), (590, 400), (300, 5), (300, 836), (120, 50), (120, 400)))
    assert not any(covered(sheet, *((word.x0, word.y0) for word in sheet.words)))


def test_a_note_that_touches_the_edge_is_offered_to_its_end():
    """It is one patch with the edge, and reaches in between the lines."""
    sheet = a_text()
    sheet.pen.rectangle((0, 0, 594, 841), outline="black", width=14)
    sheet.scrawl(10, 400, 300)
    assert all(covered(sheet, *((x, 400) for x in range(20, 300, 20))))


def test_a_photograph_with_a_text_on_it_is_offered_whole():
    """Words that stand on it do not make it a frame."""
    sheet = a_text()
    sheet.photograph((40, 60, 560, 700))
    assert all(covered(sheet, (300, 400), (100, 150), (50, 70)))


def shadowed(sheet: Sheet) -> None:
    """Let the light fall from the right."""
    light = Image.linear_gradient("L").rotate(90).resize(A4).point(lambda v: 140 + v * 115 // 255)
    sheet.image = ImageChops.multiply(sheet.image, light.convert("RGB"))


def test_a_shadow_is_no_picture_and_hides_none():
    """What is written or stuck in the dark half is found as in the light one."""
    sheet = a_text()
    shadowed(sheet)
    assert boxes(sheet) == []
    sheet = a_text()
    sheet.scrawl(30, 700)
    sheet.photograph((30, 250, 250, 500))
    shadowed(sheet)
    assert all(covered(sheet, (60, 700), (32, 252), (248, 498), (140, 380)))
    assert not any(covered(sheet, (400, 380), (100, 145)))


@pytest.mark.parametrize("shade", [50, 170])
def test_a_shaded_row_is_no_picture_but_what_nobody_read_in_it_is_offered(shade):
    """Its flat ground holds nothing; letters do, light or dark, and also faint ones."""
    sheet = a_text()
    sheet.pen.rectangle((60, 300, 540, 324), fill=(shade,) * 3)
    sheet.type(80, 305, "What was seen")
    assert boxes(sheet) == []
    for ink in (0, 255, shade - 35):
        sheet.pen.rectangle((290, 300, 540, 324), fill=(shade,) * 3)
        sheet.pen.text((300, 305), "Amelia Okafor", fill=(ink,) * 3, font=FONT)
        assert covered(sheet, (310, 312), (365, 312), (100, 312)) == [True, True, False], ink


def test_skin_with_a_text_on_it_is_not_taken_for_paper_in_a_shadow():
    """It is as smooth, and a bruise as soft; its colour tells."""
    sheet = a_text()
    sheet.words = [word for word in sheet.words if word.y0 < 300]
    sheet.pen.rectangle((40, 60, 560, 300), fill=(190, 140, 110))
    assert all(covered(sheet, (300, 250), (100, 150), (50, 70)))


@pytest.mark.parametrize("lit", [True, False])
def test_a_close_photograph_of_skin_is_offered_though_a_date_was_read_on_it(lit):
    """Nothing on it is much darker than the rest; a note on paper of that colour is only a note."""
    sheet = Sheet("#e0b090")
    sheet.type(400, 800, "14 March")
    if lit:
        light = Image.linear_gradient("L").resize(A4).point(lambda v: 215 + v * 40 // 255)
        sheet.image = ImageChops.multiply(sheet.image, light.convert("RGB"))
    assert covered(sheet, (10, 10), (300, 400)) == [lit, lit]


def test_a_dark_screen_is_no_picture_but_a_picture_on_it_is():
    """Messages are photographed from telephones as their owners have set them."""
    sheet = a_text()
    sheet.image = ImageChops.invert(sheet.image)
    assert boxes(sheet) == []
    sheet.pen = ImageDraw.Draw(sheet.image)
    sheet.photograph((80, 250, 250, 400))
    assert covered(sheet, (82, 252), (248, 398), (400, 300)) == [True, True, False]


def test_crisp_white_letters_that_nobody_read_in_a_dark_row_are_offered():
    """They have no soft edges, and the shade of the paper."""
    sheet = a_text()
    sheet.pen.rectangle((60, 300, 540, 324), fill=(40, 40, 40))
    sheet.type(80, 305, "What was seen")
    sheet.pen.fontmode = "1"
    sheet.pen.text((300, 305), "Amelia Okafor", fill="white", font=FONT)
    assert covered(sheet, (310, 312), (365, 312), (100, 312)) == [True, True, False]


def portrait(size: tuple[int, int]) -> Image.Image:
    """A face in a dark room."""
    room = Image.linear_gradient("L").resize(size).point(lambda v: 30 + v // 3).convert("RGB")
    wide, high = size
    ImageDraw.Draw(room).ellipse((0.4 * wide, 0.3 * high, 0.6 * wide, 0.7 * high), (215, 165, 130))
    return room


def test_more_ink_than_can_be_told_apart_is_offered_whole():
    """Unknown is not clean."""
    found = find_spots(portrait((2600, 2000)), [])
    assert (0, 0, 2600, 2000) in [box for box, _ in found]


@pytest.mark.parametrize("kind", ["JPEG", "PDF"])
@pytest.mark.long
def test_a_photograph_as_a_telephone_takes_it_waits_for_a_person(read, kind):
    """It says that it has 72 dots to the inch, and would be a page as large as a door."""
    file = io.BytesIO()
    portrait((2600, 2000)).save(file, kind, dpi=(72, 72))
    [page] = read(file.getvalue(), ocr=True).reading.pages
    assert page.source is PageSource.NONE
    assert page.width == (842 if kind == "JPEG" else 2600)


@pytest.mark.long
def test_a_page_too_large_to_be_searched_waits_for_a_person(read):
    """Drawn smaller, its regions would be offered in the wrong places."""
    file = io.BytesIO()
    files.picture(["The weather had cleared at last."] * 3).save(file, "PDF", resolution=12)
    assert read(file.getvalue(), ocr=True).reading.pages[0].source is PageSource.NONE


def test_a_long_screenshot_stays_wide_enough_to_be_read(read):
    """A whole conversation on one picture is not squeezed onto the height of A4."""
    file = io.BytesIO()
    Image.new("L", (1080, 9000), 255).save(file, "PNG")
    assert read(file.getvalue()).reading.pages[0].width == 380


def test_no_stroke_of_a_page_written_on_a_tablet_is_left_out():
    """There are too many to offer one by one."""
    strokes = [(50.0, 100.0 + 5 * n, 300.0, 110.0 + 5 * n) for n in range(100)]
    assert [box for box, _ in drawn_by_pen(strokes, [], A4)] == [(50, 100, 300, 605)]


def test_the_last_pages_of_a_long_handwritten_file_have_their_regions_too():
    """Once there are very many, those of each further page come as one."""
    sent: list = []
    assembly = Assembly(sent.append, "pdf")
    notes = [((50.0, 7.0 * n, 300.0, 7.0 * n + 5), SpotKind.HANDWRITING) for n in range(100)]
    for page in range(1, SPOTS_APART // len(notes) + 2):
        assembly.spots(page, A4, notes)
    assert len(sent[-2]["spots"]) == len(notes)
    assert sent[-1]["spots"] == [[page, 50, 0, 300, 698, "picture"]]
