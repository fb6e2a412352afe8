"""Typed words that stand on a picture, such as a marking on a chequered banner. No I/O.

They are the record's own words, and were searched like any others. So the cover that Lockgate
offers for the picture leaves them. A box that a person drew, or one over a picture that was not
chosen, takes them.
"""

from typing import Protocol

from services.redaction.domain.reading.model import Reading, Spot, Word
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import overlaps

_SAME_EDGE = 0.01  # points
_PICTURE_NOTE = "[picture]"


class LabelledBox(Protocol):
    """A box on a page, as it is stored or as a copy is planned with it."""

    @property
    def page(self) -> int:
        """The number of its page."""

    @property
    def x0(self) -> float:
        """Its left edge."""

    @property
    def y0(self) -> float:
        """Its top edge."""

    @property
    def x1(self) -> float:
        """Its right edge."""

    @property
    def y1(self) -> float:
        """Its bottom edge."""

    @property
    def label(self) -> str:
        """What is written on it."""


def find_words_on_backdrop(reading: Reading, box: LabelledBox) -> frozenset[int]:
    """Return the starts of the typed words that stay on a box; none unless it covers a backdrop."""
    if not any(_is_cover_of(box, reading.spots[number]) for number in reading.backdrops):
        return frozenset()
    notes, staying = list_notes(reading), set()
    for word in list_words_of_lines(reading, box):
        if reading.text[word.start : word.end] == _PICTURE_NOTE:
            continue
        if overlaps(notes, word.start, word.end):
            # A strike or a ring would go with the picture, and its words would then say otherwise.
            return frozenset()
        if _meets(box, word) and not overlaps(reading.recognised, word.start, word.end):
            staying.add(word.start)
    return frozenset(staying)


def list_words_of_lines(reading: Reading, box: LabelledBox) -> list[Word]:
    """Return all words of the lines that a box meets: a reader's note may stand beside the box."""
    words = reading.pages[box.page - 1].words
    lines = {word.line for word in words if _meets(box, word)}
    return [word for word in words if word.line in lines]


def _meets(box: LabelledBox, word: Word) -> bool:
    return box.x0 < word.x1 and word.x0 < box.x1 and box.y0 < word.y1 and word.y0 < box.y1


def _is_cover_of(box: LabelledBox, spot: Spot) -> bool:
    offsets = box.x0 - spot.x0, box.y0 - spot.y0, box.x1 - spot.x1, box.y1 - spot.y1
    is_in_place = box.page == spot.page and max(map(abs, offsets)) <= _SAME_EDGE
    return is_in_place and box.label == spot.kind.capitalize()
