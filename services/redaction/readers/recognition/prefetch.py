"""Recognises the next pages of a scan while the reader is at one, so that all cores work."""

from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.marks.mark import Mark
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.scans.page import read_ringed_scan
from shared.ports.program import ProgramStopped

Drawing = tuple[GreyImage, float]
"""A page's pixels and their resolution."""
Scan = tuple[list[RawWord] | None, Turn, list[Mark]]

MOST_JOBS = 4
MOST_PIXELS = 18_000_000
"""A3 at 300 dpi. So many pages of this size fit into the sandbox's memory together."""


class ScanPrefetch:
    """The scanned pages of one file, asked for in rising order.

    ``draw_ahead`` gives the pixels that a later page will be read from, or None where they are not
    known yet. It is called in the reader's thread only. The words do not depend on ``jobs``.
    """

    def __init__(self, jobs: int, pages: int, draw_ahead: Callable[[int], Drawing | None]) -> None:
        self._jobs, self._pages, self._draw_ahead = min(jobs, MOST_JOBS), pages, draw_ahead
        self._pool = ThreadPoolExecutor(self._jobs)
        self._begun: dict[int, Future[Scan]] = {}
        self._next = 0

    def read_page(self, index: int, draw: Callable[[], Drawing]) -> Scan:
        """What ``read_ringed_scan`` answers for a page; ``draw`` is asked unless it was begun."""
        if index not in self._begun:
            image, dpi = draw()
            if min(self._jobs, self._pages - index) <= 1 or not _fits(image):
                return read_ringed_scan(image, dpi)
            self._begin(index, image, dpi)
        for later in range(max(index + 1, self._next), min(index + self._jobs + 1, self._pages)):
            self._next = later + 1
            if (drawn := self._draw_ahead(later)) and _fits(drawn[0]):
                self._begin(later, *drawn)
        return self._begun.pop(index).result()

    def _begin(self, index: int, image: GreyImage, dpi: float) -> None:
        try:
            self._begun[index] = self._pool.submit(read_ringed_scan, image, dpi)
        except RuntimeError as error:  # the machine has no room for one more thread
            raise ProgramStopped from error


def _fits(image: GreyImage) -> bool:
    return image.width * image.height <= MOST_PIXELS
