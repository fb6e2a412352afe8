"""Covers the box of each answer that is too long for it, and says there where the answer is.

The box shows only a part, whose words are in no reading, so no copy may have its pixels.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from services.redaction.domain.reading.model import LongAnswer, Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import REMOVED, Region

_EDGE = 2.0  # points: a box that reaches no further into a field hides none of its words


@dataclass(frozen=True, slots=True)
class AnswerCover(Region):
    """The cover of the box of the answer that begins at ``start`` in the text."""

    start: int = 0


def cover_long_answers(
    reading: Reading, withheld: Sequence[Replacement], drawn: Sequence[Region]
) -> list[AnswerCover]:
    """Return a cover for each long answer. One over which a person has ``drawn`` is removed."""
    numbers = {page.number for page in reading.pages}  # a preview has only some of them
    return [
        AnswerCover(answer.page, *box, _write_label(number, answer, withheld, drawn), answer.start)
        for number, answer in enumerate(reading.long_answers, 1)
        for box in answer.boxes
        if answer.page in numbers
    ]


def _write_label(
    number: int, answer: LongAnswer, withheld: Sequence[Replacement], drawn: Sequence[Region]
) -> str:
    for passage in withheld:
        if passage.start <= answer.start and answer.end <= passage.end:
            return passage.text
    for x0, y0, x1, y1 in answer.boxes:
        inside = Region(answer.page, x0 + _EDGE, y0 + _EDGE, x1 - _EDGE, y1 - _EDGE)
        if any(box.page == answer.page and box.meets(inside) for box in drawn):
            return REMOVED
    return f"answer {number} is at the end"
