"""The lines of plain text, with the place at which letters of one width show each word."""

import re
import unicodedata
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate
from typing import NamedTuple

from services.redaction.domain.reading.model import Block, Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import is_withheld
from shared.pdf.glyphs import drawable

TICK = re.compile(r"[\[(]?[xXYN/*\u221a\u2610-\u2612\u2713-\u2718\u25a0\u25cf][\])]?")
_TAB_STOP = 8  # letters
_BARS = "|\u2502\u2551"
_WORD = re.compile(rf"[{_BARS}]|[^\s{_BARS}]+")
_VISIBLE = re.compile(r"\S")
_RULE = re.compile(r"[\s|+:\u2500-\u257f]*+[-=_\u2500-\u257f][-=_\s|+:\u2500-\u257f]*+")
_DASHES = re.compile(r"[-=_\u2500\u2550]+")
_SHORTEST_RULE = 3  # dashes: fewer are marks that say "none"
_ENDS_A_SENTENCE = re.compile(r"[.?!:;][\"')\u2019\u201d]?\Z")
_CHANGED, _WITHHELD = "\0", "\1"  # no reading has either


class Word(NamedTuple):
    """The text from ``start`` to ``end``, which its line shows from ``left`` to ``right``.

    ``said`` has a mask in place of each letter that the copy does not show as it is.
    """

    said: str
    start: int
    end: int
    left: int
    right: int

    @property
    def is_withheld(self) -> bool:
        """Return whether it is a withheld passage, or one line of something that is taken out."""
        return _WITHHELD in self.said

    @property
    def is_changed(self) -> bool:
        """Return whether it has another width in the copy, as a name has."""
        return _CHANGED in self.said or self.is_withheld

    @property
    def is_tick(self) -> bool:
        """Return whether it is a mark that means nothing without its heading."""
        return bool(TICK.fullmatch(self.said))

    @property
    def is_bar(self) -> bool:
        """Return whether it is part of a line that is drawn between two columns."""
        return self.said in _BARS


Phrase = list[Word]
"""Words that follow each other as in a sentence."""


@dataclass
class Line:
    """A line of a paragraph. ``lead`` is the white space that the reader took from before it."""

    block: Block
    start: int
    end: int
    lead: str
    source: Source

    @cached_property
    def said(self) -> str:
        """Return its text with masks. A gap inside what is taken out is masked too."""
        return self.source.mask(self.start, self.end)

    @cached_property
    def is_rule(self) -> bool:
        """Return whether it is only a line of dashes."""
        if not _RULE.fullmatch(self.said):
            return False
        return any(len(dashes) >= _SHORTEST_RULE for dashes in _DASHES.findall(self.said))

    @cached_property
    def words(self) -> list[Word]:
        """Return its words. Those of a rule are its parts, if it has one for each column."""
        places = self.source.list_places(self)
        words = []
        for found in (_DASHES if self.is_rule else _WORD).finditer(self.said):
            said, (first, last) = found[0], found.span()
            if not said.isascii() and drawable(said)[0] != said and _WITHHELD not in said:
                said = _CHANGED * len(said)  # an emoji, for example, is written out in words
            start, end = self.start + first, self.start + last
            words.append(Word(said, start, end, places[first], places[last]))
        return [] if self.is_rule and len(words) == 1 else words

    @cached_property
    def phrases(self) -> list[Phrase]:
        """Return its words, parted wherever there is more than the space of a sentence."""
        phrases: list[Phrase] = []
        for word in self.words:
            if phrases and not self.is_rule and not self._is_gap(phrases[-1][-1], word):
                phrases[-1].append(word)
            else:
                phrases.append([word])
        return phrases

    def _is_gap(self, before: Word, after: Word) -> bool:
        between = self.said[before.end - self.start : after.start - self.start]
        if before.is_bar or after.is_bar or "\t" in between:
            return True
        usual = 2 if _ENDS_A_SENTENCE.search(before.said) else 1
        return len(between) > usual


class Source:
    """A reading's text, and what its copy replaces."""

    def __init__(self, reading: Reading, replacements: Sequence[Replacement]) -> None:
        self.text = reading.text
        self._replacements = replacements
        self._ends = [replacement.end for replacement in replacements]
        self._notes = reading.notes or ()
        self._note_ends = [end for _, end in self._notes]

    def list_lines(self, block: Block, lead: str) -> Iterator[Line]:
        """Yield the lines of a paragraph, except those of which the copy has nothing."""
        start = block.start
        for said in self.text[block.start : block.end].split("\n"):
            end = start + len(said)
            if not self._is_gone(end - len(said.lstrip()), start + len(said.rstrip())):
                yield Line(block, start, end, lead, self)
            start, lead = end + 1, ""

    def _is_gone(self, start: int, end: int) -> bool:
        """Return whether a range lies inside a replacement whose label stands before it."""
        index = bisect_right(self._ends, start)
        if index == len(self._ends) or self._ends[index] < end:
            return False
        return _VISIBLE.search(self.text, self._replacements[index].start, start) is not None

    def mask(self, start: int, end: int) -> str:
        """Return a line's text, with masks for what is replaced and for the reader's notes."""
        letters = list(self.text[start:end])
        for first, last in self._list_notes(start, end):
            letters[first - start : last - start] = _CHANGED * (last - first)
        for index in range(bisect_right(self._ends, start), len(self._ends)):
            replacement = self._replacements[index]
            if replacement.start >= end:
                break
            first, last = max(replacement.start, start), min(replacement.end, end)
            inside = self.text[first:last]
            first += len(inside) - len(inside.lstrip())
            count = len(inside.strip())
            is_passage = is_withheld(replacement) or replacement.start < start
            mask = _WITHHELD if is_passage else _CHANGED
            letters[first - start : first - start + count] = mask * count
        return "".join(letters)

    def list_places(self, line: Line) -> Sequence[int]:
        """Return the place of each letter of a line, and that of its end."""
        text, left = self.text[line.start : line.end], len(line.lead.expandtabs(_TAB_STOP))
        notes = list(self._list_notes(line.start, line.end))
        if text.isascii() and "\t" not in text and not notes:
            return range(left, left + len(text) + 1)
        letters = list(text)
        for first, last in notes:  # the source did not show them, so they took no room
            letters[first - line.start : last - line.start] = [""] * (last - first)
        return list(accumulate(letters, _advance, initial=left))

    def _list_notes(self, start: int, end: int) -> Iterator[tuple[int, int]]:
        """Yield the reader's notes in a line, each with the space that it put before it."""
        for index in range(bisect_right(self._note_ends, start), len(self._notes)):
            first, last = self._notes[index]
            if first >= end:
                break
            if first - 1 > start and self.text[first - 1] == " " != self.text[first - 2]:
                first -= 1
            yield max(first, start), min(last, end)


def _advance(place: int, letter: str) -> int:
    return place + _TAB_STOP - place % _TAB_STOP if letter == "\t" else place + count_places(letter)


def count_places(text: str) -> int:
    """Return how many places a text takes: none for an accent, and two for a Chinese letter."""
    if text.isascii():
        return len(text)
    shown = [letter for letter in text if unicodedata.category(letter) not in {"Mn", "Cf"}]
    return sum(2 if unicodedata.east_asian_width(letter) in {"W", "F"} else 1 for letter in shown)
