"""Finds where each word on the pages of a built copy comes from. This module does no I/O.

It starts from the copy, so no word of it is passed over. One that is not found in the source is
still listed, by itself. What the source has and the copy does not print is never listed.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from rapidfuzz.distance import LCSseq, Levenshtein

from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import is_withheld
from shared.text.words import WORD

Range = tuple[int, int]

# A sign counts as a word: a tick or a question mark can be all that a cell says.
_WORD_OR_SIGN = re.compile(rf"{WORD.pattern}|[^\w\s]")
_SPACE = re.compile(r"\s*")
_MOST_FOR_SUBSEQUENCE = 20_000  # words, which take 50 MB


class _Expected(NamedTuple):
    """A word that the copy may print: of the source, or of the ``replacement`` of some words."""

    word: str
    start: int
    end: int
    replacement: Replacement | None = None


@dataclass(slots=True)
class TracedPage:
    """The words of one page, by where they come from."""

    source: list[Range] = field(default_factory=list)
    replacements: set[Replacement] = field(default_factory=set)
    untraced: set[str] = field(default_factory=set)


def list_words(text: str) -> list[str]:
    """Return the words and signs of a text, as they are compared here."""
    return _WORD_OR_SIGN.findall(text)


def trace_pages(
    pages: Sequence[str],
    text: str,
    within: Sequence[Range],
    written: Sequence[Replacement],
    fixed_words: Collection[str],
) -> list[TracedPage]:
    """Return where the words of these ``pages`` come from, ``within`` some ranges of ``text``.

    ``written`` is what the copy has in place of what. ``fixed_words`` are Lockgate's own.
    """
    expected = [word for place in within for word in _list_expected(text, place, written)]
    printed = [(index, word) for index, page in enumerate(pages) for word in list_words(page)]
    source_of = _align([word for _, word in printed], [wanted.word for wanted in expected])

    traced = [TracedPage() for _ in pages]
    for position, (index, word) in enumerate(printed):
        page = traced[index]
        if position not in source_of:
            if word not in fixed_words:
                page.untraced.add(word)
            continue
        found = expected[source_of[position]]
        if found.replacement is None:
            _add_range(page.source, (found.start, found.end), text)
        elif not is_withheld(found.replacement):
            page.replacements.add(found.replacement)
    return traced


def _align(printed: Sequence[str], expected: Sequence[str]) -> dict[int, int]:
    """Return the index of the expected word for each printed word that has one, in order."""
    # The longest common subsequence finds most, but its memory grows with the square of the text.
    is_long = max(len(printed), len(expected)) > _MOST_FOR_SUBSEQUENCE
    changes = (Levenshtein if is_long else LCSseq).opcodes(printed, expected)
    return {
        run.a + step: run.b + step
        for run in changes.as_matching_blocks()
        for step in range(run.size)
    }


def _list_expected(text: str, place: Range, written: Sequence[Replacement]) -> Iterator[_Expected]:
    start, end = place
    reached = start
    for replacement in written:
        if replacement.end <= start or end <= replacement.start:
            continue
        yield from _list_source_words(text, reached, replacement.start)
        for word in list_words(replacement.text):
            yield _Expected(word, replacement.start, replacement.end, replacement)
        reached = max(reached, replacement.end)
    yield from _list_source_words(text, reached, end)


def _list_source_words(text: str, start: int, end: int) -> Iterator[_Expected]:
    for word in _WORD_OR_SIGN.finditer(text, start, end):
        yield _Expected(word[0], *word.span())


def _add_range(ranges: list[Range], place: Range, text: str) -> None:
    """Add a word with the space after it, so that words which follow each other make one range."""
    start, end = place
    space = _SPACE.match(text, end)
    assert space is not None
    if ranges and ranges[-1][1] == start:
        start, _ = ranges.pop()
    ranges.append((start, space.end()))
