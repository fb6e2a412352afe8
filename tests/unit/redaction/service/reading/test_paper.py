"""Paper as scanners and telephones deliver it: names go, and what was written about them stays."""

import io
import json
import shutil
from pathlib import Path

import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFont, ImageOps

from services.commands.demo.stories.cast import REGISTER
from services.redaction.commands import redact
from services.redaction.domain.register.entries import load_register
from services.redaction.readers.host.client import read_document
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders.vector_scan import drawn, scan_pixels
from tests.platform_kit import START

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(shutil.which("tesseract") is None, reason="no OCR engine"),
]

FONT = ImageFont.load_default(size=26)
LINES = (
    "Tilly Doyle came to the clinic with a bruise on the left upper arm, and",
    "the explanation that was given for it was not consistent with the injury.",
    "Throughout the examination that followed the visit, Tilly was watchful,",
    "and her weight has fallen across two centile lines since the last review.",
)
NAMES = {"Tilly", "Doyle", "Ashworth"}
KEPT = {"explanation that was given", "not consistent with the injury", "two centile lines"}


def sheet() -> Image.Image:
    """Closely set lines, and below them a name in light letters on a dark band."""
    page = Image.new("L", (1100, 520), 255)
    pen = ImageDraw.Draw(page)
    for at, line in enumerate(LINES):
        pen.text((120, 120 + 34 * at), line, fill=0, font=FONT)
    pen.rectangle((110, 320, 980, 366), fill=45)
    pen.text((120, 328), "What Becky Ashworth told the nurse", fill=255, font=FONT)
    return page


def tilted(degrees: float) -> Image.Image:
    """The sheet, gone askew through a scanner."""
    return sheet().rotate(degrees, Image.Resampling.BICUBIC, expand=True, fillcolor=255)


def photographed() -> Image.Image:
    """The sheet at an angle on a dark table, lit from one side."""
    table = Image.new("L", (1300, 720), 70)
    table.paste(sheet(), (100, 100))
    light = Image.linear_gradient("L").rotate(90).resize(table.size).point(lambda v: 175 + v // 4)
    return ImageChops.multiply(table.rotate(4, Image.Resampling.BICUBIC, fillcolor=70), light)


def in_perspective() -> Image.Image:
    """The sheet photographed from one side: its lines run together, and no turn levels all."""
    seen = (1.0, 0.0, 0.0, 0.02, 1.0, 0.0, 0.00012, 0.0)
    return sheet().transform(
        (1400, 720), Image.Transform.PERSPECTIVE, seen, Image.Resampling.BICUBIC, fillcolor=255
    )


def pale() -> Image.Image:
    """A copy made when the toner was nearly out."""
    return sheet().crop((0, 0, 1100, 300)).point(lambda level: 170 + level // 3)


def released(file: Path) -> bytes:
    """A reviewer's edition of a file."""
    register, audience = load_register(json.dumps(REGISTER)), Audience.parse("REVIEWER")
    out = file.parent / "out"
    run = redact.Run(
        sandbox=SANDBOX, register=register, audience=audience, out=out, ocr=True, now=START
    )
    (row,) = redact.redact(run, [file], lambda _line: None)
    assert row["status"] == "released"
    return (out / row["output"][0]).read_bytes()


def negative(copy: bytes) -> bytes:
    """The first page with dark and light exchanged.

    Tesseract reads a line in one polarity, so beside a label it misses light letters on a band.
    """
    picture = io.BytesIO()
    ImageOps.invert(next(drawn(copy))).save(picture, "PNG")
    return picture.getvalue()


@pytest.mark.parametrize(
    ("name", "page"),
    [
        ("scan.pdf", tilted(1.5)),
        ("sideways.png", tilted(-97)),
        ("photo.jpg", photographed()),
        ("perspective.jpg", in_perspective()),
    ],
)
@pytest.mark.long
def test_names_go_and_the_lines_beside_them_stay_legible(tmp_path: Path, name, page):
    """A level mask on a sloping page would cut through them; a table round it would cover all."""
    page.save(tmp_path / name, dpi=(150, 150))
    wanted = {*NAMES, *KEPT, "told the nurse"}
    copy = released(tmp_path / name)
    legible = scan_pixels(copy, wanted) | scan_pixels(negative(copy), wanted)
    assert legible == wanted - NAMES


def test_the_words_beside_a_name_stay_on_a_pale_copy(tmp_path: Path):
    """They are cut out and set again, and none of their ink is dark."""
    pale().save(tmp_path / "copy.png", dpi=(150, 150))
    wanted = {*NAMES, "came to the clinic with a bruise"}
    assert scan_pixels(released(tmp_path / "copy.png"), wanted) == wanted - NAMES


def test_uneven_light_is_no_highlight():
    """The copy would say that somebody had marked those words."""
    photographed().save(file := io.BytesIO(), "PNG", dpi=(150, 150))
    assert "[" not in read_document(SANDBOX, BytesSource(file.getvalue()), ocr=True).reading.text


def test_the_back_of_a_sheet_does_not_go_out_with_its_front(tmp_path: Path):
    """It shows through, mirrored and too pale for any machine; the person who checks is told."""
    back = ImageOps.mirror(sheet().crop((0, 100, 1100, 270))).point(lambda v: 205 + v * 50 // 255)
    page = Image.new("L", (1100, 700), 255)
    page.paste(sheet())
    page.paste(back, (0, 480))
    page.save(tmp_path / "both.png", dpi=(150, 150))
    data = (tmp_path / "both.png").read_bytes()
    [shown] = drawn(released(tmp_path / "both.png"))
    assert names_behind(page) == {"Tilly", "Doyle"}
    assert names_behind(shown) == set()
    reading = read_document(SANDBOX, BytesSource(data), ocr=True).reading
    assert "faint-marks" in reading.warnings


def names_behind(page: Image.Image) -> set[str]:
    """Those that are read with a mirror, once the palest grey is made black."""
    file = io.BytesIO()
    ImageOps.mirror(page).point(lambda level: 255 * (level > 235)).save(file, "PNG")
    return scan_pixels(file.getvalue(), NAMES)
