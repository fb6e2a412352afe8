"""Recognition of what is drawn on a page of text, without paying for the text around it."""

from collections.abc import Sequence
from dataclasses import replace
from hashlib import sha256

from PIL import Image, ImageDraw, ImageStat

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.recognition.ocr import GreyImage, recognise

_MARGIN = 36.0  # points: plain letters such as "Ill" are not known as shapes, and may go on a word
_EDGE = 0.5
_PAPER = 255
_LEAST_WIDE, _LEAST_HIGH = 20.0, 9.0  # points: less may be a slice, or one letter, and mostly ink
_LEAST_CONTRAST = 64


def recognise_around(
    pictures: list[Box],
    shapes: list[Box],
    written: Sequence[RawWord],
    image: GreyImage,
    dpi: float,
    known: dict[object, list[RawWord] | None] | None = None,
) -> list[RawWord] | None:
    """The words from the highest box to the lowest, but for written ones that touch no box.

    They are placed as on the whole page. None when no engine can answer. Pixels that are
    ``known`` from an earlier page are not read again.
    """
    boxes, scale = pictures + shapes, dpi / 72
    page = _on_paper(image.picture(), pictures, scale)
    top = max(int((min(box[1] for box in boxes) - _MARGIN) * scale), 0)
    bottom = min(int((max(box[3] for box in boxes) + _MARGIN) * scale), page.height)
    if bottom <= top:  # all of it lies off the page
        return []
    pen = ImageDraw.Draw(page)
    for word in written:
        left, high, right, low = word.x0 - _EDGE, word.y0, word.x1 + _EDGE, word.y1
        if not any(
            x0 <= right and left <= x1 and y0 <= low and high <= y1 for x0, y0, x1, y1 in boxes
        ):
            pen.rectangle([edge * scale for edge in (left, high, right, low)], fill=_PAPER)
    strip = GreyImage.of(page.crop((0, top, page.width, bottom)))
    key = sha256(strip.pixels).digest(), strip.width, dpi
    known = {} if known is None else known
    found = known[key] = known[key] if key in known else recognise(strip, dpi)
    down = top / scale
    return found and [replace(word, y0=word.y0 + down, y1=word.y1 + down) for word in found]


def _on_paper(page: Image.Image, pictures: Sequence[Box], scale: float) -> Image.Image:
    """The page with each picture's ground white, and whatever differs from that ground dark.

    The engine parts ink from paper at one shade for all it is given, and would take a tinted
    picture for one blot.
    """
    even = page.copy()
    for x0, y0, x1, y1 in sorted(pictures, key=lambda box: (box[0] - box[2]) * (box[3] - box[1])):
        left, top = (max(round(edge * scale), 0) for edge in (x0, y0))
        right, bottom = min(round(x1 * scale), page.width), min(round(y1 * scale), page.height)
        if right - left < _LEAST_WIDE * scale or bottom - top < _LEAST_HIGH * scale:
            continue
        cut = page.crop((left, top, right, bottom)).crop((1, 1, right - left - 1, bottom - top - 1))
        shades = ImageStat.Stat(cut)
        ground, (darkest, lightest) = shades.median[0], shades.extrema[0]
        far = max(ground - darkest, lightest - ground, _LEAST_CONTRAST)
        table = [max(_PAPER - _PAPER * abs(shade - ground) // far, 0) for shade in range(256)]
        even.paste(_PAPER, (left - 1, top - 1, right + 1, bottom + 1))  # a rim would be a frame
        even.paste(cut.point(table), (left + 1, top + 1))
    return even
