"""The head: a softmax regression that stands in for the name model's last four layers.

It reads the layer that the judge reads, and was fitted to give the whole model's answers.
``python -m benchmarks.train_head`` makes its weights.
"""

from dataclasses import dataclass
from pathlib import Path

from services.redaction.ner.installed import Installed
from services.redaction.ner.weights import read_weights

WEIGHTS = Path(__file__).with_name("head.json")


@dataclass(frozen=True, slots=True)
class Head:
    """The weights for the state after a ``layer``: for each kind of name, and last for no name."""

    sha256: str
    layer: int
    by_state: list[list[float]]
    bias: list[float]


def load_head(installed: Installed) -> Head | None:
    """Return the head, or None if it was fitted to another model than the installed one."""
    found = read_weights(WEIGHTS, installed)
    if found is None:
        return None
    sha256, weights = found
    return Head(sha256, weights["layer"], weights["by_state"], weights["bias"])
