"""The covers over the boxes of a page, whether a person or a machine drew them."""

from collections.abc import Sequence
from statistics import median

import numpy as np

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Page
from services.redaction.editions.pages.covers.in_place import DARK_COVER
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.ink import grow_box
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.pages.lines.strip_places import LEGIBLE

_PALE_COVER, _FRAME = 200, 3.0  # a shade, and points
_LARGE = 0.03  # of a page: a larger box has only its frame dark, or OCR misreads the rest
_COVER_LABEL, _LARGEST, _OF_WRITING = 10.0, 96.0, 0.8  # points, and of the words' height


def locate_region(region: Region, dpi: float) -> PixelBox:
    """Return the pixels that a box covers."""
    s = dpi / 72
    return int(region.x0 * s), int(region.y0 * s), int(region.x1 * s) + 2, int(region.y1 * s) + 2


def paint_regions(canvas: Canvas, regions: Sequence[Region], dpi: float) -> None:
    """Cover the boxes of a page, without their labels."""
    for region in regions:
        left, top, right, bottom = box = locate_region(region, dpi)
        canvas.give_up(np.ones_like(canvas.given_up[top:bottom, left:right]), left, top)
        canvas.cover(box, DARK_COVER)
        if (right - left) * (bottom - top) > _LARGE * canvas.given_up.size:
            frame = round(_FRAME * canvas.scale)
            canvas.cover(grow_box(box, -frame, -frame), _PALE_COVER)


def list_labelled(regions: Sequence[Region]) -> list[Region]:
    """Return the boxes whose labels are shown: not those inside another that has one."""
    labelled = [region for region in regions if region.label]
    return [region for region in labelled if not any(map(region.is_inside, labelled))]


def list_label_sizes(page: Page) -> list[float]:
    """Return the sizes in which a box's label is tried, from the largest."""
    return list(filter(None, (measure_large_writing(page), _COVER_LABEL, LEGIBLE)))


def measure_large_writing(page: Page) -> int:
    """Return the size for labels on a page whose words are larger than any usual label; else 0."""
    high = median([word.y1 - word.y0 for word in page.words] or [0])
    return round(min(_OF_WRITING * high, _LARGEST)) if high > 2 * _COVER_LABEL else 0


def locate_in_text(page: Page, region: Region) -> int:
    """Return the place in the text at which a box's label is read."""
    return min((word.start for word in page.words if region.cuts(word)), default=page.end)
