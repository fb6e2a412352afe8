"""What became of each line that text recognition found: surely read, covered, or passed.

A line is surely read unless it is handwritten or lies under a spot of writing that was not read.
Such a line is covered when all its words are hidden, or the whole spot is; else it is passed if a
person confirmed its page or decided on its spot. What remains has been checked by nobody.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import attrgetter

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Page, PageSource, Reading, Spot, SpotKind, Word
from services.redaction.domain.reading.recognised import Range, overlaps
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.withheld import with_covers
from services.redaction.engine.copies.pipeline import Wanted, is_paged, written
from services.redaction.proof.certificate import Lines
from services.redaction.proof.report import TESSERACT

_BY_HAND = frozenset((SpotKind.HANDWRITING, SpotKind.SIGNATURE))
_WRITING = _BY_HAND | {SpotKind.UNREAD, SpotKind.TEXT}
_SLACK = 1.0  # points: stored boxes are rounded


def count_lines(reading: Reading, wanted: Wanted, labeller: Labeller) -> Lines:
    """The lines of an edition's recognised pages by state."""
    pages = [page for page in reading.pages if page.source is PageSource.OCR]
    if not pages or not is_paged(reading, wanted):
        return Lines()
    covers = with_covers(reading, wanted.withheld, wanted.regions, wanted.chosen_pictures)
    hidden = merge_ranges((one.start, one.end) for one in written(reading, wanted, labeller))
    found = [line for page in pages for line in _judge_lines(page, reading, wanted, covers, hidden)]
    states = Counter(state for state, _ in found)
    by_hand = {state for state, handwritten in found if handwritten} - {"covered"}
    handwriting = "unchecked" if "unchecked" in by_hand else "checked" if by_hand else "none"
    # Readings that name no engine were made when tesseract was the reader.
    return Lines(reading.engine or TESSERACT, **states, handwriting=handwriting)


def _judge_lines(
    page: Page, reading: Reading, wanted: Wanted, covers: Sequence[Region], hidden: Sequence[Range]
) -> Iterator[tuple[str, bool]]:
    """The state of each line of a page, and whether it is handwritten."""
    spots = [one for one in reading.spots if one.page == page.number and one.kind in _WRITING]
    boxes = [one for one in covers if one.page == page.number]
    left = [one for one in wanted.passed if one.page == page.number]
    confirmed = page.number in wanted.reviewed

    def judge(*, covered: bool, passed: bool) -> str:
        return "covered" if covered else "passed" if passed or confirmed else "unchecked"

    for spot in spots:
        covered, passed = (any(_holds(one, spot) for one in some) for some in (boxes, left))
        yield judge(covered=covered, passed=passed), spot.kind in _BY_HAND
    words = [word for word in page.words if not any(_has_middle(one, word) for one in spots)]
    for _, line in groupby(sorted(words, key=attrgetter("line")), attrgetter("line")):
        by_hand = [word for word in line if overlaps(reading.handwritten, word.start, word.end)]
        covered = all(
            overlaps(hidden, word.start, word.end) or any(_holds(one, word) for one in boxes)
            for word in by_hand
        )
        yield (judge(covered=covered, passed=False), True) if by_hand else ("read", False)


def _holds(box: Region, inner: Spot | Word) -> bool:
    room = inner.x0 - box.x0, inner.y0 - box.y0, box.x1 - inner.x1, box.y1 - inner.y1
    return min(room) >= -_SLACK


def _has_middle(spot: Spot, word: Word) -> bool:
    across, down = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
    return spot.x0 <= across <= spot.x1 and spot.y0 <= down <= spot.y1
