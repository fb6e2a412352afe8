"""Where cells part single letters, so that the marks of a register are not made into a word."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from services.redaction.readers.base.lines import Box, RawWord, group_words, has_loose_letters
from services.redaction.readers.layout.drawn_tables import find_cell_starts

_ALIGNED = 2.0  # points
_FEW_HEADINGS = 2


def mark_cell_starts(words: list[RawWord], borders: Sequence[Box]) -> list[RawWord]:
    """The words, with ``opens_cell`` set where drawn lines or headings part loose letters."""
    if not has_loose_letters(words):
        return words
    lines = group_words(words)
    loose = [line for line in lines if has_loose_letters(line)]
    if not loose:
        return words
    starts = find_cell_starts(lines, borders)
    for line in loose:
        starts += _find_under_headings(line, lines)
    marked = set(map(id, starts))
    return [replace(word, opens_cell=True) if id(word) in marked else word for word in words]


def _find_under_headings(line: Sequence[RawWord], lines: Sequence[list[RawWord]]) -> list[RawWord]:
    """A line's letters, if most have a heading of their own in one line above them."""
    letters = [word for word in line if len(word.text) == 1]
    steps = (after.x0 - word.x0 for word, after in pairwise(letters))
    if not letters or min(steps, default=0.0) < letters[0].size:  # no heading would fit
        return []
    over = Counter(
        at
        for at, other in enumerate(lines)
        if other[0].y1 <= letters[0].y0 + _ALIGNED
        for word in other
        if len(word.text) > 1 and any(_is_aligned(word, letter) for letter in letters)
    )
    return letters if max(over.values(), default=0) > max(_FEW_HEADINGS, len(letters) / 2) else []


def _is_aligned(word: RawWord, letter: RawWord) -> bool:
    left, right = word.x0 - letter.x0, word.x1 - letter.x1
    return min(abs(left), abs(left + right) / 2) < _ALIGNED
