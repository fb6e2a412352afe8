"""Finds sentences again, word for word, by their keyed hashes. This module does no I/O.

Case, accents, punctuation and line breaks make no difference. Any other change does, except that a
sentence can also be hashed and sought with labels in place of its names.
"""

import hashlib
import struct
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from services.redaction.domain.spans import Replacement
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
    """A range of a text that repeats a sentence of ``source``."""

    start: int
    end: int
    source: str


class _Word(NamedTuple):
    """A word as it is compared. Each word of a label has the place of the whole name."""

    start: int
    end: int
    folded: str


def _list_words(text: str, start: int, end: int, labels: Sequence[Replacement] = ()) -> list[_Word]:
    """Return the words of a range, with ``labels``, which are in order, for what they replace."""
    words: list[_Word] = []

    def add_as_written(first: int, last: int) -> None:
        for word in WORD.finditer(text, first, last):
            words.append(_Word(word.start(), word.end(), fold_case(word[0])))

    position = start
    for label in labels[bisect_left(labels, start, key=lambda found: found.start) :]:
        if label.end > end:
            break
        if label.start < position:
            continue
        add_as_written(position, label.start)
        words += [_Word(label.start, label.end, fold_case(w)) for w in WORD.findall(label.text)]
        position = label.end
    add_as_written(position, end)
    return words


def _hash_words(words: Sequence[str], salt: bytes) -> bytes:
    sentence = " ".join(words).encode()
    return hashlib.blake2b(sentence, key=salt, digest_size=_HASH_BYTES, person=b"left-out").digest()


def _make_entry(words: Sequence[_Word], salt: bytes) -> bytes:
    folded = [word.folded for word in words]
    opening = _hash_words(folded[:_FEWEST_WORDS], salt)
    return _ENTRY.pack(opening, len(folded), _hash_words(folded, salt))


class HashedSentence(NamedTuple):
    """The entries of one sentence. They are equal if it has no name."""

    as_written: bytes
    labelled: bytes


def hash_both_ways(
    text: str, ranges: Iterable[Range], salt: bytes, labels: Sequence[Replacement]
) -> set[HashedSentence]:
    """Return the entries of each sentence in these ranges that is long enough to be known again."""
    sentences = set()
    for place in ranges:
        for start, end in split_sentences(text, *place):
            words = _list_words(text, start, end)
            if len(words) < _FEWEST_WORDS or end - start < _FEWEST_CHARACTERS:
                continue
            labelled = _list_words(text, start, end, labels)
            if len(labelled) < _FEWEST_WORDS:
                labelled = words
            sentences.add(HashedSentence(_make_entry(words, salt), _make_entry(labelled, salt)))
    return sentences


def hash_openings(text: str, salt: bytes) -> bytes:
    """Return the hash of every run of words with which a repeat in a text could begin."""
    folded = [word.folded for word in _list_words(text, 0, len(text))]
    runs = (folded[first : first + _FEWEST_WORDS] for first in range(len(folded)))
    return b"".join(_hash_words(run, salt) for run in runs)


def split_entries(joined: bytes) -> set[bytes]:
    """Return the entries that were joined end to end."""
    return {joined[start : start + _ENTRY.size] for start in range(0, len(joined), _ENTRY.size)}


class SentenceIndex:
    """Entries of sentences, joined end to end for each source, such as a document."""

    def __init__(self, entries: Mapping[str, bytes], salt: bytes) -> None:
        self._salt = salt
        self._by_opening: dict[bytes, list[tuple[int, bytes, str]]] = defaultdict(list)
        for source, joined in sorted(entries.items()):
            for opening, length, whole in _ENTRY.iter_unpack(joined):
                self._by_opening[opening].append((length, whole, source))

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to find."""
        return not self._by_opening

    def may_be_in(self, openings: bytes) -> bool:
        """Return whether the text with these ``hash_openings`` may repeat one of the sentences."""
        return any(opening in openings for opening in self._by_opening)

    def find_repeats(self, text: str, start: int = 0, end: int | None = None) -> Iterator[Repeat]:
        """Yield each place that has one of the sentences, also inside a longer one."""
        if self.is_empty:
            return
        last_start = None
        for repeat in self._search(_list_words(text, start, len(text) if end is None else end)):
            if repeat.start != last_start:
                yield repeat
            last_start = repeat.start

    def list_every_repeat(self, text: str, labels: Sequence[Replacement]) -> list[Repeat]:
        """Return such places once for each source, whether the text has the names or ``labels``."""
        repeats = list(self._search(_list_words(text, 0, len(text))))
        if labels:
            repeats += self._search(_list_words(text, 0, len(text), labels))
        # A label may cover more than the words that were found, such as a name's title.
        by_end: dict[tuple[int, str], Repeat] = {}
        for repeat in repeats:
            by_end.setdefault((repeat.end, repeat.source), repeat)
        return list(by_end.values())

    def _search(self, words: Sequence[_Word]) -> Iterator[Repeat]:
        folded = [word.folded for word in words]
        for first in range(len(words) - _FEWEST_WORDS + 1):
            opening = _hash_words(folded[first : first + _FEWEST_WORDS], self._salt)
            for length, whole, source in self._by_opening.get(opening, ()):
                if _hash_words(folded[first : first + length], self._salt) == whole:
                    yield Repeat(words[first].start, words[first + length - 1].end, source)
