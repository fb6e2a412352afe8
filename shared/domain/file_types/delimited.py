"""Tables saved as text: what parts their cells, their records, and which row holds the headings."""

import re
from collections.abc import Iterator, Sequence
from itertools import islice

TOLD = re.compile(r"\A\"?sep=([^\w\s\"]|\t)\"?(?:\r\n?|\n)")
"""The line in front of delimited text that names its delimiter and is no record."""
MOST_TITLES = 12
"""How many rows may stand above the headings."""

_DELIMITERS = "\t|;,\u00a6~^"  # of two that fit equally well, the first is seldom part of a value
_SAMPLE, _RECORDS = 64 << 10, 100
_LINE_END = re.compile(r"\r\n?")
_LONGEST_HEADING = 120
_THOUSANDS = re.compile(r"\d,\d{3}(?!\d)")


def records(text: str, delimiter: str) -> Iterator[list[str]]:
    """The cells of each record, empty records included, whatever ends the lines.

    Quotation marks that do not enclose a whole cell are text, so a stray one swallows no rows.
    """
    text = _LINE_END.sub("\n", TOLD.sub("", text, count=1))
    end = re.escape(delimiter) + r"\n"
    cell = re.compile(rf'(?: *+"((?>[^"]++|"")*+)" *+|([^{end}]*+))([{end}]|\Z)')
    at = 0
    while at < len(text):
        stop = text.find("\n", at)
        line = text[at:] if stop < 0 else text[at:stop]
        if '"' not in line:
            at += len(line) + 1
            yield line.split(delimiter)
            continue
        cells = []
        for found in cell.finditer(text, at):
            cells.append(found[2] if found[1] is None else found[1].replace('""', '"'))
            at = found.end()
            if found[3] != delimiter:
                break
        yield cells


def delimiter_of(text: str, least: int = 2) -> str:
    """What parts the cells of a table of ``least`` records or more; empty for prose.

    A first line such as ``sep=;`` tells Excel and settles it. A ``least`` of 1 is for text that is
    known to be a table: the delimiter that fits best is taken, however badly.
    """
    if told := TOLD.match(text):
        return told[1]
    best, best_fit = "", (False, 0, 0)
    for delimiter in _DELIMITERS:
        if delimiter not in text[:_SAMPLE]:
            continue
        filled = (row for row in records(text[:_SAMPLE], delimiter) if count_filled(row))
        rows = list(islice(filled, _RECORDS))
        body = rows[heading_row(rows) :]
        if len(body) < least or len(body[0]) < 2:  # noqa: PLR2004
            continue
        table = _is_even(rows, delimiter) or _is_headed(body, delimiter)
        fit = (table, _as_wide(body) * _RECORDS // len(rows), len(body[0]))
        if fit > best_fit and (table or least == 1):
            best, best_fit = delimiter, fit
    return best


def heading_row(rows: Sequence[Sequence[str]]) -> int:
    """Which of a table's first rows holds the headings, from 0; titles and remarks come before.

    It is the first that fills two cells or more, and more than half as many as the fullest.
    """
    counts = [count_filled(row) for row in rows[: 2 * MOST_TITLES]]
    enough = max(1, max(counts, default=0) // 2)
    return next((at for at, count in enumerate(counts[: MOST_TITLES + 1]) if count > enough), 0)


def count_filled(row: Sequence[str]) -> int:
    """How many cells of a row are not blank."""
    return sum(bool(cell.strip()) for cell in row)


def _as_wide(rows: Sequence[Sequence[str]]) -> int:
    return sum(len(row) == len(rows[0]) for row in rows)


def _is_even(rows: Sequence[Sequence[str]], delimiter: str) -> bool:
    """Three records or more, nearly all as wide; two cells parted as in a sentence are prose."""
    width = len(rows[0])
    if len(rows) < 3 or width < 2 or _as_wide(rows) < 0.9 * len(rows):  # noqa: PLR2004
        return False
    return width > 2 or not any(_is_prose(row, delimiter) for row in rows)  # noqa: PLR2004


def _is_headed(body: Sequence[Sequence[str]], delimiter: str) -> bool:
    """Headings as a program writes them, and under them mostly rows of several cells."""
    headings = body[0]
    if count_filled(headings) < 2 or max(map(len, headings)) > _LONGEST_HEADING:  # noqa: PLR2004
        return False
    if _is_prose(headings, delimiter) or headings[0].endswith(":"):
        return False
    if delimiter == "\t" and not any(headings[:2]) and any(row[0] for row in body):
        return False  # typed to tab stops, so the number of tabs does not say which column is meant
    rows = sum(len(row) > 1 and not row[1].startswith(" ") for row in body[1:])
    return 3 * rows >= 2 * (len(body) - 1) or (len(headings) > 2 and 2 * rows >= len(body) - 1)  # noqa: PLR2004


def _is_prose(row: Sequence[str], delimiter: str) -> bool:
    if delimiter == "," and _THOUSANDS.search(",".join(row)) and " " in row[0]:
        return True
    return any(cell.startswith(" ") for cell in row[1:])
