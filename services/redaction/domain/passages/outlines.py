"""Where a passage stands on printed pages. A relative gets no more than the officer is shown."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.passages.record_passages import RecordPassage
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading

_Box = tuple[float, float, float, float]
"""Left, top, right and bottom."""
_PADDING = 2.0  # points


class Outline(NamedTuple):
    """An area of a printed page, in points."""

    page: int
    x: float
    y: float
    width: float
    height: float


def list_outlines(reading: Reading, passage: RecordPassage) -> Iterator[Outline]:
    """Yield the boxes around a passage's words and pictures: one for each page and column."""
    within = Covered(passage.text_ranges)
    for page in reading.pages:
        parts = [(p.x0, p.y0, p.x1, p.y1) for p in passage.pictures if p.page == page.number]
        if within.touches(page.start, page.end):
            words = [word for word in page.words if within.touches(word.start, word.end)]
            for block in passage.blocks:
                own = [
                    (w.x0, w.y0, w.x1, w.y1) for w in words if block.start <= w.start < block.end
                ]
                parts += [_surround(own)] if own else []
        for left, top, right, bottom in _join_columns(parts):
            x, y = max(0.0, left - _PADDING), max(0.0, top - _PADDING)
            width = min(page.width, right + _PADDING) - x
            height = min(page.height, bottom + _PADDING) - y
            yield Outline(page.number, x, y, width, height)


def list_word_boxes(reading: Reading, start: int, end: int) -> Iterator[Outline]:
    """Yield the boxes around the words of a range of the text: one for each line."""
    for page in reading.pages:
        if page.end <= start or end <= page.start:
            continue
        lines: dict[int, list[_Box]] = {}
        for word in page.words:
            if word.start < end and start < word.end:
                lines.setdefault(word.line, []).append((word.x0, word.y0, word.x1, word.y1))
        for boxes in lines.values():
            left, top, right, bottom = _surround(boxes)
            yield Outline(page.number, left, top, right - left, bottom - top)


def _surround(boxes: Sequence[_Box]) -> _Box:
    lefts, tops, rights, bottoms = zip(*boxes, strict=True)
    return min(lefts), min(tops), max(rights), max(bottoms)


def _join_columns(boxes: Sequence[_Box]) -> list[_Box]:
    """Return one box for those that stand above each other."""
    columns: list[_Box] = []
    for box in sorted(boxes):
        left = box[0]
        if columns and left < columns[-1][2]:
            columns[-1] = _surround([columns[-1], box])
        else:
            columns.append(box)
    return columns
