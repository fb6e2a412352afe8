"""Sets a touched line that lies on its side, such as the heading of a narrow column."""

from collections.abc import Sequence
from dataclasses import replace
from operator import attrgetter

import numpy as np
from PIL import Image

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.editions.faces import find_plain_face
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import Chip, ChipKey, Chips
from services.redaction.editions.pages.drawing.ink import SURE_INK
from services.redaction.editions.pages.lines.label_key import FORMS, LabelKey
from services.redaction.editions.pages.lines.segments import Item, Segment
from services.redaction.editions.pages.lines.strip_places import LEGIBLE, SPACE, Blank
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed

_CHIP = 1.15  # of the size of type: how high a chip is
_CLEAR = 2.0  # points at either end
_EDGE = 3  # pixels that a blank keeps from a ruled line
_CELL = 200.0  # points: more room than this is no cell


def keep_in_cell(canvas: Canvas, segment: Segment, blank: Blank) -> Blank:
    """A segment's blank, ended at the nearest ruled line or other ground above and below."""
    scale, (x0, y0, x1, y1) = canvas.scale, blank.box
    top, bottom = (max(int(edge * scale), 0) for edge in segment.height)
    column = canvas.grey[:, max(int((x0 - _CLEAR) * scale), 0) : int((x1 + _CLEAR) * scale)]
    if not column[top:bottom].size:  # it lies off the page
        return blank
    across = (np.abs(column - np.median(column[top:bottom])) > SURE_INK).all(axis=1)
    rules = np.flatnonzero(across)
    above = (rules[rules < top].max(initial=-_EDGE) + _EDGE) / scale
    below = (rules[rules >= bottom].min(initial=len(across) + _EDGE) - _EDGE) / scale
    return replace(blank, box=(x0, max(y0, float(above)), x1, min(y1, float(below))))


def set_turned(
    canvas: Canvas,
    chips: Chips,
    segment: Segment,
    room: PixelBox,
    size: float,
    key: LabelKey | None = None,
) -> list[Placed]:
    """Write what stays of a segment upwards in its blank ``room``; answers its text layer.

    It begins at the foot of a cell, or stands in the middle of a longer room. Its place therefore
    tells nothing of what is hidden. Where not even letters fit, only the text layer has it.
    """
    items, scale = sorted(segment.items or (), key=attrgetter("at")), canvas.scale
    if not items:
        return []
    left, top, right, bottom = room
    clear = round(_CLEAR * scale)
    size = max(min(round(2 * size) / 2, int((right - left) / scale / _CHIP)), LEGIBLE)
    keys, pictures, gaps = _fit(
        chips, items, size, bottom - top - 2 * clear, scale, key or LabelKey()
    )
    length = sum(gaps) + sum(chip.width for chip in pictures)
    foot = bottom - clear if bottom - top <= _CELL * scale else (top + bottom + length) // 2
    at = foot
    for chip_key, chip, gap in zip(keys, pictures, gaps, strict=True):
        at -= gap + chip.width
        turned = Chip(_turn(chip.cover), chip.shades and _turn(chip.shades))
        said = bracketed(chip_key.text) if chip_key.label else chip_key.text
        canvas.write(turned, (left + right - turned.width) // 2, at, said)
    said = "".join(
        " " * (not item.glued) + (bracketed(item.text) if item.label else item.text)
        for item in items
    )
    x0, y0, x1, y1 = (edge / scale for edge in (left, at if pictures else top, right, foot))
    return [Placed(said.lstrip(), x0, y0, x1, y1, items[0].at)]


def _fit(
    chips: Chips, items: Sequence[Item], size: float, length: int, scale: float, key: LabelKey
) -> tuple[list[ChipKey], list[Chip], list[int]]:
    """The fullest and largest form that is no longer than ``length``, with the gap before each."""
    face = find_plain_face()
    for form in FORMS:
        for tried in dict.fromkeys((size, max((size + LEGIBLE) // 2, LEGIBLE), LEGIBLE)):
            keys = [ChipKey(key.write(i, form), i.label, tried, face) for i in items]
            pictures = list(map(chips.draw(keys).__getitem__, keys))
            gaps = [0, *(round(SPACE * tried * scale) * (not item.glued) for item in items[1:])]
            if sum(gaps) + sum(chip.width for chip in pictures) <= length:
                return keys, pictures, gaps
    return [], [], []


def _turn(picture: Image.Image) -> Image.Image:
    return picture.transpose(Image.Transpose.ROTATE_90)
