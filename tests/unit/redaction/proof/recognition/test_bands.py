"""A typed page's ground is read by its bands of ink, and loses no writing by that."""

import zlib

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from PIL import Image, ImageChops, ImageDraw, ImageFont

from services.redaction.proof.pages.evidence import Evidence, SourcePage
from services.redaction.proof.recognition import bands, ocr
from services.redaction.proof.recognition.placed_words import PageReading
from services.redaction.proof.source_reading import read_source
from shared.domain.errors import Corrupt
from tests.builders.editions.printed import engine, stamped

TABLE_TOP = 560


@pytest.fixture(params=["pp-ocr", pytest.param("tesseract", marks=pytest.mark.outside)])
def _either_engine(request, monkeypatch):
    if request.param == "tesseract":
        engine()
    else:
        monkeypatch.setattr(ocr, "available", lambda: None)


def draw_ground() -> Image.Image:
    """A page with an empty table of two cells at its foot."""
    ground = Image.new("L", (900, 760), 255)
    pen = ImageDraw.Draw(ground)
    pen.rectangle((60, TABLE_TOP, 840, 700), outline=0, width=2)
    pen.line((300, TABLE_TOP, 300, 700), 0, 2)
    return ground


def read_grounds(*grounds: Image.Image) -> list[PageReading]:
    """The verifier's reading of each."""
    pages, held = {}, b""
    for number, ground in enumerate(grounds, 1):
        packed = zlib.compress(ground.tobytes())
        pages[number] = SourcePage(*ground.size, (), len(held), len(packed))
        held += packed
    return list(read_source(Evidence(pages, held, are_grounds=True)).values())


def find_middle(reading: PageReading, name: str) -> complex:
    """The middle of the first word that has a name."""
    left, top, right, bottom = next(word.box for word in reading.words if name in word.text)
    return complex(left + right, top + bottom) / 2


def join_bands(ground: Image.Image) -> Image.Image:
    """White paper with each of a ground's bands at its place."""
    joined = Image.new("L", ground.size, 255)
    for band in bands.cut_bands(ground):
        joined.paste(band.picture, (int(band.origin.real), int(band.origin.imag)))
    return joined


def test_ruling_and_bare_paper_are_in_no_band():
    """A ground with a table has no band, and one with a logo as well has only the logo's."""
    ground = draw_ground()
    assert bands.cut_bands(ground) == []
    ground.paste(40, (700, 100, 800, 140))
    [band] = bands.cut_bands(ground)
    assert (band.origin, band.picture.size) == (640 + 40j, (220, 160))


@settings(max_examples=60)
@given(
    st.lists(
        st.tuples(
            st.sampled_from(["Okafor", "HILL", "I", "l", "T", "-", "."]),
            st.tuples(st.integers(0, 900), st.integers(0, 760)),
            st.integers(5, 160),
            st.sampled_from([0, 35, 90, 180]),
            st.sampled_from([0, 200, 254]),
        ),
        min_size=1,
        max_size=3,
    )
)
def test_the_bands_hold_every_pixel_of_writing(writings):
    """Of any size, angle and shade, wherever it lies on a page with a table."""
    empty = ground = draw_ground()
    for writing in writings:
        ground = stamped(ground, *writing)
    written = ImageChops.difference(ground, empty).point(lambda level: 255 * (level > 0))
    lost = ImageChops.difference(ground, join_bands(ground))
    assert ImageChops.darker(lost, written).getbbox() is None


@pytest.mark.parametrize("top", [100, TABLE_TOP - 200])
def test_tall_letters_of_thin_straight_lines_are_no_ruling(top):
    """Neither by themselves, nor when one with a short stroke stands on a table."""
    ground = draw_ground()
    pen = ImageDraw.Draw(ground)
    pen.line([(100, top), (100, top + 200), (100, top + 100), (200, top + 100)], 0)  # H
    pen.line((200, top, 200, top + 200), 0)
    pen.line([(400, top + 200), (400, top), (380, top), (420, top)], 0)  # T
    letters = (90, top, 430, top + 201)
    assert join_bands(ground).crop(letters) == ground.crop(letters)


def test_a_long_bar_and_a_tinted_page_are_no_ruling():
    """Writing on either may differ from it only in its shade."""
    barred = Image.new("L", (900, 760), 255)
    barred.paste(40, (60, 100, 840, 112))
    for ground in (barred, Image.new("L", (900, 760), 250)):
        assert join_bands(ground) == ground


@pytest.mark.slow
@pytest.mark.usefixtures("_either_engine")
def test_names_on_a_ground_are_read_at_their_places():
    """Small, pale, on its side, upside down, on a ruled line, and white in a logo."""
    places = {
        "Whitlock": ((150, 40), 14, 0),
        "Adeyemi": ((600, 200), 40, 0, 225),
        "Amelia": ((120, 400), 26, 90),
        "Okafor": ((600, 400), 26, 180),
        "Mensah": ((500, TABLE_TOP - 9), 26, 0),
    }
    grounds = [stamped(draw_ground(), name, *how) for name, how in places.items()]
    for (name, (middle, *_)), reading in zip(places.items(), read_grounds(*grounds), strict=True):
        assert abs(find_middle(reading, name) - complex(*middle)) < 12, name

    ground = draw_ground()
    pen = ImageDraw.Draw(ground)
    pen.rectangle((600, 100, 800, 160), 70)
    pen.text((700, 130), "Okafor", 255, ImageFont.load_default(28), anchor="mm")
    assert abs(find_middle(*read_grounds(ground), "Okafor") - (700 + 130j)) < 12


@pytest.mark.slow
@pytest.mark.usefixtures("_either_engine")
def test_a_band_that_recurs_has_its_own_place_on_each_ground():
    """The same pixels are read once, though they lie elsewhere on the second page."""
    middles = [(200, 100), (600, 300)]
    grounds = [stamped(draw_ground(), "Okafor", middle, 26, 0) for middle in middles]
    for middle, reading in zip(middles, read_grounds(*grounds), strict=True):
        assert abs(find_middle(reading, "Okafor") - complex(*middle)) < 12


@pytest.mark.slow
@pytest.mark.usefixtures("_either_engine")
@pytest.mark.parametrize(
    "spoil",
    [
        pytest.param(lambda band: [], id="dropped"),
        pytest.param(lambda band: [band.crop((0, 100, *band.picture.size))], id="cut short"),
        pytest.param(lambda band: [band._replace(origin=0)], id="misplaced"),
    ],
)
def test_no_ground_is_read_if_the_bands_lose_the_planted_name(monkeypatch, spoil):
    """The control takes the way of a real ground, so it fails when that way does."""
    cut_bands = bands.cut_bands
    monkeypatch.setattr(
        bands, "cut_bands", lambda page: [part for band in cut_bands(page) for part in spoil(band)]
    )
    with pytest.raises(Corrupt) as caught:
        read_grounds(draw_ground())
    assert caught.value.facts["kind"] == "ocr-source"
