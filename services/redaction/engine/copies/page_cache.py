"""A scan's straightened and cleaned pages, shared by the editions that are built side by side."""

import threading
from collections.abc import Callable

from services.redaction.readers.host.client import RenderedPage

_MOST_BYTES = 32 * 1024 * 1024  # fifteen grey pages of A4


class PageCache:
    """The pages of one file that were used last. They are unredacted, so hold it only to build."""

    def __init__(self, most_bytes: int = _MOST_BYTES) -> None:
        self._most = most_bytes
        self._lock = threading.Lock()
        self._pages: dict[int, RenderedPage] = {}

    def get_page(self, number: int, make: Callable[[], RenderedPage]) -> RenderedPage:
        """The page, made if it is not held; another thread that wants it waits for that."""
        with self._lock:
            page = self._pages.pop(number) if number in self._pages else make()
            self._pages[number] = page
            while sum(len(one.pixels) for one in self._pages.values()) > self._most:
                del self._pages[next(iter(self._pages))]
            return page
