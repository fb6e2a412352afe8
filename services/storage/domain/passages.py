"""Finding a marked passage on a page, by words that were selected or by their digest."""

import hashlib
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import accumulate, groupby

from services.storage.domain.search import Query
from shared.text.folding import fold_case

MOST_WORDS = 300
MARKED = "reader-marked"
"""The class that a marked passage has on a page; what a search found has none."""


def _squeeze(text: str) -> str:
    """A browser's selection breaks lines and cells in its own way, so spaces do not count."""
    return "".join(fold_case(text).split())


def _find_starts(text: str, sought: str) -> Iterator[int]:
    at = text.find(sought) if sought else -1
    while at >= 0:
        yield at
        at = text.find(sought, at + 1)


def find_selection(words: Sequence[str], selected: str, near: int = 0) -> range:
    """The whole words that a selection touches; empty if it is not among them.

    Of several places it is the one nearest to ``near`` letters from the start.
    """
    squeezed, sought = [_squeeze(one) for one in words], _squeeze(selected)
    starts = _find_starts("".join(squeezed), sought)
    start = min(starts, key=lambda at: abs(at - near), default=None)
    if start is None:
        return range(0)
    ends = list(accumulate(map(len, squeezed)))
    return range(bisect_right(ends, start), bisect_right(ends, start + len(sought) - 1) + 1)


def digest_words(words: Sequence[str]) -> str:
    """What is kept of a passage in place of its words."""
    return hashlib.sha256(" ".join(words).encode(errors="replace")).hexdigest()


def find_digest(words: Sequence[str], digest: str, length: int, near: int) -> range:
    """The ``length`` words with this digest that begin nearest to word ``near``; else empty."""
    for first in sorted(range(len(words) - length + 1), key=lambda at: abs(at - near)):
        if digest_words(words[first : first + length]) == digest:
            return range(first, first + length)
    return range(0)


@dataclass(slots=True)
class Highlighter:
    """Cuts a page's cells where a search or a marked passage begins and ends.

    It counts words, so it must be given every cell that has any, once and in the page's order.
    """

    query: Query
    passages: Sequence[range]
    _words_seen: int = field(default=0, init=False)

    def marked(self, text: str) -> list[tuple[str, bool | str]]:
        """As ``Query.marked``, with ``MARKED`` for the rest of a passage."""
        kinds: list[bool | str] = [False] * len(text)
        end, inside = 0, False
        for word in text.split():
            start = text.index(word, end)
            was_inside, inside = inside, any(self._words_seen in one for one in self.passages)
            first, end = end if was_inside else start, start + len(word)
            if inside:
                kinds[first:end] = [MARKED] * (end - first)
            self._words_seen += 1
        for start, end in self.query.spans(text):
            kinds[start:end] = [True] * (end - start)
        runs = groupby(zip(text, kinds, strict=False), key=lambda one: one[1])
        return [("".join(letter for letter, _ in run), kind) for kind, run in runs]
