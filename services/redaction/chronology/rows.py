"""The rows of a file's chronology: when each happened and where it stands, without its words.

The words come from the file's lines or from a recipient's copy of them, so that rows are merged by
their true dates whoever reads them.
"""

from __future__ import annotations

import json
import re
import secrets
import zlib
from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import IntFlag
from itertools import islice, pairwise, zip_longest
from typing import NamedTuple

from services.redaction.chronology.columns import NOTE_SIGNS, Column, by_heading
from services.redaction.chronology.lines import Line, tuples_as
from services.redaction.chronology.tables import Table, cell, headings_of, place
from services.redaction.chronology.when import (
    DAY,
    MONTH,
    YEAR,
    When,
    in_words,
    read_time,
    read_when,
)
from shared.heap import collector_paused

_BLANK = re.compile(
    r"(?i)[-\u2013\u2014. ]*|n/?a|dd/mm/yy(?:yy)?|choose an item\.?|"
    r"click (?:or tap |here )+to [\w ]+\.?"
)
_MONTH_FIRST = re.compile(r"(?:0?[1-9]|1[0-2])/(?:1[3-9]|[23]\d)/\d\d")
_ENDING = 200  # letters that are kept of a cell that goes on
_NEAREST = 40  # earlier rows that a changed one is compared with
_AS_ABOVE = re.compile(r"(?i)\W*(?:same da(?:y|te)|as above|ditto)\W*|[\"\u201c\u201d]+")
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


FLAGS = {
    Flag.DATE: (
        "The date is missing or could not be read",
        "Write day, month and year, as in 22/05/2016. Put ? before a date that is not certain.",
    ),
    Flag.END: ("The end date could not be read", "Write a date that is not before the start."),
    Flag.TIME: ("The time could not be read", "Write it as 14:10, or leave it empty."),
    Flag.SOURCE: ("No source is given", "Say which record this comes from."),
    Flag.EVENT: ("No event is given", "Say what happened, or remove the row."),
}
"""What is said of a row, and what mends it."""


class Row(NamedTuple):
    """``lines`` are several where a page ends inside it; ``key`` lasts from version to version.

    ``rank`` orders the rows of one file that have the same date, time and ``sequence``. ``dated``
    is the line that has its date: an earlier one, if it says "same day". ``event`` is the column
    that tells it: one of the notes, where a form has several and the row fills another.
    ``band`` is the line above that gives it its year, month or day, or -1.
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


@dataclass(frozen=True, slots=True)
class Rows:
    """A file's rows in the file's order, with the heading line and the columns of each table."""

    tables: Sequence[tuple[int, Sequence[Column]]]
    rows: Sequence[Row]

    @property
    def flagged(self) -> int:
        """How many have something to mend."""
        return sum(row.flags > Flag.NOTE for row in self.rows)

    def to_bytes(self) -> bytes:
        """For sealing; most dates stand in several rows and are written once."""
        whens = {when: at for at, when in enumerate(dict.fromkeys(row.when for row in self.rows))}
        rows = [(*row[:3], whens[row.when], *row[4:]) for row in self.rows]
        return zlib.compress(json.dumps([self.tables, list(whens), rows]).encode())

    @classmethod
    def from_bytes(cls, data: bytes) -> Rows:
        """What ``to_bytes`` was given."""
        tables, raw, rows = json.loads(zlib.decompress(data))
        whens = tuples_as(When, raw)
        for row in rows:
            row[3] = whens[row[3]]
        return cls(
            [(heading, tuple(map(Column, roles))) for heading, roles in tables],
            tuples_as(Row, rows),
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
    for number, table in enumerate(tables):
        own = _by_habit(list(_rows(number, table, lines, paged=paged)), table, lines)
        days = [row.when.start for row in own if row.when.start]
        falls = sum((one > other) - (one < other) for one, other in pairwise(days)) > 0
        ranks = range(len(rows), len(rows) + len(own))
        ranked = zip(own, reversed(ranks) if falls else ranks, strict=True)
        rows += [Row(*row[:5], rank, *row[6:]) for row, rank in ranked]
    return Rows([(one.heading, one.columns) for one in tables], rows)


def _by_habit(rows: list[Row], table: Table, lines: Sequence[Line]) -> list[Row]:
    """What only a whole table shows: that 00:00 means no time, or that months may come first."""
    midnight = [at for at, row in enumerate(rows) if row.when.time == "00:00"]
    for at in midnight if len(midnight) > 1 else ():
        rows[at] = rows[at]._replace(when=rows[at].when._replace(time=""))
    date = place(table.columns, Column.DATE)
    unread = (cell(lines[row.dated].cells, date) for row in rows if not row.when.start)
    if sum(bool(_MONTH_FIRST.match(one)) for one in unread) > 1 and all(
        row.when.start[MONTH + 1 :] <= "12" for row in rows
    ):
        return [row._replace(when=row.when._replace(uncertain=True)) for row in rows]
    return rows


def _rows(number: int, table: Table, lines: Sequence[Line], *, paged: bool) -> Iterator[Row]:
    at = _Places(*(place(table.columns, Column[name.upper()]) for name in _Places._fields))
    told = zip_longest(table.columns, map(by_heading, headings_of(table.heading, lines)))
    others = [
        column
        for column, (role, heading) in enumerate(told)
        if role is Column.NOTES and heading in {Column.EVENT, None}
    ]
    band, band_at, when, dated, lent = "", -1, When(), -1, -1
    groups = _grouped(table, lines, at, paged=paged)
    for (own, cells), (_, following) in pairwise([*groups, ([], ["?"] * len(table.columns))]):
        said = cell(cells, at.date)
        if heads := _band(cells, over_undated=not cell(following, at.date)):
            band, band_at = heads, own[0]
            continue
        if _is_unused(cells, at):
            continue
        if dated >= 0 and (
            _AS_ABOVE.fullmatch(said) if said else lines[own[0]].merged >> at.date & 1
        ):
            when = When(when.start, "" if said else when.end, uncertain=when.uncertain)
        elif not said and len(band) == DAY:
            when, dated, lent = When(band), band_at, band_at
        else:
            when, dated = _under(band, said) if band else read_when(said), own[0]
            lent = band_at if band and when != read_when(said) else -1
            band = band[:YEAR] if len(band) == DAY else band
        event = at.event
        if not cell(cells, event):
            event = next((column for column in others if " " in cell(cells, column)), event)
        whole, flags = _judged(cells, at, when, event)
        sequence = _sequence(cell(cells, at.sequence))
        key = secrets.token_hex(8)
        yield Row(key, number, tuple(own), whole, sequence, 0, flags, dated, event, lent)


def _band(cells: Sequence[str], *, over_undated: bool) -> str:
    """The year, month or day of a line that only heads the rows below it."""
    if len(cells) - cells.count("") != 1:
        return ""
    when = read_when(said := max(cells))
    plain = not when.remark or re.match(r"(?i)(?:year )?\d{4}(?: \(|$)", said)
    return when.start if plain and not when.end and (over_undated or len(when.start) < DAY) else ""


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
    for index in table.lines:
        line = lines[index]
        own, cells = groups[-1] if groups else ([], ())
        overleaf = paged and own and line.page > lines[own[-1]].page and not line.merged
        if own and (line.within or (overleaf and _goes_on(cells, line.cells, at))):
            own.append(index)
            pairs = zip_longest(cells, line.cells, fillvalue="")
            groups[-1] = own, [f"{one[-_ENDING:]} {more}".strip() for one, more in pairs]
        else:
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


def _under(band: str, said: str) -> When:
    """A date that may leave out the year, or the month too, of the band above it."""
    if len(band) == MONTH and re.fullmatch(r"(?i)\D{0,12}\d\d?(?:st|nd|rd|th)?", said):
        return read_when(f"{said} {in_words(band)}")
    return read_when(said, int(band[:YEAR] or 0))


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
