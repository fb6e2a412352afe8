"""Tells a scanned or photographed sheet of writing from any other large picture in a PDF.

A sheet is the page itself, and is searched for regions as any scan is. Any other picture is
offered whole, so a doubt is settled against the sheet.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace

from PIL import Image, ImageChops

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.base.turning import Size
from services.redaction.readers.marks.mark import get_box, is_within, pad_box
from services.redaction.readers.pdfs.pdf_file import share_of_page, usable_dpi
from services.redaction.readers.recognition.background import (
    A_TEXT,
    as_plain_paper,
    draw_pale,
    draw_paper,
)
from services.redaction.readers.recognition.regions.unread_regions import DPI, draw_boxes

_LARGE = 0.5  # of the page: A4 within a word processor's margins of an inch takes 0.57
_SOFT_EDGE = 2  # points inside a picture's rim


def find_sheets(
    images: Sequence[Box],
    words: Sequence[RawWord],
    size: Size,
    draw: Callable[[float], Image.Image],
) -> list[Box]:
    """Return those of a page's images that are large, and show writing on paper.

    ``draw`` gives the upright page of ``size`` points in RGB at a resolution.
    """
    if usable_dpi(*size, DPI) < DPI:
        return []  # too large to be searched for regions
    large = [box for box in images if share_of_page([box], *size) > _LARGE]
    if not large:
        return []
    page = draw(DPI)
    return [box for box in large if _is_sheet(page, box, words)]


def _is_sheet(page: Image.Image, image: Box, words: Sequence[RawWord]) -> bool:
    """Return whether an image is mostly paper with a text on it, or holds little but its words."""
    left, top, right, bottom = pad_box(image, -_SOFT_EDGE)
    left, top = max(left, 0), max(top, 0)
    right, bottom = min(right, page.width), min(bottom, page.height)
    if right <= left or bottom <= top:
        return False
    picture = page.crop((left, top, right, bottom))
    read = [
        replace(word, x0=word.x0 - left, y0=word.y0 - top, x1=word.x1 - left, y1=word.y1 - top)
        for word in words
        if word.recognised and not word.unread and is_within(get_box(word), [image])
    ]
    # Shadows and shaded cells count as paper only if there is a text to show that they are.
    plain = as_plain_paper(picture, read) or picture.convert("L")
    paper = ImageChops.darker(draw_paper(plain), draw_pale(picture))
    writing = draw_boxes(picture.size, map(get_box, read))
    other = ImageChops.lighter(paper, writing).histogram()[0]
    if len(read) < A_TEXT:
        # A wall or a sheet on a bed is pale and even too, and a camera writes its date on them.
        return other < writing.histogram()[255]
    return 2 * other < picture.width * picture.height
