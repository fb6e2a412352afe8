"""A steady small load for a long time: does any process hold more and more memory?"""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from typing import Any

import requests

from benchmarks.load import board, uploads
from benchmarks.load.estate import Estate
from benchmarks.load.figures import lows, slope

PEOPLE, RATE = 50, 0.5
"""How many look at the board meanwhile, and how many files come a second."""
_SAMPLES, _SPANS = 180, 30
"""In half an hour: one every 10 s, and minutes."""
_WARM = 1 / 3
"""Share of the run that is left out: caches fill and pools open."""


def run(estate: Estate, people: list[requests.Session], *, seconds: float) -> dict[str, Any]:
    """Files and pages that ``failed``; of memory, ``slopes`` a second and ``lows``, in bytes."""
    samples: dict[str, list[tuple[float, float]]] = {}
    stop, began = threading.Event(), time.monotonic()

    def watch() -> None:
        while not stop.wait(seconds / _SAMPLES):
            for name, size in estate.resident().items():
                samples.setdefault(name, []).append((time.monotonic() - began, float(size)))

    with ThreadPoolExecutor(2) as beside:
        watching = beside.submit(watch)
        looking = beside.submit(board.run, estate, people[:PEOPLE], seconds=seconds, workers=8)
        try:
            sent = uploads.run(estate, rate=RATE, seconds=seconds, workers=8).row()
        finally:
            stop.set()
    watching.result()
    failed = sent["failed"] + sent["lost"] + looking.result()["failed"]
    warm = {  # what is sampled while the last files are awaited would make a span of its own
        name: [one for one in taken if seconds * _WARM < one[0] < seconds]
        for name, taken in samples.items()
    }
    span = seconds / _SPANS
    return {
        "failed": failed,
        "slopes": {name: asdict(slope(points, span)) for name, points in warm.items()},
        "lows": {name: lows(points, span) for name, points in warm.items()},
    }
