"""A photographed sheet is cut out and evenly lit, unless anything beside it could matter."""

import io
from dataclasses import replace

import numpy as np
import pytest
from PIL import Image, ImageDraw

from services.redaction.domain.marks.regions import list_pages_lying_alike
from services.redaction.domain.reading.serialising import from_bytes, to_bytes
from services.redaction.editions.typeset.text_edition import list_page_remarks
from services.redaction.engine.proving.shown_pages import show_page
from services.redaction.imaging.sheets import cut_out_sheet
from services.redaction.readers.host.client import read_document, render_pages
from services.redaction.readers.images.sheet_finder import find_sheet
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders.photographs import (
    CORNERS,
    FONT,
    LINES,
    SHEET_SIZE,
    SIZE,
    SKIN,
    lay,
    make_surface,
    take_photograph,
    write_letter,
)

BROWN = "#6e5037"


def photograph(scene: Image.Image) -> Image.Image:
    """Return the pixels of a scene's photograph."""
    return Image.open(io.BytesIO(take_photograph(scene)))


def read_scene(scene: Image.Image):
    """Return the reading of a scene's photograph."""
    return read_document(SANDBOX, BytesSource(take_photograph(scene)), ocr=True).reading


@pytest.mark.parametrize("surface", ["wood", "cloth", "#202020", "#808080"])
def test_a_sheet_on_a_bare_surface_comes_out_white_to_its_edges(surface):
    """Its corners are found to within three pixels."""
    taken = photograph(lay(write_letter(), make_surface(surface)))
    sheet = find_sheet(taken).sheet
    assert np.abs(np.array(sheet.corners) * SIZE - CORNERS).max() <= 3
    below_the_text = np.asarray(cut_out_sheet(taken, sheet).convert("L").reduce(6))[40:]
    assert below_the_text.min() >= 235


@pytest.mark.parametrize(
    ("surface", "box", "colour"),
    [
        pytest.param("wood", (300, 40, 420, 150), (250, 240, 130), id="note beside it"),
        pytest.param("wood", (700, 500, 820, 620), (250, 240, 130), id="note over its edge"),
        pytest.param("wood", (810, 400, 1000, 700), SKIN, id="pale hand"),
        pytest.param("wood", (790, 400, 1000, 700), (115, 75, 55), id="hand as dark as the table"),
        pytest.param("cloth", (60, 600, 200, 660), SKIN, id="thumb"),
        pytest.param("wood", (400, 1100, 414, 1114), "white", id="tablet"),
        pytest.param("wood", (400, 1080, 440, 1114), (110, 15, 15), id="blood"),
        pytest.param(BROWN, (810, 400, 1000, 700), SKIN, id="pale hand on a plain desk"),
        pytest.param(BROWN, (790, 400, 1000, 700), (115, 75, 55), id="dark hand on a plain desk"),
        pytest.param(BROWN, (300, 40, 420, 130), (98, 68, 58), id="bruise on dark skin"),
        pytest.param("skin", (300, 40, 420, 130), (205, 150, 140), id="bruise on pale skin"),
    ],
)
def test_a_photograph_with_something_beside_the_sheet_stays_whole(surface, box, colour):
    """Nobody is asked what the thing is."""
    scene = lay(write_letter(), make_surface(surface))
    ImageDraw.Draw(scene).ellipse(box, colour)
    assert find_sheet(photograph(scene)) is None


def test_a_photograph_that_is_not_of_one_whole_sheet_stays_whole():
    """Two sheets, a corner out of the frame, a desk as white as the paper, and an arm."""
    letter, wood = write_letter(), make_surface("wood")
    first = lay(letter, wood, ((30, 200), (440, 200), (440, 900), (30, 900)))
    scenes = [
        lay(letter, first, ((470, 220), (880, 200), (880, 900), (470, 900))),
        lay(letter, wood, ((170, 210), (740, 180), (950, 1000), (120, 1020))),
        lay(letter, make_surface("#f8f8f8")),
        lay(Image.new("RGB", SHEET_SIZE, SKIN), make_surface("cloth")),
    ]
    assert [find_sheet(photograph(scene)) for scene in scenes] == [None] * len(scenes)


def test_even_light_keeps_pale_marks_and_a_printed_photograph():
    """Each comes out within ten levels of its colour on the paper."""
    marks = {
        (80, 300, 400, 310): (225, 225, 225),  # pencil
        (80, 340, 700, 380): (255, 255, 140),  # highlighter
        (80, 410, 300, 450): (220, 90, 90),  # stamp
        (60, 500, 780, 800): (222, 226, 232),  # a photograph's sky
        (60, 800, 780, 1040): SKIN,
    }
    letter = write_letter()
    for box, colour in marks.items():
        letter.paste(colour, box)
    taken = photograph(
        lay(letter, make_surface("wood"), ((90, 90), (820, 90), (820, 1100), (90, 1100)))
    )
    evened = np.asarray(cut_out_sheet(taken, find_sheet(taken).sheet).resize(SHEET_SIZE))
    for (left, top, right, bottom), colour in marks.items():
        shown = np.median(evened[top:bottom, left:right], axis=(0, 1))
        assert np.abs(shown - colour).max() <= 10, colour


@pytest.mark.slow
def test_the_stored_reading_draws_the_sheet_again_under_its_words():
    """At any resolution. A reading without the cut, as a release stored it, is drawn whole."""
    source = BytesSource(take_photograph(lay(write_letter(), make_surface("wood"))))
    read = read_document(SANDBOX, source, ocr=True).reading
    reading = from_bytes(to_bytes(read))
    assert reading == read
    assert all(line in reading.text for line in LINES)
    assert not reading.spots
    assert "cut out" in " ".join(list_page_remarks(reading))

    [page] = reading.pages
    for dpi in (100, 150):
        [drawn] = render_pages(SANDBOX, source, dpi)
        shown = show_page(drawn, page, reading)
        image = Image.frombytes(shown.mode, (shown.width_px, shown.height_px), shown.pixels)
        assert image.convert("L").getextrema()[0] < 100
        for word in page.words:
            edges = (word.x0 - 1, word.y0 - 1, word.x1 + 1, word.y1 + 1)
            image.paste("white", [round(edge * dpi / 72) for edge in edges])
        assert image.convert("L").getextrema()[0] > 180

    uncut = replace(reading, pages=(replace(page, sheet=None, tilt=0.0),))
    assert b'"sheet"' not in to_bytes(uncut)
    assert drawn.upright(uncut.pages[0]) == drawn
    assert list_pages_lying_alike(reading, reading) == {1}
    assert not list_pages_lying_alike(uncut, reading)


@pytest.mark.slow
def test_a_sheet_that_lies_on_other_writing_stays_in_its_photograph():
    """The writing is so even that it passes for a pattern."""
    surface = make_surface("#707070")
    for top in range(0, SIZE[1], 16):
        line = "seen at home with her aunt " * 6
        ImageDraw.Draw(surface).text(
            (-top % 70 - 70, top), line, "#383838", FONT.font_variant(size=15)
        )
    scene = lay(write_letter(), surface, ((40, 40), (860, 40), (860, 1160), (40, 1160)))
    assert find_sheet(photograph(scene)) is not None
    assert read_scene(scene).pages[0].sheet is None


@pytest.mark.slow
def test_a_light_rectangle_without_words_stays_in_its_photograph():
    """It may be a mattress on a floor."""
    scene = lay(Image.new("RGB", SHEET_SIZE, "white"), make_surface("cloth"))
    assert find_sheet(photograph(scene)) is not None
    assert read_scene(scene).pages[0].sheet is None


@pytest.mark.slow
def test_a_page_on_a_plain_brown_desk_is_cut_out():
    """The desk has a colour of skin, but the size of the print shows that the sheet is a page."""
    page = Image.new("RGB", SHEET_SIZE, "white")
    for number, line in enumerate(LINES):
        ImageDraw.Draw(page).text((80, 100 + 28 * number), line, 0, FONT.font_variant(size=16))
    reading = read_scene(lay(page, make_surface(BROWN)))
    assert reading.pages[0].sheet is not None
    assert not reading.spots


@pytest.mark.slow
@pytest.mark.parametrize(("surface", "bruise"), [("skin", (218, 166, 140)), (BROWN, (108, 78, 55))])
def test_a_card_on_what_may_be_skin_stays_in_its_photograph(surface, bruise):
    """It may label an injury that is too faint to stand out."""
    scene = lay(write_letter(), make_surface(surface))
    ImageDraw.Draw(scene).ellipse((300, 40, 420, 130), bruise)
    assert read_scene(scene).pages[0].sheet is None
