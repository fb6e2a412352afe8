"""The tables of a reading, and which of them are a chronology.

A sheet or CSV file is one long table to its reader, so it is cut where new headings stand. A table
that goes on without headings, on the next page or among a sheet's hidden rows, is joined.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, takewhile, zip_longest

from services.redaction.chronology import columns
from services.redaction.chronology.columns import (
    HEADING_WORDS,
    Column,
    are_headings,
    by_heading,
    is_brief,
    is_date,
)
from services.redaction.chronology.lines import Line
from services.redaction.chronology.when import read_when

_AFTERWORD = re.compile(
    r"(?i)(?:glossary|abbreviations?\b|key(?: to\b|\W*$)|declaration\W*$|end of (?:chron|report)|"
    r"(?:completed|prepared|compiled|checked|approved|signed(?: off)?) by\b|date (?:comple|signed)|"
    r"(?:name|author|signed|signature)(?:\W*$|:))"
)
_INSTRUCTS = re.compile(
    r"(?i)^\W*(?:please|enter|insert|record|state|give|provide|include|describe|use|list|write|"
    r"note|who|what|where|when|how|e\.?g)\b|\b(?:should|must|please)\b|\be\.g\b"
)
_EXAMPLE = re.compile(
    r"(?i)\W*(?:dd\W?mm|e\.?g\b|(?:for )?example(?: row| entry| only)?\s*(?:[-:)\]\u2013]|$))"
)
_LOOK_AHEAD = 4


@dataclass(frozen=True, slots=True)
class Table:
    """Lines by their places; ``heading`` is -1 where there is none.

    ``skipped`` were taken for instructions or titles, or stand after its end. ``rank`` is 2 where
    the headings say that it is a chronology, 1 where its content does, else 0.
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


def tables_in(lines: Sequence[Line]) -> list[Table]:
    """Every table of two columns or more, in order."""
    found: list[list[Table]] = []
    latest: list[Table] = []  # the pieces of the last that may be a chronology
    for run in _runs(lines):
        heading = run[0] if are_headings(lines[run[0]].cells) else -1
        if latest and _goes_on(latest, heading, run, lines, next_to=latest is found[-1]):
            first = latest[0]
            again = first.heading >= 0 and _same(first.heading, run[0], lines)
            latest.append(_table(first.heading, run[again:], lines, first.columns))
            continue
        heading = heading if heading >= 0 else _unknown_heading(run, lines)
        table = _table(heading, [at for at in run if at > heading], lines)
        if len(table.columns) > 1 and (table.lines or table.rank):
            found.append([table])
            latest = found[-1] if table.rank else latest
    return [one for pieces in found if (one := _joined(pieces, lines)).lines]


def _joined(pieces: Sequence[Table], lines: Sequence[Line]) -> Table:
    """As one, with its columns judged by all of its rows."""
    first = pieces[0]
    if len(pieces) == 1:
        return first
    kept = tuple(at for one in pieces for at in one.lines)
    skipped = tuple(at for one in pieces for at in one.skipped)
    roles = columns.recognised(headings_of(first.heading, lines), [lines[at].cells for at in kept])
    moved = place(roles, Column.DATE) != place(first.columns, Column.DATE)
    roles = first.columns if moved or Column.EVENT not in roles else roles
    return Table(first.heading, kept, roles, skipped, first.rank)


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
        date = -1
        for at in group:
            dated = date >= 0 and is_date(cell(lines[at].cells, date))
            if run and not dated and _begins_anew(run, at, date, lines):
                yield run
                run = []
            if not run:
                told = (
                    list(map(by_heading, lines[at].cells)) if are_headings(lines[at].cells) else []
                )
                date = told.index(Column.DATE) if Column.DATE in told else -1
            run.append(at)
        yield run


def _begins_anew(run: Sequence[int], at: int, date: int, lines: Sequence[Line]) -> bool:
    """Whether a line heads another table. ``date`` is the column headed so above it, or -1."""
    cells, top = lines[at].cells, lines[run[0]].cells
    if any(map(is_date, cells)) or len(filled := _filled(cells)) < 2:  # noqa: PLR2004
        return False
    below = [one.cells for one in lines[at + 1 : at + _LOOK_AHEAD]]
    if are_headings(cells):
        if _same(run[0], at, lines) or (date < 0 and not are_headings(top)):
            return True
        if len(run) == 1 and (_is_second_row(top, cells) or not is_brief(filled)):
            return date < 0  # it belongs to the headings above
        dates = (
            n
            for n, one in enumerate(cells)
            if by_heading(one) is Column.DATE or columns.is_label(one)
        )
        return date < 0 or any(
            n == date or any(read_when(cell(it, n)).start for it in below) for n in dates
        )
    if date >= 0:
        return bool(cell(cells, date)) and _names_columns(filled)
    over_dates = any(
        one and is_date(cell(it, n)) for it in below[:1] for n, one in enumerate(cells)
    )
    return over_dates and _is_heading_like(cells) and are_headings(top)


def _names_columns(filled: Sequence[str]) -> bool:
    return len(filled) > 1 and all(
        len(one.split()) <= HEADING_WORDS // 2
        and (by_heading(one) or columns.is_of_another_table(one))
        for one in filled
    )


def _is_second_row(top: Sequence[str], cells: Sequence[str]) -> bool:
    """Whether cells divide the headings above them, some of which stand over several."""
    divides = any(one and not cell(top, at) and cell(cells, at - 1) for at, one in enumerate(cells))
    return divides and _is_heading_like(cells)


def headings_of(heading: int, lines: Sequence[Line]) -> Sequence[str]:
    """What the columns are called, in one row or in two."""
    top, below = [*(one.cells for one in lines[heading : heading + 2]), (), ()][:2]
    if heading < 0 or not _is_second_row(top, below):
        return top if heading >= 0 else ()
    both, over = [], ""
    for upper, lower in zip_longest(top, below, fillvalue=""):
        over = upper or (over if lower else "")
        whole = f"{over} {lower}".strip()
        alone = by_heading(lower) not in {None, Column.NOTES} and not re.match(
            r"(?i)end|finish", over
        )
        both.append(lower if alone else whole)
    return both


def _is_title(cells: Sequence[str]) -> bool:
    first = next(filter(None, cells[:1]), "")
    return bool(first) and not read_when(first).start and len(first.split()) <= 2 * HEADING_WORDS


def _filled(cells: Sequence[str]) -> list[str]:
    return [one for one in cells if one]


def _same(one: int, other: int, lines: Sequence[Line]) -> bool:
    first, second = ("".join("".join(lines[at].cells).lower().split()) for at in (one, other))
    return first == second


def _goes_on(
    pieces: Sequence[Table],
    heading: int,
    run: Sequence[int],
    lines: Sequence[Line],
    *,
    next_to: bool,
) -> bool:
    """Whether a run is more of a table; ``next_to`` says that no other stands between them."""
    table, first = pieces[0], lines[run[0]]
    if table.heading >= 0 and _same(table.heading, run[0], lines):
        return True
    if (
        heading >= 0
        or _AFTERWORD.match(cell(first.cells, 0))
        or _names_columns(_filled(first.cells))
    ):
        return False
    date = place(table.columns, Column.DATE)
    dates = [bool(read_when(cell(lines[at].cells, date)).start) for at in run]
    widest = max(len(lines[at].cells) for at in run)
    if first.hidden and (next_to or any(dates)):
        return True
    if widest > len(table.columns) + (table.heading < 0) or columns.is_label(cell(first.cells, 0)):
        return False
    overleaf = next_to and run[0] > 0 and first.page > lines[run[0] - 1].page
    if (
        overleaf
        and not cell(first.cells, date)
        and (any(dates) or len(run) == 1 or not first.cells[0])
    ):
        return True
    fits = place(table.columns, Column.EVENT) < widest
    mostly = 2 * sum(dates) >= len(run) and (overleaf or not _is_heading_like(first.cells))
    return fits and (dates[0] or mostly) and (next_to or widest == len(table.columns))


def _is_heading_like(cells: Sequence[str]) -> bool:
    filled = _filled(cells)
    return len(filled) > 1 and all(
        len(one.split("\n")[0].split()) <= HEADING_WORDS and not read_when(one).start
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
    headings = headings_of(heading, lines)
    second = heading + 1 if heading >= 0 and headings is not lines[heading].cells else -1
    rows = [lines[at].cells for at in body if at != second]
    roles = roles or columns.recognised(headings, rows)
    date, event = place(roles, Column.DATE), place(roles, Column.EVENT)
    if date < 0 or event < 0:
        return Table(heading, tuple(body), roles)
    dated = [at for at in body if _is_dated(lines[at].cells, date)]
    first, last = (dated[0], dated[-1]) if dated else (len(lines), -1)
    end = _end([at for at in body if at > last], lines)
    skipped = {
        at
        for at in body
        if at >= end or at == second or (at < first and _instructs(lines[at].cells, date))
    }
    skipped |= set(takewhile(lambda at: any(map(_EXAMPLE.match, lines[at].cells)), dated))
    skipped |= {at for at in set(body).difference(dated) if not date and _is_subtitle(lines[at])}
    if heading < 0:  # a preamble
        skipped |= {at for at in body if at <= last and _is_preamble(lines[at].cells, at < first)}
    kept = tuple(at for at in body if at not in skipped)
    told = set(map(by_heading, headings))
    sure = by_heading(cell(headings, date)) is Column.DATE and (
        by_heading(cell(headings, event)) is Column.EVENT or Column.SOURCE in told
    )
    if sure or any(map(columns.is_of_another_table, headings)):
        rank = 2 * (sure and not any(map(columns.rules_out, headings)))
    else:
        full = [lines[at].cells for at in kept if len(_filled(lines[at].cells)) > 1]
        events = _filled([cell(cells, event) for cells in full])
        rank = int(3 * min(len(dated), len(events)) >= len(full) and columns.is_prose(events))
    return Table(heading, kept, roles, tuple(sorted(skipped)), rank)


def _is_subtitle(line: Line) -> bool:
    """As "Before the birth" across the table; not so "No contact", nor the end of a date."""
    first, *others = line.cells
    return not any(others) and is_brief([first]) and not re.search(r"(?i)\bnot?\b|\d\d|nil", first)


def _is_dated(cells: Sequence[str], date: int) -> bool:
    """Not so "Date completed", which has its date beside it."""
    labelled = date > 0 and _AFTERWORD.match(cells[0]) and is_brief(cells[:1])
    return bool(read_when(cell(cells, date)).start) and not labelled


def _is_preamble(cells: Sequence[str], above: bool) -> bool:  # noqa: FBT001
    filled = _filled(cells)
    if read_when(filled[0]).start:
        return False
    labelled = columns.is_label(filled[0]) or (
        above and re.search(r"(?i)\bname\b|^agency$", filled[0])
    )
    return bool(labelled) or (above and len(filled) == 1)


def _end(tail: Sequence[int], lines: Sequence[Line]) -> float:
    """Where, after the last date, a glossary, a signature or another table begins."""
    for at in tail:
        line, filled = lines[at], _filled(lines[at].cells)
        following = [one.cells for one in lines[at + 1 : at + 2] if one.table == line.table]
        titles = (
            len(filled) == 1
            and _is_title(line.cells)
            and any(_is_heading_like(one) or are_headings(one) for one in following)
        )
        if not line.merged and (
            titles or _AFTERWORD.match(line.cells[0]) or (line.cells[0] and _names_columns(filled))
        ):
            return at
    return float("inf")


def _instructs(cells: Sequence[str], date: int) -> bool:
    """Whether a row says how to fill in the table, or gives an example."""
    said, filled = cell(cells, date), _filled(cells)
    if any(map(_EXAMPLE.match, filled)) or re.search(r"(?i)\bdd\W?mm|\be\.?g\b|^example", said):
        return True
    cues = sum(bool(_INSTRUCTS.search(one)) for one in filled)
    if len(filled) == 1:
        return bool(cues and cells[0])
    wordy = len(said.split()) > HEADING_WORDS and bool(re.search(r"(?i)\bdate", said))
    return bool(said) and (cues > 1 or wordy or are_headings(cells))
