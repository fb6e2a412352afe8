"""Ranks a case's sentences by how likely each retells a passage: BM25 over stems. No I/O here.

Files are added one at a time, so only the counts and the best sentences so far need to be kept.
"""

import math
from collections import Counter
from collections.abc import Iterable, Sequence
from functools import cache
from heapq import nlargest
from itertools import chain
from typing import NamedTuple

from services.redaction.domain.ranges import Covered
from services.redaction.domain.withholding.secret_records import Wording
from services.redaction.engine.withholding.secret_matching import list_stems
from shared.text.sentences import split_sentences

_K1, _B = 1.2, 0.75
_KEPT = 40  # more than are shown: later files change the weights, and earlier ones are withdrawn
_FEW_STEMS = 3  # of a longer passage, one shared word is chance

Stemmed = Sequence[tuple[int, int, Counter[str]]]
"""The range and the stems of each sentence of a text."""


class Sentence(NamedTuple):
    """``uses`` are, for each stem of the passage that it has, that stem's number and count."""

    item: str
    start: int
    end: int
    length: int
    uses: Sequence[tuple[int, int]]


def stem_sentences(text: str) -> Stemmed:
    """Those that have any content."""
    stem = cache(list_stems)
    every = (
        (start, end, Counter(chain.from_iterable(map(stem, text[start:end].split()))))
        for start, end in split_sentences(text)
    )
    return [one for one in every if one[2]]


def may_retell(wording: Wording, text: str) -> bool:
    """Return whether a text has a sentence that shares enough with a passage to be ranked."""
    ranking = Ranking(wording)
    ranking.add_file("", stem_sentences(text), Covered(()))
    return bool(ranking.best)


class Ranking:
    """``counts`` are all sentences, all their stems, and for each stem the sentences with it."""

    def __init__(
        self, wording: Wording, counts: Sequence[int] = (), best: Iterable[Sentence] = ()
    ) -> None:
        stems = set(list_stems(wording.text)).difference(*map(list_stems, wording.names))
        self._numbers = {stem: at for at, stem in enumerate(sorted(stems), 2)}
        # An earlier release's fold may have made fewer stems of the same passage.
        self.counts = [*counts, *[0] * (len(stems) + 2 - len(counts))]
        self.best = list(best)

    def add_file(self, item: str, sentences: Stemmed, copies: Covered) -> None:
        """Count a file, and rank its sentences, but for ``copies`` of the passage."""
        least = 1 + (len(self._numbers) > _FEW_STEMS)
        for start, end, stems in sentences:
            uses = sorted(
                (self._numbers[one], stems[one]) for one in stems.keys() & self._numbers.keys()
            )
            self.counts[0] += 1
            self.counts[1] += stems.total()
            for number, _ in uses:
                self.counts[number] += 1
            if len(uses) >= least and not copies.touches(start, end):
                self.best.append(Sentence(item, start, end, stems.total(), uses))
        self.best = nlargest(_KEPT, self.best, key=self._score)

    def _score(self, one: Sentence) -> float:
        sentences, stems = self.counts[:2]
        damping = _K1 * (1 - _B + _B * one.length * sentences / stems)
        return sum(
            math.log((sentences + 1) / (self.counts[number] + 0.5)) * many / (many + damping)
            for number, many in one.uses
        )
