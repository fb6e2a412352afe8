"""A reading without its reader's notes, with the way from each of the two texts to the other."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import accumulate
from operator import itemgetter

from services.redaction.domain.reading.model import Block, Page, Reading, Word
from services.redaction.domain.reading.reader_headings import list_reader_headings
from services.redaction.domain.reading.reader_notes import Range, list_notes

_AFTER_A_WORD = "\n\t .,;:!?)]"


class SendersWords:
    """``text`` is what the sender wrote; ``cuts`` are the ranges of the reading that it lacks.

    ``notes`` are the ranges to leave out, where they are not all of the reader's notes.
    """

    def __init__(self, reading: Reading, notes: Iterable[Range] | None = None) -> None:
        self._reading = reading
        self.cuts = list(
            _take_spaces(reading.text, list_notes(reading) if notes is None else notes)
        )
        self._ends = [end for _, end in self.cuts]
        self._removed = [0, *accumulate(end - start for start, end in self.cuts)]
        self._gaps = [end - gone for end, gone in zip(self._ends, self._removed[1:], strict=True)]
        self.text = "".join(
            reading.text[start:end] for start, end in self.list_between(0, len(reading.text))
        )

    @cached_property
    def headings(self) -> list[Range]:
        """The ranges of the reading that ``text`` keeps although the reader wrote them."""
        return list(list_reader_headings(self._reading))

    def list_between(self, start: int, end: int) -> Iterator[Range]:
        """The parts of a range of the reading that are no notes."""
        return _list_outside(self.cuts, start, end)

    def list_outside_headings(self, start: int, end: int) -> Iterator[Range]:
        """The parts of a range of the reading that are neither notes nor the reader's headings."""
        for part in self.list_between(start, end):
            yield from _list_outside(self.headings, *part)

    def shift(self, at: int) -> int:
        """A place of the reading as a place of ``text``."""
        passed = bisect_right(self._ends, at)
        inside = max(0, at - self.cuts[passed][0]) if passed < len(self.cuts) else 0
        return at - self._removed[passed] - inside

    def restore(self, start: int, end: int) -> Range:
        """A range of ``text`` in the reading, without the notes at its edges."""
        return (
            start + self._removed[bisect_right(self._gaps, start)],
            end + self._removed[bisect_left(self._gaps, end)],
        )

    def make_reading(self) -> Reading:
        """The reading of ``text``, with its blocks and pages only."""
        if not self.cuts:
            return self._reading
        blocks = (self._shift_block(one) for one in self._reading.blocks)
        return Reading(
            self._reading.file_type,
            self.text,
            tuple(one for one in blocks if one.start < one.end),
            tuple(map(self._shift_page, self._reading.pages)),
            notes=(),
            has_earlier_sentences=self._reading.has_earlier_sentences,
        )

    def _shift_block(self, block: Block) -> Block:
        cells = tuple((self.shift(start), self.shift(end)) for start, end in block.cells)
        return replace(block, start=self.shift(block.start), end=self.shift(block.end), cells=cells)

    def _shift_page(self, page: Page) -> Page:
        words = (Word(self.shift(one.start), self.shift(one.end), *one[2:]) for one in page.words)
        return replace(
            page,
            start=self.shift(page.start),
            end=self.shift(page.end),
            words=[one for one in words if one.start < one.end],
        )


def blank_notes(text: str, notes: Sequence[Range]) -> str:
    """A text with spaces in place of its notes."""
    parts, done = [], 0
    for start, end in notes:
        parts += [text[done:start], " " * (end - start)]
        done = end
    return "".join([*parts, text[done:]])


def _list_outside(ranges: Sequence[Range], start: int, end: int) -> Iterator[Range]:
    """The parts of a range that lie outside these, which are in order."""
    for at in range(bisect_right(ranges, start, key=itemgetter(1)), len(ranges)):
        first, last = ranges[at]
        if first >= end:
            break
        if start < first:
            yield start, first
        start = last
    if start < end:
        yield start, end


def _take_spaces(text: str, notes: Iterable[Range]) -> Iterator[Range]:
    """A note that stands by itself goes with the space or the line that it was given."""
    done, before = 0, "\n"  # the last character that stays
    for start, end in notes:
        first, last, free = max(start, done), end, start > done
        before = text[start - 1] if free else before
        if text.startswith("[", start) and text.endswith("]", start, end):
            after = text[end : end + 1]
            if free and ((before == " " and after in _AFTER_A_WORD) or before == after == "\n"):
                first -= 1
                before = text[first - 1] if first > done else "\n"
            elif after == " " and before.isspace():
                last += 1
        yield first, last
        done = last
