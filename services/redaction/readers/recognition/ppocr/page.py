"""One page through detection and recognition, as plain values."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import cv2
import numpy as np

from services.redaction.readers.recognition.ppocr.detection import find_lines
from services.redaction.readers.recognition.ppocr.lines import read_lines
from services.redaction.readers.recognition.ppocr.words import find_words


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
    found = ((line.box.quarters, find_words(page, line)) for line in lines)
    return [{"quarters": quarters, "words": words} for quarters, words in found if words]
