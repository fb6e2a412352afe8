"""Rows of underscores or dots in a line that is set again.

A typist, or a tab's leader, fills what an answer leaves of its line. So the length of such a row
tells the length of a hidden name, and every row is cut to the same length.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import groupby

from services.redaction.editions.segments import Segment

_FILLERS = frozenset("_.\u2026\u00b7")
_LONGEST = 3  # so that an ellipsis stays as it is


def shorten_fillers(segment: Segment) -> Segment:
    """Return a segment whose rows are cut if it is touched. A row may go on over spaces."""
    if segment.items is None or segment.recognised:
        return segment
    items, in_row = [], 0
    for item in segment.items:
        if item.label or item.note:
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
