"""Retyped lines look like their neighbours, and a page edition says what it leaves out."""

import io
from dataclasses import replace

import pypdfium2
import pytest
from PIL import ImageOps

from services.redaction.domain.reading.model import BlockKind
from services.redaction.editions.faces import Face
from services.redaction.editions.pages.drawing.chips import Chips
from services.redaction.editions.pages.page_edition import Region, build_page_edition
from services.redaction.editions.typeset.text_edition import list_page_remarks
from services.redaction.editions.withheld import with_covers
from tests.builders.editions.making import ReadingBuilder, read_pdf, render, replace_all
from tests.builders.editions.pages import NAMES, draw_page, edition, pixels


def redact_names(draw, font="Helvetica"):
    """The edition of a page, which must be one file for names of any length."""
    [made] = {
        edition(draw_page(lambda page, n=name: draw(page, n), font), {name: "Child A"}, dpi=150)
        for name in NAMES[:4]
    }
    return made


@pytest.fixture
def typeset(monkeypatch):
    """The face and size in which each word was typeset."""
    seen, real = {}, Chips.draw

    def draw(self, keys):
        seen.update({key.text: (key.face, key.size) for key in keys})
        return real(self, keys)

    monkeypatch.setattr(Chips, "draw", draw)
    return seen


@pytest.mark.parametrize(
    ("font", "bold", "family"),
    [
        ("Helvetica", "Helvetica-Bold", "Arimo"),
        ("Times-Roman", "Times-Bold", "Tinos"),
        ("Courier", "Courier-Bold", "Cousine"),
    ],
)
def test_a_retyped_line_keeps_face_size_and_emphasis(typeset, font, bold, family):
    """Word by word."""

    def draw(page, name):
        line = page.beginText(50, 100)
        line.textOut(f"Later {name} was ")
        line.setFont(bold, 11)
        line.textOut("never seen alone")
        page.drawText(line)

    redact_names(draw, font)
    assert typeset["Later"] == typeset["Child A"] == (Face(family), pytest.approx(11, abs=0.5))
    assert typeset["seen"][0] == Face(family, bold=True)


@pytest.mark.parametrize("title", ["Report about {}", "{}"])
def test_a_centred_bold_title_stays_so(typeset, title):
    """Also if it is nothing but the name."""

    def draw(page, name):
        page.setFont("Helvetica-Bold", 16)
        page.drawCentredString(297.5, 150, title.format(name))

    left, _, right, _ = ImageOps.invert(
        pixels(redact_names(draw), 72).crop((0, 0, 595, 99))
    ).getbbox()
    assert left + right == pytest.approx(595, abs=4)
    assert typeset["Child A"] == (Face("Arimo", bold=True), pytest.approx(16, abs=1))


def test_white_words_on_a_dark_band_stay_so():
    """The mask leaves no white stripe in the band."""

    def draw(page, name):
        page.rect(40, 85, 500, 40, fill=1)
        page.setFillGray(1)
        page.drawString(50, 100, f"Meeting about {name}")

    made = pixels(redact_names(draw), 72)
    assert made.crop((200, 80, 535, 110)).getextrema()[1] < 40
    assert made.crop((50, 90, 110, 102)).getextrema()[1] > 180


def test_a_gradient_does_not_tell_where_words_were():
    """Words that took their ground with them would show how far the name had pushed them."""

    def draw(page, name):
        for x in range(40, 540, 4):
            page.setFillGray(0.85 + x / 4000)
            page.rect(x, 85, 4, 40, fill=1, stroke=0)
        page.setFillGray(0)
        page.drawString(50, 100, f"{name} went home early")

    assert pixels(redact_names(draw), 72).getpixel((300, 97)) > 250


def test_a_ring_and_a_highlight_move_with_their_words():
    """Left behind, they would mark other words and tell the length of the name."""

    def draw(page, name):
        at = 50 + page.stringWidth(f"Was {name} seen? Yes ")
        page.ellipse(at - 3, 140, at + 20, 168)
        page.setFillColorRGB(1, 1, 0)
        page.rect(at, 97, 15, 13, fill=1, stroke=0)
        page.setFillGray(0)
        for y in (100, 150):
            page.drawString(50, y, f"Was {name} seen? Yes No")

    page = pypdfium2.PdfDocument(redact_names(draw))[0]
    layer, (red, _, blue) = page.get_textpage(), page.render().to_pil().convert("RGB").split()
    at = round(layer.get_charbox(layer.get_text_range().index("Yes") + 4, loose=True)[0]) + 7
    assert red.crop((at, 36, at + 1, 41)).getextrema()[0] < 150
    assert red.getpixel((at, 101)) - blue.getpixel((at, 101)) > 100


@pytest.mark.parametrize(
    ("place", "ending"),
    [
        (" [comment]", "Comments in the original [Child A] was never seen [Removed]"),
        ("", "Comments that the pages do not show are left out."),  # as 0.2.0 read it
    ],
)
def test_boxes_remarks_and_comments_are_told_to_the_recipient(place, ending):
    """Comments are redacted, and do not repeat what a box covers; other parts are not printed."""
    pdf = draw_page(lambda page: page.drawString(50, 150, f"greyhound{place}"))
    read = read_pdf(pdf)
    whole = ReadingBuilder().add(BlockKind.PARAGRAPH, read.text).add(BlockKind.PART, "Annotation")
    whole.add(BlockKind.NOTE, "Amelia was never seen").add(BlockKind.NOTE, "Whose greyhound?")
    whole.add(BlockKind.PART, "Hidden text").add(BlockKind.NOTE, "unseen")
    reading = replace(whole.done(), pages=read.pages, warnings=("text-left-out", "images-left-out"))
    out = io.BytesIO()
    build_page_edition(
        reading, replace_all(reading.text, {"Amelia": "Child A"}), render(pdf), out, title="x",
        regions=with_covers(reading, [], [Region(1, 40, 30, 200, 60)]),
        notes=list_page_remarks(reading),
    )  # fmt: skip
    first, last = (p.get_textpage().get_text_range() for p in pypdfium2.PdfDocument(out.getvalue()))
    assert "[Removed]" in first
    assert pixels(out.getvalue(), 72).getpixel((41, 35)) < 128
    assert " ".join(last.split()) == (
        "About this copy Some words of the original could not be read and are not in this copy. "
        + ending
    )


@pytest.mark.parametrize("name", ["Jo", "Amelia Featherstonehaugh-Okafor"])
def test_a_box_on_a_retyped_line_hides_its_own_words_and_no_others(name):
    """A label is longer or shorter than its name, and the box does not move with the words."""
    pdf = draw_page(lambda page: page.drawString(20, 150, f"{name} was not hit by lodgers at all"))
    reading, out = read_pdf(pdf), io.BytesIO()
    word = next(w for w in reading.pages[0].words if reading.text[w.start : w.end] == "lodgers")
    box = Region(1, word.x0 - 1, word.y0, word.x1 + 1, word.y1, "Removed")
    made = replace_all(reading.text, {name: "Child A"})
    build_page_edition(reading, made, render(pdf), out, title="x", regions=[box])
    text = pypdfium2.PdfDocument(out.getvalue())[0].get_textpage().get_text_range()
    assert " ".join(text.split()).endswith(". [Child A] was not hit by [Removed] at all")
