"""``make load``: every scenario on one installation, and a table of their figures.

As each ends, its figures take the place of its old ones in docs/load.json and on the page of
measurements, so that a later failure loses none of them.
"""

import argparse
import json
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from benchmarks.case.measure import make_case
from benchmarks.load import backlog, board, cost, dashboard, growth, soak, uploads
from benchmarks.load.estate import Estate, estate
from benchmarks.load.people import browsers, give_cases, keep_signed_in
from benchmarks.load.report import COMMIT, OBJECTS, tabulate
from benchmarks.page import PROJECT, describe_machine, name_commit, write_figures

FIGURES = PROJECT / "docs" / "load.json"

_QUICK = {
    "files": 100,
    "seconds": 30,
    "people": 40,
    "cases": 100,
    "documents": 2_000,
    "events": 4_000,
}
_WHOLE = {
    "files": 500,
    "seconds": 600,
    "people": 500,
    "cases": 2_000,
    "documents": 200_000,
    "events": 100_000,
}
_FEW = 30
"""Cases before the growth: they fill a page of the board, which an empty one would not draw."""
_SOAK = {"quick": 120, "whole": 1800}
Found = dict[str, dict[str, Any]]
"""The figures of each scenario by their names."""
SCENARIOS = (
    "partnership",
    "board",
    "cost",
    "uploads",
    "growth",
    "dashboard",
    "backlog",
    "soak",
    "receipts",
)
"""In the order in which they are played: the last leaves thousands of files to be read."""
RATES = {"receipts": 4.0, "uploads": 3.0}
"""Files a second without and with the reading of them; at 6, two cores make receipts wait 3 s."""


def main() -> int:
    """Run what was asked for; 1 when anything was lost or failed."""
    parser = argparse.ArgumentParser(prog="benchmarks.load")
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--only", choices=SCENARIOS, action="append")
    parser.add_argument("--rate", type=float, help="files a second, for receipts and uploads")
    given = parser.parse_args()
    chosen = given.only or list(SCENARIOS)
    found = Found()
    began = time.monotonic()
    with estate() as running:
        for name, figures in _play(running, chosen, quick=given.quick, rate=given.rate):
            minutes = (time.monotonic() - began) / 60
            print(f"After {minutes:.1f} minutes:", name, figures, file=sys.stderr, flush=True)
            found[name] = figures
            if not given.quick:
                _keep_figures(found)
    print(tabulate(found))
    return int(any(one.get("failed") or one.get("lost") for one in found.values()))


def _keep_figures(found: Found) -> None:
    every = (json.loads(FIGURES.read_text()) if FIGURES.exists() else {}) | found
    FIGURES.write_text(json.dumps(every, indent=1) + "\n")
    write_figures("load", f"Measured by `make load`: {describe_machine()}.", tabulate(every))


def _play(
    running: Estate, chosen: list[str], *, quick: bool, rate: float | None
) -> Iterator[tuple[str, dict[str, Any]]]:
    size = _QUICK if quick else _WHOLE
    people = browsers(running.lockgate, _people(chosen, size["people"]))
    documents, cases = list[str](), list[str]()

    def send(name: str) -> dict[str, float]:
        return uploads.run(running, rate=rate or RATES[name], seconds=size["seconds"]).row()

    def receipts() -> dict[str, float]:
        with running.nothing_read():
            return send("receipts")

    def look() -> dict[str, float]:
        return board.run(running, people, seconds=size["seconds"] / 4, cases=cases)

    def work() -> dict[str, float]:
        load, papers = uploads.Uploads(running, 8), make_case(1, faxes=True)[1]
        seconds = size["seconds"] / 6  # less than two cores take to read the case
        with ThreadPoolExecutor(1) as beside:
            sending = beside.submit(load.send_case, papers)
            found = board.run(running, people[: soak.PEOPLE], seconds=seconds, cases=cases)
        sending.result()
        return found | {"files": len(papers), "lost": len(papers) - len(load.receipts())}

    def drain() -> dict[str, float]:
        some = documents[: max(1, size["events"] // 50)]
        return backlog.run(running, some, events=size["events"])

    plays: dict[str, Callable[[], dict[str, Any]]] = {
        "partnership": work,
        "board": look,
        "cost": lambda: cost.run(running, count=size["files"]),
        "uploads": lambda: send("uploads"),
        "growth": look,
        "dashboard": lambda: dashboard.run(running, people[0]),
        "backlog": drain,
        "soak": lambda: soak.run(running, people, seconds=_SOAK["quick" if quick else "whole"]),
        "receipts": receipts,
    }
    for name in (one for one in SCENARIOS if one in chosen):
        with keep_signed_in(running.lockgate.settings.base_url, people):
            if name in {"partnership", "board"} and not cases:
                growth.fill(running, cases=_FEW, documents=_FEW * 100)
                cases += give_cases(running.lockgate, len(people))
            if name in {"growth", "dashboard", "backlog"} and not documents:
                many = size["documents" if {"growth", "backlog"} & {*chosen} else "cases"]
                documents += growth.fill(
                    running, cases=size["cases"], documents=many, first=_FEW, reviews=True
                )
            running.settle()
        objects = "SeaweedFS" if running.store else "a folder"
        yield name, plays[name]() | {OBJECTS: objects, COMMIT: name_commit()}


def _people(chosen: list[str], most: int) -> int:
    """How many must be signed in for these scenarios."""
    needed = {
        "partnership": soak.PEOPLE,
        "board": most,
        "growth": most,
        "soak": soak.PEOPLE,
        "dashboard": 1,
    }
    return max(needed.get(name, 0) for name in chosen)


if __name__ == "__main__":
    sys.exit(main())
