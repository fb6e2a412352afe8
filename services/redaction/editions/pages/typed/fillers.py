"""Rows of underscores or dots in a line that is set again.

A typist, or a tab's leader, fills what an answer leaves of its line. So the length of such a row
tells the length of a hidden name, and every row is cut to the same length. A row is filled again
only up to a place that another line shares, such as a tab stop, which no name has decided.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from services.redaction.domain.reading.typed_page import Substitute, TypedWords
from services.redaction.editions.pages.lines.segments import Segment
from services.redaction.editions.pages.typed.pieces import measure

_FILLERS = frozenset("_.\u2026\u00b7")
_LONGEST = 3  # so that an ellipsis stays as it is
_ROW = re.compile(f"[{''.join(sorted(_FILLERS))}]{{{_LONGEST + 1},}}")
_SAME_PLACE = 2.0  # points
_STEP = 6.0  # points to which an end is rounded if only rows after names share it


def shorten_fillers(segment: Segment) -> Segment:
    """Return a segment whose rows are cut if it is touched. A row may go on over spaces."""
    if segment.items is None or segment.recognised:
        return segment
    items, in_row = [], 0
    for item in segment.items:
        has_no_filler = item.text and _FILLERS.isdisjoint(item.text)
        if item.label or item.note or has_no_filler:
            items.append(item)
            in_row = 0
            continue
        stays = []
        for letter in item.text:
            in_row = in_row + 1 if letter in _FILLERS else 0
            stays.append(in_row <= _LONGEST)
        start = 0
        for is_staying, letters in groupby(stays):
            end = start + len(list(letters))
            if is_staying:
                text, glued = item.text[start:end], item.glued or any(stays[:start])
                items.append(item._replace(text=text, at=item.at + start, glued=glued))
            start = end
    return replace(segment, items=tuple(items))


class _Row(NamedTuple):
    """A row in points from the left, and the hidden words of its segment.

    ``cut`` is the place in the text at which it ends when it is cut.
    """

    cut: int
    left: float
    right: float
    hidden: frozenset[str]


def find_shared_ends(
    segments: Sequence[Segment], text: str, runs: TypedWords, substitutes: Sequence[Substitute]
) -> dict[int, float]:
    """Return the places to which rows may be filled again, by where in the text they are cut."""
    shown: list[float] = []  # places that the copy shows anyway
    after_names: list[_Row] = []
    for segment in segments:
        rows = _list_rows(segment, text, runs, substitutes)
        if segment.items is None:
            shown += [segment.x0, *(row.right for row in rows)]
        else:
            after_names += rows

    ends = {}
    for row in after_names:
        if near := [place for place in shown if abs(place - row.right) <= _SAME_PLACE]:
            ends[row.cut] = min(near)
        elif any(_end_at_one_stop(row, other) for other in after_names):
            # A leader may stop short of its tab stop by a part of a sign, which the name decides.
            ends[row.cut] = row.right // _STEP * _STEP
    return ends


def _end_at_one_stop(row: _Row, other: _Row) -> bool:
    """Return whether two rows share an end, and not because their names are as wide."""
    begin_apart = abs(row.left - other.left) > _STEP
    return (
        abs(row.right - other.right) <= _SAME_PLACE and begin_apart and row.hidden != other.hidden
    )


def _list_rows(
    segment: Segment, text: str, runs: TypedWords, substitutes: Sequence[Substitute]
) -> Iterator[_Row]:
    for run in (run for word in segment.words for run in runs.get(word.start, ())):
        if not _ROW.search(text, run.start, run.end):
            continue
        said, face = text[run.start : run.end].replace("\u00ad", "-"), substitutes[run.font].face
        for row in _ROW.finditer(said):
            # A leader is stretched to its stop, and the words that are glued to it are not.
            size = run.size * substitutes[run.font].stretch
            left = run.x0 + measure(said[: row.start()], face, size)
            right = run.x1 - measure(said[row.end() :], face, size)
            cut = run.start + row.start() + _LONGEST
            yield _Row(cut, left, right, _list_hidden(segment, text))


def _list_hidden(segment: Segment, text: str) -> frozenset[str]:
    """Return what goes of each word of a segment, apart from fillers."""
    if segment.items is None:
        return frozenset()
    kept = (item for item in segment.items if not item.label)
    staying = {place for item in kept for place in range(item.at, item.at + len(item.text))}
    hidden = set()
    for word in segment.words:
        gone = (text[place] for place in range(word.start, word.end) if place not in staying)
        hidden.add("".join(letter for letter in gone if letter not in _FILLERS))
    return frozenset(hidden - {""})
