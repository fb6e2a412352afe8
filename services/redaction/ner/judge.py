"""The judge: a logistic regression that says whether a word is a person's or a place's name.

It reads what the name model has worked out in one of its layers, so it costs no second pass, and
adds a few facts of the word's shape, which an uncased model cannot see.
``python -m benchmarks.train_judge`` makes its weights.
"""

import math
from dataclasses import dataclass
from pathlib import Path

from services.redaction.detectors.ner.words import is_acronym, is_everyday, is_listed_name, is_town
from services.redaction.detectors.scoring.context import before, opens_sentence
from services.redaction.ner.installed import Installed
from services.redaction.ner.weights import read_weights
from shared.text.folding import fold_word

WEIGHTS = Path(__file__).with_name("judge.json")
LAYER = 8


@dataclass(frozen=True, slots=True)
class Judge:
    """The weights. ``by_state`` are for the layer's output, and ``by_shape`` for the shape."""

    sha256: str
    by_state: list[float]
    by_shape: dict[str, float]
    bias: float

    def score(self, log_odds: float, text: str, start: int, end: int) -> float:
        """Return the chance that a word is a name, given the ``log_odds`` from its tokens."""
        shape = describe_shape(text, start, end)
        log_odds += sum(weight for fact, weight in self.by_shape.items() if shape[fact])
        return (1 + math.tanh(log_odds / 2)) / 2  # the logistic function, which cannot overflow


def load_judge(installed: Installed) -> Judge | None:
    """Return the judge, or None if it was trained on another model than the installed one."""
    found = read_weights(WEIGHTS, installed)
    if found is None:
        return None
    sha256, weights = found
    return Judge(sha256, weights["by_state"], weights["by_shape"], weights["bias"])


def describe_shape(text: str, start: int, end: int) -> dict[str, bool]:
    """Return what the judge is told of a word beside the model's reading of it."""
    word = text[start:end]
    folded = fold_word(word)
    is_known_name = is_listed_name(folded)
    has_one_case = word.istitle() or word.isupper() or word.islower()
    is_first_word = word.istitle() and opens_sentence(*before(text, start))
    is_person_or_town = is_known_name or is_town(folded)
    is_only_an_acronym = is_acronym(text, start, end) and not is_known_name
    return {
        "capitalised": word.istitle(),
        "capitals": word.isupper(),
        "small": word.islower(),
        "mixed": not has_one_case,
        "opens a sentence": is_first_word,
        "everyday": is_everyday(folded),
        "known name": is_person_or_town,
        "acronym": is_only_an_acronym,
    }
