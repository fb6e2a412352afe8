"""Paper as scanners and telephones deliver it: names go, and what was written about them stays."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFont

from services.demo.cast import REGISTER
from services.redaction import offline
from services.redaction.domain.register import load_register
from shared.adapters.sandbox_process import ProcessSandbox
from shared.domain.audience import Audience
from tests.builders.vector_scan import scan_pixels
from tests.platform_kit import START

pytestmark = pytest.mark.skipif(shutil.which("tesseract") is None, reason="no OCR engine")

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


@pytest.mark.parametrize(
    ("name", "page"),
    [("scan.pdf", tilted(1.5)), ("sideways.png", tilted(-97)), ("photo.jpg", photographed())],
)
def test_names_go_and_the_lines_beside_them_stay_legible(tmp_path: Path, name, page):
    """A level mask on a sloping page would cut through them; a table round it would cover all."""
    page.save(tmp_path / name, dpi=(150, 150))
    register, audience = load_register(json.dumps(REGISTER)), Audience.parse("REVIEWER")
    out = tmp_path / "out"
    run = offline.Run(
        sandbox=ProcessSandbox(), register=register, audience=audience, out=out, ocr=True, now=START
    )
    (row,) = offline.redact(run, [tmp_path / name], lambda _line: None)
    assert row["status"] == "released"
    wanted = {*NAMES, *KEPT, "told the nurse"}
    assert scan_pixels((out / row["output"][0]).read_bytes(), wanted) == wanted - NAMES
