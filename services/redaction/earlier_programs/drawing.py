"""Measures and shades for drawing on the picture of a page."""

from PIL import Image

from services.redaction.domain.reading.model import PageSource
from services.redaction.editions.pages.lines.strip_places import _FOOT, _HIGH, _MIDDLE, _descends

_DEEP = 0.21  # of the font size: how far descenders reach
_COMMA = 0.13


def rise(text: str, height: int, em: float, source: PageSource) -> float:
    """How far the top of a cut-out word stands above the base line.

    A scan's boxes hug their letters, so what these are tells it; other boxes are as tall as a line.
    """
    if source is not PageSource.OCR:
        return height - _FOOT * em
    if _MIDDLE.issuperset(text):
        return 0.3 * em + height / 2
    if _HIGH.issuperset(text):
        return 0.75 * em
    if text[-1] in ",;" and not _descends(text[:-1]):
        return height - _COMMA * em
    return height - (_DEEP * em if _descends(text) else 0.0)


def ink(image: Image.Image, level: int) -> int | tuple[int, int, int]:
    """A shade of grey as the picture's mode wants it."""
    return level if image.mode == "L" else (level, level, level)
