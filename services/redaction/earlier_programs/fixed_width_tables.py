"""Finds the tables in text whose columns are set with spaces."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

_HEADING = re.compile(r"\S+(?: \S+)*")
_RULE, _DASHES = re.compile(r" *[-=_]{2}[-=_ ]*"), re.compile(r"[-=_]+")
_LEAST, _MOST = 3, 40  # columns; and lines, at least
Cells = list[tuple[int, int]]


def list_tables(lines: Sequence[str]) -> Iterator[dict[int, Cells]]:
    """Of each table, by the number of each line, the ranges of its cells. A rule has none."""
    first = 0
    while first <= len(lines) - _LEAST:
        head, under = lines[first : first + 2]
        ruled = list(_DASHES.finditer(under)) if _RULE.fullmatch(under) else []
        edges = [one.start() for one in ruled[1:] or list(_HEADING.finditer(head))[1:]]
        end = first
        if (ruled and edges) or len(edges) + 1 >= _LEAST:
            while end < len(lines) and len(edges) < _MOST and _fits_edges(lines[end], edges):
                end += 1
        if end - first >= _LEAST:
            yield {at: _cut_cells(lines[at], edges) for at in range(first, end)}
        first = end if end - first >= _LEAST else first + 1


def _fits_edges(line: str, edges: Sequence[int]) -> bool:
    is_parted = "\t" not in line and not any(line[at - 1 : at].strip() for at in edges)
    return bool(line) and (is_parted or bool(_RULE.fullmatch(line)))


def _cut_cells(line: str, edges: Sequence[int]) -> Cells:
    cells = []
    for start, end in pairwise([0, *(min(at, len(line)) for at in edges), len(line)]):
        first = end - len(line[start:end].lstrip())
        cells.append((first, first + len(line[start:end].strip())))
    return [] if _RULE.fullmatch(line) else cells
