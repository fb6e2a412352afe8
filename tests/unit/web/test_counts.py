"""Requests that are counted at the same moment."""

import threading

import pytest
from limits.storage import MemoryStorage, storage_from_string

from shared.web.access.counts import COUNTS_URI


def count_two_at_once(storage: MemoryStorage) -> int:
    """The second request comes while the first lets go of a sweeping thread that has ended."""
    second = threading.Thread(target=storage.incr, args=("address", 60))

    class Ended:
        def is_alive(self) -> bool:
            return False

        def __del__(self) -> None:
            second.start()
            second.join(1)

    storage.timer = Ended()
    storage.incr("address", 60)
    second.join()
    return storage.get("address")


def test_two_requests_at_once_are_both_counted():
    """Neither fails, whichever finds the sweeping thread ended."""
    assert count_two_at_once(storage_from_string(COUNTS_URI)) == 2


def test_the_library_alone_fails_one_of_them():
    """When this does not hold any more, `shared/web/access/counts.py` can go."""
    with pytest.raises(RuntimeError, match="started once"):
        count_two_at_once(MemoryStorage())
