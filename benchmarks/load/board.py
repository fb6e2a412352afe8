"""Many signed-in people look at the board, each every so often."""

import sys
from collections.abc import Sequence

import requests

from benchmarks.load.arrivals import failures, open_loop, poisson
from benchmarks.load.estate import Estate
from benchmarks.load.figures import percentile

PAUSE = 10.0
"""Seconds between two pages of one person, on average."""
CASE_EVERY = 5
"""Of so many pages one is that of a case and one is Today, where people have cases."""
_PAGES = {
    "list": ("/cases", "Cases</h1>"),
    "Today": ("/today", "Today</h1>"),
    "case page": ("/cases/{}", "Next:"),
}


def run(
    estate: Estate,
    people: Sequence[requests.Session],
    *,
    seconds: float,
    workers: int = 32,
    cases: Sequence[str] = (),
) -> dict[str, float]:
    """Everybody opens the board, Today or their one of ``cases``, about every ``PAUSE`` seconds.

    Everybody opens a page before that, too, so that expired tokens are renewed one at a time.
    Tokens that have not yet expired were also renewed together, and may all expire during the run.
    """
    base = estate.lockgate.settings.base_url
    rate = len(people) / PAUSE

    def choose_page(number: int) -> str:
        turn = (number + number // len(people)) % CASE_EVERY
        return {0: "case page", 1: "Today"}.get(turn, "list") if cases else "list"

    def look(_: int, number: int) -> None:
        who = number % len(people)
        path, says = _PAGES[choose_page(number)]
        path = path.format(cases[who]) if cases else path
        answer = people[who].get(f"{base}{path}", timeout=30)
        if not answer.ok or says not in answer.text:
            raise RuntimeError(f"GET {choose_page(number)} {answer.status_code}")

    for number in range(len(people)):
        look(0, number)
    cpu = estate.cpu_seconds()
    done = open_loop(poisson(rate, seconds, seed=2), look, workers)
    for error, count in failures(done).items():
        print(f"{count} pages failed: {error}", file=sys.stderr)
    times = {
        page: [one.seconds for one in done if not one.failed and choose_page(one.number) == page]
        for page in _PAGES
    }
    answered = times.pop("list")
    return {
        "people": len(people),
        "pages": len(done),
        "failed": sum(bool(one.failed) for one in done),
        "p50": percentile(answered, 0.5),
        "p95": percentile(answered, 0.95),
        "p99": percentile(answered, 0.99),
        **{f"{page} p95": percentile(some, 0.95) for page, some in times.items() if cases},
        "CPU seconds per 1,000": (estate.cpu_seconds() - cpu) * 1000 / max(1, len(done)),
    }
