"""Which words of a typed page stand in a column, and where that column is.

A line in which something is hidden is set again. Words after a gap in it either stand in a column,
whose place is part of what they say, or were only pushed along by the words before them, so that
their place would tell the length of a name. This module tells the two apart, by geometry alone:

1. A place that another line shares is a column. It may be a left edge, a middle or a right edge.
2. Within a table, a cell whose place no other line shares is in a column too, as a lone cross under
   its heading is. Its place is rounded, because a typist may have reached it with the space bar.
"""

import math
import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain, pairwise
from typing import NamedTuple

from services.redaction.domain.reading.model import Word

LEFT, CENTRE, RIGHT = 0.0, 0.5, 1.0
"""How words are aligned: the share of their width that lies left of their column's place."""

# Points by which the ink of words that are set at one place may differ.
_SLACK = {LEFT: 1.2, CENTRE: 2.0, RIGHT: 2.0}
# Points. It is wider than a space, so a rounded place does not tell a name's width less its spaces.
_STEP = 6.0
_ROWS_APART = 3.0  # line heights of white between two rows of one table, at most
_CLOSE_HEIGHTS, _CLOSE_LETTERS = 0.7, 1.6  # A gap that is wider than both is more than a space.
_PROSE = 0.4  # of the page's width
_FEW_WORDS = 3
_FEW_SPACES, _FAR_OFF = 2.0, 4.0  # line heights
_TYPEWRITTEN = 0.55  # of the line height: how wide a typewritten letter is
_MARK = re.compile(r"\S{1,5}")
_FIELD_NAME = re.compile(r"[^\W\d][^:]{0,30}:\s*\S")


class Column(NamedTuple):
    """A place in points from the left, and how words are aligned at it.

    A ``rounded`` place was taken from words that may depend on a hidden name.
    """

    x: float
    alignment: float
    rounded: bool = False


@dataclass(eq=False, slots=True)
class Run:
    """The words of one line between two gaps. It is touched if any of them is hidden."""

    words: Sequence[Word]
    is_touched: bool
    x0: float = field(init=False)
    x1: float = field(init=False)
    top: float = field(init=False)
    bottom: float = field(init=False)

    def __post_init__(self) -> None:
        """Measure the box around the words."""
        self.x0 = min([word.x0 for word in self.words])
        self.x1 = max([word.x1 for word in self.words])
        self.top = min([word.y0 for word in self.words])
        self.bottom = max([word.y1 for word in self.words])

    def locate(self, alignment: float) -> float:
        """Return the left edge, the middle or the right edge."""
        return self.x0 + alignment * (self.x1 - self.x0)


class _Rows:
    """The runs of a page by the height at which they stand, on whichever line they were read."""

    def __init__(self, runs: Iterable[Run]) -> None:
        self.rows: list[list[Run]] = []
        for run in sorted(runs, key=lambda run: run.top + run.bottom):
            if self.rows and _is_level(self.rows[-1][0], run):
                self.rows[-1].append(run)
            else:
                self.rows.append([run])
        self.numbers: dict[Run, int] = {}
        for number, row in enumerate(self.rows):
            row.sort(key=lambda run: run.x0)
            self.numbers.update(dict.fromkeys(row, number))
        self._sorted: dict[float, tuple[list[float], list[Run]]] = {}
        for alignment in _SLACK:
            ordered = sorted(self.numbers, key=lambda run: run.locate(alignment))
            self._sorted[alignment] = [run.locate(alignment) for run in ordered], ordered

    def get_row(self, run: Run) -> list[Run]:
        """Return the runs that are level with one, from left to right."""
        return self.rows[self.numbers[run]]

    def list_before(self, run: Run) -> list[Run]:
        """Return the runs to the left of one in its row."""
        row = self.get_row(run)
        return row[: row.index(run)]

    def list_aligned(self, run: Run, alignment: float) -> list[Run]:
        """Return the other runs that have the same left edge, middle or right edge as one."""
        places, runs = self._sorted[alignment]
        x, slack = run.locate(alignment), _SLACK[alignment]
        near = runs[bisect_left(places, x - slack) : bisect_right(places, x + slack)]
        return [other for other in near if other is not run]

    def is_set_left(self, run: Run) -> bool:
        """Return whether a run begins with longer or shorter ones. Its end is then a chance."""
        return any(_differ_in_width(run, other) for other in self.list_aligned(run, LEFT))


class Columns:
    """The columns of one page.

    ``list_earlier`` gives the runs of the page before, on which a table may have its headings.
    """

    def __init__(
        self,
        lines: Sequence[Sequence[Run]],
        text: str,
        page_width: float,
        list_earlier: Callable[[], Sequence[Run]],
    ) -> None:
        self._page, self._text = _Rows(chain.from_iterable(lines)), text
        self._page_width, self._list_earlier = page_width, list_earlier

    def part_cells(self, run: Run, is_touched: Callable[[Sequence[Word]], bool]) -> list[Run]:
        """Return a run in parts, if it stands in a table and holds cells that nearly meet."""
        words = run.words
        cuts = [
            number
            for number in range(1, len(words))
            if _are_parted(words[number - 1], words[number])
            or (run.is_touched and self._fills_its_cell(run, number, is_touched))
        ]
        if not cuts:
            return [run]
        rows = chain([self._page.get_row(run)], self._list_neighbours(run))
        if all(len(row) == 1 for row in rows) or self.is_justified([run]):
            return [run]
        return [
            Run(words[start:end], is_touched(words[start:end]))
            for start, end in pairwise([0, *cuts, len(words)])
        ]

    def _fills_its_cell(
        self, run: Run, number: int, is_touched: Callable[[Sequence[Word]], bool]
    ) -> bool:
        """Return whether a name is so long that only a space parts it from the next column."""
        name, following = run.words[number - 1 : number + 1]
        if following.x0 < name.x1:
            return False  # The line runs down the page.
        rest = self._spell(run.words[number:])
        is_in_row = len(self._page.get_row(run)) > 1 or _MARK.fullmatch(rest)
        if not is_in_row or not is_touched([name]) or is_touched([following]):
            return False
        cells = (cell for row in self._list_neighbours(run) for cell in row[1:])
        return any(abs(cell.x0 - following.x0) <= _SLACK[LEFT] for cell in cells)

    def find_shared(self, run: Run) -> Column | None:
        """Return the place that a run shares with another line, or with the page itself."""
        before = self._page.list_before(run)
        witnesses = {
            alignment: list(_list_witnesses(run, before, alignment, self._page))
            for alignment in _SLACK
        }
        # Words after a few spaces may reach any place by chance. A tab leaves more room.
        is_far_off = not before or _measure_gap(before[-1], run) > _FAR_OFF
        if not is_far_off:
            # A sentence is seldom centred or set to the right, so its end proves nothing.
            rows = self._list_neighbours(run) if len(run.words) <= _FEW_WORDS else iter(())
            cells = {cell for row in rows if len(row) > 1 for cell in row}
            for alignment in (CENTRE, RIGHT):
                witnesses[alignment] = [other for other in witnesses[alignment] if other in cells]
        if any(witnesses.values()):
            return _choose_column(run, witnesses)
        if not before:
            return None
        if is_far_off and (column := self._find_page_place(run)):
            return column
        return self._find_on_page_before(run, before)

    def find_in_table(self, run: Run) -> Column | None:
        """Return the rounded place of a run that stands among the rows of a table."""
        said = self._spell(run.words)
        if _FIELD_NAME.match(said):
            return None  # "Age: 4" says the same wherever it stands.
        before = self._page.list_before(run)
        follows_closely = bool(before) and _measure_gap(before[-1], run) <= _FEW_SPACES
        if follows_closely and not _MARK.fullmatch(said):
            return None  # It may be the rest of a sentence.
        own_gaps = _measure_gaps(self._page.get_row(run))
        for row in self._list_neighbours(run):
            gaps = _measure_gaps(row)
            # The same number of spaces after each word makes no columns.
            is_ragged = bool(own_gaps) and _are_even([*gaps, *own_gaps])
            if gaps and not is_ragged:
                return round_place(run)
        return None

    def is_justified(self, line: Sequence[Run]) -> bool:
        """Return whether a line's gaps are spaces that were stretched to a margin."""
        words = [word for run in line for word in run.words]
        spaces = [word.x0 - before.x1 for before, word in pairwise(words)]
        if len(spaces) <= 1 or not _are_even(spaces):
            return False
        # A row of marks is evenly spaced too, but most of them stand under something.
        shared = [run for run in line[1:-1] if self.find_shared(run)]
        if len(shared) > len(line[1:-1]) / 2:
            return False
        last = line[-1]
        return bool(self._page.list_aligned(last, RIGHT) or self._find_page_place(last))

    def is_set_on_page(self, run: Run) -> bool:
        """Return whether a run is a line of its own that is centred or set to the right.

        Its other edges depend on its length, and meet those of other lines only by chance.
        """
        if len(self._page.get_row(run)) > 1 or not self._find_page_place(run):
            return False
        if run.x0 <= self._margin + _STEP:
            return False
        beginning_there = self._page.list_aligned(run, LEFT)
        return all(_holds_a_name(other, self._page) for other in beginning_there)

    def _find_page_place(self, run: Run) -> Column | None:
        for column in self._page_places:
            if abs(run.locate(column.alignment) - column.x) <= _SLACK[column.alignment]:
                return column
        return None

    def _spell(self, words: Sequence[Word]) -> str:
        return " ".join(self._text[word.start : word.end] for word in words)

    @cached_property
    def _margin(self) -> float:
        return min(run.x0 for run in self._page.numbers)

    @cached_property
    def _page_places(self) -> list[Column]:
        """The middle and the right margin, to which a header or footer is set with tabs."""
        runs, margin = self._page.numbers, self._margin
        places = [Column(self._page_width / 2, CENTRE), Column(self._page_width - margin, RIGHT)]
        # Of lines that begin together, the longest shows the margin.
        ends = [run.x1 for run in runs if not run.is_touched and run.x0 - margin <= _SLACK[LEFT]]
        return [*places, Column(max(ends), RIGHT)] if ends else places

    @cached_property
    def _page_before(self) -> _Rows:
        return _Rows(self._list_earlier())

    def _find_on_page_before(self, run: Run, before: Sequence[Run]) -> Column | None:
        earlier = self._page_before
        for alignment in _SLACK:
            witnesses = _list_witnesses(run, before, alignment, earlier)
            if any(earlier.list_before(witness) for witness in witnesses):
                return Column(_round(run.locate(alignment)), alignment, rounded=True)
        return None

    def _list_neighbours(self, run: Run) -> Iterator[list[Run]]:
        """Yield the rows above and below a run, up to a wide white space or a line of prose."""
        rows, number = self._page.rows, self._page.numbers[run]
        reach = _ROWS_APART * (run.bottom - run.top)
        for onward in (reversed(rows[:number]), iter(rows[number + 1 :])):
            last = run
            for row in onward:
                white = max(row[0].top - last.bottom, last.top - row[0].bottom)
                if white > reach or (len(row) == 1 and self._runs_across(row[0], run)):
                    break
                yield row
                last = row[0]

    def _runs_across(self, line: Run, run: Run) -> bool:
        """Return whether a line is too long to be a cell in the columns beside a run."""
        if before := self._page.list_before(run):
            return line.x0 < before[-1].x1 and run.x0 < line.x1
        return line.x1 - line.x0 > _PROSE * self._page_width


def _list_witnesses(
    run: Run, before: Sequence[Run], alignment: float, rows: _Rows
) -> Iterator[Run]:
    """Yield the runs whose place shows that a run is aligned in a column."""
    for other in rows.list_aligned(run, alignment):
        others_before = rows.list_before(other)
        if alignment != LEFT and rows.is_set_left(other):
            continue
        # The same name and the same spaces lead to the same place, without any column.
        if _holds_a_name(other, rows) and _stand_alike(before or [run], others_before or [other]):
            continue
        yield other


def _holds_a_name(run: Run, rows: _Rows) -> bool:
    """Return whether something is hidden in a run, or before it in its row."""
    return any(other.is_touched for other in (*rows.list_before(run), run))


def _choose_column(run: Run, witnesses: dict[float, list[Run]]) -> Column:
    """Return the column that the nearest line shows. Words of one width fit every alignment."""
    telling = {
        alignment: [other for other in others if _differ_in_width(run, other)]
        for alignment, others in witnesses.items()
    }

    def weigh(alignment: float) -> tuple[float, int]:
        distances = [abs(other.top - run.top) for other in telling[alignment]]
        return -min(distances, default=math.inf), len(witnesses[alignment])

    alignment = max(witnesses, key=weigh)
    untouched = [other for other in witnesses[alignment] if not other.is_touched]
    if untouched:
        highest = min(untouched, key=lambda other: other.top)
        return Column(highest.locate(alignment), alignment)
    if alignment == LEFT and telling[LEFT]:
        # Where a name begins says nothing of its length. A whole point hides its first letter.
        return Column(round(run.x0), LEFT)
    return Column(_round(run.locate(alignment)), alignment, rounded=True)


def round_place(run: Run) -> Column:
    """Return where a run begins, too roughly to tell the width of a name before it."""
    return Column(_round(run.x0), LEFT, rounded=True)


def _round(x: float) -> float:
    return _STEP * round(x / _STEP)


def _are_parted(before: Word, word: Word) -> bool:
    gap, height = word.x0 - before.x1, word.y1 - word.y0
    if gap <= _CLOSE_HEIGHTS * height:
        return False
    # In typewriting, one space is as wide as a letter.
    letters = before.end - before.start + word.end - word.start
    letter = min((word.x1 - before.x0 - gap) / letters, _TYPEWRITTEN * height)
    return gap > _CLOSE_LETTERS * letter


def _is_level(first: Run, second: Run) -> bool:
    lower_height = min(first.bottom - first.top, second.bottom - second.top)
    apart = abs(first.top + first.bottom - second.top - second.bottom) / 2
    return apart < lower_height / 2


def _differ_in_width(first: Run, second: Run) -> bool:
    return abs((first.x1 - first.x0) - (second.x1 - second.x0)) > 2 * _SLACK[RIGHT]


def _stand_alike(first: Sequence[Run], second: Sequence[Run]) -> bool:
    if len(first) != len(second):
        return False
    return all(
        max(abs(run.x0 - other.x0), abs(run.x1 - other.x1)) <= _SLACK[LEFT]
        for run, other in zip(first, second, strict=True)
    )


def _measure_gap(before: Run, run: Run) -> float:
    """Return the room between two runs, in line heights."""
    return (run.x0 - before.x1) / max(run.bottom - run.top, 1.0)


def _measure_gaps(row: Sequence[Run]) -> list[float]:
    return [run.x0 - before.x1 for before, run in pairwise(row)]


def _are_even(gaps: Sequence[float]) -> bool:
    return max(gaps) - min(gaps) <= _SLACK[RIGHT]
