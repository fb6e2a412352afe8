"""Where requests are counted for the limit of each address: in the memory of this process."""

import threading

from limits.storage import MemoryStorage

COUNTS_URI = "counts://"


class Counts(MemoryStorage):
    """The library's own storage, one request at a time.

    Two requests that find its sweeping thread ended each make a new one, and both may start the
    same: the slower one would be answered with an error of the server (limits 5.8).
    """

    STORAGE_SCHEME = ["counts"]  # noqa: RUF012 - how the library learns of a storage
    _turn = threading.Lock()

    def incr(self, key: str, expiry: float, amount: int = 1) -> int:
        """Count a request; answers how many there were in its window of ``expiry`` seconds."""
        with self._turn:
            return super().incr(key, expiry, amount)
