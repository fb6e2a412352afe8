"""Covers a stamp or watermark across print when a copy hides anything that it says.

All of the stamp goes, because the print hides where one of its words ends and the next begins.
"""

from collections.abc import Sequence
from dataclasses import replace

from services.redaction.domain.reading.model import Reading, SpotKind
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import Region

STAMP = SpotKind.STAMP.capitalize()


def cover_stamps(
    reading: Reading, replacements: Sequence[Replacement], covers: Sequence[Region]
) -> list[Region]:
    """Return the boxes over the stamps that lose a word, unless other ``covers`` hold them."""
    added: list[Region] = []
    numbers = {page.number for page in reading.pages}  # a preview has only some of them
    for stamp in reading.stamps:
        if stamp.page not in numbers:
            continue
        if not any(gone.start < stamp.end and stamp.start < gone.end for gone in replacements):
            continue
        on_page = [cover for cover in covers if cover.page == stamp.page]
        bands = [Region(stamp.page, *box) for box in stamp.boxes]
        bands = [band for band in bands if not any(map(band.is_inside, on_page))]
        if not bands:
            continue
        widest = max(bands, key=lambda band: (band.x1 - band.x0) * (band.y1 - band.y0))
        added += [band for band in bands if band is not widest]
        added.append(replace(widest, label=STAMP))
    return added
