"""The verifier compares a typed page with its ground itself, and takes no word of the builder's."""

import zlib
from dataclasses import replace

import pytest
from PIL import Image, ImageDraw, ImageFont
from reportlab.lib.utils import ImageReader

from services.redaction.domain.reading.model import PageSource
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.pages.typed import page_setter, writer
from services.redaction.editions.pages.typed.pieces import Bar, Piece
from services.redaction.engine.copies import pipeline
from services.redaction.engine.proving.grounds import Grounds
from shared.pdf.fonts import FONT_FILES
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders.editions.typed import (
    NAME,
    REVIEWER,
    Source,
    extract_strings,
    list_ways,
    type_pages,
)
from tests.servers import program

pytestmark = pytest.mark.slow

BOX = Region(1, 180, 20, 400, 70)


def draw_logo(words: str, *, ink="black", paper="white", degrees=0) -> ImageReader:
    """Return a picture of some words."""
    logo = Image.new("RGB", (600, 120), paper)
    font = ImageFont.truetype(FONT_FILES / "faces/arimo-bold.ttf", 54)
    ImageDraw.Draw(logo).text((30, 28), words, ink, font)
    return ImageReader(logo.rotate(degrees))


def read_letter(logo: ImageReader) -> Source:
    """Return a letter whose logo only the verifier has read."""

    def letter(page):
        page.drawImage(logo, 190, 175, 200, 40)
        page.drawString(40, 130, f"The nurse saw {NAME} at home, and she was not well.")

    source = Source.read(type_pages(letter))
    pages = tuple(replace(page, source=PageSource.TEXT) for page in source.reading.pages)
    source.reading = replace(source.reading, pages=pages, spots=())
    source.grounds = Grounds.draw(SANDBOX, BytesSource(source.content), source.reading, 150)
    source.grounds.read(source.reading)
    return source


@pytest.fixture(scope="module")
def letter() -> Source:
    """A letter with the child's name in its logo."""
    program("tesseract")
    return read_letter(draw_logo(f"{NAME} Trust"))


def prove(source: Source, wanted: pipeline.Wanted):
    """Build a copy as type, and return the verifier's report."""
    with pipeline.Witness() as witness:
        copy = source.build(wanted, witness)
        assert list_ways(copy) == ["type"]
        return pipeline.prove("copy.pdf", copy, wanted.register, REVIEWER, (), witness)


def list_reasons(source: Source, wanted: pipeline.Wanted) -> set[str]:
    """Return why the verifier stops a copy."""
    return {finding.reason for finding in prove(source, wanted).findings}


def test_a_right_copy_is_proved_without_reading_its_page(letter):
    """The logo is covered."""
    report = prove(letter, letter.want(regions=[BOX]))
    assert report.clean
    assert (report.files[0].pages_read, report.files[0].pages_same) == ("", "1")
    assert {"covers", "same-pixels", "all-words"} <= set(report.checks)


@pytest.mark.parametrize(
    "look",
    [{}, {"ink": "white", "paper": (0, 50, 120)}, {"degrees": 180}],
    ids=["plain", "white-on-dark", "upside-down"],
)
def test_a_name_in_a_logo_is_stopped(look):
    """Nothing proposed it, and the typed name is hidden."""
    program("tesseract")
    source = read_letter(draw_logo(f"{NAME} Trust", **look))
    findings = prove(source, source.want()).findings
    assert {(finding.place, finding.reason) for finding in findings} == {
        ("file/ocr-source", "value")
    }


def test_a_name_that_is_left_in_the_type_is_stopped(letter):
    """No mark hides it."""
    assert "value" in list_reasons(letter, replace(letter.want(regions=[BOX]), spans=[]))


def test_a_cover_that_is_claimed_and_not_painted_is_stopped(letter, monkeypatch):
    """The picture is the bare ground."""
    real = page_setter.paint_regions

    def claim_only(canvas, regions, dpi):
        real(canvas, regions, dpi)
        canvas.image.paste(canvas.source)

    monkeypatch.setattr(page_setter, "paint_regions", claim_only)
    assert "cover-not-opaque" in list_reasons(letter, letter.want(regions=[BOX]))


def test_a_picture_that_is_not_the_ground_is_stopped(letter, monkeypatch):
    """Something is written into it that nobody claims."""
    real = page_setter.encode_image

    def add_ink(image, **how):
        ImageDraw.Draw(image).text((80, 300), NAME, "black", font_size=30)
        return real(image, **how)

    monkeypatch.setattr(page_setter, "encode_image", add_ink)
    assert list_reasons(letter, letter.want(regions=[BOX])) == {"ink-added"}


def change_type(monkeypatch, change) -> None:
    """Have the builder change what it sets, before it writes the page."""
    real = page_setter.write_content

    def write(made, *more):
        change(made)
        return real(made, *more)

    monkeypatch.setattr(page_setter, "write_content", write)


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (lambda made: made.pieces.pop(0), "words-missing"),
        (lambda made: made.bars.append(Bar(116, 112, 175, 113, 0)), "ink-added"),
        (
            lambda made: made.pieces.append(Piece("seen ", 200, 225, 35, 11, 0, "arimo-regular")),
            "cover-not-opaque",
        ),
    ],
    ids=["a-word-is-lost", "a-line-has-the-name's-length", "a-word-is-set-in-a-box"],
)
def test_wrong_type_is_stopped(letter, monkeypatch, change, reason):
    """Each is a fault that a builder could have."""
    change_type(monkeypatch, change)
    assert list_reasons(letter, letter.want(regions=[BOX])) == {reason}


def test_a_font_that_draws_other_letters_is_stopped(letter, monkeypatch):
    """Its table of glyph numbers is shifted by one."""
    real = writer.pack_subset

    def shifted(name):
        packed = real(name)
        return replace(
            packed, glyph_numbers=zlib.compress(zlib.decompress(packed.glyph_numbers)[2:])
        )

    monkeypatch.setattr(writer, "pack_subset", shifted)
    assert list_reasons(letter, letter.want(regions=[BOX])) == {"ink-added"}


def test_a_drawing_among_the_type_is_stopped(letter, monkeypatch):
    """A path could spell anything."""
    real = writer._Pen.fill
    stroke = b"40 60 m 60 80 l S\n"
    monkeypatch.setattr(writer._Pen, "fill", lambda pen, bar: real(pen, bar) + stroke)
    assert list_reasons(letter, letter.want(regions=[BOX])) == {"ink-added"}


@pytest.mark.parametrize("way", ["type", "painted"])
def test_every_page_of_a_marked_copy_has_the_marking_and_is_proved(way):
    """A report that keeps its printed pages is marked below each, and on its closing page."""
    source = Source.read(type_pages(lambda page: page.drawString(40, 200, f"{NAME} came.")))
    source.grounds.read(source.reading)
    if way == "painted":
        source.grounds = None
    wanted = source.want(marking="Confidential", held_back=["1"])
    with pipeline.Witness() as witness:
        copy = source.build(wanted, witness)
        report = pipeline.prove("copy.pdf", copy, wanted.register, REVIEWER, (), witness)
        claims = witness.describe()["changes"]
    assert list_ways(copy) == [way, way]
    assert report.findings == ()
    if way == "type":
        assert all("Confidential" in extract_strings(copy, number) for number in (0, 1))
    else:
        assert [repr(page["written"]).count("Confidential") for page in claims] == [1, 1]
