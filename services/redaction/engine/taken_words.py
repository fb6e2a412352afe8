"""Words that a person took out somewhere in a case, sought in one of its files.

They match as whole words, in any case and spacing. A file's *index* says whether it may hold them
unproposed, so that no other file is opened.
"""

from __future__ import annotations

import hashlib
import re
from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, cached_property, partial
from itertools import pairwise

from services.redaction.detectors.ner.spreading import is_mention
from services.redaction.detectors.ner.words import (
    fold_word,
    is_everyday,
    is_function_word,
    is_role,
    is_shouted,
)
from services.redaction.detectors.scoring.context import before, opens_sentence
from services.redaction.detectors.text.keyword_index import finished
from services.redaction.domain.decisions import list_covering
from services.redaction.domain.reading import Reading
from services.redaction.domain.senders_words import SendersWords
from services.redaction.domain.spans import BY_EVERYDAY, Span
from services.redaction.engine.past_notes import restore_spans

TOKEN = re.compile(r"(?:[^\W_]|[\u0300-\u036f])+")
UNSURE = 0.5
"""The confidence of a place that a person should look at by itself."""
_SPACING = re.compile(r"[\s\u00ad\u2010-\u2015'\u2019-]+")
_FEW_DIGITS = 4
_COVERED = 1  # added to the key of a pair of which both words are proposed


@dataclass(frozen=True)
class Taken:
    """Words that were taken out, what to propose them ``like``, and how they were ``written``.

    ``key`` stands for them in questions. If they were chosen ``from_list``, a person has seen that
    they are no everyday word where they are written so.
    """

    key: int
    words: str
    like: Span
    written: frozenset[str]
    from_list: bool = False

    @cached_property
    def parts(self) -> tuple[str, ...]:
        """What is sought: see ``split_parts``."""
        return split_parts(self.words)

    @cached_property
    def is_everyday(self) -> bool:
        """Whether all of it may stand in a sentence without meaning anybody."""
        lows = map(fold_word, self.parts)
        return all(len(low) <= _FEW_DIGITS if low.isdigit() else is_everyday(low) for low in lows)

    def list_keys(self, salt: bytes) -> list[int]:
        """What an index has of them: the key of the one word, or of each pair of neighbours."""
        if salt not in self._keys:
            pieces = map(" ".join, pairwise(self.parts)) if self.parts[1:] else self.parts
            self._keys[salt] = list(map(partial(_derive_key, salt), pieces))
        return self._keys[salt]

    @cached_property
    def _keys(self) -> dict[bytes, list[int]]:
        return {}

    @cached_property
    def description(self) -> str:
        """All that its proposals follow from."""
        written = sorted(self.written) if self.is_everyday else ()
        return repr((self.key, self.parts, self.like[2:], written, self.from_list))


def split_parts(words: str) -> tuple[str, ...]:
    """The folded words and numbers. Nothing for one character, which tells nothing by itself."""
    found = TOKEN.findall(words)
    if len(found) == 1:
        return (_fold_alone(found[0]),) if len(found[0]) > 1 else ()
    return tuple(map(fold_word, found))


def _fold_alone(written: str) -> str:
    """The initials "AM" and "MR" are sought only as written: every file has "am" and "Mr"."""
    low = fold_word(written)
    return written if is_function_word(low) or (not low[2:] and is_role(low)) else low


def _derive_key(salt: bytes, words: str) -> int:
    digest = hashlib.blake2s(words.encode(), key=salt[:32], digest_size=4).digest()
    return int.from_bytes(digest) & ~_COVERED


def mask_proposed(size: int, spans: Iterable[Span]) -> bytearray:
    """For each character, whether a proposal asks about it already."""
    mask = bytearray(size)
    for start, end in list_covering((*one[:3], one.detector) for one in spans):
        mask[start:end] = b"\1" * (end - start)
    return mask


def _mask_own(own: SendersWords, spans: Iterable[Span]) -> bytearray:
    moved = (one._replace(start=own.shift(one.start), end=own.shift(one.end)) for one in spans)
    return mask_proposed(len(own.text), moved)


def index_words(reading: Reading, spans: Iterable[Span], salt: bytes) -> bytes:
    """The keyed hashes of a file's unproposed words, and of all its pairs of neighbouring words."""
    own, fold = SendersWords(reading), cache(fold_word)
    mask = _mask_own(own, spans)
    words = [(one[0], 0 in mask[one.start() : one.end()]) for one in TOKEN.finditer(own.text)]
    pairs = {(fold(a), fold(b), one or two) for (a, one), (b, two) in pairwise(words)}
    keys = {_derive_key(salt, _fold_alone(word)) for word, free in set(words) if free}
    keys |= {_derive_key(salt, f"{a} {b}") + _COVERED * (not free) for a, b, free in pairs}
    return array("I", sorted(keys)).tobytes()


class TakenWords:
    """All that was taken out in a case."""

    def __init__(self, every: Iterable[Taken], salt: bytes) -> None:
        self._by_key: dict[int, list[tuple[Taken, list[int]]]] = defaultdict(list)
        self._every = list(every)
        for one in self._every:
            keys = one.list_keys(salt)
            for key in keys:
                self._by_key[key].append((one, keys))
        self._keys = {key + more for key in self._by_key for more in (0, _COVERED)}
        self._selected: dict[bytes, list[Taken]] = {}

    def select_for(self, index: bytes) -> list[Taken]:
        """Those that a file with this index may hold unproposed, the longest first.

        One without an index may hold any.
        """
        if index not in self._selected:
            self._selected[index] = self._select(index)
        return list(self._selected[index])

    def _select(self, index: bytes) -> list[Taken]:
        there = self._keys.intersection(array("I", index)) if self._keys else set()
        found = {
            one
            for key in there
            for one, keys in self._by_key.get(key, ())
            if all(each in there or each + _COVERED in there for each in keys)
        }
        return sorted(found if index else self._every, key=lambda one: (-len(one.parts), one.parts))


def find_taken(
    reading: Reading, taken: Sequence[Taken], standing: Iterable[Span]
) -> Iterator[tuple[Taken, Span]]:
    """Each place of these words that the ``standing`` proposals do not wholly cover."""
    try:
        yield from _find_places(reading, taken, standing) if taken else ()
    finally:
        finished()


def _find_places(
    reading: Reading, taken: Sequence[Taken], standing: Iterable[Span]
) -> Iterator[tuple[Taken, Span]]:
    own, fold = SendersWords(reading), cache(fold_word)
    text, mask = own.text, _mask_own(own, standing)
    tokens, starts = list(TOKEN.finditer(text)), defaultdict(list)
    for at, token in enumerate(tokens):
        starts[fold(token[0])].append(at)
    for one in taken:
        for at in starts[fold(one.parts[0])]:
            run = tokens[at : at + len(one.parts)]
            place = _match(text, run, one)
            if place and any(0 in mask[token.start() : token.end()] for token in run):
                start, end = place
                mask[start:end] = b"\1" * (end - start)
                span = one.like._replace(start=start, end=end)
                if one.is_everyday and not _is_firm(text, span, one):
                    span = span._replace(detector=BY_EVERYDAY, confidence=UNSURE)
                yield from ((one, piece) for piece in restore_spans([span], own, reading.text))


def _match(text: str, run: Sequence[re.Match[str]], taken: Taken) -> tuple[int, int] | None:
    """The range of a run of words if it is these, with the signs that they begin and end with."""
    start, end = run[0].start(), run[-1].end()
    if split_parts(text[start:end]) != taken.parts:
        return None
    first, *gaps, last = TOKEN.split(taken.words)
    between = TOKEN.split(text[start:end])[1:-1]
    if [_SPACING.sub("", one) for one in gaps] != [_SPACING.sub("", one) for one in between]:
        return None
    return (
        start - len(first) * text.endswith(first, 0, start),
        end + len(last) * text.startswith(last, end),
    )


def _is_firm(text: str, span: Span, taken: Taken) -> bool:
    """Whether everyday words are written as they were, and one by itself reads as a name."""
    start, end = span[:2]
    if " ".join(text[start:end].split()) not in taken.written:
        return False
    inside = not opens_sentence(*before(text, start)) and not is_shouted(text, start, end)
    plain = taken.from_list or len(taken.parts) > 1 or (text[start].isupper() and inside)
    return plain or is_mention(text, start, fold_word(taken.parts[0]))
