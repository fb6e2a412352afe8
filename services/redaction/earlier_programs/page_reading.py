"""Reads the words and the ticks of a page."""

from collections.abc import Sequence

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.pdfs.marks.tick_boxes import read_ticks
from services.redaction.readers.pdfs.pdf_shapes import Shape
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.scans.page import read_ringed_scan


def read_scan(image: GreyImage, dpi: float) -> tuple[list[RawWord] | None, Turn]:
    """The words in reading order, where they stand after the turn that sets the page upright.

    None, and no turn, for a page that no engine could read.
    """
    return read_ringed_scan(image, dpi)[:2]


def with_ticks(words: Sequence[RawWord], shapes: Sequence[Shape]) -> list[RawWord] | None:
    """The words with a sign where each tick and each box stands; None where there are none."""
    return read_ticks(words, shapes)[0]
