"""The workbench while the rest of a lot is read, beside the same when idle.

python -m benchmarks.busy_workbench [--quick] [--out FILE]

Lockgate keeps a page's picture in memory for five minutes. The idle requests come first, so only
they include drawing it. The row for pictures therefore compares nothing, and is not on the page.
"""

import argparse
import math
import secrets
import statistics
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import Any

import requests

from benchmarks.case.measure import make_case, serve_folder, wait_until_idle
from benchmarks.case.papers import Paper
from benchmarks.case.review import Review
from benchmarks.page import PAGE, PROJECT, describe_run, write_figures
from benchmarks.speed.report import Row, table
from services.commands.demo.stories.client import Player

_PAUSE = 0.2  # seconds between two requests
_IDLE_ROUNDS, _QUICK_ROUNDS = 60, 10
_TYPED_PAGES, _SCANNED_PAGES, _QUICK_PAGES = 8, 2, 4
_ALL = "all three"
_ON_THE_PAGE = ("the workbench opened", "a decision", f"{_ALL}, slowest")

Times = Mapping[str, Sequence[float]]


def time_round(officer: Player, document: str, turn: int) -> Iterator[tuple[str, float]]:
    """The seconds that it takes to open a document, see one of its pages and decide one mark."""
    place, taken = f"/redaction/api/v1/documents/{document}", list[tuple[str, float]]()

    def send(what: str, method: str, path: str, **given: Any) -> requests.Response:
        time.sleep(_PAUSE)
        officer.token()  # renewing it is no part of the request
        began = time.perf_counter()
        answer = officer.call(method, f"{place}/{path}", **given)
        taken.append((what, time.perf_counter() - began))
        return answer

    view = send("the workbench opened", "GET", "workbench").json()
    [item] = view["items"]
    page = item["pages"][turn % len(item["pages"])]["number"]
    send("a page's picture", "GET", f"items/{item['id']}/pages/{page}/picture")
    mark = view["marks"][turn % len(view["marks"])]
    state = "rejected" if mark["state"] == "accepted" else "accepted"
    change = {"op": "decide", "marks": {mark["id"]: mark["state"]}, "state": state}
    body = {"changes": [{"key": secrets.token_hex(16), **change}], "workbench": False}
    if not send("a decision", "POST", "changes", json=body).json()["results"][0]["changed"]:
        raise RuntimeError("a decision changed nothing")
    return iter(taken)


def time_rounds(officer: Player, documents: Sequence[str], is_over: Callable[[int], bool]) -> Times:
    """Seconds by kind of request, of rounds on each document in turn, until ``is_over(round)``."""
    times = defaultdict(list)
    for number in count():
        if is_over(number):
            break
        turn, which = divmod(number, len(documents))
        for what, seconds in time_round(officer, documents[which], turn):
            times[what].append(seconds)
    return {**times, _ALL: [one for some in times.values() for one in some]}


def measure(
    review: Review, own: Sequence[Paper], others: Sequence[Paper], rounds: int
) -> tuple[Times, Times]:
    """The times on the ``own`` papers: so many rounds when idle, and while the others are read."""
    review.read(own)
    officer = review.story.players["redaction-officer"]
    listed = officer.api("GET", f"/redaction/api/v1/cases/{review.story.case}/documents")
    documents = [one["id"] for one in listed]
    time_rounds(officer, documents, lambda number: number == len(documents))
    wait_until_idle()
    idle = time_rounds(officer, documents, lambda number: number == rounds)
    people = review.story.players  # two threads cannot share one sign-in
    watched = replace(review.story, players={**people, "redaction-officer": people["approver"]})
    with ThreadPoolExecutor(1) as agencies:
        reading = agencies.submit(Review(watched).read, others)
        busy = time_rounds(officer, documents, lambda _number: reading.done())
        reading.result()
    return idle, busy


def find_95th_percentile(seconds: Sequence[float]) -> float:
    """The smallest of the times that at least 95 in 100 do not exceed."""
    return sorted(seconds)[math.ceil(0.95 * len(seconds)) - 1]


def list_rows(idle: Times, busy: Times) -> Iterator[Row]:
    """The 95th percentile of each kind of request, and the median and the slowest of all."""

    def make_row(what: str, name: str, of: Callable[[Sequence[float]], float]) -> Row:
        own, other = of(busy[what]) * 1000, of(idle[what]) * 1000
        ratio = f"{own / other:.1f}"
        return Row(f"{what}, {name}", f"{own:,.0f} ms", f"idle: {other:,.0f}", ratio)

    for what in busy:
        yield make_row(what, "95th percentile", find_95th_percentile)
    yield make_row(_ALL, "median", statistics.median)
    yield make_row(_ALL, "slowest", max)


def main() -> int:
    """Measures, prints the table and writes the figures."""
    parser = argparse.ArgumentParser(description="The workbench's speed while a case is read.")
    parser.add_argument("--quick", action="store_true", help="only the lot's short files")
    parser.add_argument("--out", type=Path, default=PAGE, help="the page that is written")
    options = parser.parse_args()
    register, papers = make_case(1, faxes=True)
    own = [
        next(one for one in papers if (one.pages, one.scanned) == wanted)
        for wanted in ((_TYPED_PAGES, False), (_SCANNED_PAGES, True))
    ]
    most = _QUICK_PAGES if options.quick else math.inf
    others = [one for one in papers if one not in own and one.pages <= most]
    with (
        tempfile.TemporaryDirectory() as folder,
        serve_folder(PROJECT, Path(folder), model=True) as settings,
    ):
        rounds = _QUICK_ROUNDS if options.quick else _IDLE_ROUNDS
        idle, busy = measure(Review.open(settings, register), own, others, rounds)
    rows = list(list_rows(idle, busy))
    print(table(rows))
    pages = sum(paper.pages for paper in others)
    run = (
        f"{describe_run('busy_workbench', quick=options.quick)} The officer made "
        f"{len(idle[_ALL]):,} requests before {pages} pages were read, and "
        f"{len(busy[_ALL]):,} meanwhile."
    )
    shown = [row for row in rows if row.what.startswith(_ON_THE_PAGE)]
    write_figures("busy_workbench", run, table(shown), page=options.out)
    return 0


if __name__ == "__main__":
    sys.exit(main())
