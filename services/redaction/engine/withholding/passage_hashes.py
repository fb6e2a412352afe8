"""Turns a passage into keyed hashes, and finds them in a text. This module does no I/O.

A passage is cut into blocks of four to seven words, and each block is hashed. The blocks do not
overlap. If they did, somebody with the key who knew three words could guess the next one, and so
read the whole passage word by word.
"""

import hashlib
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby, pairwise

from services.redaction.domain.withholding.secret_records import (
    HashedBlock,
    PassageHashes,
    SecretKind,
    Wording,
)
from shared.text.folding import fold_letters
from shared.text.sentences import split_sentences
from shared.text.words import WORD

_BLOCK = 4  # words
_LEAST_LETTERS = 16  # of what is left of a sentence without its names
_GAP = 12  # words between two blocks of one copy: room for a label and a changed block
_BLOCKS_TO_VERIFY = {SecretKind.PASSAGE: 3, SecretKind.FILE: 6}

_Words = Sequence[str]


def hash_passage(wording: Wording, key: bytes, *, is_short: bool, is_common: bool) -> PassageHashes:
    """Return the hashes of a passage. One that ``is_short`` is a single block."""
    blocks: list[_Words] = []
    if is_short:
        blocks.append(_fold_words(wording.text))
    else:
        names = set(_fold_words(" ".join(wording.names)))
        for sentence in _list_sentences(wording.text):
            for stretch in _leave_out_names(sentence, names):
                blocks += _cut_into_blocks(stretch)
    return PassageHashes(
        key=key,
        blocks=tuple(_hash_block(key, block) for block in blocks if block),
        informants=tuple(_hash_block(key, _fold_words(name)) for name in wording.strangers),
        is_short=is_short,
        is_common=is_common,
    )


def list_runs_to_verify(kind: SecretKind, hashes: PassageHashes) -> list[str]:
    """Return, in the verifier's form, each run of blocks that gives a passage away.

    The verifier can only stop a copy, so it gets nothing that may occur by chance.
    """
    if hashes.is_common or not hashes.blocks:
        return []
    blocks = [f"{block.words}:{block.digest}" for block in hashes.blocks]
    length = min(_BLOCKS_TO_VERIFY[kind], len(blocks))
    return [
        " ".join([hashes.key.hex(), *blocks[first : first + length]])
        for first in range(len(blocks) - length + 1)
    ]


def _fold_words(text: str) -> list[str]:
    return [fold_letters(word) for word in WORD.findall(text)]


def _hash_block(key: bytes, words: _Words) -> HashedBlock:
    return HashedBlock(_digest(key, words), words=len(words), letters=sum(map(len, words)))


def _digest(key: bytes, words: _Words) -> str:
    return hashlib.blake2b(" ".join(words).encode(), key=key, digest_size=8).hexdigest()


def _list_sentences(text: str) -> list[list[str]]:
    """Return the words of each sentence. One that is shorter than a block joins its neighbour."""
    sentences: list[list[str]] = []
    for start, end in split_sentences(text):
        words = _fold_words(text[start:end])
        if sentences and min(len(sentences[-1]), len(words)) < _BLOCK:
            sentences[-1] += words
        else:
            sentences.append(words)
    return sentences


def _leave_out_names(sentence: _Words, names: Collection[str]) -> list[_Words]:
    """Return the stretches between a sentence's names, since a report has labels in their place.

    If too little would be left, as of "Edith saw Owen hit Tilly", return the sentence as it is.
    """
    stretches: list[_Words] = []
    for is_name, group in groupby(sentence, key=lambda word: word in names):
        words = list(group)
        if not is_name and len(words) >= _BLOCK:
            stretches.append(words)
    kept = [word for stretch in stretches for word in stretch]
    other_than_names = [word for word in sentence if word not in names]
    if len("".join(kept)) < _LEAST_LETTERS or 2 * len(kept) < len(other_than_names):
        return [sentence]
    return stretches


def _cut_into_blocks(words: _Words) -> list[_Words]:
    count = max(1, len(words) // _BLOCK)
    edges = [number * len(words) // count for number in range(count + 1)]
    return [words[start:end] for start, end in pairwise(edges)]


@dataclass(slots=True)
class Repeat:
    """A range of a text in which some ``blocks`` of a passage lie close together."""

    start: int
    end: int
    blocks: set[HashedBlock] = field(default_factory=set)


class HashedText:
    """A text whose runs of words are hashed once, however many passages are sought in it."""

    def __init__(self, text: str) -> None:
        self._spans = [word.span() for word in WORD.finditer(text)]
        self._words = _fold_words(text)
        self._indexes: dict[tuple[bytes, int], dict[str, list[int]]] = {}

    def find_block(self, key: bytes, block: HashedBlock) -> Iterator[tuple[int, int]]:
        """Yield each range of the text that has the words of a block."""
        for first in self._find_first_words(key, block):
            yield self._locate(first, block)

    def find_repeats(self, hashes: PassageHashes) -> list[Repeat]:
        """Return the ranges that have blocks of a passage, in the order of the text."""
        found = [
            (first, block)
            for block in set(hashes.blocks)
            for first in self._find_first_words(hashes.key, block)
        ]
        repeats: list[Repeat] = []
        next_word = 0
        for first, block in sorted(found):
            start, end = self._locate(first, block)
            if not repeats or first - next_word > _GAP:
                repeats.append(Repeat(start, end))
            repeats[-1].end = max(repeats[-1].end, end)
            repeats[-1].blocks.add(block)
            next_word = max(next_word, first + block.words)
        return repeats

    def list_digests(self, key: bytes, words: int) -> Collection[str]:
        """Return the hash of every run of so many words."""
        return self._index_runs(key, words).keys()

    def _locate(self, first: int, block: HashedBlock) -> tuple[int, int]:
        start, _ = self._spans[first]
        _, end = self._spans[first + block.words - 1]
        return start, end

    def _find_first_words(self, key: bytes, block: HashedBlock) -> list[int]:
        """Return the number of the first word of each run of words that has the block's hash."""
        return self._index_runs(key, block.words).get(block.digest, [])

    def _index_runs(self, key: bytes, words: int) -> dict[str, list[int]]:
        if (key, words) not in self._indexes:
            index = defaultdict(list)
            for first in range(len(self._words) - words + 1):
                index[_digest(key, self._words[first : first + words])].append(first)
            self._indexes[key, words] = index
        return self._indexes[key, words]
