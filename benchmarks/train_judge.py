"""Trains the judge on the model-written cases, and on nothing else.

python -m benchmarks.train_judge [--out FILE]

It needs the installed name model, and about three minutes. The cases from ``MEASURED_FROM`` on are
left out, for ``benchmarks.measure_judge``.
"""

import argparse
import json
import random
import re
import sys
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from benchmarks.uk_cases.gold import Document, Group
from benchmarks.uk_cases.written import written_cases
from services.redaction.detectors.ner.words import (
    is_everyday,
    is_function_word,
    is_listed_name,
    is_role,
    is_shouted,
)
from services.redaction.ner import published
from services.redaction.ner.installed import find_installed
from services.redaction.ner.judge import LAYER, WEIGHTS, describe_shape
from services.redaction.ner.program import open_session
from services.redaction.ner.scoring import Scorer
from services.redaction.ner.wordpiece import Vocabulary
from shared.settings import load_settings
from shared.text.date_names import MONTHS

MEASURED_FROM = 540
_PASSAGES = 3000
_L2 = 300
_STEPS = 8  # of Newton's method, which has converged by then
_SHORT_PASSAGE = 8  # words, as in a heading or a field
_PLAIN_WORDS_KEPT = 0.25
_CONTACT_OR_NUMBER = re.compile(r"[@/]|\d{3}|www")
_LETTERS = re.compile(r"[A-Z]{1,3}")

Floats = NDArray[np.float64]


class _Passage(NamedTuple):
    """Words as the scorer gives them to the model: each with its range and its tokens."""

    document: Document
    words: list[tuple[int, int, tuple[int, ...]]]


def choose_passages(scorer: Scorer, chance: random.Random) -> Iterator[_Passage]:
    """Yield, in a seeded order, the passages that bring capitalised words not seen so far."""
    passages = [
        _Passage(document, words)
        for case in islice(written_cases(), MEASURED_FROM)
        for document in case.documents
        for words in scorer._list_passages(document.text)  # noqa: SLF001
    ]
    chance.shuffle(passages)
    seen: set[str] = set()
    for passage in passages:
        written = (passage.document.text[start:end] for start, end, _ in passage.words)
        capitalised = {word for word in written if word[0].isupper() and len(word) > 1}
        wanted = 1 if len(passage.words) < _SHORT_PASSAGE else 2
        if len(capitalised - seen) >= wanted:
            seen |= capitalised
            yield passage


def label_word(document: Document, start: int, end: int) -> bool | None:
    """Return whether a word is a name by its document's marks, or None if it teaches nothing."""
    word = document.text[start:end]
    folded = word.lower()
    if len(word) == 1 or not word[0].isalpha() or is_function_word(folded):
        return None
    if is_shouted(document.text, start, end):
        return None  # the judge is never asked about text in capitals
    mark = next((mark for mark in document.marks if mark.start <= start < mark.end), None)
    if mark is None or mark.group is Group.KEEP:
        return False
    marked = document.text[mark.start : mark.end]
    if mark.group is Group.QUASI:
        # Among dates, ages and events, only a place has a capital and is no everyday word.
        is_place = word.istitle() and not is_everyday(folded) and not re.search(r"\d", marked)
        return True if is_place else None
    is_no_part = _CONTACT_OR_NUMBER.search(marked) or is_role(folded) or word in MONTHS
    # "Primary" and "Road" name nothing themselves, and initials are the rules' business.
    is_generic = " " in marked and is_everyday(folded)
    is_no_name = (is_generic or _LETTERS.fullmatch(word)) and not is_listed_name(folded)
    return None if is_no_part or is_no_name else True


def fit(features: Floats, labels: Floats) -> tuple[Floats, float]:
    """Return the weights and bias of a logistic regression, penalised on standardised features."""
    mean, spread = features.mean(axis=0), features.std(axis=0) + 1e-6
    rows = np.column_stack(((features - mean) / spread, np.ones(len(features))))
    penalty = np.append(np.full(features.shape[1], _L2), 0.0)
    weights = np.zeros(rows.shape[1])
    for _ in range(_STEPS):
        chances = 1 / (1 + np.exp(-rows @ weights))
        gradient = rows.T @ (chances - labels) + penalty * weights
        weighted = rows * np.sqrt(chances * (1 - chances))[:, None]
        weights -= np.linalg.solve(weighted.T @ weighted + np.diag(penalty), gradient)
    unscaled = weights[:-1] / spread
    return unscaled, float(weights[-1] - unscaled @ mean)


def main() -> int:
    """Train the judge, and write its weights."""
    parser = argparse.ArgumentParser(description="Train the judge of weak guesses.")
    parser.add_argument("--out", type=Path, default=WEIGHTS, help="where the weights go")
    options = parser.parse_args()
    installed = find_installed(load_settings().models_dir)
    if installed is None:
        raise SystemExit("The name model is not installed. Run: lockgate models fetch")
    session = open_session(str(installed.graph), LAYER)
    scorer = Scorer(Vocabulary(installed.pieces, uncased=installed.model.uncased), lambda _: [])

    chance = random.Random(0)
    states, shapes, labels = [], [], []
    for document, words in islice(choose_passages(scorer, chance), _PASSAGES):
        tokens = scorer._list_tokens(words)  # noqa: SLF001
        by_token = session.run(None, {"ids": np.array([tokens], np.int64)})[1][0]
        last = 1
        for start, end, pieces in words:
            first, last = last, last + len(pieces)
            label = label_word(document, start, end)
            if label is None:
                continue
            shape = describe_shape(document.text, start, end)
            is_plain = shape["small"] and shape["everyday"] and not label
            if is_plain and chance.random() > _PLAIN_WORDS_KEPT:
                continue
            states.append(by_token[first:last].mean(axis=0))
            shapes.append(shape)
            labels.append(label)

    facts = [list(shape.values()) for shape in shapes]
    weights, bias = fit(np.column_stack((states, facts)).astype(float), np.array(labels, float))
    rounded = [round(weight, 5) for weight in weights.tolist()]
    width = len(states[0])
    judge = {
        "model": installed.model.name,
        "weights_sha256": installed.model.files[published.WEIGHTS].sha256,
        "bias": round(bias, 5),
        "by_shape": dict(zip(shapes[0], rounded[width:], strict=True)),
        "by_state": rounded[:width],
    }
    options.out.write_text(json.dumps(judge) + "\n", encoding="utf-8")
    print(f"{len(labels):,} words, of which {sum(labels):,} are names: {options.out}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
