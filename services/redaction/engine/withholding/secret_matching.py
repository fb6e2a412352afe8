"""Finds a case's secret in a text, whatever its line breaks, punctuation, labels or OCR errors.

Texts are compared as bare letters and digits. Short exact seeds of the secret locate candidates,
and an alignment judges each (seed and extend). This module does no I/O.
"""

import re
import unicodedata
from bisect import bisect_right
from collections import Counter, deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate, pairwise
from typing import Any

import ahocorasick
from rapidfuzz import fuzz
from rapidfuzz.distance import Levenshtein

from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.common_words import COMMON_WORDS
from services.redaction.detectors.word_lists.everyday_words import EVERYDAY_WORDS
from services.redaction.detectors.word_lists.function_words import ENGLISH
from services.redaction.domain.ranges import Covered
from services.redaction.domain.withholding.secret_records import (
    Match,
    PassageHashes,
    Secret,
    SecretKind,
    SecretPlace,
    Wording,
)
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.engine.withholding.passage_hashes import HashedText, hash_passage
from shared.text.folding import fold_case, fold_letters
from shared.text.sentences import Layout, find_sentence, split_sentences
from shared.text.words import LETTER_WORD, WORD, split_words

Range = tuple[int, int]

_ENDING = re.compile(r"(?<=\w{3})(?:ing|ed|es|ly|s|e)$")
_PARAGRAPH_END = re.compile(r"[.!?][\"'\u201d\u2019)\]]* *\n|\n *\n")
_NO_CONTENT = ENGLISH | cues.SPEECH | cues.KIN
_CHUNK = 1024
_LEAST_WORDS = 4  # fewer occur elsewhere by chance
_LEAST_LETTERS = 16
_SHORT = 40  # letters, below which one different word is a different statement
_GAP = 40  # letters between two seeds of one copy: room for a label or a few misread words
_SENTENCE = 300
_SEED_USES = 8
_LEAST_BLOCK = 3
_LEAST_TOPIC = 4  # letters of a word that says what a sentence is about


@dataclass(frozen=True, slots=True)
class _Rule:
    """The seeds' length and spacing, and how many copied letters are a doubt or a certainty."""

    seed: int
    step: int
    similar: int
    same: int


# A whole file shares its letterhead and standard paragraphs with others, so it needs longer runs.
_RULES = {SecretKind.PASSAGE: _Rule(8, 1, 28, 60), SecretKind.FILE: _Rule(16, 8, 48, 600)}


class FoldedText:
    """A text with its bare letters, which can be mapped back to offsets."""

    def __init__(self, text: str) -> None:
        chunks = [fold_letters(text[at : at + _CHUNK]) for at in range(0, len(text), _CHUNK)]
        self.text, self.letters = text, "".join(chunks)
        self._starts = [0, *accumulate(map(len, chunks))]

    @cached_property
    def hashed(self) -> HashedText:
        """The text, prepared for passages of which only hashes remain."""
        return HashedText(self.text)

    def locate_letters(self, first: int, last: int) -> Range:
        """The range of the text that holds ``letters[first:last]``."""
        end = self._find_offset(last - 1) + 1
        while end < len(self.text) and unicodedata.category(self.text[end]) == "Mn":
            end += 1
        return self._find_offset(first), end

    def _find_offset(self, letter: int) -> int:
        chunk = bisect_right(self._starts, letter) - 1
        offset, left = chunk * _CHUNK, letter - self._starts[chunk] + 1
        while left > 0:
            step = self.text[offset : offset + left]
            offset, left = offset + len(step), left - len(fold_letters(step))
        # A character such as "ß" is several letters, so the last step may have gone too far.
        while (left := left + len(fold_letters(self.text[offset - 1]))) <= 0:
            offset -= 1
        return offset - 1


def find_words(words: str, within: FoldedText) -> Iterator[Range]:
    """Where words occur whole, whatever their case, their accents and the signs between them."""
    sought, text = fold_letters(words), within.text
    divisions = _list_divisions(words)
    at = within.letters.find(sought) if sought else -1
    while at >= 0:
        start, end = within.locate_letters(at, at + len(sought))
        if _widen_to_words(text, start, end) == (start, end):
            # A short word must be divided in the same places: "Alan" is not in "a lan".
            is_long = len(sought) >= _LEAST_LETTERS // 2
            if is_long or divisions & _list_divisions(text[start:end].replace("-\n", "")):
                yield start, end
        at = within.letters.find(sought, at + 1)


def _list_divisions(text: str) -> set[tuple[str, ...]]:
    """Return its words in both readings: an invisible character may divide a word, or not."""
    return {tuple(map(fold_letters, words)) for words in (WORD.findall(text), split_words(text))}


def widen_to_sentence(
    text: str, start: int, end: int, reach: int = _SENTENCE, *, layout: Layout = Layout.LINES
) -> Range:
    """A range out to the ends of its sentence, line or cell, where they are within ``reach``."""
    # Look further than the reach, or the edge of the search would pass for a sentence's end.
    first, last = find_sentence(text, start, end, reach + _GAP, layout=layout)
    if start - first <= reach:
        start = first
    if last - end <= reach:
        end = last
    return _widen_to_words(text, start, end)


def _widen_to_words(text: str, start: int, end: int) -> Range:
    """Scripts without case are left alone, since some put no spaces between words."""

    def is_inside_word(at: int) -> bool:
        pair = text[at - 1 : at + 1]
        return 0 < at < len(text) and pair.isalnum() and (pair.isascii() or pair.lower().islower())

    while is_inside_word(start):
        start -= 1
    while is_inside_word(end):
        end += 1
    return start, end


@dataclass(slots=True)
class _Chain:
    """Seeds in the same order in both texts: their range in each, and the letters they cover."""

    first: int
    last: int
    secret_first: int
    secret_last: int
    covered: int


class SecretMatcher:
    """One secret, prepared for searching many texts; with ``copies_only``, for no doubts."""

    def __init__(self, kind: SecretKind, wording: Wording, *, copies_only: bool = False) -> None:
        self._kind, self._wording, self._copies_only = kind, wording, copies_only
        self._earlier = [SecretMatcher(kind, Wording(text)) for text in wording.earlier]
        self._short = kind is SecretKind.WORDS or _is_short(wording.text)
        if self._short:
            return
        self._rule = rule = _RULES[kind]
        self._letters = letters = fold_letters(wording.text)
        nameless = wording.text
        for name in sorted(wording.names, key=len, reverse=True):
            nameless = re.sub(rf"\b{re.escape(name)}\b", " ", nameless)
        self._forms = [
            one
            for one in dict.fromkeys((letters, fold_letters(nameless)))
            if len(one) >= _LEAST_LETTERS
        ]
        seeds: dict[str, list[int]] = {}
        for at in range(0, len(letters) - rule.seed + 1, rule.step):
            seeds.setdefault(letters[at : at + rule.seed], []).append(at)
        self._seeds = _build_automaton((seed, uses[:_SEED_USES]) for seed, uses in seeds.items())
        may_be_retold = kind is SecretKind.PASSAGE and not copies_only
        self._topics = list(_list_topics(nameless)) if may_be_retold else []

    def find_places(self, within: FoldedText) -> list[SecretPlace]:
        """Every copy of the secret, and every doubt outside those copies, in order."""
        if self._wording.hashes:
            found = list(_find_hashed(self._wording.hashes, _RULES[self._kind], within))
        else:
            found = list(self._find_short(within) if self._short else self._find_copies(within))
        for earlier_version in self._earlier:
            found += earlier_version.find_places(within)
        same = _merge_places(one for one in found if one.certain)
        if self._copies_only:
            return same
        found += [] if self._short else self._find_retellings(_blank_places(within, same))
        found += [
            SecretPlace(start, end, Match.MENTION)
            for name in self._wording.strangers
            for start, end in find_words(name, within)
            if not within.text[start].islower() or _is_rare(name)
        ]
        copies = Covered(one[:2] for one in same)
        doubts = _merge_places(
            SecretPlace(*widen_to_sentence(within.text, one.start, one.end), one.match)
            for one in found
            if not copies.touches(one.start, one.end)
        )
        return sorted(same + doubts)

    def _find_short(self, within: FoldedText) -> Iterator[SecretPlace]:
        sure = self._kind is SecretKind.WORDS or _has_rare_word(self._wording)
        for place in find_words(self._wording.text, within):
            yield SecretPlace(*place, Match.SAME if sure else Match.SIMILAR)

    def _find_copies(self, within: FoldedText) -> Iterator[SecretPlace]:
        size, rule = len(self._letters), self._rule
        for chain in self._chain_seeds(within.letters):
            whole = self._align_whole(chain, within.letters)
            if not whole and chain.covered < min(rule.similar, size * 0.7):
                continue
            sure = whole or chain.covered >= min(rule.same, max(_SHORT, size * 0.7))
            first, last = whole or (chain.first, chain.last)
            # A neighbour that begins with the same name is no part of an exact copy.
            at = within.letters.find(
                self._letters, max(0, chain.last - size), chain.last + rule.seed
            )
            first, last = (at, at + size) if at >= 0 else (first, last)
            place = _widen_to_words(within.text, *within.locate_letters(first, last))
            if sure and within.letters[first:last] != self._letters:
                # A label or a misread word at either end belongs to the copy too.
                place = widen_to_sentence(within.text, *place, _GAP)
            yield SecretPlace(*place, Match.SAME if sure else Match.SIMILAR)

    def _chain_seeds(self, letters: str) -> Iterator[_Chain]:
        size, growing = self._rule.seed, list[_Chain]()
        for end, uses in self._seeds.iter(letters):
            last, first = end + 1, end + 1 - size
            if any(first - one.last > _GAP for one in growing):
                yield from (one for one in growing if first - one.last > _GAP)
                growing = [one for one in growing if first - one.last <= _GAP]
            for at in uses:
                for one in growing:
                    here, there = last - one.last, at + size - one.secret_last
                    if 0 < here <= _GAP + size and 0 < there <= _GAP + size:
                        gap = max(here, there, size) - size
                        one.covered += max(0, min(size, here, there) - gap // 3)
                        one.last, one.secret_last = last, at + size
                        break
                else:
                    growing.append(_Chain(first, last, at, at + size, size))
        yield from growing

    def _align_whole(self, chain: _Chain, letters: str) -> Range | None:
        """Where nearly all of a passage occurs around a chain, with its names or without."""
        size = len(self._letters)
        if self._kind is SecretKind.FILE or chain.covered * 5 < size:
            return None
        slack = (size - chain.covered) // 4
        first = max(0, chain.first - chain.secret_first - slack)
        window = letters[first : chain.last + size - chain.secret_last + slack]
        for form in self._forms:
            least = 90 if len(form) < _SHORT else 80
            found = fuzz.partial_ratio_alignment(form, window.ljust(size), score_cutoff=least)
            if found:
                # The alignment is as long as the passage, and so overshoots a shorter copy.
                edits = Levenshtein.editops(form, window[found.dest_start : found.dest_end])
                edges = [chain.first, chain.last] + [
                    first + found.dest_start + block.b + offset
                    for block in edits.as_matching_blocks()
                    if block.size >= _LEAST_BLOCK
                    for offset in (0, block.size)
                ]
                return min(edges), max(edges)
        return None

    def _find_retellings(self, within: FoldedText) -> Iterator[SecretPlace]:
        """Yield the likenesses of the secret's sentences, each within one paragraph.

        A likeness that needs the words of several paragraphs is put in the one that has most.
        """
        in_one: list[Range] = []
        spread: list[tuple[Range, list[Range]]] = []
        for stems, place in self._find_topics(within):
            counts = {
                paragraph: _count_stems(stems, within.text, *paragraph)
                for paragraph in _split_paragraphs(within.text, *place)
            }
            most = max(counts.values())
            if most * 2 > len(stems):
                in_one += [part for part, count in counts.items() if count * 2 > len(stems)]
            else:
                spread.append((place, [part for part, count in counts.items() if count == most]))
        # A paragraph that is alike by itself lends no words to its neighbours.
        alike = Covered(in_one)
        others = [part for place, parts in spread if not alike.touches(*place) for part in parts]
        for start, end in (*in_one, *others):
            yield SecretPlace(start, end, Match.SIMILAR)

    def _find_topics(self, within: FoldedText) -> Iterator[tuple[frozenset[str], Range]]:
        """Yield a sentence's stems with each place that has most of them, in any order."""
        for stems, automaton in self._topics:
            near, counts = deque[tuple[int, str]](), Counter[str]()
            for end, stem in automaton.iter(within.letters):
                near.append((end + 1 - len(stem), stem))
                counts[stem] += 1
                while end - near[0][0] > _SENTENCE // 2 + len(stem) or counts[near[0][1]] > 1:
                    gone = near.popleft()[1]
                    counts[gone] -= 1
                    if not counts[gone]:
                        del counts[gone]
                if len(counts) * 2 > len(stems):
                    start, stop = _widen_to_words(
                        within.text, *within.locate_letters(near[0][0], end + 1)
                    )
                    if _count_stems(stems, within.text, start, stop) * 2 > len(stems):
                        yield stems, (start, stop)


def _count_stems(stems: frozenset[str], text: str, start: int, end: int) -> int:
    return len(stems.intersection(map(_stem_word, WORD.findall(text[start:end]))))


def _split_paragraphs(text: str, start: int, end: int) -> Iterator[Range]:
    """Yield the parts of a range between paragraphs' ends, without the white space around them."""
    ends = [found.end() for found in _PARAGRAPH_END.finditer(text, start, end)]
    for first, last in pairwise([start, *ends, end]):
        words = text[first:last]
        if words.strip():
            yield last - len(words.lstrip()), first + len(words.rstrip())


def make_matcher(secret: Secret, wording: Wording) -> SecretMatcher:
    """Return the matcher of a withheld passage. What was merely left out may be retold."""
    return SecretMatcher(secret.kind, wording, copies_only=secret.reason == LEFT_OUT)


def _is_short(text: str) -> bool:
    """Return whether a passage is so short that only all of it, word for word, is sought."""
    has_few_words = text.isascii() and len(WORD.findall(text)) < _LEAST_WORDS
    return has_few_words or len(fold_letters(text)) < _LEAST_LETTERS


def _has_rare_word(wording: Wording) -> bool:
    others = set(WORD.findall(wording.text)).difference(*map(WORD.findall, wording.names))
    return any(map(_is_rare, others))


def hash_wording(wording: Wording, key: bytes) -> PassageHashes:
    """Return the hashes by which ``SecretMatcher`` finds a passage without its text."""
    is_short = _is_short(wording.text)
    is_common = is_short and not _has_rare_word(wording)
    return hash_passage(wording, key, is_short=is_short, is_common=is_common)


def find_quotations(hashes: PassageHashes, within: FoldedText) -> Iterator[Range]:
    """Yield the copies of a hashed passage, and wording that is too long to be shared by chance."""
    rule = _RULES[SecretKind.PASSAGE]
    for place in _find_hashed(hashes, rule, within):
        letters = fold_letters(within.text[place.start : place.end])
        if place.certain or len(letters) >= rule.similar:
            yield place.start, place.end


def _find_hashed(hashes: PassageHashes, rule: _Rule, within: FoldedText) -> Iterator[SecretPlace]:
    """Yield the places of a passage of which only hashes remain, judged as its text would be."""
    for name in hashes.informants:
        for start, end in within.hashed.find_block(hashes.key, name):
            if not within.text[start].islower() or _is_rare(within.text[start:end]):
                yield SecretPlace(start, end, Match.MENTION)

    if hashes.is_short:
        match = Match.SIMILAR if hashes.is_common else Match.SAME
        for block in hashes.blocks:
            for start, end in within.hashed.find_block(hashes.key, block):
                yield SecretPlace(start, end, match)
        return

    size = sum(block.letters for block in set(hashes.blocks))
    for repeat in within.hashed.find_repeats(hashes):
        covered = sum(block.letters for block in repeat.blocks)
        # One changed word loses a whole block, which is much of a single sentence.
        missing = len(set(hashes.blocks) - repeat.blocks)
        is_whole = missing == 0 or (missing == 1 and covered >= _SHORT)
        if is_whole or covered >= min(rule.same, max(_SHORT, size * 0.7)):
            # Names and changed words match no block, but belong to the copy too.
            yield SecretPlace(*widen_to_sentence(within.text, repeat.start, repeat.end))
        elif covered >= min(rule.similar, size * 0.5):
            yield SecretPlace(repeat.start, repeat.end, Match.SIMILAR)


def _blank_places(within: FoldedText, places: list[SecretPlace]) -> FoldedText:
    """The same text with filler letters at these places, which are in order."""
    parts, at = [], 0
    for start, end, _ in places:
        parts += [within.text[at:start], "x" * (end - start)]
        at = end
    return FoldedText("".join(parts) + within.text[at:]) if places else within


def _list_topics(text: str) -> Iterator[tuple[frozenset[str], Any]]:
    """For each sentence, the stems of its content words, and those of its rare words alone."""
    topics = set()
    for start, end in split_sentences(text.replace("\n", " ")):
        every = LETTER_WORD.findall(fold_case(text[start:end]))
        words = [word for word in every if len(word) >= _LEAST_TOPIC and word not in _NO_CONTENT]
        rare = [one for one in words if one not in COMMON_WORDS]
        for chosen, least in ((words, _LEAST_WORDS), (rare, 2)):
            if len(stems := frozenset(map(_stem_word, chosen))) >= least:
                topics.add(stems)
    return ((stems, _build_automaton((one, one) for one in stems)) for stems in topics)


def list_stems(text: str) -> list[str]:
    """The stem of each word that carries content, in order."""
    return [
        _stem_word(one)
        for one in split_words(text)
        if one not in ENGLISH and one not in cues.SPEECH
    ]


def _stem_word(word: str) -> str:
    return _ENDING.sub("", fold_letters(word))


def _is_rare(word: str) -> bool:
    lower = word.lower()
    return word.isalpha() and lower not in COMMON_WORDS and lower not in EVERYDAY_WORDS


def _build_automaton(keys: Iterable[tuple[str, object]]) -> Any:
    automaton = ahocorasick.Automaton()
    for key, value in keys:
        automaton.add_word(key, value)
    automaton.make_automaton()
    return automaton


def _merge_places(places: Iterable[SecretPlace]) -> list[SecretPlace]:
    merged: list[SecretPlace] = []
    for one in sorted(places):
        if merged and one.start < merged[-1].end:
            merged[-1] = merged[-1]._replace(end=max(one.end, merged[-1].end))
        else:
            merged.append(one)
    return merged
