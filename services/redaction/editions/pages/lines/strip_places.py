"""Where a page's touched segments are masked and set again: places and sizes, no pixels.

* A mask reaches from the last untouched neighbour (or the segment's own margin) to the next one
  (or the page's edge), never to the end of what is hidden.
* Neighbours are whatever stands at the same height, on whichever line: the other column of a page,
  the answer that a form holds apart from its question.
* A strip stands in its segment's column. A segment without one was centred or set to the right, so
  that its start would tell its length: it is centred or set to the right again, by a line of the
  page or its cell, or else moves beside its left neighbour.
* Size and height come from surviving words only.
"""

import math
from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from dataclasses import dataclass, replace
from operator import itemgetter
from statistics import median

from services.redaction.domain.reading.model import Page, PageSource, Word
from services.redaction.editions.pages.lines.page_columns import LEFT
from services.redaction.editions.pages.lines.segments import Item, Segment, Stops, climbs

_RIGHT_MARGIN = 12.0
_ABOVE, _BELOW = 0.05, 0.2  # of the line height: accents, underlines
_ROTATED, _SHORT = 2.5, 3
_ON_END = 1.5  # of the thickness of a line on its side: what is higher may run down as well
_SAME_END = 1.0  # points by which lines set to the right may differ
_ALIGNED, _ALIGNED_ON_SCAN = 2.0, 4.0  # points off an anchor
_NEAR = 3  # font sizes within which the lines of a centred block follow each other
_FIRST_LINE = 4  # font sizes by which the first line of a justified paragraph may be indented
_WALL, _OFF_WALL = 1.3, 3.0  # points off a drawn line where masks end and words begin
_BEFORE, _LONG = 4.0, 12  # points and font sizes: what tells a rule from an underline
_SIZE = {PageSource.TEXT: 0.8, PageSource.OCR: 1.36, PageSource.NONE: 0.8}  # of a box's height
_FOOT = 0.25  # of the font size: how far a line's box reaches below its base line
_REACH = 0.8  # of the font size: how far a strip reaches around the middle of its line
_LEAST_REACH = {PageSource.TEXT: 0.55, PageSource.OCR: 0.62, PageSource.NONE: 0.55}
"""The same between lines set close: from ascenders to descenders, and on scans to accents, which
recognition leaves out of its boxes."""
_INDENT = 1.5  # of the font size: what begins so near the start of a line does not follow it
_GRAZED = 0.15  # of the lower height: from here on a mask would take something of a neighbour
_DESCENDING = frozenset("gjpqyçş,;()[]{}|@/_\u201a\u201e")
_HIGH = frozenset("'\"`^*\u2018\u2019\u201c\u201d\u00b0")
_MIDDLE = frozenset("-~=+<>\u2010\u2011\u2012\u2013\u2014\u2022\u00b7")
SPACE = 0.28  # of the font size, between any two things on a strip
_LETTER = 0.55  # of the font size: how wide a letter of a label is
_ROOMY = 1.3  # times that estimate, which allows for brackets and for wide type
_FURTHEST = 0.7  # of the page's width: where a strip begins at the latest
LEGIBLE = 6.5  # points: no label is set smaller; words only when nothing else is left


@dataclass(frozen=True, slots=True)
class Strip:
    """A touched segment with the place it is set in, all in points.

    ``anchor`` is a place and the share of the strip that lies left of it: a half if it is centred.
    """

    segment: Segment
    items: tuple[Item, ...]
    start: float
    limit: float
    base: float
    size: float
    slope: float = 0.0
    anchor: tuple[float, float] | None = None

    @property
    def label_size(self) -> float:
        """Labels are as large as the words around them, and never too small to read."""
        return max(self.size, LEGIBLE)

    @property
    def least(self) -> float:
        """How much smaller words may be set before labels are shortened."""
        return LEGIBLE / self.size


@dataclass(frozen=True, slots=True)
class Blank:
    """What a touched segment is masked by, and the stretch over which a rule in it is solid.

    Neither end of the stretch depends on what is hidden.
    """

    box: tuple[float, float, float, float]
    solid: tuple[float, float]
    slope: float = 0.0


@dataclass(frozen=True, slots=True)
class Setting:
    """Base line, middle and font size of a line, from its surviving words where there are any.

    ``reach`` is how far its strip reaches around the middle. Typed lines are level, so ``slope``
    is 0, here and in strips and blanks.
    """

    base: float
    middle: float
    size: float
    reach: float
    slope: float = 0.0


def setting(line: Sequence[Segment], em: float, source: PageSource, text: str) -> Setting:
    """How the words of a line are set; ``em`` where none survives."""
    surviving = [w for s in line for w in _kept(s)]
    size = usual_size(line, em / _SIZE[source], source, text) if surviving else em
    words = surviving or [w for s in line for w in s.words]
    middle = float(round(median((w.y0 + w.y1) / 2 for w in words)))
    if source is PageSource.OCR:
        level = [w.y1 for w in surviving if not _descends(text[w.start : w.end])]
        base = median(level) if level else middle + 0.33 * size
    else:
        foot = _FOOT * size
        base = median(w.y1 for w in surviving) - foot if surviving else middle + 0.33 * size
    return Setting(base, middle, size, _REACH * size)


def usual_size(segments: Sequence[Segment], usual: float, source: PageSource, text: str) -> float:
    """The font size that surviving words are set in.

    A scan's boxes hug their letters, so only words that stand from the base line to the height of
    a capital tell the size; where there are none, what is usual counts.
    """
    words = [w for s in segments for w in _kept(s)]
    if source is PageSource.OCR:
        words = [w for w in words if _upright(text[w.start : w.end])]
    return _SIZE[source] * median([w.y1 - w.y0 for w in words] or [usual])


def _upright(word: str) -> bool:
    tall = any(c.isupper() or c.isdigit() or c in "bdfhklt" for c in word)
    return tall and not _descends(word)


def _descends(text: str) -> bool:
    return not _DESCENDING.isdisjoint(text) or _HIGH.issuperset(text) or _MIDDLE.issuperset(text)


class Surroundings:
    """All segments of a page, to see what stands beside a line."""

    def __init__(
        self, lines: Sequence[Sequence[Segment]], stops: Stops, source: PageSource
    ) -> None:
        self._placed = sorted(((*s.height, s) for line in lines for s in line), key=itemgetter(0))
        self._tallest = max((y1 - y0 for y0, y1, _ in self._placed), default=0.0)
        self.stops = stops
        self._ends = Stops([s.x1 for _, _, s in self._placed if s.items is None], _SAME_END)
        self._least = _LEAST_REACH[source]
        self._exact = source is PageSource.TEXT
        self._source = source

    def _between(self, top: float, bottom: float) -> Sequence[tuple[float, float, Segment]]:
        """Whatever may reach into a height, with its top and bottom."""
        first = bisect_left(self._placed, top - self._tallest, key=itemgetter(0))
        return self._placed[first : bisect_right(self._placed, bottom, key=itemgetter(0))]

    def of(self, line: Sequence[Segment], line_at: Setting) -> list[Segment]:
        """The line from left to right with what stands at its height and not above or below.

        What follows a touched segment might tell by its place how long that was: it counts only
        where other lines begin too, or end.
        """
        top, bottom = line_at.middle - line_at.reach, line_at.middle + line_at.reach
        own = [(segment.x0, segment.x1) for segment in line]
        first = min((s.x0 for s in line if s.items is not None), default=0.0)
        beside = [
            segment
            for y0, y1, segment in self._between(top, bottom)
            if min(bottom, y1) - max(top, y0) > _GRAZED * min(bottom - top, y1 - y0)
            and all(segment.x1 <= left or segment.x0 >= right for left, right in own)
            and (segment.x1 <= first or self._is_in_column(segment))
        ]
        return sorted([*line, *beside], key=lambda segment: segment.x0) if beside else list(line)

    def align(self, strip: Strip, row: Sequence[Segment], width: float) -> Strip:
        """The strip, anchored if its segment is centred or set to the right.

        The anchor is a place that the page, a cell or an untouched line gives, never the segment.
        """
        segment, margin = strip.segment, self.stops.margin
        if segment.column and not segment.column.rounded:
            return strip
        floating = [
            s for s in row
            if s.items is not None and s.walls == segment.walls and self.stops.at(s.x0) is None
        ]  # fmt: skip
        if segment not in floating[-1:] or segment.x0 - strip.start < _OFF_WALL:
            return strip
        before, after = segment.walls
        ends = [s.x1 for _, _, s in self._placed if s.items is None and self._ends.several(s.x1)]
        right = max((s.x1 for _, _, s in self._placed if s.items is None), default=width - margin)
        anchors = [(width / 2, 0.5), ((margin + right) / 2, 0.5)]
        if before is not None and after is not None:
            anchors = [((before + after) / 2, 0.5)]
        reach = _NEAR * strip.size
        near = [
            s
            for _, _, s in self._between(strip.base - reach, strip.base + reach)
            if s.items is None and not self.stops.several(s.x0)
        ]
        anchors += [((s.x0 + s.x1) / 2, 0.5) for s in near]
        if segment.x0 - strip.start > _FIRST_LINE * strip.size:
            ends += [s.x1 for s in near]
            anchors += [(end, 1.0) for end in (width - margin, right, *ends)]
        for place, share in anchors:
            off = abs(segment.x0 + share * (segment.x1 - segment.x0) - place)
            if off <= (_ALIGNED if self._exact else _ALIGNED_ON_SCAN):
                return replace(strip, anchor=(place, share))
        return strip

    def _is_in_column(self, segment: Segment) -> bool:
        flush_right = segment.items is None and self._ends.several(segment.x1)
        return flush_right or segment.column is not None or self.stops.several(segment.x0)

    def down(self, segment: Segment, height: float) -> tuple[float, float]:
        """From where to where a segment on its side is masked: between lines that run across.

        Where boxes are exact, all words of a line on its side have the same edges; so a short
        answer with other edges, under a column heading, runs across too.
        """
        top, bottom = segment.height
        middle, wide = (segment.x0 + segment.x1) / 2, segment.x1 - segment.x0

        def runs_across(other: Segment, high: float) -> bool:
            long = other.x1 - other.x0
            if self._exact and long < wide - _SAME_END and high < _ON_END * wide:
                return other.x0 < segment.x1 and segment.x0 < other.x1
            return other.x0 < middle < other.x1 and long > max(high, wide + _SAME_END)

        across = [
            (y0, y1)
            for y0, y1, other in self._placed
            if other.items is None and runs_across(other, y1 - y0)
        ]
        above = max((y1 + 1.0 for _, y1 in across if y1 + 1.0 < top), default=0.0)
        return above, min((y0 - 1.0 for y0, _ in across if y0 - 1.0 > bottom), default=height)

    def size_at(self, line: Sequence[Segment], em: float, text: str) -> float:
        """The size for a line of which nothing survives: that of small print that stands close.

        In the page's usual size its strip would reach into that.
        """
        if any(map(_kept, line)):
            return em
        middle = round(median((w.y0 + w.y1) / 2 for segment in line for w in segment.words))
        top, bottom = middle - _REACH * em, middle + _REACH * em
        close = [
            segment
            for y0, y1, segment in self._between(top, bottom)
            if y1 > top and not y0 <= middle <= y1 and segment.items is None
            if self._is_in_column(segment) or segment.x0 < line[0].x0 + _INDENT * em
        ]
        return min(em, usual_size(close, em / _SIZE[self._source], self._source, text))

    def room(self, line_at: Setting, start: float = -math.inf) -> Setting:
        """The same with a strip that spares the untouched lines above and below, set close.

        ``start`` is where the line begins.
        """
        middle, least = line_at.middle, self._least * line_at.size
        gaps = [
            y0 - middle if y0 > middle else middle - y1
            for y0, y1, segment in self._between(middle - line_at.reach, middle + line_at.reach)
            if segment.items is None and not y0 <= middle <= y1
            # Else it may follow what is hidden.
            if self._is_in_column(segment) or segment.x0 < start + _INDENT * line_at.size
        ]
        near = max(min(gaps, default=line_at.reach), least)
        return replace(line_at, reach=min(near, line_at.reach))


def strips_of(
    row: Sequence[Segment], stops: Stops, usual: float, width: float, line_at: Setting
) -> list[Strip]:
    """Where the touched segments of a row are set anew, from left to right."""
    strips: list[Strip] = []
    reached = stops.margin
    starts = _find_starts(row, stops, line_at.size)
    for at, segment in enumerate(row):
        if segment.items is None:
            reached = segment.x1 + line_at.size * SPACE
            continue
        if is_turned(segment, usual) or climbs(segment.words, usual):
            continue
        before, after = segment.walls
        beside = reached if before is None else max(reached, before + _OFF_WALL)
        start = beside if (own := starts[at]) is None else own
        following = (later - 2.0 for later in starts[at + 1 :] if later is not None)
        limit = next(following, width - _RIGHT_MARGIN)
        if after is not None:
            limit = min(limit, after - 1.0)
        column = segment.column
        is_name = len(segment.items) <= _SHORT and any(item.label for item in segment.items)
        if is_name and column and column.rounded:
            # A short name may have been set to the right. Its label takes the room to its left.
            start = min(start, max(limit - _ROOMY * _wide(segment) * line_at.size, beside))
        anchor = (column.x, column.alignment) if column and column.alignment != LEFT else None
        place = (start, limit, line_at.base, line_at.size)
        strips.append(Strip(segment, segment.items, *place, anchor=anchor))
        reached = min(max(reached, start) + _wide(segment) * line_at.size, _FURTHEST * width)
    return strips


def _find_starts(row: Sequence[Segment], stops: Stops, size: float) -> list[float | None]:
    """Return where each segment of a row may begin. It is None for one without a column."""
    starts: list[float | None] = []
    taken = _RIGHT_MARGIN  # The room up to here belongs to what stands further left.
    is_after_change = False
    for segment in row:
        column = segment.column
        start: float | None
        if segment.items is None:
            start = segment.x0
        elif column is None:
            start = stops.at(segment.x0)
        elif column.alignment == LEFT:
            start = column.x
        else:
            # It reaches to the left as far as its labels need, and shares that room with a change.
            needed = column.x - column.alignment * _ROOMY * _wide(segment) * size
            wall, _ = segment.walls
            least = (taken + column.x) / 2 if is_after_change and wall is None else taken
            start = max(needed, least, 0.0 if wall is None else wall + _OFF_WALL)
        starts.append(start)

        is_after_change = segment.items is not None
        if segment.items is None:
            taken = segment.x1 + size * SPACE
        elif column:
            taken = column.x
    return starts


def _keep_in_columns(strips: Sequence[Strip], untouched: Sequence[Segment]) -> list[Strip]:
    """The strips, each ended before the next column, whose lines need not be level with it."""
    beginnings = [(segment.x0, *segment.height) for segment in untouched]
    beginnings += [(strip.start, *strip.segment.height) for strip in strips]
    kept = []
    for strip in strips:
        top, bottom = strip.base - _REACH * strip.size, strip.base
        limits = [
            x0 - _WALL
            for x0, y0, y1 in beginnings
            if x0 >= strip.segment.x1 and y0 < bottom and top < y1
        ]
        kept.append(replace(strip, limit=min([strip.limit, *limits])))
    return kept


def _wide(segment: Segment) -> float:
    """About how wide a touched segment is set, in font sizes: by what it shows only."""
    letters = sum(len(item.text) + 1 for item in segment.items or ())
    return max(_LETTER * letters + 1, 4.0)


def blanks_of(
    line: Sequence[Segment],
    row: Sequence[Segment],
    beside: Surroundings,
    usual: float,
    page: Page,
    line_at: Setting,
) -> list[Blank]:
    """What masks the touched segments of a line, which is part of a row."""
    blanks = []
    for at, segment in enumerate(row):
        if segment.items is None or segment not in line:
            continue
        x0, x1, (y0, y1) = segment.x0, segment.x1, segment.height
        if is_turned(segment, usual):
            top, bottom = beside.down(segment, page.height)
            box = (x0 - usual * _BELOW, top, x1 + usual * _BELOW, bottom)
            blanks.append(Blank(box, (0.0, page.width)))
            continue
        before, after = segment.walls
        stop = beside.stops.at(x0)
        left = stop - 1.0 if stop is not None else _edge_before(row[:at])
        left = left if before is None else max(left, before + _WALL)
        right = next((s.x0 - 1.0 for s in row[at + 1 :] if s.items is None), page.width)
        right = right if after is None else min(right, after - _WALL)
        top = min(y0 - _ABOVE * usual, line_at.middle - line_at.reach)
        bottom = max(y1 + _BELOW * usual, line_at.middle + line_at.reach)
        begins, open_end = min(left, x0), right >= page.width
        solid = (begins - _BEFORE, begins + _LONG * line_at.size) if open_end else (begins, right)
        blanks.append(Blank((begins, top, max(right, x1), bottom), solid))
    return blanks


def _edge_before(before: Sequence[Segment]) -> float:
    return next((s.x1 + 1.0 for s in reversed(before) if s.items is None), 0.0)


def _kept(segment: Segment) -> list[Word]:
    if segment.items is None:
        return list(segment.words)
    return [item.word for item in segment.items if item.word is not None]


def gone(segment: Segment) -> list[Word]:
    """The words of a segment that do not survive whole."""
    kept = set(_kept(segment))
    return [word for word in segment.words if word not in kept]


def is_turned(segment: Segment, usual: float) -> bool:
    """Whether a segment lies on its side, among lines of the ``usual`` height."""
    words, (top, bottom) = segment.words, segment.height
    if bottom - top <= _ROTATED * usual:  # no word is higher than all of them together
        return False
    whole = (bottom - top, segment.x1 - segment.x0)
    # In a long line a sign or two is high where a pen has gone round a word.
    telling = [w for w in words if len(words) <= _SHORT or w.end - w.start >= _SHORT]
    sizes = [whole, *((w.y1 - w.y0, w.x1 - w.x0) for w in telling)]
    return any(high > _ROTATED * usual and high > 2 * wide for high, wide in sizes)
