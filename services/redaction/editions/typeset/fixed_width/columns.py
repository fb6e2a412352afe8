"""Where the words of fixed-width lines stand once labels have taken the place of names.

* A line is cut into cells. Words that follow a name close up to its label, unless they stand in a
  column, because their place would tell the name's length.
* Cells move only at an edge: a place that no word of any line runs across. All that is to the
  right of an edge moves together, so what stood under a heading still does.
* A column with a label is as wide as what the copy shows in it, and not as wide as it was.
* Where no edge can make room for a label, its line goes on below, with each cell at its place.
"""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from services.redaction.editions.typeset.fixed_width.lines import Line, Phrase, Word

_GUTTER = 2  # spaces after the widest cell of a column with a label
_NEVER = 10**9  # the edge after a cell that may run on as far as it likes


class Cell(NamedTuple):
    """A range of the text that begins at the place ``left``, and must end before ``edge``."""

    start: int
    end: int
    left: int
    edge: int


class Layout(NamedTuple):
    """A line's cells, and the ``edges`` at which its table may move. A ``rule`` has no cells."""

    cells: tuple[Cell, ...]
    edges: tuple[int, ...]
    rule: str = ""


class _Run(NamedTuple):
    """Words that stay together, and the place of the first."""

    words: Phrase
    left: int


def _is_changed(words: Phrase) -> bool:
    return any(word.is_changed for word in words)


def _is_withheld(words: Phrase) -> bool:
    return any(word.is_withheld for word in words)


def find_edges(lines: Sequence[Line]) -> list[int]:
    """Return the left edge of each column in which a phrase begins."""
    phrases = [phrase for line in lines for phrase in line.phrases]
    words = (word for phrase in phrases for word in phrase if not word.is_withheld)
    return _move_to_edges((phrase[0].left for phrase in phrases), words)


def _move_to_edges(places: Iterable[int], words: Iterable[Word]) -> list[int]:
    """Move each place to the left until none of the words runs across it."""
    extents = {(word.left, word.right) for word in words}
    crossed = {place for left, right in extents for place in range(left + 1, right)}
    edges = set()
    for place in set(places):
        edge = place
        while edge in crossed:
            edge -= 1
        edges.add(edge)
    return sorted(edges)


def lay_out(lines: Sequence[Line]) -> list[Layout]:
    """Return the layout of each line of a table."""
    columns = _Columns(lines)
    cut = [columns.cut(line) for line in lines]
    neighbours = _Neighbours(
        [row for row, line in zip(cut, lines, strict=True) if not line.is_rule]
    )
    rows = [neighbours.place(row) for row in cut]
    # Only what the copy shows as it is decides where the edges are.
    edges = _find_free_edges(rows, [line is columns.headings for line in lines])
    ends = [list(_list_ends(row, edges)) for row in rows]
    moving = tuple(sorted({0}.union(*ends) - {_NEVER}))
    layouts = []
    for line, row, row_ends in zip(lines, rows, ends, strict=True):
        if line.is_rule:
            layouts.append(Layout((), moving, (line.lead + line.said).expandtabs().rstrip()))
            continue
        cells: list[Cell] = []
        staying: Phrase = []  # how these were cut into runs must leave no trace in the file
        for run, edge in zip(row, row_ends, strict=True):
            if _is_changed(run.words):
                cells += _cut_at_edges(staying, moving)
                cells.append(Cell(run.words[0].start, run.words[-1].end, run.left, edge))
                staying = []
            else:
                staying += run.words
        cells += _cut_at_edges(staying, moving)
        layouts.append(Layout(tuple(cells), moving))
    return layouts


def _find_free_edges(rows: Sequence[Sequence[_Run]], are_headings: Sequence[bool]) -> list[int]:
    """Return the edges of the columns. Only words that the copy shows as they are can block one."""
    places = []
    for row, is_headings in zip(rows, are_headings, strict=True):
        places += [run.left for run in row[:1]]
        for before, run in pairwise(row):
            is_close = run.left == before.words[-1].right + 1
            is_plain = not _is_changed([*before.words, *run.words])
            # A heading may have several words. Only what stands under one makes it a column.
            if not (is_headings and is_close and is_plain):
                places.append(run.left)
    runs = (run for row in rows for run in row if not _is_changed(run.words))
    return _move_to_edges(places, (word for run in runs for word in run.words))


def _list_ends(row: Sequence[_Run], edges: Sequence[int]) -> Iterator[int]:
    """Yield for each run with a label the edge that must make room for it."""
    for index, run in enumerate(row):
        limit = row[index + 1].left if index + 1 < len(row) else _NEVER
        between = edges[bisect_right(edges, run.left) : bisect_right(edges, limit)]
        if not _is_changed(run.words) or not between:
            yield _NEVER
            continue
        # A passage's length must decide nothing, and a name may have run over its column.
        last = between[-1] if limit != _NEVER else _NEVER
        if _is_withheld(run.words):
            yield last
        else:
            yield next((edge for edge in between if edge >= run.words[-1].right), last)


def _cut_at_edges(words: Phrase, edges: Sequence[int]) -> Iterator[Cell]:
    """Yield words that stay as cells: apart at each edge, and after more than one space."""
    first = 0
    for number, word in enumerate(words, 1):
        index = bisect_right(edges, word.left)
        edge = edges[index] if index < len(edges) else _NEVER
        if number == len(words) or words[number].left >= min(edge, word.right + _GUTTER):
            yield Cell(words[first].start, word.end, words[first].left, edge)
            first = number


class _Columns:
    """What the lines of one table show about where its columns are."""

    def __init__(self, lines: Sequence[Line]) -> None:
        self.headings = _find_headings(lines)
        rules = [line for line in lines if line.is_rule]
        self._ruled = [word for rule in rules[:2] for word in rule.words]
        headings = self._list_entries(self.headings) if self.headings else []
        self._heading_places = [heading[0].left for heading in headings]
        self._full_lines = sum(len(line.phrases) > 1 and not line.is_rule for line in lines)
        self._openings = Counter[int]()
        self._in_word, self._in_phrase = Counter[int](), Counter[int]()
        for line in lines:
            for phrase in self._list_entries(line):
                self._count(phrase)

    def _count(self, phrase: Phrase) -> None:
        self._openings[phrase[0].left] += 1
        for word in phrase:
            if word.is_withheld:
                return  # what follows in its phrase stands where the passage's length put it
            self._in_word.update(range(word.left, word.right))
        self._in_phrase.update(range(phrase[0].left, phrase[-1].right))

    def _list_entries(self, line: Line) -> list[Phrase]:
        """Return a line's phrases. Each heading is one, unless a rule underlines several as one."""
        if line is not self.headings:
            return line.phrases
        entries: list[Phrase] = []
        for word in line.words:
            before = entries[-1][-1].right if entries else -1
            if any(part.left < before and word.left < part.right for part in self._ruled):
                entries[-1].append(word)
            else:
                entries.append([word])
        return entries

    def cut(self, line: Line) -> list[Phrase]:
        """Return a line's words in runs, each of which begins in a column."""
        own = {entry[0].left for entry in self._list_entries(line)}
        runs: list[Phrase] = []
        for phrase in line.phrases:
            has_label = _is_changed(phrase)
            follows_label = bool(runs) and _is_changed(runs[-1])
            if follows_label and not self._is_after_gutter(line, runs[-1], phrase, own):
                runs[-1].append(phrase[0])
            else:
                runs.append([phrase[0]])
            for before, word in pairwise(phrase):
                is_plain_heading = word.left in own and not _is_changed(runs[-1])
                # Only headings part words that stay: another line's gap may follow a name.
                may_part = has_label or self._find_heading(word.right - 1) >= word.left
                if is_plain_heading or (may_part and self._begins_column(word, own)):
                    runs.append([word])
                elif before.is_withheld and self._is_in_later_column(word, before):
                    # It begins its column, since its place would tell the length of what went.
                    runs.append([word._replace(left=self._find_heading(word.left))])
                else:
                    runs[-1].append(word)
        return runs

    def _count_openings(self, left: int, right: int, own: set[int]) -> int:
        """Return how often other lines begin something between these places."""
        return sum(self._openings[place] - (place in own) for place in range(left, right))

    def _is_after_gutter(self, line: Line, before: Phrase, phrase: Phrase, own: set[int]) -> bool:
        """Return whether a phrase that follows a label and a gap stands in a column."""
        first = phrase[0]
        if first.is_bar:  # it may be a line between columns, or only part the fields of a record
            return 2 * self._openings[first.left] > max(self._full_lines, 2)
        if before[-1].is_bar:
            return False
        if first.is_tick:
            return True
        right = first.left + 1 if first.is_withheld else phrase[-1].right
        if line is not self.headings and self._find_heading(right - 1) > before[0].left:
            return True
        sharing = self._count_openings(before[0].left + 1, right, own)
        gap = range(before[-1].right, first.left)
        running_on = min((self._in_phrase[place] for place in gap), default=0)
        return sharing >= max(running_on, 1)

    def _begins_column(self, word: Word, own: set[int]) -> bool:
        """Return whether a word stands in a column although only one space is before it."""
        right = word.left + 1 if word.is_withheld else word.right
        sharing = self._count_openings(word.left, right, own)
        return sharing > (0 if word.is_tick else self._in_word[word.left - 1])

    def _is_in_later_column(self, word: Word, passage: Word) -> bool:
        """Return whether a withheld passage ran on into another column, where this word follows."""
        return self._find_heading(word.left) > passage.left

    def _find_heading(self, place: int) -> int:
        """Return where the last heading begins that is not to the right of a place."""
        return max((left for left in self._heading_places if left <= place), default=0)


class _Neighbours:
    """The runs of all lines, by which a run with a label gets a place that tells nothing."""

    def __init__(self, rows: Sequence[Sequence[Phrase]]) -> None:
        self._rights: dict[int, set[int]] = {}  # of the runs that begin at a place
        self._topmost: dict[int, tuple[int, int]] = {}  # line and beginning of the first run there
        for number, row in enumerate(rows):
            for words in row:
                left, right = words[0].left, words[-1].right
                if not _is_withheld(words):
                    self._rights.setdefault(left, set()).add(right)
                if not _is_changed(words):
                    for place in range(left, right):
                        self._topmost.setdefault(place, (number, left))

    def place(self, row: Sequence[Phrase]) -> list[_Run]:
        """Return a line's runs with their places."""
        runs: list[_Run] = []
        for words in row:
            left = self._find_place(words)
            is_in_order = not runs or runs[-1].left < left
            runs.append(_Run(words, left if is_in_order else words[0].left))
        return runs

    def _find_place(self, words: Phrase) -> int:
        left, right = words[0].left, words[-1].right
        if not _is_changed(words) or _is_withheld(words):
            return left
        is_set_to_the_left = any(abs(other - right) > 1 for other in self._rights[left])
        over = [self._topmost[place] for place in range(left, right) if place in self._topmost]
        if is_set_to_the_left or not over:
            return left
        # Where a name is centred or set to the right, its beginning tells its length. Its label
        # begins with the heading that it is most under.
        highest = min(number for number, _ in over)
        return Counter(start for number, start in over if number == highest).most_common()[0][0]


def _find_headings(lines: Sequence[Line]) -> Line | None:
    """Return the line over the first rule that parts columns, or else the first line of words."""
    for line, under in pairwise(lines[:3]):
        if not line.is_rule and under.is_rule and under.words:
            return line
    return next((line for line in lines if not line.is_rule), None)


def move_edges(layouts: Sequence[Layout], widths: Sequence[Sequence[int]]) -> list[int]:
    """Return each edge's place in the copy. ``widths`` are those of each line's cells there."""
    edges = layouts[0].edges
    # How far the cells that must end before an edge reach from an earlier one.
    reaches: dict[int, dict[int, int]] = {}
    for layout, row in zip(layouts, widths, strict=True):
        for cell, width in zip(layout.cells, row, strict=True):
            index = bisect_right(edges, cell.left) - 1
            reach = reaches.setdefault(cell.edge, {})
            reach[index] = max(reach.get(index, 0), cell.left - edges[index] + width)
    moved = [0]
    for edge in edges[1:]:
        ends = [moved[index] + reach for index, reach in reaches.get(edge, {}).items()]
        moved.append(max([moved[-1], *ends]) + _GUTTER)
    return moved


def list_places(layout: Layout, moved: Sequence[int]) -> list[int]:
    """Return the place of each cell of a line in the copy."""
    places = []
    for cell in layout.cells:
        index = bisect_right(layout.edges, cell.left) - 1
        places.append(moved[index] + cell.left - layout.edges[index])
    return places


def redraw_rule(layout: Layout, moved: Sequence[int]) -> str:
    """Return a line of dashes with each part as long as its column has become."""
    drawn = ""
    for (left, right), new_right in zip(pairwise(layout.edges), moved[1:], strict=True):
        part = layout.rule[left:right].ljust(right - left, " ")
        # The signs at a part's end divide it from the next, and stay.
        body, end = part[:-_GUTTER], part[-_GUTTER:]
        width = new_right - len(drawn) - len(end)
        drawn += body.ljust(width, body[-1:] or end[0])[:width] + end
    return (drawn + layout.rule[layout.edges[-1] :]).rstrip()
