"""What a named-entity model says of a word."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Sequence
from typing import NamedTuple

LEAST = 0.01
"""A word that is less likely to be any name has no score."""
DOUBTED, BELIEVED = 0.1, 0.5
MOST = 0.85
"""The highest confidence that the model gives a proposal."""


class Score(NamedTuple):
    """A word's range, and how likely it is to be in the name of each kind of thing."""

    start: int
    end: int
    person: float
    place: float
    body: float
    other: float

    @property
    def named(self) -> float:
        """How likely it is to be a person's, a place's or a body's name."""
        return self.person + self.place + self.body


class Scores:
    """The scores of one text, in order. ``is_known`` says whether the model has a word whole."""

    def __init__(self, scores: Sequence[Score], is_known: Callable[[str], bool]) -> None:
        self.all, self.is_known = scores, is_known
        self._ends = [one.end for one in scores]

    def find_best(self, start: int, end: int) -> Score:
        """For each kind, the highest score of a word that touches a range."""
        best = Score(start, end, 0, 0, 0, 0)
        for at in range(bisect_right(self._ends, start), len(self.all)):
            if self.all[at].start >= end:
                break
            best = Score(start, end, *map(max, best[2:], self.all[at][2:]))
        return best


Model = Callable[[str, str], Scores]
"""Scores a text of a case, which is given by its reference."""
