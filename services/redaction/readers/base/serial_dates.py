"""Dates that a table holds as a spreadsheet's serial numbers, such as 45902 for 2 September 2025.

They are written as dates, so that every rule for dates applies to them, and their heading says so.
Most of a column's numbers must be able to be dates, and something must say that they are: the
heading, dates that were typed among them, or an event's name in a table that has other such dates.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from itertools import chain, islice
from typing import NamedTuple

from shared.office.formatting import add_sign, strip_signs
from shared.office.notes import ENDED, NOTED, drop_notes, write_note
from shared.office.text_styles import BLACKED
from shared.text.dates import read_date

_Row = Sequence[str]

_DAY_ZERO = date(1899, 12, 30)
_EVENT_DAYS = range(25_569, 54_789)  # 1970 to 2049
_BIRTH_DAYS = range(10_000, _EVENT_DAYS.stop)  # from 1927: four figures may be a year or a time
_NEAR = 366  # days
_LOOK_AHEAD = 1_000  # rows; a table is held whole only if a serial number stands in these

_NUMBER = re.compile(r"-?\d[\d.,]*")
_SERIAL = re.compile(r"([1-9]\d{4})(?:[.,](\d+))?")
_LOST_ITS_ZERO = re.compile(r"[1-9](?:0[1-9]|1[0-2]|19|20)\d\d")
"""A date in another order: 040925 and 032025 have five figures once a sheet drops the zero."""
_SIGNED_NUMBER = re.compile(rf"(?:[\d.,][^\x00-\x7f{NOTED}{ENDED}]*){{5,}}")
_AFTER_FIRST_FIGURE = re.compile(r"\d([^\x00-\x7f]*)")

_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[£%#]")
_BIRTH = re.compile(r"\b(?:dob|d o b|do b|born|birth ?(?:date|day)|date ?of ?birth|geni)\b")
_DATE = re.compile(
    r"^(?:dates?|dated|dyddiad|when|timestamp)\b|\b(?:date|dt|datetime|date time)$"
    r"|(?:ed|seen|sent|held|made|done|due|left|paid|taken|given|written) on$"
)
_NO_DATE = re.compile(
    r"\b(?:amount|arrears|balance|code|cost|count|days|id|key|no|number|ref|reference|sum|total|"
    r"value)\b|[£%#]|\b(?:to|at|by|on|per|since|for) (?:\w+ )*date$"
)
"""Headings that mention a date and ask for something else: "Paid to date", "Date ref"."""
_PARTICIPLE = re.compile(r"[a-z]{3,}ed")
_NO_ANSWER = re.compile(r"(?i)n/?[ak]|nan|null|none|unknown|not \w+|tb[ac]|ongoing")


class _Column(NamedTuple):
    """The ``rows`` that have a number in a column, those ``numbers``, and its ``typed_days``."""

    heading: str
    rows: list[list[str]]
    numbers: list[str]
    typed_days: list[int]


def read_serial_dates(headings: _Row, rows: Iterator[_Row]) -> Iterator[_Row]:
    """Yield the headings and the rows below them, with each column of serial numbers as dates."""
    ahead = list(islice(rows, _LOOK_AHEAD))
    places = [place for place in range(len(headings)) if _has_serial(headings, ahead, place)]
    if not any(_may_be_dates(_read_column(_as_lists([headings], ahead), p)) for p in places):
        yield from chain([headings], ahead, rows)
        return

    table = _as_lists([headings], ahead, rows)
    columns = {place: _read_column(table, place) for place in places}
    dated = {place: _find_dates(column) for place, column in columns.items()}
    if any(dated.values()):
        # This table has lost its formats for dates, so its other dates will be numbers too.
        dated = {place: dated[place] or _find_events(columns[place]) for place in places}
    for place, serials in dated.items():
        if serials:
            table[0][place] += " " + write_note("[numbers read as dates]")
        for row, number in zip(columns[place].rows, columns[place].numbers, strict=True):
            if number in serials:
                row[place] = _SIGNED_NUMBER.sub(_write_date, row[place], count=1)
    yield from table


def _as_lists(*parts: Iterable[_Row]) -> list[list[str]]:
    """Return the rows as lists. A sheet's row knows its styles too, so it is not copied."""
    return [row if isinstance(row, list) else list(row) for row in chain(*parts)]


def _has_serial(headings: _Row, rows: Sequence[_Row], place: int) -> bool:
    """Return whether a column has a serial number, under no heading that asks for other things."""
    if _NO_DATE.search(_list_words(_as_typed(headings[place]))):
        return False
    return any(_SERIAL.fullmatch(_as_typed(row[place])) for row in rows if place < len(row))


def _may_be_dates(column: _Column) -> bool:
    return bool(column.typed_days or _find_asked_days(column.heading))


def _as_typed(cell: str) -> str:
    return strip_signs(drop_notes(cell)).strip()


def _list_words(heading: str) -> str:
    return " ".join(_WORD.findall(heading)).lower()


def _find_asked_days(heading: str) -> range | None:
    """Return the serial numbers that may stand under a heading, or None if it asks for no date."""
    if _BIRTH.search(_list_words(heading)):
        return _BIRTH_DAYS
    without_remark = _list_words(heading.partition("(")[0])
    return _EVENT_DAYS if _DATE.search(without_remark) else None


def _read_column(table: list[list[str]], place: int) -> _Column:
    """Return a column's numbers and dates, down to any words that may head another table."""
    column = _Column(_as_typed(table[0][place]), [], [], [])
    for row in islice(table, 1, None):
        typed = _as_typed(row[place]) if place < len(row) else ""
        if typed in {"", "0"}:  # a formula shows a missing date as nought
            continue
        is_number = _NUMBER.fullmatch(typed) and typed.count(".") <= 1
        if is_number:
            column.rows.append(row)
            column.numbers.append(typed)
        elif written := read_date(typed):
            if day := written.read.exact():
                column.typed_days.append((day - _DAY_ZERO).days)
        elif typed[0].isalpha() and typed != column.heading and not _NO_ANSWER.fullmatch(typed):
            break
    return column


def _find_dates(column: _Column) -> dict[str, int]:
    """Return the numbers that its heading or its typed dates show to be dates, with their days."""
    if asked := _find_asked_days(column.heading):
        return _find_serials(column, asked)
    if not column.typed_days:
        return {}
    serials = _find_serials(column, _BIRTH_DAYS)
    near = range(min(column.typed_days) - _NEAR, max(column.typed_days) + _NEAR)
    near_count = sum(day in near for day in serials.values())
    return serials if 2 * near_count > len(serials) else {}


def _find_events(column: _Column) -> dict[str, int]:
    """Return the same for a column that is headed only by what happened, such as "Admitted".

    Such a word may head money too, as "Claimed" does. Sums are round, or lie far apart.
    """
    if not _PARTICIPLE.fullmatch(_list_words(column.heading)):
        return {}
    serials = _find_serials(column, _EVENT_DAYS)
    days = set(serials.values())
    if len(days) <= 1 or all(day % 10 == 0 for day in days):
        return {}
    return serials if max(days) - min(days) <= _NEAR else {}


def _find_serials(column: _Column, days: range) -> dict[str, int]:
    """Return the serial numbers of these days, unless the column reads as well in another way."""
    serials = {}
    for number in column.numbers:
        serial = _SERIAL.fullmatch(number)
        if serial and int(serial[1]) in days:
            serials[number] = int(serial[1])
    # A stray number, such as a total, stays as it is and decides nothing.
    stray_count = sum(number not in serials for number in column.numbers)
    date_count = len(column.numbers) - stray_count + len(column.typed_days)
    if date_count <= stray_count or all(map(_LOST_ITS_ZERO.fullmatch, serials)):
        return {}
    return serials


def _write_date(signed: re.Match[str]) -> str:
    """Write a serial number as a date, with the signs for its colours and any blacking out."""
    whole, _, fraction = strip_signs(signed[0]).replace(",", ".").partition(".")
    written = f"{_DAY_ZERO + timedelta(days=int(whole)):%d/%m/%Y}"
    if part_of_day := float(f"0.{fraction}"):
        hours, minutes = divmod(min(round(part_of_day * 24 * 60), 24 * 60 - 1), 60)
        written += f" {hours:02}:{minutes:02}"
    signs = _AFTER_FIRST_FIGURE.findall(signed[0])[0]
    written = re.sub(r"\S", rf"\g<0>{signs}", written)
    return add_sign(written, BLACKED) if BLACKED in signed[0] else written
