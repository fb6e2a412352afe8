"""A tick or a cross in a box is an answer and never a picture, however it is drawn."""

import io

import pytest
from reportlab.pdfgen.canvas import Canvas

from tests.builders import tick_boxes
from tests.builders.tick_boxes import QUESTIONS, make_checklist, scan_page

pytestmark = pytest.mark.slow


def list_rows(text: str) -> list[str]:
    """Return the lines below the heading, with single spaces."""
    return [" ".join(line.split()) for line in text.splitlines()[-len(QUESTIONS) :]]


def list_expected_rows(sign: str = "☒") -> list[str]:
    """Return each question with its two boxes."""
    return [f"{text} {sign} ☐" if is_yes else f"{text} ☐ {sign}" for text, is_yes in QUESTIONS]


@pytest.mark.parametrize("mark", ["cross", "tick"])
@pytest.mark.parametrize(
    "draw_box", [tick_boxes.draw_paths, tick_boxes.draw_picture, tick_boxes.draw_picture_in_frame]
)
def test_a_typed_checklist_has_every_answer_and_no_region(read, draw_box, mark):
    """Its boxes stand close above each other, in cells that are hardly larger."""
    reading = read(make_checklist(draw_box, mark)).reading
    assert list_rows(reading.text) == list_expected_rows()
    assert reading.spots == ()


def test_a_typed_sign_in_a_drawn_box_is_the_answer(read):
    """The empty box beside it is told too."""
    reading = read(make_checklist(tick_boxes.draw_glyph_in_frame, "tick")).reading
    assert list_rows(reading.text) == list_expected_rows("✓")
    assert reading.spots == ()


@pytest.mark.parametrize(
    ("draw_box", "mark", "is_ruled"),
    [(tick_boxes.draw_paths, "tick", True), (tick_boxes.draw_glyph_in_frame, "cross", False)],
)
def test_a_scanned_checklist_has_every_answer_and_no_region(read, draw_box, mark, is_ruled):
    """Text recognition makes little of boxes, and their ink is as high as a picture."""
    reading = read(scan_page(make_checklist(draw_box, mark, is_ruled=is_ruled)), ocr=True).reading
    assert list_rows(reading.text) == list_expected_rows()
    assert reading.spots == ()


def test_the_x_of_a_name_in_boxes_is_a_letter_and_answers_join_no_words(read):
    """Either fault would keep a name from being detected."""
    out = io.BytesIO()
    page = Canvas(out, pagesize=(300, 100))
    page.setFont("Helvetica", 11)
    page.drawString(20, 70, "First name")
    for index, letter in enumerate("ALEX"):
        page.rect(100 + 18 * index, 66, 15, 15)
        page.drawCentredString(107.5 + 18 * index, 69.5, letter)
    page.drawString(20, 30, "Is it to follow in mail")
    for x, mark, label in ((130, "empty", "Yes"), (180, "cross", "No")):
        tick_boxes.draw_paths(page, x, 28, mark)
        page.drawString(x + 17, 30, label)
    page.save()
    text = read(scan_page(out.getvalue()), ocr=True).reading.text
    assert text.count("☒") == 1
    assert "X" in text
    assert text.split()[-4:] == ["☐", "Yes", "☒", "No"]
