"""Pages that stand elsewhere in the case as well, compared word by word. No I/O here.

A page is *the same* when every word of it stands there in the same order, spelling, case and
column, with the same marks, and nothing is left out at its edges: there the other file has the edge
of a page too, or goes on as this one does. So a letter is the same after it was quoted, or printed
with other page breaks, and a checklist is not once a tick has moved. A page that may show more than
its reading has, such as a scan or a page with a picture, is the same only in an identical file.
Any other page of which much stands elsewhere is a *near copy*, with its differences.
"""

import re
from array import array
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import cached_property
from itertools import accumulate, chain, islice, pairwise

from rapidfuzz import fuzz

from services.redaction.domain.reading.model import EditionKind, PageSource, Reading
from services.redaction.domain.reading.pagination import Pagination, ShownPage
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.senders_words import blank_notes
from services.redaction.domain.repeats.word_columns import WordColumns, is_same_edge
from services.redaction.domain.repeats.word_marks import list_marks
from shared.text.folding import fold_letters

Run = tuple[int, int, int]
"""Equal words: the number of the first in this file and in the other, and how many."""

NEAR_SHARE = 0.35
"""How much of a page stands in the other file if it is a near copy, or holds a quoted mail."""
_WORD = re.compile(r"\S+")
_PHRASE = 4  # words by which a place is looked up; fewer in a row are equal by chance
_STEP = 3
_MOST_PLACES = 20
_HARMLESS = frozenset(("embedded-files", "images-not-read", "marks-on-pages", "pale-text"))
"""Warnings that leave a page without pictures showing no more than its reading has."""
_FEWEST_WORDS = 40  # a page with fewer is a cover or a divider
_MOST_WORDS = 3_000  # on a page whose differences are worked out
_MISREAD = 65  # per cent of letters that agree, as in "the" and "tho"
_SAME_TEXT = 0.9  # of a file's words


class PagedWords:
    """The sender's words of a file in the order of its pages, numbered from 0."""

    def __init__(self, reading: Reading) -> None:
        self.reading = reading
        self.pages = Pagination(reading).pages
        self.columns = WordColumns(reading)
        self._text = text = blank_notes(reading.text, list_notes(reading))
        by_page = [
            [word for start, end in _list_ranges(page) for word in text[start:end].split()]
            for page in self.pages
        ]
        self.words = list(chain.from_iterable(by_page))
        self.edges = [0, *accumulate(map(len, by_page))]

    @cached_property
    def starts(self) -> array[int]:
        """Where each word begins in the text."""
        ranges = (one for page in self.pages for one in _list_ranges(page))
        text = self._text
        return array("q", (word.start() for one in ranges for word in _WORD.finditer(text, *one)))

    @cached_property
    def marks(self) -> Mapping[int, Collection[str]]:
        """What picks out a word or stands beside it, by the word's number."""
        return list_marks(self.reading, self.starts, self.words)

    def get_bounds(self, page: int) -> tuple[int, int]:
        """The number of a page's first word, and of the word after its last."""
        return self.edges[page - 1], self.edges[page]

    def find_page(self, word: int) -> int:
        """The page on which a word stands."""
        return min(bisect_right(self.edges, word), len(self.pages))

    def find_range(self, first: int, after: int) -> tuple[int, int]:
        """Where some words stand in the text."""
        return self.starts[first], self.starts[after - 1] + len(self.words[after - 1])

    def find_lefts(self, word: int) -> dict[int, float] | None:
        """``WordColumns.find_printed`` of the page on which a word stands."""
        return self.columns.find_printed(self.pages[self.find_page(word) - 1].printed)

    def is_recognised(self, page: int) -> bool:
        """Return whether a page's words were read from its pixels, and so may be misread."""
        printed = self.pages[page - 1].printed
        return printed is not None and printed.source is PageSource.OCR

    def is_typed(self, page: int) -> bool:
        """Whether a copy of the page shows its words, their layout and marks, and nothing else."""
        printed = self.pages[page - 1].printed
        plain = printed is None or (printed.source is PageSource.TEXT and not printed.has_images)
        spotted = any(spot.page == page for spot in self.reading.spots)
        typeset = self.reading.edition is EditionKind.TEXT
        # Readings without notes are older, and kept their pages only where words were in doubt.
        laid_out = self.reading.notes is not None and _HARMLESS.issuperset(self.reading.warnings)
        return plain and not spotted and (typeset or laid_out)


def _list_ranges(page: ShownPage) -> list[tuple[int, int]]:
    return [(one.start, one.end) for one in page.blocks] or [(page.start, page.end)]


@dataclass(frozen=True, slots=True)
class Match:
    """A page and the ``other_pages`` on which its words stand in another file.

    ``differences`` are ranges of this text: other words, or the word beside something left out.
    """

    page: int
    other_pages: tuple[int, ...]
    same: bool
    runs: tuple[Run, ...]
    differences: tuple[tuple[int, int], ...] = ()


def match_identical(file: PagedWords) -> Iterator[Match]:
    """Every page of a file, as it stands in another of the same bytes."""
    for page, (first, after) in enumerate(pairwise(file.edges), start=1):
        runs = ((first, first, after - first),) if after > first else ()
        yield Match(page, (page,), same=True, runs=runs)


def match_within(file: PagedWords) -> Iterator[Match]:
    """The pages that repeat an earlier page of the same file word for word."""
    versions: dict[tuple[str, ...], list[int]] = defaultdict(list)  # with words in other columns
    for page, (first, after) in enumerate(pairwise(file.edges), start=1):
        if after - first < _FEWEST_WORDS:
            continue
        earlier = versions[tuple(file.words[first:after])]
        found = [_match_repeat(file, page, one) for one in earlier[:_MOST_PLACES]]
        if found:
            yield min(found, key=lambda one: len(one.differences))
        if all(one.differences for one in found):
            earlier.append(page)


def _match_repeat(file: PagedWords, page: int, earlier: int) -> Match:
    first, after = file.get_bounds(page)
    runs = ((first, file.edges[earlier - 1], after - first),)
    moved = tuple(list_moved(file, file, runs))
    same = not moved and file.is_typed(page) and file.is_typed(earlier)
    return Match(page, (earlier,), same, runs, moved)


def match_pages(file: PagedWords, pages: Collection[int], other: PagedWords) -> Iterator[Match]:
    """Those of some pages that are the same in the other file, or near copies."""
    for page, shift in _find_shifts(file, pages, other):
        first, after = file.get_bounds(page)
        runs = _align(file.words, first, after, other.words, shift)
        if sum(count for *_, count in runs) < NEAR_SHARE * (after - first):
            continue
        differing = [file.find_range(*one) for one in _list_differences(file, page, other, runs)]
        differing += [one for one in list_moved(file, other, runs) if one not in differing]
        last = runs[-1][1] + runs[-1][2] - 1
        yield Match(
            page,
            tuple(range(other.find_page(runs[0][1]), other.find_page(last) + 1)),
            not differing and file.is_typed(page),
            tuple(runs),
            tuple(sorted(differing)),
        )


def list_moved(file: PagedWords, other: PagedWords, runs: Iterable[Run]) -> list[tuple[int, int]]:
    """The ranges of those equal words that have another column or mark in the other file."""
    moved = []
    for first, there, count in runs:
        for word, theirs in enumerate(range(there, there + count), first):
            start, their_start = file.starts[word], other.starts[theirs]
            same = file.columns.written.get(start) == other.columns.written.get(their_start)
            lefts, their_lefts = file.find_lefts(word), other.find_lefts(theirs)
            if lefts is not None and their_lefts is not None:  # a page's cells are only guessed
                edges = lefts.get(start), their_lefts.get(their_start)
                same = same if edges == (None, None) else is_same_edge(*edges)
            if not same or file.marks.get(word) != other.marks.get(theirs):
                moved.append(file.find_range(word, word + 1))
    return moved


def find_stretches(file: PagedWords, other: PagedWords, runs: Iterable[Run]) -> tuple[int, ...]:
    """The ``stretches`` of a ``PageCopy``: runs of equal words, cut where their spacing differs."""
    found: list[int] = []
    for first, there, count in runs:
        for word in range(count):
            start, end = file.find_range(first + word, first + word + 1)
            theirs = other.starts[there + word]
            if found and start - theirs == found[-3] - found[-2]:
                gap = file.reading.text[found[-3] + found[-1] : start]
                if gap.isspace():
                    found[-1] = end - found[-3]
                    continue
            found += [start, theirs, end - start]
    return tuple(found)


def list_misread(
    file: PagedWords, other: PagedWords, match: Match
) -> Iterator[tuple[range, range]]:
    """Yield the words beside a page's runs, here and in the other file, that are nearly the same.

    Two scans of a page differ in letters. Two people's answers on one form differ in words.
    """
    first, after = file.get_bounds(match.page)
    (begin, begin_there, _), (last, last_there, _) = match.runs[0], match.runs[-1]
    top = (first, max(0, begin_there - (begin - first)), 0)
    foot = (after, min(len(other.words), last_there + (after - last)), 0)
    for (here, there, count), (next_here, next_there, _) in pairwise([top, *match.runs, foot]):
        own = "".join(file.words[here + count : next_here]).casefold()
        theirs = "".join(other.words[there + count : next_there]).casefold()
        if own and fuzz.ratio(own, theirs) >= _MISREAD:
            yield range(here + count, next_here), range(there + count, next_there)


def find_misread_stretches(
    file: PagedWords, other: PagedWords, match: Match, is_everyday: Callable[[str], bool]
) -> tuple[int, ...]:
    """Return the ``stretches`` of a near copy: each rare word that two scans spell differently.

    A search for what was redacted finds the words that they spell alike.
    """
    if not file.is_recognised(match.page) and not any(map(other.is_recognised, match.other_pages)):
        return ()
    found: list[int] = []
    for own_words, their_words in list_misread(file, other, match):
        spellings = {word: fold_letters(file.words[word]) for word in own_words}
        for theirs in their_words:
            their_spelling = fold_letters(other.words[theirs])
            _, word = max((fuzz.ratio(their_spelling, spellings[own]), own) for own in own_words)
            spelling = spellings[word]
            # A detector takes "teacber" for a name, which is no reason to doubt "teacher".
            if spelling and spelling != their_spelling and not is_everyday(spelling):
                length = min(len(file.words[word]), len(other.words[theirs]))
                found += [file.starts[word], other.starts[theirs], length]
    return tuple(found)


def is_same_text(file: PagedWords, other: PagedWords) -> bool:
    """Return whether nearly all of the shorter file stands in the longer, apart from misreading."""
    shorter, longer = sorted((file, other), key=lambda paged: len(paged.words))
    if len(shorter.words) < _FEWEST_WORDS:
        return False
    shared = 0
    for match in match_pages(shorter, range(1, len(shorter.pages) + 1), longer):
        shared += sum(count for *_, count in match.runs)
        shared += sum(len(words) for words, _ in list_misread(shorter, longer, match))
    return shared >= _SAME_TEXT * len(shorter.words)


def _find_shifts(
    file: PagedWords, pages: Collection[int], other: PagedWords
) -> Iterator[tuple[int, int]]:
    """For each page, by how many words most of its phrases stand later in the other file."""
    asked: dict[tuple[str, ...], list[tuple[int, int]]] = defaultdict(list)
    for page in pages:
        first, after = file.get_bounds(page)
        for at in range(first, after - _PHRASE + 1, _STEP):
            asked[tuple(file.words[at : at + _PHRASE])].append((page, at))
    votes: dict[int, Counter[int]] = defaultdict(Counter)
    met: Counter[tuple[str, ...]] = Counter()
    phrases = zip(*(islice(other.words, skip, None) for skip in range(_PHRASE)), strict=False)
    for there, phrase in enumerate(phrases):
        if phrase in asked and met[phrase] < _MOST_PLACES:
            met[phrase] += 1
            for page, at in asked[phrase] if len(asked[phrase]) <= _MOST_PLACES else ():
                votes[page][there - at] += 1
    return ((page, votes[page].most_common(1)[0][0]) for page in sorted(votes))


def _align(words: list[str], first: int, after: int, others: list[str], shift: int) -> list[Run]:
    own, size = words[first:after], after - first
    if first + shift >= 0 and others[first + shift : after + shift] == own:
        return [(first, first + shift, size)]
    if size > _MOST_WORDS:
        return []
    low = max(0, first + shift - size // 2)
    near = others[low : max(low, after + shift + size // 2)]
    blocks = SequenceMatcher(None, own, near, autojunk=False).get_matching_blocks()
    return [(first + at, low + there, count) for at, there, count in blocks if count >= _PHRASE]


def _list_differences(
    file: PagedWords, page: int, other: PagedWords, runs: list[Run]
) -> list[tuple[int, int]]:
    """Ranges of words that the other file lacks; for what this one lacks, the word beside it."""
    first, after = file.get_bounds(page)
    (begin, there, _), (last, last_there, count) = runs[0], runs[-1]
    gaps = [(one[0] + one[2], max(two[0], one[0] + one[2] + 1)) for one, two in pairwise(runs)]
    if begin > first:
        gaps.insert(0, (first, begin))
    elif not _is_whole_edge(file, first, other, there, -1):
        gaps.insert(0, (first, first + 1))
    if last + count < after:
        gaps.append((last + count, after))
    elif not _is_whole_edge(file, after, other, last_there + count, 0):
        gaps.append((after - 1, after))
    return gaps


def _is_whole_edge(file: PagedWords, at: int, other: PagedWords, there: int, side: int) -> bool:
    """Whether a page of the other file ends here too, or both go on with the same phrase."""
    if there in other.edges:
        return True
    own, theirs = (
        words[max(0, edge + side * _PHRASE) : edge + (side + 1) * _PHRASE]
        for words, edge in ((file.words, at), (other.words, there))
    )
    return own == theirs
