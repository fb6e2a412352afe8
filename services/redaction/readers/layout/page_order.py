"""The order in which the lines of a page are read, where they were drawn in another.

Programs draw a running header, and what somebody typed into a form, when all else is drawn.
"""

import math
from collections.abc import Iterator, Sequence
from itertools import pairwise

from services.redaction.readers.base.lines import Box, Line

_MOST_LOOKED_AT = 20
_MARGIN_LINES = 4
_MOST_ANSWERS = 500
_SLACK = 1.0


def in_order(lines: Sequence[Line]) -> bool:
    """Whether the lines, as drawn, run down the page (or on to a column at the right).

    A box beside the text may come before or after it.
    """
    backward = list(_jumps_up(lines))
    allowed = max(1, len(lines) // 25)
    if len(backward) <= allowed or len(backward) > _MOST_LOOKED_AT:
        return len(backward) <= allowed
    return sum(_belongs_above(lines[at], lines[:at]) for at in backward) <= allowed


def sorted_down(lines: Sequence[Line]) -> list[Line]:
    """The lines from top to bottom, left to right."""
    return sorted(lines, key=lambda line: (round(line.box[1] / 3), line.box[0]))


def margins_in_place(lines: list[Line]) -> list[Line]:
    """The lines with a header that was drawn last in front, and a footer drawn first at the end."""
    if len(lines) <= 2 * _MARGIN_LINES:
        return lines
    early, late = lines[:_MARGIN_LINES], lines[-_MARGIN_LINES:]
    floor = max(line.box[3] for line in lines[_MARGIN_LINES:]) - _SLACK
    roof = min(line.box[1] for line in lines[:-_MARGIN_LINES]) + _SLACK
    foot = [line for line in early if line.box[1] >= floor]
    head = [line for line in late if line.box[3] <= roof]
    if not head and not foot:
        return lines
    return [*head, *(line for line in lines if line not in head and line not in foot), *foot]


def answered(lines: list[Line], fields: Sequence[Box]) -> list[Line]:
    """The lines of a form with each answer behind its question, or where its field stands."""
    typed = [_is_inside(line.box, fields) for line in lines]
    if all(typed) or not 0 < sum(typed) <= _MOST_ANSWERS:
        return lines
    asked = [line for line, answer in zip(lines, typed, strict=True) if not answer]
    for line in (line for line, answer in zip(lines, typed, strict=True) if answer):
        beside = [at for at, other in enumerate(asked) if _is_beside(other, line)]
        if beside:
            at = min(beside, key=lambda at: _apart(asked[at], line))
            words = [*asked[at].words, *line.words]
            asked[at] = Line(sorted(words, key=lambda word: word.x0))
            continue
        above = [at + 1 for at, other in enumerate(asked) if _is_above(other.box, line.box)]
        asked.insert(max(above, default=0), line)
    return asked


def _jumps_up(lines: Sequence[Line]) -> Iterator[int]:
    """Where a line stands higher than the one before it and is no next column."""
    for at, (before, line) in enumerate(pairwise(lines), start=1):
        (_, top, right, bottom), (left, y0, _, _) = before.box, line.box
        if y0 < top - 0.5 * (bottom - top) and left < right - 1.0:
            yield at


def _belongs_above(line: Line, before: Sequence[Line]) -> bool:
    return any(_is_above(line.box, other.box) for other in before)


def _is_above(box: Box, other: Box) -> bool:
    """Whether a box stands higher than another in the same column."""
    return box[1] < other[1] and box[0] < other[2] and other[0] < box[2]


def _is_beside(line: Line, answer: Line) -> bool:
    """Whether an answer stands at the height of a line, in a place the line leaves free."""
    (_, top, _, bottom), (_, y0, _, y1) = line.box, answer.box
    level = min(bottom, y1) - max(top, y0) > 0.5 * min(bottom - top, y1 - y0)
    return level and not any(
        word.x0 < other.x1 and other.x0 < word.x1 for word in line.words for other in answer.words
    )


def _apart(line: Line, answer: Line) -> float:
    """How far before an answer a line's last word ends; a line that only follows it is furthest."""
    start = answer.box[0]
    return min((start - w.x1 for w in line.words if w.x1 <= start), default=math.inf)


def _is_inside(box: Box, fields: Sequence[Box]) -> bool:
    x, y = (box[0] + box[2]) / 2, (box[1] + box[3]) / 2
    return any(x0 <= x <= x1 and y0 <= y <= y1 for x0, y0, x1, y1 in fields)
