"""The words of a page of pixels, however it lay in the scanner or under the camera."""

from dataclasses import replace

from PIL import Image, ImageStat

from services.redaction.imaging.pixels import dark_on_light
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.marks.mark import CODE, Mark, pad_box
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.background import evenly_lit, on_white, without_specks
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.regions.codes import find_codes
from services.redaction.readers.recognition.regions.print_beside import PrintBeside
from services.redaction.readers.recognition.scans.bars import erase_bars
from services.redaction.readers.recognition.scans.pictured_ticks import add_answers, find_answers
from services.redaction.readers.recognition.scans.rings import read_rings
from services.redaction.readers.recognition.scans.ruled_tables import cell_by_cell
from services.redaction.readers.recognition.scans.skew import tilt_of

_DIMMEST, _BRIGHT, _PAPER = 110, 235, 255


def read_ringed_scan(image: GreyImage, dpi: float) -> tuple[list[RawWord] | None, Turn, list[Mark]]:
    """What ``read_scan`` answers, and the page's codes and the rings round any of its words."""
    rings: list[Mark] = []
    if ocr.engine() is None:
        return None, Turn(), rings
    page = without_specks(evenly_lit(dark_on_light(image.picture()), dpi), dpi)
    if _DIMMEST < (paper := ImageStat.Stat(page).median[0]) < _BRIGHT:  # as a camera sees it
        page = page.point(lambda shade: min(shade * _PAPER // paper, _PAPER))
    turn = Turn(tilt=tilt_of(page))
    level = turn.image(page)
    codes = find_codes(level, dpi)
    for box in codes:
        level.paste(_PAPER, pad_box(tuple(edge * dpi / 72 for edge in box), 0))
    clean = GreyImage.of(on_white(erase_bars(level, dpi), dpi))
    words, quarters = ocr.recognise_upright(clean, dpi)
    if words is None:
        return None, Turn(), rings
    if words:
        words, upright, rings = read_rings(words, clean.turned(Turn(quarters)), dpi)
        words = add_answers(words, find_answers(upright.picture(), dpi))
        words = _cut_back_handwriting(words, upright, dpi)
        placed = cell_by_cell([word for word in words if not word.turned], upright, dpi)
        words = placed + [replace(w, group=len(placed) + w.group) for w in words if w.turned]
    size = (level.width * 72 / dpi, level.height * 72 / dpi)
    rings += [Mark(CODE, Turn(quarters).box(box, size)) for box in codes]
    return words, Turn(quarters, turn.tilt), rings


def _cut_back_handwriting(words: list[RawWord], page: GreyImage, dpi: float) -> list[RawWord]:
    """Return the words, those of handwriting without the print that their boxes held."""
    size = (page.width * 72 / dpi, page.height * 72 / dpi)

    def draw(wanted_dpi: float) -> Image.Image:
        width, height = (max(round(side * wanted_dpi / 72), 1) for side in size)
        return page.picture().resize((width, height), Image.Resampling.BOX)

    return list(map(PrintBeside(words, size, draw).cut_back_word, words))
