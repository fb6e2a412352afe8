"""The edge of an opaque cover is not taken for the source's ink showing through it."""

import io

import numpy as np
import pytest
from PIL import Image, ImageDraw

from services.redaction.commands.stop_message import write_message
from services.redaction.editions.pdfs.encode import encode_image
from services.redaction.proof.pages.evidence import Changes
from services.redaction.proof.pages.page_proof import PIXELS
from services.redaction.proof.pages.pixel_check import NOT_OPAQUE, ExpectedPage
from services.redaction.proof.report import Finding
from tests.builders.editions.scans import FONT

PALE, DARK = 218, 110
WORD = (18, 20, 150, 52)


def write_heavily() -> Image.Image:
    """Return a word whose strokes have thickened, as on a copy of a fax."""
    page = Image.new("L", (200, 70), 255)
    ImageDraw.Draw(page).text((20, 20), "HOBBES", 0, FONT, stroke_width=1)
    return page.point(lambda shade: 255 * (shade > 200))


def find_faults(source: Image.Image, covers: list) -> set[str]:
    """Return the verifier's faults in a page on which these boxes were painted in these shades."""
    page = source.copy()
    for box, shade in covers:
        page.paste(shade, box)
    boxes, shades = zip(*covers, strict=True)
    return ExpectedPage(source, Changes(covers=boxes, shades=shades)).find_faults(page)


def test_a_box_may_end_anywhere_on_a_piece_of_a_cover():
    """Specks cut a cover into pieces, and the box of an unread line may end on one's letters."""
    source = write_heavily()
    for top in range(WORD[1], WORD[3] - 9):
        piece = (WORD[0], top, 80, top + 9)
        for edge in range(top + 1, top + 9):
            assert not find_faults(source, [(piece, PALE), ((0, 0, 200, edge), DARK)])
            assert not find_faults(source, [(piece, PALE), ((0, edge, 200, 70), DARK)])


@pytest.mark.parametrize("dot", [1, 2, 3])
def test_covers_that_draw_heavy_letters_are_found_however_coarse(dot):
    """Each dark square of the word is a cover of its own."""
    source = write_heavily()
    rows, columns = np.nonzero(np.asarray(source.reduce(dot)) < 128)
    corners = zip((columns * dot).tolist(), (rows * dot).tolist(), strict=True)
    dots = [((x, y, x + dot, y + dot), DARK) for x, y in corners]
    assert find_faults(source, [(WORD, PALE), *dots]) == {NOT_OPAQUE}


@pytest.mark.parametrize(("opacity", "faults"), [(1.0, set()), (0.95, {NOT_OPAQUE})])
def test_a_cover_may_end_on_a_rule(opacity, faults):
    """A JPEG blurs a cover's edge evenly all along, just as a rule under it would show through."""
    for left in range(40, 48):
        source, box = Image.new("L", (200, 200), 255), (left, 24, 160, 176)
        source.paste(180, (left, 0, 200, 200))
        source.paste(255, (left, 0, left + 1, 200))
        ImageDraw.Draw(source).text((60, 80), "Hobbes", 60, FONT)
        page, under = source.copy(), source.crop(box)
        page.paste(Image.blend(under, Image.new("L", under.size, DARK), opacity), box)
        coded = Image.open(io.BytesIO(encode_image(page).data))
        expected = ExpectedPage(source, Changes(covers=(box,), shades=(DARK,)))
        assert expected.find_faults(coded) == faults


def test_a_fault_in_the_pixels_is_not_blamed_on_the_file():
    """No change to the file's words mends it. A value that was found beside it keeps its advice."""
    drawn, value = Finding(0, PIXELS, NOT_OPAQUE, 1), Finding(0, "file/text", "value", 1)
    message = write_message(["cover-not-opaque on page 1 of the copy"], [drawn])
    assert "fault in Lockgate" in message
    assert "Change it" not in message
    assert "Change it" in write_message(["two things"], [drawn, value])
    assert "fault in Lockgate" not in write_message(["a name"], [value])
