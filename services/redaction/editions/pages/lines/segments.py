"""Lines of a page cut into segments, and what each segment says once replacements are in place.

A segment is a run of words without a column gap or a cell boundary in it: a line of a paragraph,
or one cell of a table. It is the unit of masking: as soon as one word of a segment is touched, the
whole segment is set again, so that no distance inside it can tell the width of what is gone.

A wide gap alone is not a column gap: it may be what is left over beside a name. ``page_columns``
says which words stand in a column.

Recognised words are never set again, so a recognised segment has no remnants of words, and every
wide gap ends it.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from itertools import groupby, pairwise
from operator import attrgetter
from statistics import median
from typing import NamedTuple, cast

from services.redaction.domain.copies.guesses import PARTLY_HIDDEN, find_note
from services.redaction.domain.detection.page_remarks import is_note
from services.redaction.domain.reading.model import (
    BlockKind,
    Page,
    PageSource,
    Reading,
    Word,
    Words,
)
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.pages.lines.page_columns import (
    LEFT,
    Column,
    Columns,
    Run,
    round_place,
)
from services.redaction.imaging.ruled_lines import Rules

_WIDE_GAP = 1.3  # of the line height: wider than any justified space, narrower than a column gap
_TYPED_SPACE = 2.0  # letters
_SPACE, _OFF_LINE = 0.6, 0.8  # of the line height: the widest space, the furthest from a base line
_UNLIKE = 3.0  # times as high as its neighbour: a word that runs down the page
_NARROW, _ON_SIDE = 3, 1.5  # letters, and height to width: no longer word stands so upright
_LEFT, _RIGHT, _LINE = attrgetter("x0"), attrgetter("x1"), attrgetter("line")
_TOP, _BOTTOM = attrgetter("y0"), attrgetter("y1")
_SEVERAL = 3  # lines that start something at one place before touched lines may count
_LARGE = 2.5  # times as high as a usual line
GOES_ON = "…"
"""The label of a recognised value's further words, so that none of them goes without a trace."""
_TICK_BOX = re.compile(r"[()\[\]_xX\u2610-\u2612\u25a0-\u25ff\u2713-\u2718]+")
_MARGIN = 36.0
_BEARING = 1.2  # points by which the ink of letters that are set at one place may differ
_TOUCHING = 0.5  # points by which a word's box may reach into a drawn line
_SAME_STOP = {PageSource.TEXT: 0.2, PageSource.OCR: 2.0, PageSource.NONE: 0.0}


class Item(NamedTuple):
    """One thing to set in a touched segment, in order.

    A ``word`` with its box when a whole word survives, a label, or a bare remnant of a word
    ("'s"). ``at`` is its place in the text; ``glued`` means no space before it. A ``note``
    is a word of the reader's.
    """

    text: str
    at: int
    label: bool = False
    glued: bool = False
    word: Word | None = None
    note: bool = False


@dataclass(frozen=True)
class Segment:
    """Words of one line between wide gaps; ``items`` is None when nothing in it is touched.

    ``walls`` are the drawn lines to its left and right, where there are any. ``recognised`` words
    were read from pixels. The words of a ``fixed`` segment must stay where they are. ``notes`` has,
    by a word's start, what the text layer says in its place, which may be nothing. ``column`` is
    where it stands, if it is in a column beside something that is hidden.
    """

    words: tuple[Word, ...]
    items: tuple[Item, ...] | None
    walls: tuple[float | None, float | None] = (None, None)
    recognised: bool = False
    fixed: bool = False
    notes: Mapping[int, str] = field(default_factory=dict, compare=False)
    column: Column | None = None

    @property
    def names_a_ring(self) -> bool:
        """Whether a remark in it says that a word is ringed."""
        return any(item.note and "ringed" in item.text for item in self.items or ())

    @cached_property
    def x0(self) -> float:
        """Left edge in points."""
        return min([word.x0 for word in self.words])

    @cached_property
    def x1(self) -> float:
        """Right edge in points."""
        return max([word.x1 for word in self.words])

    @cached_property
    def height(self) -> tuple[float, float]:
        """Top and bottom edge in points."""
        return _height(self.words)


class Stops:
    """Places, in points from the left, where a touched line may start.

    ``free`` are the starts of untouched lines. They tell nothing of what is hidden, so they also
    serve a word whose first letter has its ink a little further in or out.
    """

    def __init__(self, starts: Sequence[float], slack: float, free: Sequence[float] = ()) -> None:
        self._starts, self._free = sorted(starts), sorted(free)
        self._slack = slack
        self.margin = self._starts[0] if self._starts else _MARGIN

    def at(self, x0: float) -> float | None:
        """The stop at this place, if there is one."""
        for starts, slack in ((self._starts, self._slack), (self._free, _BEARING)):
            near = bisect_left(starts, x0 - slack)
            if near < len(starts) and starts[near] <= x0 + slack:
                return starts[near]
        return None

    def several(self, x0: float) -> bool:
        """Whether more than one line starts something at this place."""
        return _near(self._starts, x0, self._slack) > 1


def _near(ordered: list[float], x0: float, slack: float) -> int:
    return bisect_right(ordered, x0 + slack) - bisect_left(ordered, x0 - slack)


class Segmenter:
    """Cuts the pages of one reading, in page order; each label is shown once.

    ``not_retyped`` are the starts of words that would lose their meaning if they were typed again
    plainly. A segment in which one of them stays is fixed.
    """

    def __init__(
        self, reading: Reading, replacements: Sequence[Replacement], regions: Sequence[Region]
    ) -> None:
        self.not_retyped: set[int] = set()
        self._reading, self._text = reading, reading.text
        self._items = replacements
        self._ends = [item.end for item in replacements]
        self._regions = regions
        self.notes = list_notes(reading)
        self._shown: set[int] = set()
        cells = [c for b in reading.blocks if b.kind is BlockKind.ROW for c in b.cells]
        self._cell_starts = [start for start, _ in cells]
        self._cell_ends = [end for _, end in cells]

    def lines(self, page: Page, rules: Rules) -> tuple[list[list[Segment]], Stops]:
        """The page's lines, each a list of segments from left to right, and its stops."""
        every = [list(line) for _, line in groupby(sorted(page.words, key=_LINE), _LINE)]
        typed: list[list[Word]] = []
        recognised: list[list[list[Word]]] = []
        for words in every:
            if self._is_recognised(page, words):
                recognised.append(self._split(words, []))
            else:
                typed.append(words)
        split = []
        walls = []
        for words in self._whole(typed):
            touched = self._touched(words)
            walls.append(self._find_walls(page, words, rules) if touched else [])
            split.append(self._split(words, walls[-1]))
        stops = self._stops(split + recognised, _SAME_STOP[page.source])
        lines = self._cut_typed(page, split, walls, stops)
        self._join_labels_to_endings(lines)
        lines = self._under_watermarks(page, [w for line in typed for w in line], lines, rules)
        lines += [[self._cut_recognised(page, run) for run in line] for line in recognised]
        boxes = [region for region in self._regions if region.page == page.number]
        if boxes or self._reading.handwritten or self._reading.doubtful:
            lines = [[self._add_notes(segment, boxes) for segment in line] for line in lines]
        return lines, stops

    def pass_over(self, page: Page) -> None:
        """In place of ``lines``: note the labels that a page shows, which no later one repeats."""
        boxes = [region for region in self._regions if region.page == page.number]
        ranges = cast("Words", page.words).ranges()
        for at, (start, end) in enumerate(ranges):
            if self._touches(start, end) and not any(box.hides(page.words[at]) for box in boxes):
                self._shown.update(self.touching(start, end))

    def _is_recognised(self, page: Page, line: Sequence[Word]) -> bool:
        """Whether a line was read from pixels, as that of a picture on a page of text is.

        Readings up to release 0.3 do not say so. There, boxes that hug their letters tell it: a
        font gives all of its words one height.
        """
        start, end = min(word.start for word in line), max(word.end for word in line)
        if page.source is not PageSource.TEXT or find_note(self._reading, start, end):
            return True
        if overlaps(self._reading.recognised, start, end):
            return True
        if self._reading.notes is not None:
            return False
        heights = {round(word.y1 - word.y0, 1) for word in line}
        return page.has_images and len(heights) > max(len(line) // 3, 1)

    def _cut_recognised(self, page: Page, words: list[Word]) -> Segment:
        """Handwriting is fixed, and so is a line with a tick box, a ring or an unread mark."""
        if not self._touched(words):
            return Segment(tuple(words), None, recognised=True)
        made = self._set_anew(page, words, [], GOES_ON)
        top, bottom = made.height
        fixed = page.source is PageSource.NONE or any(
            is_note(word, self.notes)
            or overlaps(self._reading.handwritten, word.start, word.end)
            or _TICK_BOX.fullmatch(self._text, word.start, word.end)
            for word in words
        )
        fixed = fixed or any(
            spot.page == page.number and Region(0, made.x0, top, made.x1, bottom).meets(spot)
            for spot in self._reading.spots
        )
        items = tuple(item for item in made.items or () if item.label or item.word)
        return replace(made, items=items, recognised=True, fixed=fixed)

    def _add_notes(self, segment: Segment, boxes: Sequence[Region]) -> Segment:
        """A word that a box touches fixes its segment, unless the box hides it altogether."""
        notes, fixed = {}, segment.fixed
        top, bottom = segment.height
        level = [box for box in boxes if box.y0 < bottom and top < box.y1]
        for word in segment.words:
            met = [box for box in level if box.meets(word)]
            if any(box.hides(word) for box in met):
                notes[word.start] = ""
                continue
            fixed = fixed or bool(met)
            note = find_note(self._reading, word.start, word.end)
            if note or any(box.cuts(word) for box in met):
                notes[word.start] = note or PARTLY_HIDDEN
        return replace(segment, notes=notes, fixed=fixed)

    def _find_walls(self, page: Page, line: list[Word], rules: Rules) -> list[float]:
        """Drawn lines and the sides of boxes: words that are set anew must not slide under one."""
        top, bottom = _height(line)
        walls = list(rules.walls(top, bottom))
        for box in self._regions:
            if box.page == page.number and box.y0 < bottom and top < box.y1:
                taken: list[Region | Word] = [box, *filter(box.meets, line)]
                walls += [min(one.x0 for one in taken), max(one.x1 for one in taken)]
        return sorted(walls)

    def _under_watermarks(
        self, page: Page, every: Sequence[Word], lines: list[list[Segment]], rules: Rules
    ) -> list[list[Segment]]:
        """The lines, those to be set again that the mask of a touched watermark takes with it."""
        usual = median([word.y1 - word.y0 for word in every] or [0.0])
        touched = (s.words for line in lines for s in line if s.items is not None)
        masks = [_height(words) for words in touched if climbs(words, usual)]

        def again(segment: Segment) -> Segment:
            top, bottom = segment.height
            under = any(top < y1 + usual and y0 - usual < bottom for y0, y1 in masks)
            if segment.items is not None or not under:
                return segment
            return self._set_anew(page, list(segment.words), rules.walls(top, bottom))

        return [list(map(again, line)) for line in lines] if masks else lines

    def _whole(self, lines: list[list[Word]]) -> Iterator[list[Word]]:
        """The lines, each touched one with what goes on from it higher or lower.

        A reader takes that for a line of its own; left where it is, it would tell where a name
        ended, and so would the specks of it that a mask spares.
        """
        for pieces in _going_on(_down_the_page(lines)):
            if len(pieces) > 1 and any(map(self._touched, pieces)):
                yield [word for piece in pieces for word in piece]
            else:
                yield from pieces

    def _stops(self, lines: Sequence[Sequence[Sequence[Word]]], slack: float) -> Stops:
        """Where untouched lines start something, or where several lines do."""
        starts = sorted(run[0].x0 for line in lines for run in line)
        free = [
            run[0].x0
            for line in lines
            if not any(self._touched(run) for run in line)
            for run in line
        ]
        common = [x for x in starts if _near(starts, x, slack) >= _SEVERAL]
        return Stops([*free, *common], slack, free if slack else ())

    def touching(self, start: int, end: int) -> list[int]:
        """Indexes of the replacements that share a character with the range."""
        found = []
        at = bisect_right(self._ends, start)
        while at < len(self._items) and self._items[at].start < end:
            found.append(at)
            at += 1
        return found

    def _split(self, line: list[Word], walls: Sequence[float]) -> list[list[Word]]:
        line.sort(key=attrgetter("x0", "start"))
        height = median([w.y1 - w.y0 for w in line])
        letter = median([(w.x1 - w.x0) / max(w.end - w.start, 1) for w in line])
        # A typewritten space is as wide as a letter, and looks wider after a full stop.
        wide = max(_WIDE_GAP * height, _TYPED_SPACE * min(letter, height))
        cells = bool(walls or self._cell_starts)
        runs = [[line[0]]]
        for last, word in pairwise(line):
            if word.x0 - last.x1 > wide or (cells and self._apart(last, word, walls)):
                runs.append([])
            runs[-1].append(word)
        return runs

    def _apart(self, left: Word, right: Word, walls: Sequence[float]) -> bool:
        """Whether a cell ends between two words: the reading says so, or a drawn line does."""
        walled = _wall_after(walls, left.x1)
        return self._cell(left) != self._cell(right) or (walled is not None and walled <= right.x0)

    def _cut_typed(
        self,
        page: Page,
        split: Sequence[list[list[Word]]],
        walls: Sequence[Sequence[float]],
        stops: Stops,
    ) -> list[list[Segment]]:
        """Return the segments of the typed lines, which are ``split`` at every wide gap."""
        lines = [[Run(words, self._touched(words)) for words in line] for line in split]
        cut = [[Segment(tuple(run.words), None) for run in line] for line in lines]
        touched = [n for n, line in enumerate(lines) if any(run.is_touched for run in line)]
        if not touched:
            return cut

        # The wide gaps show where the tables are. Within those, narrower gaps part cells too.
        list_earlier = partial(self._list_runs_before, page)
        rough = Columns(lines, self._text, page.width, list_earlier)
        lines = [
            [cell for run in line for cell in rough.part_cells(run, self._touched)]
            for line in lines
        ]
        columns = Columns(lines, self._text, page.width, list_earlier)
        for number in touched:
            cut[number] = self._cut_touched(page, lines[number], columns, stops, walls[number])
        return cut

    def _join_labels_to_endings(self, lines: list[list[Segment]]) -> None:
        """Move the label of a value on two lines down, if its full stop or its "'s" is there."""
        for upper_line, lower_line in pairwise(lines):
            upper, lower = upper_line[-1], lower_line[0]
            if not upper.items or not lower.items or upper.fixed or lower.fixed:
                continue
            *staying, label = upper.items
            ending, begins = lower.items[0], lower.words[0].start
            is_ending = ending.glued and not ending.label and ending.word is None
            # A line that lost its only label would not show that anything stood there.
            if not (is_ending and label.label and not label.glued and staying):
                continue
            if self.touching(label.at, label.at + 1) == self.touching(begins, begins + 1):
                upper_line[-1] = replace(upper, items=tuple(staying))
                lower_line[0] = replace(lower, items=(label._replace(at=begins), *lower.items))

    def _list_runs_before(self, page: Page) -> list[Run]:
        """Return the runs of the page before another.

        All count as touched, so that a page does not depend on what is hidden on that one.
        """
        earlier = [other for other in self._reading.pages if other.number == page.number - 1]
        words = sorted((word for other in earlier for word in other.words), key=_LINE)
        lines = (self._split(list(line), []) for _, line in groupby(words, _LINE))
        return [Run(run, is_touched=True) for line in lines for run in line]

    def _cut_touched(
        self,
        page: Page,
        line: Sequence[Run],
        columns: Columns,
        stops: Stops,
        walls: Sequence[float],
    ) -> list[Segment]:
        """Return a line's segments. Words that stand in no column join those before them."""
        found = self._find_columns(line, columns, stops, walls)
        parts: list[tuple[list[Word], Column | None]] = []
        for run, column in zip(line, found, strict=True):
            if not parts or column or self._apart(parts[-1][0][-1], run.words[0], walls):
                parts.append(([], column))
            parts[-1][0].extend(run.words)

        segments: list[Segment] = []
        for words, column in parts:
            follows_a_change = bool(segments) and segments[-1].items is not None
            if self._touched(words) or (follows_a_change and self._must_move(words, column)):
                segments.append(replace(self._set_anew(page, words, walls), column=column))
            else:
                segments.append(Segment(tuple(words), None, column=column))
        return segments

    def _find_columns(
        self, line: Sequence[Run], columns: Columns, stops: Stops, walls: Sequence[float]
    ) -> list[Column | None]:
        """Return for each run of a touched line the column in which it stands, if any."""
        if columns.is_set_on_page(line[0]):
            return [None] * len(line)  # ``strip_places`` centres it, or sets it right, again.
        found = [columns.find_shared(run) or _find_stop(run, stops) for run in line]
        if None not in found:
            return found
        first, *others = found
        if columns.is_justified(line):
            # A word of it may meet another line's by chance, and all its spaces tell of the name.
            return [first, *(None for _ in others)]

        for number, run in enumerate(line):
            wall = _wall_before(walls, run.x0)
            is_ruled_off = wall is not None and (not number or wall >= line[number - 1].x1 - 1)
            if found[number] is None and not is_ruled_off:
                found[number] = columns.find_in_table(run)
            follows_a_column = number > 1 and found[number - 1] and not line[number - 1].is_touched
            if found[number] is None and follows_a_column and not run.is_touched:
                found[number] = round_place(run)  # No name stands between that column and it.
        if found[0] is None and len(found) > 1 and found[1] and found[1].alignment != LEFT:
            # The whole line is centred or set to the right, so its start tells of the name.
            found[1] = None
        return found

    def _must_move(self, words: Sequence[Word], column: Column | None) -> bool:
        """Return whether words that follow a change are set again at a rounded place.

        A tick box is not, because it cannot be typed.
        """
        said = "".join(self._text[word.start : word.end] for word in words)
        return bool(column and column.rounded) and any(map(str.isalnum, said))

    def _touched(self, words: Sequence[Word]) -> bool:
        first, last = min([w.start for w in words]), max([w.end for w in words])
        return self._touches(first, last) and any(self._touches(w.start, w.end) for w in words)

    def _touches(self, start: int, end: int) -> bool:
        at = bisect_right(self._ends, start)
        return at < len(self._items) and self._items[at].start < end

    def _cell(self, word: Word) -> int:
        at = bisect_right(self._cell_starts, word.start) - 1
        return at if at >= 0 and word.start < self._cell_ends[at] else -1

    def _set_anew(
        self, page: Page, words: list[Word], walls: Sequence[float], again: str = ""
    ) -> Segment:
        items: list[Item] = []
        self._shown.difference_update(self._list_repeated(words[0]))
        for word in words:
            if not any(box.page == page.number and box.hides(word) for box in self._regions):
                items.extend(self._parts(word, again))
        right = _wall_after(walls, max(word.x1 for word in words))
        left = _wall_before(walls, min(word.x0 for word in words))
        fixed = any(item.word and item.at in self.not_retyped for item in items)
        return Segment(tuple(words), tuple(items), (left, right), fixed=fixed)

    def _list_repeated(self, first: Word) -> Iterator[int]:
        """Yield the replacements whose words begin over again with a segment's ``first`` word.

        A name that stands in two rows or cells running has one replacement, if the text has only
        a space between them. Each of them needs its label.
        """
        for index in self.touching(first.start, first.end):
            item = self._items[index]
            earlier = self._text[item.start : first.start].split()
            later = self._text[first.start : item.end].split()
            if earlier[:1] == later[:1] and set(later) <= set(earlier):
                yield index

    def covered(self, page: Page, word: Word) -> bool:
        """Whether a region a person drew on this page touches the word."""
        return any(
            r.page == page.number
            and r.x0 < word.x1
            and word.x0 < r.x1
            and r.y0 < word.y1
            and word.y0 < r.y1
            for r in self._regions
        )

    def _parts(self, word: Word, again: str) -> list[Item]:
        """What is set for a word; ``again`` stands for a label that was shown before."""
        if not self._touches(word.start, word.end):
            text, note = written(self._text, word), is_note(word, self.notes)
            return [Item(text, word.start, glued=note and text == "]", word=word, note=note)]
        indexes = self.touching(word.start, word.end)
        parts: list[Item] = []
        at = word.start
        for index in indexes:
            item = self._items[index]
            _keep(parts, self._text[at : max(at, item.start)], at)
            if label := item.text and (again if index in self._shown else item.text):
                begins = max(item.start, word.start)
                parts.append(Item(label, begins, label=True, glued=bool(parts)))
            self._shown.add(index)
            at = min(word.end, item.end)
        # What follows a name that began in an earlier word must not lose its place beside it.
        began_before = self._items[indexes[0]].start < word.start
        _keep(parts, self._text[at : word.end], at, glued=bool(parts) or began_before)
        return parts


def _find_stop(run: Run, stops: Stops) -> Column | None:
    """Return the place at which several lines that begin alike have a run."""
    stop = stops.at(run.x0)
    return None if stop is None else Column(stop, LEFT, rounded=run.is_touched)


def climbs(words: Sequence[Word], usual: float) -> bool:
    """Whether large words run at an angle over lines of the ``usual`` height: a watermark."""
    tops = [word.y0 for word in words]
    large = _LARGE * usual
    return max(tops) - min(tops) > large and median(w.y1 - w.y0 for w in words) > large


def _down_the_page(lines: list[list[Word]]) -> list[list[Word]]:
    """The lines with the words of each that lies on its side, which come one by one, together."""
    sideways: dict[tuple[float, float], list[Word]] = {
        (word.x0, word.x1): []
        for word, *more in lines
        if not more and word.end - word.start > _NARROW
        if word.y1 - word.y0 > _ON_SIDE * (word.x1 - word.x0)
    }
    across = []
    for line in lines:
        # A word's ink may reach a little beyond the height of its line.
        near = (
            words
            for (x0, x1), words in (sideways.items() if len(line) == 1 else ())
            if max(abs(x0 - line[0].x0), abs(x1 - line[0].x1)) <= _TOUCHING
        )
        if (words := next(near, None)) is None:
            across.append(line)
        else:
            words += line
    return [*across, *filter(None, sideways.values())]


def _going_on(lines: list[list[Word]]) -> Iterator[list[list[Word]]]:
    """Lines in their order, those together of which each begins where the one before it ends."""
    firsts = [min(line, key=_LEFT) for line in lines]
    by_top = sorted(range(len(lines)), key=lambda at: firsts[at].y0)
    tops = [firsts[at].y0 for at in by_top]
    following: dict[int, int] = {}
    led: set[int] = set()
    for at, line in enumerate(lines):
        last = max(line, key=_RIGHT)
        near = by_top[bisect_left(tops, 2 * last.y0 - last.y1) : bisect_right(tops, last.y1)]
        for other in near:
            if (
                other not in led
                and firsts[other].x0 > firsts[at].x0
                and _follows(last, firsts[other])
            ):
                following[at] = other
                led.add(other)
                break
    for first in (at for at in range(len(lines)) if at not in led):
        chain = [first]
        while chain[-1] in following:
            chain.append(following[chain[-1]])
        yield [lines[at] for at in chain]


def _follows(last: Word, word: Word) -> bool:
    """Whether a word stands a space after another at most, and less than a line above or below."""
    low, high = sorted((last.y1 - last.y0, word.y1 - word.y0))
    off = abs(word.y0 + word.y1 - last.y0 - last.y1) / 2
    close = -_TOUCHING <= word.x0 - last.x1 <= _SPACE * high
    return close and off < _OFF_LINE * (low + high) / 2 and high < _UNLIKE * low


def written(text: str, word: Word) -> str:
    """A word as its line shows it: where it goes on in the next line, with its hyphen."""
    found = text[word.start : word.end]
    return f"{found[:-1]}-" if found[-1] == "\u00ad" else found


def _keep(parts: list[Item], text: str, at: int, *, glued: bool = False) -> None:
    if text:
        parts.append(Item(text, at, glued=glued or bool(parts)))


def _height(words: Sequence[Word]) -> tuple[float, float]:
    return min(map(_TOP, words)), max(map(_BOTTOM, words))


def _wall_after(walls: Sequence[float], x: float) -> float | None:
    at = bisect_left(walls, x - _TOUCHING)
    return walls[at] if at < len(walls) else None


def _wall_before(walls: Sequence[float], x: float) -> float | None:
    at = bisect_right(walls, x + _TOUCHING)
    return walls[at - 1] if at else None
