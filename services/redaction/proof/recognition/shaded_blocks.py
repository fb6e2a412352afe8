"""Shaded blocks, which tesseract takes for pictures: it passes over the words in them."""

from PIL import Image, ImageOps

from services.redaction.proof.recognition import ocr
from services.redaction.proof.recognition.morphology import (
    Box,
    above,
    connected_components,
    opening,
    paper_of,
)
from services.redaction.proof.recognition.ocr import _put_on_white
from services.redaction.proof.recognition.placed_words import Cut

_SHADED = 24  # levels darker than paper
_STROKE, _LEAST_HIGH, _LEAST_WIDE = 3, 20, 80  # pixels: half of a bold stroke, and a name


def find_shaded_blocks(page: Image.Image, paper: int = 255) -> list[Box]:
    """Those in which a name fits; a narrower one may be a large letter."""
    shaded = opening(above(ImageOps.invert(page), 255 - paper + _SHADED), _STROKE, _STROKE)
    boxes = (block.box for block in connected_components(shaded, _LEAST_HIGH))
    return [box for box in boxes if box[2] - box[0] > _LEAST_WIDE]


def read_shaded_blocks(page: Image.Image, engine: str) -> list[ocr.Read] | None:
    """The sure words in each, put on white and read its better way up; None if the engine fails."""
    if engine == ocr.MODELS or (paper := paper_of(page)) is None:
        return []
    blocks = (Cut(page).crop(box) for box in find_shaded_blocks(page, paper))
    cuts = (block.place(_put_on_white(block.picture)) for block in blocks)
    reads = ocr._read_both_ways(cuts, engine, ocr.DPI)  # noqa: SLF001
    return reads and [one for one in reads if not one.doubtful]
