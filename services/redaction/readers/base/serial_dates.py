"""Dates that a table holds as a spreadsheet's serial numbers, such as 45902 for 2 September 2025.

They are written as dates, so that every rule for dates applies to them, and their heading says so.
That needs a heading which asks for a date, and a column whose every number can be one.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import chain, islice

from shared.office.formatting import BLACKED, add_sign, strip_signs
from shared.office.notes import ENDED, NOTED, drop_notes, write_note
from shared.text.dates import read_date

_Row = Sequence[str]

_DAY_ZERO = date(1899, 12, 30)
_EVENT_DAYS = range(25_569, 54_789)  # 1970 to 2049
_BIRTH_DAYS = range(10_000, _EVENT_DAYS.stop)  # from 1927: four figures may be a year or a time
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
_NO_ANSWER = re.compile(r"(?i)n/?[ak]|nan|null|none|unknown|not \w+|tb[ac]|ongoing")


def read_serial_dates(headings: _Row, rows: Iterator[_Row]) -> Iterator[_Row]:
    """Yield the headings and the rows below them, with each column of serial numbers as dates."""
    asked = {
        column: days for column, cell in enumerate(headings) if (days := _find_asked_days(cell))
    }
    ahead = list(islice(rows, _LOOK_AHEAD if asked else 0))
    cells_ahead = (row[column] for row in ahead for column in asked if column < len(row))
    if not any(_SERIAL.fullmatch(_as_typed(cell)) for cell in cells_ahead):
        yield from chain([headings], ahead, rows)
        return

    # A sheet's row is a list that knows its styles too, so it is changed in place.
    table = [row if isinstance(row, list) else list(row) for row in chain([headings], ahead, rows)]
    for column, days in asked.items():
        numbered = list(_find_numbered_rows(table, column))
        if _are_serials([_as_typed(row[column]) for row in numbered], days):
            table[0][column] += " " + write_note("[numbers read as dates]")
            for row in numbered:
                row[column] = _SIGNED_NUMBER.sub(_write_date, row[column], count=1)
    yield from table


def _as_typed(cell: str) -> str:
    return strip_signs(drop_notes(cell)).strip()


def _find_asked_days(heading: str) -> range | None:
    """Return the serial numbers that may stand under a heading, or None if it asks for no date."""
    typed = _as_typed(heading)
    words = " ".join(_WORD.findall(typed)).lower()
    if _NO_DATE.search(words):
        return None
    if _BIRTH.search(words):
        return _BIRTH_DAYS
    without_remark = " ".join(_WORD.findall(typed.partition("(")[0])).lower()
    return _EVENT_DAYS if _DATE.search(without_remark) else None


def _find_numbered_rows(table: list[list[str]], column: int) -> Iterator[list[str]]:
    """Yield the rows with a number in a column, down to any words that may head another table."""
    heading = _as_typed(table[0][column])
    for row in islice(table, 1, None):
        typed = _as_typed(row[column]) if column < len(row) else ""
        if _NUMBER.fullmatch(typed):
            yield row
        elif typed[:1].isalpha():
            goes_on = typed == heading or _NO_ANSWER.fullmatch(typed) or read_date(typed)
            if not goes_on:
                return


def _are_serials(numbers: Sequence[str], days: range) -> bool:
    """Return whether all are serial numbers of these days, and no other reading fits them all."""
    serials = map(_SERIAL.fullmatch, numbers)
    if not all(serial and int(serial[1]) in days for serial in serials):
        return False
    return not all(map(_LOST_ITS_ZERO.fullmatch, numbers))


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
