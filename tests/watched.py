"""What is watched: the figures that the code sets, and what alerts and dashboards ask for."""

import ast
import json
import re
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

PROJECT = Path(__file__).resolve().parents[1]
HERE = PROJECT / "deploy" / "observability"
FOREIGN = {
    "up",
    "rabbitmq_alarms_free_disk_space_watermark",
    "rabbitmq_alarms_memory_used_watermark",
}
"""Figures of Prometheus itself and of the broker."""
_WORDS = {
    "abs", "and", "by", "count", "histogram_quantile", "increase", "max", "min", "on", "or", "rate",
    "sum", "timestamp", "unless", "vector", "without",
}  # fmt: skip


class Declared(NamedTuple):
    """A metric as the code declares it."""

    name: str
    kind: str
    labels: tuple[str, ...]
    help: str


@cache
def find_metrics() -> tuple[Declared, ...]:
    """Return every metric. Each is declared by the call that sets it, so this reads the source."""
    found = []
    for path in [*PROJECT.glob("services/**/*.py"), *PROJECT.glob("shared/**/*.py")]:
        source = path.read_text(encoding="utf-8")
        if "metrics" not in source.lower():
            continue
        for node in ast.walk(ast.parse(source)):
            if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Attribute):
                continue
            if node.func.attr in KINDS and "metrics" in ast.unparse(node.func.value).lower():
                name, help_text = map(ast.literal_eval, node.args[:2])
                keywords = [keyword.arg for keyword in node.keywords if keyword.arg]
                labels = tuple(keyword for keyword in keywords if keyword != "amount")
                found.append(Declared(name, KINDS[node.func.attr], labels, help_text))
    return tuple(found)


@cache
def registry() -> dict[str, tuple[str, frozenset[str]]]:
    """Every figure that the code sets: its kind and its labels."""
    return {metric.name: (metric.kind, frozenset(metric.labels)) for metric in find_metrics()}


KINDS = {"count": "counter", "gauge": "gauge", "observe": "histogram"}


def rules() -> list[dict[str, Any]]:
    """Every alert."""
    groups = yaml.safe_load((HERE / "prometheus" / "alerts.yml").read_text())["groups"]
    return [rule for group in groups for rule in group["rules"]]


def panels() -> list[tuple[str, dict[str, Any]]]:
    """Every panel of every dashboard, by dashboard."""
    boards = sorted((HERE / "grafana" / "dashboards").glob("*.json"))
    return [
        (board.stem, panel) for board in boards for panel in json.loads(board.read_text())["panels"]
    ]


def expressions() -> list[str]:
    """Everything that is asked of Prometheus."""
    shown = [target["expr"] for _, panel in panels() for target in panel["targets"]]
    return [*(rule["expr"] for rule in rules()), *shown]


def figure_of(word: str) -> str:
    """The figure that a word of an expression names."""
    return re.sub(r"_(bucket|sum|count)$", "", word) if word not in registry() else word


def named(expression: str) -> set[str]:
    """The figures that an expression asks for."""
    bare = re.sub(r'"[^"]*"|\[[^\]]*\]|\{[^}]*\}|\b(?:by|on|without) \([^)]*\)', " ", expression)
    return {figure_of(word) for word in re.findall(r"(?<![\w.])[a-zA-Z_]\w*", bare)} - _WORDS
