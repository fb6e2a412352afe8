"""The labels of dates that are, or may be, a birth, and what a copy writes for them.

All of them have the category ``DATE_OF_BIRTH``, so no recipient reads their day. A label with a
remark in brackets is written without the remark, and mostly without a month.
"""

import re
from collections.abc import Collection
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from functools import lru_cache

from services.redaction.domain.dates.date_labels import month_and_year
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from shared.domain.calendar import local_date
from shared.text.date_lists import find_dates, read_dates
from shared.text.dates import PartialDate, WrittenDate

BIRTH = "date of birth"
BIRTHDAY = "birthday"
DUE_DATE = "due date"
DATE_AND_AGE = "date and age"
"""What a copy says for a day and an age that together give a birth away."""
UNCLEAR = "date (it may be a birth)"
"""The officer is asked. If she keeps it, it is an ordinary date and follows the rules for those."""
UNCLEAR_IN_PAPER = "date (it may be a birth, in the partnership's own paper)"
"""If this is kept it stays as written, since only people change the partnership's own papers."""
CONFIRMED = {
    UNCLEAR: "date of birth (confirmed)",
    UNCLEAR_IN_PAPER: "date of birth (confirmed, in the partnership's own paper)",
}
"""The label of each once the officer has said that it is a birth."""
_UNCONFIRMED = {confirmed: unclear for unclear, confirmed in CONFIRMED.items()}
QUESTIONS = frozenset({*CONFIRMED, *CONFIRMED.values()})
"""Marks with these labels are answered each in its own place, and never for the whole case."""
AFTER_A_NAME = "date (years before the others, and after a name)"
"""It is hidden and sought as a birth is. But no word says that it is one, so no copy does."""
SAME_DAY = "date (the same day as a birth)"
"""It lies on an ordinary date's own mark, which is all that counts once this one is kept."""

_CENTURY = 100
_PREGNANCY = timedelta(days=366)
_FIGURES = re.compile(r"(?<!\d)(?=(\d{1,4})\W+(\d{1,2})\W+(\d{1,4})(?!\d))")
_WHOLE_YEAR = 4  # digits
# Marks that earlier releases stored have the label of a birth for these days too.
_OTHER_DAY_BEFORE = re.compile(r"(?i)(?:birthday|\bedd\b|expected|estimated)\D*\Z")
_OTHER_DAY_AFTER = re.compile(r"(?i)[^\n.]{0,14}birthday")
_LONGEST_DESCRIPTION = 60  # characters
_ENDS_DESCRIPTION = re.compile(
    r"(?i)[\n;!?]|(?<!\b\w)\. |\b(?:born|birth|delivered)\b|\bon (?:the )?\Z"
)


def may_describe(gap: str) -> bool:
    """Return whether the words from a name to a date may only say who is meant: ", male, "."""
    return len(gap) <= _LONGEST_DESCRIPTION and not _ENDS_DESCRIPTION.search(gap)


def get_today() -> date:
    """Return today's date in Britain. Only the century of a birth depends on it."""
    return local_date(datetime.now(UTC))


def list_days(written: str) -> list[date]:
    """Return every day that a text may mean. A year of two digits may be of either century."""
    readings = []
    for found in find_dates(written):
        readings.append(found.read)
        if found.short_year:
            years = (century + found.read.year % _CENTURY for century in (1900, 2000))
            readings += [replace(found.read, year=year) for year in years]
    return [day for read in readings if (day := read.exact())]


@lru_cache(4096)
def name_days(written: str) -> tuple[str, ...]:
    """Return a name for each day in a text that is the same however the day is written."""
    return tuple(sorted({f"{day:%d %m %y}" for day in list_days(written)}))


def read_as_birth(written: WrittenDate, today: date) -> PartialDate:
    """Return a date that is known to be a birth, which is never in the future.

    A two-digit year that would be in the coming months is left out: a form may give an unborn
    child's due date as its date of birth, and nothing shows which is meant.
    """
    read = written.read
    if not written.short_year:
        return read
    year = today.year - today.year % _CENTURY + read.year % _CENTURY
    earliest = PartialDate(year, read.month or 1, read.day or 1).exact() or date(year, 1, 1)
    if earliest <= today:
        return replace(read, year=year)
    if earliest <= today + _PREGNANCY:
        return replace(read, year=0)
    return replace(read, year=year - _CENTURY)


def forget_answer(label: str) -> str:
    """Return a mark's label as it was before an officer confirmed a birth."""
    return _UNCONFIRMED.get(label, label)


def is_confirmed(label: str) -> bool:
    """Return whether an officer said that the date with this label is a birth."""
    return label in _UNCONFIRMED


def name_birth(span: Span) -> str:
    """Return what a recipient who reads nothing of a birth is told of it."""
    return span.label.partition(" (")[0]


def write_birth(text: str, span: Span, register: Register) -> str:
    """Return what a recipient who may know the month of a birth reads in its place."""
    dates = read_dates(text[span.start : span.end])
    if len(dates) != 1:
        return name_birth(span)
    written = dates[0]
    is_unanswered = span.label in {UNCLEAR, UNCLEAR_IN_PAPER}
    if is_unanswered and not (written.read.day or written.short_year):
        return _add_month("date", written.read)  # true and harmless, whether a birth or not
    if span.label == SAME_DAY:
        return _add_month("date", read_as_birth(written, get_today()))
    if "(" in span.label and not is_confirmed(span.label):
        return name_birth(span)

    entry = register.entry(span.entry) if span.entry else None
    if entry and entry.dob:
        return _write_registered(written, entry.dob)
    return _write_announced(text, span, written)


def write_unclear(written: str) -> str:
    """Return the month of a date that may be a birth: as much as is true whether it is or not."""
    dates = read_dates(written)
    return _write_either(dates[0]) if len(dates) == 1 else "date"


def _write_either(written: WrittenDate) -> str:
    """The year is left out of "14/09/38", which may be a birth or a day to come."""
    born = read_as_birth(written, get_today())
    return _add_month("date", born if born == written.read else replace(born, year=0))


def _write_announced(text: str, span: Span, written: WrittenDate) -> str:
    """A due date or a birthday is not called a birth, and may be in the future."""
    if span.label == DUE_DATE:
        return _add_month("date", written.read)
    if span.label == BIRTHDAY:
        return _write_either(written)
    born = read_as_birth(written, get_today())
    before = _OTHER_DAY_BEFORE.search(text, max(0, span.start - 40), span.start)
    is_other_day = before or _OTHER_DAY_AFTER.match(text, span.end)
    return _add_month("date" if is_other_day and written.read.year else BIRTH, born)


def _write_registered(written: WrittenDate, born: date) -> str:
    """The month is told only if the text and the register agree on it."""
    read = written.read
    if written.short_year and read.year % _CENTURY == born.year % _CENTURY:
        read = replace(read, year=born.year)
    agrees = read.month in {0, born.month} and read.year in {0, born.year}
    return _add_month(BIRTH, read) if agrees else BIRTH


def _add_month(name: str, read: PartialDate) -> str:
    shown = month_and_year(read)
    return f"{name}: {shown}" if shown else name


def mirrors_birth(written: str, births: Collection[date]) -> bool:
    """Return whether the figures in a written date can be read as one of the births.

    "05/04/2019" is read as 5 April, but an American system means 4 May by it. The verifier stops a
    copy that shows either reading of a birth.
    """
    for first, middle, last in _FIGURES.findall(written) if births else ():
        if len(first) == _WHOLE_YEAR:
            year, day_and_month = int(first), {int(middle), int(last)}
        else:
            year, day_and_month = int(last), {int(first), int(middle)}
        for birth in births:
            if year in {birth.year, birth.year % 100} and day_and_month == {birth.day, birth.month}:
                return True
    return False
