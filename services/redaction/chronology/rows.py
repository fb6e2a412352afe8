"""The rows of a file's chronology: when each happened and where it stands, without its words.

The words come from the file's lines or from a recipient's copy of them, so that rows are merged by
their true dates whoever reads them.
"""

import json
import re
import secrets
import zlib
from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import IntFlag, StrEnum
from itertools import islice, pairwise, takewhile, zip_longest
from typing import NamedTuple

from services.redaction.chronology.columns import (
    NOTE_SIGNS,
    Column,
    by_heading,
    is_date,
    is_of_recording,
)
from services.redaction.chronology.event_dates import find_event_date
from services.redaction.chronology.lines import Line, strip_lines, tuples_as
from services.redaction.chronology.paragraphs import TEXT
from services.redaction.chronology.table_dates import (
    Period,
    decide_order,
    fits_both_orders,
    is_period,
    read_period,
)
from services.redaction.chronology.tables import Table, cell, headings_of, place, strip_headings
from services.redaction.chronology.titles import Titles, find_titles
from services.redaction.chronology.when import (
    DAY,
    MONTH,
    When,
    find_date,
    find_opening_date,
    may_be_date,
    normalise_date,
    read_time,
    read_when,
)
from shared.system.heap import collector_paused

_BLANK = re.compile(
    r"(?i)[-\u2013\u2014. ]*|n/?a|dd/mm/yy(?:yy)?|choose an item\.?|"
    r"click (?:or tap |here )+to [\w ]+\.?"
)
_ENDING = 200  # letters that are kept of a cell that goes on
_NEAREST = 40  # earlier rows that a changed one is compared with
_MARK = r"""[- ]*(?:["'`\u2018\u2019\u201c-\u201e\u2033\u3003][- ]*)+|,,|\W*ditto\W*|-do-|do\."""
_DITTO = re.compile(_MARK, re.IGNORECASE)
_AS_ABOVE = re.compile(rf"(?i){_MARK}|\W*(?:(?:same )?as above|same)\W*")
_SAME_DAY = re.compile(
    r"(?i)\W*(?:(?:later|earlier) )?(?:on )?(?:the )?(?:same|that) "
    rf"(?:da(?:y|te)|morning|afternoon|evening|night)|\W*(?:(?:same )?as above|same|later)|{_MARK}"
)
_UNNUMBERED = 1e9
_TELLING = 3  # words
_ALIKE = 0.5


class Flag(IntFlag):
    """What is the matter with a row. ``NOTE`` is an author's note, and no fault."""

    NOTE = 1
    DATE = 2
    END = 4
    TIME = 8
    SOURCE = 16
    EVENT = 32
    ACROSS = 64
    CUT = 128
    DATE_ABOVE = 256
    DATE_ELSEWHERE = 512
    MONTH_FIRST = 1024
    ORDER = 2048
    YEAR = 4096


class Reason(StrEnum):
    """Why a line is no event. The values are stored."""

    DATED = "dated"
    LOOSE = "loose"
    TITLE = "title"
    OTHER_TABLE = "other-table"
    OTHER_TEXT = "other-text"
    EMPTY_SHEET = "empty-sheet"
    HANDWRITTEN = "handwritten"


FLAGS = {
    Flag.DATE: (
        "The date is missing or could not be read",
        "Write day, month and year, as in 22/05/2016. Put ? before a date that is not certain.",
    ),
    Flag.END: ("The end date could not be read", "Write a date that is not before the start."),
    Flag.TIME: ("The time could not be read", "Write it as 14:10, or leave it empty."),
    Flag.SOURCE: ("No source is given", "Say which record this comes from."),
    Flag.EVENT: ("No event is given", "Say what happened, or remove the row."),
    Flag.ACROSS: (
        "This line runs across the table and may be a heading",
        "If it is an event, give it a date and a source.",
    ),
    Flag.CUT: (
        "Text that follows this row is in no row, and is listed",
        "Send the Word or Excel file.",
    ),
}
"""What is said of a row, and what mends it."""
GUESSES = {
    Flag.DATE_ABOVE: "The date is taken from the row above",
    Flag.DATE_ELSEWHERE: "The date is taken from the row's text or its date of recording",
    Flag.MONTH_FIRST: "Months seem to come first in this table",
    Flag.ORDER: "Read with the day first, but months may come first in this table",
    Flag.YEAR: "The year is inferred from the lines above",
}
"""Why a date is marked uncertain."""
_TO_MEND = sum(FLAGS)


class Row(NamedTuple):
    """``lines`` are several where a page ends inside it; ``key`` lasts from version to version.

    ``rank`` orders the rows of one file that have the same date, time and ``sequence``. ``dated``
    is the line that has its date: an earlier one, if it says "same day". ``event`` is the column
    that tells it: one of the notes, where a form has several and the row fills another.
    ``band`` is the line above that gives it its year, month or day, or -1; its own, where the date
    is from another column. ``titles`` are the lines that head it. ``dittos`` has, for each column
    that repeats a cell above, the line of that cell. ``body`` are the paragraphs that came with a
    line which a person took in.
    """

    key: str
    table: int
    lines: Sequence[int]
    when: When
    sequence: float
    rank: int
    flags: int
    dated: int
    event: int = -1
    band: int = -1
    titles: Sequence[int] = ()
    dittos: Sequence[Sequence[int]] = ()
    body: Sequence[int] = ()


@dataclass(frozen=True, slots=True)
class Rows:
    """A file's rows in the file's order, with the heading line and the columns of each table.

    ``titles`` head all rows. ``listed`` are lines that no table makes an event, where a reason is
    known; ``listing.find_untaken`` has them all. A person has made rows of the ``taken_in`` lines.
    """

    tables: Sequence[tuple[int, Sequence[Column]]]
    rows: Sequence[Row]
    titles: Sequence[int] = ()
    listed: Sequence[tuple[int, Reason]] = ()
    taken_in: Sequence[int] = ()

    @property
    def flagged(self) -> int:
        """How many have something to mend."""
        return sum(bool(row.flags & _TO_MEND) for row in self.rows)

    def find_used_lines(self) -> set[int]:
        """Return the lines that are part of an event, or give it its title or date."""
        return {
            number for row in self.rows for number in (*row.lines, *row.body, *row.titles, row.band)
        }

    def to_bytes(self) -> bytes:
        """For sealing; most dates stand in several rows and are written once."""
        whens = {when: at for at, when in enumerate(dict.fromkeys(row.when for row in self.rows))}
        rows = [(*row[:3], whens[row.when], *row[4:]) for row in self.rows]
        more = self.titles, self.listed, self.taken_in
        return zlib.compress(json.dumps([self.tables, list(whens), rows, *more]).encode())

    @classmethod
    def from_bytes(cls, data: bytes) -> Rows:
        """What ``to_bytes`` was given."""
        tables, raw, rows, *more = json.loads(zlib.decompress(data))
        titles, listed, taken_in = more or ((), (), ())  # 0.2.0 stored none
        whens = tuples_as(When, raw)
        for row in rows:
            row[3] = whens[row[3]]
        has_every_field = not rows or len(rows[0]) == len(Row._fields)  # earlier releases had fewer
        return cls(
            [(heading, tuple(map(Column, roles))) for heading, roles in tables],
            tuples_as(Row, rows) if has_every_field else [Row(*row) for row in rows],
            titles,
            [(at, Reason(reason)) for at, reason in listed],
            taken_in,
        )


class _Places(NamedTuple):
    """The column that has each role, or -1."""

    date: int
    time: int
    end_date: int
    end_time: int
    sequence: int
    agency: int
    source: int
    event: int


@collector_paused()
def rows_of(tables: Sequence[Table], lines: Sequence[Line], *, paged: bool = False) -> Rows:
    """The rows of the tables that were taken. Only in a ``paged`` file is a row cut by a page."""
    rows: list[Row] = []
    lines = strip_lines(lines)
    titles = find_titles(tables, lines)
    for number, table in enumerate(tables):
        own = list(_rows(number, table, lines, titles, paged=paged))
        rows += _rank_rows(_drop_midnights(own), len(rows))
    each = {tuple(row.titles) for row in rows}
    common = [at for at in min(each, default=()) if all(at in one for one in each)]
    common = [at for at in common if at not in titles.above]
    periods = {at for one in each for at in one if is_period(" ".join(lines[at].cells).strip())}
    if dropped := periods.union(common):
        rest = {one: tuple(at for at in one if at not in dropped) for one in each}
        rows = [row._replace(titles=rest[tuple(row.titles)]) for row in rows]
    return Rows([(one.heading, one.columns) for one in tables], rows, common)


def take_in(
    rows: Rows,
    wanted: Mapping[int, Table | None],
    lines: Sequence[Line],
    bodies: Mapping[int, Sequence[int]] | None = None,
) -> Rows:
    """The rows and, after them, one for each wanted line; each is given with its table, if any.

    A line brings its paragraphs from ``bodies``, up to the first that is wanted in its own right.
    """
    tables, made = list(rows.tables), list(rows.rows)
    for at, table in wanted.items():
        cells = lines[at].cells
        event = cells.index(max(cells, key=lambda one: len(one) * (not is_date(one))))
        roles = [Column.NOTES] * len(cells)
        if date := next(filter(is_date, cells), ""):
            roles[cells.index(date)] = Column.DATE
        when = (find_date(date) if date else find_event_date("\n".join(cells)))._replace(
            uncertain=True
        )
        flags = int(Flag.DATE_ELSEWHERE if when.start else Flag.DATE)
        key = secrets.token_hex(8)
        body = tuple(takewhile(lambda number: number not in wanted, (bodies or {}).get(at, ())))
        row = Row(key, len(tables), (at,), when, _UNNUMBERED, len(made), flags, at, event, at)
        made.append(row._replace(body=body))
        tables.append((table.heading if table else -1, roles))
    return replace(rows, tables=tables, rows=made, taken_in=list(wanted))


def _drop_midnights(rows: list[Row]) -> list[Row]:
    """In a table that has it more than once, 00:00 means no time."""
    midnight = [at for at, row in enumerate(rows) if row.when.time == "00:00"]
    for at in midnight if len(midnight) > 1 else ():
        rows[at] = rows[at]._replace(when=rows[at].when._replace(time=""))
    return rows


def _rank_rows(rows: Sequence[Row], first: int) -> list[Row]:
    """Rank a table's rows from ``first``; from the bottom up where the newest is at the top.

    A row that takes the date above it stays after that row.
    """
    days = [row.when.start for row in rows if row.when.start]
    order, numbers = list(range(len(rows))), [row.sequence for row in rows]
    if sum((one > other) - (one < other) for one, other in pairwise(days)) > 0:
        order.sort(
            key=lambda at: (
                -(rows[at].dated if rows[at].flags & Flag.DATE_ABOVE else rows[at].lines[0])
            )
        )
        given = [one for one in numbers if one != _UNNUMBERED]
        if given == sorted(given):  # they count the rows, not the events of a day
            numbers = [_UNNUMBERED] * len(rows)
    ranks = {at: rank for rank, at in enumerate(order, first)}
    return [row._replace(sequence=numbers[at], rank=ranks[at]) for at, row in enumerate(rows)]


class _Dated(NamedTuple):
    """A row's date, the ``dated`` and ``band`` lines that it comes from, and what was guessed."""

    when: When
    line: int
    band: int = -1
    guesses: int = 0


class _Dates:
    """Dates the rows of one table, from the top down."""

    def __init__(self, table: Table, lines: Sequence[Line], at: _Places) -> None:
        headings = headings_of(table.heading, lines)
        self._lines, self._at = lines, at
        self._recorded = [n for n, one in enumerate(headings) if is_of_recording(one)]
        columns = {at.date, at.end_date, *self._recorded} - {-1, at.event}
        self._order = decide_order(
            cell(headings, at.date),
            (cell(lines[line].cells, column) for line in table.lines for column in columns),
        )
        self._above = _Dated(When(), -1)
        self._period: Period | None = None
        self._titles: Sequence[int] = ()

    def normalise(self, text: str) -> str:
        """A date of this table with the day first."""
        return normalise_date(text, month_first=self._order.month_first)

    def enter_titles(self, titles: Sequence[int]) -> None:
        """Under other titles no date goes on from above, and the innermost year counts."""
        if titles != self._titles:
            periods = (
                read_period(at, " ".join(self._lines[at].cells).strip()) for at in titles[::-1]
            )
            before = self._period
            self._period, self._titles = next(filter(None, periods), None), titles
            if (
                before
                and not self._period
                and titles
                and self._share_table(before.line, titles[-1])
            ):
                guessed = before.guessed or self._above.line >= 0  # a band for each child in a year
                self._period = Period(before.line, before.start, before.school_year, guessed)
            self._above = _Dated(When(), -1)
            if self._period and len(self._period.start) == DAY:  # perhaps the day of writing
                self._period.guessed = True

    def _share_table(self, one: int, other: int) -> bool:
        return self._lines[one].table == self._lines[other].table != TEXT

    def enter_band(self, line: int, cells: Sequence[str], *, over_undated: bool) -> bool:
        """Whether a line only gives the year, month or day of the rows below it."""
        if len(cells) - cells.count("") != 1:
            return False
        said = self.normalise(max(cells))
        if not (is_period(said) or (over_undated and is_date(said) and not read_when(said).end)):
            return False
        self._period, self._above = read_period(line, said), _Dated(When(), -1)
        return True

    def date_row(self, line: int, cells: Sequence[str], *, across: bool) -> _Dated:
        """The date of the next row; a guess is marked uncertain."""
        if self._lines[line].within:
            return self._find_elsewhere(line, max(self._lines[line].cells))
        said = cell(cells, self._at.date)
        recorded = (cell(cells, at) for at in self._recorded if is_date(cell(cells, at)))
        if across:
            found = self._find_elsewhere(line, cells[0])
            return found if found.when.start else self._inherit(line, When())
        if said:
            self._above = self._read(line, said)
        elif not self._is_merged(line) and (other := next(recorded, "")):
            self._above = self._find_elsewhere(line, other)
        else:
            return self._inherit(line, When())
        return self._above

    def _is_merged(self, line: int) -> bool:
        return bool(self._lines[line].merged >> self._at.date & 1)

    def _find_elsewhere(self, line: int, text: str) -> _Dated:
        when = find_event_date(self.normalise(text))._replace(uncertain=True)
        return _Dated(when, line, line, Flag.DATE_ELSEWHERE if when.start else 0)

    def _inherit(self, line: int, time: When) -> _Dated:
        above, period = self._above, self._period
        if above.line < 0 and period and len(period.start) == DAY and not period.guessed:
            doubt = self._doubt_order(max(self._lines[period.line].cells))
            when = time._replace(start=period.start, uncertain=bool(doubt))
            return _Dated(when, period.line, period.line, doubt)
        if not above.when.start or self._lines[line].hidden:  # a hidden row has left its place
            return _Dated(When(), line)
        if self._is_merged(line):
            return above._replace(when=When(*above.when[:2], uncertain=above.when.uncertain))
        when = time._replace(start=above.when.start, end=above.when.end, uncertain=True)
        return above._replace(when=when, guesses=above.guesses | Flag.DATE_ABOVE)

    def _doubt_order(self, said: str) -> int:
        if not (self._order.doubted and fits_both_orders(said)):
            return 0
        return Flag.MONTH_FIRST if self._order.month_first else Flag.ORDER

    def _read(self, line: int, said: str) -> _Dated:
        text, above = self.normalise(said), self._above
        when, band, guesses = read_when(text), -1, self._doubt_order(said)
        if not when.start:
            period = self._period
            if not period and above.when.start and not re.fullmatch(r"[\d.]+", said):
                lender = above.line if above.band < 0 else above.band
                period = Period(lender, above.when.start[:MONTH], guessed=True)
            if period:
                when, guessed = period.complete_date(text)
                band, guesses = period.line, guesses | Flag.YEAR * guessed
        if when.start:
            return _Dated(when._replace(uncertain=True) if guesses else when, line, band, guesses)
        same = _SAME_DAY.match(said)
        rest = said[same.end() if same else 0 :].strip(" ,.()\n").removeprefix("at ")
        if (time := read_time(rest)).time or (same and not rest):
            worded = bool(re.search("(?i)later|earlier|ing|noon|night", said))
            return self._inherit(line, time._replace(remark=worded))
        return _Dated(When(), line)


def _rows(
    number: int, table: Table, lines: Sequence[Line], titles: Titles, *, paged: bool
) -> Iterator[Row]:
    at = _Places(*(place(table.columns, Column[name.upper()]) for name in _Places._fields))
    told = zip_longest(table.columns, map(by_heading, headings_of(table.heading, lines)))
    others = [
        column
        for column, (role, heading) in enumerate(told)
        if role is Column.NOTES and heading in {Column.EVENT, None}
    ]
    dates, written = _Dates(table, lines, at), dict[int, int]()
    worded = [column for column in range(len(table.columns)) if column not in at[:5]]
    groups = _grouped(table, lines, at, paged=paged)
    for (own, given), (_, following) in pairwise([*groups, ([], ["?"] * len(table.columns))]):
        line, below = own[0], cell(following, at.date)
        dates.enter_titles(titles.above[line])
        undated = not below or (":" in below and not may_be_date(below))
        heads = line in titles.bands or dates.enter_band(line, given, over_undated=undated)
        across = at.event != 0 and _runs_across(given)
        if heads or (not across and _is_unused(given, at)):
            continue
        cells = [*given, *[""] * (len(table.columns) - len(given))]
        dittos = () if across else tuple(_find_dittos(line, lines[line], worded, at, written))
        for column, above in dittos:
            cells[column] = lines[above].cells[column]
        if at.end_date >= 0:
            cells[at.end_date] = dates.normalise(cells[at.end_date])
        dated, event = dates.date_row(line, cells, across=across), 0 if across else at.event
        if not cells[event]:
            event = next((column for column in others if " " in cells[column]), event)
        when, flags = (dated.when, Flag.ACROSS) if across else _judged(cells, at, dated.when, event)
        sequence = _UNNUMBERED if across else _sequence(cell(cells, at.sequence))
        yield Row(
            secrets.token_hex(8), number, tuple(own), when, sequence, 0, int(flags | dated.guesses),
            dated.line, event, dated.band, titles.above[line], dittos,
        )  # fmt: skip


def _runs_across(cells: Sequence[str]) -> bool:
    """Whether a row has words in its first cell alone, as one that is merged across its table."""
    if any(cells[1:]) or is_date(cells[0]) or _BLANK.fullmatch(cells[0]):
        return False
    return bool(re.search(r"[^\W\d]{3}", cells[0]))


def _find_dittos(
    index: int, line: Line, columns: Sequence[int], at: _Places, written: dict[int, int]
) -> Iterator[tuple[int, int]]:
    """Each column that repeats the cell above, with its line. Keeps those lines in ``written``."""
    for column in columns:
        text, whose = cell(line.cells, column), column in (at.source, at.agency)
        merged = line.merged >> column & 1 or (line.within and whose)
        if (_AS_ABOVE if whose else _DITTO).fullmatch(text) if text else merged:
            if column in written and not line.hidden:
                yield column, written[column]
        elif text:
            written[column] = index
        else:
            written.pop(column, None)


def _is_unused(cells: Sequence[str], at: _Places) -> bool:
    """Whether a row was numbered or prepared, and never filled in."""
    for column, text in enumerate(cells):
        given = column in (at.sequence, at.agency) and " " not in text
        if not given and not _BLANK.fullmatch(text):
            return False
    return True


def _grouped(
    table: Table, lines: Sequence[Line], at: _Places, *, paged: bool
) -> list[tuple[list[int], Sequence[str]]]:
    """The lines of each row, and its cells."""
    groups: list[tuple[list[int], Sequence[str]]] = []
    headings = lines[table.heading].cells if table.heading >= 0 else ()
    inner = {
        n for n in table.lines if lines[n].within and find_opening_date(max(lines[n].cells))[1]
    }
    host = -1
    for index in table.lines:
        line = lines[index]
        if index in inner and not inner.isdisjoint((index - 1, index + 1)):
            groups.append(([index], line.cells))  # a table of events inside a cell
            continue
        own, cells = groups[host] if groups else ([], ())
        overleaf = own and line.page > lines[own[-1]].page and not line.merged
        more = strip_headings(line.cells, headings) if paged and overleaf else line.cells
        if line.table == TEXT:
            joins = not line.cells[0]
        else:
            cut = paged and overleaf and _goes_on(cells, more, at)
            joins = bool(line.within or cut or more is not line.cells)
        if own and joins:
            own.append(index)
            pairs = zip_longest(cells, more, fillvalue="")
            groups[host] = own, [f"{one[-_ENDING:]} {rest}".strip() for one, rest in pairs]
        else:
            host = len(groups)
            groups.append(([index], line.cells))
    return groups


def _goes_on(cells: Sequence[str], more: Sequence[str], at: _Places) -> bool:
    """Whether the first cells on a page are the rest of a row, and no row without a date."""
    begun, said = (cell(one, at.date) for one in (cells, more))
    if said:
        return bool(
            begun
            and not read_when(begun).start
            and len(read_when(said).start) < DAY
            and read_when(f"{begun} {said}").start
        )
    if cell(more, at.sequence) or read_time(cell(more, at.time)).time:
        return False
    ended = cell(cells, at.event).endswith((".", "!", "?"))
    anew = all(cell(more, column)[:1].isupper() for column in (at.source, at.event))
    return not (anew and (ended or not cell(cells, at.source)))


def _judged(cells: Sequence[str], at: _Places, when: When, event: int) -> tuple[When, int]:
    """When it happened, with its end and its times, and its flags."""
    source = cell(cells, at.source)
    note = source.startswith(NOTE_SIGNS)
    when, flags = _with_end(when, cell(cells, at.end_date))
    when, unread = _with_times(when, cell(cells, at.time), cell(cells, at.end_time))
    flags |= unread
    if not when.start and not (note and cell(cells, at.date).endswith("0100")):
        flags |= Flag.DATE
    if not source and at.source >= 0:
        flags |= Flag.SOURCE
    flags |= Flag.NOTE if note else 0 if cell(cells, event) else Flag.EVENT
    return when, int(flags)


def _sequence(said: str) -> float:
    if said.isdecimal() and len(said) < DAY:
        return int(said)
    numbers = re.findall(r"\d{1,6}", said)[:2] if said else []
    parts = (int(one) / 1000.0**depth for depth, one in enumerate(numbers))
    return sum(parts) if numbers else _UNNUMBERED


def _with_end(when: When, said: str) -> tuple[When, int]:
    if not said or _BLANK.fullmatch(said):
        return when, 0
    end = read_when(said)
    if not (when.start and end.start and end.start >= when.start[: len(end.start)]):
        return when, Flag.END
    doubt = when.uncertain or end.uncertain
    return when._replace(end=end.end or end.start, end_time=end.time, uncertain=doubt), 0


def _with_times(when: When, begins: str, ends: str) -> tuple[When, int]:
    if not begins and not ends:
        return when, 0
    first, last = read_time(begins), read_time(ends)
    read = (first.time or _BLANK.fullmatch(begins)) and (last.time or _BLANK.fullmatch(ends))
    times = first.time or when.time, last.time or first.end_time or when.end_time
    doubt = when.uncertain or first.uncertain or last.uncertain
    return When(when.start, when.end, *times, doubt, when.remark), 0 if read else Flag.TIME


def with_keys_of(
    rows: Rows, lines: Sequence[Line], earlier: Rows, earlier_lines: Sequence[Line]
) -> Rows:
    """The rows, each under the key of the earlier row that it is, changed or not."""
    new, old = _described(rows, lines), _described(earlier, earlier_lines)
    keys: dict[int, str] = {}

    def match(by: Callable[[_Described], Hashable], alike: float = 0) -> None:
        free: dict[Hashable, deque[int]] = defaultdict(deque)
        for at, one in old.items():
            free[by(one)].append(at)
        for at, one in list(new.items()):
            waiting = free.get(by(one), deque())
            near = islice(waiting, _NEAREST)
            found = next((it for it in near if likeness(one.words, old[it].words) >= alike), -1)
            if found >= 0:
                waiting.remove(found)
                keys[at] = earlier.rows[found].key
                del old[found], new[at]

    match(lambda one: one.cells)
    match(lambda one: (one.day, one.event))
    match(lambda one: one.day, _ALIKE)
    # A date was corrected, unless these words are so usual that they may be another event.
    match(lambda one: one.event if len(one.words) >= _TELLING else id(one))
    return replace(
        rows, rows=[row._replace(key=keys.get(at, row.key)) for at, row in enumerate(rows.rows)]
    )


class _Described(NamedTuple):
    cells: tuple[str, ...]
    day: str
    event: str
    words: frozenset[str]


def _described(rows: Rows, lines: Sequence[Line]) -> dict[int, _Described]:
    found = {}
    for at, row in enumerate(rows.rows):
        cells = lines[row.lines[0]].cells
        event = cell(cells, row.event)
        found[at] = _Described(tuple(cells), row.when.start, event, words_in(event))
    return found


def words_in(text: str) -> frozenset[str]:
    """The words that say something, cut short so that their endings do not count."""
    return frozenset(word[:5] for word in re.findall(r"\w{2,}", text.lower())) - _SMALL_WORDS


_SMALL_WORDS = frozenset(
    "an and as at be been by for from had has he her his in is it of on or she that the their they "
    "to was were with".split()
)


def likeness(one: frozenset[str], other: frozenset[str]) -> float:
    """The Dice coefficient: 1 for the same words, 0 for none in common."""
    return 2 * len(one & other) / (len(one) + len(other) or 1)
