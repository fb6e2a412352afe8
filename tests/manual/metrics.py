"""The rows of docs/metrics.md: each metric's name, type, labels and help text."""

from functools import partial

from tests.manual.markdown import Entries, list_as_code, write_table
from tests.watched import find_metrics

SOURCE = "the metrics' help texts in the source"


def read_parts() -> dict[str, object]:
    """Return what the template can use."""
    rows = {
        metric.name: (f"`{metric.name}`", metric.kind, list_as_code(metric.labels), metric.help)
        for metric in find_metrics()
    }
    return {"table": Entries(rows, partial(write_table, ("Metric", "Type", "Labels", "Meaning")))}
