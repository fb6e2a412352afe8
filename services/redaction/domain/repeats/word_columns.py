"""In which column a word stands: equal words say different things under "Yes" and "No"."""

import re
from collections.abc import Iterator
from functools import cached_property

from services.redaction.domain.reading.model import BlockKind, Page, PageSource, Reading

_GAP = re.compile(r"(?:\t| {3})\s*+(?=\S)")
_LINE = re.compile(".+")
_LONE = re.compile(r"\S{1,3}(?:\s{2}|\s*$)")
_LONGEST_MARK = 3  # characters
_APART = 2  # heights of a word: no space between the words of a sentence is wider
_SAME_PLACE = 6  # points


class WordColumns:
    """The columns of one reading's words, which are known by where they begin in its text."""

    def __init__(self, reading: Reading) -> None:
        self._reading = reading
        self._lefts: dict[int, dict[int, float]] = {}

    @cached_property
    def written(self) -> dict[int, tuple[int, int, bool]]:
        """Each word that begins a later cell, or follows tabs or a run of spaces, with its place.

        That is the tabs before it in its row, its indent after spaces, and whether it is the first.
        """
        text, found = self._reading.text, {}
        for start, end in self._list_rows():
            tabs = 0
            for gap in _GAP.finditer(text, start, end):
                first, at = gap.start() == start, gap.end()
                if "\t" in gap[0]:
                    tabs += gap[0].count("\t")
                    found[at] = (tabs, 0, first)
                elif not first or _LONE.match(text, at, end):  # indented prose is in no column
                    found[at] = (tabs, at - start, first)
        return found

    def _list_rows(self) -> Iterator[tuple[int, int]]:
        for block in self._reading.blocks:
            if block.kind is BlockKind.ROW:
                yield block.start, block.end
            else:
                lines = _LINE.finditer(self._reading.text, block.start, block.end)
                yield from (one.span() for one in lines)

    def find_printed(self, page: Page | None) -> dict[int, float] | None:
        """The left edges of the words that stand apart on a typed page; None for any other page.

        They tell columns apart also where no table was recognised.
        """
        if page is None or page.source is not PageSource.TEXT:
            return None
        if page.number not in self._lefts:
            self._lefts[page.number] = dict(_list_apart(page))
        return self._lefts[page.number]


def _list_apart(page: Page) -> Iterator[tuple[int, float]]:
    words = list(page.words)
    for at, word in enumerate(words):
        height = word.y1 - word.y0
        before, after = (
            [one for one in beside if abs(one.y1 - word.y1) < height / 2]
            for beside in (words[max(at - 1, 0) : at], words[at + 1 : at + 2])
        )
        free_left = all(word.x0 - one.x1 > _APART * height for one in before)
        free_right = all(one.x0 - word.x1 > _APART * height for one in after)
        if free_left and (before or (free_right and word.end - word.start <= _LONGEST_MARK)):
            yield word.start, word.x0


def is_same_edge(one: float | None, other: float | None) -> bool:
    """Whether two words stand apart at about the same left edge."""
    return one is not None and other is not None and abs(one - other) <= _SAME_PLACE
