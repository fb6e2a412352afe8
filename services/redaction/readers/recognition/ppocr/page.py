"""One page through detection and recognition, as plain values."""

from concurrent.futures import Executor, ThreadPoolExecutor
from typing import Any

import cv2
import numpy as np

from services.redaction.domain.ranges import merge_ranges
from services.redaction.readers.recognition.ppocr.detection import FINE_DPI, find_lines
from services.redaction.readers.recognition.ppocr.figure_columns import part_columns
from services.redaction.readers.recognition.ppocr.lines import ReadLine, read_lines
from services.redaction.readers.recognition.ppocr.models import Grey
from services.redaction.readers.recognition.ppocr.words import find_words

_POOR, _LONG = 0.9, 8  # a line's average letter; its length in heights


def read_pixels(
    pixels: bytes, width: int, height: int, dpi: float, jobs: int = 1
) -> list[dict[str, Any]]:
    """The lines of a grey page, each with its ``words`` and the ``quarters`` that set it upright.

    A word is the fields of ``FoundWord``. The answer does not depend on ``jobs``.
    """
    cv2.setNumThreads(1)
    page = np.frombuffer(pixels, np.uint8).reshape(height, width)
    with ThreadPoolExecutor(jobs) as pool:
        lines = read_lines(page, find_lines(page, dpi), pool)
        lines = _look_closer(page, dpi, lines, pool)
        lines = part_columns(page, lines, pool)
    found = ((line.box.quarters, find_words(page, line)) for line in lines)
    return [{"quarters": quarters, "words": words} for quarters, words in found if words]


def _look_closer(page: Grey, dpi: float, lines: list[ReadLine], pool: Executor) -> list[ReadLine]:
    """The lines, with bands of poorly read print found anew: small lines run into each other."""
    poor = [
        line.box
        for line in lines
        if line.mean < _POOR and line.box.long > _LONG * line.box.high and line.hand.mean() < 0
    ]
    level = (box for box in poor if box.quarters % 2 == 0)
    for top, bottom in merge_ranges((box.y - box.high, box.y + box.high) for box in level):
        start = max(int(top - dpi / 4), 0)
        found = find_lines(page[start : int(bottom + dpi / 4)], dpi, FINE_DPI)
        placed = (box._replace(y=box.y + start) for box in found)
        boxes = [box for box in placed if top < box.y < bottom and box.quarters % 2 == 0]
        again = read_lines(page, boxes, pool)
        before = [one for one in lines if top < one.box.y < bottom and one.box.quarters % 2 == 0]
        if sum(one.sense for one in again) > sum(one.sense for one in before):
            lines = [one for one in lines if one not in before] + again
    return lines
