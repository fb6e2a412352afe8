"""What a written date in one of the partnership's own papers tells. This module does no I/O.

Only the date itself is looked at. No rule guesses from its sentence whose date it is.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import date

from services.redaction.domain.register.entries import Register
from shared.text.date_lists import find_dates, read_dates
from shared.text.dates import PartialDate, WrittenDate

_SMALL_NUMBER = re.compile(r"(?<!\d)\d\d?(?!\d)")
_TWO_YEARS = re.compile(r"\d{4}[/-]\d\d")


def gives_day(written: str) -> bool:
    """Return whether a date gives a day. One that cannot be read may: "Christmas Day 2023"."""
    dates = read_dates(written)
    if not dates:
        return not _TWO_YEARS.fullmatch(written)
    return any(found.read.day for found in _find_days(written) or dates)


def _find_days(written: str) -> Sequence[WrittenDate]:
    """Return the dates in some words. The number in "Feb 15" is taken for a day, not a year."""
    dates = find_dates(written)
    numbers = _SMALL_NUMBER.findall(written)
    if len(dates) == len(numbers) == 1 and not (dates[0].read.year or dates[0].read.day):
        return [dates[0]._replace(read=PartialDate(0, dates[0].read.month, int(numbers[0])))]
    return dates


def name_key_day(written: str, register: Register) -> str:
    """Return "the incident", "a death" or "a birth" if a date is that day; else nothing."""
    for found in _find_days(written):
        # "03/04/2024" may have been written month first.
        swapped = PartialDate(found.read.year, found.read.day, found.read.month)
        readings = [found.read, swapped] if found.order == 0 else [found.read]
        for name, day in _list_key_days(register):
            for read in readings:
                if (read.month, read.day) == (day.month, day.day) and read.year in {0, day.year}:
                    return name
    return ""


def may_be_key_day(written: str, register: Register) -> bool:
    """Return whether a day without a month, such as "the 17th", has the number of such a day."""
    numbers = {day.day for _, day in _list_key_days(register)}
    return any(not found.read.month and found.read.day in numbers for found in find_dates(written))


def _list_key_days(register: Register) -> Iterator[tuple[str, date]]:
    for incident in (register.incident, *register.linked_incidents):
        if incident:
            yield "the incident", incident
    for entry in register.entries:
        if entry.died:
            yield "a death", entry.died
        if entry.dob:
            yield "a birth", entry.dob


def gives_month_of_birth(written: str, register: Register) -> bool:
    """Return whether a date is the month and year in which somebody on the register was born."""
    months = {(entry.dob.year, entry.dob.month) for entry in register.entries if entry.dob}
    return any((found.read.year, found.read.month) in months for found in find_dates(written))


def may_be_coming(written: str, handed_in: date) -> bool:
    """Return whether a day may be still to come. Without its year, nobody can tell."""
    for found in find_dates(written):
        read = found.read
        is_later = (read.year, read.month, read.day) >= handed_in.timetuple()[:3]
        if is_later or not read.year:
            return True
    return False
