"""Finds sentences again, word for word, by their keyed hashes. This module does no I/O.

Case, accents, punctuation and line breaks make no difference. Any other change does.
"""

from __future__ import annotations

import hashlib
import struct
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from shared.text.folding import fold_case
from shared.text.sentences import split_sentences
from shared.text.words import WORD

Range = tuple[int, int]

_FEWEST_WORDS = 4  # fewer stand elsewhere by chance
_FEWEST_CHARACTERS = 20
_HASH_BYTES = 8
_ENTRY = struct.Struct(f"!{_HASH_BYTES}sI{_HASH_BYTES}s")
"""The hash of a sentence's first words, the number of its words, and the hash of them all."""


class Repeat(NamedTuple):
    """A range of a text that repeats a sentence of the document ``source``."""

    start: int
    end: int
    source: str


def _hash_words(words: Sequence[str], salt: bytes) -> bytes:
    sentence = " ".join(words).encode()
    return hashlib.blake2b(sentence, key=salt, digest_size=_HASH_BYTES, person=b"left-out").digest()


def hash_sentences(text: str, ranges: Iterable[Range], salt: bytes) -> set[bytes]:
    """Return an entry for each sentence in these ranges that is long enough to be known again."""
    entries = set()
    for place in ranges:
        for start, end in split_sentences(text, *place):
            words = [fold_case(word) for word in WORD.findall(text, start, end)]
            if len(words) >= _FEWEST_WORDS and end - start >= _FEWEST_CHARACTERS:
                opening = _hash_words(words[:_FEWEST_WORDS], salt)
                entries.add(_ENTRY.pack(opening, len(words), _hash_words(words, salt)))
    return entries


class SentenceIndex:
    """The entries of ``hash_sentences``, joined end to end for each document."""

    def __init__(self, entries: Mapping[str, bytes], salt: bytes) -> None:
        self._salt = salt
        self._by_opening: dict[bytes, list[tuple[int, bytes, str]]] = defaultdict(list)
        for document, joined in sorted(entries.items()):
            for opening, length, whole in _ENTRY.iter_unpack(joined):
                self._by_opening[opening].append((length, whole, document))

    def find_repeats(self, text: str, start: int = 0, end: int | None = None) -> Iterator[Repeat]:
        """Yield each place that has one of the sentences, also inside a longer one."""
        if not self._by_opening:
            return
        found = list(WORD.finditer(text, start, len(text) if end is None else end))
        words = [fold_case(word[0]) for word in found]
        for first in range(len(words) - _FEWEST_WORDS + 1):
            opening = _hash_words(words[first : first + _FEWEST_WORDS], self._salt)
            for length, whole, document in self._by_opening.get(opening, ()):
                if _hash_words(words[first : first + length], self._salt) == whole:
                    yield Repeat(found[first].start(), found[first + length - 1].end(), document)
                    break
