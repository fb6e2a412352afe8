"""Takes the rows of typed dots, as on a page of contents, out of a picture that is to be read.

Text recognition reads them as letters, such as "cece eect", which can be part of a name by chance.
A dot goes only where the picture has nothing but a speck, so no stroke of any letter can go.
"""

import math
import re
from typing import Any

from PIL import Image

_ROW_OF_DOTS = re.compile(r"(?:\. ?){6,}")
_LARGEST = 3.0  # points across a full stop
_SAME_SHADE = 24  # levels


def erase_leader_dots(page: Any, picture: Image.Image) -> None:
    """Paint over those dots in a grey picture of a PDF's page."""
    left, _, right, top = page.get_bbox()
    scale, text = picture.width / (right - left), page.get_textpage()
    for row in _ROW_OF_DOTS.finditer(text.get_text_range()):
        for at in range(row.start(), min(row.end(), text.count_chars())):
            x0, y0, x1, y1 = text.get_charbox(at)
            if row.string[at] == "." and max(x1 - x0, y1 - y0) <= _LARGEST:
                corner = (math.floor(edge * scale) - 1 for edge in (x0 - left, top - y1))
                opposite = (math.ceil(edge * scale) + 1 for edge in (x1 - left, top - y0))
                _erase_speck(picture, *corner, *opposite)
    text.close()


def _erase_speck(picture: Image.Image, left: int, top: int, right: int, bottom: int) -> None:
    """Fill a box with the shade around it, if no ink crosses its edge."""
    around = picture.crop((left - 1, top - 1, right + 1, bottom + 1))
    paper = around.tobytes()[0]
    around.paste(paper, (1, 1, around.width - 1, around.height - 1))
    if all(abs(shade - paper) <= _SAME_SHADE for shade in around.tobytes()):
        picture.paste(paper, (left, top, right, bottom))
