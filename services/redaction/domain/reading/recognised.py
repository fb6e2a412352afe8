"""What text recognition only guessed: handwriting, and words that it doubts. No I/O here."""

from bisect import bisect_right
from collections.abc import Sequence
from operator import itemgetter

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Page, Reading, Spot, SpotKind, Word

Range = tuple[int, int]


def list_guesses(reading: Reading) -> list[Range]:
    """The ranges of the text that no recipient is shown as the record's words, in order."""
    return list(merge_ranges([*reading.handwritten, *reading.doubtful]))


def list_handwritten_pages(reading: Reading) -> tuple[int, ...]:
    """The numbers of the pages with any handwriting, which both readers must confirm."""
    return tuple(
        page.number for page in reading.pages if overlaps(reading.handwritten, page.start, page.end)
    )


def list_mostly_unread(reading: Reading) -> list[int]:
    """The numbers of the pages on which most writing, by its length, could not be read."""
    unread: dict[int, list[Spot]] = {}
    for spot in (spot for spot in reading.spots if spot.kind is SpotKind.UNREAD):
        unread.setdefault(spot.page, []).append(spot)

    def count_spare(page: Page, word: Word) -> float:
        x, y = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
        lost = any(one.x0 <= x <= one.x1 and one.y0 <= y <= one.y1 for one in unread[page.number])
        return max(word.x1 - word.x0, word.y1 - word.y0) * (-1 if lost else 1)

    return [
        page.number
        for page in reading.pages
        if page.number in unread and sum(count_spare(page, word) for word in page.words) < 0
    ]


def overlaps(ranges: Sequence[Range], start: int, end: int) -> bool:
    """Whether any of some ranges, in order and apart, shares a character with another."""
    at = bisect_right(ranges, start, key=itemgetter(1))
    return start < end and at < len(ranges) and ranges[at][0] < end
