"""The page of the load's figures."""

from __future__ import annotations

import os
import platform
from typing import Any

from benchmarks.load.figures import Slope

OBJECTS = "objects in"
"""Stands among the figures of each scenario: where the objects lay when it was measured."""
COMMIT = "commit"
"""So does this: the source that it was measured on."""
_HEAD = """# Load and growth

Written by `make load`; do not edit. The services run apart, two processes each, on one machine
with PostgreSQL, RabbitMQ, SeaweedFS if `weed` is on the path, and the clients. Arrivals are
open-loop (Poisson), and each is timed from when it was due. Times are in seconds.
`python -m benchmarks.load --only NAME` repeats one scenario, and [load.json](load.json) has the
details. The name model runs only with `LOCKGATE_NER=true`, as it did for `partnership`.

Machine: {cores} cores, Python {python}.
"""
_DETAILS = (
    "CPU seconds, ",
    "of these, ",
    "requests to ",
    "transactions",
    "disk waits",
    "stored ",
    "Today ",
    "case page ",
    "database ",
    "answer p50",
    "p99",
    "pages",
    "published ",
)
"""How the figures begin that only explain a total; load.json has them, and the page the totals."""
_CALLED = {
    "cost": "What one file of 500 KB costs, without reading it",
    "receipts": "Files of 500 KB for ten minutes, from due to the signed receipt",
    "uploads": "Files of 500 KB for ten minutes, while each is read for redaction",
    "partnership": "A large partnership: 50 people at their cases, while 200 pages are read",
    "board": "People looking at a list of 30 cases, a page every 10 s each, one in five a case",
    "growth": "The same, with 2,000 cases and 200,000 documents more in the database",
    "dashboard": "One person opening the dashboard; half of the cases had a local review",
    "backlog": "A backlog of events about documents, worked off",
    "soak": "Memory over time",
}
_SOAK = """\
Growth of each process in half an hour of a file every 2 s and 50 people at the list of cases.
After the first third, its memory without the file cache is sampled every 10 s. A process grows if
each minute's lowest sample rises by more than three standard errors; a slower leak would be missed.
Files and pages that failed meanwhile: {failed}.

"""


def page(found: dict[str, dict[str, Any]]) -> str:
    """The whole page."""
    parts = [_HEAD.format(cores=os.cpu_count(), python=platform.python_version())]
    parts += [_section(name, found[name]) for name in _CALLED if name in found]
    return "\n".join(parts)


def _section(name: str, found: dict[str, Any]) -> str:
    head = (
        f"## {_CALLED[name]}\n\n`{name}` on commit {found[COMMIT]}, {OBJECTS} {found[OBJECTS]}.\n\n"
    )
    if name == "soak":
        lines = (
            _line(process, found["lows"][process], Slope(**one))
            for process, one in sorted(found["slopes"].items())
        )
        return head + _SOAK.format(failed=found["failed"]) + "".join(lines)
    rows = (
        f"{what} **{_number(value)}**"
        for what, value in found.items()
        if what not in {OBJECTS, COMMIT} and not what.startswith(_DETAILS)
    )
    return head + "; ".join(rows) + ".\n"


def _number(value: float) -> str:
    return f"{value:,}" if isinstance(value, int) else f"{value:,.3f}"


def _line(process: str, lows: list[float], line: Slope) -> str:
    grows = f", growing by {line.each:,.0f} bytes a second" if line.grows else ""
    return f"- {process}: {lows[0] / 1e6:.1f} to {lows[-1] / 1e6:.1f} MB{grows}\n"
