"""What text recognition only guessed: handwriting, and words that it doubts. No I/O here."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from operator import itemgetter

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading import Reading

Range = tuple[int, int]


def list_guesses(reading: Reading) -> list[Range]:
    """The ranges of the text that no recipient is shown as the record's words, in order."""
    return list(merge_ranges([*reading.handwritten, *reading.doubtful]))


def list_handwritten_pages(reading: Reading) -> tuple[int, ...]:
    """The numbers of the pages with any handwriting, which both readers must confirm."""
    return tuple(
        page.number for page in reading.pages if overlaps(reading.handwritten, page.start, page.end)
    )


def overlaps(ranges: Sequence[Range], start: int, end: int) -> bool:
    """Whether any of some ranges, in order and apart, shares a character with another."""
    at = bisect_right(ranges, start, key=itemgetter(1))
    return start < end and at < len(ranges) and ranges[at][0] < end
