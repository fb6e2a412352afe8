"""Text of a PDF that does not run from left to right: a column heading on its side, a watermark.

An extractor gives it in crumbs, often letter by letter and backwards, in which nobody would find a
name. Here the crumbs are put together along their own base line, into words and lines.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count, groupby
from typing import NamedTuple

from services.redaction.readers.lines import RawWord, around

_LEVEL = 10  # degrees: a text layer behind a scan may be as far askew
_SAME_BASE, _SPACE, _WIDEST_SPACE, _APART = 0.3, 0.15, 0.7, 2.0  # of the type size
_LEAST_LETTERS = 100
_QUARTER = 90


class Crumb(NamedTuple):
    """Letters drawn at once, from ``start`` in the direction ``way``, in points as they are seen.

    ``at`` is how many level words were drawn before them.
    """

    word: RawWord
    way: int
    start: tuple[float, float]
    at: int

    def place(self) -> tuple[float, float, float]:
        """Where its base line lies, and where along that it begins and ends."""
        cos, sin = math.cos(math.radians(self.way)), math.sin(math.radians(self.way))
        (x, y), word = self.start, self.word
        begins = x * cos - y * sin
        both = (word.x0 + word.x1) * cos - (word.y0 + word.y1) * sin  # twice its middle
        return x * sin + y * cos, begins, both - begins


def way_of(across: float, down: float) -> int:
    """A direction as it is seen, in degrees against the clock; 0 for what is as good as level."""
    degrees = round(math.degrees(math.atan2(-down, across)))
    return degrees % 360 if abs(degrees) > _LEVEL else 0


def quarters_askew(level: Sequence[RawWord], crumbs: Sequence[Crumb]) -> int:
    """By how many quarter turns, clockwise, most of a page's text would be set upright."""
    letters: Counter[int] = Counter()
    for crumb in crumbs:
        letters[crumb.way] += len(crumb.word.text)
    for way, most in letters.most_common(1):
        rest = letters.total() - most + sum(len(word.text) for word in level)
        if way % _QUARTER == 0 and most > max(rest, _LEAST_LETTERS):
            return way // _QUARTER
    return 0


def with_slanted(level: list[RawWord], crumbs: Sequence[Crumb]) -> list[RawWord]:
    """The level words, and each line of the others, as a group, where it was drawn among them."""
    words: list[RawWord] = []
    taken, groups = 0, count()
    drawn = {id(crumb): at for at, crumb in enumerate(crumbs)}
    for line in sorted(_lines(crumbs), key=lambda line: min(drawn[id(one)] for one in line)):
        at = min(crumb.at for crumb in line)
        words += [*level[taken:at], *_words(line, next(groups))]
        taken = at
    return words + level[taken:]


def _lines(crumbs: Sequence[Crumb]) -> Iterator[list[Crumb]]:
    straight: list[Crumb] = []
    for chain in _chains(crumbs):
        if len({crumb.way for crumb in chain}) > 1:
            yield chain
        else:
            straight += chain
    for row in _rows(straight):
        line: list[Crumb] = []
        for crumb in sorted(row, key=lambda one: one.place()[1]):
            if line and _gap(line[-1], crumb) > _APART:
                yield line
                line = []
            line.append(crumb)
        yield line


def _chains(crumbs: Sequence[Crumb]) -> Iterator[list[Crumb]]:
    """Crumbs as drawn, together while each begins where the last ends: along a bow too."""
    chain: list[Crumb] = []
    for crumb in crumbs:
        if chain and not _goes_on(chain[-1], crumb):
            yield chain
            chain = []
        chain.append(crumb)
    yield chain


def _goes_on(before: Crumb, crumb: Crumb) -> bool:
    aside = crumb._replace(way=before.way).place()[0] - before.place()[0]
    return abs(aside) < _SAME_BASE * crumb.word.size and abs(_gap(before, crumb)) < _WIDEST_SPACE


def _rows(crumbs: Sequence[Crumb]) -> Iterator[list[Crumb]]:
    """Crumbs that run the same way on one base line."""
    ordered = sorted(crumbs, key=lambda one: (one.way, one.place()[0]))
    for _, alike in groupby(ordered, key=lambda one: one.way):
        row: list[Crumb] = []
        for crumb in alike:
            if row and crumb.place()[0] - row[-1].place()[0] > _SAME_BASE * crumb.word.size:
                yield row
                row = []
            row.append(crumb)
        yield row


def _gap(before: Crumb, crumb: Crumb) -> float:
    begins = crumb._replace(way=before.way).place()[1]
    return (begins - before.place()[2]) / max(crumb.word.size, 1.0)


def _words(line: Sequence[Crumb], group: int) -> Iterator[RawWord]:
    begins = [at for at in range(len(line)) if not at or _gap(line[at - 1], line[at]) > _SPACE]
    for first, last in zip(begins, [*begins[1:], len(line)], strict=True):
        parts = [crumb.word for crumb in line[first:last]]
        x0, y0, x1, y1 = around((part.x0, part.y0, part.x1, part.y1) for part in parts)
        text = "".join(part.text for part in parts)
        items = frozenset[int]().union(*(part.items for part in parts))
        yield replace(parts[0], text=text, x0=x0, y0=y0, x1=x1, y1=y1, items=items, group=group)
