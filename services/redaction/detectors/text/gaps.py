"""Where the layout sets words apart: a cell's edge, a wide gap, or the end of a short line.

Typed text shows a gap as a tab, a bar, a run of spaces or a line break. The text of a page has a
plain space there, so the gap is measured from the boxes of its words. Every stored reading has
those, and no offset moves.
"""

import re
from bisect import bisect_right
from collections.abc import Sequence
from functools import cached_property
from itertools import pairwise
from operator import attrgetter
from statistics import median_low
from typing import NamedTuple, cast

from services.redaction.detectors.text.layout import evened, unwrapped
from services.redaction.domain.reading.model import Block, Page, Word, Words

_BETWEEN_WORDS = re.compile(r"\s+(?:(?<=\n)>[\s>]*|\|\s+)?")
_TYPED_GAP = re.compile(r"\t|\||   ")
_FIELD_NAME = re.compile(r"[A-Z][\w/]*(?: \w+)?:")
_START = attrgetter("start")

_WIDEST_SPACE = 1.5  # letters; in typewriting a space is as wide as one
_WIDE_IN_SPACES = 2.6  # two spaces after a full stop are narrower
_WIDE_IN_LETTERS = 2.0  # for a line that has no ordinary space
_WIDE_IN_HEIGHTS = 0.8
_EVEN = 0.5  # of a line's height: by so much the spaces of a justified line may differ
_NEAR = 60  # words to either side, which hold the rest of a line and its neighbours


class Gap(NamedTuple):
    """The range of the white space that sets two words apart."""

    start: int
    end: int
    ends_line: bool


class Gaps:
    """The gaps of one text. Only the places that are asked about are measured."""

    def __init__(self, text: str, pages: Sequence[Page], rows: Sequence[Block]) -> None:
        self._text = text
        self._pages = pages
        self._rows = rows

    def find(self, start: int, end: int) -> list[Gap]:
        """Return the gaps between the words of a range, in order."""
        gaps = []
        end = min(end, len(self._text))
        for space in _BETWEEN_WORDS.finditer(self._text, start, end):
            if space.start() == start or space.end() == end:
                continue
            if gap := self._judge_space(space):
                gaps.append(gap)
        return gaps

    def is_line_end(self, place: int) -> bool:
        """Return whether the word that ends here is the last of its line, full or not."""
        if self._text.startswith("\n", place):
            return True
        if not self._pages:
            return False
        words = self._pages[bisect_right(self._pages, place, key=_START) - 1].words
        index = cast("Words", words).count_before(place)
        return 0 < index < len(words) and words[index - 1].line != words[index].line

    def write_out(self, start: int, end: int) -> str:
        """Return a range as it would be typed, with a line break or a tab for each measured gap."""
        characters = list(self._text[start:end])
        for gap in self.find(start, end):
            if self._text[gap.start : gap.end] == " ":
                characters[gap.start - start] = "\n" if gap.ends_line else "\t"
        return "".join(characters)

    @cached_property
    def _flowing(self) -> str:
        return unwrapped(evened(self._text))

    def _judge_space(self, space: re.Match[str]) -> Gap | None:
        start, end = space.span()
        if "\n" in space[0]:
            was_full = "\n" not in self._flowing[start:end]
            goes_on = was_full or self._text[end].islower()
            return None if goes_on else Gap(start, end, ends_line=True)
        if _TYPED_GAP.search(space[0]):
            return Gap(start, end, ends_line=False)
        return self._measure_space(start, end) if self._pages else None

    def _measure_space(self, start: int, end: int) -> Gap | None:
        page = self._pages[bisect_right(self._pages, end, key=_START) - 1]
        index = cast("Words", page.words).count_before(end)
        if not 0 < index < len(page.words):
            return None
        before, word = page.words[index - 1], page.words[index]
        if (before.end, word.start) != (start, end) or self._runs_on(before, word):
            return None
        lines = self._list_lines(page, index)
        if before.line == word.line:
            is_wide = _is_wide(word.x0 - before.x1, lines[word.line])
            if is_wide and not _is_justified(word.line, lines):
                return Gap(start, end, ends_line=False)
        elif self._is_short_line(page, before, word, lines):
            return Gap(start, end, ends_line=True)
        return None

    def _runs_on(self, before: Word, word: Word) -> bool:
        """Return whether two words show by themselves that no gap parts them, as nearly all do."""
        if before.line == word.line:
            return _is_narrow(word.x0 - before.x1, [word])
        return self._text[word.start].islower()

    def _list_lines(self, page: Page, index: int) -> dict[int, list[Word]]:
        """Return the words near one in its paragraph or cell, by the number of their line."""
        place = page.words[index].start
        first = max(self._text.rfind(mark, page.start, place) for mark in "\n\t")
        lines: dict[int, list[Word]] = {}
        for word in page.words[max(0, index - _NEAR) : index + _NEAR]:
            if word.start <= first:
                continue
            lines.setdefault(word.line, []).append(word)
            if self._text.startswith(("\n", "\t"), word.end):
                break
        return lines

    def _is_short_line(
        self, page: Page, last: Word, following: Word, lines: dict[int, list[Word]]
    ) -> bool:
        """Return whether a line was ended on purpose, and not because it was full."""
        if self._text[last.end - 1] == "." and _FIELD_NAME.match(self._text, following.start):
            return True
        if self._is_in_row(last.start):
            # The reader knows where a cell ends, and has given its short lines a line break.
            return False
        if _ends_with_a_cell(last.line, lines):
            return True
        _, *later_lines = lines.values()
        if any(self._text[line[0].start].islower() for line in later_lines):
            # Running text shows how wide its own column is.
            margin = max(line[-1].x1 for line in lines.values())
        else:
            margin = _find_margin(page, last)
        needed = (last.y1 - last.y0) + (following.x1 - following.x0)
        return last.x1 + needed < margin

    def _is_in_row(self, place: int) -> bool:
        index = bisect_right(self._rows, place, key=_START) - 1
        return index >= 0 and place < self._rows[index].end


def _is_narrow(width: float, words: Sequence[Word]) -> bool:
    """Return whether so much room is too little for a gap, in any line that has these words."""
    return width <= _WIDE_IN_HEIGHTS * max(word.y1 - word.y0 for word in words)


def _is_wide(width: float, line: Sequence[Word]) -> bool:
    """Return whether so much room is clearly more than the spaces of a line."""
    if _is_narrow(width, line):
        return False
    letters = sum(word.end - word.start for word in line)
    letter = sum(word.x1 - word.x0 for word in line) / letters
    spaces = [space for space in _measure_spaces(line) if space < _WIDEST_SPACE * letter]
    if not spaces:
        return width > _WIDE_IN_LETTERS * letter
    return width > _WIDE_IN_SPACES * median_low(spaces)


def _ends_with_a_cell(number: int, lines: dict[int, list[Word]]) -> bool:
    """Return whether a line's last word stands apart, as it does in a row and not in prose."""
    spaces = _measure_spaces(lines[number])
    return bool(spaces) and _is_wide(spaces[-1], lines[number]) and not _is_justified(number, lines)


def _is_justified(number: int, lines: dict[int, list[Word]]) -> bool:
    """Return whether a line was stretched evenly to its column's edge, and its text goes on."""
    if number + 1 not in lines:
        return False
    line = lines[number]
    slack = _EVEN * max(word.y1 - word.y0 for word in line)
    spaces = _measure_spaces(line)
    margin = max(other[-1].x1 for other in lines.values())
    return max(spaces) - min(spaces) < slack and margin - line[-1].x1 < slack


def _measure_spaces(line: Sequence[Word]) -> list[float]:
    return [word.x0 - before.x1 for before, word in pairwise(line)]


def _find_margin(page: Page, last: Word) -> float:
    """Return how far a line could have gone: to the words beside it, or to the page's margin."""
    # The right margin is taken to be as wide as the left one.
    margin = page.width - min(word.x0 for word in page.words)
    for word in page.words:
        is_beside = word.x0 > last.x1 and word.y0 < last.y1 and last.y0 < word.y1
        if is_beside:
            margin = min(margin, word.x0)
    return margin
