"""Registered names in a request's letter, and the labels to offer for them.

This advises the writer. An agency may read names, so the check of typed text lets them pass.
"""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from services.intake.domain.register_people import RegisteredPerson
from shared.text.folding import fold_case, fold_case_with_offsets
from shared.text.words import LETTER_WORD

_SHORTEST = 3


@dataclass(frozen=True, slots=True)
class Passage:
    """A piece of the letter; for a name, ``labels`` are those of everybody who has it."""

    text: str
    labels: tuple[str, ...] = ()


def mark_names(letter: str, people: Sequence[RegisteredPerson]) -> list[Passage]:
    """The whole letter, split at names. One word alone counts only with a capital letter."""
    owners: dict[str, set[str]] = defaultdict(set)
    for person in people:
        for word in LETTER_WORD.findall(fold_case(" ".join(person.names))):
            owners[word].add(person.label)
    plain = fold_case_with_offsets(letter)
    runs: list[tuple[int, int, set[str]]] = []
    for found in LETTER_WORD.finditer(plain.text):
        start, labels = found.start(), owners[found[0]]
        joined = runs and re.fullmatch(r"[^\S\n]+|['-]", plain.text[runs[-1][1] : start])
        if joined and labels & runs[-1][2]:
            start, _, before = runs.pop()
            labels = labels & before
        if labels:
            runs.append((start, found.end(), labels))
    passages, at = [], 0
    for first, last, labels in runs:
        start, end = plain.start(first), plain.end(last)
        name = letter[start:end]
        in_label = any(f" {name} " in f" {one.label} " for one in people)
        if len(name) >= _SHORTEST and not in_label and not (name.islower() and name.isalpha()):
            passages += [Passage(letter[at:start]), Passage(name, tuple(sorted(labels)))]
            at = end
    return [*passages, Passage(letter[at:])]


def use_labels(passages: Sequence[Passage]) -> str:
    """The letter with a label for each name that belongs to one person only."""
    return "".join(one.labels[0] if len(one.labels) == 1 else one.text for one in passages)
