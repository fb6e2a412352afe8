"""One person opens the dashboard over years of cases: the first time, and again."""

import time

import requests

from benchmarks.load.estate import Estate
from benchmarks.load.figures import percentile

AGAIN = 20
_CHARTS = 4
_PAGE_OF = "The figures cover "


def run(estate: Estate, person: requests.Session) -> dict[str, float]:
    """Seconds until the whole page is there; one that lacks a chart has failed."""
    base = estate.lockgate.settings.base_url
    person.get(f"{base}/account", timeout=30).raise_for_status()  # renews the access
    seconds, pages = list[float](), list[str]()
    for _ in range(1 + AGAIN):
        began = time.perf_counter()
        answer = person.get(f"{base}/dashboard", timeout=30)
        seconds.append(time.perf_counter() - began)
        answer.raise_for_status()
        pages.append(answer.text)
    return {
        "cases": int(pages[0].partition(_PAGE_OF)[2].split()[0].replace(",", "")),
        "pages": len(pages),
        "failed": sum(page.count('class="lockgate-chart"') != _CHARTS for page in pages),
        "seconds, the first time": seconds[0],
        "seconds, median after that": percentile(seconds[1:], 0.5),
        "seconds, slowest after that": max(seconds[1:]),
    }
