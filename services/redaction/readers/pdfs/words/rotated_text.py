"""Text of a PDF that does not run from left to right: a column heading on its side, a watermark.

An extractor gives it in crumbs, often letter by letter and backwards, in which nobody would find a
name. Here the crumbs are put together along their own base line, into words and lines.
"""

import math
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import count, groupby, pairwise
from statistics import median
from typing import NamedTuple

from services.redaction.readers.base.lines import Box, RawWord, around

_LEVEL = 10  # degrees: a text layer behind a scan may be as far askew
_SAME_BASE, _SPACE, _WIDEST_SPACE, _APART = 0.3, 0.15, 0.7, 2.0  # of the type size
_LEAST_LETTERS = 100
_QUARTER = 90
_ALIKE = 0.02  # points
_SPACED = 4  # crumbs in a line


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
            # The dates over a register's columns have more letters than its marks, but fewer words.
            return way // _QUARTER if len(with_slanted([], crumbs)) > len(level) else 0
    return 0


def with_doubles(crumbs: Sequence[Crumb], drawn: Iterable[tuple[int, Box]]) -> list[Crumb]:
    """The crumbs with the second of two narrow letters, as in "Jill", put back.

    At an angle their boxes overlap, and pdfium takes them for one letter printed twice to look
    bold. ``drawn`` are all text objects of the page, by their addresses.
    """
    known = {item: crumb for crumb in crumbs for item in crumb.word.items}
    lost: dict[int, list[Crumb]] = {}
    last: tuple[Crumb, Box] | None = None
    after = 0
    for item, box in drawn:
        if item in known:
            last, after = (known[item], box), id(known[item])
        elif last and (double := _double(*last, item, box)):
            lost.setdefault(after, []).append(double)
            last = double, box
    return [one for crumb in crumbs for one in (crumb, *lost.get(id(crumb), ()))]


def _double(crumb: Crumb, box: Box, item: int, other: Box) -> Crumb | None:
    """A crumb once more, if another box is its own moved on by a letter's width."""
    across, down = other[0] - box[0], other[1] - box[1]
    if math.dist((across, down), (other[2] - box[2], other[3] - box[3])) > _ALIKE:
        return None
    word, (x, y) = crumb.word, crumb.start
    moved = replace(
        word, x0=word.x0 + across, y0=word.y0 + down, x1=word.x1 + across, y1=word.y1 + down,
        items=frozenset((item,)),
    )  # fmt: skip
    double = crumb._replace(word=moved, start=(x + across, y + down))
    return double if _goes_on(crumb, double) and _gap(crumb, double) > -_SPACE else None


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
    gaps = [_gap(before, crumb) for before, crumb in pairwise(line)]
    # In a watermark the letters often stand apart: a space is what is wider than that.
    letters = len(line) >= _SPACED and median(len(one.word.text) for one in line) == 1
    space = _SPACE + (max(median(gaps), 0.0) if letters else 0.0)
    begins = [0, *(at for at, gap in enumerate(gaps, start=1) if gap > space)]
    for first, last in zip(begins, [*begins[1:], len(line)], strict=True):
        parts = [crumb.word for crumb in line[first:last]]
        x0, y0, x1, y1 = around((part.x0, part.y0, part.x1, part.y1) for part in parts)
        text = "".join(part.text for part in parts)
        items = frozenset[int]().union(*(part.items for part in parts))
        word = replace(parts[0], text=text, x0=x0, y0=y0, x1=x1, y1=y1, items=items)
        yield replace(word, group=group, way=line[0].way)
