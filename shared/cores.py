"""How much work this process can do side by side."""

from __future__ import annotations

import os
from collections import deque
from collections.abc import Callable, Generator, Iterable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import TypeVar

_Given = TypeVar("_Given")
_Made = TypeVar("_Made")


def count_cores() -> int:
    """The cores that this process may run on."""
    return len(os.sched_getaffinity(0))


def map_in_order(
    work: Callable[[_Given], _Made], items: Iterable[_Given], jobs: int
) -> Generator[_Made, None, None]:
    """What ``work`` makes of each item, in the items' order, with ``jobs`` at work at a time.

    Items are taken in the caller's thread, and only one more than can be begun. Closing the
    generator waits for what was begun.
    """
    if jobs <= 1:
        yield from map(work, items)
        return
    pool = ThreadPoolExecutor(jobs)
    begun: deque[Future[_Made]] = deque()
    try:
        for item in items:
            begun.append(pool.submit(work, item))
            if len(begun) > jobs:
                yield begun.popleft().result()
        while begun:
            yield begun.popleft().result()
    finally:
        pool.shutdown(cancel_futures=True)
