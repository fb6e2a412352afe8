"""Pages that slope: by how much, and where things are once they are level."""

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from services.redaction.domain.reading.model import MOST_TILT
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.recognition.scans.skew import tilt_of
from tests.builders.files import picture

LINES = ["The weather had cleared when the visitor came round."] * 8


@pytest.mark.parametrize("quarters", [0, 1])
@pytest.mark.parametrize("tilt", [0.4, -1.0, 2.35, -6.0, 14.0])
def test_the_slope_of_lines_is_found_to_a_tenth_of_a_degree(tilt, quarters):
    """Also where the page lay on its side."""
    page = picture(LINES).rotate(tilt + 90 * quarters, Image.Resampling.BICUBIC, 1, fillcolor=255)
    assert tilt_of(page) == pytest.approx(tilt, abs=0.1)


@pytest.mark.parametrize(
    "page",
    [
        picture(LINES),
        picture(["Noah"]),
        picture([]),
        Image.effect_noise((900, 1200), 60),
        Image.new("L", (3, 5000)),
        picture(LINES * 12, height=9000).rotate(8, fillcolor=255),
    ],
    ids=["level", "one word", "blank", "grain", "a thread", "a long strip"],
)
def test_a_page_stays_as_it_is_where_nothing_is_to_be_gained(page):
    """Turning would only blur it, or make it mostly corners."""
    assert tilt_of(page) == 0.0


@given(
    st.builds(Turn, st.integers(0, 3), st.floats(-MOST_TILT, MOST_TILT)),
    st.sampled_from([0, 70, 190]),
    st.sampled_from([0, 40, 110]),
)
def test_a_box_goes_where_its_pixels_go(turn, x, y):
    """Masks are placed by the one and drawn on the other; no corner of the page is cut off."""
    page, box = Image.new("L", (200, 120), 255), (x, y, x + 10, y + 10)
    page.paste(0, box)
    after = turn.image(page)
    assert after.size == pytest.approx(turn.size(page.size), abs=0.51)
    ink = after.point(lambda level: 255 * (level < 128)).getbbox()
    assert ink == pytest.approx(turn.box(box, page.size), abs=1.5)
