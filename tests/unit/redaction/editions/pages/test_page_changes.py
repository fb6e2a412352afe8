"""What a page edition tells the verifier is all that it did."""

import io

import numpy as np
import pytest

from services.redaction.domain.reading.model import PageSource
from services.redaction.editions.pages import page_edition
from services.redaction.editions.pages.drawing.pixels import as_image
from services.redaction.editions.pages.page_edition import Region, build_page_edition
from tests.builders.editions.making import line_pdf, read_pdf, render, replace_all
from tests.builders.editions.pages import draw_page, page_about, table_pdf


def draw_marks(page):
    """A ring, a highlight and a dark band on lines with a name."""
    at = 50 + page.stringWidth("Was Ann Gray seen? Yes ")
    page.ellipse(at - 3, 140, at + 20, 168)
    page.rect(40, 45, 500, 30, fill=1)
    page.setFillColorRGB(1, 1, 0)
    page.rect(at, 97, 15, 13, fill=1, stroke=0)
    for y, shade in ((55, 1), (100, 0), (150, 0)):
        page.setFillGray(shade)
        page.drawString(50, y, "Was Ann Gray seen? Yes No")


@pytest.mark.parametrize("source", PageSource)
@pytest.mark.parametrize(
    "pdf",
    [line_pdf(page_about("Ann Gray")), table_pdf("Ann Gray"), draw_page(draw_marks)],
    ids=["lines", "table", "marks"],
)
def test_the_changes_account_for_every_pixel(monkeypatch, pdf, source):
    """Played on the source, they give the page, but for what is written."""
    made, real = [], page_edition.encode_image
    monkeypatch.setattr(
        page_edition, "encode_image", lambda image, **how: made.append(image) or real(image, **how)
    )
    reading, [drawn], told = read_pdf(pdf, source), render(pdf, 150), []
    build_page_edition(
        reading, replace_all(reading.text, {"Ann Gray": "Child A"}), [drawn], io.BytesIO(),
        title="x", reviewed={1}, on_page=told.append,
        regions=[Region(1, 420, 5, 590, 30, "Picture"), Region(1, 20, 190, 500, 400)],
    )  # fmt: skip
    [changes], page = told, np.asarray(made[0].convert("L"))
    before = np.asarray(as_image(drawn, reading.pages[0]).convert("L"))
    played = before.copy()
    for (x0, y0, x1, y1), shade in zip(changes.covers, changes.shades, strict=True):
        played[y0:y1, x0:x1] = shade
    for (x0, y0, x1, y1), across, down in changes.moves:
        played[y0 + down : y1 + down, x0 + across : x1 + across] = before[y0:y1, x0:x1]
    for (x0, y0, x1, y1), _ in changes.written:
        played[y0:y1, x0:x1] = page[y0:y1, x0:x1]
    assert np.array_equal(played, page)
    assert {"[Child A]", "[Picture]"} <= {one.text for one in changes.written}
