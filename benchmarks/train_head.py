"""Fits the head to the whole name model's answers on the model-written cases, and on nothing else.

python -m benchmarks.train_head [--out FILE]

It needs the installed name model and no labels. The cases from ``MEASURED_FROM`` on are left out,
and it prints how well the head agrees with the whole model on them.
"""

import argparse
import json
import sys
from collections.abc import Iterable
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from benchmarks.train_judge import MEASURED_FROM
from benchmarks.uk_cases.gold import Case
from benchmarks.uk_cases.written import written_cases
from services.redaction.detectors.ner.scores import BELIEVED
from services.redaction.ner import published
from services.redaction.ner.head import WEIGHTS
from services.redaction.ner.installed import Installed, find_installed
from services.redaction.ner.judge import LAYER
from services.redaction.ner.program import KINDS, apply_softmax, map_labels_to_kinds, open_session
from services.redaction.ner.scoring import Scorer, _list_first_tokens
from services.redaction.ner.wordpiece import Vocabulary
from shared.settings import load_settings

_PASSES, _BATCH = 6, 256
_FIRST_STEP, _WEIGHT_DECAY = 0.002, 0.05
_MEAN_KEPT, _SQUARE_KEPT, _TINY = 0.9, 0.999, 1e-8  # Adam's usual constants

Floats = NDArray[np.float32]
Passages = dict[tuple[int, ...], list[int]]
"""By a passage's tokens, the place of each word's first token. Lockgate reads no other."""


def list_passages(cases: Iterable[Case], installed: Installed) -> Passages:
    """Return the distinct passages that Lockgate would show the model."""
    scorer = Scorer(Vocabulary(installed.pieces, uncased=installed.model.uncased), lambda _: [])
    passages: Passages = {}
    for case in cases:
        for document in case.documents:
            for words in scorer._list_passages(document.text):  # noqa: SLF001
                tokens = tuple(scorer._list_tokens(words))  # noqa: SLF001
                passages[tokens] = list(_list_first_tokens(words))[: len(words)]
    return passages


def run_whole_model(passages: Passages, installed: Installed) -> tuple[Floats, Floats]:
    """Return each word's state after ``LAYER``, and its chances of each kind and of no name."""
    session = open_session(str(installed.graph), LAYER)
    states, by_label = [], []
    for tokens, first_tokens in passages.items():
        [answer], [state] = session.run(None, {"ids": np.array([tokens], np.int64)})
        states.append(state[first_tokens])
        by_label.append(answer[first_tokens])
    by_kind = np.concatenate(by_label) @ map_labels_to_kinds(installed.labels)
    no_name = np.maximum(1 - by_kind.sum(axis=1), 0)
    return np.concatenate(states), np.column_stack((by_kind, no_name))


def fit(states: Floats, chances: Floats) -> tuple[Floats, Floats]:
    """Return the weights and biases of a softmax regression that gives these chances.

    Newton's method, which fits the judge, is too slow for so many words. This is Adam with weight
    decay, on standardised states in a seeded order, with a step that shrinks to nothing.
    """
    mean, spread = states.mean(axis=0), states.std(axis=0)
    weights = np.zeros((states.shape[1] + 1, chances.shape[1]))
    weights[-1] = np.log(chances.mean(axis=0))  # the last row holds the biases
    mean_gradient, mean_square = np.zeros_like(weights), np.zeros_like(weights)

    shuffler = np.random.default_rng(0)
    order = np.concatenate([shuffler.permutation(len(states)) for _ in range(_PASSES)])
    batches = np.array_split(order, len(order) // _BATCH)
    for number, batch in enumerate(batches, start=1):
        rows = np.column_stack(((states[batch] - mean) / spread, np.ones(len(batch))))
        gradient = rows.T @ (apply_softmax(rows @ weights) - chances[batch]) / len(batch)
        mean_gradient = _MEAN_KEPT * mean_gradient + (1 - _MEAN_KEPT) * gradient
        mean_square = _SQUARE_KEPT * mean_square + (1 - _SQUARE_KEPT) * gradient**2
        direction = mean_gradient / (1 - _MEAN_KEPT**number)
        direction /= np.sqrt(mean_square / (1 - _SQUARE_KEPT**number)) + _TINY
        direction[:-1] += _WEIGHT_DECAY * weights[:-1]
        weights -= _FIRST_STEP * (1 - number / len(batches)) * direction

    unscaled = weights[:-1] / spread[:, None]
    return unscaled, weights[-1] - mean @ unscaled


def print_agreement(by_whole_model: Floats, by_head: Floats) -> None:
    """Print, for each kind of name, how many words each of the two takes for one."""
    print("| Kind | Whole model | Of those, the head too | Only the head |\n|---|--:|--:|--:|")
    for column, kind in enumerate(KINDS):
        whole, head = by_whole_model[:, column] >= BELIEVED, by_head[:, column] >= BELIEVED
        print(f"| {kind} | {whole.sum():,} | {(whole & head).sum():,} | {(head & ~whole).sum()} |")


def main() -> int:
    """Fit the head, write its weights, and compare it with the whole model on other cases."""
    parser = argparse.ArgumentParser(description="Fit the name model's head.")
    parser.add_argument("--out", type=Path, default=WEIGHTS, help="where the weights go")
    options = parser.parse_args()
    installed = find_installed(load_settings().models_dir)
    if installed is None:
        raise SystemExit("The name model is not installed. Run: lockgate models fetch")

    cases = list(written_cases())
    to_measure = list_passages(cases[MEASURED_FROM:], installed)
    to_fit = list_passages(cases[:MEASURED_FROM], installed)
    for tokens in to_measure:
        to_fit.pop(tokens, None)  # some headings stand in both

    states, chances = run_whole_model(to_fit, installed)
    weights, bias = (values.round(5) for values in fit(states, chances))
    head = {
        "model": installed.model.name,
        "weights_sha256": installed.model.files[published.WEIGHTS].sha256,
        "layer": LAYER,
        "bias": bias.tolist(),
        "by_state": weights.T.tolist(),
    }
    options.out.write_text(json.dumps(head) + "\n", encoding="utf-8")
    print(f"{len(states):,} words and signs in {len(to_fit):,} passages: {options.out}")

    states, chances = run_whole_model(to_measure, installed)
    print_agreement(chances, apply_softmax(states @ weights + bias))
    return 0


if __name__ == "__main__":
    sys.exit(main())
