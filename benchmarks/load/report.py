"""The load's figures for docs/measurements.md. docs/load.json has the others too."""

from typing import Any

from benchmarks.load.figures import Slope
from benchmarks.speed.report import format_cells

OBJECTS = "objects in"
"""Stands among the figures of each scenario: where the objects lay when it was measured."""
COMMIT = "commit"
"""So does this: the source that it was measured on."""
_PAGES = (
    "{people} people waited {p50:.2f} s for the list of cases (median), or {p95:.2f} s (95th "
    "percentile)."
)
_UPLOADS = (
    "{sent:,} files arrived, {sent a second:.1f} a second. The signed receipt took "
    "{receipt p50:.2f} s (median), or {receipt p99:.2f} s (99th percentile)."
)
_RESULTS = {
    "partnership": _PAGES,
    "board": _PAGES,
    "growth": _PAGES,
    "dashboard": "With {cases:,} cases, it first opened in {seconds, the first time:.2f} s.",
    "cost": "One file took {CPU seconds:.2f} s of CPU.",
    "receipts": _UPLOADS,
    "uploads": _UPLOADS,
    "backlog": "{events:,} events were worked off at {drained a second:,.1f} a second.",
    "soak": "{memory}",
}
"""What the page says of each scenario, in the page's order. The fields name its figures."""


def tabulate(found: dict[str, dict[str, Any]]) -> str:
    """Return a table with one row for each scenario that was played."""
    cells = [("scenario", "result", "failed requests", "lost files", "files kept in", "commit")]
    for name, sentence in _RESULTS.items():
        if name not in found:
            continue
        figures = found[name]
        result = sentence.format_map(figures | {"memory": _describe_memory(figures)})
        failed, lost = str(figures.get("failed", "")), str(figures.get("lost", ""))
        cells.append((f"`{name}`", result, failed, lost, figures[OBJECTS], figures[COMMIT]))
    return format_cells(cells)


def _describe_memory(figures: dict[str, Any]) -> str:
    """Name each process whose memory grew."""
    sentences = []
    for process, fitted in sorted(figures.get("slopes", {}).items()):
        if Slope(**fitted).grows:
            lows = figures["lows"][process]
            first, last = lows[0] / 1e6, lows[-1] / 1e6
            sentences.append(f"`{process}` grew from {first:.1f} MB to {last:.1f} MB.")
    return " ".join([*sentences, "No other process grew."]) if sentences else "No process grew."
