"""The rows of all tables in a reading, and the text around them, as lines of cells."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import groupby, pairwise
from typing import NamedTuple

from services.redaction.chronology.columns import Column, are_headings, by_heading, is_date
from services.redaction.chronology.paragraphs import TEXT, find_paragraphs
from services.redaction.detectors.cells.rows import rows_of, with_cells
from services.redaction.domain.copies.guesses import make_quoter
from services.redaction.domain.reading.crossed_out import list_other_notes
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.senders_words import SendersWords
from shared.system.heap import collector_paused

_LOOK_AHEAD = 4


class _Noted(str):
    """A cell with a reader's notes, which knows its ``words`` without them.

    It is stored, and goes into copies, as a plain text.
    """

    __slots__ = ("words",)
    words: str


class Line(NamedTuple):
    """One row of any table. ``page`` is 0 where the file has none; ``block`` is its place.

    ``merged`` has a bit for each column in which the cell above goes on. A ``hidden`` one is a row
    that its sheet does not show. One ``within`` belongs to the row before, which holds a table.
    Text outside tables has the ``table`` and ``level`` that ``paragraphs`` gives it.
    """

    cells: Sequence[str]
    table: int
    page: int
    block: int
    merged: int = 0
    hidden: bool = False
    within: bool = False
    level: int = 0


def row_blocks(reading: Reading) -> list[Block]:
    """The rows of its tables, also of those that were typed with tabs."""
    return [row for row, _ in _unnested(reading)]


def has_rows_or_dated_notes(reading: Reading) -> bool:
    """Return whether a file has a table, or a paragraph that opens with a date."""
    if row_blocks(reading):
        return True
    opening_dates = (paragraph.cells[0] for paragraph in find_paragraphs(reading, ()))
    return any(start < end for start, end in opening_dates)


def _unnested(reading: Reading) -> Iterator[tuple[Block, bool]]:
    """Each row, and whether it lies within the one before.

    A table inside a row with a date is put in the longest column of the table around it.
    """
    runs = [list(run) for _, run in groupby(rows_of(with_cells(reading)), lambda row: row.table)]
    host = 0
    for before, run, after in zip([[], *runs], runs, [*runs[1:], []], strict=False):
        if host:  # what follows the inner table in its row
            yield run[0], all(start == end for start, end in run[0].cells[:host])
            yield from ((row, False) for row in run[1:])
            host = 0
            continue
        if before and after and before[-1].table == after[0].table:
            outer = [*before[-_LOOK_AHEAD:], *after[:_LOOK_AHEAD]]
            if any(is_date(reading.text[a:b]) for row in outer for a, b in row.cells[:2]):
                lengths = Counter[int]()
                for row in outer:
                    lengths.update({at: b - a for at, (a, b) in enumerate(row.cells) if at})
                host = max(lengths, key=lengths.__getitem__, default=0)
            texts = [reading.text[a:b] for a, b in run[0].cells]
            host *= Column.EVENT not in map(by_heading, texts) or not are_headings(texts)
        for row in run:
            cells = (*[(row.start, row.start)] * host, (row.start, row.end))
            yield (replace(row, cells=cells, table=after[0].table) if host else row), bool(host)


@collector_paused()
def lines_of(reading: Reading) -> list[Line]:
    """The same with their words. Stored rows and copies name lines by their places in this list."""
    return _make_lines(reading, _unnested(reading))


@collector_paused()
def read_lines(reading: Reading) -> list[Line]:
    """All of ``lines_of`` in their places, and after them the text outside the tables."""
    rows = list(_unnested(reading))
    text = find_paragraphs(reading, [row for row, _ in rows])
    return _make_lines(reading, [*rows, *((one, False) for one in text)])


def sort_lines(lines: Sequence[Line]) -> list[int]:
    """The places of the lines that have words, in the order of the file."""
    filled = (at for at, line in enumerate(lines) if any(line.cells))
    return sorted(filled, key=lambda at: (lines[at].block, lines[at].table != TEXT))


def strip_lines(lines: Sequence[Line]) -> list[Line]:
    """The lines with ``get_words`` of each cell."""
    return [
        line._replace(cells=list(map(get_words, line.cells)))
        if _Noted in map(type, line.cells)
        else line
        for line in lines
    ]


def get_words(cell: str) -> str:
    """A cell without a reader's notes; what is crossed out says so, and a picture fills it."""
    return cell.words if isinstance(cell, _Noted) else cell


def _make_cell_reader(reading: Reading) -> Callable[[int, int], str]:
    quote, own = make_quoter(reading), SendersWords(reading, list_other_notes(reading))

    def read_cell(start: int, end: int) -> str:
        text = quote(start, end).strip()
        if not own.cuts or own.shift(end) - own.shift(start) == end - start:
            return text
        cell = _Noted(text)
        cell.words = "".join(quote(*part) for part in own.list_between(start, end)).strip()
        cell.words = cell.words or text * ("picture" in text)
        return cell

    return read_cell


def _make_lines(reading: Reading, rows: Iterable[tuple[Block, bool]]) -> list[Line]:
    starts = [one.start for one in reading.pages] or (
        [0, *reading.page_starts] if reading.page_starts else []
    )
    text, blocks = reading.text, [one.start for one in reading.blocks]
    read_cell = _make_cell_reader(reading)
    hidden = {
        after.table
        for one, after in pairwise(reading.blocks)
        if one.kind is BlockKind.PART and text[one.start : one.end] == "Hidden rows"
    }
    return [
        Line(
            [read_cell(start, end) for start, end in row.cells],
            row.table,
            bisect_right(starts, row.start),
            bisect_right(blocks, row.start) - 1,
            row.level * (row.table != TEXT),
            row.table in hidden,
            within,
            row.level * (row.table == TEXT),
        )
        for row, within in rows
    ]


def tuples_as[Tuple: tuple[object, ...]](
    kind: type[Tuple], values: Iterable[Iterable[object]]
) -> list[Tuple]:
    """Named tuples from all of their fields, without a call into Python for each."""
    return list(map(partial(tuple.__new__, kind), values))
