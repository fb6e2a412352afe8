"""The pixels from which a scanned page of a PDF is recognised."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any

import pypdfium2.raw as pdfium

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.pdfs.pdf_file import (
    Drawn,
    draw_grey,
    drawn_on,
    open_page,
    share_of_page,
    usable_dpi,
)
from services.redaction.readers.pdfs.words.extraction import ViewMatrix
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.prefetch import MOST_PIXELS, Drawing

SCAN_SHARE = 0.6
"""How much of a page its pictures cover if it is a scan."""
_FINE_ENOUGH = 199.0  # dots an inch: 200, as a scanner rounds it
FINE_DPI = 300
_SMALL_PRINT = 4.5  # points: a line's tallest word


def draw_scan(page: Any, view: ViewMatrix, drawn: Drawn) -> Drawing:
    """The page in grey, at the resolution of recognition whatever is ``drawn`` on it."""
    del drawn
    dpi = usable_dpi(view.width, view.height, ocr.DPI)
    return draw_grey(page, dpi), dpi


def needs_enlarging(page: Any, drawn: Drawn, words: Sequence[RawWord]) -> bool:
    """Whether a page that is finer than ``draw_scan`` draws it has a line of very small print."""
    lines: dict[int, list[float]] = defaultdict(list)
    for word in words:
        lines[word.group] += [word.y1 - word.y0] if sum(map(str.isalnum, word.text)) > 1 else []
    small = any(len(line) > 1 and max(line) < _SMALL_PRINT for line in lines.values())
    return small and _find_own_dpi(page, drawn) > ocr.DPI


def draw_ahead(document: Any, index: int) -> Drawing | None:
    """What ``draw_scan`` will give for a later page, if that is a scan of an ordinary size.

    None for a page with annotations: opening it to be read changes it.
    """
    page = document[index]
    annotated = pdfium.FPDFPage_GetAnnotCount(page) > 0
    page.close()
    if annotated:
        return None
    page = open_page(document, index)
    try:
        view = ViewMatrix(page)
        drawn = drawn_on(page, view)
        scanned = share_of_page(drawn.images, view.width, view.height) > SCAN_SHARE
        fits = view.width * view.height * (ocr.DPI / 72) ** 2 <= MOST_PIXELS
        return draw_scan(page, view, drawn) if scanned and fits else None
    finally:
        page.close()


def _find_own_dpi(page: Any, drawn: Drawn) -> float:
    """The resolution of the one picture that a page consists of; 0 for any other page."""
    pictures = list(page.get_objects([pdfium.FPDF_PAGEOBJ_IMAGE], 1)) if drawn.count == 1 else []
    if not pictures or not drawn.images:
        return 0.0
    x0, y0, x1, y1 = drawn.images[0]
    sides = zip(sorted(pictures[0].get_px_size()), sorted((x1 - x0, y1 - y0)), strict=True)
    found = [72 * dots / max(points, 1.0) for dots, points in sides]
    return float(round(max(found))) if min(found) >= _FINE_ENOUGH else 0.0
