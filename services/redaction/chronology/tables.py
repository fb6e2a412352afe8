"""The tables of a reading, and which of them are a chronology.

A sheet or CSV file is one long table to its reader, so it is cut where new headings stand. A table
that goes on without headings, on the next page or among a sheet's hidden rows, is joined.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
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
from services.redaction.chronology.lines import Line, sort_lines, strip_lines
from services.redaction.chronology.paragraphs import TEXT
from services.redaction.chronology.when import may_be_date, read_when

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
_TELLS = re.compile(
    r"(?i)\b(?:\w{2,}ed|found|seen|left|held|made|taken|sent|told|went|ran|hit|missing|was|were|is|"
    r"has|had|not?|nil)\b|;|[.!]$"
)
_SECTION = re.compile(
    r"(?i)(?:before|after|pre|post|ante)(?:natal|\W+(?:the )?\w+)(?: period)?$|"
    r"(?:period|phase|part|stage|section|episode|year|child|sibling) "
    r"(?:\d+|[a-z]|one|two|three|four)"
    r"(?:$| ?[-:(\u2013])"
)
_OF_THE_FORM = re.compile(
    r"(?i)\b(?:please|dates?|rows?|columns?|table|chronolog\w+|entr(?:y|ies)|each|below|here)\b"
)
_LOOK_AHEAD = 4
_LEAST_PARAGRAPHS = 2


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
    """Every table of two columns or more, in order, and last the dated paragraphs as one more."""
    lines = strip_lines(lines)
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
    tables = [one for pieces in found if (one := _joined(pieces, lines)).lines]
    if any(one.rank for one in tables):  # beside a chronology, few words are enough
        tables = [replace(one, rank=one.rank or int(_has_events(one, lines))) for one in tables]
    return [*tables, *_find_dated_paragraphs(lines)]


def _find_dated_paragraphs(lines: Sequence[Line]) -> Iterator[Table]:
    """Paragraphs that open with a date, each with those that follow it, if there are several.

    The last before a heading, a table or the end gets no more of them than another has.
    """
    entries: list[list[int]] = []
    longest, is_open = 1, False
    for at in sort_lines(lines) if lines and lines[-1].table == TEXT else ():
        line = lines[at]
        if line.table == TEXT and line.cells[0]:
            longest = max(longest, len(entries[-1])) if is_open else longest
            entries.append([at])
            is_open = True
        elif line.table != TEXT or line.level > 0:
            is_open = False
        elif is_open:
            titles = is_section_name(line.cells[1]) and not reads_as_event(line.cells[1])
            before_date = any(one.cells[0] for one in lines[at + 1 : at + 2])
            is_open = not (titles and before_date and lines[entries[-1][-1]].cells[1])
            entries[-1] += [at] * is_open
    entries = [one for one in entries if any(lines[at].cells[1] for at in one[:longest])]
    if len(entries) >= _LEAST_PARAGRAPHS:
        kept = tuple(at for one in entries for at in one[:longest])
        rest = tuple(at for one in entries for at in one[longest:])
        # A date alone on its line may be that of a letter.
        sure = sum(bool(lines[at].cells[1] or lines[at].level) for at, *_ in entries)
        rank = int(max(sure, len(entries) - 1) >= _LEAST_PARAGRAPHS)
        yield Table(-1, kept, (Column.DATE, Column.EVENT), rest, rank)


def reads_as_event(text: str) -> bool:
    """Whether a short line tells that something happened, or did not."""
    return bool(_TELLS.search(text))


def is_section_name(text: str) -> bool:
    """Whether a short line looks like a person's name, or names a phase such as "Before birth"."""
    words = re.findall(r"\w[\w'\u2019-]*", re.sub(r"\(.*\)|\b(?:of|for|and|born)\b", "", text))
    capitals = bool(words) and not any(word[0].islower() for word in words)
    return is_brief([text]) and (capitals or is_phase(text))


def is_phase(text: str) -> bool:
    """Whether a line names a part of a chronology, as "Before the birth" or "Child 2" does."""
    return bool(_SECTION.match(text))


def is_example(cells: Sequence[str]) -> bool:
    """Whether a row says that it only shows how to fill in the table."""
    return any(map(_EXAMPLE.match, cells))


def strip_headings(cells: Sequence[str], headings: Sequence[str]) -> Sequence[str]:
    """The rest of a row that was read as one with the headings atop its page; else ``cells``."""
    if len(cells) != len(headings) or not all(map(str.startswith, cells, headings)):
        return cells
    return [text[len(name) :].strip() for text, name in zip(cells, headings, strict=True)]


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
    """Which are taken until a person says otherwise: all that hold dated events."""
    return [one.rank > 0 for one in tables]


def with_columns(table: Table, roles: tuple[Column, ...], lines: Sequence[Line]) -> Table:
    """The table with the roles that a person gave to its columns."""
    if roles == table.columns:
        return table
    return _table(table.heading, sorted(table.lines + table.skipped), strip_lines(lines), roles)


def cell(cells: Sequence[str], at: int) -> str:
    """Empty where a row is short, or ``at`` is -1."""
    return cells[at] if 0 <= at < len(cells) else ""


def place(roles: Sequence[Column], role: Column) -> int:
    """The first column with a role, or -1."""
    return roles.index(role) if role in roles else -1


def _runs(lines: Sequence[Line]) -> Iterator[list[int]]:
    filled = (at for at, line in enumerate(lines) if line.table != TEXT and any(line.cells))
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
    return fold_cells(lines[one].cells) == fold_cells(lines[other].cells)


def fold_cells(cells: Sequence[str]) -> str:
    """A row's text without case or spacing, by which repeated headings are known."""
    return "".join("".join(cells).lower().split())


def _repeats_headings(heading: int, at: int, lines: Sequence[Line]) -> bool:
    """Whether a line is the headings again; atop a page, perhaps with the rest of a row."""
    if heading < 0 or _same(heading, at, lines):
        return heading >= 0
    cells, overleaf = lines[at].cells, lines[at].page > lines[at - 1].page
    return overleaf and strip_headings(cells, lines[heading].cells) is not cells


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
    if _repeats_headings(table.heading, run[0], lines):
        return True
    if (
        heading >= 0
        or _AFTERWORD.match(cell(first.cells, 0))
        or _names_columns(_filled(first.cells))
    ):
        return False
    date = place(table.columns, Column.DATE)
    dates = [may_be_date(cell(lines[at].cells, date)) for at in run]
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
    skipped |= set(takewhile(lambda at: is_example(lines[at].cells), dated))
    skipped -= {at for at in body[:1] if _repeats_headings(heading, at, lines)}
    if heading < 0:  # a preamble
        skipped |= {at for at in body if at <= last and _is_preamble(lines[at].cells, at < first)}
    kept = tuple(at for at in body if at not in skipped)
    told = set(map(by_heading, headings))
    sure = by_heading(cell(headings, date)) is Column.DATE and (
        by_heading(cell(headings, event)) is Column.EVENT or Column.SOURCE in told
    )
    table = Table(heading, kept, roles, tuple(sorted(skipped)))
    if sure and not any(map(columns.rules_out, headings)):
        return replace(table, rank=2)
    prose = columns.is_prose(_filled([cell(lines[at].cells, event) for at in kept]))
    named = columns.names_date(cell(headings, date))
    return replace(table, rank=int((prose or named) and _has_events(table, lines)))


def _has_events(table: Table, lines: Sequence[Line]) -> bool:
    """Whether it has dates with words beside them, and is no form, account or list of plans."""
    date, event = place(table.columns, Column.DATE), place(table.columns, Column.EVENT)
    headings = headings_of(table.heading, lines)
    if columns.heads_no_events(cell(headings, date), cell(headings, event), headings):
        return False
    full = [lines[at].cells for at in table.lines if len(_filled(lines[at].cells)) > 1]
    texts = [cell(cells, event) for cells in full]
    events = [one for one in texts if re.search(r"[^\W\d]{3}", one) and not columns.is_label(one)]
    if any(map(columns.rules_out, headings)) and not columns.is_prose(events):
        return False
    dated = [cells for cells in full if _is_dated(cells, date)]
    if event < date and all(re.search(r"(?i)\bdate\b|\bdob\b|:$", cell(it, event)) for it in dated):
        return False
    least = 1 if columns.names_date(cell(headings, date)) else max(1, len(full) / 3)
    return min(len(dated), len(events)) >= least


def _is_dated(cells: Sequence[str], date: int) -> bool:
    """Not so "Date completed", which has its date beside it."""
    labelled = date > 0 and _AFTERWORD.match(cells[0]) and is_brief(cells[:1])
    return may_be_date(cell(cells, date)) and not labelled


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
            and any(_heads_table(one, surely=reads_as_event(filled[0])) for one in following)
        )
        if not line.merged and (
            titles or _AFTERWORD.match(line.cells[0]) or (line.cells[0] and _names_columns(filled))
        ):
            return at
    return float("inf")


def _heads_table(cells: Sequence[str], *, surely: bool) -> bool:
    """Whether cells are headings, and no short event that leaves its date to the row above."""
    if are_headings(cells) or _names_columns(_filled(cells)):
        return True
    return not surely and cell(cells, 0)[:1].isalpha() and _is_heading_like(cells)


def _instructs(cells: Sequence[str], date: int) -> bool:
    """Whether a row says how to fill in the table, or gives an example."""
    said, filled = cell(cells, date), _filled(cells)
    if is_example(filled) or re.search(r"(?i)\bdd\W?mm|\be\.?g\b|^example", said):
        return True
    cues = sum(bool(_INSTRUCTS.search(one)) for one in filled)
    if len(filled) == 1:
        return bool(cues and _OF_THE_FORM.search(cells[0]))
    wordy = len(said.split()) > HEADING_WORDS and bool(re.search(r"(?i)\bdate", said))
    asks = cues > 1 and bool(
        _INSTRUCTS.search(said) or re.search(r"(?i)\bdate\b(?! (?:un|not))", said)
    )
    return bool(said) and (asks or wordy or are_headings(cells))
