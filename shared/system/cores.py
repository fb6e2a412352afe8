"""How much work this process can do side by side."""

import os
from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

_GROUPS, _OWN_GROUPS = Path("/sys/fs/cgroup"), Path("/proc/self/cgroup")
_BASE_BYTES, _BYTES_PER_CORE = 1280 << 20, 768 << 20  # the site; a reader and the models it asks
ONE_THREAD = dict.fromkeys(("OPENBLAS_NUM_THREADS", "OMP_NUM_THREADS"), "1")
"""For libraries that would start a thread for each core of the host; pools do the sharing out."""


def count_cores() -> int:
    """LOCKGATE_CORES, or the cores that this process has the time and the memory to use."""
    chosen = os.environ.get("LOCKGATE_CORES", "")
    if chosen.isdecimal() and int(chosen):
        return int(chosen)
    cores = [len(os.sched_getaffinity(0))]
    memory = [os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")]
    for group in _list_groups():
        match _read_numbers(group, "cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us"):
            case [quota, period]:
                cores.append(-(-quota // period))
        memory += _read_numbers(group, "memory.max", "memory.limit_in_bytes")
    return max(1, min(*cores, (min(memory) - _BASE_BYTES) // _BYTES_PER_CORE))


def _list_groups() -> Iterator[Path]:
    """This process's control groups of either version, and those above them."""
    for line in _read(_OWN_GROUPS).splitlines():
        _, controllers, path = line.split(":", 2)
        own = Path(path.lstrip("/"))
        for controller in {"", "cpu", "memory"}.intersection(controllers.split(",")):
            yield from (_GROUPS / controller / one for one in (own, *own.parents))


def _read_numbers(group: Path, *names: str) -> list[int]:
    return [int(one) for name in names for one in _read(group / name).split() if one.isdecimal()]


def _read(file: Path) -> str:
    try:
        return file.read_text(encoding="utf-8")
    except OSError:  # no such limit here
        return ""


def map_in_order[Given, Made](
    work: Callable[[Given], Made], items: Iterable[Given], jobs: int
) -> Generator[Made]:
    """What ``work`` makes of each item, in the items' order, with ``jobs`` at work at a time.

    Items are taken in the caller's thread, and only one more than can be begun. Closing the
    generator waits for what was begun.
    """
    if jobs <= 1:
        yield from map(work, items)
        return
    pool = ThreadPoolExecutor(jobs)
    begun: deque[Future[Made]] = deque()
    try:
        for item in items:
            begun.append(pool.submit(work, item))
            if len(begun) > jobs:
                yield begun.popleft().result()
        while begun:
            yield begun.popleft().result()
    finally:
        pool.shutdown(cancel_futures=True)
