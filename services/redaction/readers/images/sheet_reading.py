"""Reads the sheet in a photograph by itself, if the photograph is of that sheet alone."""

from statistics import median
from typing import NamedTuple

from PIL import Image, ImageDraw, ImageStat

from services.redaction.domain.reading.sheets import Sheet
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.turning import Size
from services.redaction.readers.pdfs.pdf_file import usable_dpi
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.ppocr.program import allow_numpy
from services.redaction.readers.recognition.prefetch import Scan
from services.redaction.readers.recognition.scans.page import read_ringed_scan

_MOST_PIXELS = 52_000_000  # beside a larger picture, OpenCV does not fit in the sandbox's memory
_MOST_DRAWN = 18_000_000  # pixels at the resolution of recognition: A2
_GLANCE = 64  # pixels each way
_LIGHTER = 10  # shades by which a sheet makes a photograph lighter than its rim
_LEAST_WORDS = 3
_PAGE_LENGTH = 60  # heights of a word: A4 in 12-point type has about 80, and a card has fewer


class PhotographedSheet(NamedTuple):
    """A sheet, its straightened pixels, and what was read on them."""

    sheet: Sheet
    pixels: Image.Image
    scan: Scan


def read_photographed_sheet(photograph: Image.Image, size: Size) -> PhotographedSheet | None:
    """Return the sheet in an RGB photograph of this size in points, or None if it stays whole."""
    dpi = usable_dpi(*size, ocr.DPI)
    width, height = (max(round(side * dpi / 72), 1) for side in size)
    if photograph.width * photograph.height > _MOST_PIXELS or width * height > _MOST_DRAWN:
        return None
    if not _has_darker_rim(photograph):
        return None

    # Only now is OpenCV loaded: that takes longer than all else that this process does for a scan.
    allow_numpy()
    from services.redaction.imaging.sheets import cut_out_sheet  # noqa: PLC0415
    from services.redaction.readers.images.sheet_finder import find_sheet  # noqa: PLC0415

    found = find_sheet(photograph)
    if found is None:
        return None
    sheet = found.sheet
    drawn = photograph.resize((width, height), Image.Resampling.LANCZOS)
    if _may_have_writing_beside(drawn, sheet, dpi):
        return None

    pixels = cut_out_sheet(drawn, sheet)
    scan = read_ringed_scan(GreyImage.of(pixels.convert("L")), dpi)
    words, _, _ = scan
    legible = [word for word in words or () if not word.unread and len(word.text) > 1]
    if not _is_document(legible, sheet.measure(size), may_be_on_skin=found.may_be_on_skin):
        return None
    return PhotographedSheet(sheet, pixels, scan)


def _is_document(legible: list[RawWord], size: Size, *, may_be_on_skin: bool) -> bool:
    """Return whether the words of a sheet show that the photograph was taken for its sake."""
    if len(legible) < _LEAST_WORDS:
        return False  # a mattress or a door is a light rectangle too
    # A card on skin may label an injury that is too faint to stand out. A whole page is too large
    # to have nothing but even skin all round it, so it lies on a desk.
    word_height = median(word.y1 - word.y0 for word in legible)
    return not may_be_on_skin or max(size) >= _PAGE_LENGTH * word_height


def _has_darker_rim(photograph: Image.Image) -> bool:
    """Return whether a sheet could lie within it. The rim of a scan is as light as any of it."""
    glance = photograph.resize((_GLANCE, _GLANCE), Image.Resampling.BOX).convert("L")
    rim = Image.new("L", glance.size, 255)
    rim.paste(0, (1, 1, _GLANCE - 1, _GLANCE - 1))
    _, lightest = ImageStat.Stat(glance).extrema[0]
    return ImageStat.Stat(glance, rim).median[0] < lightest - _LIGHTER


def _may_have_writing_beside(photograph: Image.Image, sheet: Sheet, dpi: float) -> bool:
    """Return whether recognition finds a word beside the sheet, or gives no answer.

    Small print that runs all round a sheet would pass for the grain of a table.
    """
    beside = photograph.convert("L")
    corners = [(x * beside.width, y * beside.height) for x, y in sheet.corners]
    ImageDraw.Draw(beside).polygon(corners, fill=255)
    words = ocr.recognise(GreyImage.of(beside), dpi)
    return words is None or any(sum(map(str.isalnum, word.text)) > 1 for word in words)
