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
from itertools import pairwise
from typing import NamedTuple

from services.redaction.chronology.columns import Column
from services.redaction.chronology.tables import Line, Table, cell, place
from services.redaction.chronology.when import DAY, When, read_time, read_when

_NOTE_SIGNS = ("#", "^", "¬", "~")
_AS_ABOVE = re.compile(r"(?i)\W*(?:same da(?:y|te)|as above|ditto)\W*|[\"\u201c\u201d]+")
_UNNUMBERED = 1e9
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
    is the line that has its date: an earlier one, if it says "same day".
    """

    key: str
    table: int
    lines: Sequence[int]
    when: When
    sequence: float
    rank: int
    flags: int
    dated: int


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
        whens = list(map(When._make, raw))
        for row in rows:
            row[3] = whens[row[3]]
        return cls(
            [(heading, tuple(map(Column, roles))) for heading, roles in tables],
            list(map(Row._make, rows)),
        )


def rows_of(tables: Sequence[Table], lines: Sequence[Line], *, paged: bool = False) -> Rows:
    """The rows of the tables that were taken. Only in a ``paged`` file is a row cut by a page."""
    rows: list[Row] = []
    for number, table in enumerate(tables):
        own = list(_rows(number, table, lines, paged=paged))
        days = [row.when.start for row in own if row.when.start]
        falls = sum((one > other) - (one < other) for one, other in pairwise(days)) > 0
        ranks = range(len(rows), len(rows) + len(own))
        ranked = zip(own, reversed(ranks) if falls else ranks, strict=True)
        rows += [row._replace(rank=rank) for row, rank in ranked]
    return Rows([(one.heading, one.columns) for one in tables], rows)


def _rows(number: int, table: Table, lines: Sequence[Line], *, paged: bool) -> Iterator[Row]:
    at = {role: place(table.columns, role) for role in Column}
    year, last = 0, None
    for index in table.lines:
        cells = lines[index].cells
        filled = [one for column, one in enumerate(cells) if one and column != at[Column.SEQUENCE]]
        said = cell(cells, at[Column.DATE])
        whole = [one for one in cells if one]
        if len(whole) == 1 and 0 < len((band := read_when(whole[0])).start) < DAY and not band.end:
            year = int(band.start[:4])  # a year or month that heads the rows below it
        elif not filled and len(whole[0].split()) == 1:
            continue  # numbered, and never filled in
        elif last and paged and not said and lines[index].page > lines[last.lines[-1]].page:
            last = last._replace(lines=(*last.lines, index))
        else:
            if last:
                yield last
            if last and _AS_ABOVE.fullmatch(said):
                when = When(last.when.start, uncertain=last.when.uncertain)
                last = _row(number, index, cells, at, when)._replace(dated=last.dated)
            else:
                last = _row(number, index, cells, at, read_when(said, year))
    if last:
        yield last


def _row(table: int, line: int, cells: Sequence[str], at: dict[Column, int], when: When) -> Row:
    source = cell(cells, at[Column.SOURCE])
    note = source.startswith(_NOTE_SIGNS)
    when, flags = _with_end_and_times(when, cells, at)
    if not when.start and not (note and cell(cells, at[Column.DATE]).endswith("0100")):
        flags |= Flag.DATE
    if not source and at[Column.SOURCE] >= 0:
        flags |= Flag.SOURCE
    if not note and not cell(cells, at[Column.EVENT]):
        flags |= Flag.EVENT
    numbers = re.findall(r"\d{1,6}", cell(cells, at[Column.SEQUENCE]))[:2]
    sequence = sum(int(one) / 1000**depth for depth, one in enumerate(numbers))
    flags |= Flag.NOTE if note else 0
    sequence = sequence if numbers else _UNNUMBERED
    return Row(secrets.token_hex(8), table, (line,), when, sequence, 0, int(flags), line)


def _with_end_and_times(
    when: When, cells: Sequence[str], at: dict[Column, int]
) -> tuple[When, int]:
    flags = 0
    if said := cell(cells, at[Column.END_DATE]):
        end = read_when(said)
        if when.start and end.start and end.start >= when.start[: len(end.start)]:
            when = when._replace(
                end=end.end or end.start,
                end_time=end.time,
                uncertain=when.uncertain or end.uncertain,
            )
        else:
            flags |= Flag.END
    for role, field in ((Column.TIME, "time"), (Column.END_TIME, "end_time")):
        if said := cell(cells, at[role]).strip(" -\u2013"):
            time = read_time(said)
            flags |= 0 if time.time else Flag.TIME
            times = {"end_time": time.end_time or when.end_time} | {
                field: time.time or getattr(when, field)
            }
            when = when._replace(uncertain=when.uncertain or time.uncertain)._replace(**times)
    return when, flags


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
            found = next((it for it in waiting if likeness(one.words, old[it].words) >= alike), -1)
            if found >= 0:
                waiting.remove(found)
                keys[at] = earlier.rows[found].key
                del old[found], new[at]

    match(lambda one: one.cells)
    match(lambda one: (one.day, one.event))
    match(lambda one: one.day, _ALIKE)
    match(lambda one: one.event)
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
        event = cell(cells, place(rows.tables[row.table][1], Column.EVENT))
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
