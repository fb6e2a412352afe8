"""A withheld photograph in which OCR reads something, with the real readers and verifier."""

from __future__ import annotations

from io import BytesIO

import pytest
from PIL import Image, ImageDraw, ImageFont

from services.redaction.domain.records import EditionState
from tests.builders.redaction.withheld_files import (
    BEGINS,
    ENDS,
    list_shown,
    make_note,
    release,
    withhold_words,
)
from tests.builders.redaction.withholding import FATHER, opened, text_of

pytestmark = pytest.mark.slow


def make_numbered_photo(number: str) -> bytes:
    """Return a photograph of a door with its number."""
    photo, out = Image.new("RGB", (900, 600), (210, 190, 170)), BytesIO()
    ImageDraw.Draw(photo).text((300, 250), number, fill="black", font=ImageFont.load_default(70))
    photo.save(out, "JPEG")
    return out.getvalue()


def test_a_passage_is_withheld_with_a_photograph_in_which_a_figure_was_read(make_database, clock):
    """Its copy is released though every PDF has that figure, and the photograph outside stays."""
    note = make_note(make_numbered_photo("7"), make_numbered_photo("2"))
    site = opened(make_database, clock, note, really_prove=True)
    assert text_of(site, site.items("doc-1")[2]) == "2"
    withhold_words(site, "doc-1", BEGINS, ENDS)
    release(site, "doc-1", FATHER)
    assert [edition.state for edition in site.editions("doc-1")] == [EditionState.PROVED] * 3
    assert list_shown(site, "doc-1", FATHER) == ["0", "0.1"]
