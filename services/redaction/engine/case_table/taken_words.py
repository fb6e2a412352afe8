"""Finds, in one file or text, the words that a person took out somewhere in its case.

They match as whole words, in any case and spacing. Unless they are everyday words, they also match
with other signs between them.

Each file has an *index*: the sorted, keyed hashes of its words, of its pairs of neighbouring words,
and of the letters at each word's edges. It says whether the file may hold some words, so that no
other file is opened. The lowest bit of a key says whether those words are proposed there already.
"""

import hashlib
import re
from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache, cached_property
from itertools import chain, pairwise
from typing import NamedTuple

import numpy as np

from services.redaction.detectors.ner.spreading import is_mention
from services.redaction.detectors.ner.words import (
    is_everyday,
    is_function_word,
    is_given_name,
    is_role,
    is_shouted,
)
from services.redaction.detectors.scoring.context import before, opens_sentence
from services.redaction.detectors.structured.identifiers.same_numbers import (
    is_identifier,
    is_sum,
    reads_as_quantity,
)
from services.redaction.detectors.text.keyword_index import finished
from services.redaction.domain import earlier_text
from services.redaction.domain.detection.overlap import DETAILS, PEOPLE
from services.redaction.domain.marks.decisions import list_covering
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.spans import BY_EVERYDAY, UNSURE, Span
from services.redaction.engine.detection.past_notes import restore_spans
from services.redaction.engine.withholding.secret_matching import FoldedText, find_words
from shared.text.folding import fold, fold_letters, fold_word
from shared.text.words import WORD

TOKEN = re.compile(r"(?:[^\W_]|[\u0300-\u036f])+")
"""A word as the stored indexes of every release have it, so it cannot follow the tokeniser."""
_SPACING = re.compile(r"[\s\u00ad\u2010-\u2015'\u2019-]+")
_FEW_DIGITS = 4  # a number that is no longer, such as a year, is an everyday word
_SHORT_ROLE = 2  # letters, as in "GP"
_INITIALS = 3  # letters
_COVERED = 1  # the bit that is set in the key of words that are proposed already
_EDGE = 8  # letters, from which on words are found however they are divided
_INVISIBLE = "[\u00ad\u200b-\u200f\u2060\ufeff]"
_BROKEN = re.compile(rf"{WORD.pattern}(?:{_INVISIBLE}+{WORD.pattern})*(?:-\n{WORD.pattern})?")
"""A word, even if invisible characters or a hyphen at the end of a line divide it."""


class _PackedKeys(NamedTuple):
    """The key sets of some words, in a form that is quick to join with those of a whole case."""

    keys: bytes
    set_sizes: bytes
    set_count: int


@dataclass(frozen=True)
class Taken:
    """Words that were taken out, and how to treat the other places where they stand.

    Attributes:
        key: What stands for the words in questions.
        words: The words.
        like: The model for the proposal that each place gets.
        written: The spellings in which they were taken out. These matter for everyday words.
        from_list: Whether a person has seen that they are no everyday words when written so.
        fingerprint: Their keyed hash, as marks have it.
        binds_since: Since when they hold for the whole case, if they do.
        from_all: Whether they are hidden even from those whom the policy would let read them.
        decided_by: Who made the decision by which they hold for the case.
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
        """The bare letters, which are equal for all ways of writing the words."""
        return fold_letters(self.words)

    @cached_property
    def parts(self) -> tuple[str, ...]:
        """The words and numbers that are sought: see ``split_parts``."""
        return split_parts(self.words)

    @cached_property
    def is_everyday(self) -> bool:
        """Whether every part may stand in a sentence without meaning anybody."""
        return all(_is_everyday_part(fold_word(part)) for part in self.parts)

    def list_keys(self, salt: bytes) -> list[int]:
        """Return the index key of the only word, or of each pair of neighbouring words."""
        return self.list_key_sets(salt)[0]

    def list_key_sets(self, salt: bytes) -> list[list[int]]:
        """Return one set of index keys for each way in which the words may stand in a file.

        The index of a file that holds the words has all the keys of at least one set.
        """
        return [_derive_keys(salt, pieces) for pieces in self._list_piece_sets()]

    def _pack_keys(self, salt: bytes) -> _PackedKeys:
        """Return the key sets that are not empty, as bytes. They are worked out once."""
        packing = self._packed_by_salt.get(salt)
        if packing is None:
            key_sets = [key_set for key_set in self.list_key_sets(salt) if key_set]
            packing = _PackedKeys(
                keys=array("I", chain.from_iterable(key_sets)).tobytes(),
                set_sizes=array("I", map(len, key_sets)).tobytes(),
                set_count=len(key_sets),
            )
            self._packed_by_salt[salt] = packing
        return packing

    def _list_piece_sets(self) -> list[list[str]]:
        piece_sets = [_list_pairs(self.parts)]
        if self.is_everyday:
            return piece_sets
        # One kind of apostrophe counts as a letter, and divides words only once folded.
        folded_parts = split_parts(fold(self.words).text)
        if folded_parts != self.parts:
            piece_sets.append(_list_pairs(folded_parts))
        piece_sets.append(_list_edge_pieces(self.letters))
        # An index that a release up to 0.5.0 made has the letters as that folded them.
        earlier_letters = earlier_text.fold_letters(self.words)
        if earlier_letters != self.letters:
            piece_sets.append(_list_edge_pieces(earlier_letters))
        return piece_sets

    @cached_property
    def _packed_by_salt(self) -> dict[bytes, _PackedKeys]:
        return {}

    @cached_property
    def is_indexed(self) -> bool:
        """Whether an index can find the words. Some scripts without case have no spaces."""
        return self.letters.isascii() or self.letters.islower()

    @cached_property
    def description(self) -> str:
        """All that the words' proposals follow from.

        Files store a hash of it, so a change to its form has every file searched again.
        """
        like = self.like
        proposal = (
            like.category,
            like.label,
            like.reason,
            like.detector,
            like.confidence,
            like.entry,
        )
        spellings = sorted(self.written) if self.is_everyday else ()
        facts: list[object] = [self.key, self.parts, proposal, spellings, self.from_list]
        if self.binds_since:
            facts += [self.binds_since.timestamp(), self.from_all]
        return repr(tuple(facts))


def _is_everyday_part(folded: str) -> bool:
    if folded.isdigit():
        return len(folded) <= _FEW_DIGITS
    return is_everyday(folded)


def _list_pairs(parts: Sequence[str]) -> list[str]:
    """Return each pair of neighbouring words, or the only word."""
    if len(parts) == 1:
        return list(parts)
    return [f"{first} {second}" for first, second in pairwise(parts)]


def _list_edge_pieces(letters: str) -> list[str]:
    """Return what ``_list_edges`` gives an index for these bare letters."""
    if len(letters) < _EDGE:
        return [letters]
    return [f"<{letters[:_EDGE]}", f"{letters[-_EDGE:]}>"]


def split_parts(words: str) -> tuple[str, ...]:
    """Return the folded words and numbers. One character tells nothing by itself, and has none."""
    tokens = TOKEN.findall(words)
    if len(tokens) != 1:
        return tuple(map(fold_word, tokens))
    (only_token,) = tokens
    if len(only_token) == 1:
        return ()
    return (_fold_alone(only_token),)


def _fold_alone(written: str) -> str:
    """Fold a word that is sought by itself.

    The initials "AM" and "MR" are sought only as written, because every file has "am" and "Mr".
    """
    folded = fold_word(written)
    if is_function_word(folded) or (len(folded) <= _SHORT_ROLE and is_role(folded)):
        return written
    return folded


def _derive_key(salt: bytes, words: str) -> int:
    digest = hashlib.blake2s(words.encode(), key=salt[:32], digest_size=4).digest()
    return int.from_bytes(digest) & ~_COVERED


def _derive_keys(salt: bytes, pieces: Iterable[str]) -> list[int]:
    return [_derive_key(salt, piece) for piece in pieces]


def mask_proposed(size: int, spans: Iterable[Span]) -> bytearray:
    """Return a byte for each character: 1 if a proposal asks about it already, else 0."""
    mask = bytearray(size)
    marks = [(span.start, span.end, span.category, span.detector) for span in spans]
    for start, end in list_covering(marks):
        _cover(mask, start, end)
    return mask


def _cover(mask: bytearray, start: int, end: int) -> None:
    mask[start:end] = b"\1" * (end - start)


def _is_unproposed(word: re.Match[str], mask: bytearray) -> bool:
    """Return whether some character of a word is outside every proposal."""
    return 0 in mask[word.start() : word.end()]


def _mask_senders_words(senders: SendersWords, spans: Iterable[Span]) -> bytearray:
    """Return ``mask_proposed`` for a file's text without Lockgate's own notes."""
    shifted = [
        span._replace(start=senders.shift(span.start), end=senders.shift(span.end))
        for span in spans
    ]
    return mask_proposed(len(senders.text), shifted)


def index_words(reading: Reading, spans: Iterable[Span], salt: bytes) -> bytes:
    """Return the index of a file that has these proposals."""
    senders = SendersWords(reading)
    mask = _mask_senders_words(senders, spans)
    pieces = set(_list_words_and_pairs(senders.text, mask))
    pieces.update(_list_edges(senders.text, mask))
    keys = set()
    for piece, is_unproposed in pieces:
        key = _derive_key(salt, piece)
        keys.add(key if is_unproposed else key | _COVERED)
    return array("I", sorted(keys)).tobytes()


def _list_words_and_pairs(text: str, mask: bytearray) -> Iterator[tuple[str, bool]]:
    """Yield each word and pair of neighbours, and whether any of it is unproposed."""
    fold_once = cache(fold_word)
    words = [(word.group(), _is_unproposed(word, mask)) for word in TOKEN.finditer(text)]
    for word, is_unproposed in set(words):
        yield _fold_alone(word), is_unproposed
    for (first, first_unproposed), (second, second_unproposed) in pairwise(words):
        yield f"{fold_once(first)} {fold_once(second)}", first_unproposed or second_unproposed


def _list_edges(text: str, mask: bytearray) -> Iterator[tuple[str, bool]]:
    """Yield the letters from and up to each word, and whether that word is unproposed.

    They run on over spaces, so "Crab tree Lane" gives "<crabtree" and "treelane>", just as
    "Crabtree Lane" does. A short word is also yielded whole.
    """
    fold_once = cache(fold_letters)
    words = [
        (fold_once(word.group()), _is_unproposed(word, mask)) for word in _BROKEN.finditer(text)
    ]
    letters = "".join(word for word, _ in words)
    start = 0
    for word, is_unproposed in words:
        end = start + len(word)
        yield f"<{letters[start : start + _EDGE]}", is_unproposed
        yield f"{letters[max(0, end - _EDGE) : end]}>", is_unproposed
        if len(word) < _EDGE:
            yield word, is_unproposed
        start = end


class TakenWords:
    """All the words that were taken out in a case, arranged to be looked up in files' indexes."""

    def __init__(self, every: Iterable[Taken], salt: bytes) -> None:
        self.every = list(every)
        self._unindexed = [taken for taken in self.every if not (salt and taken.is_indexed)]

        # The keys of all sets lie end to end in one array, so that one search looks them all up.
        packed = [taken._pack_keys(salt) for taken in self.every] if salt else []  # noqa: SLF001
        self._keys = np.frombuffer(b"".join([packing.keys for packing in packed]), np.uint32)
        set_sizes = np.frombuffer(b"".join([packing.set_sizes for packing in packed]), np.uint32)
        self._set_starts = set_sizes.cumsum(dtype=np.intp) - set_sizes
        set_counts = np.array([packing.set_count for packing in packed], np.intp)
        self._position_by_set = np.arange(len(packed)).repeat(set_counts)

    def select_for(self, index: bytes, *, under_marks: bool = False) -> list[Taken]:
        """Return the words that a file with this index may hold unproposed, the longest first.

        A file without an index may hold any. Words that hold for the case are also selected where
        they are proposed, if ``under_marks`` asks for that or if they are hidden from all: not
        every mark hides from all.
        """
        selected = self._select(index, under_marks=under_marks) if index else self.every
        distinct = dict.fromkeys(selected)
        return sorted(distinct, key=lambda taken: (-len(taken.parts), taken.parts))

    def _select(self, index: bytes, *, under_marks: bool) -> Iterator[Taken]:
        yield from self._unindexed
        if not self._keys.size:
            return
        file_keys = np.frombuffer(index, np.uint32)
        nearest = file_keys.take(file_keys.searchsorted(self._keys), mode="clip")
        # For each key: 0 if the file has it unproposed, 1 if only proposed, and more if not at all.
        differences = nearest ^ self._keys
        has_all_keys = np.maximum.reduceat(differences, self._set_starts) <= _COVERED
        has_unproposed_key = np.minimum.reduceat(differences, self._set_starts) == 0
        for set_number in np.flatnonzero(has_all_keys).tolist():
            taken = self.every[self._position_by_set[set_number]]
            counts_under_marks = taken.binds_since and (under_marks or taken.from_all)
            if counts_under_marks or has_unproposed_key[set_number]:
                yield taken


class _Match(NamedTuple):
    """One place where words that were taken out stand."""

    taken: Taken
    span: Span


def find_taken(
    reading: Reading, taken: Sequence[Taken], standing: Iterable[Span]
) -> Iterator[tuple[Taken, Span]]:
    """Yield each place of these words that the ``standing`` proposals do not wholly cover."""
    try:
        if taken:
            yield from _find_unproposed_places(reading, taken, standing)
    finally:
        finished()


def find_in_text(text: str, taken: Iterable[Taken]) -> list[tuple[Taken, Span]]:
    """Return each place of these words in any text, even where one lies within another."""
    candidates = list(taken)
    if text.isascii():
        # This only saves time: plain words cannot stand in a plain text that lacks their letters.
        letters = fold_letters(text)
        candidates = [
            sought
            for sought in candidates
            if not sought.words.isascii() or sought.letters in letters
        ]
    try:
        return list(_list_matches(text, candidates)) if candidates else []
    finally:
        finished()


def is_certain(taken: Taken, span: Span) -> bool:
    """Return whether a place must be hidden without a question.

    It must if its words hold for the case, and are no everyday words there.
    """
    return taken.binds_since is not None and span.detector != BY_EVERYDAY


def _find_unproposed_places(
    reading: Reading, sought: Sequence[Taken], standing: Iterable[Span]
) -> Iterator[tuple[Taken, Span]]:
    senders = SendersWords(reading)
    proposals = list(standing)
    mask = _mask_senders_words(senders, proposals)
    proposed_details = Covered(
        (senders.shift(span.start), senders.shift(span.end))
        for span in proposals
        if span.category in DETAILS
    )

    # Certain places come first, so that a doubtful one over the same words cannot displace them.
    matches = sorted(
        _list_matches(senders.text, sought),
        key=lambda match: not is_certain(match.taken, match.span),
    )
    for taken, span in matches:
        words = TOKEN.finditer(senders.text, span.start, span.end)
        if not any(_is_unproposed(word, mask) for word in words):
            continue
        if span.category not in DETAILS:
            _cover(mask, span.start, span.end)
        elif proposed_details.touches(span.start, span.end):
            # Most recipients read a detail, so details are not in the mask. One is enough here.
            continue
        for piece in restore_spans([span], senders, reading.text):
            yield taken, piece


def _list_matches(text: str, sought: Sequence[Taken]) -> Iterator[_Match]:
    """Yield each place of the words. One that may be everyday words or a dose is unsure."""
    fold_once = cache(fold_word)
    folded_text = FoldedText(text)
    tokens = list(TOKEN.finditer(text))
    positions_by_word = defaultdict(list)
    for position, token in enumerate(tokens):
        positions_by_word[fold_once(token.group())].append(position)

    for taken in sought:
        places = []
        # The cells of a column often begin alike, so the search starts from the rarest word.
        positions = [positions_by_word[fold_once(part)] for part in taken.parts]
        rarest = min(positions, key=len)
        words_before = positions.index(rarest)
        for first in (position - words_before for position in rarest if position >= words_before):
            place = _match_run(text, tokens[first : first + len(taken.parts)], taken)
            if place:
                places.append(place)
        if not taken.is_everyday:
            # Rare words are also found with other signs between them.
            exact = Covered(places)
            for start, end in find_words(taken.words, folded_text):
                if not exact.touches(start, end):
                    places.append((start, end))

        places = [place for place in places if not _only_spells_initials(text, *place, taken)]
        for start, end in sorted(_drop_sums(text, places, taken)):
            span = taken.like._replace(start=start, end=end)
            may_be_words = taken.is_everyday and not _reads_as_taken(text, span, taken)
            if may_be_words or (is_identifier(span) and reads_as_quantity(text, start, end)):
                span = span._replace(detector=BY_EVERYDAY, confidence=UNSURE)
            yield _Match(taken, span)


def _drop_sums(text: str, places: list[tuple[int, int]], taken: Taken) -> list[tuple[int, int]]:
    """Return the places without those where an identifier's figures are a sum of money."""
    if not is_identifier(taken.like):
        return places
    return [place for place in places if not is_sum(text, *place)]


def _match_run(text: str, run: Sequence[re.Match[str]], taken: Taken) -> tuple[int, int] | None:
    """Return the range of a run of words if it is the taken words, with the same signs between.

    The range includes the signs that the taken words begin and end with, where the text has them.
    """
    start = run[0].start()
    end = run[-1].end()
    if split_parts(text[start:end]) != taken.parts:
        return None
    leading_signs, *taken_gaps, trailing_signs = TOKEN.split(taken.words)
    _, *text_gaps, _ = TOKEN.split(text[start:end])
    if _drop_spacing(taken_gaps) != _drop_spacing(text_gaps):
        return None
    if text.endswith(leading_signs, 0, start):
        start -= len(leading_signs)
    if text.startswith(trailing_signs, end):
        end += len(trailing_signs)
    return start, end


def _drop_spacing(gaps: Iterable[str]) -> list[str]:
    return [_SPACING.sub("", gap) for gap in gaps]


def _only_spells_initials(text: str, start: int, end: int, taken: Taken) -> bool:
    """Return whether a word only spells initials that were taken out, as "do" spells "DO"."""
    here = text[start:end]
    is_short_word = taken.is_everyday and here.isalpha() and len(here) <= _INITIALS
    if not is_short_word or taken.like.category not in PEOPLE or is_given_name(here.lower()):
        return False
    were_initials = all(map(str.isupper, taken.written or {taken.words}))
    return were_initials and not here.isupper() and not _reads_as_name(text, start, end)


def _reads_as_taken(text: str, span: Span, taken: Taken) -> bool:
    """Return whether everyday words certainly mean here what they meant where they were taken out.

    They must have the capitals that they had, or more. One word alone must also read as a name,
    as "Hope" does in "she saw Hope".
    """
    here = " ".join(text[span.start : span.end].split())
    if not any(here in _list_capitalisations(spelling) for spelling in taken.written):
        return False
    if taken.from_list or len(taken.parts) > 1:
        return True
    is_abbreviation = here.isupper() and len(here) <= _INITIALS
    if is_abbreviation and span.category in PEOPLE and not is_given_name(here.lower()):
        return False  # Gwen Pritchard's initials are also "the GP"
    return _reads_as_name(text, span.start, span.end)


def may_be_everyday_words(text: str, start: int, end: int) -> bool:
    """Return whether a name's words may have their everyday meaning here, as in "we hope"."""
    is_everyday_text = all(
        _is_everyday_part(fold_word(part)) for part in split_parts(text[start:end])
    )
    return is_everyday_text and not _reads_as_name(text, start, end)


def _reads_as_name(text: str, start: int, end: int) -> bool:
    # A capital says nothing at the start of a sentence, or among other capitals.
    needs_capital = opens_sentence(*before(text, start)) or is_shouted(text, start, end)
    if text[start].isupper() and not needs_capital:
        return True
    return is_mention(text, start, fold_word(split_parts(text[start:end])[0]))


def _list_capitalisations(spelling: str) -> set[str]:
    first_capital = spelling[:1].upper() + spelling[1:]
    return {spelling, first_capital, spelling.title(), spelling.upper()}
