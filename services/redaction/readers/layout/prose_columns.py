"""Columns of running text that were drawn line by line across the page, as a table would be.

They differ from a table in that sentences run on downwards in every column, and paragraphs do not
begin side by side. In doubt the lines are left as they are.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from statistics import median

from services.redaction.domain.ranges import merge_ranges
from services.redaction.readers.base.lines import Line

_LEAST_LINES, _LEAST_WORDS = 3, 4
_FULL = 0.7  # of a column's width
_RUNS_ON = 0.6  # of a column's lines
_CLOSE, _FAR = 1.0, 2.5  # of the size of type: between lines, and between paragraphs


def split_prose_columns(lines: Sequence[Line]) -> Iterator[Sequence[Line]]:
    """The lines in stretches to be read one after another; each column of prose is one."""
    at = done = 0
    while at < len(lines):
        end = _find_end(lines, at)
        if end - at >= _LEAST_LINES and _is_prose(columns := _split(lines[at:end])):
            yield lines[done:at]
            yield from (list(column.values()) for column in columns)
            done = end
        at = max(end, at + 1)
    yield lines[done:]


def _measure(line: Line) -> list[tuple[float, float]]:
    return [(min(w.x0 for w in words), max(w.x1 for w in words)) for words in line.segments()]


def _find_end(lines: Sequence[Line], start: int) -> int:
    """Where the lines end that leave one gutter free."""
    end = start
    columns: list[tuple[float, float]] = []
    for at in range(start, len(lines)) if lines[start].segments()[1:] else ():
        line = lines[at]
        gap = (line.box[1] - lines[at - 1].box[3]) / max(line.size, 1.0) if at > start else 0.0
        columns = merge_ranges([*columns, *_measure(line)])
        if line.words[0].cell is not None or not columns[1:] or not -_CLOSE < gap < _FAR:
            break
        if line.segments()[1:] or (end == at and gap < _CLOSE):
            end = at + 1
    return end


def _split(lines: Sequence[Line]) -> list[dict[int, Line]]:
    """For each column what it has of each line, by the line's number."""
    return [
        {
            at: Line(words)
            for at, line in enumerate(lines)
            if (words := [word for word in line.words if left <= word.x0 <= right])
        }
        for left, right in merge_ranges(one for line in lines for one in _measure(line))
    ]


def _is_prose(columns: Sequence[dict[int, Line]]) -> bool:
    widths, paragraphs = [], []
    for column in columns:
        lines = list(column.values())
        if len(lines) < _LEAST_LINES or median(len(one.words) for one in lines) < _LEAST_WORDS:
            return False
        width = max(line.box[2] - line.box[0] for line in lines)
        anew = {
            at
            for (_, before), (at, line) in pairwise(column.items())
            if _begins_anew(before, line, width)
        }
        small = sum(line.words[0].text[0].islower() for line in lines[1:])
        if not small or len(anew) > (1 - _RUNS_ON) * len(lines):
            return False
        widths.append(width)
        paragraphs.append(anew)
    rows = set.intersection(*paragraphs)
    return min(widths) > _FULL * max(widths) and 2 * len(rows) < max(min(map(len, paragraphs)), 1)


def _begins_anew(before: Line, line: Line, width: float) -> bool:
    if line.box[1] - before.box[3] > _CLOSE * line.size or before.bold != line.bold:
        return True
    ended = before.words[-1].text[-1] in ".?!:" and not line.words[0].text[0].islower()
    return ended or before.box[2] - before.box[0] < _FULL * width
