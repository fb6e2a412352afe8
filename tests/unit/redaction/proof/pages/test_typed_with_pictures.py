"""A typed page with pictures costs less, and loses neither a name nor a colour."""

import random
import zlib

import pytest
from PIL import Image, ImageDraw, ImageOps

from services.redaction.editions.pdfs.encode import encode_image
from services.redaction.proof.pages.evidence import Evidence, SourcePage
from services.redaction.proof.recognition import libtesseract, ocr
from services.redaction.proof.source_reading import read_source
from tests.builders.editions.printed import engine, printed, stamped


def _read(page, words):
    engine()
    packed = zlib.compress(page.tobytes())
    source = SourcePage(*page.size, tuple(words), 0, len(packed))
    return read_source(Evidence({1: source}, packed))[1].words


@pytest.mark.outside
def test_names_in_pictures_are_read_and_typed_lines_only_sampled():
    """In a logo, white on dark, upside down, and pale across the print."""
    page, words = printed(10)
    page = ImageOps.expand(stamped(page, "Adeyemi", (400, 250), 90, 35, 215), (0, 0, 0, 200), 255)
    for at, (name, ground, turn) in enumerate(
        [("Amelia", 215, 0), ("Okafor", 40, 0), ("Mensah", 255, 180)]
    ):
        logo = Image.new("L", (200, 80), ground)
        ImageDraw.Draw(logo).text((40, 20), name, 255 * (ground < 128), font_size=32)
        page.paste(logo.rotate(turn), (40 + 280 * at, page.height - 140))
    found = _read(page, words)
    read = [one.text for one in found if one.line >= 0]
    assert {"Amelia", "Okafor", "Mensah", "Adeyemi"} <= set(read)
    assert [one.text for one in found if one.line < 0] == [one.text for one in words]
    assert len(read) < len(words) / 2


@pytest.mark.outside
def test_a_page_whose_words_are_not_what_it_shows_is_read_whole():
    """As with a font that draws other letters than it stores."""
    page, words = printed(10)
    assert _read(page, [one._replace(text="x" * len(one.text)) for one in words]) == _read(page, ())


@pytest.mark.outside
def test_the_library_reads_what_the_program_reads(monkeypatch):
    """Word for word, at the same places."""
    pictures = [printed(4)[0], Image.new("L", (30, 30), 255)]
    by_program = ocr._ask(pictures, engine(), ocr.DPI)
    monkeypatch.setattr(libtesseract, "loaded", {})
    monkeypatch.setenv("OMP_THREAD_LIMIT", "1")
    libtesseract.load_library(engine())
    if not libtesseract.loaded:
        pytest.skip("this tesseract names no library")
    by_library = ocr._ask(pictures, engine(), ocr.DPI)
    assert [one.words for one in by_library] == [one.words for one in by_program]


def _draw_form(hidden=""):
    page = Image.new("RGB", (800, 800), "white")
    pen = ImageDraw.Draw(page)
    pen.rectangle((40, 40, 760, 90), (0, 94, 184))
    pen.rectangle((40, 120, 760, 400), (240, 244, 245))
    pen.rectangle((500, 300, 700, 360), "white")
    pen.text((60, 130), "Given 2.5 ml", "black", font_size=22)
    pen.text((60, 200), hidden, "white", font_size=30)
    pen.text((60, 500), hidden, (240, 244, 245), font_size=30)
    return page


def test_flat_colours_are_kept_exactly_and_nearly_white_words_are_not():
    """Neither white on a pale fill, nor that fill's colour on white."""
    made = encode_image(_draw_form("Amelia Okafor"), typed=True)
    assert made == encode_image(_draw_form(), typed=True)
    shown = Image.frombytes("P", (800, 800), zlib.decompress(made.data))
    shown.putpalette(bytes.fromhex(made.colours.partition("<")[2][:-2]))
    for point in ((50, 50), (50, 390), (600, 330), (5, 5)):
        assert shown.convert("RGB").getpixel(point) == _draw_form().getpixel(point)


def test_a_photograph_keeps_its_tones():
    """The shade of a bruise is evidence."""
    page, noise = _draw_form(), Image.frombytes("RGB", (8, 8), random.Random(1).randbytes(192))
    page.paste(
        Image.blend(Image.new("RGB", (8, 8), "tan"), noise, 0.1).resize((150, 150)), (60, 560)
    )
    assert encode_image(page, typed=True).filter == "DCTDecode"


def test_faint_words_do_not_merge_with_their_fill():
    """The palette has no shade between the two, so the page does not get one."""
    page = _draw_form()
    pen = ImageDraw.Draw(page)
    pen.rectangle((40, 600, 760, 700), (218,) * 3)
    pen.text((60, 630), "2.5 ml", (192,) * 3, font_size=18)
    assert encode_image(page, typed=True).filter == "DCTDecode"


@pytest.mark.outside
@pytest.mark.parametrize("ground", [40, 110, 170, 215])
def test_names_in_the_shaded_blocks_of_a_scan_are_read(ground):
    """One upright and one upside down."""
    page = ImageOps.expand(printed(10)[0], (0, 0, 0, 200), 255)
    for at, name in enumerate(("Amelia", "Okafor")):
        logo = Image.new("L", (200, 80), ground)
        ImageDraw.Draw(logo).text((40, 20), name, 255 * (ground < 128), font_size=32)
        page.paste(logo.rotate(180 * at), (40 + 400 * at, page.height - 140))
    assert {"Amelia", "Okafor"} <= {one.text for one in _read(page, ())}


@pytest.mark.outside
def test_the_page_alone_does_not_decide_which_lines_are_sampled():
    """Its maker would know which line can lie."""
    page, words = printed(10)
    packed, _ = zlib.compress(page.tobytes()), engine()
    pages = {1: SourcePage(*page.size, tuple(words), 0, len(packed))}
    assert len({read_source(Evidence(pages, packed, sample_key=key))[1] for key in "abc"}) > 1
