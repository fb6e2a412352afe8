"""Markers in pictures: a row of narrow and wide bars, which is read back at any size without OCR."""

import io
import re
from collections.abc import Iterator
from itertools import pairwise

from PIL import Image

BITS = 16
_UNIT, _WIDE = 16, 3
_DARK = bytes(level < 100 for level in range(256))
_ROWS = 60


def draw_bars(code: int) -> Image.Image:
    """A picture of a number of ``BITS`` bits: a wide bar for a one, a narrow bar for a zero."""
    image, left = Image.new("L", (_UNIT * (4 * BITS + 8), 400), 255), 4 * _UNIT
    for bit in f"{code:0{BITS}b}":
        width = _UNIT * (_WIDE if bit == "1" else 1)
        image.paste(0, (left, 60, left + width, 340))
        left += width + _UNIT
    return image


def save_picture(image: Image.Image, kind: str = "PNG") -> bytes:
    """The picture as a file; as a PDF it is what a scanner makes."""
    out = io.BytesIO()
    image.save(out, kind, dpi=(150, 150))
    return out.getvalue()


def read_bars(image: Image.Image) -> Iterator[int]:
    """The numbers that upright bars stand for, anywhere in a picture."""
    for top in range(0, image.height, image.height // _ROWS + 1):
        row = image.crop((0, top, image.width, top + 1)).convert("L").tobytes().translate(_DARK)
        bars = [one.span() for one in re.finditer(b"\1{3,}", row)]
        for first in range(len(bars) - BITS + 1):
            some = bars[first : first + BITS]
            gaps = [after[0] - before[1] for before, after in pairwise(some)]
            if max(gaps) < 2 * min(gaps):
                yield int("".join("01"[end - start > 2 * gaps[0]] for start, end in some), 2)
