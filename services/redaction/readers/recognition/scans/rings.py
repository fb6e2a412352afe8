"""Rings round words. Text recognition cannot read through one, so a scan is read without them."""

import math
from itertools import groupby
from operator import itemgetter
from statistics import median

from PIL import Image, ImageChops, ImageStat

from services.redaction.imaging.components import Component, draw_runs, find_components
from services.redaction.imaging.pixels import below, grown
from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.marks.mark import (
    RING,
    Mark,
    find_words_under,
    get_box,
    pad_box,
)
from services.redaction.readers.recognition.ocr import GreyImage, recognise

_WAYS = [(math.cos(at * math.pi / 16), math.sin(at * math.pi / 16)) for at in range(32)]
_RADII = [at / 50 for at in range(38, 57)]  # of the ellipse that fits the box
_CLOSED = 0.84
_LEAST, _HIGHEST, _WIDEST = 13, 70, 300  # points
_DPI, _INK, _THIN, _PEN = 144, 190, 0.36, 4  # the last in pixels
_SURE, _LEFT_OVER = 40.0, 0.15
_HIGHER = 1.2
_OVAL = 1.5  # of its height: no round letter is so wide


def is_ring(ink: Image.Image) -> bool:
    """Whether a mask is white nearly all the way along the ellipse that fits it."""
    pixels, (wide, high) = ink.tobytes(), ink.size

    def has_ink(across: float, down: float) -> bool:
        x, y = int(wide * (1 + across) / 2), int(high * (1 + down) / 2)
        return 0 <= x < wide and 0 <= y < high and pixels[y * wide + x] > 0

    met = sum(any(has_ink(r * cos, r * sin) for r in _RADII) for cos, sin in _WAYS)
    return met >= _CLOSED * len(_WAYS)


def read_rings(
    words: list[RawWord], image: GreyImage, dpi: float
) -> tuple[list[RawWord], GreyImage, list[Mark]]:
    """A scan's words and pixels without its rings, and each ring whose content is read."""
    page, step = image.picture(), max(round(dpi / _DPI), 1)
    ink, scale = below(page.reduce(step), _INK), dpi / 72 / step
    paper = ImageStat.Stat(page).median[0]
    rings = []
    for one in find_components(ink) if _has_more_than_print(ink, words, scale) else ():
        box = _scale_box(one.box, 1 / scale)
        sized = _LEAST <= box[2] - box[0] <= _WIDEST and _LEAST <= box[3] - box[1] <= _HIGHEST
        if not sized or one.density > _THIN or not is_ring(draw_runs(one.runs, one.box)):
            continue
        if ink.crop(_find_middle(one.box)).getbbox() and not _is_letter(box, words):
            left, top, right, bottom = frame = pad_box(one.box, _PEN)
            line = _find_pen_line(one, frame)
            ink.paste(0, frame, line)
            large = line.resize(((right - left) * step, (bottom - top) * step))
            page.paste(paper, (left * step, top * step), large)
            rings.append(box)
    if not rings:
        return words, image, []
    clean = GreyImage.of(page)
    again = recognise(clean, dpi) or []
    unread = ink.copy()
    for word in (word for word in again if word.sure >= _SURE):
        unread.paste(0, pad_box(_scale_box(get_box(word), scale), 1))

    def count_ink(mask: Image.Image, box: Box) -> int:
        return mask.crop(_scale_box(box, scale)).histogram()[255]

    again = [word for word in again if len(word.text) > 1 or count_ink(ink, get_box(word))]
    read = [box for box in rings if count_ink(unread, box) < _LEFT_OVER * count_ink(ink, box)]
    marks = [Mark(RING, box, on_words=True) for box in read]
    return (again, clean, marks) if marks else (words, image, [])


def _has_more_than_print(ink: Image.Image, words: list[RawWord], scale: float) -> bool:
    """Whether enough ink for a ring lies outside the words that are no higher than most."""
    rest, usual = ink.copy(), median([word.size for word in words] or [0])
    for word in (word for word in words if word.y1 - word.y0 <= _HIGHER * usual):
        rest.paste(0, pad_box(_scale_box(get_box(word), scale), 2))
    return rest.histogram()[255] > _LEAST * scale


def _is_letter(box: Box, words: list[RawWord]) -> bool:
    """Whether a round shape is a large letter of a longer word."""
    return box[2] - box[0] < _OVAL * (box[3] - box[1]) and any(
        word.sure >= _SURE and word.text.isalnum() and word.x1 - word.x0 > 1.5 * (box[2] - box[0])
        for word in find_words_under(box, words)
    )


def _find_pen_line(ring: Component, frame: tuple[int, int, int, int]) -> Image.Image:
    """A mask of the ring without the letters that it touches."""
    line = draw_runs(ring.runs, frame)
    rows = [list(runs) for _, runs in groupby(ring.runs, itemgetter(0))]
    outside = ImageChops.invert(draw_runs([(*row[0][:2], row[-1][2]) for row in rows], frame))
    if ImageChops.subtract(line, grown(outside, (2 * _PEN, 2 * _PEN))).getbbox():
        line = ImageChops.darker(line, grown(outside, (_PEN - 1, _PEN - 1)))
    return grown(line, (1, 1))


def _find_middle(box: tuple[int, int, int, int]) -> tuple[int, int, int, int]:
    across, down = (box[2] - box[0]) // 4, (box[3] - box[1]) // 3
    return box[0] + across, box[1] + down, box[2] - across, box[3] - down


def _scale_box(box: Box, scale: float) -> Box:
    return box[0] * scale, box[1] * scale, box[2] * scale, box[3] * scale
