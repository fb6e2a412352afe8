"""Finds what was left out for a relative again, by keyed hashes. This module does no I/O.

A sentence is found word for word. Case, accents, punctuation and line breaks make no difference,
and it can also be hashed and sought with labels in place of its names. A passage that was taken
back is also sought as a secret is, so wording that another text shares with it is found too.
"""

import hashlib
import hmac
import struct
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.secret_records import HashedBlock, PassageHashes, Wording
from services.redaction.engine.withholding.secret_matching import (
    FoldedText,
    find_quotations,
    hash_wording,
)
from shared.text.folding import fold_case
from shared.text.sentences import split_sentences
from shared.text.words import WORD

Range = tuple[int, int]

FEWEST_IN_PASSAGE = 3
"""Words from which on a whole passage is matched. A shorter one is at most pointed out."""
_FEWEST_WORDS = 4  # of a sentence within a passage: fewer stand elsewhere by chance
_FEWEST_CHARACTERS = 20
_HASH_BYTES = 8
_ENTRY = struct.Struct(f"!{_HASH_BYTES}sI{_HASH_BYTES}s")
"""The hash of a sentence's first words, the number of its words, and the hash of them all."""


class Repeat(NamedTuple):
    """A range of a text that repeats a whole sentence of ``source``, or some of its wording."""

    start: int
    end: int
    source: str
    is_whole: bool = True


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
    text: str,
    passages: Iterable[Range],
    salt: bytes,
    labels: Sequence[Replacement],
    *,
    is_taken_back: bool = False,
) -> set[HashedSentence]:
    """Return the entries of each sentence of these passages that is long enough to be known again.

    A passage without such a sentence is hashed whole, if it says something or ``is_taken_back``.
    """
    names = Covered((label.start, label.end) for label in labels)
    sentences = set()
    for passage in passages:
        places = [place for place in split_sentences(text, *passage) if _is_long(text, *place)]
        if not places and (is_taken_back or _says_something(text, *passage, names)):
            places = [passage]
        for start, end in places:
            words = _list_words(text, start, end)
            labelled = _list_words(text, start, end, labels)
            says_something = _says_something(text, start, end, names)
            fewest = FEWEST_IN_PASSAGE if says_something else _FEWEST_WORDS
            if len(labelled) < fewest:
                labelled = words
            if words:
                sentences.add(HashedSentence(_make_entry(words, salt), _make_entry(labelled, salt)))
    return sentences


def _is_long(text: str, start: int, end: int) -> bool:
    word_count = len(WORD.findall(text, start, end))
    return word_count >= _FEWEST_WORDS and end - start >= _FEWEST_CHARACTERS


def _says_something(text: str, start: int, end: int, names: Covered) -> bool:
    """Return False for a date, a name or a word or two, which stand all over a case."""
    # Counted between spaces, since a form's "Child's name" is two words to its reader.
    spaced = [word for word in text[start:end].split() if any(map(str.isalpha, word))]
    words = (word for word in WORD.finditer(text, start, end) if not word[0].isdigit())
    return len(spaced) >= FEWEST_IN_PASSAGE and not all(names.holds(*word.span()) for word in words)


def hash_blocks(words: str, names: Iterable[str], salt: bytes) -> set[str]:
    """Return a passage's blocks as a secret has them, on one line with its names and one without.

    A short passage has none, since only all of it is sought.
    """
    lines = set()
    for wording in (Wording(words), Wording(words, names=tuple(names))):
        hashes = hash_wording(wording, _derive_block_key(salt))
        if hashes.blocks and not hashes.is_short:
            lines.add(",".join(":".join(map(str, block)) for block in hashes.blocks))
    return lines


def _derive_block_key(salt: bytes) -> bytes:
    return hmac.digest(salt, b"taken-back-passages", "sha256")


def _parse_blocks(line: str) -> Iterator[HashedBlock]:
    for block in line.split(","):
        digest, words, letters = block.split(":")
        yield HashedBlock(digest, int(words), int(letters))


def hash_openings(text: str, salt: bytes, size: int) -> bytes:
    """Return the hash of every run of ``size`` words, with which a repeat in a text could begin."""
    folded = [word.folded for word in _list_words(text, 0, len(text))]
    runs = (folded[first : first + size] for first in range(len(folded)))
    return b"".join(_hash_words(run, salt) for run in runs)


def split_entries(joined: bytes) -> set[bytes]:
    """Return the entries that were joined end to end."""
    return {joined[start : start + _ENTRY.size] for start in range(0, len(joined), _ENTRY.size)}


class SentenceIndex:
    """Entries of sentences, joined end to end for each source, such as a document.

    ``passages`` are pairs of a source and a line of ``hash_blocks``. Entries of fewer than
    ``fewest_words`` are passed over.
    """

    def __init__(
        self,
        entries: Mapping[str, bytes],
        salt: bytes,
        passages: Iterable[tuple[str, str]] = (),
        *,
        fewest_words: int = FEWEST_IN_PASSAGE,
    ) -> None:
        self._salt = salt
        self._by_opening: dict[bytes, list[tuple[int, bytes, str]]] = defaultdict(list)
        self._openings_by_size: dict[int, set[bytes]] = defaultdict(set)
        for source, joined in sorted(entries.items()):
            for opening, length, whole in _ENTRY.iter_unpack(joined):
                if length >= fewest_words:
                    self._by_opening[opening].append((length, whole, source))
                    self._openings_by_size[min(length, _FEWEST_WORDS)].add(opening)

        # Passages are looked up by their blocks, so that a search does not slow with their number.
        self._block_key = _derive_block_key(salt)
        self._passages: list[tuple[str, PassageHashes]] = []
        self._by_block: dict[str, list[int]] = defaultdict(list)
        self._block_sizes: set[int] = set()
        for source, line in passages:
            blocks = tuple(_parse_blocks(line))
            for block in blocks:
                self._by_block[block.digest].append(len(self._passages))
                self._block_sizes.add(block.words)
            hashes = PassageHashes(self._block_key, blocks, (), is_short=False, is_common=False)
            self._passages.append((source, hashes))

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to find."""
        return not (self._by_opening or self._passages)

    def may_be_in(self, get_openings: Callable[[int], bytes]) -> bool:
        """Return whether a text may repeat a sentence, given its ``hash_openings`` for any size."""
        for size, sought in self._openings_by_size.items():
            openings = get_openings(size)
            if any(opening in openings for opening in sought):
                return True
        return False

    def find_repeats(self, text: str, start: int = 0, end: int | None = None) -> list[Repeat]:
        """Return each place that has a sentence, also inside a longer one, or shares wording."""
        if self.is_empty:
            return []
        end = len(text) if end is None else end
        by_start: dict[int, Repeat] = {}
        for repeat in self._search(_list_words(text, start, end)):
            by_start.setdefault(repeat.start, repeat)
        known = [(repeat.start, repeat.end) for repeat in by_start.values()]
        return [*by_start.values(), *self._find_shared_wording(text, start, end, known)]

    def list_every_repeat(
        self, text: str, labels: Sequence[Replacement], unread: Sequence[Range]
    ) -> list[Repeat]:
        """Return such places once for each source, whether the text has the names or ``labels``.

        Words in the ranges ``unread`` do not count as shared wording.
        """
        repeats = list(self._search(_list_words(text, 0, len(text))))
        if labels:
            repeats += self._search(_list_words(text, 0, len(text), labels))
        # A label may cover more than the words that were found, such as a name's title.
        by_end: dict[tuple[int, str], Repeat] = {}
        for repeat in repeats:
            by_end.setdefault((repeat.end, repeat.source), repeat)
        known = [*unread, *((repeat.start, repeat.end) for repeat in repeats)]
        return [*by_end.values(), *self._find_shared_wording(text, 0, len(text), known)]

    def _search(self, words: Sequence[_Word]) -> Iterator[Repeat]:
        folded = [word.folded for word in words]
        sizes = sorted(self._openings_by_size, reverse=True)
        for first in range(len(words)):
            for size in sizes:
                if first + size > len(words):
                    continue
                opening = _hash_words(folded[first : first + size], self._salt)
                for length, whole, source in self._by_opening.get(opening, ()):
                    if _hash_words(folded[first : first + length], self._salt) == whole:
                        yield Repeat(words[first].start, words[first + length - 1].end, source)

    def _find_shared_wording(
        self, text: str, start: int, end: int, known: Iterable[Range]
    ) -> Iterator[Repeat]:
        """Yield where a range of a text shares wording with a passage, outside the ``known``."""
        if not self._passages:
            return
        letters = list(text[start:end])
        for first, last in Covered(known).list_within(start, start + len(letters)):
            letters[first - start : last - start] = "\n" * (last - first)
        within = FoldedText("".join(letters))

        candidates: set[int] = set()
        for size in self._block_sizes:
            for digest in within.hashed.list_digests(self._block_key, size):
                candidates.update(self._by_block.get(digest, ()))
        places: dict[str, list[Range]] = defaultdict(list)
        for number in sorted(candidates):
            source, hashes = self._passages[number]
            places[source] += find_quotations(hashes, within)
        for source, found in places.items():
            for first, last in merge_ranges(found):
                yield Repeat(start + first, start + last, source, is_whole=False)
