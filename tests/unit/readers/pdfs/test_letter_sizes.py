"""Letters of very different sizes on a PDF's page are not one word."""

import io

import pytest
from reportlab.pdfgen import canvas

from tests.builders.readings import part_of

pytestmark = pytest.mark.slow


def draw(*pieces: tuple[str, float, float]) -> bytes:
    """Return a page on which texts follow without a gap, each with its size and its rise."""
    out = io.BytesIO()
    page, left = canvas.Canvas(out), 60.0
    for text, size, rise in pieces:
        page.setFont("Helvetica", size)
        page.drawString(left, 700 + rise, text)
        left += page.stringWidth(text)
    page.save()
    return out.getvalue()


def list_words(reading) -> list[str]:
    """Return the words that stand on the first page."""
    return [reading.text[word.start : word.end] for word in reading.pages[0].words]


def test_a_code_of_one_point_is_hidden_text(read):
    """It is joined to no word, before or after it."""
    pdf = draw(("0B", 0.96, 0), ("Kirstie and I", 11, 0), ("7C", 0.96, 0))
    reading = read(pdf).reading
    assert list_words(reading) == ["Kirstie", "and", "I"]
    assert part_of(reading, "0B") == part_of(reading, "7C") == "Hidden text"


@pytest.mark.parametrize(
    ("pieces", "words"),
    [
        ([("ref", 4, 0), ("Kirstie", 14, 0)], ["ref", "Kirstie"]),
        ([("K", 40, 0), ("irstie came", 11, 0)], ["Kirstie", "came"]),
        ([("0B", 0.96, 0), ("K", 40, 0), ("irstie", 11, 0)], ["Kirstie"]),
        ([("K", 12, 0), ("IRSTIE", 8, 0)], ["KIRSTIE"]),
        ([("the 1", 11, 0), ("st", 6, 4), (" visit", 11, 0)], ["the", "1st", "visit"]),
    ],
)
def test_only_very_different_sizes_part_a_word(read, pieces, words):
    """A large first letter, small capitals and raised letters belong to their word."""
    assert list_words(read(draw(*pieces)).reading) == words


def test_small_print_by_itself_stays_on_its_page(read):
    """A page's picture shows it, so it needs a place at which a label can cover it."""
    reading = read(draw(("Seen by ", 11, 0), ("Kirstie Okafor 07700 900123", 1, 0))).reading
    assert list_words(reading) == ["Seen", "by", "Kirstie", "Okafor", "07700", "900123"]
