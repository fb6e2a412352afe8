"""The tables of a reading, and which of them are a chronology.

A sheet or CSV file is one long table to its reader, so it is cut where new headings stand. A table
that goes on without headings, on the next page or among a sheet's hidden rows, is joined.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from typing import NamedTuple

from services.redaction.chronology import columns
from services.redaction.chronology.columns import Column, by_heading, is_date
from services.redaction.chronology.when import read_when
from services.redaction.detectors.cells.rows import rows_of, with_cells
from services.redaction.domain.reading import Block, Reading

_AFTERWORD = re.compile(
    r"(?i)(?:glossary|abbreviations?|key(?: to\b|\W*$)|sign(?:ed|ature)|declaration|end of\b|"
    r"(?:completed|prepared|compiled|checked) by|date (?:completed|signed)|(?:name|author)\W*$)"
)
_INSTRUCTS = re.compile(
    r"(?i)^\W*(?:please|enter|insert|record|state|give|provide|include|describe|use|list|write|"
    r"note|who|what|where|when|how|e\.?g)\b|\b(?:should|must|please)\b|\be\.g\b"
)
_EXAMPLE = re.compile(r"(?i)\bdd\W?mm|^\W*(?:e\.?g\b|(?:for )?example)")
_HEADING_WORDS = 6


class Line(NamedTuple):
    """One row of any table. ``page`` is 0 where the file has none; ``block`` is its place."""

    cells: Sequence[str]
    table: int
    page: int
    block: int


@dataclass(frozen=True, slots=True)
class Table:
    """Lines by their places; ``heading`` is -1 where there is none.

    ``skipped`` were taken for instructions, or stand after its end. ``rank`` is 2 where the
    headings say that it is a chronology, 1 where its content does, else 0.
    """

    heading: int
    lines: tuple[int, ...]
    columns: tuple[Column, ...]
    skipped: tuple[int, ...] = ()
    rank: int = 0

    def headings(self, lines: Sequence[Line]) -> list[str]:
        """One for each column, empty where it has none."""
        cells = lines[self.heading].cells if self.heading >= 0 else ()
        return [*cells, *[""] * (len(self.columns) - len(cells))]


def row_blocks(reading: Reading) -> list[Block]:
    """The rows of its tables, also of those that were typed with tabs."""
    return rows_of(with_cells(reading))


def lines_of(reading: Reading) -> list[Line]:
    """The same with their words."""
    starts = [one.start for one in reading.pages] or (
        [0, *reading.page_starts] if reading.page_starts else []
    )
    blocks = [one.start for one in reading.blocks]
    return [
        Line(
            [reading.text[start:end].strip() for start, end in row.cells],
            row.table,
            bisect_right(starts, row.start),
            bisect_right(blocks, row.start) - 1,
        )
        for row in row_blocks(reading)
    ]


def tables_in(lines: Sequence[Line]) -> list[Table]:
    """Every table of two columns or more, in order."""
    found: list[Table] = []
    for run in _runs(lines):
        heading = run[0] if _heads(lines[run[0]].cells) else -1
        before = next((one for one in reversed(found) if one.rank), None)
        if before and _goes_on(before, heading, run, lines):
            more = _table(before.heading, run[heading >= 0 :], lines, before.columns)
            found[found.index(before)] = replace(
                before, lines=before.lines + more.lines, skipped=before.skipped + more.skipped
            )
            continue
        heading = heading if heading >= 0 else _unknown_heading(run, lines)
        table = _table(heading, [at for at in run if at > heading], lines)
        if table.lines and len(table.columns) > 1:
            found.append(table)
    return found


def chosen(tables: Sequence[Table]) -> list[bool]:
    """Which are taken until a person says otherwise: those that are most clearly a chronology."""
    best = max((one.rank for one in tables), default=0)
    return [0 < one.rank == best for one in tables]


def with_columns(table: Table, roles: tuple[Column, ...], lines: Sequence[Line]) -> Table:
    """The table with the roles that a person gave to its columns."""
    if roles == table.columns:
        return table
    return _table(table.heading, sorted(table.lines + table.skipped), lines, roles)


def cell(cells: Sequence[str], at: int) -> str:
    """Empty where a row is short, or ``at`` is -1."""
    return cells[at] if 0 <= at < len(cells) else ""


def place(roles: Sequence[Column], role: Column) -> int:
    """The first column with a role, or -1."""
    return roles.index(role) if role in roles else -1


def _runs(lines: Sequence[Line]) -> Iterator[list[int]]:
    filled = (at for at, line in enumerate(lines) if any(line.cells))
    for _, group in groupby(filled, lambda at: lines[at].table):
        run: list[int] = []
        for at in group:
            if run and _heads(lines[at].cells) and not _explains(run, at, lines):
                # A title belongs to what follows it.
                titled = len(_filled(lines[run[-1]].cells)) == 1 and _is_title(lines[run[-1]].cells)
                if run := run[: len(run) - titled]:
                    yield run
                run = []
            run.append(at)
        yield run


def _explains(run: Sequence[int], at: int, lines: Sequence[Line]) -> bool:
    """Whether a line only explains the headings just above it."""
    wordy = any(len(one.split()) > _HEADING_WORDS for one in lines[at].cells)
    return len(run) == 1 and wordy and _heads(lines[run[0]].cells) and not _same(run[0], at, lines)


def _is_title(cells: Sequence[str]) -> bool:
    first = next(filter(None, cells[:1]), "")
    return bool(first) and not read_when(first).start and len(first.split()) <= 2 * _HEADING_WORDS


def _filled(cells: Sequence[str]) -> list[str]:
    return [one for one in cells if one]


def _heads(cells: Sequence[str]) -> bool:
    """Whether these are the headings of a table with dates, be they those of birth."""
    filled = _filled(cells)
    if len(filled) < 2 or any(read_when(one).start for one in filled[:3]):  # noqa: PLR2004
        return False
    known = [by_heading(one) for one in filled]
    dates = Column.DATE in known or any(
        role and columns.is_label(one) and not one.endswith(":")
        for role, one in zip(known, filled, strict=True)
    )
    short = all(len(one.split()) <= _HEADING_WORDS for one in filled)
    enough = sum(map(bool, known)) > 1 or (short and Column.DATE in known)
    return dates and enough and not any(map(is_date, filled))


def _same(one: int, other: int, lines: Sequence[Line]) -> bool:
    first, second = ("".join("".join(lines[at].cells).lower().split()) for at in (one, other))
    return first == second


def _goes_on(table: Table, heading: int, run: Sequence[int], lines: Sequence[Line]) -> bool:
    if table.heading >= 0 and _same(table.heading, run[0], lines):
        return True
    date = place(table.columns, Column.DATE)
    widest = max(len(lines[at].cells) for at in run)
    first = lines[run[0]].cells
    turned = lines[run[0]].page > lines[table.lines[-1]].page and not cell(first, date)
    fits = place(table.columns, Column.EVENT) < widest <= len(table.columns)
    dated = bool(read_when(cell(first, date)).start) and not any(map(columns.is_label, first))
    mostly = 2 * sum(is_date(cell(lines[at].cells, date)) for at in run) > len(run) > 1
    wide = widest == len(table.columns) and not _is_heading_like(first)
    return heading < 0 and fits and (dated or (wide and (turned or mostly)))


def _is_heading_like(cells: Sequence[str]) -> bool:
    filled = _filled(cells)
    return len(filled) > 1 and all(
        len(one.split("\n")[0].split()) <= _HEADING_WORDS and not read_when(one).start
        for one in filled
    )


def _unknown_heading(run: Sequence[int], lines: Sequence[Line]) -> int:
    """The line of headings where none of them says "date": it stands above the first event."""
    events = (
        index
        for index, at in enumerate(run)
        if len(filled := _filled(lines[at].cells)) > 1
        and any(map(is_date, filled))
        and not columns.is_label(filled[0])
    )
    first = next(events, None)
    if first is None:
        return run[0] if _is_heading_like(lines[run[0]].cells) else -1
    width = len(_filled(lines[run[first]].cells))
    above = [
        at
        for at in run[:first]
        if _is_heading_like(cells := lines[at].cells)
        and len(_filled(cells)) >= width
        and not re.search(r"(?i):$|\bname\b", _filled(cells)[0])
    ]
    return max(above, key=lambda at: len(_filled(lines[at].cells)), default=-1)


def _table(
    heading: int, body: Sequence[int], lines: Sequence[Line], roles: tuple[Column, ...] = ()
) -> Table:
    headings = lines[heading].cells if heading >= 0 else ()
    if not body:
        return Table(heading, (), roles)
    roles = roles or columns.recognised(headings, [lines[at].cells for at in body])
    date, event = place(roles, Column.DATE), place(roles, Column.EVENT)
    if date < 0 or event < 0:
        return Table(heading, tuple(body), roles)
    dated = [at for at in body if read_when(cell(lines[at].cells, date)).start]
    first, last = (dated[0], dated[-1]) if dated else (body[-1] + 1, -1)
    end = _end([at for at in body if at > last], lines)
    skipped = {at for at in body if at >= end}
    skipped |= {at for at in body if at <= first and _instructs(lines[at].cells, date)}
    if heading < 0:  # a preamble
        skipped |= {at for at in body if at <= last and _is_preamble(lines[at].cells, at < first)}
    kept = tuple(at for at in body if at not in skipped)
    told = (by_heading(cell(headings, date)), by_heading(cell(headings, event)))
    other = any(map(columns.is_of_another_table, headings))
    likely = 2 * len(dated) >= len(kept) and columns.is_prose(
        [cell(lines[at].cells, event) for at in kept]
    )
    sure = told == (Column.DATE, Column.EVENT) or (
        told[0] is Column.DATE and Column.SOURCE in map(by_heading, headings)
    )
    versions = any(one.lower().startswith(("version", "amount")) for one in headings)
    rank = 2 if sure and not versions else int(likely and not other)
    return Table(heading, kept, roles, tuple(sorted(skipped)), rank)


def _is_preamble(cells: Sequence[str], above: bool) -> bool:  # noqa: FBT001
    filled = _filled(cells)
    return columns.is_label(filled[0]) or (above and len(filled) == 1)


def _end(tail: Sequence[int], lines: Sequence[Line]) -> float:
    """Where, after the last date, a glossary, a signature or another table begins."""
    for at, following in zip(tail, [*tail[1:], -1], strict=False):
        filled = _filled(lines[at].cells)
        titles = len(filled) == 1 and following >= 0 and _is_title(lines[at].cells)
        heads = len(filled) > 1 and all(
            len(one.split()) <= _HEADING_WORDS // 2
            and (by_heading(one) or columns.is_of_another_table(one))
            for one in filled
        )
        begins = _AFTERWORD.match(lines[at].cells[0]) or heads
        if begins or (titles and _is_heading_like(lines[following].cells)):
            return at
    return float("inf")


def _instructs(cells: Sequence[str], date: int) -> bool:
    """Whether a row says how to fill in the table, or gives an example."""
    said = cell(cells, date)
    if _EXAMPLE.search(said):
        return True
    cues = sum(bool(_INSTRUCTS.search(one)) for one in cells)
    wordy = len(said.split()) > _HEADING_WORDS and bool(re.search(r"(?i)\bdate", said))
    return not read_when(said).start and bool(said) and (cues > 1 or wordy or _heads(cells))
