"""The page of the load's figures."""

from __future__ import annotations

import os
import platform
from typing import Any

from benchmarks.load.figures import Slope
from benchmarks.speed.report import format_cells

OBJECTS = "objects in"
"""Stands among the figures of each scenario: where the objects lay when it was measured."""
COMMIT = "commit"
"""So does this: the source that it was measured on."""
_HEAD = """# Load and growth

This page shows how Lockgate behaves when many people and files arrive at once. `make load` writes
it, so do not edit it. `python -m benchmarks.load --only NAME` repeats one scenario, and
[load.json](load.json) has further figures.

**The first scenario is the closest to real use.** The others are far heavier than one partnership's
work. They show whether Lockgate then fails, loses files or slows down. [Capacity](capacity.md) says
what machine you need.

These tests do not use the usual installation, in which one program runs everything. Lockgate's
[four services](architecture.md#services) run separately, each with a web process and a worker. They
share one machine ({cores} cores, Python {python}) with PostgreSQL, RabbitMQ and the programs that
play the users. The encrypted files go to SeaweedFS, an S3 object store, if its command `weed` is
installed. Otherwise they go to a folder. Although a real site uses the name model by default, these
tests leave it off unless you run them with `LOCKGATE_NER=true`.

Requests are planned for random moments (a Poisson process), whether or not earlier ones have been
answered. Each is timed from its planned moment, so time spent in a queue counts.
"""
_SCENARIOS = {
    "partnership": (
        "A large partnership",
        (
            "People work at their cases while the 200 pages of [a whole "
            "case](benchmarks.md#a-whole-case) are uploaded and read. Each person opens a page "
            "every 10 seconds on average. "
            "The name model is on. The CPU time includes reading the documents, so it is much "
            "higher than in the next scenario."
        ),
    ),
    "board": (
        "Many people at once",
        (
            "Each person opens a page every 10 seconds on average. Most pages are the list of 30 "
            "cases. One in five is a case, and one in five is Today."
        ),
    ),
    "growth": (
        "Many people, after years of cases",
        (
            "The same people open the same pages, with 2,000 more cases and 200,000 more "
            "documents in the database."
        ),
    ),
    "dashboard": (
        "The dashboard",
        "One person opens the dashboard several times. Half of the cases had a local review.",
    ),
    "cost": (
        "What one upload costs",
        "Files of 500 KB are uploaded, four at a time, and are not read for redaction.",
    ),
    "receipts": (
        "Uploads for ten minutes",
        "Files of 500 KB keep arriving for ten minutes, and are not read for redaction.",
    ),
    "uploads": (
        "Uploads for ten minutes, while each is read",
        "Files of 500 KB keep arriving for ten minutes, and each is also read for redaction.",
    ),
    "backlog": (
        "A backlog of events",
        (
            "Events, which are messages between the services, pile up while the intake service is "
            "stopped. That service is then started, and works them off."
        ),
    ),
    "soak": (
        "Memory over time",
        (
            "For half an hour, a file arrives every 2 seconds and 50 people look at the list of "
            "cases. After the first ten minutes, each process's memory is sampled every 10 "
            "seconds, without the file cache. A process counts as growing if its lowest sample "
            "rises from minute to minute by clearly more than it varies (three standard errors). "
            "So short a test would miss a slow leak, and cannot tell a leak from a cache that is "
            "still filling. If a process is listed as growing, watch its memory on your own site, "
            "and restart it if the growth goes on. The redaction worker keeps facts about each "
            "document of the cases that were used in the last two minutes, so it grows while "
            "files keep arriving in the same cases. Beyond 20,000 facts, which is about 3,000 "
            "documents, it lets go of the case that was used longest ago."
        ),
    ),
}
"""The heading and the method of each scenario, in the page's order."""
_COUNT, _RATE, _SECONDS = "{:,.0f}", "{:,.1f}", "{:,.2f} s"
_FIGURES = {
    "people": ("people signed in", _COUNT),
    "cases": ("cases", _COUNT),
    "events": ("events", _COUNT),
    "files": ("files sent", _COUNT),
    "sent": ("files sent", _COUNT),
    "files a second": ("files a second", _RATE),
    "sent a second": ("files a second", _RATE),
    "drained a second": ("events worked off in a second", _RATE),
    "failed": ("requests that failed", _COUNT),
    "lost": ("files that were lost", _COUNT),
    "p50": ("wait for the list of cases, median", _SECONDS),
    "p95": ("wait for the list of cases, 95th percentile", _SECONDS),
    "case page p95": ("wait for a case's page, 95th percentile", _SECONDS),
    "answer p99": ("wait for an upload's answer, 99th percentile", _SECONDS),
    "receipt p50": ("wait for the signed receipt, median", _SECONDS),
    "receipt p99": ("wait for the signed receipt, 99th percentile", _SECONDS),
    "seconds, the first time": ("wait at the first opening", _SECONDS),
    "seconds, median after that": ("wait at later openings, median", _SECONDS),
    "seconds, slowest after that": ("wait at later openings, longest", _SECONDS),
    "CPU seconds": ("CPU time for one file", _SECONDS),
    "CPU seconds per 1,000": ("CPU time for 1,000 {things}", "{:,.0f} s"),
}
"""The figures that the page shows, with their words and formats. load.json has the others too."""
_THINGS = {"receipts": "files", "uploads": "files", "backlog": "events"}


def page(found: dict[str, dict[str, Any]]) -> str:
    """The whole page."""
    parts = [_HEAD.format(cores=os.cpu_count(), python=platform.python_version())]
    parts += [_describe_scenario(name, found[name]) for name in _SCENARIOS if name in found]
    return "\n".join(parts)


def _describe_scenario(name: str, found: dict[str, Any]) -> str:
    heading, method = _SCENARIOS[name]
    run = f"The scenario `{name}` ran on commit {found[COMMIT]}, with files in {found[OBJECTS]}."
    paragraphs = [f"## {heading}", method, run, _tabulate_figures(name, found)]
    if name == "soak":
        paragraphs.append(_tabulate_memory(found))
    return "\n\n".join(paragraphs) + "\n"


def _tabulate_figures(name: str, found: dict[str, Any]) -> str:
    cells = [("what", "figure")]
    things = _THINGS.get(name, "web pages")
    for key, (words, form) in _FIGURES.items():
        if key in found:
            cells.append((words.format(things=things), form.format(found[key])))
    return format_cells(cells)


def _tabulate_memory(found: dict[str, Any]) -> str:
    cells = [("process", "first minute", "last minute", "growing")]
    for process, fitted in sorted(found["slopes"].items()):
        slope, lows = Slope(**fitted), found["lows"][process]
        growth = f"by {slope.each:,.0f} bytes a second" if slope.grows else "no"
        cells.append((process, f"{lows[0] / 1e6:.1f} MB", f"{lows[-1] / 1e6:.1f} MB", growth))
    return format_cells(cells)
