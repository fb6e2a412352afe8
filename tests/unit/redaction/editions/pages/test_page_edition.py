"""The rebuilt pages."""

import hashlib
import io
import re
import tracemalloc
from dataclasses import replace

import pikepdf
import pypdfium2
import pytest
from pdfminer.high_level import extract_text
from PIL import Image, ImageChops
from reportlab.pdfbase.pdfmetrics import stringWidth
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    Page,
    PageSource,
    Reading,
    Word,
)
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.page_edition import Region, build_page_edition
from services.redaction.editions.pdfs.encode import encode_image
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid
from tests.builders.editions.making import line_pdf, read_pdf, render, replace_all
from tests.builders.editions.pages import (
    A4,
    NAMES,
    counted,
    edition,
    page_about,
    pixels,
    right,
    table_pdf,
)


def own_lines(reading: Reading) -> Reading:
    """The same with all that stands in the right half of its page on lines of its own."""
    page = reading.pages[0]
    words = [word._replace(line=word.line + 9 * (word.x0 > 300)) for word in page.words]
    return replace(reading, pages=(replace(page, words=words),))


def test_gap_width_says_nothing_about_twenty_names():
    """Twenty names of different width on the same page give one and the same file."""
    made = {
        hashlib.sha256(edition(line_pdf(page_about(n)), {n: "Child A"})).hexdigest() for n in NAMES
    }
    assert len(made) == 1


@pytest.mark.parametrize("lower", [-5, 4, 7, 9])
def test_a_word_set_lower_after_a_name_says_nothing_of_its_width(lower: int):
    """What follows a name off its base line moves with it, in the picture and in the layer."""
    made = set()
    for name in NAMES[:3]:
        after = 53 + stringWidth(f"Seen with {name}", "Helvetica", 11)
        lines = [(50, 100, f"Seen with {name}"), (after, 100 + lower, "today"), (50, 140, "Other")]
        made.add(edition(line_pdf(lines), {name: "Child A"}))
    assert len(made) == 1
    assert "today" in extract_text(io.BytesIO(made.pop()))


def test_gap_width_on_scans_gives_masks_of_equal_geometry():
    """On scanned pages the strip of a name alone on its line is equal for every name."""
    boxes = set()
    for name in NAMES:
        lines = [(50, 100, name), (50, 130, "An untouched line of the same page stands here.")]
        made = pixels(edition(line_pdf(lines), {name: "Child A"}, source=PageSource.OCR))
        top = made.crop((0, 100, 827, 155)).point(lambda v: 255 if v < 250 else 0)
        boxes.add(top.getbbox())
    assert len(boxes) == 1


def test_pixels_outside_touched_lines_are_untouched():
    """What no decision concerns looks as it did."""
    pdf = line_pdf([(50, 100, "Amelia came"), (50, 300, "Untouched words stay as they were.")])
    before, after = pixels(pdf), pixels(edition(pdf, {"Amelia": "Child A"}))
    box = (0, 380, 827, 1169)
    difference = ImageChops.difference(before.crop(box), after.crop(box))
    assert max(level for level, n in enumerate(difference.histogram()) if n) < 60


def test_no_ink_of_the_name_is_left():
    """Where a removed name stood and nothing is set, the page is one colour after a stretch."""
    name = "Wilhelmina Featherstonehaugh Cholmondeley"
    made = pixels(edition(line_pdf([(50, 100, name), (50, 130, "Other words")]), {name: "X"}))
    assert made.crop((140, 118, 827, 145)).getextrema() == (255, 255)


def test_text_layer_holds_surviving_words_and_labels_only():
    """Another library reads labels and surviving words, in order, and nothing of the name."""
    text = extract_text(
        io.BytesIO(edition(line_pdf(page_about("Ann Gray")), {"Ann Gray": "Child A"}))
    )
    assert "On Monday" in text
    assert text.count("[Child A]") == 7
    assert "Gray" not in text
    assert "Seen: yes" in text.replace("\n", " ")


def test_possessive_and_punctuation_stay_beside_the_label():
    """Only the replaced characters go: what was glued to the name stays glued to the label."""
    pdf = line_pdf([(50, 100, "(Amelia's bag), Amelia."), (50, 130, "More")])
    text = extract_text(io.BytesIO(edition(pdf, {"Amelia": "Child A"})))
    assert "([Child A]'s bag), [Child A]." in text.replace(" ]", "]")


def test_label_is_shown_once_for_a_name_over_two_lines():
    """A name broken over a line end has one label; the rest of it goes without a trace."""
    pdf = line_pdf(
        [(50, 100, "We then saw Amelia"), (50, 114, "Okafor at home."), (50, 128, "End")]
    )
    text = extract_text(io.BytesIO(edition(pdf, {"Amelia\r\nOkafor": "Child A"})))
    assert text.count("Child A") == 1
    assert "Okafor" not in text


def test_page_that_nobody_read_is_refused():
    """Pixels without words are never passed through."""
    reading = Reading("png", "", (), (Page(1, *A4, 0, 0, PageSource.NONE),))
    with pytest.raises(Invalid) as caught:
        build_page_edition(reading, [], [], io.BytesIO(), title="x")
    assert caught.value.code == "page-not-read"


def test_page_that_a_person_reviewed_is_built_with_its_regions():
    """A reviewed page goes through, with every drawn box covered by one colour."""
    reading = Reading("png", "", (), (Page(1, *A4, 0, 0, PageSource.NONE),))
    image = Image.effect_noise((595, 842), 90).convert("RGB")
    out = io.BytesIO()
    build_page_edition(
        reading, [], [RenderedPage(1, 595, 842, 72, image.tobytes())], out, title="x",
        regions=[Region(1, 100, 100, 300, 200)], reviewed={1},
    )  # fmt: skip
    low, high = pixels(out.getvalue(), 72).crop((104, 104, 296, 196)).getextrema()
    assert high - low < 16


def test_region_takes_words_under_it_out_of_the_text_layer():
    """A box drawn over words removes them from pixels and text, and shows its label."""
    pdf = line_pdf([(50, 100, "secret words here"), (50, 300, "open words")])
    made = edition(pdf, {}, regions=[Region(1, 40, 80, 300, 110, "Signature")])
    text = extract_text(io.BytesIO(made))
    assert "secret" not in text
    assert "[Signature]" in text
    assert "open words" in text


@pytest.mark.parametrize(
    "region", [Region(2, 0, 0, 5, 5), Region(1, 5, 5, 5, 9), Region(1, 9, 9, 5, 5)]
)
def test_region_off_the_page_or_empty_is_refused(region):
    """A box that covers nothing is a mistake, not a decision."""
    with pytest.raises(Invalid) as caught:
        edition(line_pdf([(50, 100, "x")]), {}, regions=[region])
    assert caught.value.code == "region-invalid"


def test_replaced_word_without_a_box_is_refused():
    """Text that stands nowhere on the page cannot be masked, so nothing is built."""
    reading = Reading("pdf", "ghost", (), (Page(1, *A4, 0, 5, PageSource.TEXT),))
    with pytest.raises(Invalid) as caught:
        build_page_edition(reading, [Replacement(0, 5, "x")], [], io.BytesIO(), title="x")
    assert caught.value.code == "text-without-place"


@pytest.mark.parametrize("change", ["missing", "extra", "number", "size", "short"])
def test_pages_that_do_not_match_are_refused(change):
    """Pixels of another page, another size or another count never become this page."""
    pdf = line_pdf([(50, 100, "x")])
    page = next(render(pdf, 72))
    wrong = {
        "missing": [],
        "extra": [page, page],
        "number": [RenderedPage(2, page.width_px, page.height_px, 72, page.pixels)],
        "size": [RenderedPage(1, page.height_px, page.width_px, 72, page.pixels)],
        "short": [RenderedPage(1, page.width_px, page.height_px, 72, page.pixels[:-3])],
    }[change]
    with pytest.raises(Invalid) as caught:
        build_page_edition(read_pdf(pdf), [], wrong, io.BytesIO(), title="x")
    assert caught.value.code == "pages-do-not-match"


def test_file_is_sound_and_has_neither_time_nor_metadata():
    """Another library finds no fault; title, language and producer are all the file says."""
    made = edition(line_pdf([(50, 100, "x")], [(50, 100, "y")]), {})
    with pikepdf.open(io.BytesIO(made)) as file:
        assert file.check_pdf_syntax() == []
        assert set(file.docinfo.keys()) == {"/Title", "/Producer"}
        about = file.Root.Metadata.read_bytes()
        assert b"Date" not in about
        assert b"Instance" not in about
        assert str(file.open_metadata()["dc:title"]) == str(file.docinfo["/Title"])
        assert len(file.pages) == 2
        picture = bytes(file.pages[0].Resources.XObject["/I"].read_raw_bytes())
    assert b"Exif" not in picture
    assert b"ICC_PROFILE" not in picture


def test_long_label_shrinks_instead_of_running_over_its_neighbour():
    """A label wider than its cell is set smaller, so that the next cell stays readable."""
    lines = [
        (50, 100, "Name:"), (150, 100, "Jo"), (220, 100, "Seen: yes"),
        (50, 114, "Date:"), (150, 114, "4 May"), (220, 114, "Seen: no"),
    ]  # fmt: skip
    pdf = line_pdf(lines)
    made = pixels(edition(pdf, {"Jo": "A very long label for a person"}))
    box = (304, 125, 420, 150)
    difference = ImageChops.difference(made.crop(box), pixels(pdf).crop(box))
    assert max(level for level, n in enumerate(difference.histogram()) if n) < 60


def test_sideways_text_is_covered_whole():
    """A word set upright along the page is blanked from edge to edge."""
    reading = Reading(
        "pdf", "up side words", (),
        (Page(1, *A4, 0, 13, PageSource.TEXT, tuple(
            Word(*w)
            for w in [(0, 2, 300, 100, 311, 190, 0), (3, 7, 50, 300, 80, 311, 1),
                      (8, 13, 90, 300, 120, 311, 1)]
        )),),
    )  # fmt: skip
    page = RenderedPage(1, 595, 842, 72, b"\x00" * (595 * 842 * 3))
    out = io.BytesIO()
    build_page_edition(reading, [Replacement(0, 2, "X")], [page], out, title="x")
    made = pixels(out.getvalue(), 72)
    for top, bottom in ((10, 405), (437, 830)):  # its label stands between
        assert made.crop((301, top, 309, bottom)).getextrema()[0] > 200


def test_a_line_on_its_side_goes_whole_and_spares_the_lines_across_it():
    """What follows the name would tell its width; what stands above and below tells nothing."""
    made = set()
    for name in ("Kim", "Wilhelmina"):
        out = io.BytesIO()
        page = canvas.Canvas(out, pagesize=A4, invariant=1)
        for y in (760, 745, 400):
            page.drawString(50, y, "An upright line that crosses the column of the name")
        page.rotate(90)
        page.drawString(500, -200, f"{name} seen alone")
        page.save()
        made.add(edition(out.getvalue(), {name: "Child A"}))
    assert len(made) == 1
    before, after = (pixels(one).crop((0, 0, 827, 150)) for one in (out.getvalue(), made.pop()))
    assert ImageChops.difference(before, after).getextrema()[1] < 60


def test_short_answers_under_a_heading_on_its_side_stay():
    """Who attended is told by a letter in a narrow column, below the name."""
    out = io.BytesIO()
    page = canvas.Canvas(out, pagesize=A4, invariant=1)
    page.drawString(193, 480, "Y")
    page.drawString(50, 760, "An upright line that crosses the column of the name")
    page.rotate(90)
    page.drawString(500, -200, "Wilhelmina")
    page.save()
    made = pixels(edition(out.getvalue(), {"Wilhelmina": "Child A"}), 72)
    assert made.crop((188, 270, 205, 344)).getextrema()[0] > 200
    assert made.crop((190, 350, 205, 364)).getextrema()[0] < 100


def test_a_watermark_with_a_name_goes_and_the_lines_under_it_are_set_again():
    """Its mask is as high as many lines, and its words would be written over them."""
    boxes = [(0, 4, 100, 300, 200, 380, 0), (5, 8, 190, 240, 290, 320, 0)]
    boxes += [(9, 13, 120, 340, 150, 351, 1), (14, 19, 153, 340, 183, 351, 1)]
    boxes += [(20, 23, 120, 700, 150, 711, 2)]
    page = Page(1, *A4, 0, 23, PageSource.TEXT, tuple(Word(*box) for box in boxes))
    reading = Reading("pdf", "Copy Kim some words end", (), (page,))
    drawn, out = RenderedPage(1, 595, 842, 72, b"\xff" * (595 * 842 * 3)), io.BytesIO()
    build_page_edition(reading, [Replacement(5, 8, "X")], [drawn], out, title="x")
    made = pixels(out.getvalue(), 72)
    assert made.crop((0, 0, 595, 335)).getextrema()[0] > 200
    assert made.crop((115, 338, 200, 353)).getextrema()[0] < 150


def test_three_hundred_pages_take_the_memory_of_one():
    """Pages are streamed: three hundred need no more than a few."""
    page = next(render(line_pdf([(50, 100, "x")]), 40))
    reading = Reading(
        "png", "", (), tuple(Page(n, *A4, 0, 0, PageSource.NONE) for n in range(1, 301))
    )
    images = (
        RenderedPage(n, page.width_px, page.height_px, 40, page.pixels) for n in range(1, 301)
    )
    tracemalloc.start()
    build_page_edition(reading, [], images, _Nowhere(), title="x", reviewed=range(1, 301))
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert peak < 12_000_000


@pytest.mark.parametrize(("dpi", "runs"), [(40, 2), (220, 4)])
def test_the_words_of_a_few_pages_are_typeset_together(monkeypatch, dpi: int, runs: int):
    """One run of the typesetter serves five pages, and fewer where they take much memory."""
    made = io.BytesIO()
    sheets = canvas.Canvas(made, pagesize=A4)
    for number in range(10):
        sheets.drawString(50, 700, f"Amelia came{number}")
        sheets.showPage()
    sheets.save()
    asked = counted(monkeypatch)
    shown = extract_text(io.BytesIO(edition(made.getvalue(), {"Amelia": "Child A"}, dpi=dpi)))
    assert len(asked) == runs
    assert re.findall(r"came(\d)", shown) == list("0123456789")


class _Nowhere(io.RawIOBase):
    def write(self, data):
        return len(data)


def test_words_of_a_scan_follow_the_label_at_a_constant_place():
    """On a scanned page the words after a name stand where its label ends, whatever its length."""
    places = set()
    for name in NAMES:
        lines = [(50, 100, f"Today {name} went home"), (50, 130, "Untouched words stand here.")]
        made = pixels(edition(line_pdf(lines), {name: "Child A"}, source=PageSource.OCR))
        box = made.crop((0, 118, 827, 148)).point(lambda v: 255 if v < 120 else 0).getbbox()
        places.add((box[0], round(box[2] / 6)))
    assert len(places) <= 2  # a pixel of rounding at the right edge, not the name's width


def test_high_low_and_middle_characters_of_a_scan_keep_their_height():
    """Commas, dashes and quotes are set where such characters stand, not on the base line."""
    lines = [(50, 100, 'Amelia " - ; went * yes'), (50, 130, "Untouched words stand here.")]
    text = extract_text(
        io.BytesIO(edition(line_pdf(lines), {"Amelia": "A"}, source=PageSource.OCR))
    )
    assert '[A] " - ; went * yes' in " ".join(text.split())


def test_nothing_of_a_text_that_nobody_checked_is_written():
    """Words of an unread page are cut from its pixels, and only labels are in the text layer."""
    pdf = line_pdf([(50, 100, "Amelia's visit to Zebulon"), (50, 130, "More of Zebulon")])
    reading, seen = read_pdf(pdf, PageSource.NONE), next(render(pdf))
    found = replace_all(reading.text, {"Amelia": "Child A"})
    beside = []
    for page in (seen, replace(seen, pixels=b"\xff" * len(seen.pixels))):
        out = io.BytesIO()
        build_page_edition(reading, found, [page], out, title="x", reviewed={1})
        assert extract_text(io.BytesIO(out.getvalue())).split() == ["[Child", "A]"]
        beside.append(pixels(out.getvalue()).crop((180, 120, 827, 155)).getextrema()[0])
    assert beside[0] < 100, "what the picture shows stays"
    assert beside[1] > 250, "what it covers does not come back"


def test_dark_scan_gets_a_pale_cover():
    """On a page that is mostly dark a label can be read, and the rest of its line stays dark."""
    pdf = line_pdf([(50, 100, "Amelia went"), (50, 130, "More")])
    reading = read_pdf(pdf, PageSource.OCR)
    page = next(render(pdf, 72))
    dark = RenderedPage(1, page.width_px, page.height_px, 72, bytes(len(page.pixels)))
    out = io.BytesIO()
    found = replace_all(reading.text, {"Amelia": "A"})
    build_page_edition(reading, found, [dark], out, title="x")
    made = pixels(out.getvalue(), 72)
    assert made.getpixel((52, 96)) > 200
    assert made.getpixel((500, 96)) < 20


def test_black_and_white_pages_stay_lossless():
    """A page of pure black and white is stored at one bit, without a lossy coding."""
    reading = Reading("tiff", "", (), (Page(1, 72.0, 72.0, 0, 0, PageSource.NONE),))
    rows = (b"\x00\x00\x00" + b"\xff\xff\xff") * 36
    out = io.BytesIO()
    build_page_edition(
        reading, [], [RenderedPage(1, 72, 72, 72, rows * 72)], out, title="x", reviewed={1}
    )
    assert b"/BitsPerComponent 1 /Filter /FlateDecode" in out.getvalue()
    assert list(pixels(out.getvalue(), 72).crop((0, 5, 4, 6)).tobytes()) == [0, 255, 0, 255]


def test_drawn_pages_are_kept_in_four_shades():
    """A page of letters is small and sharp; one with a photograph on it is a picture."""
    pdf = line_pdf([(50, 60 + 16 * at, "Seen at school with a friend") for at in range(40)])
    reading = read_pdf(pdf)
    sizes = []
    for has_images in (False, True):
        pages = (replace(reading.pages[0], has_images=has_images),)
        out = io.BytesIO()
        build_page_edition(replace(reading, pages=pages), [], render(pdf, 150), out, title="x")
        assert (b"/Indexed" in out.getvalue(), b"DCTDecode" in out.getvalue()) == (
            not has_images, has_images,
        )  # fmt: skip
        sizes.append(len(out.getvalue()))
    assert 3 * sizes[0] < sizes[1]


def test_a_drawn_page_of_soft_shades_is_a_picture():
    """A shaded page would lose its shades: it is kept as it is."""
    made = encode_image(Image.linear_gradient("L"), drawn=True)
    assert made.filter == "DCTDecode"


def test_coloured_pages_stay_coloured():
    """Colour is kept where there is colour."""
    reading = Reading("png", "", (), (Page(1, 72.0, 72.0, 0, 0, PageSource.NONE),))
    out = io.BytesIO()
    red = RenderedPage(1, 72, 72, 72, b"\xff\x00\x00" * 72 * 72)
    build_page_edition(reading, [], [red], out, title="x", reviewed={1})
    assert b"/DeviceRGB" in out.getvalue()


def test_label_that_cannot_be_drawn_quotes_nothing(monkeypatch):
    """When the typesetter refuses a label, the error carries neither text nor cause."""
    from services.redaction.editions.pages.drawing import chips

    monkeypatch.setattr(chips, "_TEMPLATE", b'#panic("secret")')
    with pytest.raises(Invalid) as caught:
        edition(line_pdf([(50, 100, "Amelia"), (50, 130, "More")]), {"Amelia": "A"})
    assert caught.value.code == "text-not-typesettable"
    assert "secret" not in str(caught.value)


def test_cells_of_a_table_are_masked_one_by_one():
    """Where the reading knows cells, a touched cell does not move its neighbours' text."""
    pdf = line_pdf([(50, 100, "Jo"), (64, 100, "Li"), (50, 130, "A line of words")])
    read = read_pdf(pdf)
    start = read.text.index("Jo")
    row = Block(BlockKind.ROW, start, start + 5, cells=((start, start + 2), (start + 3, start + 5)))
    reading = Reading("pdf", read.text, (row,), read.pages)
    out = io.BytesIO()
    build_page_edition(reading, [Replacement(start, start + 2, "X")], render(pdf), out, title="x")
    assert "Li" in extract_text(io.BytesIO(out.getvalue()))


@pytest.mark.parametrize("source", [PageSource.TEXT, PageSource.OCR])
@pytest.mark.parametrize("name", ["left", "right"])
def test_a_mask_leaves_what_other_lines_hold_beside_it(source, name):
    """Columns, and answers beside questions, are lines of their own and may stand at odd heights."""
    lines = [(50, 100 + 14 * at, f"left column, line {at}") for at in range(5)]
    lines += [(320, 105 + 14 * at, f"right column, line {at}") for at in range(5)]
    pdf = line_pdf(lines)
    reading = own_lines(read_pdf(pdf, source))
    out = io.BytesIO()
    found = replace_all(reading.text, {f"{name} column, line 2": "X"})
    build_page_edition(reading, found, render(pdf), out, title="x")
    box = (440, 100, 827, 250) if name == "left" else (60, 100, 400, 250)
    before, after = (pixels(one).crop(box) for one in (pdf, out.getvalue()))
    difference = ImageChops.difference(before, after)
    assert max(level for level, n in enumerate(difference.histogram()) if n) < 60


def test_a_mask_leaves_a_letterhead_that_is_set_to_the_right():
    """No two of its lines begin at one place, but all end at one."""
    head = ["Community Paediatrics", "Outpatients", "First floor clinic"]
    lines = [(right(text), 95 + 12 * at, text) for at, text in enumerate(head)]
    pdf = line_pdf([(50, 100, "Amelia"), (50, 200, "Dear parent"), *lines])
    before, after = (
        pixels(one).crop((500, 100, 827, 200)) for one in (pdf, edition(pdf, {"Amelia": "A"}))
    )
    assert ImageChops.difference(before, after).getextrema()[1] < 60


def test_two_labels_of_a_header_stand_side_by_side():
    """Where nothing on the page says where they begin, the second leaves the first its room."""
    lines = [(50, 40, "Amelia Okafor"), (430, 40, "born 4 May 2019")]
    lines += [(60, 100 + 14 * at, "Words of the page.") for at in range(5)]
    pdf = line_pdf(lines)
    reading = own_lines(read_pdf(pdf))
    found = replace_all(reading.text, {"Amelia Okafor": "Social worker 1", "4 May 2019": "date"})
    out = io.BytesIO()
    build_page_edition(reading, found, render(pdf), out, title="x")
    words = pypdfium2.PdfDocument(out.getvalue())[0].get_textpage()
    text = words.get_text_range()
    label, born = (words.get_charbox(text.index(one)) for one in ("]", "born"))
    assert label[2] < born[0]


def test_lines_set_close_keep_their_letters_whole():
    """A mask between two lines of a scan takes no descender and no ascender of theirs."""
    said = ["jumping gypsy quay", "Amelia", "Tall TALL blot"]
    pdf = line_pdf([(50, 100 + 13 * at, text) for at, text in enumerate(said)])
    read = read_pdf(pdf, PageSource.OCR)
    words = [  # as recognition finds them: from the base line to the top of a capital
        word._replace(y0=92 + 13 * word.line, y1=100 + 13 * word.line + 2.4 * (word.line == 0))
        for word in read.pages[0].words
    ]
    reading = replace(read, pages=(replace(read.pages[0], words=words),))
    out = io.BytesIO()
    found = replace_all(reading.text, {"Amelia": "A"})
    build_page_edition(reading, found, render(pdf, 200), out, title="x")
    before, after = (pixels(one, 200) for one in (pdf, out.getvalue()))
    for top, bottom in ((240, 283), (326, 360)):
        box = (230, top, 500, bottom)  # beside the label
        difference = ImageChops.difference(before.crop(box), after.crop(box))
        assert max(level for level, n in enumerate(difference.histogram()) if n) < 90


def test_region_without_room_for_its_label_is_still_covered():
    """A box too small even for a letter is covered without one. Its label is only read out."""
    made = edition(
        line_pdf([(50, 100, "secret")]), {}, regions=[Region(1, 48, 88, 60, 104, "Face")]
    )
    text = extract_text(io.BytesIO(made))
    assert "secret" not in text
    assert "[Face]" in text


def test_cut_out_words_take_no_ink_of_a_hidden_neighbour():
    """Where boxes of a scan overlap, the surviving word's cut-out holds nothing of the hidden one."""
    words = (Word(0, 4, 20, 20, 60, 32, 0), Word(5, 9, 58, 20, 100, 32, 0))
    reading = Reading("png", "Ivyy went", (), (Page(1, 200.0, 60.0, 0, 9, PageSource.OCR, words),))
    image = Image.new("RGB", (200, 60), "white")
    image.paste((0, 0, 0), (57, 20, 60, 32))  # the last stroke of the hidden word
    out = io.BytesIO()
    build_page_edition(
        reading,
        [Replacement(0, 4, "")],
        [RenderedPage(1, 200, 60, 72, image.tobytes())],
        out,
        title="x",
    )
    assert pixels(out.getvalue(), 72).getextrema()[0] > 200


def grey_page(made: bytes, dpi: float = 150) -> Image.Image:
    """The first page of an edition as its reader sees it."""
    return pypdfium2.PdfDocument(made)[0].render(scale=dpi / 72).to_pil().convert("L")


def test_masks_leave_the_lines_of_a_table_whole():
    """Every border of a ruled table stands as before, and the masks say nothing of the name."""
    pages = {name: table_pdf(name) for name in ("Jo", "Wilhelmina Fe")}
    made = {edition(pdf, {name: "Child A"}, dpi=150) for name, pdf in pages.items()}
    assert len(made) == 1
    page = grey_page(made.pop())
    top, bottom = round(101 * 150 / 72), round(243 * 150 / 72)
    for x in (50, 110, 150, 330, 400):
        at = round(x * 150 / 72)
        strip = page.crop((at - 2, top, at + 3, bottom))
        darkest = [min(strip.crop((0, y, 5, y + 1)).tobytes()) for y in range(strip.height)]
        assert max(darkest) < 150, x
    for row in range(10):
        at = round((100 + 16 * row) * 150 / 72)
        strip = page.crop((round(51 * 150 / 72), at - 2, round(399 * 150 / 72), at + 3))
        darkest = [min(strip.crop((x, 0, x + 1, 5)).tobytes()) for x in range(strip.width)]
        assert sum(level > 150 for level in darkest) < 20, row


def test_an_underline_goes_with_its_words():
    """The line below an underlined name does not tell how long the name was."""
    pages = {name: table_pdf(name, underlined=True) for name in ("Jo", "Wilhelmina Fe")}
    made = {edition(pdf, {name: "Child A"}, dpi=150) for name, pdf in pages.items()}
    assert len(made) == 1


def label_sizes(made: bytes) -> set[float]:
    """The font sizes of the labels in the text layer."""
    with pikepdf.open(io.BytesIO(made)) as file:
        content = file.pages[0].Contents.read_bytes()
    shown = re.findall(rb"/F ([\d.]+) Tf [^\n]*<005B", content)
    return {float(size) for size in shown}


@pytest.mark.parametrize("size", [4, 5, 7, 11])
def test_no_label_is_too_small_to_read(size: float):
    """In the smallest print and the narrowest cell a label keeps its least size."""
    lines = [(50, 100, "Jo"), (70, 100, "Home"), (50, 130, "Jo came home")]
    lines += [(x, y, "abc") for x in (50, 70) for y in (160, 190, 220)]
    made = edition(line_pdf(lines, size=size), {"Jo": "Social Worker 2"}, dpi=150)
    sizes = label_sizes(made)
    assert sizes
    assert min(sizes) >= 6.4
    assert "".join(extract_text(io.BytesIO(made)).split()).count("[SocialWorker2]") == 2


def test_text_layer_is_tagged_in_reading_order():
    """Paragraphs of the reading are paragraphs of the file, in order, labels in their places."""
    pdf = line_pdf(
        [(50, 100, "One Amelia two"), (50, 130, "three"), (50, 160, "Amelia last")],
        [(50, 100, "four")],
    )
    made = edition(pdf, {"Amelia": "Child A"})
    with pikepdf.open(io.BytesIO(made)) as file:
        root = file.Root
        assert root.MarkInfo.Marked
        assert root.Lang == "en-GB"
        [document] = root.StructTreeRoot.K
        assert document.S == "/Document"
        assert [str(section.S) for section in document.K] == ["/Sect", "/Sect"]
        places = list(root.StructTreeRoot.ParentTree.Nums)
        for at, page in enumerate(file.pages):
            assert page.obj.StructParents == places[2 * at] == at
            own = places[2 * at + 1]
            assert [int(one.K) for one in own] == list(range(len(own)))
            assert all(one.S == "/P" and one.Pg.objgen == page.obj.objgen for one in own)
            content = page.Contents.read_bytes()
            assert content.count(b"BDC") == len(own)
            assert content.count(b"EMC") == len(own) + 1
    assert extract_text(io.BytesIO(made)).split() == [
        "One", "[Child", "A]", "two", "three", "[Child", "A]", "last", "four",
    ]  # fmt: skip


def test_a_label_for_a_whole_line_of_small_print_spares_the_line_above():
    """Its strip is as high as the print beside it, not as the page's usual lines."""
    page = canvas.Canvas(made := io.BytesIO(), invariant=1)
    for at in range(5):
        page.drawString(50, 760 - 16 * at, "The notes of the call are kept on the file.")
    page.setFontSize(6)
    page.drawString(54, 600, "The bruise was not seen by a doctor, and no photograph was taken.")
    page.drawString(50, 592.5, "Quartermaine")
    page.save()
    pdf = made.getvalue()
    box = (280, 650, 700, 675)  # the small line down to its descenders, beside the label
    before, after = pixels(pdf, 200), pixels(edition(pdf, {"Quartermaine": "A"}, dpi=200), 200)
    assert before.crop(box).getextrema()[0] < 100
    assert ImageChops.difference(before.crop(box), after.crop(box)).getextrema()[1] < 90
