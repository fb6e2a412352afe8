"""What one upload costs, and where: CPU seconds by process, requests, transactions, disk waits.

Counted from the first byte until nothing of the files is left to do but to read them: redaction's
workers rest meanwhile, for what reading costs depends on the document.
"""

import time
from collections import Counter

from benchmarks.load.arrivals import failures, open_loop
from benchmarks.load.estate import Estate
from benchmarks.load.uploads import Uploads
from shared.contracts.events import SERVICES

WARM = 40
TOGETHER = 4
_WAIT = 120.0


def run(estate: Estate, *, count: int) -> dict[str, float]:
    """So many files, a few at once; every figure is for one of them.

    Raises RuntimeError when a file fails, or is not accepted with a receipt.
    """
    with estate.nothing_read():
        load = Uploads(estate, TOGETHER)
        _send(load, estate, WARM)
        before, began = _spent(estate), time.monotonic()
        _send(load, estate, count)
        seconds, after = time.monotonic() - began, _spent(estate)
        load.receipts()
    each = {name: (after[name] - before.get(name, 0)) / count for name in after}
    every = sum(spent for name, spent in each.items() if name.startswith("CPU seconds"))
    return {
        "files": count,
        "files a second": count / seconds,
        "CPU seconds": every,
        **{name: value for name, value in each.items() if value > 0},
    }


def _send(load: Uploads, estate: Estate, count: int) -> None:
    first = len(load.sent)
    done = open_loop([0.0] * count, lambda who, n: load.send(who, first + n), TOGETHER)
    if failed := failures(done):
        raise RuntimeError(f"uploads failed: {failed}")
    end = time.monotonic() + _WAIT
    while estate.uploads_in_hand():
        if time.monotonic() > end:
            raise RuntimeError("uploads are not settled")
        time.sleep(0.2)


def _spent(estate: Estate) -> dict[str, float]:
    """Everything that is counted, so far."""
    requests = Counter[str]()
    for service in SERVICES:
        for what, times in estate.answered(service).items():
            requests[f"requests to {service}: {what}"] = times
    return {
        **{f"CPU seconds, {name}": cpu for name, cpu in estate.cpu_by_process().items()},
        "transactions": estate.transactions(),
        "disk waits of the database": estate.disk_waits(),
        **requests,
    }
