"""Pages that look handwritten: a typeface that the reader's model has not seen, bent a little."""

import io
from collections.abc import Sequence
from pathlib import Path

import cv2
import numpy as np
from PIL import Image, ImageDraw, ImageFont

FONT = (
    Path(__file__).parents[1]
    / "browser/node_modules/@fontsource/mynerve/files/mynerve-latin-400-normal.woff"
)
DPI = 150


def write_by_hand(
    lines: Sequence[str], size: tuple[int, int] = (1240, 1754), seed: int = 0
) -> Image.Image:
    """A grey page at 150 dpi; line ``n`` has its base line ``160 + 80 * n`` pixels down."""
    page, font = Image.new("L", size, 255), ImageFont.truetype(FONT, 44)
    for at, line in enumerate(lines):
        ImageDraw.Draw(page).text((110, 160 + 80 * at), line, 40, font, anchor="ls")
    coarse = np.random.default_rng(seed).normal(0, 1.2, (2, size[1] // 30, size[0] // 30))
    bent = [cv2.resize(way, size, interpolation=cv2.INTER_CUBIC) for way in coarse]
    places = (np.indices(size[::-1])[::-1] + bent).astype(np.float32)
    return Image.fromarray(cv2.remap(np.array(page), *places, cv2.INTER_LINEAR, borderValue=255))


def save_png(page: Image.Image) -> bytes:
    """The page as a file."""
    out = io.BytesIO()
    page.save(out, "PNG", dpi=(DPI, DPI))
    return out.getvalue()
