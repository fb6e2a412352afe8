"""What a named-entity model says of a word."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from operator import attrgetter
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


class Likelihood(NamedTuple):
    """A word's range, and the judge's ``score`` for its being a person's or a place's name."""

    start: int
    end: int
    score: float


class Scores:
    """The scores of one text, in order. ``is_known`` says whether the model has a word whole.

    ``likelihoods`` has every word that the judge read, in order.
    """

    def __init__(
        self,
        scores: Sequence[Score],
        is_known: Callable[[str], bool],
        likelihoods: Sequence[Likelihood] = (),
    ) -> None:
        self.all, self.is_known, self.likelihoods = scores, is_known, likelihoods
        self._ends = [one.end for one in scores]

    def find_likelihood(self, start: int, end: int) -> float | None:
        """Return the judge's highest score in a range, or None if it read no word there."""
        first = bisect_right(self.likelihoods, start, key=attrgetter("end"))
        last = bisect_left(self.likelihoods, end, key=attrgetter("start"))
        return max((word.score for word in self.likelihoods[first:last]), default=None)

    def find_best(self, start: int, end: int) -> Score:
        """For each kind, the highest score of a word that touches a range."""
        best = Score(start, end, 0, 0, 0, 0)
        for at in range(bisect_right(self._ends, start), len(self.all)):
            if self.all[at].start >= end:
                break
            best = Score(start, end, *map(max, best[2:], self.all[at][2:]))
        return best


Model = Callable[[str, str], Scores | None]
"""Scores a text of a case, which is given by its reference. None leaves it to the rules alone."""
