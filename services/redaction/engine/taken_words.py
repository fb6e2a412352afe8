"""Words that a person took out somewhere in a case, sought in one of its files.

They match as whole words, in any case and spacing; unless they are everyday words, also with other
signs between them. A file's *index* says whether it may hold them, so that no other is opened.
"""

from __future__ import annotations

import hashlib
import re
from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache, cached_property
from itertools import pairwise

import numpy as np

from services.redaction.detectors.ner.spreading import is_mention
from services.redaction.detectors.ner.words import (
    is_everyday,
    is_function_word,
    is_role,
    is_shouted,
)
from services.redaction.detectors.scoring.context import before, opens_sentence
from services.redaction.detectors.text.keyword_index import finished
from services.redaction.domain import earlier_text
from services.redaction.domain.decisions import Covered, list_covering
from services.redaction.domain.overlap import DETAILS
from services.redaction.domain.reading import Reading
from services.redaction.domain.senders_words import SendersWords
from services.redaction.domain.spans import BY_EVERYDAY, Span
from services.redaction.engine.past_notes import restore_spans
from services.redaction.engine.secret_matching import FoldedText, find_words
from shared.text.folding import fold, fold_letters, fold_word
from shared.text.words import WORD

TOKEN = re.compile(r"(?:[^\W_]|[\u0300-\u036f])+")
"""A word as the stored indexes of every release have it, so it cannot follow the tokeniser."""
UNSURE = 0.5
"""The confidence of a place that a person should look at by itself."""
_SPACING = re.compile(r"[\s\u00ad\u2010-\u2015'\u2019-]+")
_FEW_DIGITS = 4
_COVERED = 1  # added to the key of words that are proposed
_EDGE = 8  # letters, from which on words are found however they are divided
_INVISIBLE = "[\u00ad\u200b-\u200f\u2060\ufeff]"
_BROKEN = re.compile(rf"{WORD.pattern}(?:{_INVISIBLE}+{WORD.pattern})*(?:-\n{WORD.pattern})?")


@dataclass(frozen=True)
class Taken:
    """Words that were taken out, what to propose them ``like``, and how they were ``written``.

    ``key`` stands for them in questions. If they were chosen ``from_list``, a person has seen that
    they are no everyday word where they are written so. ``binds_since``, ``from_all`` and
    ``decided_by`` are those of the decision that hides them.
    """

    key: int
    words: str
    like: Span
    written: frozenset[str]
    from_list: bool = False
    fingerprint: str = ""
    binds_since: datetime | None = None
    from_all: bool = False
    decided_by: str = ""

    @cached_property
    def letters(self) -> str:
        """Equal for all ways of writing them."""
        return fold_letters(self.words)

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
        return self.list_key_sets(salt)[0]

    def list_key_sets(self, salt: bytes) -> list[list[int]]:
        """Those keys, and those of their bare letters: a file that holds them has a whole set."""
        if salt not in self._keys:
            sets = [_list_pairs(self.parts)]
            if not self.is_everyday:
                # One kind of apostrophe counts as a letter, and divides words only once folded.
                if (plain_parts := split_parts(fold(self.words).text)) != self.parts:
                    sets.append(_list_pairs(plain_parts))
                # An index that a release up to 0.5.0 made has the letters as that folded them.
                spellings = dict.fromkeys([self.letters, earlier_text.fold_letters(self.words)])
                sets += map(_list_edge_pieces, spellings)
            self._keys[salt] = [[_derive_key(salt, one) for one in its] for its in sets]
        return self._keys[salt]

    @cached_property
    def is_indexed(self) -> bool:
        """Not in a script without case: some put no spaces between words."""
        return self.letters.isascii() or self.letters.islower()

    @cached_property
    def _keys(self) -> dict[bytes, list[list[int]]]:
        return {}

    @cached_property
    def description(self) -> str:
        """All that its proposals follow from."""
        written = sorted(self.written) if self.is_everyday else ()
        firmly = (self.binds_since.timestamp(), self.from_all) if self.binds_since else ()
        return repr((self.key, self.parts, self.like[2:], written, self.from_list, *firmly))


def _list_pairs(parts: Sequence[str]) -> list[str]:
    """Return each pair of neighbouring words, or the only word."""
    return [*map(" ".join, pairwise(parts))] or [*parts]


def _list_edge_pieces(letters: str) -> list[str]:
    """Return what ``_list_edges`` gives an index for these bare letters."""
    if len(letters) < _EDGE:
        return [letters]
    return [f"<{letters[:_EDGE]}", f"{letters[-_EDGE:]}>"]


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
    """The keyed hashes of a file's words, their pairs, and the letters from and up to each."""
    own, fold_once = SendersWords(reading), cache(fold_word)
    mask = _mask_own(own, spans)
    words = [(one[0], 0 in mask[one.start() : one.end()]) for one in TOKEN.finditer(own.text)]
    pieces = {
        (f"{fold_once(a)} {fold_once(b)}", one or two) for (a, one), (b, two) in pairwise(words)
    }
    pieces |= {(_fold_alone(word), free) for word, free in set(words)}
    pieces.update(_list_edges(own.text, mask))
    keys = {_derive_key(salt, piece) + _COVERED * (not free) for piece, free in pieces}
    return array("I", sorted(keys)).tobytes()


def _list_edges(text: str, mask: bytearray) -> Iterator[tuple[str, bool]]:
    fold_once = cache(fold_letters)
    words = [
        (fold_once(one[0]), 0 in mask[one.start() : one.end()]) for one in _BROKEN.finditer(text)
    ]
    letters, at = "".join(word for word, _ in words), 0
    for word, free in words:
        yield f"<{letters[at : at + _EDGE]}", free
        at += len(word)
        yield f"{letters[max(0, at - _EDGE) : at]}>", free
        if len(word) < _EDGE:
            yield word, free


class TakenWords:
    """All that was taken out in a case."""

    def __init__(self, every: Iterable[Taken], salt: bytes) -> None:
        self.every = list(every)
        sets = [(one, keys) for one in self.every if salt for keys in one.list_key_sets(salt)]
        self._sets = [one for one in sets if one[1]]
        self._keys = np.array([key for _, keys in self._sets for key in keys], np.uint32)
        self._starts = np.cumsum([0, *(len(keys) for _, keys in self._sets[:-1])])
        self._unindexed = [one for one in self.every if not (salt and one.is_indexed)]

    def select_for(self, index: bytes, *, under_marks: bool = False) -> list[Taken]:
        """Those that a file with this index may hold unproposed, the longest first.

        One without an index may hold any. Words that bind count ``under_marks`` too if that is
        asked for, or if they are hidden from all: not every mark hides from all.
        """
        found = dict.fromkeys(self._select(index, under_marks=under_marks) if index else self.every)
        return sorted(found, key=lambda one: (-len(one.parts), one.parts))

    def _select(self, index: bytes, *, under_marks: bool) -> Iterator[Taken]:
        yield from self._unindexed
        if not self._sets:
            return
        there = np.frombuffer(index, np.uint32)
        states = there.take(there.searchsorted(self._keys), mode="clip") ^ self._keys
        held = np.maximum.reduceat(states, self._starts) <= _COVERED
        free = np.minimum.reduceat(states, self._starts) == 0
        for at, is_free in zip(np.flatnonzero(held).tolist(), free[held].tolist(), strict=True):
            one = self._sets[at][0]
            if is_free or (one.binds_since and (under_marks or one.from_all)):
                yield one


def find_taken(
    reading: Reading, taken: Sequence[Taken], standing: Iterable[Span]
) -> Iterator[tuple[Taken, Span]]:
    """Each place of these words that the ``standing`` proposals do not wholly cover."""
    try:
        yield from _find_places(reading, taken, standing) if taken else ()
    finally:
        finished()


def find_in_text(text: str, taken: Iterable[Taken]) -> list[tuple[Taken, Span]]:
    """Each place of these words in any text, also within one another."""
    letters = fold_letters(text) if text.isascii() else None
    near = [
        one for one in taken if letters is None or not one.words.isascii() or one.letters in letters
    ]
    try:
        return list(_list_matches(text, near)) if near else []
    finally:
        finished()


def is_certain(taken: Taken, span: Span) -> bool:
    """Whether a place must be hidden unasked: its words bind, and are no everyday words there."""
    return taken.binds_since is not None and span.detector != BY_EVERYDAY


def _find_places(
    reading: Reading, taken: Sequence[Taken], standing: Iterable[Span]
) -> Iterator[tuple[Taken, Span]]:
    own, marks = SendersWords(reading), list(standing)
    mask = _mask_own(own, marks)
    details = Covered(
        (own.shift(s.start), own.shift(s.end)) for s in marks if s.category in DETAILS
    )
    for one, span in sorted(_list_matches(own.text, taken), key=lambda at: not is_certain(*at)):
        start, end = span[:2]
        free = any(0 in mask[slice(*word.span())] for word in TOKEN.finditer(own.text, start, end))
        if free and not (span.category in DETAILS and details.touches(start, end)):
            if span.category not in DETAILS:
                mask[start:end] = b"\1" * (end - start)
            yield from ((one, piece) for piece in restore_spans([span], own, reading.text))


def _list_matches(text: str, taken: Sequence[Taken]) -> Iterator[tuple[Taken, Span]]:
    fold_once, within = cache(fold_word), FoldedText(text)
    tokens, starts = list(TOKEN.finditer(text)), defaultdict(list)
    for at, token in enumerate(tokens):
        starts[fold_once(token[0])].append(at)
    for one in taken:
        runs = (tokens[at : at + len(one.parts)] for at in starts[fold_once(one.parts[0])])
        places = [place for run in runs if (place := _match(text, run, one))]
        if not one.is_everyday:
            exact = Covered(places)
            places += [
                place for place in find_words(one.words, within) if not exact.touches(*place)
            ]
        for start, end in sorted(places):
            span = one.like._replace(start=start, end=end)
            if one.is_everyday and not _is_firm(text, span, one):
                span = span._replace(detector=BY_EVERYDAY, confidence=UNSURE)
            yield one, span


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
    """Whether everyday words have the capitals that they had, and one alone reads as a name."""
    start, end = span[:2]
    here = " ".join(text[start:end].split())
    if here not in taken.written and not any(
        here in {one.upper(), one.title(), one[:1].upper() + one[1:]} for one in taken.written
    ):
        return False
    inside = not opens_sentence(*before(text, start)) and not is_shouted(text, start, end)
    plain = taken.from_list or len(taken.parts) > 1 or (text[start].isupper() and inside)
    return plain or is_mention(text, start, fold_word(taken.parts[0]))
