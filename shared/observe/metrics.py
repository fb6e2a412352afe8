"""Counters, gauges and durations kept by prometheus-client, with listed label names only.

Label values are names of services, queues, routes, states, codes and event types: never ids of
people or cases. ``make docs`` copies each metric's help text to docs/metrics.md.
"""

import threading
from collections.abc import Callable, Iterable
from typing import Any, cast

from prometheus_client import Counter, Gauge, Histogram, Metric, generate_latest
from prometheus_client.metrics import MetricWrapperBase

LABELS = frozenset(
    {
        "service", "queue", "event_type", "verdict", "reason", "job", "state", "code", "kind",
        "method", "route", "status", "program", "place",
    }
)  # fmt: skip
SECONDS = (0.005, 0.01, 0.05, 0.1, 0.3, 0.5, 1.0, 5.0, 30.0, 120.0)

Record = Callable[[str, str, str, float, dict[str, str]], None]
"""Takes one figure: its kind, name, description, value and labels."""


class Metrics:
    """A registry; a metric is declared by its first use. Safe to use from several threads."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._declared: dict[tuple[str, ...], MetricWrapperBase] = {}
        self._record: Record = self.record

    def count(self, name: str, text: str, amount: float = 1.0, **labels: str) -> None:
        """Add to a counter; its name ends in ``_total``."""
        self._record("counter", name, text, amount, labels)

    def gauge(self, name: str, text: str, value: float, **labels: str) -> None:
        """Set a gauge."""
        self._record("gauge", name, text, value, labels)

    def observe(self, name: str, text: str, seconds: float, **labels: str) -> None:
        """Add a duration to a histogram; its name ends in ``_seconds``."""
        self._record("histogram", name, text, seconds, labels)

    def record(self, kind: str, name: str, text: str, value: float, labels: dict[str, str]) -> None:
        """Keep a figure of this process, or one that another has forwarded."""
        if kind == "counter":
            self._series(Counter, name, text, labels).inc(value)
        elif kind == "gauge":
            self._series(Gauge, name, text, labels).set(value)
        else:
            self._series(Histogram, name, text, labels, buckets=SECONDS).observe(value)

    def forward_to(self, record: Record) -> None:
        """Hand every later figure over instead of keeping it; for a process that serves none."""
        self._record = record

    def render(self) -> str:
        """Everything, in the text format."""
        return generate_latest(self).decode()

    def collect(self) -> Iterable[Metric]:
        """One family for each name, whatever labels it was used with; no ``_created`` series."""
        with self._lock:
            declared = sorted(self._declared.items())
        families: dict[str, Metric] = {}
        for (name, *_), metric in declared:
            for part in metric.collect():
                family = families.setdefault(name, Metric(part.name, part.documentation, part.type))
                family.samples += [s for s in part.samples if s.name != f"{part.name}_created"]
        return families.values()

    def _series[Kind: MetricWrapperBase](
        self, kind: type[Kind], name: str, text: str, labels: dict[str, str], **options: Any
    ) -> Kind:
        unknown = labels.keys() - LABELS
        if unknown:
            raise ValueError(f"label names not listed: {sorted(unknown)}")
        key = (name, *sorted(labels))
        with self._lock:
            if key not in self._declared:
                self._declared[key] = kind(name, text, key[1:], registry=None, **options)
            metric = cast(Kind, self._declared[key])
        return metric.labels(**labels) if labels else metric


METRICS = Metrics()
"""The process's registry."""
